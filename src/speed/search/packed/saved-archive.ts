import type { Count } from "../../../core/contracts/datum.js";
import { saveStore, sealedEnd } from "../../abi/node-store.js";
import type { Archive } from "./archive.js";
import { loadValues, type RelieveMemory, restoreCounters, type SavedBytes, type SavedSearch } from "./checkpoint.js";
import { loadLists } from "./rebuild.js";
import type { SearchContext } from "./slow-path.js";

/*
 * The checkpoint of a search with an archive has no heap and no shards, so it resumes with any memory and any workers.
 * Its bytes are the lists, of which the first is `FlatQueue.starts`, then `FlatQueue.forms`, the sealed values of
 * hosted code, and the keys. The index of the keys is built again. Any code with the same layout can read it.
 */

export interface SavedArchive {
  /** The first byte of the queue's forms, and their end. */
  readonly forms: readonly [first: Count, length: Count];
  /** `KeySet.words`. */
  readonly keys: Count;
}

/** Returns the members of a head that an archive changes. */
export function archiveHead({ workers: { store } }: SearchContext, { queue, keys }: Archive): Partial<SavedSearch> {
  const archive = { forms: [queue.forms.first, queue.forms.length], keys: keys.words } as const;
  return { archive, shards: [], heap: undefined, gaps: undefined, store: store && sealedEnd(store) };
}

/** Returns the bytes after the lists. */
export function* archiveBytes({ workers: { store } }: SearchContext, { queue, keys }: Archive): Iterable<Uint8Array> {
  yield* queue.forms.save();
  if (store !== undefined) yield* saveStore(store, sealedEnd(store));
  yield* keys.save();
}

/** Returns false if there is not enough memory, or no disk. */
export function restoreArchive(
  context: SearchContext,
  saved: SavedSearch & { readonly archive: SavedArchive },
  from: SavedBytes,
  relieveMemory: RelieveMemory,
): boolean {
  const { model, workers, foundStates, delayed, valueBudget } = context;
  const refuse = (why: string): Error => from.foreign?.(why) ?? from.damaged(why);
  if (JSON.stringify(saved.layout) !== JSON.stringify(model.storage?.().layout))
    throw refuse("its states have another layout");
  if (valueBudget === undefined) return false;
  const take = (into: Uint8Array): void => from.take(into);
  const archive = valueBudget.createArchive(32 * saved.archive.keys + 64);
  foundStates.archive = archive;
  delayed.becomeCache();
  archive.queue.starts.load(...(saved.lists[0] ?? [0, 0]), take, () => relieveMemory());
  loadLists(context, saved, take, relieveMemory);
  archive.queue.forms.load(...saved.archive.forms, take, () => relieveMemory());
  restoreCounters(workers, saved.counted);
  if (!loadValues(workers, saved, from)) return false;
  if (!archive.keys.load(saved.archive.keys, take)) throw from.damaged("its states are stored in another form");
  relieveMemory();
  return true;
}
