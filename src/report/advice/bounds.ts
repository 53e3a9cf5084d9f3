import type { Datum } from "../../engine/datum.js";
import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";

/** How far a number may rise, and how large a single collection may get. Each of several gets one element less. */
const ROOM = 3;

/** A condition that bounds a part of a variable. */
export interface Bound {
  readonly name: string;
  readonly isChannel: boolean;
  readonly kind: "number" | "seq" | "set";
  readonly condition: string;
}

/** Returns bounds for these variables, by the shape of their initial values. */
export function findBounds(model: Outline, names: readonly string[]): readonly Bound[] {
  const language = languageOf(model);
  const isTla = language.name === "tla";
  const engine = language.engine(model, []);
  let values: readonly Datum[] = [];
  const state = (first: unknown): boolean => {
    values = engine.values(first);
    return false;
  };
  if (language.maySearchAgain?.(model) !== false) engine.system.initial({ state, fault: () => false });

  const boundsOn = (path: string, value: Datum | undefined, depth: number): Pick<Bound, "kind" | "condition">[] => {
    if (typeof value === "number") return [{ kind: "number", condition: `${path} <= ${Math.max(0, value) + ROOM}` }];
    if (typeof value !== "object" || value === null) return [];
    if ("record" in value) return value.record.flatMap(([field, part]) => boundsOn(`${path}.${field}`, part, depth));
    // In TLA+, a function on 1..N is a sequence.
    const items = isTla && "seq" in value && value.seq.length > 1 ? value.seq : undefined;
    if (items || "function" in value) {
      const key = `k${depth + 1}`;
      const all = isTla ? `\\A ${key} \\in DOMAIN ${path}` : `forall ${key} in domain(${path})`;
      const inner = boundsOn(`${path}[${key}]`, "function" in value ? value.function[0]?.[1] : items?.[0], depth + 1);
      return inner.map(({ kind, condition }) => ({ kind, condition: `(${all}: ${condition})` }));
    }
    if (!("seq" in value || "set" in value)) return [];
    const [kind, { length }] = "seq" in value ? (["seq", value.seq] as const) : (["set", value.set] as const);
    const measure = isTla ? { seq: "Len", set: "Cardinality" } : { seq: "len", set: "size" };
    return [{ kind, condition: `${measure[kind]}(${path}) <= ${length + ROOM - Math.min(depth, 1)}` }];
  };
  return engine.variables.flatMap(({ name, role }, slot) => {
    // A condition cannot name a local of all members.
    const bounds = names.includes(name) && !name.includes(".") ? boundsOn(name, values[slot], 0) : [];
    return bounds.map((each) => ({ ...each, name, isChannel: role === "channel" }));
  });
}

/**
 * Drops the bounds on sets if a number or a log gets one. A set grows for ever only if its elements do, as messages
 * with a term. A bound on its size would end the search before a quorum has answered.
 */
export function withoutFollowers(bounds: readonly Bound[]): readonly Bound[] {
  const causes = bounds.filter(({ kind, isChannel }) => kind !== "set" && !isChannel);
  return causes.length === 0 ? bounds : bounds.filter(({ kind }) => kind !== "set");
}
