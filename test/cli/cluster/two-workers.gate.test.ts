import { it } from "vitest";
import { expectEnded, expectWholeGrid, LONG_LEASE, Site } from "./processes.js";
import { isMissing, startQueue } from "./servers.js";

it.skipIf(isMissing("queue"))("two workers share a search, which has exact counts", async (context) => {
  const queue = await startQueue();
  context.onTestFinished(() => queue.stop());
  const site = new Site(context, queue.url);
  site.closeGates(4);
  const workers = [site.worker(LONG_LEASE), site.worker(LONG_LEASE)];
  const check = site.check();
  await site.at(4, () => Promise.all(workers.map((worker) => worker.says(/Takes [12] of 3/))));
  await expectWholeGrid(check);
  await expectEnded(workers);
});
