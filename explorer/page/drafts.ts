import type { SpecInput } from "../types.js";
import { parseSpec } from "./link.js";

/* Keeps the last edited text of each file in the browser's storage. */

const KEY = "everystep-drafts";
const MAX_DRAFTS = 10;

/** Returns the drafts, the latest first. */
export function readDrafts(): readonly SpecInput[] {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? "[]").map(parseSpec);
  } catch {
    return [];
  }
}

export function saveDraft(spec: SpecInput): void {
  const others = readDrafts().filter(({ file }) => file !== spec.file);
  try {
    localStorage.setItem(KEY, JSON.stringify([spec, ...others].slice(0, MAX_DRAFTS)));
  } catch {
    // The storage is full or disabled. The history entry still has the text.
  }
}
