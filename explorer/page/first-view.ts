import { computed, effect, signal } from "@preact/signals";
import { editableFiles } from "../spec-texts.js";
import type { SpecError } from "../worker/check.js";
import { activeTab, isAtAdvice, isAtFailure, isAtRun, isCalm, openTab, PICTURES, showDetails } from "./layout.js";
import { isProofVisible, isVisible, showSource } from "./panels.js";
import { labOf } from "./session/lab.js";
import type { Session } from "./session/session.js";
import { readSetting, writeSetting } from "./settings.js";

/** True if the user wants the editor beside every link. */
export const prefersEditor = signal(readSetting("first-view") === "editor");

export function preferEditor(isPreferred: boolean): void {
  prefersEditor.value = isPreferred;
  writeSetting("first-view", isPreferred ? "editor" : "picture");
}

/** True once the user has left the calm view for the editor. A new page forgets that. */
let hasAskedForEditor = false;

export function showEditor(): void {
  hasAskedForEditor = true;
  showSource();
}

export function showOnlyPicture(): void {
  hasAskedForEditor = false;
  showDetails(false);
  if (!PICTURES.includes(activeTab.peek())) openTab("Scene");
  isCalm.value = true;
}

/** True if a link must not take the editor away. */
export function keepsEditor({ edits }: Session): boolean {
  return prefersEditor.peek() || (!isCalm.peek() && (hasAskedForEditor || edits.isUnsaved.peek()));
}

/** Checks the spec, in a tab that has the result. On a phone, a failure leads from the spec to its diagram. */
export async function checkAndShow(session: Session): Promise<void> {
  if (isProofVisible.peek() || !isVisible("Result")) openTab("Space-time");
  await session.check();
  const isEditing = session.isStale.peek() || labOf(session.spec.peek()) !== undefined;
  if (activeTab.peek() === "Spec" && isAtFailure.peek() && !isEditing) openTab("Space-time");
}

/** Notes whether the page is at a failure, and scrolls the editor to an error. */
export function followResults({ shown, run, spec, edits, line, isStale, verdict }: Session): void {
  const scrollTo = (error: SpecError | undefined): void => {
    const file = error?.file ?? spec.peek().file;
    if (error?.line === undefined || isStale.peek() || labOf(spec.peek()) !== undefined) return;
    if (!editableFiles(spec.peek()).includes(file) || spec.peek() === edits.fixed) return;
    edits.showFile(file);
    line.value = { line: error.line, isQuiet: true };
  };
  computed(() => shown.value?.outcome).subscribe((outcome) => {
    isAtFailure.value = outcome?.status === "fails";
    // The editor has just scrolled to the last step of the trace.
    const latest = run.peek();
    if (latest.kind === "done" && latest.report.errors === undefined && outcome === latest.report.outcomes[0])
      scrollTo(latest.report.fault);
  });
  effect(() => {
    isAtRun.value = shown.value?.run !== undefined;
    const report = run.value.kind === "done" ? run.value.report : undefined;
    const isOpen = report !== undefined && report.errors === undefined && report.status === "incomplete";
    isAtAdvice.value = isOpen && shown.value?.walk.steps.length === 0;
  });
  effect(() => {
    // A failure without a step has no diagram, and a hidden verdict hides the steps.
    const isWithheld = verdict.value === "hidden" || shown.value?.outcome?.status === "fails";
    const isEmpty = isWithheld && shown.value?.walk.steps.length === 0;
    if (isEmpty && isCalm.value && activeTab.value === "Space-time") showSource();
  });
  run.subscribe((latest) => {
    if (latest.kind !== "done") return;
    const { report } = latest;
    // Errors have no picture.
    if (report.errors !== undefined && isCalm.peek()) showSource();
    if (report.errors !== undefined) scrollTo(report.errors[0]);
    else if (report.outcomes[0]?.trace === undefined) scrollTo(report.fault);
  });
}
