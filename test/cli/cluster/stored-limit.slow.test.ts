import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { missingFacts, verdictOf } from "../../stored/facts.js";
import { here, read } from "../../stored/stored.js";
import { expectEnded, LONG_LEASE, resultOf, Site } from "./processes.js";
import { isMissing, startQueue } from "./servers.js";

const folder = join(here, "labelling");

it.skipIf(isMissing("queue")).for(["usual_limit", "low_limit"])(
  "a check and its worker finish the store %s with its own representatives",
  async (name, context) => {
    const queue = await startQueue();
    context.onTestFinished(() => queue.stop());
    const site = new Site(context, queue.url);
    cpSync(join(folder, "stores", name), site.path(site.store), { recursive: true });
    const worker = site.worker(LONG_LEASE);
    const check = site.check(join(folder, "specs/stamps.steps"), "--continue");
    expect(await resultOf(check, 0)).toMatchObject(read(join(folder, "stores", `${name}.json`)).end);
    expect(check.stderr).toContain("Attached to the search");
    await expectEnded([worker]);
  },
);

it.skipIf(isMissing("queue"))("a check and its worker finish the store of 182b76f8", async (context) => {
  const release = join(here, "182b76f8");
  const queue = await startQueue();
  context.onTestFinished(() => queue.stop());
  const site = new Site(context, queue.url);
  cpSync(join(release, "stores/symmetric_int"), site.path(site.store), { recursive: true });
  const { args, end } = read(join(release, "stores/symmetric_int.json"));
  const worker = site.worker(LONG_LEASE);
  const check = site.check(join(release, "specs", args[0]), ...args.slice(1), "--continue");
  expect(missingFacts(verdictOf(end), await resultOf(check, 1))).toEqual([]);
  expect(check.stderr).toContain("Attached to the search");
  await expectEnded([worker]);
});
