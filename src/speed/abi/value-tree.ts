import { present } from "../../core/base/present.js";

/*
 * One form for the values of packed states, whatever their encoding. It serves heuristics, so a hash may collide.
 * A *name* is a value that stands for a participant: a symmetric value, or a key of a function over the participants.
 */

export const KIND = { atom: 0, name: 1, number: 2, record: 3, list: 4, set: 5, map: 6 } as const;

export interface Tree {
  readonly kind: (typeof KIND)[keyof typeof KIND];
  /** A hash of the value. */
  readonly exact: number;
  /** A hash without its numbers and names. That of a collection is a sum, so a difference shows what has changed. */
  readonly shape: number;
  /** Of a number: its bit in `numbers`. Of a name: a negative hash. */
  readonly leaf: number;
  /** One bit for each number in it. Large numbers share bits. */
  readonly numbers: number;
  /** The length of its longest list, and the count of the structures in its sets and bags. */
  readonly length: number;
  readonly bulk: number;
  /** Counts its values at all depths, also the shared ones. */
  readonly size: number;
  readonly parts: readonly Tree[];
  /** Only of a map. */
  readonly keys: readonly Tree[];
  /** Other hashes, which their users compute on demand. */
  leaves: readonly number[] | undefined;
  outline: number | undefined;
}

/** Returns the value of a variable of `StoredLayout.variables` in an unpacked state. */
export type TreeReader = (state: Uint32Array) => Tree;

const NONE: readonly Tree[] = [];

export function combine(hash: number, other: number): number {
  let bits = (Math.imul(hash ^ (hash >>> 16), 0x9e3779b1) + other) | 0;
  bits = Math.imul(bits ^ (bits >>> 15), 0x85ebca6b);
  return bits ^ (bits >>> 13);
}

function leafOf(kind: Tree["kind"], exact: number, shape: number, leaf: number): Tree {
  const numbers = kind === KIND.number ? 1 << leaf : 0;
  const caches = { leaves: undefined, outline: undefined };
  return { kind, exact, shape, leaf, numbers, length: 0, bulk: 0, size: 1, parts: NONE, keys: NONE, ...caches };
}

export function atomTree(hash: number): Tree {
  return leafOf(KIND.atom, hash, hash, 0);
}

export function nameTree(hash: number): Tree {
  return leafOf(KIND.name, hash, KIND.name, hash | (1 << 31));
}

/** The numbers from -1 have a bit of their own, up to this one. Beyond it, a bit stands for a factor of four. */
const LAST_EXACT = 22;

const smallNumbers: Tree[] = [];

export function numberTree(value: number): Tree {
  const bit = value <= LAST_EXACT ? Math.max(0, value + 1) : LAST_EXACT + Math.ceil(Math.log2(value) / 2) - 1;
  const tree = smallNumbers[value] ?? leafOf(KIND.number, combine(KIND.number, value), KIND.number, Math.min(30, bit));
  if (value >= 0 && value <= LAST_EXACT) smallNumbers[value] = tree;
  return tree;
}

/** A map from structures to numbers is a bag. */
export function isInBag(key: Tree | undefined, part: Tree): key is Tree {
  return key !== undefined && key.kind > KIND.number && part.kind === KIND.number;
}

/** A larger value is an atom. That bounds the memory of a tree, and each pass over one whose parts are shared. */
const MAX_SIZE = 1 << 11;

/** @param tag tells records with different fields apart */
export function compoundTree(kind: Tree["kind"], parts: readonly Tree[], keys = NONE, tag = 0): Tree {
  let exact = (kind + tag) | 0;
  let shape = tag;
  let length = kind === KIND.list ? parts.length : 0;
  let numbers = 0;
  let bulk = 0;
  let size = 1;
  for (let at = 0; at < parts.length; at++) {
    const part = parts[at] as Tree;
    const key = kind === KIND.map ? keys[at] : undefined;
    const isBag = isInBag(key, part);
    const copies = isBag ? part.leaf - 1 : 1;
    const element = isBag ? key : part;
    exact = combine(exact, key ? combine(key.exact, part.exact) : part.exact);
    size += part.size + (key?.size ?? 0);
    if (copies <= 0) continue;
    const place = kind === KIND.record ? at : isBag ? 0 : (keys[at]?.shape ?? 0);
    shape = (shape + Math.imul(copies, combine(place, element.shape))) | 0;
    numbers |= element.numbers;
    length = Math.max(length, element.length);
    bulk += element.bulk + (kind >= KIND.set && (key ?? part).kind > KIND.number ? copies : 0);
  }
  if (size > MAX_SIZE) return leafOf(KIND.atom, exact, KIND.atom, 0);
  const [leaves, outline] = [undefined, undefined];
  return { kind, exact, shape, leaf: 0, numbers, length, bulk, size, parts, keys, leaves, outline };
}

/** A cache keeps only the latest of its large values, so that its memory does not follow their size. */
const LARGE = { size: 256, kept: 256 };

export function isLargeTree({ size }: Tree): boolean {
  return size > LARGE.size;
}

/** Returns a function that remembers one result of `make` for each of 2 ** `bits` classes of 32-bit keys. */
export function lossyCache<T>(
  bits: number,
  isLarge?: (value: T) => boolean,
): (key: number, make: (key: number) => T) => T {
  const keys = new Int32Array(1 << bits);
  const values = new Array<T | undefined>(1 << bits).fill(undefined);
  const large: number[] = [];
  return (key, make) => {
    const at = Math.imul(key, 0x9e3779b1) >>> (32 - bits);
    const known = values[at];
    if (known !== undefined && keys[at] === (key | 0)) return known;
    const value = make(key);
    if (isLarge?.(value) && large.push(at) > LARGE.kept) values[large.shift() as number] = undefined;
    keys[at] = key;
    values[at] = value;
    return value;
  };
}

/** A value without a type, in an encoding in which equal values are equal words. A function has its `domain`. */
export type WordValue =
  | number
  | "string"
  | "token"
  | "atom"
  | { readonly kind: "set" | "list" | "function"; readonly items: Uint32Array; readonly domain?: number };

/**
 * Returns readers for variables that are one word each. A token is a name if it is a key of a variable in the initial
 * state. So is a string, unless that variable looks like a record: no other has its keys, and it has unlike values.
 *
 * @param places the index of each variable in a state
 */
export function wordReaders(
  describe: (word: number) => WordValue,
  places: readonly number[],
  initial: Uint32Array,
): readonly TreeReader[] {
  const functions = places.map((at) => describe(present(initial[at]))).filter((each) => typeof each === "object");
  const itemsOf = (word: number): readonly number[] => {
    const value = describe(word);
    return typeof value === "object" ? [...value.items] : [];
  };
  const names = new Set(
    functions.flatMap(({ domain, items }) => {
      const isShared = functions.filter((other) => other.domain === domain).length > 1;
      const isUniform = items.every((item) => item === items[0] && typeof describe(item) === "object");
      const isName = (key: number) =>
        describe(key) === "token" || (describe(key) === "string" && (isShared || isUniform));
      return domain === undefined ? [] : itemsOf(domain).filter(isName);
    }),
  );
  const recordDomains = new Map<number, boolean>();
  const hasFields = (domain: number): boolean =>
    itemsOf(domain).every((key) => describe(key) === "string" && !names.has(key));
  const cache = lossyCache<Tree>(15, isLargeTree);
  const treeOf = (word: number): Tree => cache(word, make);
  const make = (word: number): Tree => {
    const value = describe(word);
    if (typeof value === "number") return numberTree(value);
    if (typeof value === "string") return (names.has(word) ? nameTree : atomTree)(combine(KIND.atom, word));
    const parts: Tree[] = [];
    for (const item of value.items) parts.push(treeOf(item));
    if (value.kind !== "function") return compoundTree(KIND[value.kind], parts);
    const domain = present(value.domain);
    const keys = treeOf(domain);
    if (recordDomains.getOrInsertComputed(domain, hasFields)) return compoundTree(KIND.record, parts, NONE, keys.exact);
    return compoundTree(KIND.map, parts, keys.parts);
  };
  return places.map((at) => (state) => treeOf(state[at] as number));
}
