import { computed, signal } from "@preact/signals";
import { activeTab, isNarrow, isOverview, isRunVisible, isTabVisible, showDetails, TABS, type Tab } from "./layout.js";
import { readSetting, writeSetting } from "./settings.js";

/* The panels around the active tab: which of them are visible, and their sizes. A narrow screen ignores both. */

export type Panel = "Result" | "Source" | "Steps so far" | "State" | "Next steps";
/** The panels with a size. `side` is the column of the state and its next steps. */
export type Pane = "source" | "run" | "side" | "next";

/** The other tabs list the steps themselves. */
const TABS_WITHOUT_STEPS: readonly Tab[] = ["Spec", "State graph"];

/** The panels that the user has shown or hidden, and sizes in percent. */
const choices = signal<Readonly<Record<string, unknown>>>(readChoices());

/** True if the open spec has its source beside the space-time diagram, unless the user hides it. */
export const hasCodeBeside = signal(false);

/** The panels that the user can show or hide beside the active tab. */
export const optionalPanels = computed<readonly Panel[]>(() =>
  activeTab.value === "Proof"
    ? ["Source"]
    : [
        "Result",
        ...(activeTab.value !== "Spec" && TABS.includes("Spec") ? (["Source"] as const) : []),
        ...(TABS_WITHOUT_STEPS.includes(activeTab.value) ? (["Steps so far"] as const) : []),
        "State",
        "Next steps",
      ],
);

export const isProofVisible = computed(() => activeTab.value === "Proof" && isTabVisible.value);
export const isSourceVisible = computed(() => isVisible("Source"));

export function isVisible(panel: Panel): boolean {
  if (panel === "Source" && activeTab.value === "Spec") return isTabVisible.value;
  // A proof has a verdict and states of its own.
  if (isProofVisible.value && panel !== "Source") return false;
  if (panel === "Next steps" && isOverview.value) return false;
  if (isNarrow.value && panel === "Result" && ["Spec", "Space-time"].includes(activeTab.value)) return true;
  if (isNarrow.value) return panel === "Next steps" || (panel !== "Source" && isRunVisible.value);
  return optionalPanels.value.includes(panel) && isChosen(panel);
}

export function togglePanel(panel: Panel): void {
  const isFolded = panel === "Next steps" && isOverview.peek();
  if (isFolded) showDetails(true);
  choose({ ...choices.peek(), [panel]: isFolded || !isChosen(panel) });
}

/** Returns the style that gives a pane the size that the user chose. */
export function sizeOf(pane: Pane): Readonly<Record<string, string>> {
  const percent = choices.value[pane];
  return typeof percent === "number" ? { "--size": `${percent}%` } : {};
}

/** Sets the size of a pane. Undefined restores its default. */
export function resize(pane: Pane, percent: number | undefined): void {
  choose({ ...choices.peek(), [pane]: percent });
}

export function resetPanels(): void {
  choose({});
}

function isChosen(panel: Panel): boolean {
  return (choices.value[panel] ?? isDefault(panel)) === true;
}

/** In the overview, code that belongs beside the diagram takes the room of the state. */
function isDefault(panel: Panel): boolean {
  if (activeTab.value === "Proof") return true;
  if (panel === "Source") return hasCodeBeside.value && activeTab.value === "Space-time";
  return !(panel === "State" && hasCodeBeside.value && isOverview.value && isChosen("Source"));
}

function choose(next: Readonly<Record<string, unknown>>): void {
  choices.value = next;
  writeSetting("panels", JSON.stringify(next));
}

function readChoices(): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(readSetting("panels") ?? "{}") };
  } catch {
    return {};
  }
}
