import { type CallError, callError } from "../../base/call-error.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import type { Datum } from "../datum.js";

/*
 * Lists the values that `--each` and `with N in …` give to constants. A set may use the other constants. So
 * `N in 1..2, F in 1..N` has three *combinations*, and each is a model of its own, as with `--const`:
 *
 *   { N: "1", F: "1" }   { N: "2", F: "1" }   { N: "2", F: "2" }
 */

/** A value for each of these constants, as text of the language. */
export type Combination = Readonly<Record<string, string>>;

export interface Refused {
  readonly diagnostics: readonly Diagnostic[];
}

/** Evaluates the set of a constant. Returns undefined if it uses one of `open`, which have no value yet. */
export type EvaluateSet = (
  name: string,
  given: Combination,
  open: readonly string[],
) => { readonly value: Datum } | Refused | undefined;

const MAX_COMBINATIONS = 1000;

/** Returns at least one combination. One that is nowhere larger than another comes before it. */
export function listCombinations(
  names: readonly string[],
  evaluate: EvaluateSet,
  textOf: (value: Datum) => string,
): readonly Combination[] | Refused {
  const found: { readonly values: Combination; readonly rank: number }[] = [];
  const extend = (values: Combination, rank: number): Refused | undefined => {
    const open = names.filter((name) => !Object.hasOwn(values, name));
    if (open.length === 0) return void found.push({ values, rank });
    for (const name of open) {
      const evaluated = evaluate(name, values, open);
      if (evaluated === undefined) continue;
      if ("diagnostics" in evaluated) return evaluated;
      const { value } = evaluated;
      if (value === null || typeof value !== "object" || !("set" in value))
        return refuse(`the values of \`${name}\` are no finite set`, "write a set such as `1..4` or `{2, 5}`");
      if (found.length + value.set.length > MAX_COMBINATIONS)
        return refuse(`the values make more than ${MAX_COMBINATIONS} combinations`, "use smaller sets");
      for (const [at, element] of value.set.toSorted((one, other) => sizeOf(one) - sizeOf(other)).entries()) {
        const refused = extend({ ...values, [name]: textOf(element) }, rank + at);
        if (refused !== undefined) return refused;
      }
      return undefined;
    }
    return refuse(`the set of \`${open[0]}\` depends on itself`, "write it with numbers or other constants");
  };
  const refused = extend({}, 0) ?? (found.length === 0 ? refuse("a set of values is empty") : undefined);
  return refused ?? found.sort((one, other) => one.rank - other.rank).map(({ values }) => values);
}

/** Other values keep the order of their set. */
function sizeOf(value: Datum): number {
  if (value === null || typeof value !== "object") return Number(value);
  return ("set" in value ? value.set : "seq" in value ? value.seq : "function" in value ? value.function : []).length;
}

function refuse(message: string, hint?: string): Refused {
  return { diagnostics: [combinationError(message, hint).diagnostic] };
}

export function combinationError(message: string, hint?: string): CallError {
  return callError("E0769", message, hint);
}

export function allExcluded(): CallError {
  return combinationError("the assumptions exclude every combination of values", "add values that satisfy them");
}

/** `N = 2, F = 1` */
export function formatCombination(values: Combination): string {
  return listAssignments(values, " = ").join(", ");
}

/** Returns the values of `--const`: `N=2` and `F=1`. */
export function listAssignments(values: Combination, sign = "="): string[] {
  return Object.entries(values).map((entry) => entry.join(sign));
}
