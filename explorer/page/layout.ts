import { computed, signal } from "@preact/signals";
import { isEmbedded } from "./session/embedded.js";

/* A wide screen shows the active tab beside the run. A narrow screen shows one of the two. */

export type Tab = "Spec" | "Space-time" | "Table" | "State graph" | "Two runs" | "Proof";
export const TABS: readonly Tab[] = isEmbedded
  ? ["Space-time", "Table", "State graph", "Two runs"]
  : ["Spec", "Space-time", "Table", "State graph", "Two runs", "Proof"];

const narrow = matchMedia("(max-width: 50rem)");
const isRunOpen = signal(true);

export const isNarrow = signal(narrow.matches);
export const activeTab = signal<Tab>(isEmbedded ? "Space-time" : "Spec");
export const isRunVisible = computed(() => !isNarrow.value || isRunOpen.value);
export const isTabVisible = computed(() => !isNarrow.value || !isRunOpen.value);
/** True once the user or a link has chosen the tab. No result changes it then. */
export const isTabChosen = signal(false);
/** True while the page shows the trace of a failure. */
export const isAtFailure = signal(false);

const isUnfolded = signal(false);
/** True if the page shows counts, all claims, and the tools for a state. A phone has them in the tab of the run. */
export const hasDetails = computed(() => (isNarrow.value ? isRunOpen.value : isUnfolded.value));
/** True while the page shows only a failure: its verdict, its diagram and the state. */
export const isOverview = computed(() => isAtFailure.value && activeTab.value === "Space-time" && !hasDetails.value);

narrow.addEventListener("change", ({ matches }) => {
  isNarrow.value = matches;
});

export function openRun(): void {
  isRunOpen.value = true;
  if (isNarrow.peek()) keepTab();
}

export function showDetails(isShown: boolean): void {
  isUnfolded.value = isShown;
  if (isShown) openRun();
}

export function openTab(tab: Tab): void {
  if (!TABS.includes(tab)) return;
  activeTab.value = tab;
  isRunOpen.value = false;
  keepTab();
}

export function keepTab(): void {
  isTabChosen.value = true;
}

/** Opens a tab unless one is chosen. In place of the spec, a phone shows the run, which has the result. */
export function suggestTab(tab: Tab): void {
  if (isTabChosen.peek() || !TABS.includes(tab)) return;
  activeTab.value = tab;
  isRunOpen.value = tab === "Spec";
}

/** Opens the tab that a link names. Without one, the result of the check decides. */
export function restoreTab(name: string | undefined): void {
  const tab = TABS.find((each) => each === name);
  isTabChosen.value = false;
  suggestTab(tab ?? "Spec");
  isTabChosen.value = tab !== undefined;
}
