import { findingOn } from "../../../../core/contracts/finding.js";
import type { Remark } from "../../../../core/contracts/remark.js";
import type { Doubt, Searched } from "../../../../core/contracts/remarks/doubt.js";
import type { InterpretedEngine } from "../../../../core/interpreter/engine.js";
import { asWritten, type Model } from "../../../../core/language/model.js";
import { sampleOf } from "../../../shared/doubts/state-sample.js";
import { frozenReads } from "../../../shared/doubts/steps/frozen-variables.js";
import { findBareConjuncts } from "../bare-conjuncts.js";
import { type ClaimTexts, findEmptyClaims, withShallowClaims } from "../findings.js";
import { partsOfProperty } from "./property-parts.js";
import { isMetElsewhere } from "./site-probes.js";
import { withUntestedCalls } from "./untested-calls.js";

export const emptyClaims: Doubt<Model, InterpretedEngine> = {
  find: (result, search) => (result.exact ? findEmptyClaims(result, search, findVacuous(search)) : []),
  review(result, search) {
    const { model, original, counters } = search;
    return withShallowClaims(withUntestedCalls(result, counters.arms ?? [], model), search, textsOf(original));
  },
  afterSimulation: (model, omitted) => findBareConjuncts(model, omitted, textsOf(model).partsOf),
  inProof: { needsCheck: (_, proved) => proved.some(({ kind }) => kind === "property") },
};

function textsOf(model: Model): ClaimTexts {
  return { partsOf: (name) => partsOfProperty(model, name), frozenReads: () => frozenReads(asWritten(model)) };
}

/**
 * Returns implications and quantifiers of claims that are vacuous. Claims that were decided during the search are
 * omitted, because they were not evaluated afterwards. Parts that were never evaluated are omitted, too: an outer part
 * is the reason.
 */
function findVacuous(search: Searched<Model, InterpretedEngine>): Remark[] {
  const { model, engine, counters, undecided } = search;
  const sample = sampleOf(engine.system);
  return model.sites.flatMap(({ kind, span, claim }, index): Remark[] => {
    const isIdle = (counters.evaluated[index] ?? 0) > 0 && counters.witnessed[index] === 0;
    if (search.orderDependentSites?.has(index) === true) return [];
    if (!isIdle || !undecided.has(claim) || isMetElsewhere(engine.program, index, sample)) return [];
    const about = { name: model.claims[claim]?.name ?? "", text: model.source.slice(span), span };
    return [findingOn(kind === "implies" ? "left side never true" : "always over an empty set", about)];
  });
}
