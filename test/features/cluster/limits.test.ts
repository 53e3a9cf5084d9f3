import { test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { checkLocally, expectSameOnCluster } from "../../support/same-on-cluster.js";
import { modelOf } from "../../support/spec.js";

const model = modelOf(`spec Grid
var x: 0..2 = 0
var y: 0..2 = 0
action Right { when x < 2  x := x + 1 }
action Up { when y < 2  y := y + 1 }
invariant Low: x + y < 4
invariant Inside: x <= 2
step invariant Near: y' < 2
reachable Far: x == 2`);

test.each([2, undefined])("a cluster has the local result up to the depth %s", async (maxDepth) => {
  const local = present(await checkLocally(() => model, { maxDepth }));
  await expectSameOnCluster(local, { partitions: 3, mischief: 1 });
});
