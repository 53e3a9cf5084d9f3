import type { Datum } from "../../../core/contracts/datum.js";
import type { Explanation, Trace } from "../../../core/contracts/result.js";
import { hasForm, isEqual } from "../../../core/report/plain-data.js";
import { entriesOf, isCompound } from "../../../core/report/untyped-values.js";
import { formatArguments } from "../../../core/report/values.js";
import { accessesOf } from "../steps/places.js";
import type { SpaceTimeDiagram } from "./space-time-diagram.js";
import { laneOf } from "./step-lane.js";

/*
 * Finds the participants for which a claim is false. A number can also be a ballot or the index of a slot. So it names
 * a participant only if the claim uses it as one: in `P(i)`, or in `x[i]` if the keys of x are participants.
 */

/** Bounds how deep the calls of definitions are followed. */
const MAX_CALLS = 3;

/** Returns the participants that the witnesses name, also those without a step. `source` has the definitions. */
export function findWitnesses(trace: Trace, diagram: SpaceTimeDiagram, why: Explanation, source = ""): string[] {
  const { participants, steps } = diagram;
  const tables = listTables(trace, diagram).filter(({ keys, nameOf }) =>
    keys.some((key) => participants.includes(nameOf(key))),
  );
  const text = [why, ...why.parts].map((each) => each.text).join("\n");
  const names = why.bindings.flatMap(({ name, value }) => {
    if (isCompound(value) || hasForm(value, "tuple")) return [];
    const isNumber = typeof value === "number";
    const users = isNumber ? listUsers(name, text, source) : [];
    const table = tables.find(
      (each) => (!isNumber || users.includes(each.name)) && each.keys.some((key) => isEqual(key, value)),
    );
    if (table !== undefined) return table.nameOf(value);
    return !isNumber && participants.includes(diagram.nameOf(value)) ? diagram.nameOf(value) : [];
  });
  // With `by`, the steps of a participant can stand in the columns of others.
  const isScattered = (name: string): boolean => steps.some((each) => each && laneOf(each.step) === name);
  return [...new Set(names)].filter((name) => participants.includes(name) || !isScattered(name));
}

/** Returns the processes and the variables whose keys are participants. */
function listTables(trace: Trace, { steps, nameOf, aliases }: SpaceTimeDiagram) {
  const isDeclared = trace.variables.some(({ lanes, role }) => role === "pc" || lanes?.some(({ part }) => part === 0));
  return trace.variables.flatMap(({ name, process, processes, lanes }, slot) => {
    const value = trace.states.at(-1)?.values[slot] ?? null;
    const keys = hasForm(value, "record") && trace.language !== "tla" ? [] : entriesOf(value).map(([key]) => key);
    if (process !== undefined) {
      const memberOf = (key: Datum): string => process + formatArguments([key]);
      const ofMember = (key: Datum): string => aliases.get(memberOf(key)) ?? memberOf(key);
      return name === `${process}.at` ? { name: process, keys, nameOf: ofMember } : [];
    }
    const set = lanes?.find(({ part }) => part === 0);
    // Without declarations, most steps that use such a variable use their own element.
    const isOwn = steps.flatMap((each) => {
      const used = each ? accessesOf(trace, each.step).filter((access) => access.slot === slot) : [];
      return used.length === 0 ? [] : used.some(({ keys: [key] }) => key !== undefined && nameOf(key) === each?.actor);
    });
    const isUsedAsOwn = !isDeclared && 2 * isOwn.filter(Boolean).length > isOwn.length;
    return (set ?? processes) || isUsedAsOwn ? { name, keys, nameOf: (key: Datum) => nameOf(key, set) } : [];
  });
}

/** Returns each `x` of `x[name]` and `x(name)` in a text, and in the definitions to which it passes the name. */
function listUsers(name: string, text: string, source: string, calls = MAX_CALLS): string[] {
  const uses = [...text.matchAll(/([\p{L}\d_]+)(?=([[(])([^[\]()]*)[\])])/gu)];
  const users = uses.flatMap(([, user = "", bracket, list = ""]) => {
    const at = list.split(",").findIndex((each) => each.trim() === name);
    if (at < 0) return [];
    // A definition ends before the next line that is not indented.
    const pattern = new RegExp(String.raw`^(?:def )?${user}\(([^()]*)\)([^=\n]*=.*(?:\r?\n[ \t].*)*)`, "mu");
    const [, parameters = "", body = ""] = (bracket === "(" && calls > 0 && pattern.exec(source)) || [];
    const parameter = parameters.split(",")[at]?.match(/[\p{L}\d_]+/u)?.[0];
    return [...(at === 0 ? [user] : []), ...(parameter ? listUsers(parameter, body, source, calls - 1) : [])];
  });
  return [...new Set(users)];
}
