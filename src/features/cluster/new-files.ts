import type { Words } from "../../speed/search/runtime/word-list.js";
import { bytesOf, sizeAt, wordsOf } from "../../speed/search/words.js";
import { type BatchPlace, damaged, type Manifest, type SearchFiles, seedOf } from "./files.js";

/*
 * A `new` file has states that a level found, in batches. A batch is four words: its checksum, its length in words, its
 * number of states, and the words of these. The portable states follow. Then come four words for each run of states
 * that one batch of the level before has sent: the place of that batch, and the index at which the run ends.
 */

const HEADER = 4;
const RUN = 4;

export interface StoredBatch {
  readonly count: number;
  readonly states: Int32Array;
  readonly runs: Int32Array;
}

/** Takes states from records whose first further word is an index into `origins`. */
export interface FreshRecords {
  readonly array: Int32Array;
  readonly length: number;
  /** The start of the next record. */
  at: number;
  readonly width: number;
  readonly origins: readonly BatchPlace[];
}

/** Appends a batch of at most `most` states to a file. */
export function appendBatch(file: Words, records: FreshRecords, most: number): StoredBatch {
  const { array, length, width, origins } = records;
  const start = file.length;
  const runs: number[] = [];
  let { at } = records;
  let count = 0;
  let origin = -1;
  file.reserve(HEADER);
  file.length += HEADER;
  for (; count < most && at < length; count++) {
    const size = sizeAt(array, at, width);
    const into = file.reserve(size);
    for (let index = 0; index < size; index++) into[file.length++] = array[at++] as number;
    if (array[at] !== origin) {
      origin = array[at] as number;
      runs.push(...(origins[origin] as BatchPlace), 0);
    }
    runs[runs.length - 1] = count + 1;
    at += 2;
  }
  records.at = at;
  const words = file.length - start - HEADER;
  for (const word of runs) file.push(word);
  file.array.set([0, file.length - start, count, words], start);
  return batchAt(file.array, start);
}

function batchAt(file: Int32Array, start: number): StoredBatch {
  const [, length = 0, count = 0, words = 0] = file.subarray(start, start + HEADER);
  const statesEnd = start + HEADER + words;
  return { count, states: file.subarray(start + HEADER, statesEnd), runs: file.subarray(statesEnd, start + length) };
}

/** `offset` is that of the batch in its file. */
function checksumOf({ checksum }: SearchFiles, name: string, offset: number, batch: Int32Array): number {
  return checksum(bytesOf(batch.subarray(1)), seedOf(`${name} ${offset}`)) | 0;
}

export function writeBatches(files: SearchFiles, name: string, { used }: Words): Promise<void> {
  for (let at = 0; at < used.length; at += used[at + 1] as number)
    used[at] = checksumOf(files, name, 4 * at, used.subarray(at, at + (used[at + 1] as number)));
  return files.store.put(name, [bytesOf(used)]);
}

function verified(files: SearchFiles, name: string, offset: number, rest: Int32Array): StoredBatch {
  const length = rest[1] ?? 0;
  if (length <= HEADER || length > rest.length || checksumOf(files, name, offset, rest.subarray(0, length)) !== rest[0])
    throw damaged(name);
  return batchAt(rest, 0);
}

/** Yields the batches that a level has found in a partition. */
export async function* readBatches(
  files: SearchFiles,
  { level, jobs }: Manifest,
  partition: number,
): AsyncGenerator<StoredBatch, void, undefined> {
  const { attempt = "", new: parts = [] } = jobs[partition] ?? {};
  for (const [part, bytes] of parts.entries()) {
    const name = files.nameOf("new", level, partition, attempt, part);
    const words = wordsOf(await files.read(name, 0, bytes));
    for (let at = 0; at < words.length; at += words[at + 1] as number)
      yield verified(files, name, 4 * at, words.subarray(at));
  }
}

export async function readBatch(
  files: SearchFiles,
  level: number,
  [partition, part, offset]: BatchPlace,
): Promise<StoredBatch> {
  const job = (await files.manifest(level)).jobs[partition];
  const name = files.nameOf("new", level, partition, job?.attempt ?? "", part);
  const [, length = 0] = wordsOf(await files.read(name, offset, 4 * HEADER));
  if (length <= HEADER || offset + 4 * length > (job?.new[part] ?? 0)) throw damaged(name);
  return verified(files, name, offset, wordsOf(await files.read(name, offset, 4 * length)));
}

/** Returns the batch that sent a state. */
export function originOf({ runs }: StoredBatch, index: number): BatchPlace {
  let at = 0;
  while ((runs[at + 3] as number) <= index) at += RUN;
  return [runs[at] as number, runs[at + 1] as number, runs[at + 2] as number];
}
