import { expect, test } from "vitest";
import { passedIn } from "../../../../src/check/agenda/finds.js";
import { prepareWalkers } from "../../../../src/check/agenda/walks.js";
import { check } from "../../../../src/features/assembly/check.js";
import { InterpretedWalker } from "../../../../src/speed/search/walk/interpreted-walker.js";
import { Walk, type Walker } from "../../../../src/speed/search/walk/random-walk.js";
import { seeded } from "../../../support/mutations.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "./compare.js";
import { randomPiece } from "./spec.js";

/* A complete search with `continue` is the oracle for the failures that a hunt passes. */

useSmallBatches();

const SPECS = Number(process.env.SPECS ?? 100);

test("a hunt with `continue` reports the errors and deadlocks of a search", { timeout: 600_000 }, async () => {
  let failing = 0;
  for (let seed = 0; seed < SPECS; seed++) {
    const model = modelOf(randomPiece(seeded(seed)));
    const searched = model && (await check(model, { continue: true, claims: [], maxStates: 2000 }));
    if (model === undefined || !searched?.exact || searched.status !== "fails") continue;
    failing += 1;
    const passed = passedIn(searched);
    const hunted = passedIn(await check(model, { continue: true, claims: [], hunt: true }));
    expect([new Set(hunted.errors), hunted.claims], `spec ${seed}`).toEqual([new Set(passed.errors), passed.claims]);

    const isCalm = seed % 2 === 0;
    const { engine, compiled } = prepareWalkers({ ...model, passed }, { claims: [] }, { isCalm });
    const walk = (walker: Walker) =>
      Array.from({ length: 20 }, (_, run) => {
        const each = new Walk(walker, { seed: run, length: 20, calmShare: Number(isCalm) }, 0);
        each.advance(30);
        expect(walker.violations, `spec ${seed}`).toEqual([]);
        return `${each.ending} ${each.draws}`;
      });
    if (compiled !== undefined) expect(walk(compiled), `spec ${seed}`).toEqual(walk(InterpretedWalker.of(engine)));
  }
  expect(failing).toBeGreaterThan(SPECS / 10);
});
