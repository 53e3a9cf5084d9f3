import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { FolderStore } from "../../../src/cli/cluster/folder-store.js";
import { createJson } from "../../../src/features/cluster/files.js";
import { expectEnded, expectWholeGrid, Site, until } from "./processes.js";
import { isMissing, type QueueServer, startQueue } from "./servers.js";

const [ID, OTHER_ID, LINKED_ID] = ["0123456789abcdef", "aaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbb"];

const remove = (site: Site, ...flags: string[]) =>
  site.everystep("cluster", "remove", "--store", "store", ...flags).ended;

function write(site: Site, name: string, text: string): void {
  mkdirSync(dirname(site.path("store", name)), { recursive: true });
  writeFileSync(site.path("store", name), text);
}

/** Returns a store with a finished run, and with files of others that look like those of a run. */
async function storeWithRun(context: TestContext, damage: (text: string) => string) {
  const site = new Site(context, "");
  const store = new FolderStore(site.path("store"));
  write(site, "notes/a.txt", "mine");
  write(site, `${OTHER_ID}/search-0.json`, "{}");
  await createJson(new FolderStore(site.path("store/inner")), `${ID}/search-0.json`, {});
  await createJson(new FolderStore(site.path("outside")), `${LINKED_ID}/search-0.json`, {});
  symlinkSync(site.path("outside", LINKED_ID), site.path("store", LINKED_ID));
  cpSync(site.path("store/inner", ID, "search-0.json"), site.path("store", OTHER_ID, "search-1.json"));
  const others = site.stored();
  await createJson(store, "run.json", { id: ID });
  for (const name of ["search-0.json", "search-0/level-0.json"]) await createJson(store, `${ID}/${name}`, {});
  for (const name of ["search-0/new-0/0-a-0", "finished"]) write(site, `${ID}/${name}`, "");
  write(site, "run.json", damage(readFileSync(site.path("store/run.json"), "utf8")));
  return { site, others };
}

async function expectKept(site: Site, message: RegExp): Promise<void> {
  const before = site.stored();
  const { status, stdout, stderr } = await remove(site);
  expect({ status, output: stdout + stderr }).toEqual({ status: 2, output: expect.stringMatching(message) });
  expect(site.stored()).toEqual(before);
}

describe("`cluster remove` with a damaged run.json", () => {
  it.for<[string, (text: string) => string]>([
    ["has the id of another folder", (text) => text.replace(ID, OTHER_ID)],
    ["is cut off", (text) => text.slice(0, 40)],
    ["is empty", () => ""],
    ["has only zeros", (text) => "\0".repeat(text.length)],
  ])("removes only the run if the file %s", async ([, damage], context) => {
    const { site, others } = await storeWithRun(context, damage);
    expect(await remove(site)).toMatchObject({ status: 0, stdout: "Removed 5 files.\n" });
    expect(site.stored()).toEqual(others);
  });

  it("finds the folder by a manifest", async (context) => {
    const { site, others } = await storeWithRun(context, () => "");
    write(site, `${ID}/search-0.json`, "");
    expect((await remove(site)).status).toBe(0);
    expect(site.stored()).toEqual(others);
  });

  it("removes a run that has no folder yet", async (context) => {
    const { site, others } = await storeWithRun(context, (text) => text.slice(0, 40));
    rmSync(site.path("store", ID), { recursive: true });
    expect(await remove(site)).toMatchObject({ status: 0, stdout: "Removed 1 file.\n" });
    expect(site.stored()).toEqual(others);
  });

  it("removes nothing if the file may belong to another program or a later release", async (context) => {
    const { site } = await storeWithRun(context, (text) => text.replace('"everystep":1', '"everystep":99'));
    await expectKept(site, /E0781.*a later release/s);
    write(site, "run.json", JSON.stringify({ id: ID }));
    await expectKept(site, /E0781.*may belong to another program/s);
    rmSync(site.path("store", ID), { recursive: true });
    write(site, "run.json", "not JSON");
    await expectKept(site, /E0781.*may belong to another program/s);
  });

  describe.skipIf(isMissing("queue"))("during a search", () => {
    let queue: QueueServer;
    beforeAll(async () => {
      queue = await startQueue();
    });
    afterAll(() => queue?.stop());

    it("stops the workers, removes the jobs, and leaves a store for the next search", async (context) => {
      const site = new Site(context, queue.url);
      site.closeGates(3);
      const [worker, check] = [site.worker(), site.check()];
      await until(() => site.hasFault("at-3"));
      await check.kill();
      write(site, "run.json", "");
      expect((await remove(site, "--cluster", queue.url)).status).toBe(0);
      await expectEnded([worker], "The search was stopped.\n");
      expect(site.stored()).toEqual({});
      const redis = new Redis(queue.url);
      expect(await redis.keys("*").finally(() => redis.disconnect())).toEqual([]);
      site.removeFault("gate-3");
      site.worker();
      await expectWholeGrid(site.check("grid.steps", "--const", "N=1"), 1);
    });
  });
});
