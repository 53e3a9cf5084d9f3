import type { SpaceTimeDiagram } from "../../../check/report/messages/space-time-diagram.js";
import { findWitnesses } from "../../../check/report/messages/witnesses.js";
import { isStateInvariant, type Outline } from "../../../core/contracts/outline.js";
import type { NamedValue, Trace } from "../../../core/contracts/result.js";
import { isSameDatum } from "../../../core/report/plain-data.js";
import { attempt } from "../../stepping/causality/claim-causes.js";
import { listWaiting } from "../../stepping/causality/waits.js";
import { engineOf } from "../../stepping/engine-of.js";
import type { Failure } from "../../stepping/failure.js";

/** Enough for all pairs of the participants of a scene. */
const MAX_CASES = 64;

/** Returns all participants for which an invariant is false in the last state, alone or together with others. */
export function findCulprits(trace: Trace, model: Outline, diagram: SpaceTimeDiagram, violated?: string): string[] {
  const claim = model.claims.findIndex((each) => each.name === violated && isStateInvariant(each));
  const last = trace.states.at(-1);
  if (claim < 0 || last === undefined) return [];
  const engine = engineOf(model);
  const found = new Set<string>();
  const cases: (readonly NamedValue[])[] = [];
  let scope: readonly NamedValue[] = [];
  // A quantifier passes only its own names, after the enclosing ones have passed theirs.
  const isKnown = (own: readonly NamedValue[]): boolean => {
    const depth = own.length === 0 ? 0 : scope.findIndex(({ name }) => name === own[0]?.name);
    scope = [...(depth < 0 ? scope : scope.slice(0, depth)), ...own];
    return cases.some((known) => known.every((bound) => scope.some((each) => isSameDatum(each, bound))));
  };
  while (cases.length < MAX_CASES) {
    // The check stopped at the first witness, so a later case can have an error.
    const why = attempt(() => engine.explain(claim, engine.stateOf(last.values), isKnown));
    if (why?.value !== false || isKnown(why.bindings)) break;
    const witnesses = why.bindings.flatMap((bound) =>
      findWitnesses(trace, diagram, { ...why, bindings: [bound] }, model.source.text).map((name) => ({ name, bound })),
    );
    if (witnesses.length === 0) break;
    cases.push(witnesses.map(({ bound }) => bound));
    for (const { name } of witnesses) found.add(name);
  }
  return [...found];
}

/** Returns the process that starves in a loop whose claim names none: the only one that is neither done nor moves. */
export function findStarved(trace: Trace, model: Outline, diagram: SpaceTimeDiagram, failure: Failure): string[] {
  if (trace.loop === undefined) return [];
  const moving = diagram.steps.slice(trace.loop.start + 1).map((each) => each?.actor);
  const waiting = listWaiting(trace, model, failure) ?? [];
  const idle = waiting.filter(({ step, participant }) => step && !moving.includes(participant));
  const names = new Set(idle.map(({ participant }) => participant));
  return names.size === 1 && idle.some(({ step }) => step?.kind === "label" || step?.process) ? [...names] : [];
}
