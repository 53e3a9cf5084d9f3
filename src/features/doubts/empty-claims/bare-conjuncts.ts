import type { Span } from "../../../core/base/source.js";
import { excerptOf, type Outline } from "../../../core/contracts/outline.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";

export interface PropertyPart {
  readonly about: "first state" | "first step" | "all steps" | "behaviour";
  /** Present if it is only the left side of a conjunct with `=>`. */
  readonly isPremise?: true;
  /** True if it and all other parts are conjuncts of the specification. */
  readonly isAssumed?: boolean;
  /** True if it could define the initial states, like `x = 0` and unlike `x < 2`. */
  readonly mayGiveValues?: boolean;
  readonly span: Span;
}

/**
 * Reports the first conjunct without a temporal operator of each property, except the omitted ones. Also reports a
 * property that the specification assumes.
 */
export function findBareConjuncts(
  model: Outline,
  omitted: readonly { readonly name: string }[],
  partsOf: (name: string) => readonly PropertyPart[],
): Remark[] {
  const invariant = model.language.name === "tla" ? "an `INVARIANT`" : "an `invariant`";
  const names = new Set(model.claims.map(({ name }) => name));
  for (const { name } of omitted) names.delete(name);
  return [...names].flatMap((name) => {
    const parts = partsOf(name);
    if (parts[0]?.isAssumed) {
      const message = `${name} is assumed: it only repeats the fairness of the specification, so it cannot fail`;
      return remarkOn("property assumed", { claims: [name], span: parts[0].span, message });
    }
    // `Init /\ [][Next]_v` is a specification, whose first conjunct is meant for the initial state.
    const isSpecification =
      parts.some(({ about }) => about === "all steps") && parts.some(({ mayGiveValues }) => mayGiveValues);
    const bare = parts.find(({ about }) => about === "first step" || (about === "first state" && !isSpecification));
    if (bare === undefined) return [];
    const isWhole = parts.every(({ about }) => about === bare.about);
    const subject = isWhole ? name : `in ${name}, \`${excerptOf(bare.span, model)}\``;
    const [tested, all, claim] =
      bare.about === "first state"
        ? ["initial state", "state", invariant]
        : ["first step", "step", "a `step invariant`"];
    const repair = bare.isPremise ? "put `always (…)` around its implication" : `make it ${claim}`;
    const message = `${subject} tests only the ${tested}. To test every ${all}, ${repair}`;
    return remarkOn("only the initial state", { claims: [name], span: bare.span, message });
  });
}
