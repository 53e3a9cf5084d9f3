import { computed, type ReadonlySignal, signal } from "@preact/signals";
import type { Span } from "../../src/core/base/source.js";
import { isEmbedded } from "./session/embedded.js";

/* The spec stands beside one view of its run. A narrow screen shows one of the two, so there the spec has a tab too. */

export type View = "Space-time" | "Scene" | "Steps" | "Table" | "State graph" | "Two runs" | "Proof";
export type Tab = "Spec" | View;

const VIEWS_OF_A_RUN: readonly View[] = ["Space-time", "Steps", "Table", "State graph", "Two runs"];
/** A host has its own editor, and runs proofs itself. The scene comes and goes, so it is last. */
export const TABS: readonly Tab[] = isEmbedded
  ? [...VIEWS_OF_A_RUN, "Scene"]
  : ["Spec", ...VIEWS_OF_A_RUN, "Proof", "Scene"];

export const PICTURES: readonly Tab[] = ["Scene", "Space-time", "State graph", "Proof"];

/** A longer walk is drawn in part. With 100, a step takes over 50 ms. */
export const MAX_DRAWN_STEPS = 100;

export const isNarrow = matches("(max-width: 50rem)");
/** True if there is room for three columns. */
export const isWide = matches("(min-width: 100rem)");
/** True if the scene is too small beside the spec. */
export const isCramped = matches("(max-width: 78rem)");
export const isLow = matches("(min-width: 50.01rem) and (max-height: 44rem)");

const view = signal<View>("Space-time");
const isSpecOpen = signal(false);
/** True while the page has only the verdict and a picture. Whatever needs another panel ends that. */
export const isCalm = signal(false);

/** Whether the spec has a scene; undefined until that is known. Without one, the diagram takes its place. */
export const hasScene = signal<boolean | undefined>(undefined);
/** True if a scene that has a table shows it in place of its cards. */
export const isSceneTable = signal(false);
const offeredView = computed(() => (view.value === "Scene" && hasScene.value === false ? "Space-time" : view.value));

export const tabs = computed(() => TABS.filter((tab) => tab !== "Spec" || isNarrow.value));
export const activeTab = computed<Tab>(() => (isNarrow.value && isSpecOpen.value ? "Spec" : offeredView.value));
/** True while the page shows the trace of a failure. */
export const isAtFailure = signal(false);
/** True while the diagram shows an example run. */
export const isAtExample = signal(false);
/** True while the scene shows a game. */
export const isAtGame = signal(false);
/** The place of the error, while the scene shows the step that fails. */
export const failingSpan = signal<Span | undefined>(undefined);
/** True while the page shows a run that the spec declares. */
export const isAtRun = signal(false);
/** True while a check without a verdict has advice, and no step is taken. */
export const isAtAdvice = signal(false);

/** True if the page has opened the spec to show a place in it. The next link gives the scene its width back. */
export const isSourceNeeded = signal(false);

const isUnfolded = signal(false);
/** True if the page shows counts, all claims, and the tools for a state. A phone has them in the tab of the steps. */
export const hasDetails = computed(() => (isNarrow.value ? activeTab.value === "Steps" : isUnfolded.value));

export function showDetails(isShown: boolean): void {
  isUnfolded.value = isShown;
  if (isShown) isCalm.value = false;
  if (isShown && isNarrow.peek()) openTab("Steps");
}

export function openTab(tab: Tab): void {
  if (!TABS.includes(tab)) return;
  if (!PICTURES.includes(tab)) isCalm.value = false;
  isSpecOpen.value = tab === "Spec";
  if (tab !== "Spec") view.value = tab;
}

/** Opens the tab that a link names, or else a picture. */
export function restoreTab(name: string | undefined, isCalmWanted: boolean): void {
  isCalm.value = isCalmWanted;
  if (isCalmWanted) isUnfolded.value = false;
  view.value = "Space-time";
  hasScene.value = undefined;
  isSourceNeeded.value = false;
  openTab(TABS.find((tab) => tab === name) ?? (isCalmWanted ? "Scene" : "Space-time"));
}

function matches(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const isMatching = signal(media.matches);
  media.addEventListener("change", () => {
    isMatching.value = media.matches;
  });
  return isMatching;
}
