import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  expectEnded,
  expectIncomplete,
  expectWholeGrid,
  gridCounts,
  LONG_LEASE,
  type Running,
  Site,
  until,
} from "./processes.js";
import { isMissing, type QueueServer, startQueue } from "./servers.js";

const takesOne = (workers: readonly Running[]) => Promise.all(workers.map((worker) => worker.says(/Takes 1 of 3/)));

/** Returns a function that repairs the file. */
function damage(path: string): () => void {
  const bytes = readFileSync(path);
  writeFileSync(
    path,
    bytes.map((byte, at) => (at === bytes.length - 5 ? byte ^ 1 : byte)),
  );
  return () => writeFileSync(path, bytes);
}

describe.skipIf(isMissing("queue"))("a search on a cluster", () => {
  let queue: QueueServer;
  beforeAll(async () => {
    queue = await startQueue();
  });
  afterAll(() => queue?.stop());

  it("has exact counts if a worker is killed, one is paused, all are killed, one joins and one leaves", async (context) => {
    const site = new Site(context, queue.url);
    site.closeGates(4, 7, 10, 13, 16, 19);
    const [killed, paused, other] = [site.worker(), site.worker(), site.worker()];
    const check = site.check();
    await site.at(4, () => takesOne([killed, paused, other]).then(() => killed.kill()));
    await site.at(7, () => paused.signal("SIGSTOP"));
    await site.at(10, () => paused.signal("SIGCONT"));
    await site.at(13, () => Promise.all([paused.kill(), other.kill()]));
    await check.says(/No worker is running/);
    const leaving = site.worker();
    await site.at(16, () => site.worker().says(/Takes [12] of 3/));
    await site.at(19, () => leaving.signal("SIGTERM"));
    await expectEnded([leaving], "This worker leaves the search.\n");
    await expectWholeGrid(check);
    await expectEnded(site.processes.slice(-1));
  });

  it("has exact counts if a commit is killed before or after its manifest, or comes late", async (context) => {
    const site = new Site(context, queue.url);
    const faults = ["SIGSTOP before", "SIGKILL before", "SIGKILL after"];
    for (const [at, fault] of faults.entries()) site.addFault(`commit-${4 + 5 * at}`, fault);
    site.closeGates(7);
    const workers = [site.worker(), site.worker(), site.worker()];
    const check = site.check();
    await until(() => site.hasFault("at-7"));
    const manifest = readFileSync(site.searchPath("level-4.json"), "utf8");
    await site.at(7, () => workers.map((worker) => worker.signal("SIGCONT")));
    await expectWholeGrid(check);
    const ended = await Promise.all(workers.map((worker) => worker.ended));
    expect(ended.map(({ status }) => status).sort()).toEqual([0, null, null]);
    expect(readFileSync(site.searchPath("level-4.json"), "utf8")).toBe(manifest);
  });

  it("has exact counts if the queue starts again empty, and if the check is killed", async (context) => {
    const own = await startQueue();
    context.onTestFinished(() => own.stop());
    const site = new Site(context, own.url);
    site.closeGates(5, 10, 15);
    const workers = [site.worker(), site.worker()];
    const first = site.check();
    await Promise.all(workers.map((worker) => worker.says(/Takes/)));
    await site.at(5, () => own.kill());
    await Promise.all([first, ...workers].map((each) => each.says(/The queue redis:\S+ does not answer/)));
    await own.restart();
    await site.at(10, () => first.kill());
    await until(() => site.hasFault("at-15"));
    const second = site.check();
    await site.at(15, () => second.says(/Attached to the search in store/));
    await expectWholeGrid(second);
    await expectEnded(workers);
  });

  it("goes on without a worker whose store hangs", async (context) => {
    const site = new Site(context, queue.url);
    site.closeGates(5);
    const [stuck, other] = [site.worker("--lease", "1s"), site.worker()];
    const check = site.check();
    await site.at(5, () => stuck.says(/Takes [12] of 3/).then(() => site.addFault(`hang-${stuck.pid}`)));
    await expectWholeGrid(check);
    site.removeFault(`hang-${stuck.pid}`);
    await expectEnded([stuck, other]);
  });

  it("has exact counts if workers are killed and paused at random", async (context) => {
    const site = new Site(context, queue.url);
    const fault = fc.record({ worker: fc.nat(2), delay: fc.nat(80), pause: fc.constantFrom(0, 0, 700, 3000) });
    const faults = await fc.sample(fc.noBias(fault), { seed: 3, numRuns: 6 });
    const levelOf = (at: number): number => 3 + 5 * at;
    site.closeGates(...faults.map((_, at) => levelOf(at)));
    const workers = [site.worker(), site.worker(), site.worker()];
    const check = site.check("grid.steps", "--const", "N=12");
    for (const [at, { worker, delay, pause }] of faults.entries()) {
      await site.at(levelOf(at), () => undefined);
      await sleep(delay);
      workers[worker]?.signal(pause === 0 ? "SIGKILL" : "SIGSTOP");
      if (pause === 0) workers[worker] = site.worker();
      else await sleep(pause).then(() => workers[worker]?.signal("SIGCONT"));
    }
    await expectWholeGrid(check, 12);
  });

  it("is incomplete if the store is full or a file is damaged, and goes on after the repair", async (context) => {
    const site = new Site(context, queue.url);
    site.closeGates(5, 10, 15);
    const worker = site.worker(LONG_LEASE);
    const full = site.check();
    await site.at(5, () => site.addFault("full"));
    await expectIncomplete(full, /^the store \S+ is full \(ENOSPC\)$/);
    site.removeFault("full");

    const ofStates = site.check();
    await until(() => site.hasFault("at-10"));
    const folder = site.searchPath("new-3");
    const repairStates = damage(join(folder, readdirSync(folder)[0] ?? ""));
    worker.signal("SIGTERM");
    await site.at(10, () => worker.ended);
    const next = site.worker(LONG_LEASE);
    await expectIncomplete(ofStates, /^the file \S+\/new-3\/\S+ in the store is damaged$/);
    repairStates();

    // The check has read this manifest already. Only a worker that joins would miss it.
    const ofManifest = site.check();
    await until(() => site.hasFault("at-15"));
    const path = site.searchPath("level-2.json");
    const manifest = readFileSync(path);
    rmSync(path);
    await expectIncomplete(ofManifest, /^the file \S+\/level-2.json is missing from the store$/);
    expect(existsSync(path)).toBe(false);
    await site.at(15, () => writeFileSync(path, manifest));
    await expectWholeGrid(site.check());
    await expectEnded([next]);

    rmSync(site.searchPath(`level-${gridCounts().depth + 1}.json`));
    await expectIncomplete(site.check(), /^the last manifest of the finished search is missing from the store$/);

    damage(site.path(site.store, "run.json"));
    await expectIncomplete(site.check(), /^the file run.json in the store is damaged$/);
  });
});
