import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { Words } from "../../speed/search/runtime/word-list.js";
import type { Disk } from "../../speed/search/storage/disk.js";
import { sizeAt } from "../../speed/search/words.js";
import { decidedBy, keyOf } from "./events.js";
import type { Expander, Flags, Happening, Receiver, Tally } from "./expander.js";
import type { BatchPlace, ClusterEvent, JobFiles, SearchFiles } from "./files.js";
import { LeastStates } from "./least-states.js";
import { appendBatch, readBatches, writeBatches } from "./new-files.js";
import { type Group, Outbox, readSections } from "./out-files.js";
import { MAX_RECORDS, PartitionFull, type VisitedStates, visitedStates } from "./visited-states.js";

/*
 * A job searches one level of one partition. It reads the successors that the level before has sent there, looks them
 * up, checks and expands the new ones, and writes both to files whose names no other attempt has. The job of level 0
 * and partition 0 lists the initial states.
 */

export interface JobRequest {
  readonly level: number;
  readonly partition: number;
  /** Distinct for each attempt. */
  readonly attempt: string;
  /** Bytes for the visited states of the partition, and for all else that the job needs. */
  readonly visitedBytes: number;
  readonly workBytes: number;
}

export interface JobResult extends JobFiles, Readonly<Tally> {
  readonly level: number;
  readonly partition: number;
  /** Successors that it has read and written, and new states. */
  readonly received: number;
  readonly sent: number;
  readonly found: number;
  readonly spilled: number;
  readonly isReloaded: boolean;
  readonly flags: Flags;
  readonly events: readonly ClusterEvent[];
}

export interface SearchPlan {
  readonly partitions: number;
  readonly continue: boolean;
  readonly maxDepth?: number | undefined;
}

/** A disk whose files can be dropped at once. */
export interface PartitionDisk extends Disk {
  close(): void;
}

/** The visited states of a partition, up to a level. The `new` files can restore them. */
interface Cache {
  readonly visited: VisitedStates;
  readonly disk: PartitionDisk | undefined;
  level: number;
}

/** The most bytes of a file, unless one state has more successors. */
const MAX_PART_BYTES = 1 << 26;
const MAX_STAGED_WORDS = 1 << 16;
/** A cache that exceeds its limit by this factor is replaced. Its memory cannot shrink. */
const TOLERATED = 1.25;
const SMALL_CACHE_BYTES = 1 << 22;

/** Runs the jobs of one thread, one at a time. */
export class JobRunner {
  readonly #caches = new Map<number, Cache>();
  readonly #keepsStates = !isSwitchedOff("partition-states");
  readonly #buffers: Buffers;

  constructor(
    readonly files: SearchFiles,
    readonly plan: SearchPlan,
    readonly expander: Expander,
    readonly createDisk: () => PartitionDisk | undefined,
  ) {
    const outbox = new Outbox(plan.partitions, expander.isKeyed);
    this.#buffers = { outbox, least: new Words(), staged: new Words(), fresh: new Words(), file: new Words() };
  }

  /** Frees the memory of a partition. */
  release(partition: number): void {
    this.#caches.get(partition)?.disk?.close();
    this.#caches.delete(partition);
  }

  /** @throws StoreError, DiskError, PartitionFull, or RangeError if memory or the stack is exhausted */
  async run(request: JobRequest): Promise<JobResult> {
    const { level, partition, visitedBytes } = request;
    let cache = this.#caches.get(partition);
    const limit = Math.max(TOLERATED * visitedBytes, SMALL_CACHE_BYTES);
    const isKept = this.#keepsStates && cache !== undefined && cache.level < level && cache.visited.bytes <= limit;
    try {
      if (cache === undefined || !isKept) {
        this.release(partition);
        const disk = this.createDisk();
        cache = { visited: visitedStates(this.expander, visitedBytes, disk), disk, level: 0 };
        this.#caches.set(partition, cache);
      }
      cache.visited.maxBytes = visitedBytes;
      const spilled = cache.disk?.written ?? 0;
      const isReloaded = cache.level < level - 1;
      const result = await new Job(this, this.#buffers, request, cache).run(cache.level);
      cache.level = level;
      return { ...result, spilled: (cache.disk?.written ?? 0) - spilled, isReloaded };
    } catch (error) {
      const { isFull } = this.expander;
      this.release(partition);
      this.expander.reset();
      throw isFull ? new RangeError("no memory for more values") : error;
    }
  }
}

/** They are reused, because the memory of garbage would count against the limit. */
interface Buffers {
  readonly outbox: Outbox;
  /** The entries of `LeastStates`. */
  readonly least: Words;
  /** Records that wait to be looked up, records of new states, and the next `new` file. */
  readonly staged: Words;
  readonly fresh: Words;
  readonly file: Words;
}

class Job implements Receiver {
  readonly #runner: JobRunner;
  readonly #buffers: Buffers;
  readonly #outbox: Outbox;
  readonly #request: JobRequest;
  readonly #visited: VisitedStates;
  readonly #disk: Disk | undefined;
  readonly #partBytes: number;
  readonly #written = { new: [] as number[], out: [] as number[] };
  readonly #tally: Tally = { inside: 0, steps: 0, outside: [] };
  readonly #events = new Map<string, ClusterEvent>();
  readonly #origins: BatchPlace[] = [];
  #batch: BatchPlace;
  #stagedCount = 0;
  #received = 0;
  #found = 0;
  #isReloading = true;

  constructor(runner: JobRunner, buffers: Buffers, request: JobRequest, { visited, disk }: Cache) {
    this.#runner = runner;
    this.#buffers = buffers;
    this.#outbox = buffers.outbox;
    this.#request = request;
    this.#visited = visited;
    this.#disk = disk;
    this.#partBytes = Math.min(MAX_PART_BYTES, request.workBytes / 8);
    this.#batch = [request.partition, 0, 0];
    buffers.outbox.clear();
    buffers.outbox.sent = buffers.staged.length = buffers.fresh.length = buffers.file.length = 0;
  }

  /** @param known the last level whose states are visited already */
  async run(known: number): Promise<Omit<JobResult, "spilled" | "isReloaded">> {
    const { files, expander } = this.#runner;
    const { level, partition, attempt } = this.#request;
    if (level === 0) await this.#listInitial();
    else {
      for (let earlier = known + 1; earlier < level; earlier++)
        for await (const { states } of readBatches(files, await files.manifest(earlier), partition))
          await this.#stage(states);
      await this.#lookUp();
      await this.#searchLevel();
    }
    await this.#writeNew();
    await this.#writeOut();
    const counts = { ...this.#tally, received: this.#received, sent: this.#outbox.sent, found: this.#found };
    const events = [...this.#events.values()];
    return { level, partition, attempt, ...this.#written, ...counts, flags: expander.flags, events };
  }

  successor(words: Int32Array, at: number, size: number): void {
    this.#outbox.add(words, at, size);
  }

  happened(happening: Happening, index: number): void {
    const key = keyOf(happening);
    const { level } = this.#request;
    this.#events.getOrInsert(key, { happening, place: { level, batch: this.#batch, index } });
  }

  get isFull(): boolean {
    return this.#outbox.bytes >= this.#partBytes;
  }

  /** Compiled code cannot wait for a write, so it starts again after each file, and skips what it has sent. */
  async #listInitial(): Promise<void> {
    const { expander } = this.#runner;
    expander.begin(this, [], true);
    for (let branch = this.#request.partition === 0 ? 0 : undefined; branch !== undefined; await this.#writeOut())
      branch = expander.initial(branch);
  }

  async #searchLevel(): Promise<void> {
    const { files, expander } = this.#runner;
    const { level, partition } = this.#request;
    const before = await files.manifest(level - 1);
    this.#isReloading = false;
    expander.begin(this, decidedBy(before.events, expander.model), true);
    const sections = readSections(files, before, partition, this.#partBytes);
    if (expander.isKeyed) await this.#stageLeast(sections);
    else for await (const groups of sections) await this.#stageGroups(groups);
    await this.#lookUp();
    await this.#searchFresh();
  }

  async #stageLeast(sections: AsyncIterable<readonly Group[]>): Promise<void> {
    // Without a disk, it borrows from the visited states. An array that grows needs 2.5 times its size.
    const spare = this.#disk === undefined ? (this.#request.visitedBytes - this.#visited.bytes) / 2.5 : 0;
    const least = new LeastStates(this.#buffers.least, Math.max(this.#request.workBytes / 8, spare), this.#disk);
    for await (const groups of sections) for (const group of groups) least.add(group);
    await this.#stageGroups(least.drain());
    this.#received += least.dropped;
  }

  async #stageGroups(groups: Iterable<Group>): Promise<void> {
    for (const { origin, words } of groups) {
      if (origin !== this.#origins.at(-1)) this.#origins.push(origin);
      await this.#stage(words);
    }
  }

  async #stage(words: Int32Array): Promise<void> {
    for (let at = this.#fill(words, 0); at < words.length; at = this.#fill(words, at)) await this.#lookUp();
  }

  /** Stages portable states from `start` on while there is room. Returns the start of the first one that is left. */
  #fill(words: Int32Array, start: number): number {
    const { width } = this.#runner.expander;
    const { staged } = this.#buffers;
    const origin = this.#origins.length - 1;
    let count = this.#stagedCount;
    let at = start;
    for (; at < words.length && count < MAX_RECORDS && staged.length < MAX_STAGED_WORDS; count++) {
      const size = sizeAt(words, at, width);
      const array = staged.reserve(size + 2);
      let { length } = staged;
      for (const end = at + size; at < end;) array[length++] = words[at++] as number;
      array[length] = origin;
      staged.length = length + 2;
    }
    if (!this.#isReloading) this.#received += count - this.#stagedCount;
    this.#stagedCount = count;
    return at;
  }

  async #lookUp(): Promise<void> {
    const { staged, fresh } = this.#buffers;
    const visited = this.#visited;
    while (this.#stagedCount > 0 && !visited.add(staged, this.#stagedCount, fresh)) {
      await this.#searchFresh();
      if (!visited.spill()) throw new PartitionFull();
    }
    staged.length = this.#stagedCount = 0;
    // Each look at the disk reads much of it, so it is made for many candidates at once.
    const enough = visited.hasSpilled ? 2 * this.#partBytes : 4 * MAX_STAGED_WORDS;
    if (this.#isReloading) fresh.length = 0;
    else if (4 * fresh.length >= enough) await this.#searchFresh();
    if (fresh.length === 0) this.#origins.splice(0, this.#origins.length - 1);
  }

  async #searchFresh(): Promise<void> {
    const { expander, plan } = this.#runner;
    const { fresh, file } = this.#buffers;
    const { level, partition, workBytes } = this.#request;
    const isExpanded = level < (plan.maxDepth ?? Number.POSITIVE_INFINITY);
    this.#visited.dropKnown(fresh);
    const records = { array: fresh.array, length: fresh.length, at: 0, width: expander.width, origins: this.#origins };
    while (records.at < records.length) {
      const [part, offset] = [this.#written.new.length, 4 * file.length];
      const { states, count } = appendBatch(file, records, expander.code.plan.batch);
      this.#batch = [partition, part, offset];
      this.#found += count;
      this.#outbox.beginBatch(part, offset);
      expander.load(states, count, workBytes / 4);
      for (let next = 0; next < count;) {
        next = expander.search(next, count, isExpanded, this.#tally);
        if (this.isFull) await this.#writeOut();
      }
      if (4 * file.length >= this.#partBytes / 2) await this.#writeNew();
    }
    fresh.length = 0;
  }

  #nameOf(kind: "new" | "out"): string {
    const { level, partition, attempt } = this.#request;
    return this.#runner.files.nameOf(kind, level, partition, attempt, this.#written[kind].length);
  }

  async #writeNew(): Promise<void> {
    const { file } = this.#buffers;
    if (file.length === 0) return;
    await writeBatches(this.#runner.files, this.#nameOf("new"), file);
    this.#written.new.push(4 * file.length);
    file.length = 0;
  }

  async #writeOut(): Promise<void> {
    if (this.#outbox.bytes > 0)
      this.#written.out.push(await this.#outbox.write(this.#runner.files, this.#nameOf("out")));
  }
}
