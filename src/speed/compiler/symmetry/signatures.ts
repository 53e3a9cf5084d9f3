import { hasSortedMailboxes } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import { symmetricIn } from "../../../core/model/values/permute.js";
import { HASH_OF_NONE, MIX, mix, positionOfItem, VALUE_POSITION } from "../../../core/model/values/signatures.js";
import { setOfSorted } from "../../../core/model/values/value.js";
import { firstMembersOf } from "../../symmetry/labelling.js";
import type { StateSymmetry } from "../../symmetry/orbits.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { keysOf } from "../layout/state-layout.js";
import { isInterned, isWide } from "../layout/value-encoding.js";
import { elementIn, pushLength, readNode } from "../values/heap-nodes.js";
import {
  element,
  ifPresent,
  inMemory,
  itemsIn,
  type Place,
  payloadIn,
  popToPlace,
  read,
  readHead,
  readToLocal,
} from "../values/places.js";
import { fromRank } from "../values/rank.js";
import { forEachEntry } from "../values/sparse-maps.js";

/* Computes the signatures of members, as src/core/model/values/signatures.ts defines them. */

/** Addresses of one 32-bit word for each member. */
export interface SignatureArrays {
  readonly cells: number;
  readonly signatures: number;
}

/** `sign(state)` adds the contexts of all occurrences to the signatures. */
export function writeSignatures(
  context: ModuleContext,
  symmetry: StateSymmetry,
  arrays: SignatureArrays,
): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32"], []);
  const signer = new Signer(firstMembersOf(symmetry), arrays, f);
  symmetry.undetermined.forEach((slot, at) => {
    const { type, bit } = context.slot(slot);
    const variable = { isUnordered: hasSortedMailboxes(slot, context.model), hasKey: storeKeys(slot, context) };
    signer.sign(inMemory(type, code.parameters[0], 0, bit), () => f.code.i32(mix(0, at)), variable);
  });
  return defined;
}

/** For a label or local of a process that lacks some keys of its type, returns the address of a word for each key. */
function storeKeys(slot: number, context: ModuleContext): number | undefined {
  const keys = keysOf(present(context.model.variables[slot]), context.program);
  const { type } = context.slot(slot);
  if (keys === undefined || type.kind !== "function") return undefined;
  const members = setOfSorted(keys);
  if (members.size === sizeOf(type.key)) return undefined;
  return context.storeWords(Uint32Array.from(valuesOf(type.key), (key) => Number(members.has(key))));
}

/** Pushes the `hashOf` a value (i32). */
export function pushHash(place: Place, f: FunctionContext): void {
  new Signer(new Map(), { cells: 0, signatures: 0 }, f).pushHash(place);
}

/** Replaces the two numbers on the stack by their mix (i32). */
export function writeMix({ code }: FunctionContext): void {
  const bits = code.local("i32");
  code.set(bits).i32(MIX.first).op("i32.mul").get(bits).op("i32.add").i32(MIX.seed).op("i32.add");
  const fold = (shift: number) => code.tee(bits).get(bits).i32(shift).op("i32.shr_u", "i32.xor");
  fold(16).i32(MIX.second).op("i32.mul");
  fold(13).i32(MIX.third).op("i32.mul");
  fold(16).release(bits);
}

/** What only the value of a whole variable can have. */
interface Peculiarities {
  /** True for an unordered mailbox, and for a function to such mailboxes. */
  readonly isUnordered?: boolean | undefined;
  /** See `storeKeys`. */
  readonly hasKey?: number | undefined;
}

class Signer {
  constructor(
    readonly firstMembers: ReadonlyMap<string, number>,
    readonly arrays: SignatureArrays,
    readonly f: FunctionContext,
  ) {}

  sign(place: Place, pushContext: () => void, peculiarities: Peculiarities = {}): void {
    if (symmetricIn(place.type).isDisjointFrom(this.firstMembers)) return;
    this.f.scoped(() => {
      pushContext();
      this.#signParts(place, this.f.pop("i32"), peculiarities);
    });
  }

  #signParts(place: Place, context: Local, { isUnordered, hasKey }: Peculiarities): void {
    const { f } = this;
    const { code } = f;
    const { type } = place;
    const within = (outer: Local, pushPosition: () => void) => (): void => {
      code.get(outer);
      pushPosition();
      writeMix(f);
    };
    switch (type.kind) {
      case "option":
        ifPresent(place, "none", f, (value) => this.#signParts(value, context, {}));
        return;
      case "symmetric": {
        const [offset, address] = [
          f.local("i32"),
          this.arrays.signatures + 4 * present(this.firstMembers.get(type.name)),
        ];
        read(place, f);
        code.op("i32.wrap_i64").i32(2).op("i32.shl").tee(offset);
        code.get(offset).memory("i32.load", address).get(context).op("i32.add").memory("i32.store", address);
        return;
      }
      case "set":
      case "seq":
        this.#forEachElement(place, type, (each, at) => {
          const pushPosition = () => (type.kind === "seq" && !isUnordered ? code.get(at) : this.pushHash(each));
          this.sign(each, within(context, pushPosition));
        });
        return;
      case "function":
        this.#forEachEntry(place, type, hasKey, (key, value) => {
          within(context, () => this.#pushEntryHash(key, value, isUnordered))();
          const entry = f.pop("i32");
          this.sign(key, () => code.get(entry));
          const pushContext = within(entry, () => code.i32(VALUE_POSITION));
          this.sign(value, pushContext, { isUnordered });
        });
        return;
      default:
        this.#forEachItem(place, (item, position) => {
          const pushContext = within(context, () => code.i32(position));
          this.sign(item, pushContext);
        });
    }
  }

  /** Pushes the hash of a value (i32). */
  pushHash(place: Place, isUnordered = false): void {
    const { f } = this;
    const { code } = f;
    const { type } = place;
    switch (type.kind) {
      case "bool":
        read(place, f);
        return;
      case "int":
      case "range":
        read(place, f);
        code.op("i32.wrap_i64");
        return;
      case "symmetric": {
        const first = this.firstMembers.get(type.name);
        read(place, f);
        code.op("i32.wrap_i64");
        if (first === undefined) return;
        code.elementAddress(4, this.arrays.cells + 4 * first).memory("i32.load");
        return;
      }
      case "option":
        readHead(place, f);
        code.op("i32.wrap_i64").if(
          "i32",
          () => this.pushHash(payloadIn(place)),
          () => code.i32(HASH_OF_NONE),
        );
        return;
      default:
        f.scoped(() => this.#pushCompoundHash(place, isUnordered));
    }
  }

  #pushCompoundHash(place: Place, isUnordered: boolean): void {
    const { f } = this;
    const { code } = f;
    const { type } = place;
    if (type.kind === "variants") readHead(place, f);
    else code.i64(0);
    code.op("i32.wrap_i64");
    const hash = f.pop("i32");
    const append = (part: Place): void => {
      code.get(hash);
      this.pushHash(part);
      writeMix(f);
      code.set(hash);
    };
    const add = (part: Place): void => {
      code.i32(0);
      this.pushHash(part);
      writeMix(f);
      code.get(hash).op("i32.add").set(hash);
    };
    if (type.kind === "set" || type.kind === "seq")
      this.#forEachElement(place, type, type.kind === "seq" && !isUnordered ? append : add);
    else if (type.kind === "function") {
      this.#forEachEntry(place, type, undefined, (key, value) => {
        this.#pushEntryHash(key, value, false);
        code.get(hash).op("i32.add").set(hash);
      });
    } else this.#forEachItem(place, append);
    code.get(hash);
  }

  #pushEntryHash(key: Place, value: Place, isUnordered: boolean | undefined): void {
    this.pushHash(key);
    this.pushHash(value, isUnordered);
    writeMix(this.f);
  }

  #forEachItem(place: Place, body: (item: Place, position: number) => void): void {
    const { f } = this;
    const visit = (variant: number): void => {
      for (const [at, item] of itemsIn(place, variant).entries()) body(item, positionOfItem(variant, at));
    };
    if (place.type.kind !== "variants") {
      visit(0);
      return;
    }
    for (const [variant, { fields }] of place.type.variants.entries()) {
      if (fields.length === 0) continue;
      readHead(place, f);
      f.code.i64(variant).op("i64.eq");
      f.code.if("none", () => visit(variant));
    }
  }

  /** `at` is the index in a sequence. */
  #forEachElement(place: Place, type: TypeOf<"set" | "seq">, body: (element: Place, at: Local) => void): void {
    const { f } = this;
    if (isInterned(type)) {
      const node = readNode(place, f);
      pushLength(node, type.of, f);
      f.forEachIndex(f.pop("i32"), (at) => body(elementIn(node, type.of, at, f), at));
    } else if (type.kind === "set") f.forEachBit(readToLocal(place, f), (at) => body(this.#valueAt(type.of, at), at));
    else if (type.max !== 0) {
      readHead(place, f);
      f.code.op("i32.wrap_i64");
      f.forEachIndex(f.pop("i32"), (at) => body(element(place, at, f), at));
    }
  }

  /** Leaves out the entries with `none`. */
  #forEachEntry(
    place: Place,
    type: TypeOf<"function">,
    hasKey: number | undefined,
    body: (key: Place, value: Place) => void,
  ): void {
    const { f } = this;
    if (isInterned(type)) {
      forEachEntry(place, f, body);
      return;
    }
    f.forEachIndex(sizeOf(type.key), (at) =>
      f.code.block("none", (skip) => {
        if (hasKey !== undefined) f.code.get(at).elementAddress(4, hasKey).memory("i32.load").op("i32.eqz").brIf(skip);
        ifPresent(element(place, at, f), "none", f, (value) => body(this.#valueAt(type.key, at), value));
      }),
    );
  }

  #valueAt(type: Type, rank: Local): Place {
    if (isWide(type)) throw new Unsupported("a large key or element type beside symmetric values", undefined);
    fromRank(type, rank, this.f);
    return popToPlace(type, this.f);
  }
}
