import { expect, it } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { undecidedResult } from "../../../../src/check/undecided-result.js";
import { modelOf } from "../../../support/spec.js";

const TALK = `spec Talk  channel mail: 1..3 of 0..1, fifo  var heard: 1..3 -> 0..9 = [_: 0]
  process Speaker(p in 1..3) { say: send 0 to mail[p]  wait: receive m from mail[p]  heard[p] := min(heard[p] + 1, 9)  goto say }`;

it.each([
  ["a postponed violation", "invariant Any: true", 300],
  ["shorter traces", "invariant Few: heard[1] + heard[2] + heard[3] < 20", undefined],
])("the result of a pause ends the search for %s", async (_, claim, maxStates) => {
  const model = modelOf(`${TALK}\n${claim}`);
  const ending = undecidedResult(model, undefined, { kind: "interrupted" }, 0);
  // Each search has counters of its own.
  const searches = new Set<object>();
  const result = await checkClaims(model, { reduce: true, maxStates, stepsPerTurn: 10 }, async ({ counts }) =>
    searches.add(counts).size === 2 ? ending : undefined,
  );
  expect(result).toBe(ending);
});
