/*
 * Switches for the shortcuts of docs/internals/soundness.md, to test and measure them. They are lists of names in the
 * environment, so that they reach all threads and processes: `EVERYSTEP_OFF=lowering`. A browser has none.
 * Reading one is slow: do so once for a model or a search.
 */

interface Host {
  readonly process?: { readonly env?: Readonly<Record<string, string | undefined>> };
}

function isListed(variable: string, shortcut: string): boolean {
  return (globalThis as Host).process?.env?.[variable]?.split(",").includes(shortcut) ?? false;
}

/** The name `all` stands for every shortcut. */
export function isSwitchedOff(shortcut: string): boolean {
  return isListed("EVERYSTEP_OFF", shortcut) || isListed("EVERYSTEP_OFF", "all");
}

/** The searches for bugs, and the two ways to shorten their runs. */
type Part =
  | "random-runs"
  | "calm-runs"
  | "rarity"
  | "hangs"
  | "ladder"
  | "scouts"
  | "shortening-by-causes"
  | "shortening-by-likeness";

/** A check without one of these can miss a bug. So they are no shortcuts, and `all` does not stand for them. */
export function isLeftOut(part: Part): boolean {
  return isListed("EVERYSTEP_OFF", part);
}

/** True if the shortcut is to be taken also where it does not pay. */
export function isForced(shortcut: string): boolean {
  return isListed("EVERYSTEP_FORCE", shortcut);
}

/** Returns the most pages that a memory of a search may reserve. */
export function reservablePages(): number {
  return Number((globalThis as Host).process?.env?.EVERYSTEP_PAGES) || Infinity;
}

/** Returns the switches, for a thread that gets no other part of the environment. */
export function switchVariables(): Record<string, string> {
  const { EVERYSTEP_OFF = "", EVERYSTEP_FORCE = "", EVERYSTEP_PAGES = "" } = (globalThis as Host).process?.env ?? {};
  return { EVERYSTEP_OFF, EVERYSTEP_FORCE, EVERYSTEP_PAGES };
}
