import { cached } from "../../base/cached.js";
import type { StepTerms } from "../../engine/language.js";
import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";
import { numberOf } from "./parts.js";

/*
 * Finds the constants that may wrap, cap or guard a number. In `n := (n + 1) mod (24 * 60 * 60)`, the `mod` is a limit
 * on `n`, with a reach of at least 86,400. Constants multiply, so `n div 100 < 90` has a reach of over 9,000. A reach
 * may be too large, but never too small for the operators of the languages.
 */

export interface Limit {
  /** The variables and fields that it reads. */
  readonly names: ReadonlySet<string>;
  /** True if it reads a parameter or a `let`, which may stand for any variable. */
  readonly hasBound: boolean;
  readonly reach: number;
}

interface Summary extends Limit {
  readonly hasVariable: boolean;
}

export interface Limits {
  readonly limits: readonly Limit[];
  /** The magnitudes of all constant numbers in the steps. */
  readonly numbers: readonly number[];
}

const NOTHING: Summary = { names: new Set(), hasBound: false, hasVariable: false, reach: 0 };

const known = new WeakMap<Outline, Limits>();

export function limitsOf(model: Outline): Limits {
  return cached(known, model, () => {
    const terms = languageOf(model).stepTerms?.(model);
    return terms ? collectLimits(terms, model) : { limits: [], numbers: [] };
  });
}

function collectLimits<T>(terms: StepTerms<T>, model: Outline): Limits {
  const limits: Limit[] = [];
  const numbers: number[] = [];
  const summaries = new Map<T, Summary>();
  const summarise = (term: T): Summary =>
    cached(summaries, term, () => {
      // A recursion finds this.
      summaries.set(term, NOTHING);
      const { kind, name, operands, body } = terms.describe(term);
      const given = operands.map(summarise);
      const all = body === undefined ? given : [...given, summarise(body)];
      const hasVariable = kind === "variable" || all.some((each) => each.hasVariable);
      // The names that a definition binds are not visible to its caller.
      const hasBound = kind === "bound" || given.some((each) => each.hasBound);
      const isConstant = !hasVariable && !hasBound;
      const constant = isConstant ? terms.numberOf(term) : undefined;
      const [value] = typeof constant === "string" ? numberOf(constant, model) : [constant];
      if (value !== undefined) {
        numbers.push(Math.abs(value));
        return { ...NOTHING, reach: Math.abs(value) };
      }
      // A definition may use its argument as a limit: `Wrap(n + 1, 86400)`.
      const isLimit =
        kind === "limit" || (kind === undefined && body !== undefined && given.some(({ reach }) => reach));
      const reaches = all.map(({ reach }) => reach);
      const reach = isLimit || kind === "arithmetic" ? productOf(reaches) : reaches.reduce((a, b) => Math.max(a, b), 0);
      const names = new Set([...(name === undefined ? [] : [name]), ...all.flatMap((each) => [...each.names])]);
      const summary = { names, hasBound, hasVariable, reach };
      if (isLimit && !isConstant) limits.push(summary);
      return summary;
    });
  for (const root of terms.roots) summarise(root);
  return { limits, numbers };
}

/** Is at least their sum, and their product. */
function productOf(reaches: readonly number[]): number {
  return reaches.reduce((product, each) => product * (1 + each), 1) - 1;
}
