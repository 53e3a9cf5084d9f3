import { gainsElements, labelOf } from "../../check/growth/growth.js";
import { extentOf, greatestCompared, isWithinGuard, listParts, startOf } from "../../check/growth/parts.js";
import type { CheckNote } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";

/** How far a number may rise, and how large a single collection may get. Each of several gets one element less. */
const ROOM = 3;

/** A condition that bounds a part of a variable. */
export interface Bound {
  readonly label: string;
  readonly isChannel: boolean;
  readonly kind: "number" | "seq" | "set";
  /** The quantifiers, and the left side of `<=`. */
  readonly subject: string;
  readonly limit: number;
  /** Present if a step compares it with a constant beyond the usual room, and it has passed that constant. */
  readonly passed?: number | undefined;
}

/**
 * Returns bounds for the parts that grow. Each lies above the constants with which its part is compared.
 *
 * @param endless further variables, in which some number is known to grow
 */
export function findBounds(model: Outline, notes: readonly CheckNote[], endless: readonly string[]): readonly Bound[] {
  const { engine, state } = startOf(model);
  const measures = languageOf(model).name === "tla" ? { seq: "Len", set: "Cardinality" } : { seq: "len", set: "size" };
  const parts = state === undefined ? [] : listParts(engine, engine.values(state));
  return parts.flatMap((part): Bound[] => {
    const { name, slot, label, place, quantifiers, initial } = part;
    const note = notes.find((each) => labelOf(each) === label);
    const isCollection = (form: string) => typeof initial === "object" && initial !== null && form in initial;
    const kind = typeof initial === "number" ? "number" : (["seq", "set"] as const).find(isCollection);
    // A condition cannot name a local of all members.
    if (kind === undefined || !part.mayGrow || name.includes(".")) return [];
    const start = typeof initial === "number" ? Math.max(0, initial) : extentOf(initial);
    const usual = start + ROOM - (kind === "number" ? 0 : Math.min(quantifiers.length, 1));
    const mayRise = kind === "number" && endless.includes(name) && !isWithinGuard(part, usual, model);
    if (note === undefined ? !mayRise : kind !== "number" && !gainsElements(note)) return [];
    const ofSteps = greatestCompared(part, model, ({ isInStep }) => isInStep);
    const reached = note?.details?.reached ?? Number.NaN;
    const measured = kind === "number" ? place : `${measures[kind]}(${place})`;
    const bound = {
      subject: [...quantifiers, measured].join(": "),
      limit: Math.max(usual, 1 + greatestCompared(part, model, () => true)),
      passed: kind === "number" && ofSteps >= usual && reached > ofSteps ? ofSteps : undefined,
    };
    return [{ ...bound, label, kind, isChannel: engine.variables[slot]?.role === "channel" }];
  });
}

export function formatBounds(bounds: readonly Bound[], operator: "<" | "<=", model: Outline): string {
  const conditions = bounds.map(({ subject, limit }) => `${subject} ${operator} ${limit}`);
  const enclosed = conditions.map((each) => (each.includes(":") && bounds.length > 1 ? `(${each})` : each));
  return enclosed.join(languageOf(model).name === "tla" ? " /\\ " : " and ");
}

/**
 * Drops the bounds on sets if a number or a log gets one. A set grows for ever only if its elements do, as messages
 * with a term. A bound on its size would end the search before a quorum has answered.
 */
export function withoutFollowers(bounds: readonly Bound[]): readonly Bound[] {
  const causes = bounds.filter(({ kind, isChannel }) => kind !== "set" && !isChannel);
  return causes.length === 0 ? bounds : bounds.filter(({ kind }) => kind !== "set");
}
