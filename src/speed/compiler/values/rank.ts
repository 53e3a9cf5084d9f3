import type { Type } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { hasSets, isWide, rowOf, widthOf } from "../layout/value-encoding.js";
import { element, fromImage, ifPresent, itemsIn, type Place, popToPlace, read, readHead } from "./places.js";
import { viewOf } from "./sequences.js";

/* The rank of a value is its index in the canonical order of its type: its bit in a set, its index in a row. */

/** True if the image of each value is its rank. */
export function isDense(type: Type): boolean {
  switch (type.kind) {
    case "bool":
    case "range":
    case "symmetric":
      return true;
    case "set":
      return false;
    case "variants":
      return type.variants.every(({ fields }) => fields.length === 0);
    default:
      return !isWide(type) && sizeOf(type) === 2 ** widthOf(type) && !hasSets(type);
  }
}

/** Converts the value on the stack to its rank (i32). */
export function toRank(type: Type, f: FunctionContext): void {
  const { code } = f;
  if (isDense(type)) {
    if (type.kind === "bool") return;
    if (type.kind === "range" && type.low !== 0) code.i64(type.low).op("i64.sub");
    code.op("i32.wrap_i64");
    return;
  }
  pushRank(popToPlace(type, f), f);
}

function pushRank(place: Place, f: FunctionContext): void {
  const { code } = f;
  const { type } = place;
  if (isDense(type)) {
    read(place, f);
    toRank(type, f);
    return;
  }
  switch (type.kind) {
    case "record":
    case "tuple":
      pushProductRank(itemsIn(place), f);
      return;
    case "option":
      ifPresent(place, "i32", f, (value) => {
        pushRank(value, f);
        code.i32(1).op("i32.add");
      });
      return;
    case "variants":
      pushVariantRank(place, type, f);
      return;
    case "function": {
      const row = rowOf(type);
      code.i32(0);
      for (let at = 0; at < row.count; at++) {
        code.i32(sizeOf(row.type)).op("i32.mul");
        pushRank(element(place, at, f), f);
        code.op("i32.add");
      }
      return;
    }
    case "set": {
      // Looked up by mask: the type has few values.
      const ranks = f.context.storeRanks(type, valuesOf(type));
      read(place, f);
      code.op("i32.wrap_i64").i32(2).op("i32.shl").memory("i32.load", ranks);
      return;
    }
    case "seq":
      pushSequenceRank(place, type, f);
      return;
    default:
      throw new Error(`internal error: the rank of a ${type.kind}`);
  }
}

/** Adds the number of shorter sequences to the number that has the elements as digits. */
function pushSequenceRank(place: Place, type: TypeOf<"seq">, f: FunctionContext): void {
  const { code } = f;
  const size = sizeOf(type.of);
  if (size === 0) {
    code.i32(0);
    return;
  }
  const [shorter, digits] = f.locals("i32", "i32");
  code.i32(0).set(shorter).i32(0).set(digits);
  f.forEachIndex(viewOf(place, f).length, (at) => {
    code.get(shorter).elementAddress(size, 1).set(shorter);
    code.get(digits).i32(size).op("i32.mul");
    pushRank(element(place, at, f), f);
    code.op("i32.add").set(digits);
  });
  code.get(shorter).get(digits).op("i32.add");
}

/** Reads the items as digits, the last one least significant. */
function pushProductRank(parts: readonly Place[], f: FunctionContext): void {
  f.code.i32(0);
  parts.forEach((each, at) => {
    if (at > 0) f.code.i32(sizeOf(each.type)).op("i32.mul");
    pushRank(each, f);
    f.code.op("i32.add");
  });
}

function pushVariantRank(place: Place, type: Type & { readonly kind: "variants" }, f: FunctionContext): void {
  const { code } = f;
  const tag = f.local("i32");
  readHead(place, f);
  code.op("i32.wrap_i64").set(tag);
  const from = (variant: number, before: number): void => {
    const parts = itemsIn(place, variant);
    const arm = (): void => {
      code.i32(before);
      pushProductRank(parts, f);
      code.op("i32.add");
    };
    if (variant === type.variants.length - 1) {
      arm();
      return;
    }
    const size = parts.reduce((product, each) => product * sizeOf(each.type), 1);
    code
      .get(tag)
      .i32(variant)
      .op("i32.eq")
      .if("i32", arm, () => from(variant + 1, before + size));
  };
  from(0, 0);
}

/** Pushes the value with the rank in a local (i32). The type has few values, or its images are ranks. */
export function fromRank(type: Type, at: Local, f: FunctionContext): void {
  const { code } = f;
  code.get(at);
  if (type.kind === "bool") return;
  if (isDense(type)) {
    code.op("i64.extend_i32_u");
    fromImage(type, f);
    return;
  }
  code
    .i32(3)
    .op("i32.shl")
    .memory("i64.load", f.context.storeImages(type, valuesOf(type)));
}
