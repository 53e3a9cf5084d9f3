import { expect, it } from "vitest";
import { check } from "../../../src/agenda/check.js";
import type { Replacement } from "../../../src/check/further/pauses.js";
import { checkPartialOrders } from "../../../src/check/reduce/partial-order.js";
import { modelOf } from "../../support/spec.js";

const counter = (claim: string) => modelOf(`spec Count  var n: int = 0  action Up { n += 1 }  ${claim}`);

it.each([
  ["a postponed violation", "invariant Natural: n >= 0"],
  ["shorter traces", "invariant Small: n < 3"],
])("passes on the result of a pause in the search for %s", async (_, claim) => {
  const model = counter(claim);
  const reduced = await check(model, { maxStates: 10 });
  const paused: Replacement = { ...(await check(model, { maxStates: 2 })), isFromPause: true };
  const result = await checkPartialOrders([model], {}, async (options) => (options.reduced ? reduced : paused));
  expect(result).toMatchObject({ isFromPause: true, counts: paused.counts });
});
