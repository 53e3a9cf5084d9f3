import type { Datum, TraceVariable } from "everystep";
import { fromDatum, sparseKeyTypes, toDatum } from "../../src/core/model/values/datum.js";
import { MAX_SET_SIZE, sizeOf, valuesOf } from "../../src/core/model/values/domain.js";
import type { Visit } from "../fingerprints.js";

/** Returns a visit as release 0.2.0 had it, whose links have the checksums of maps with all their keys. */
export function withDenseMaps({ step, state }: Visit, variables: readonly TraceVariable[]): Visit {
  // A state that has come from another thread has lost the types of its keys.
  const values = state?.values.map((value, at) => {
    const type = variables[at]?.type;
    return dense(step === undefined && type !== undefined ? toDatum(fromDatum(value, type)) : value);
  });
  const visit = { state: state && values && { ...state, values } };
  if (step === undefined) return visit;
  const bindings = step.bindings.map(({ name, value }) => ({ name, value: dense(value) }));
  return { ...visit, step: { ...step, arguments: step.arguments.map(dense), bindings } };
}

function dense(datum: Datum): Datum {
  if (datum === null || typeof datum !== "object" || "string" in datum) return datum;
  if ("set" in datum) return { set: datum.set.map(dense) };
  if ("seq" in datum) return { seq: datum.seq.map(dense) };
  if ("tuple" in datum) return { tuple: datum.tuple.map(dense) };
  if ("record" in datum) return { record: datum.record.map(([name, item]) => [name, dense(item)]) };
  if ("variant" in datum) return datum.arguments ? { ...datum, arguments: datum.arguments.map(dense) } : datum;
  const keys = sparseKeyTypes.get(datum);
  const entries = new Map(datum.function.map(([key, value]) => [JSON.stringify(key), value]));
  const all = keys && sizeOf(keys) <= MAX_SET_SIZE ? valuesOf(keys).map(toDatum) : datum.function.map(([key]) => key);
  return { function: all.map((key) => [dense(key), dense(entries.get(JSON.stringify(key)) ?? null)]) };
}
