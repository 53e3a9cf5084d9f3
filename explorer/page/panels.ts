import { computed, signal } from "@preact/signals";
import {
  activeTab,
  hasDetails,
  isAtAdvice,
  isAtExample,
  isAtFailure,
  isAtGame,
  isAtRun,
  isCalm,
  isCramped,
  isLow,
  isNarrow,
  isSourceNeeded,
  isWide,
  openTab,
} from "./layout.js";
import { isEmbedded } from "./session/embedded.js";
import { readSetting, writeSetting } from "./settings.js";

/* The panels around the active view: which of them are open, and their sizes. */

export type Panel = "Spec" | "Result" | "State" | "Next steps";
/** The panels with a size. The state has the height `state` below the source, or the width `side` beside the view. */
export type Pane = "source" | "state" | "side" | "next";

export const PANELS: readonly Panel[] = [...(isEmbedded ? [] : (["Spec"] as const)), "Result", "State", "Next steps"];

/** The panels that the user has shown or hidden, and sizes in percent. */
const choices = signal<Readonly<Record<string, unknown>>>(readChoices());

export const isProofVisible = computed(() => activeTab.value === "Proof");
export const isSourceVisible = computed(() => isVisible("Spec"));
export const isStateBelowSource = computed(() => isSourceVisible.value && !isWide.value && !isNarrow.value);

export function isVisible(panel: Panel): boolean {
  if (isCalm.value) return panel === "Result";
  const tab = activeTab.value;
  const choice = choices.value[panel];
  if (panel === "Next steps") {
    const isDiagramFull =
      isAtFailure.value || ((isAtExample.value || isAtRun.value || isAtAdvice.value) && isLow.value);
    const isSceneFull = isAtFailure.value || isAtGame.value || isLow.value;
    const isPictureFull = tab === "Scene" ? isSceneFull : tab === "State graph" && isLow.value;
    const isRoomNeeded = tab === "Space-time" ? isDiagramFull : isPictureFull;
    return (choice ?? (!isRoomNeeded || hasDetails.value)) === true;
  }
  // The scene shows the state itself, and needs the width of a projector.
  const isSpecInTheWay = panel === "Spec" && isCramped.value && !isSourceNeeded.value;
  const givesWay = tab === "Scene" && (panel === "State" ? !hasDetails.value : isSpecInTheWay);
  if (!isNarrow.value) return PANELS.includes(panel) && (choice ?? !givesWay) !== false;
  if (panel === "Result") return ["Spec", "Space-time", "Scene", "Steps"].includes(tab);
  return tab === (panel === "Spec" ? "Spec" : "Steps");
}

export function togglePanel(panel: Panel): void {
  choose({ ...choices.peek(), [panel]: !isVisible(panel) });
  isCalm.value = false;
}

export function showSource(): void {
  openTab("Spec");
  if (!isSourceVisible.peek()) isSourceNeeded.value = true;
  if (!isSourceVisible.peek()) togglePanel("Spec");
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
