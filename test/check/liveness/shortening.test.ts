import { expect, test } from "vitest";
import { refute } from "../../../src/check/liveness/refute.js";
import { Formulas } from "../../../src/core/contracts/ltl.js";
import { fairTo, graphOf, truthsOf } from "./graphs.js";

const STATES = 200;
const ring = Array.from({ length: STATES }, (_, state) => [state, (state + 1) % STATES, 1]);

/** Refutes that a state of `goals` is reached. Counts the chances to stop that follow the announcement. */
function refuteGoal(steps: readonly (readonly number[])[], goals: readonly number[]) {
  const formulas = new Formulas();
  const formula = formulas.eventually(formulas.literal("state", 0));
  let isAnnounced = false;
  const options = {
    onFairCycle() {
      isAnnounced = true;
    },
  };
  const work = refute(formula, formulas, graphOf(STATES, [0], steps), fairTo("weak"), truthsOf(goals), "", options);
  for (let pauses = 0; ;) {
    const next = work.next();
    if (next.done) return { length: next.value?.states.length, isAnnounced, pauses };
    if (isAnnounced) pauses += 1;
  }
}

test("a violation is announced before its loop is shortened", () => {
  const { length, pauses } = refuteGoal([[0, 2, 1], ...ring], []);
  expect(length).toBe(STATES - 1);
  expect(pauses).toBeGreaterThanOrEqual(STATES - 1);
});

test("a ring is not tried from each of its states", () => {
  expect(refuteGoal(ring, [])).toEqual({ length: STATES, isAnnounced: true, pauses: 0 });
});

test("a property that holds announces nothing", () => {
  expect(refuteGoal(ring, [5])).toEqual({ length: undefined, isAnnounced: false, pauses: 0 });
});
