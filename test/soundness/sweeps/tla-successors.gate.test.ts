import { expect, test } from "vitest";
import { ALL, BASIC, CONTEXTS, completed, GRID } from "./tla-action-forms.js";
import { COUNTING, MEMOISED, ON_LOG, PLAIN, RESTING, SCRATCH, sweepActions } from "./tla-engines.js";
import { fill, textOfState } from "./tla-space.js";

const { states } = GRID;

test("the oracle gives an action exactly the successors of which its formula is true", () => {
  const steps = states.flatMap((now) => states.map((next) => ({ now, next })));
  const texts = states.map(textOfState);
  for (const action of ALL) {
    const isReached = GRID.branchesOf(`(${action}) /\\ Free`).flatMap((branches) =>
      texts.map((next) => branches.includes(next)),
    );
    expect(isReached.join(), action).toBe(GRID.valuesOf(action, steps).join());
  }
});

test("the successors of each assignment inside each construct, in each mode", () => {
  sweepActions(GRID, completed(fill(CONTEXTS, BASIC)), [PLAIN, MEMOISED, RESTING, COUNTING, SCRATCH, ON_LOG]);
});
