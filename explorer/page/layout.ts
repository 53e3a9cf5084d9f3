import { computed, signal } from "@preact/signals";
import { isEmbedded } from "./session/embedded.js";

/* A wide screen shows the active tab beside the run. A narrow screen shows one of the two. */

export type Tab = "Spec" | "Space-time" | "Table" | "State graph" | "Two runs";
export const TABS: readonly Tab[] = isEmbedded
  ? ["Space-time", "Table", "State graph", "Two runs"]
  : ["Spec", "Space-time", "Table", "State graph", "Two runs"];

const narrow = matchMedia("(max-width: 50rem)");
const isRunOpen = signal(true);

export const isNarrow = signal(narrow.matches);
export const activeTab = signal<Tab>(isEmbedded ? "Space-time" : "Spec");
export const isRunVisible = computed(() => !isNarrow.value || isRunOpen.value);
export const isTabVisible = computed(() => !isNarrow.value || !isRunOpen.value);

narrow.addEventListener("change", ({ matches }) => {
  isNarrow.value = matches;
});

export function openRun(): void {
  isRunOpen.value = true;
}

export function openTab(tab: Tab): void {
  if (!TABS.includes(tab)) return;
  activeTab.value = tab;
  isRunOpen.value = false;
}
