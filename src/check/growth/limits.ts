import { closureOf } from "../../core/base/closure.js";
import type { StepTerms, TermKind } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import { languageOf } from "../../speed/language.js";
import { lastNameOf, numberOf, type VariablePart } from "./parts.js";

/*
 * Finds the constants that may wrap, cap or guard a number. In `n := (n + 1) mod (24 * 60 * 60)`, the `mod` is a limit
 * on `n`, with a reach of at least 86,400. Constants multiply, so `n div 100 < 90` has a reach of over 9,000. A limit
 * also reaches each constant that its bound names range over, or that a step stores in its variables.
 */

export interface Limit {
  /** The variables and fields that it reads. */
  readonly names: ReadonlySet<string>;
  /** True if it reads a bound name that does not range over constants, and so may stand for any variable. */
  readonly mayReadAny: boolean;
  readonly reach: number;
  /** Its greatest constant modulus, or 0. */
  readonly modulus: number;
}

interface Summary extends Limit {
  /** The names whose numbers its value can carry. A comparison carries neither those nor a modulus. */
  readonly carried: ReadonlySet<string>;
  readonly hasVariable: boolean;
  readonly hasBound: boolean;
  /** The greatest constant in it, or in the source of a bound name. */
  readonly greatest: number;
  /** The product of its constant divisors. */
  readonly divisor: number;
}

type Sizes = "reach" | "greatest" | "divisor" | "modulus";

export interface Limits {
  readonly limits: readonly Limit[];
  /** The magnitudes of all constant numbers in the steps. */
  readonly numbers: readonly number[];
  /** The values that steps store, each with the last name of its variable. */
  readonly stores: readonly (Summary & { readonly name: string })[];
}

const NOTHING: Summary = {
  ...{ names: new Set(), carried: new Set(), mayReadAny: false, hasBound: false, hasVariable: false },
  ...{ reach: 0, greatest: 0, divisor: 0, modulus: 0 },
};

const known = new WeakMap<Outline, Limits>();

export function limitsOf(model: Outline): Limits {
  return known.getOrInsertComputed(model, () => collectLimits(languageOf(model).stepTerms(model), model));
}

/**
 * Returns the number up to which a rise in a part shows nothing. That is a modulus in a value that is stored there,
 * also by way of other variables. For a number, it is also the reach of a limit that reads nothing else, as in
 * `n == 299`. But `round mod 3` only chooses a leader, unless it is stored in `round`.
 */
export function ceilingOf(part: VariablePart, model: Outline): number {
  const { limits, stores } = limitsOf(model);
  const variable = lastNameOf({ name: part.name, path: [] });
  const storesTo = (name: string) => stores.filter((store) => store.name === name);
  const sources = [...closureOf([variable], (name) => carriedBy(storesTo(name)))].flatMap(storesTo);
  // In `Set(v) == n' = v`, any modulus may have made `v`.
  const hasUnknownSource = sources.some(({ names, mayReadAny }) => mayReadAny && names.size === 0);
  const isOwn = ({ names, modulus }: Limit): boolean =>
    modulus === 0 &&
    names.has(lastNameOf(part)) &&
    [...names].every((name) => ["", variable, ...part.path].includes(name));
  const own = typeof part.initial === "number" ? limits.filter(isOwn) : [];
  // `n mod 300 + 1` counts from 1.
  const moduli = (hasUnknownSource ? limits : sources).map(({ modulus }) => modulus && modulus + 1);
  return Math.max(0, ...moduli, ...own.map(({ reach }) => reach));
}

function collectLimits<T>(terms: StepTerms<T>, model: Outline): Limits {
  const limits: Limit[] = [];
  const numbers: number[] = [];
  const summaries = new Map<T, Summary>();
  const summarise = (term: T): Summary =>
    summaries.getOrInsertComputed(term, () => {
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
        return { ...NOTHING, reach: Math.abs(value), greatest: Math.abs(value) };
      }
      const isOpen = kind === "bound" && (hasVariable || given.length === 0);
      const mayReadAny = isOpen || given.some((each) => each.mayReadAny);
      const names = new Set([...(name === undefined ? [] : [name]), ...namesIn(all)]);
      // A definition may use its argument as a limit: `Wrap(n + 1, 86400)`, `Wrap(n + 1, day)`.
      const isCall = kind === undefined && body !== undefined;
      const isLimit = kind === "limit" || (isCall && given.some(({ reach }) => reach));
      const sizes = sizesOf(isLimit ? "limit" : kind, all);
      const { modulus } = sizes;
      if (!isConstant && (isLimit || kind === "mod"))
        limits.push({ names, mayReadAny, reach: Math.max(sizes.reach, sizes.greatest), modulus });
      else if (!isConstant && isCall)
        limits.push({ names: new Set(namesIn(given)), mayReadAny, reach: sizesOf(kind, given).greatest, modulus });
      const summary = { names, mayReadAny, hasBound, hasVariable, ...sizes };
      if (kind === "limit") return { ...summary, carried: NOTHING.carried, modulus: 0 };
      return { ...summary, carried: new Set([...(name === undefined ? [] : [name]), ...carriedBy(all)]) };
    });
  for (const root of terms.roots) summarise(root);
  const stores = terms.stores.map(({ name, value }) => ({ ...summarise(value), name }));
  const stored = stores.flatMap(({ name, names, greatest }) => {
    // `n += 1000` stores no limit.
    const readers = names.has(name) ? [] : limits.filter((limit) => limit.names.has(name));
    return readers.map((limit) => ({ ...limit, mayReadAny: false, reach: greatest }));
  });
  return { limits: [...limits, ...stored], numbers, stores };
}

function namesIn(parts: readonly Summary[]): string[] {
  return parts.flatMap(({ names }) => [...names]);
}

function carriedBy(parts: readonly Summary[]): string[] {
  return parts.flatMap(({ carried }) => [...carried]);
}

function sizesOf(kind: TermKind | undefined, parts: readonly Summary[]): Pick<Summary, Sizes> {
  const most = (which: Sizes): number => parts.reduce((max, each) => Math.max(max, each[which]), 0);
  const sizes = {
    reach: most("reach"),
    greatest: most("greatest"),
    divisor: most("divisor"),
    modulus: most("modulus"),
  };
  const factors = parts.map(({ reach, greatest }) => Math.max(reach, greatest));
  const [, right = 0] = factors;
  // `(31 * n + 7) mod 10` repeats after 10 values of `n`, and `(n div 100) mod 10` after 1,000.
  if (kind === "mod")
    return {
      ...sizes,
      reach: productOf([sizes.divisor, right]),
      greatest: right,
      modulus: Math.max(sizes.modulus, right),
    };
  if (kind === "div") return { ...sizes, reach: productOf(factors), divisor: productOf([sizes.divisor, right]) };
  if (kind === "*") return { ...sizes, reach: productOf(factors) };
  if (kind === "limit" || kind === "arithmetic") return { ...sizes, reach: productOf(parts.map(({ reach }) => reach)) };
  // In a product with all other constants, `amount` would make `balance + amount > 1000` reach too far.
  return kind === "bound" ? { ...sizes, reach: 0, greatest: Math.max(0, ...factors) } : sizes;
}

/** Is at least their sum, and their product. */
function productOf(reaches: readonly number[]): number {
  return reaches.reduce((product, each) => product * (1 + each), 1) - 1;
}
