import { readJson } from "../../features/cluster/files.js";
import { type Store, StoreError } from "../../features/cluster/store.js";
import { attempt } from "../../node/attempt.js";
import { RUN_FILE } from "./run-files.js";

/*
 * Finds the files of a run whose `run.json` is damaged. The id in that file cannot be trusted, and a name proves
 * nothing. But the checksum of a JSON file covers its name, so an intact one shows that Everystep made its folder.
 */

export interface RunFolder {
  readonly id: string;
  /** The intact file that identifies the folder, if `run.json` does not. */
  readonly evidence?: string;
}

const JSON_OF_SEARCH = /^([0-9a-f]{16})\/search-\d+(?:\/level-\d+)?\.json$/;

/** True if a read has failed because of the content of the file. */
export function isDamage(error: unknown): boolean {
  return error instanceof StoreError && error.needsRepair;
}

/**
 * Returns undefined if `run.json` may belong to another program. It is Everystep's if it starts like its files, or if
 * it is no JSON and lies beside the folder of a run.
 *
 * @throws StoreError
 */
export async function findFoldersOfDamagedRun(store: Store): Promise<RunFolder[] | undefined> {
  const text = new TextDecoder().decode(await store.get(RUN_FILE));
  const hasHeader = /^\{"everystep":\d+,"checksum":/.test(text);
  const isJson = attempt(() => JSON.parse(text)) !== undefined;
  if (!hasHeader && isJson) return undefined;
  const folders = new Map<string, RunFolder>();
  for (const name of await store.list("")) {
    const id = JSON_OF_SEARCH.exec(name)?.[1];
    if (id !== undefined && !folders.has(id) && (await isIntact(store, name))) folders.set(id, { id, evidence: name });
  }
  return hasHeader || folders.size > 0 ? [...folders.values()] : undefined;
}

async function isIntact(store: Store, name: string): Promise<boolean> {
  try {
    return (await readJson(store, name)) !== undefined;
  } catch (error) {
    if (isDamage(error)) return false;
    throw error;
  }
}
