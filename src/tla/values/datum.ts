import { spendUnit } from "../../core/base/meter.js";
import type { Datum } from "../../core/contracts/datum.js";
import { isNode } from "./copy.js";
import { force } from "./enumerate.js";
import { domainOf, functionFrom, tupleLength, tupleOf, valueAt, valuesOf } from "./functions.js";
import { type Heap, UNIT_BYTES } from "./heap.js";
import { TRUE, type Value } from "./nodes.js";
import { fromBoolean, fromInteger, fromString, isExplicit, kindOf, modelValue, textOf, toInteger } from "./scalars.js";
import { elementsOf, setOf } from "./sets.js";
import { isRecord, show } from "./show.js";
import { ValueError } from "./value-error.js";

/** Converts a value to plain data. An infinite set becomes a name such as `Nat`, which does not convert back. */
export function toDatum(h: Heap, given: Value): Datum {
  spendUnit();
  const value = force(h, given);
  if (!isExplicit(h, value)) return { variant: show(h, value) };
  switch (kindOf(h, value)) {
    case "boolean":
      return value === TRUE;
    case "integer":
      return toInteger(h, value);
    case "string":
      return { string: textOf(h, value) };
    case "model":
      return { variant: textOf(h, value) };
    case "set":
      return { set: elementsOf(h, value).map((element) => toDatum(h, element)) };
    case "function":
      return functionDatum(h, value);
  }
}

function functionDatum(h: Heap, f: Value): Datum {
  if (tupleLength(h, f) >= 0) return { seq: valuesOf(h, f).map((item) => toDatum(h, item)) };
  const keys = elementsOf(h, domainOf(h, f));
  if (isRecord(h, f)) return { record: keys.map((key, i) => [textOf(h, key), toDatum(h, valueAt(h, f, i))]) };
  return { function: keys.map((key, i) => [toDatum(h, key), toDatum(h, valueAt(h, f, i))]) };
}

/** Copies a storable value to a heap whose strings may have another order. Calls `onNode` for each distinct part. */
export function copyValue(from: Heap, to: Heap, value: Value, onNode: () => void): Value {
  const copies = new Int32Array(Math.ceil(from.bytes / UNIT_BYTES));
  const copy = (part: Value): Value => {
    if (!isNode(part)) return part;
    copies[part >>> 1] ||= build(part);
    return copies[part >>> 1] as Value;
  };
  const build = (node: Value): Value => {
    onNode();
    if (kindOf(from, node) !== "function") return fromDatum(to, toDatum(from, node));
    const values = valuesOf(from, node).map(copy);
    if (tupleLength(from, node) >= 0) return tupleOf(to, values);
    return functionFrom(to, elementsOf(from, domainOf(from, node)).map(copy), values);
  };
  return copy(value);
}

export function fromDatum(h: Heap, datum: Datum): Value {
  if (typeof datum === "boolean") return fromBoolean(datum);
  if (typeof datum === "number") return fromInteger(h, datum);
  if (datum === null) throw new ValueError("type", "`none` is no value of TLA+");
  if ("string" in datum) return fromString(h, datum.string);
  if ("variant" in datum) return modelValue(h, datum.variant);
  const convert = (item: Datum): Value => fromDatum(h, item);
  if ("set" in datum) return setOf(h, datum.set.map(convert));
  if ("seq" in datum) return tupleOf(h, datum.seq.map(convert));
  if ("tuple" in datum) return tupleOf(h, datum.tuple.map(convert));
  const entries = "record" in datum ? datum.record : datum.function;
  return functionFrom(
    h,
    entries.map(([key]) => (typeof key === "string" ? fromString(h, key) : convert(key))),
    entries.map(([, value]) => convert(value)),
  );
}
