import type { Count, Integer } from "../../core/contracts/datum.js";

/*
 * The layout of stored states, as data. A checkpoint holds packed states and this description. A release with different
 * encoding rules (speed/compiler/layout/state-layout.ts, speed/compiler/layout/value-encoding.ts) can still read the
 * values. Bits are counted from the start of the enclosing value.
 */

export interface Form {
  readonly width: Count;
  /** The number encoded as 0. */
  readonly low?: Integer | undefined;
  /** The variant index, the presence of an option's value, or the length of a sequence. */
  readonly head?: Field | undefined;
  /** The fields of each variant. A record, a tuple and an option have one list. */
  readonly fields?: readonly (readonly Field[])[] | undefined;
  /** The elements of a sequence, or the values of a function. */
  readonly row?: (Field & { readonly stride: Integer; readonly count: Count }) | undefined;
  /** A node with this many words per element. If `boxed`, each element is the number of another node. */
  readonly node?: { readonly words: 1 | 2; readonly boxed: boolean; readonly of: Form } | undefined;
}

export interface Field {
  readonly bit: Count;
  readonly form: Form;
}

export interface StoredLayout {
  /** 32-bit words per state, and per packed state. */
  readonly words: Count;
  readonly packed: Count;
  /** See `Layout.chunks`. */
  readonly chunks: readonly (readonly [first: Count, words: Count])[];
  readonly variables: readonly (Field & { readonly name: string })[];
  /** Byte offsets in a node: of its word count, and of its words. */
  readonly node: readonly [count: Count, words: Count];
}

/** Thrown if stored states do not match their description. */
export class Unreadable extends Error {}

/** A heap of interned values, accessed from JavaScript. */
export interface Nodes {
  /** Returns the number of the node with these words. The empty node is 0. */
  intern(words: Uint32Array): number;
  words(number: number): Uint32Array;
}

/** For types without interned values. */
export const noNodes: Nodes = {
  intern: () => {
    throw new Error("internal error: a value to be interned where there is no heap");
  },
  words: () => {
    throw new Error("internal error: a node where there is no heap");
  },
};

/** Packs a stored state into words that are all 0. */
export type Recode = (from: Uint32Array, to: Uint32Array) => void;
