import { setTimeout } from "node:timers/promises";
import { pluralize } from "../../core/report/phrases.js";
import type { Store } from "../../features/cluster/store.js";
import { type ExitStatus, status } from "../exit-status.js";
import { writeOut } from "../terminal.js";
import { findFoldersOfDamagedRun, isDamage, type RunFolder } from "./damaged-run.js";
import { foreignRunFile, noSearch, orStoreUnusable, queueUnusable } from "./errors.js";
import { openStore } from "./open-store.js";
import { type Connection, connect, orSilence, removeKeys } from "./queue.js";
import { markName, RUN_FILE, readRun } from "./run-files.js";

/** Workers look at the store once a second. */
const NOTICE_MS = 1500;
const REMOVAL_MS = 60_000;

/** Runs `everystep cluster stop` or `everystep cluster remove`. */
export async function runStop(
  what: "stop" | "remove",
  flags: { readonly store: string; readonly cluster?: string },
): Promise<ExitStatus> {
  const connection = flags.cluster === undefined || what === "stop" ? undefined : await connect(flags.cluster);
  try {
    await orStoreUnusable(async () => {
      const store = openStore(flags.store);
      const folders = await findFolders(store, flags.store, what === "remove");
      let mayHaveWorkers = false;
      for (const folder of folders) {
        mayHaveWorkers ||= (await store.get(markName(folder, "finished"))) === undefined;
        const stopped = store.create(markName(folder, "stopped"), new Uint8Array(0));
        // A full store can still be emptied.
        await (what === "stop" ? stopped : stopped.catch(() => undefined));
      }
      if (mayHaveWorkers) await setTimeout(NOTICE_MS);
      if (connection !== undefined) for (const { id } of folders) await removeJobs(connection, id);
      if (what === "stop") writeOut("The search is stopped. The same `everystep check` continues it.\n");
      else writeOut(`Removed ${pluralize(await removeFiles(store, folders), "file")}.\n`);
    });
    return status.done;
  } finally {
    connection?.redis.disconnect();
  }
}

async function findFolders(store: Store, location: string, mayBeDamaged: boolean): Promise<readonly RunFolder[]> {
  try {
    const run = await readRun(store);
    if (run === undefined) throw noSearch(location);
    return [{ id: run.id }];
  } catch (error) {
    if (!mayBeDamaged || !isDamage(error)) throw error;
    const folders = await findFoldersOfDamagedRun(store);
    if (folders === undefined) throw foreignRunFile(location);
    return folders;
  }
}

/** Removes no file of anything else. The files that identify the run go last, so that the command can be repeated. */
async function removeFiles(store: Store, folders: readonly RunFolder[]): Promise<number> {
  const list = async () => (await Promise.all(folders.map(({ id }) => store.list(`${id}/`)))).flat();
  const marks = folders.map((folder) => markName(folder, "stopped"));
  const names = (await list()).filter((name) => !marks.includes(name));
  await store.remove(names.filter((name) => !folders.some(({ evidence }) => evidence === name)));
  await store.remove([RUN_FILE]);
  await store.remove(await list());
  return names.length + 1;
}

async function removeJobs(connection: Connection, id: string): Promise<void> {
  const removed = removeKeys(connection, id).then(() => true);
  if (!(await orSilence(removed, REMOVAL_MS))) throw queueUnusable(`the queue ${connection.name} does not answer`);
}
