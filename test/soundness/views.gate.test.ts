import { expect, test, vi } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import type { Snapshot } from "../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../support/checkpoints.js";
import { checkLocally, expectSameOnCluster } from "../support/same-on-cluster.js";
import { useSmallBatches } from "../support/small-batches.js";
import { checkBoth } from "../tla/packed/modules.js";
import { ORBITS, ORDERED_VIEWS, waitsModel } from "../tla/packed/ordered-views.js";

useSmallBatches();

const BY_NAME = ORDERED_VIEWS["by name"];

test.each(Object.entries(ORDERED_VIEWS))("a cluster has the local result for a view %s", async (_, view) => {
  await expectSameOnCluster(present(await checkLocally(() => waitsModel(view))), { partitions: 3 });
});

test("a state outside a constraint is checked", async () => {
  const result = await checkBoth(waitsModel(BY_NAME, {}, "CONSTRAINT NoRing"), { continue: true });
  expect(result).toMatchObject({ status: "fails", counts: { states: ORBITS - 1 } });
});

test("an error of the view in one state of an orbit is found", async () => {
  const view = "<<waits, IF waits[c] = b /\\ waits[b] = a /\\ waits[a] = a THEN 1 \\div (last - 1) ELSE 0>>";
  expect((await checkBoth(waitsModel(view), { continue: true })).faults).toHaveLength(1);
});

test.each([
  ["an ordered view", BY_NAME, 1],
  ["an ordinary view", "[p \\in P |-> waits[p]]", 0],
  ["a view with a sum", "<<waits, Ext!FoldFunction(+, 0, [p \\in P |-> IF waits[p] = p THEN 1 ELSE 0])>>", 0],
  ["a view with a count", "<<waits, Ext!Quantify(P, LAMBDA p : waits[p] = p)>>", 0],
  ["a view with a union", "Ext!FoldSet(LAMBDA p, all : all \\cup {<<p, waits[p]>>}, {}, P)", 0],
  ["a union that numbers", "Ext!FoldSet(LAMBDA p, all : all \\cup {<<Ext!Cardinality(all), waits[p]>>}, {}, P)", 1],
  ["a union that names", "Ext!FoldSet(LAMBDA p, all : all \\cup {<<p = a, p = b, waits[p]>>}, {}, P)", 1],
])("a checkpoint of %s is resumed, unless its keys may have lost states", async (_, view, restarts) => {
  const saved: Saved[] = [];
  const keep = ({ head, pieces }: Snapshot) => void saved.push({ head, bytes: Buffer.concat([...pieces()]) });
  await check(waitsModel(view), { signal: AbortSignal.abort(), keeper: { due: () => false, keep } });
  const { head, bytes } = present(saved[0]);
  const search = { ...head.search, mayListViews: undefined };
  const old = { head: { ...head, sum: undefined, search }, bytes: bytes.subarray(0, -8) };
  const countRestarts = async (checkpoint: Saved): Promise<number> => {
    const onRestart = vi.fn();
    const { counts } = await check(waitsModel(view), { from: restored(checkpoint), continue: true, onRestart });
    expect(counts.states).toBe(ORBITS);
    return onRestart.mock.calls.length;
  };
  expect([await countRestarts({ head, bytes }), await countRestarts(old)]).toEqual([0, restarts]);
});
