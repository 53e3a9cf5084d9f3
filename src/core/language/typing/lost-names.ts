import { type Diagnostic, withAdvice } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { withFix } from "../errors/fixes.js";
import { UNKNOWN_NAME } from "../errors/names.js";
import { nestedCallErrors } from "../errors/nested-calls.js";
import { bodyAround, declareText, joinChanges, RepairWriter } from "../errors/repairs.js";
import { groupByBinder, keepingRepair } from "../errors/stored-names.js";
import type { Inference } from "./context.js";

const writers = new WeakMap<Inference, RepairWriter>();

function repairWriterOf(t: Inference): RepairWriter {
  return writers.getOrInsertComputed(t, () => new RepairWriter(t, t.describe));
}

/** Returns the errors of names whose hints declare locals, and so need types. */
export function lostNameErrors(t: Inference): readonly Diagnostic[] {
  const { spec, lostNames, nestedCalls } = t.resolved;
  const lost = groupByBinder(lostNames.keys(), spec).map(({ statement, symbols }) => {
    const error = present(lostNames.get(present(symbols[0])));
    const body = statement && bodyAround(statement, t.resolved);
    if (statement === undefined || body === undefined) return error;
    const writer = repairWriterOf(t);
    // The use may mean the name of any branch.
    const shared = error.code === UNKNOWN_NAME ? symbols.find((each) => !writer.isUnique(each)) : undefined;
    const withHint = (changes: readonly string[]): Diagnostic =>
      withAdvice(error, { hint: `only a local keeps its value: ${joinChanges(changes)}` });
    if (shared !== undefined) {
      const local = writer.localText(shared.name, t.bindingType.get(shared));
      return withHint([declareText([local], body), `assign it wherever \`${shared.name}\` is bound`]);
    }
    const { changes, fix } = keepingRepair(statement, symbols, body, writer);
    // After its block, a name may never have been bound. Only the user knows its value then.
    const isAlwaysBound = symbols.every((each) => lostNames.get(each)?.code !== UNKNOWN_NAME);
    return withFix(withHint(changes), isAlwaysBound ? fix : undefined);
  });
  return nestedCalls.size === 0 ? lost : [...lost, ...nestedCallErrors(repairWriterOf(t))];
}
