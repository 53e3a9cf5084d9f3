import { computeCrc32 } from "../../core/base/crc32.js";
import type { Flags, Happening } from "./expander.js";
import { type Store, StoreError } from "./store.js";

/* The files of one search: see docs/internals/cluster.md. Only those that a manifest names count. */

/** The format of all files. */
export const STORE_FORMAT = 1;

/** A batch of states in the `new` files of a level. `offset` counts bytes. */
export type BatchPlace = readonly [partition: number, part: number, offset: number];

export interface Place {
  readonly level: number;
  readonly batch: BatchPlace;
  readonly index: number;
}

/** The first happening of its kind. Level 0 is the listing of the initial states, and has no states. */
export interface ClusterEvent {
  readonly happening: Happening;
  readonly place: Place;
}

/** The files that one attempt at a job has written. The lists have the bytes of each part. */
export interface JobFiles {
  readonly attempt: string;
  readonly new: readonly number[];
  readonly out: readonly number[];
}

export interface Totals {
  readonly states: number;
  readonly initial: number;
  /** States outside some constraint, and outside each. */
  readonly outside: number;
  readonly excluded: readonly number[];
  readonly steps: number;
  readonly depth: number;
  /** Bytes written to the store, and to local disks. */
  readonly stored: number;
  readonly spilled: number;
  /** How often a partition was read again from the store. */
  readonly reloads: number;
}

/** Commits a level. Except for `jobs`, `sent` and `frontier`, it covers all levels so far. */
export interface Manifest {
  readonly level: number;
  /** By partition. */
  readonly jobs: readonly JobFiles[];
  /** The number of successors in the `out` files, and of new states inside the constraints. */
  readonly sent: number;
  readonly frontier: number;
  readonly totals: Totals;
  readonly flags: Flags;
  readonly events: readonly ClusterEvent[];
  readonly end?: "exhausted" | "violation" | "max-depth" | undefined;
}

/** Continues the CRC-32 `start` over bytes, of which there is at least one. */
export type Checksum = (bytes: Uint8Array, start: number) => number;

export function damaged(name: string): StoreError {
  return new StoreError(`the file ${name} in the store is damaged`, true);
}

export function missing(name: string): StoreError {
  return new StoreError(`the file ${name} is missing from the store`);
}

/** Returns the start of a checksum that is right only for this text. */
export function seedOf(text: string): number {
  return computeCrc32(new TextEncoder().encode(text), 0);
}

/** Writes a value as JSON with a checksum, unless the file exists. */
export function createJson(store: Store, name: string, value: unknown): Promise<void> {
  const content = JSON.stringify(value);
  const text = `{"everystep":${STORE_FORMAT},"checksum":${seedOf(name + content)},"content":${content}}\n`;
  return store.create(name, new TextEncoder().encode(text));
}

/** @throws StoreError */
export async function readJson<T>(store: Store, name: string): Promise<T | undefined> {
  const bytes = await store.get(name);
  if (bytes === undefined) return undefined;
  const text = new TextDecoder().decode(bytes);
  const [, format, checksum, content = ""] =
    /^\{"everystep":(\d+),"checksum":(\d+),"content":(.*)\}\n$/s.exec(text) ?? [];
  if (Number(format) > STORE_FORMAT)
    throw new StoreError(`the file ${name} has format ${format}, which only a later release of Everystep reads`);
  if (Number(format) !== STORE_FORMAT || Number(checksum) !== seedOf(name + content)) throw damaged(name);
  return JSON.parse(content) as T;
}

export class SearchFiles {
  #latest: Manifest | undefined;

  /** @param folder ends in `/` */
  constructor(
    readonly store: Store,
    readonly folder: string,
    readonly checksum: Checksum,
  ) {}

  folderOf(kind: "new" | "out", level: number): string {
    return `${this.folder}${kind}-${level}/`;
  }

  nameOf(kind: "new" | "out", level: number, partition: number, attempt: string, part: number): string {
    return `${this.folderOf(kind, level)}${partition}-${attempt}-${part}`;
  }

  /** Undefined if the level is not committed. */
  async find(level: number): Promise<Manifest | undefined> {
    if (this.#latest?.level === level) return this.#latest;
    const manifest = await readJson<Manifest>(this.store, this.#manifestName(level));
    if (manifest !== undefined && level > (this.#latest?.level ?? -1)) this.#latest = manifest;
    return manifest;
  }

  async manifest(level: number): Promise<Manifest> {
    const manifest = await this.find(level);
    if (manifest === undefined) throw missing(this.#manifestName(level));
    return manifest;
  }

  /** Returns the manifest of the last level that is committed. */
  async latest(): Promise<Manifest | undefined> {
    const open = (): number => (this.#latest?.level ?? -1) + 1;
    const isFirst = this.#latest === undefined;
    while (this.#latest?.end === undefined && (await this.find(open())) !== undefined);
    // A process that joins would wait for a lost manifest, since the others are beyond its level.
    const level = open();
    if (isFirst && this.#latest?.end === undefined && (await this.store.get(this.#manifestName(level + 1))))
      await this.manifest(level);
    return this.#latest;
  }

  /** If the level is committed already, its manifest stays. */
  commit(manifest: Manifest): Promise<void> {
    return createJson(this.store, this.#manifestName(manifest.level), manifest);
  }

  /** Returns exactly `length` bytes of a file. */
  async read(name: string, start: number, length: number): Promise<Uint8Array> {
    const bytes = await this.store.get(name, { start, length });
    if (bytes === undefined) throw missing(name);
    if (bytes.length !== length) throw damaged(name);
    return bytes;
  }

  #manifestName(level: number): string {
    return `${this.folder}level-${level}.json`;
  }
}
