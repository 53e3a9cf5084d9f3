import { Redis } from "ioredis";
import { describe, expect, it, type TestContext } from "vitest";
import { needs } from "../../support/command.js";
import { expectEnded, expectWholeGrid, Site, until } from "./processes.js";
import { isMissing, startQueue } from "./servers.js";

/* A cluster names what stops it, goes on after a repair, and its workers end at SIGTERM whatever has stopped them. */

needs("command", "validators");

const LEAVES = "This worker leaves the search.\n";

async function start(context: TestContext) {
  const queue = await startQueue();
  const redis = new Redis(queue.url);
  context.onTestFinished(async () => {
    redis.disconnect();
    await queue.stop();
  });
  return { redis, site: new Site(context, queue.url) };
}

describe.skipIf(isMissing("queue"))("a cluster", () => {
  it("names a limit on connections, and goes on once it is high enough", async (context) => {
    const { redis, site } = await start(context);
    await redis.config("SET", "maxclients", "6");
    const [worker, check] = [site.worker(), site.check()];
    for (const each of [worker, check]) await each.says(/refuses further connections; raise its `maxclients`/);
    // Two for each of three partitions and two processes, and that of this test.
    await redis.config("SET", "maxclients", "11");
    await expectWholeGrid(check);
    await expectEnded([worker]);
  });

  it("names a rule that forbids the keys of the search", async (context) => {
    const { redis, site } = await start(context);
    await redis.acl("SETUSER", "default", "resetkeys", "~everystep-probe-*");
    await site.check().says(/The check waits, because .*NOPERM/);
  });

  it("is refused if the queue takes no connection at all", async (context) => {
    const { redis, site } = await start(context);
    await redis.config("SET", "maxclients", "1");
    const refusal = { status: 2, stderr: expect.stringMatching(/E0780.*\nhint: .*raise its `maxclients`/) };
    for (const each of [site.worker(), site.check()]) expect(await each.ended).toMatchObject(refusal);
  });

  it.for(["info", "bzpopmin", "evalsha"])(
    "has a worker that ends at SIGTERM after it has lost %s",
    async (lost, context) => {
      const { redis, site } = await start(context);
      const worker = site.worker();
      await worker.says(/Waits for a search/);
      site.closeGates(3);
      worker.signal("SIGSTOP");
      const check = site.check();
      await check.says(/No worker is running/);
      await redis.acl("SETUSER", "default", `-${lost}`);
      worker.signal("SIGCONT");
      await worker.says(new RegExp(`This worker waits, because .*NOPERM.*'${lost}`));
      worker.signal("SIGTERM");
      await expectEnded([worker], LEAVES);
    },
  );

  it("has a worker that ends at SIGTERM while its store hangs", async (context) => {
    const { site } = await start(context);
    const worker = site.worker();
    site.closeGates(2);
    site.check();
    await until(() => site.hasFault("at-2"));
    site.addFault(`hang-${worker.pid}`);
    await until(() => site.hasFault(`hung-${worker.pid}`));
    worker.signal("SIGTERM");
    expect((await worker.ended).stderr).toContain("This worker ends without an answer of the store or the queue.");
  });
});
