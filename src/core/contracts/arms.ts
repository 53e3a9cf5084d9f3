/*
 * An arm is a branch in the text: a block of an `if`, `either` or `match`, or a disjunct or a case of a TLA+ action. It
 * is taken once a path through it ends in a successor. Each language numbers its arms, and engines keep a bit for each.
 */

import type { Span } from "../base/source.js";

/** The arms that were taken, as the bits of 32-bit words. */
export type ArmSet = ArrayLike<number>;

/** What the steps of a complete search have taken. */
export interface Taken {
  /** For each transition: not zero if it was taken. */
  readonly transitions: ArrayLike<number>;
  readonly arms: ArmSet;
}

export interface Arm {
  /** A noun phrase in the words of the spec: "this `else` branch". */
  readonly phrase: string;
  readonly span: Span;
}

export interface UntakenArm extends Arm {
  /** The step or definition that contains it. */
  readonly name: string;
}

export function wordsFor(arms: number): number {
  return Math.ceil(arms / 32);
}

/** Returns the bits of some arms, by the index of their word. */
export function masksOf(arms: readonly number[]): ReadonlyMap<number, number> {
  const masks = new Map<number, number>();
  for (const arm of arms) masks.set(arm >> 5, (masks.get(arm >> 5) ?? 0) | (1 << arm));
  return masks;
}

export function addArms(set: Uint32Array, arms: readonly number[]): void {
  for (const arm of arms) set[arm >> 5] = (set[arm >> 5] ?? 0) | (1 << arm);
}

/** An arm beyond the end of the set counts as taken. */
export function hasArm(set: ArmSet, arm: number): boolean {
  return ((set[arm >> 5] ?? -1) & (1 << arm)) !== 0;
}

const MAX_QUOTED = 48;

/** Returns the start of a condition or a disjunct, for a phrase. */
export function quoteStart(text: string): string {
  const characters = [...text.replace(/\s+/g, " ").trim()];
  return `\`${characters.slice(0, MAX_QUOTED).join("")}${characters.length > MAX_QUOTED ? "…" : ""}\``;
}
