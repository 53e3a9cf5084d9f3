import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Channel, Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { symmetricIn } from "../../../core/model/values/permute.js";
import { setOfSorted, type Value } from "../../../core/model/values/value.js";
import type { StateSymmetry } from "../../symmetry/orbits.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import {
  elementWords,
  isInterned,
  isWide,
  nodeElementOf,
  type Part,
  partsOf,
  widthOf,
} from "../layout/value-encoding.js";
import {
  appendElement,
  beginNode,
  finishNode,
  finishSorted,
  forEachElement,
  type NodeBuilder,
  readNode,
} from "../values/heap-nodes.js";
import {
  element,
  fill,
  forEachField,
  headIn,
  ifPresent,
  inMemory,
  newPlace,
  type Place,
  part,
  payloadIn,
  popToPlace,
  pushBuilt,
  read,
  readHead,
  toImage,
} from "../values/places.js";
import { fromRank, toRank } from "../values/rank.js";
import { defineSort } from "../values/sort.js";

/*
 * Permutes the members of symmetric types in values (src/core/model/values/permute.ts). The permutation is in memory:
 * for each type, one 32-bit word per member, the number that it is mapped to. If members occur in keys or in elements
 * of small sets, the whole key or element type has such a table of ranks.
 */
export class ValuePermuter {
  readonly context: ModuleContext;
  /** Addresses of the permutations, by type name. */
  readonly #members = new Map<string, number>();
  readonly #tables = new Map<string, { readonly type: Type; readonly address: number }>();

  constructor(context: ModuleContext, symmetry: StateSymmetry) {
    this.context = context;
    for (const { name, size } of symmetry.types) this.#members.set(name, context.allocate(4 * size));
  }

  permutationOf(name: string): number {
    return present(this.#members.get(name));
  }

  hasMembers(type: Type): boolean {
    return !symmetricIn(type).isDisjointFrom(this.#members);
  }

  /** Writes the code that updates the tables for a new permutation. Call this last: other code adds tables. */
  writeUpdate({ code, context }: FunctionContext): void {
    const tables = new Map<string, DefinedFunction>();
    // Writing a table may add tables for the parts of its type. They have shorter names and are updated first.
    for (const [name, { type, address }] of this.#tables)
      tables.set(name, this.#writeTableUpdate(type, address, context));
    const partsFirst = [...tables].sort(([one], [other]) => one.length - other.length);
    for (const [, table] of partsFirst) code.call(table);
  }

  #writeTableUpdate(type: Type, address: number, context: ModuleContext): DefinedFunction {
    const { defined, f } = context.beginFunction([], []);
    f.forEachIndex(sizeOf(type), (at) => {
      f.code.get(at).i32(2).op("i32.shl");
      fromRank(type, at, f);
      this.permuteValue(popToPlace(type, f), f);
      toRank(type, f);
      f.code.memory("i32.store", address);
    });
    return defined;
  }

  /** Pushes the permuted mailboxes of a channel. */
  permuteChannel(place: Place, { order }: Channel, f: FunctionContext): void {
    if (!ORDERS[order].isSorted) {
      this.permuteValue(place, f);
      return;
    }
    const { type } = place;
    if (type.kind === "seq") {
      this.#permuteMailbox(place, type, f);
      return;
    }
    const target = newPlace(type, f);
    this.#permuteFunction(place, target, f, (from, to) => {
      if (from.type.kind === "seq") this.#permuteMailbox(from, from.type, f);
      fill(to, f);
    });
    pushBuilt(target, f);
  }

  /** Pushes a permuted local of a process. The bits at a key that is no member hold no value, and have to stay 0. */
  permuteLocal(place: Place, members: readonly Value[], f: FunctionContext): void {
    const type = kindOf(place.type, "function");
    if (members.length === sizeOf(type.key) || !this.hasMembers(type.value)) {
      this.permuteValue(place, f);
      return;
    }
    const all = setOfSorted(members);
    const isMember = this.context.storeWords(Uint32Array.from(valuesOf(type.key), (key) => Number(all.has(key))));
    const target = newPlace(type, f);
    this.#permuteFunction(place, target, f, (from, to, rank) => {
      f.code.get(rank).i32(2).op("i32.shl").memory("i32.load", isMember);
      f.code.if("none", () => this.#fill(from, to, f));
    });
    pushBuilt(target, f);
  }

  /** Pushes the permuted value of a place. */
  permuteValue(place: Place, f: FunctionContext): void {
    const { code } = f;
    const { type } = place;
    if (!this.hasMembers(type)) {
      read(place, f);
      return;
    }
    if (isInterned(type)) {
      const builder = this.#permuteElements(place, f);
      if (type.kind === "seq") finishNode(builder, f);
      else finishSorted(builder, "set", f);
    } else if (type.kind === "symmetric") {
      read(place, f);
      code.op("i32.wrap_i64").i32(2).op("i32.shl").memory("i64.load32_u", this.permutationOf(type.name));
    } else if (type.kind === "set") this.#permuteMask(place, type, f);
    else {
      const target = newPlace(type, f);
      this.#fill(place, target, f);
      pushBuilt(target, f);
    }
  }

  /** Writes the permuted value to a place whose bits are all 0. */
  #fill(source: Place, target: Place, f: FunctionContext): void {
    const { code } = f;
    const { type } = source;
    const fillPart = (each: Part): void => this.#fill(part(source, each), part(target, each), f);
    if (!this.hasMembers(type) || isInterned(type) || type.kind === "symmetric" || type.kind === "set") {
      this.permuteValue(source, f);
      fill(target, f);
      return;
    }
    switch (type.kind) {
      case "record":
      case "tuple":
        partsOf(type).forEach(fillPart);
        return;
      case "option":
        ifPresent(source, "none", f, (value) => {
          code.i64(1);
          fill(headIn(target), f);
          this.#fill(value, payloadIn(target), f);
        });
        return;
      case "variants": {
        const tag = f.local("i64");
        readHead(source, f);
        code.tee(tag);
        fill(headIn(target), f);
        forEachField(type, tag, f, fillPart);
        return;
      }
      case "function":
        this.#permuteFunction(source, target, f, (from, to) => this.#fill(from, to, f));
        return;
      case "seq": {
        const length = f.local("i32");
        copyLength(source, target, length, f);
        if (type.max !== 0)
          f.forEachIndex(length, (at) => this.#fill(element(source, at, f), element(target, at, f), f));
        return;
      }
      default:
        throw new Error(`internal error: members in a ${type.kind}`);
    }
  }

  /** Moves each value of a function to its permuted key. */
  #permuteFunction(
    source: Place,
    target: Place,
    f: FunctionContext,
    move: (from: Place, to: Place, rank: Local) => void,
  ): void {
    const { code } = f;
    const type = kindOf(source.type, "function");
    const table = this.hasMembers(type.key) ? this.#tableOf(type.key) : undefined;
    f.forEachIndex(sizeOf(type.key), (at) =>
      f.scoped(() => {
        code.get(at);
        if (table !== undefined) code.i32(2).op("i32.shl").memory("i32.load", table);
        const to = f.pop("i32");
        move(element(source, at, f), element(target, to, f), at);
      }),
    );
  }

  #permuteMask(place: Place, type: TypeOf<"set">, f: FunctionContext): void {
    const { code } = f;
    const table = this.#tableOf(type.of);
    const [rest, mask] = f.locals("i64", "i64");
    read(place, f);
    code.set(rest).i64(0).set(mask);
    f.forEachBit(rest, (at) => {
      code.get(mask).i64(1);
      code.get(at).i32(2).op("i32.shl").memory("i64.load32_u", table);
      code.op("i64.shl", "i64.or").set(mask);
    });
    code.get(mask);
  }

  /** Returns an unfinished node with the permuted elements of a node. */
  #permuteElements(place: Place, f: FunctionContext): NodeBuilder {
    const of = nodeElementOf(place.type);
    const node = readNode(place, f);
    const builder = beginNode(of, f);
    forEachElement(node, of, f, (each) => {
      this.permuteValue(each, f);
      appendElement(builder, f);
    });
    return builder;
  }

  /** Pushes the permuted messages in canonical order. */
  #permuteMailbox(place: Place, type: TypeOf<"seq">, f: FunctionContext): void {
    const { code, context } = f;
    if (isInterned(type)) {
      finishSorted(this.#permuteElements(place, f), "mailbox", f);
      return;
    }
    // The images of messages in a flat mailbox are in canonical order. The messages are sorted in a separate buffer.
    const { of, max = 0 } = type;
    if (isWide(of)) throw new Error("internal error: large messages in a flat mailbox");
    const words = elementWords(of);
    const buffer = context.allocate(8 * max + 8);
    const length = f.local("i32");
    const target = newPlace(type, f);
    copyLength(place, target, length, f);
    if (max === 0) {
      pushBuilt(target, f);
      return;
    }
    f.forEachIndex(length, (at) => {
      code.get(at).elementAddress(4 * words, buffer);
      this.permuteValue(element(place, at, f), f);
      toImage(of, f);
      code.memory(words === 1 ? "i64.store32" : "i64.store");
    });
    code
      .i32(buffer)
      .get(length)
      .call(defineSort("mailbox", of, context))
      .op("drop");
    f.forEachIndex(length, (at) => {
      code.get(at).elementAddress(4 * words, buffer);
      read(inMemory(of, f.pop("i32"), 0), f);
      fill(element(target, at, f), f);
    });
    pushBuilt(target, f);
  }

  /** Returns the address of a table from the rank of each value to the rank of its permuted value. */
  #tableOf(type: Type): number {
    if (type.kind === "symmetric") return this.permutationOf(type.name);
    if (widthOf(type) > 64 || sizeOf(type) > MAX_TABLE) {
      throw new Unsupported("a large key type that contains symmetric values", undefined);
    }
    const create = () => ({ type, address: this.context.allocate(4 * sizeOf(type)) });
    return this.#tables.getOrInsertComputed(JSON.stringify(type), create).address;
  }
}

const MAX_TABLE = 1 << 16;

/** Copies the length of a flat sequence to a new one, and to a local (i32). */
function copyLength(source: Place, target: Place, length: Local, f: FunctionContext): void {
  readHead(source, f);
  f.code.op("i32.wrap_i64").tee(length).op("i64.extend_i32_u");
  fill(headIn(target), f);
}
