/*
 * TLA+ VALUES AS 32-BIT IDS
 *
 * An odd id is an integer of 31 bits. 2 and 4 are the Booleans. Any other even id is twice the number of a node of the
 * heap (speed/abi/node-store.ts). A node's words are a header and a body:
 *
 *   integer               the number
 *   string, model value   its rank in the order of tokens, its length, two UTF-16 code units in each further word
 *   set                   the elements, sorted and distinct
 *   function              the domain, then a value for each of its elements. Tuples and records are functions.
 *   interval              the bounds, as numbers
 *   other lazy sets       the operands
 *
 * The header is a function of the body, so equal finite values have the same id.
 */

export type Value = number;

/** No value: a variable that is not assigned yet. */
export const UNSET = 0;
export const FALSE = 2;
export const TRUE = 4;

/** Returns the index of a node's first word. An index may exceed 31 bits: no bit operator or `Int32Array` takes it. */
export function nodeAt(value: Value): number {
  return 2 * value;
}

/** Word offsets from `nodeAt`. `LENGTH` counts the header and the body. */
export const LENGTH = 1;
export const HEADER = 2;
export const BODY = 3;

/** The low bits of a header. Up to `SET` the tags are in the order of the kinds. */
export const TAG = 31;
export const MODEL = 1;
export const BOOLEAN = 2;
export const INTEGER = 3;
export const STRING = 4;
export const FUNCTION = 5;
export const SET = 6;
export const INTERVAL = 7;
export const SUBSETS = 8;
export const FUNCTIONS = 9;
/** A set of records or a Cartesian product: a domain, then a set for each of its elements. */
export const PRODUCT = 10;
export const SEQUENCES = 11;
export const NATURALS = 12;
export const INTEGERS = 13;
export const STRINGS = 14;
export const UNION = 15;
export const INTERSECTION = 16;
export const DIFFERENCE = 17;
/** A set and an index into `Heap.tests`. */
export const FILTERED = 18;
/** A domain and an index into `Heap.mappings`. */
export const LAZY_FUNCTION = 19;
/** `Any` of the module TLC, which contains every value. */
export const ANYTHING = 20;

/** The value is a lazy node or contains one. */
export const HAS_LAZY = 1 << 5;
/** The value is a model value or contains one. */
export const HAS_MODEL = 1 << 6;
/** The flags that a set or function takes from its parts. */
export const INHERITED = HAS_LAZY | HAS_MODEL;
/** A function whose domain is `1..n`. */
export const IS_TUPLE = 1 << 7;
/** A lazy node that cannot be enumerated. */
export const UNBOUNDED = 1 << 8;
/** The bits from here on hold the type letter of a model value such as `P_1`, or 0. */
export const TYPE_SHIFT = 16;

/** The rank of a string that is no token. */
export const UNRANKED = 0x7fff_ffff;

/** The most elements of a set that is built from a description. */
export const MAX_SET_SIZE = 4_000_000;

/** Returns the tag of the explicit values of the same kind. */
export function kindTag(header: number): number {
  const tag = header & TAG;
  return tag <= SET ? tag : tag === LAZY_FUNCTION ? FUNCTION : SET;
}

export function headerIn(words: Int32Array, value: Value): number {
  return value & 1 ? INTEGER : value <= TRUE ? BOOLEAN : (words[nodeAt(value) + HEADER] as number);
}
