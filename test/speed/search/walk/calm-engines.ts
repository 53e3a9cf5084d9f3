import { expect } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";

/** Returns the result of calm runs, which both engines have to give. */
export async function simulateCalmly(model: Outline, runs: number, steps = 30) {
  const options = { calm: true, runs, steps };
  const result = await simulate(model, { ...options, engine: "generated" });
  expect(await simulate(model, { ...options, engine: "reference" })).toEqual(result);
  return result;
}

/** A spec that sends rising numbers. */
export const counting = (options: string, receiver: string) => `spec Counting
  channel air of int${options}
  var sent: int = 0
  var last: int = 0
  action Send { sent += 1  send sent to air }
  action Take { receive n from air  ${receiver}  last := n }`;
