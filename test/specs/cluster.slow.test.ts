import { expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { compileSpec, modelsOf, specsIn } from "../support/models.js";
import { checkLocally, expectSameOnCluster } from "../support/same-on-cluster.js";
import { useSmallBatches } from "../support/small-batches.js";

/* Models of specs/ on a cluster, against the local check. A large one is searched up to a depth. `ALL=1` takes all. */

useSmallBatches();

const SOME = /\/(treiber|two_phase_commit|etcd_membership|vector_clocks_no_merge|request_queue_overtaking)\.steps$/;
const MAX_STATES = Number(process.env.MAX_STATES ?? 2000);

const files = specsIn("specs").filter((file) => process.env.ALL !== undefined || SOME.test(file));

test.each(modelsOf(files))("$file $name has its local result with 1, 5 and 16 partitions", async ({ file, name }) => {
  const model = present(compileSpec(file, name).model);
  const local = await checkLocally(() => model, {}, MAX_STATES);
  expect(local ?? process.env.ALL).toBeDefined();
  if (local === undefined) return;
  await expectSameOnCluster(local, { partitions: 1 });
  await expectSameOnCluster(local, { partitions: 5, mischief: local.whole.counts.steps });
  await expectSameOnCluster(local, { partitions: 16 }, false);
});
