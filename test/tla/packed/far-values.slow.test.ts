import { expect, test } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { restored } from "../../support/checkpoints.js";
import { maySkip, skipTo } from "../far-heap.js";
import { type Prepare, savedAfter } from "./check-packed.js";
import { comparable, LAMPS, modelOf } from "./modules.js";

test.for([31, 32, 33])("a search keeps, saves and resumes values beyond 2^%i bytes", async (bits, { skip }) => {
  if (!maySkip(2 ** bits)) skip();
  const config = "CONSTANT N = 6 INVARIANT Few NotAll";
  const far: Prepare = (store) => skipTo(2 ** bits, store);
  const saved = await savedAfter(3, modelOf(LAMPS, config), far);
  expect(saved.head.search.store).toBeGreaterThan(2 ** bits / 16);
  for (const claims of [undefined, ["NotAll"]]) {
    const resumed = await check(modelOf(LAMPS, config), { continue: true, claims, from: restored(saved) });
    expect(comparable(resumed)).toEqual(comparable(await check(modelOf(LAMPS, config), { continue: true, claims })));
  }
});
