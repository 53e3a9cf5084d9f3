import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { workerExpander } from "../../../../src/features/assembly/cluster-search.js";
import { checkLocally, expectSameOnCluster } from "../../../support/same-on-cluster.js";
import { modelOf } from "../../../support/spec.js";
import { modelOf as tlaModelOf } from "../../../tla/packed/modules.js";

/* Each batch has a new heap, so equal values get different node numbers. The counts show if their forms differ. */

const SETUP = { partitions: 2, limits: { visitedBytes: 0, workBytes: 1 } };

test.each([
  [
    "chunks",
    "var a: 0..199 -> 0..9999 = [k in 0..199: 0]",
    "action Flip(k in {0, 100, 199}) { a[k] := 9999 - a[k] }\ninvariant Some: a[0] == 0 or a[199] == 0",
  ],
  [
    "sets of sets",
    "var s: set of set of 0..999 = {}",
    "action Add(k in {{}, {999}, {1, 2}}) { s := s union {k} }\naction Clear { s := {} }",
  ],
  [
    "a union",
    "type U = Nothing | Number(n: 0..2000000000) | Numbers(s: set of 0..999)\nvar u: U = Nothing\nvar v: U = Nothing",
    "action Set(w in {Nothing, Number(1999999999), Numbers({}), Numbers({5})}) { v := u  u := w }",
  ],
  [
    "a sparse map",
    "var m: 0..9999999 -> (set of 0..999)? = []",
    "action Put(k in {0, 9999999}, s in {{}, {7}}) { m[k] := s }",
  ],
])("a state with %s has one flat form", async (_, variables, steps) => {
  const model = modelOf(`spec S\n${variables}\n${steps}`);
  expect(workerExpander(model, undefined, false).width).toBe(0);
  await expectSameOnCluster(present(await checkLocally(() => model)), SETUP);
});

test("a state may be larger than every buffer", async () => {
  const model = tlaModelOf("VARIABLE x\nInit == x = {}\nNext == \\E n \\in {1, 2} : x' = n..100000", "");
  await expectSameOnCluster(present(await checkLocally(() => model)), SETUP);
});
