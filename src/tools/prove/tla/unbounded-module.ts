import { tla } from "../../../features/assembly/tla/language.js";
import type { Expr, Spec } from "../../../tla/core.js";
import { Machine } from "../../../tla/engine/machine.js";
import { modelOf, type TlaModel } from "../../../tla/engine/model.js";
import { reachedBy } from "../../../tla/evaluate/index.js";
import { specOf } from "../../../tla/modules/index.js";
import { Heap } from "../../../tla/values/index.js";
import type { Case } from "../finite/cases.js";
import type { Unbounded } from "../finite/complete-search.js";
import { makeEager } from "./guard/eager.js";
import { isLimit, restoreInfinite } from "./guard/original.js";
import { type Choices, extendChoices, forbidChoice, forbidEffect, isChoice } from "./open-values.js";
import { probeModule } from "./probe-module.js";

const UNUSED: Partial<Spec> = {
  constraints: [],
  actionConstraints: [],
  postconditions: [],
  possible: [],
  view: undefined,
  symmetry: undefined,
};

/** Prepares a module for a complete search in this thread. Another thread would resolve it as it is written. */
export function unboundedModule(given: Spec, claims: readonly string[]): Unbounded {
  const resolve = (): Spec => {
    const spec = Object.assign(specOf(given.input), UNUSED);
    expressionsOf(spec).forEach(restoreInfinite);
    expressionsOf(spec).forEach(forbidEffect);
    return spec;
  };
  const eagerModel = (hasMessages: boolean): TlaModel => {
    const eager = resolve();
    makeEager(eager, hasMessages ? expressionsOf(eager) : []);
    return modelFor(eager);
  };
  const spec = resolve();
  const caseOf = (choices: Choices): Case => ({
    model: () => {
      const strict = resolve();
      for (const expr of expressionsOf(strict).filter(isChoice)) forbidChoice(expr, choices);
      return modelFor(strict);
    },
    split: (fault) => extendChoices(choices, fault).map(caseOf),
  });
  return {
    model: eagerModel(true),
    lazier: [() => eagerModel(false), () => modelFor(spec)],
    strict: expressionsOf(spec).some(isChoice) ? caseOf(new Map()) : undefined,
    wasBounded: given.constraints.length + given.actionConstraints.length > 0 || given.view !== undefined,
    probe: (maxDepth, deadline) => probeModule(spec, claims, maxDepth, deadline),
    isLimit,
  };
}

function expressionsOf({ specification, init, next, invariants, properties }: Spec): readonly Expr[] {
  return reachedBy([specification, init, next, ...invariants, ...properties]);
}

/** Counting witnesses evaluates each branch of a guard, as TLC does, so an error in a later one is found. */
function modelFor(spec: Spec): TlaModel {
  const options = { checksDeadlock: false, countsWitnesses: true };
  return { ...modelOf(new Machine(spec, Heap.create(spec.order), options)), language: tla };
}
