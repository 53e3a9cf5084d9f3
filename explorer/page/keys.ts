import { checkAndShow } from "./first-view.js";
import { hasDetails, hasScene, openTab, showDetails } from "./layout.js";
import { stepNumbers } from "./next-steps/step-keys.js";
import { isVisible, togglePanel } from "./panels.js";
import { isEmbedded } from "./session/embedded.js";
import type { Session, Shown } from "./session/session.js";
import { takeRandomStep, togglePlay } from "./trace/playback.js";
import { roundEnds } from "./trace/rounds.js";
import { MENU, openDialog } from "./widgets/dialog.jsx";

/** The title of the dialog that lists the keys. */
export const HELP = "Keys";

/** A keyboard shortcut, with its line in the help. */
export interface Key {
  readonly keys: readonly string[];
  readonly help: string;
  run(session: Session, key: string): unknown;
}

const digits = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];

export const keys: readonly Key[] = [
  { keys: ["ArrowLeft"], help: "go back one step", run: goTo(({ position }) => position - 1) },
  { keys: ["ArrowRight"], help: "go forward one step", run: goTo(({ position }) => position + 1) },
  {
    keys: [","],
    help: "go back one round",
    run: goTo(({ walk, position }) => roundEnds(walk).findLast((end) => end < position) ?? 0),
  },
  {
    keys: ["."],
    help: "go forward one round: one action, at most once by each participant",
    run: goTo(({ walk, position }) => roundEnds(walk).find((end) => end > position) ?? position + 1),
  },
  { keys: ["Home"], help: "go to the first state", run: goTo(() => 0) },
  { keys: ["End"], help: "go to the last state", run: goTo(({ walk }) => walk.steps.length) },
  {
    keys: digits,
    help: "take the next step with this number; a process keeps its number",
    run: (session, key) =>
      session.enqueue(({ view }) => {
        const step = view.steps[stepNumbers(view).indexOf(Number(key))];
        return step && session.take(step);
      }),
  },
  { keys: ["r"], help: "take a random step", run: (session) => session.enqueue((at) => takeRandomStep(session, at)) },
  { keys: ["p"], help: "play or pause", run: togglePlay },
  {
    keys: ["v"],
    help: "hide or reveal the verdict",
    run: (session) =>
      session.setVerdict(session.verdict.value === "hidden" ? "revealed" : "hidden").catch(session.reportError),
  },
  { keys: ["s"], help: "show the steps as a list", run: () => openTab("Steps") },
  { keys: ["t"], help: "show the space-time diagram", run: () => openTab("Space-time") },
  { keys: ["w"], help: "show the scene, if the spec has one", run: () => hasScene.peek() && openTab("Scene") },
  { keys: ["a"], help: "show the trace as a table", run: () => openTab("Table") },
  { keys: ["g"], help: "show the state graph", run: () => openTab("State graph") },
  { keys: ["c"], help: "compare two runs", run: () => openTab("Two runs") },
  { keys: ["i"], help: "prove the invariants", run: () => openTab("Proof") },
  { keys: ["d"], help: "show or hide the details", run: () => showDetails(!hasDetails.peek()) },
  { keys: ["b"], help: "show or hide the spec", run: () => togglePanel("Spec") },
  { keys: ["e"], help: "edit the spec", run: (session) => session.focusEditor() },
  { keys: ["m"], help: "choose a model", run: () => document.getElementById("model")?.focus() },
  { keys: ["x"], help: "add an expression", run: () => focusField("expression") },
  { keys: ["n"], help: "find the nearest state where a condition is true", run: () => focusField("condition") },
  { keys: ["o"], help: "open another spec", run: () => isEmbedded || openDialog(MENU) },
  { keys: ["?"], help: "show these keys", run: () => openDialog(HELP) },
];

function goTo(target: (shown: Shown) => number): Key["run"] {
  return (session) => session.enqueue((shown) => session.go(target(shown)));
}

function focusField(id: string): void {
  showDetails(true);
  if (!isVisible("State")) togglePanel("State");
  // The field is visible after the next render.
  queueMicrotask(() => document.getElementById(id)?.focus());
}

export function listenToKeys(session: Session): void {
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || document.querySelector("dialog[open]") !== null) return;
    const field = textFieldOf(event);
    const shortcut = keys.find((each) => each.keys.includes(event.key));
    const hasControl = event.ctrlKey || event.metaKey;
    if (event.key === "Enter" && hasControl) {
      field?.blur();
      void checkAndShow(session);
    } else if (event.key === "Escape" && field) field.blur();
    else if (shortcut && !field && !hasControl && !event.altKey) shortcut.run(session, event.key);
    else return;
    event.preventDefault();
  });
}

function textFieldOf(event: KeyboardEvent): HTMLElement | undefined {
  const [target] = event.composedPath();
  return target instanceof HTMLElement && target.matches(":read-write") ? target : undefined;
}
