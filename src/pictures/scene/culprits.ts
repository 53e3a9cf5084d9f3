import { isStateInvariant, type Outline } from "../../engine/outline.js";
import type { NamedValue, Trace } from "../../engine/result.js";
import { attempt } from "../../explore/causality/claim-causes.js";
import { engineOf } from "../../explore/engine-of.js";
import type { SpaceTimeDiagram } from "../../report/messages/space-time-diagram.js";
import { findWitnesses } from "../../report/messages/witnesses.js";
import { isSameDatum } from "../../report/plain-data.js";

/** More participants have no scene. */
const MAX_CULPRITS = 8;

/** If an invariant is false for one participant, returns all for which it is false in the last state. */
export function findCulprits(trace: Trace, model: Outline, diagram: SpaceTimeDiagram, violated?: string): string[] {
  const claim = model.claims.findIndex((each) => each.name === violated && isStateInvariant(each));
  const last = trace.states.at(-1);
  if (claim < 0 || last === undefined) return [];
  const engine = engineOf(model);
  const found = new Map<string, NamedValue>();
  const isFound = (bound: NamedValue): boolean => [...found.values()].some((each) => isSameDatum(each, bound));
  while (found.size < MAX_CULPRITS) {
    // The check stopped at the first witness, so a later case can have an error.
    const why = attempt(() => engine.explain(claim, engine.stateOf(last.values), (bindings) => bindings.some(isFound)));
    if (why?.value !== false) break;
    const witnesses = why.bindings.flatMap((bound) =>
      findWitnesses(trace, diagram, { ...why, bindings: [bound] }, model.source.text).map((name) => ({ name, bound })),
    );
    const [first] = witnesses;
    if (first === undefined || found.has(first.name)) break;
    if (witnesses.some(({ name }) => name !== first.name)) break;
    found.set(first.name, first.bound);
  }
  return [...found.keys()];
}
