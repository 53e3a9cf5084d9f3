import { expect } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { oneOf, seeded } from "../../../support/mutations.js";
import { onlyInitial } from "../../../support/spec.js";
import { acceptedSpec } from "./compare.js";

/** Walks with a real `now`. Each state must have the successors of the state that a search stores for it. */
export function compareRealNow(seed: number, steps: number): void {
  const random = seeded(seed);
  const { model, text } = acceptedSpec(random);
  const stored = interpret(model, []);
  const real = present(stored.withRealNow?.());
  const imageOf = (state: typeof here) => stored.stateOf(real.values(state));
  let here = onlyInitial(real);
  expect(stored.values(imageOf(here))).toEqual(stored.values(onlyInitial(stored)));
  for (let left = steps; left > 0; left--) {
    const branches = real.branches(real.stateOf(real.values(here)));
    const found = branches.map(({ step, next }) => JSON.stringify([step.name, stored.values(imageOf(present(next)))]));
    const expected = stored
      .branches(imageOf(here))
      .map(({ step, next }) => JSON.stringify([step.name, stored.values(present(next))]));
    expect(new Set(found), text()).toEqual(new Set(expected));
    if (branches.length === 0) return;
    const tick = branches.find(({ step }) => step.isTick);
    here = present((tick && random(3) === 0 ? tick : oneOf(random, branches)).next);
  }
}
