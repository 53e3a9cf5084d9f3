import type { Datum, StepperState, TraceVariable } from "everystep";
import { componentsOf, type Type } from "../../src/model/ir/types.js";
import { toDatum } from "../../src/values/datum.js";
import { MAX_SET_SIZE, sizeOf, valuesOf } from "../../src/values/domain.js";

/** Returns a state as release 0.2.0 had it, whose links have the checksums of maps with all their keys. */
export function withDenseMaps(state: StepperState, variables: readonly TraceVariable[]): StepperState {
  return { ...state, values: state.values.map((value, at) => dense(value, variables[at]?.type)) };
}

function dense(datum: Datum, type: Type | undefined): Datum {
  if (type === undefined || datum === null || typeof datum !== "object" || "string" in datum) return datum;
  if (type.kind === "option") return dense(datum, type.of);
  const parts = componentsOf(type);
  if ("set" in datum) return { set: datum.set.map((item) => dense(item, parts[0])) };
  if ("seq" in datum) return { seq: datum.seq.map((item) => dense(item, parts[0])) };
  if ("tuple" in datum) return { tuple: datum.tuple.map((item, at) => dense(item, parts[at])) };
  if ("record" in datum) return { record: datum.record.map(([name, item], at) => [name, dense(item, parts[at])]) };
  if ("variant" in datum) {
    const variant = type.kind === "variants" ? type.variants.find(({ name }) => name === datum.variant) : undefined;
    const given = datum.arguments?.map((item, at) => dense(item, variant?.fields[at]?.type));
    return given === undefined ? datum : { ...datum, arguments: given };
  }
  const [keys, values] = parts;
  const entries = new Map(datum.function.map(([key, value]) => [JSON.stringify(key), value]));
  const all =
    datum.sparse && keys && sizeOf(keys) <= MAX_SET_SIZE
      ? valuesOf(keys).map(toDatum)
      : datum.function.map(([key]) => key);
  return { function: all.map((key) => [dense(key, keys), dense(entries.get(JSON.stringify(key)) ?? null, values)]) };
}
