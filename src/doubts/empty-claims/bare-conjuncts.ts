import { excerptOf, type Outline } from "../../engine/outline.js";
import { type Remark, remarkOn } from "../../engine/remark.js";
import { languageOf } from "../../languages.js";

/**
 * Reports the first conjunct without a temporal operator of each property, except the omitted ones. Also reports a
 * property that the specification assumes.
 */
export function findBareConjuncts(model: Outline, omitted: readonly { readonly name: string }[]): Remark[] {
  const language = languageOf(model);
  const invariant = language.name === "tla" ? "an `INVARIANT`" : "an `invariant`";
  const names = new Set(model.claims.map(({ name }) => name));
  for (const { name } of omitted) names.delete(name);
  return [...names].flatMap((name) => {
    const parts = language.partsOfProperty?.(model.reduction?.original ?? model, name) ?? [];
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
