import type { Datum } from "../../contracts/datum.js";
import type { Model, Variable } from "../../model/ir.js";
import { fromDatum, toDatum } from "../../model/values/datum.js";
import { hasType } from "../../model/values/domain.js";
import { entriesOf, type Value } from "../../model/values/value.js";
import { State } from "./frame.js";

/**
 * Converts the plain values of a trace to the interpreter's state.
 *
 * @throws RangeError if they are not a state of this model
 */
export function decodeState(values: readonly Datum[], model: Model): State {
  if (!Array.isArray(values) || values.length !== model.variables.length)
    throw new RangeError(`a state of ${model.name} has ${model.variables.length} values`);
  return new State(
    model.variables.map((variable, slot) => {
      const datum = values[slot] ?? null;
      try {
        const value = fromDatum(datum, variable.type);
        if (isValueOf(value, variable) && isWrittenAs(toDatum(value), JSON.stringify(datum))) return value;
      } catch {
        // Reported below.
      }
      throw new RangeError(`the value of ${variable.name} is not one of its type`);
    }),
  );
}

/** The first saved runs lack the `fields` of variants. */
function isWrittenAs(datum: Datum, json: string): boolean {
  const withoutFields = (key: string, part: unknown): unknown => (key === "fields" ? undefined : part);
  return JSON.stringify(datum) === json || JSON.stringify(datum, withoutFields) === json;
}

/** Labels and locals of a process are functions of its members. Its parameter's type may have more values. */
function isValueOf(value: Value, { type, role }: Variable): boolean {
  if (type.kind !== "function" || (role.kind !== "pc" && role.kind !== "local")) return hasType(value, type);
  return entriesOf(value).every((own) => hasType(own, type.value));
}
