import { Redis } from "ioredis";
import { it } from "vitest";
import { expectEnded, expectWholeGrid, Site } from "./processes.js";
import { isMissing, startQueue, startRelay } from "./servers.js";

it.skipIf(isMissing("queue")).for(["yes", "no"])(
  "a search has exact counts after a failover of its queue, if the former primary serves stale data: %s",
  async (servesStaleData, context) => {
    const [former, next] = [await startQueue(), await startQueue()];
    const relay = await startRelay(former);
    const admin = new Redis(former.url);
    context.onTestFinished(async () => {
      admin.disconnect();
      relay.stop();
      await Promise.all([former.stop(), next.stop()]);
    });
    await admin.config("SET", "replica-serve-stale-data", servesStaleData);
    const site = new Site(context, relay.url);
    site.closeGates(5);
    const workers = [site.worker(), site.worker()];
    const check = site.check();
    await site.at(5, async () => {
      relay.moveTo(next);
      await admin.replicaof("127.0.0.1", next.port);
    });
    await expectWholeGrid(check);
    await expectEnded(workers);
  },
);
