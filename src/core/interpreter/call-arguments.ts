import { present } from "../base/present.js";
import type { Parameter } from "../contracts/calls.js";
import type { Datum } from "../contracts/datum.js";
import { keyText } from "../contracts/datum-text.js";
import type { NamedValue } from "../contracts/result.js";
import type { Binding, CallSite, Expr, Label } from "../model/ir.js";
import { toDatum } from "../model/values/datum.js";
import { evaluate } from "./semantics/expressions.js";
import type { Frame } from "./semantics/frame.js";

/* One function of a driver serves all copies of a label. So it gets the arguments of the innermost call. */

export interface ProcedureParameter extends Parameter {
  /** Its position in `CallSite.parameters`. */
  readonly index: number;
}

/**
 * Returns the parameters for the copies of one label. One with the name of the process's parameter is left out if every
 * call passes that, and is named like `rpc.i` otherwise.
 */
export function procedureParameters(copies: readonly Label[], own: Binding | undefined): readonly ProcedureParameter[] {
  const calls = copies.flatMap((label) => innermostCall(label) ?? []);
  const [first] = calls;
  if (first === undefined) return [];
  return first.parameters.flatMap(({ name, value }, index) => {
    const values = calls.map(({ parameters }) => present(parameters[index]).value);
    const isNamesake = name === own?.name;
    if (isNamesake && values.every((each) => isReadOf(own, each))) return [];
    const parameter = { name: isNamesake ? `${first.procedure}.${name}` : name, index };
    if (typeof value === "string") return [parameter];
    const types = values.flatMap((each) => (typeof each === "string" ? [] : each.type));
    const otherTypes = types.filter((type) => JSON.stringify(type) !== JSON.stringify(value.type));
    return [{ ...parameter, type: value.type, otherTypes }];
  });
}

export function innermostCall({ copyOf }: Label): CallSite | undefined {
  return copyOf?.calls.at(-1);
}

function isReadOf(binding: Binding, value: Expr | string): boolean {
  if (typeof value === "string") return false;
  if (value.kind === "check") return isReadOf(binding, value.operand);
  return value.kind === "binding" && value.binding === binding;
}

/** `frame`: the state before the step, with the parameter of the process. */
export function argumentsOf(call: CallSite, parameters: readonly ProcedureParameter[], frame: Frame): NamedValue[] {
  const datumOf = ({ value, target }: CallSite["parameters"][number]): Datum =>
    typeof value === "string" ? { string: targetText(present(target), frame) } : toDatum(evaluate(value, frame));
  return parameters.map(({ name, index }) => ({ name, value: datumOf(present(call.parameters[index])) }));
}

/** Returns a part of a variable as a driver names it: `accounts[2].lock`. */
function targetText(e: Expr, frame: Frame): string {
  switch (e.kind) {
    case "variable":
      return present(frame.program.model.variables[e.slot]).name;
    case "apply":
    case "element": {
      const key = evaluate(e.kind === "apply" ? e.key : e.index, frame);
      return `${targetText(e.target, frame)}[${keyText(toDatum(key))}]`;
    }
    case "field": {
      const { type } = e.target;
      return `${targetText(e.target, frame)}.${type.kind === "record" ? type.fields[e.field]?.name : e.field + 1}`;
    }
    default:
      return targetText(present("operand" in e ? e.operand : undefined), frame);
  }
}
