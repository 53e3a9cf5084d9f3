import type { Engine } from "../../../../core/contracts/engine.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { TlaModel } from "../../../../tla/engine/model.js";
import type { State } from "../../../../tla/engine/state.js";
import { sampleOf } from "../../../shared/doubts/state-sample.js";
import { findBareConjuncts } from "../bare-conjuncts.js";
import { type ClaimTexts, findEmptyClaims, withShallowClaims } from "../findings.js";
import { withEmptyClaims } from "./empty-claims.js";
import { frozenReads } from "./frozen.js";
import { partsOfProperty } from "./property-parts.js";

export const emptyClaims: Doubt<TlaModel, Engine<State>> = {
  find: (result, search) => (result.exact ? findEmptyClaims(result, search) : []),
  review(result, search) {
    const { model, original, engine, counters } = search;
    const judged = withEmptyClaims(result, model.machine, counters.arms ?? [], sampleOf(engine.system));
    return withShallowClaims(judged, search, textsOf(original));
  },
  afterSimulation: (model, omitted) => findBareConjuncts(model, omitted, textsOf(model).partsOf),
};

function textsOf({ machine }: TlaModel): ClaimTexts {
  return { partsOf: (name) => partsOfProperty(machine, name), frozenReads: () => frozenReads(machine) };
}
