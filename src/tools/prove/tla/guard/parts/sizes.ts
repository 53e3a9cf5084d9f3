import { type Size, sizeFrom } from "../../../problem.js";
import type { SymbolicConstant, Translation } from "../../translate/translation.js";
import { MAX_ELEMENTS } from "./forms.js";

type Integer = Extract<SymbolicConstant, { readonly sample: number }>;

export interface PlannedSize {
  readonly size: Size;
  /** The literal that it is near to. */
  readonly near: number | undefined;
  /** A verdict says what was not compared at a size `above` a literal. */
  readonly role: "first" | "above" | "least" | "other";
}

/** Small sizes and small values cover the numbers up to this one. */
const SMALL = 2;
/** A size beyond the small ones, for a module without literals. */
const MEDIUM = 6;

/** Returns those that need samples of their own, the largest first. The evaluator has 32 bits. */
export function largeOf(numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers.map(Math.abs))].filter((each) => each > SMALL && each < 2 ** 31 - 9).sort((a, b) => b - a);
}

/**
 * Lists the sizes for the comparison of parts, the most useful first. The `ASSUME`s do not matter, since the
 * translation of an expression relies only on the least values.
 *
 * @param computed the numbers in the translation, such as a product of literals
 */
export function planSizes(
  { constants }: Translation,
  literals: readonly number[],
  computed: readonly number[],
): readonly PlannedSize[] {
  const integers = constants.filter((each) => "sample" in each);
  const leastOf = (each: Integer): number => ("least" in each ? each.least : 1);
  const plan = (choose: (at: number) => number, role: PlannedSize["role"], near?: number): PlannedSize => {
    const size = sizeFrom(integers.map((each, at) => [each.id, Math.max(choose(at), leastOf(each))]));
    return { size, near, role };
  };
  const above = (near: number, role: PlannedSize["role"]) => plan((at) => near + 1 + (at % 2), role, near);
  // A number can be larger than any set that is compared.
  const besideSmallSets = (near: number) =>
    plan((at) => (integers[at]?.kind === "integer" ? near + 1 : SMALL), "above", near);
  const all = [
    plan((at) => SMALL + 1 - (at % 2), "first"),
    ...literals.map((near) => above(near, "above")),
    ...literals.filter((near) => near >= MAX_ELEMENTS).map(besideSmallSets),
    plan(() => -Infinity, "least"),
    ...computed.map((near) => above(near, "other")),
    ...literals.map((near) => plan(() => near, "other", near)),
    above(MEDIUM, "other"),
  ];
  return all.filter(({ size }, at) => all.findIndex((other) => other.size === size) === at);
}

/** `N = 3`, for each constant. */
export function describeSize({ constants }: Translation, size: Size): readonly string[] {
  return constants.flatMap(({ kind, name, id }) => {
    if (kind === "subset") return [];
    if (kind === "cut") return `${name} up to ${size[id]}`;
    return `${kind === "size" ? `Cardinality(${name})` : name} = ${size[id]}`;
  });
}
