import { present } from "../../base/present.js";
import type { Type } from "../ir.js";
import { symmetricIn } from "./permute.js";
import { asProduct, asSequence, asSet, entriesOf, itemTypes, type Value } from "./value.js";

/*
 * The *signature* of a member says where it occurs in a state, and beside members of which cells (labelling.ts). It is
 * the sum of the *contexts* of its occurrences. A context is a hash of the path from the variable to the occurrence.
 * An element of a set, a message of an unordered mailbox and an entry of a function have no position, so the path has
 * their hash instead. In that hash, each member counts as its cell. So a permutation moves a signature with its member.
 *
 * All numbers are signed and have 32 bits. compiler/symmetry/signatures.ts computes the same ones.
 */

export const MIX = { seed: 0x7f4a7c15, first: 0x9e3779b1, second: 0x85ebca6b, third: 0xc2b2ae35 } as const;
export const HASH_OF_NONE = 0x2f0b4a83;
/** The position of the value in an entry of a function. */
export const VALUE_POSITION = -1;

export function mix(left: number, right: number): number {
  let bits = (Math.imul(left, MIX.first) + right + MIX.seed) | 0;
  bits = Math.imul(bits ^ (bits >>> 16), MIX.second);
  bits = Math.imul(bits ^ (bits >>> 13), MIX.third);
  return bits ^ (bits >>> 16);
}

export function positionOfItem(variant: number, item: number): number {
  return (variant << 16) + item;
}

/** Returns the hash of a value, in which each symmetric value counts as itself. */
export function hashOf(value: Value, type: Type): number {
  return new Signer(new Map(), new Int32Array()).hash(value, type);
}

/** `isUnordered` is true for an unordered mailbox, and for a function to such mailboxes. */
export class Signer {
  readonly signatures: Int32Array;

  constructor(
    readonly firstMembers: ReadonlyMap<string, number>,
    readonly cells: Int32Array,
  ) {
    this.signatures = new Int32Array(cells.length);
  }

  sign(value: Value, type: Type, context: number, isUnordered = false): void {
    if (value === null || symmetricIn(type).size === 0) return;
    switch (type.kind) {
      case "option":
        this.sign(value, type.of, context);
        return;
      case "symmetric": {
        const member = this.#memberOf(value, type.name);
        if (member !== undefined) this.signatures[member] = present(this.signatures[member]) + context;
        return;
      }
      case "set":
        for (const element of asSet(value)) this.sign(element, type.of, mix(context, this.hash(element, type.of)));
        return;
      case "seq":
        asSequence(value).forEach((element, at) => {
          this.sign(element, type.of, mix(context, isUnordered ? this.hash(element, type.of) : at));
        });
        return;
      case "function":
        for (const [key, item] of entriesOf(value)) {
          if (item === null) continue;
          const entry = mix(context, mix(this.hash(key, type.key), this.hash(item, type.value, isUnordered)));
          this.sign(key, type.key, entry);
          this.sign(item, type.value, mix(entry, VALUE_POSITION), isUnordered);
        }
        return;
      default: {
        const { shape, items } = asProduct(value);
        itemTypes(type, shape.index).forEach((of, at) => {
          this.sign(present(items[at]), of, mix(context, positionOfItem(shape.index, at)));
        });
      }
    }
  }

  hash(value: Value, type: Type, isUnordered = false): number {
    if (value === null) return HASH_OF_NONE;
    if (typeof value !== "object") return Number(value) | 0;
    switch (type.kind) {
      case "option":
        return this.hash(value, type.of);
      case "symmetric":
        return this.cells[this.#memberOf(value, type.name) ?? -1] ?? asProduct(value).shape.index;
      case "set":
      case "seq": {
        const isOrdered = type.kind === "seq" && !isUnordered;
        let hash = 0;
        for (const element of type.kind === "set" ? asSet(value) : asSequence(value))
          hash = isOrdered ? mix(hash, this.hash(element, type.of)) : (hash + mix(0, this.hash(element, type.of))) | 0;
        return hash;
      }
      case "function": {
        let hash = 0;
        for (const [key, item] of entriesOf(value))
          if (item !== null) hash = (hash + mix(this.hash(key, type.key), this.hash(item, type.value))) | 0;
        return hash;
      }
      default: {
        const { shape, items } = asProduct(value);
        const types = itemTypes(type, shape.index);
        return types.reduce((hash, of, at) => mix(hash, this.hash(present(items[at]), of)), shape.index);
      }
    }
  }

  /** Returns undefined for the value of a type that has only one. */
  #memberOf(value: Value, type: string): number | undefined {
    const first = this.firstMembers.get(type);
    return first === undefined ? undefined : first + asProduct(value).shape.index;
  }
}
