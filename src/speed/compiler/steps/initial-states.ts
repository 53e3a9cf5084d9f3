import { present } from "../../../core/base/present.js";
import type { Expr, Initialisation, Type } from "../../../core/model/ir.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { memberPlace, variablePlace } from "../expressions/access.js";
import { evaluateAs } from "../expressions/expressions.js";
import { pushConstant } from "../values/constants.js";
import { convert } from "../values/convert.js";
import { type Place, write } from "../values/places.js";
import { forEachPass } from "../values/set-builder.js";
import { type Branch, endBranch, onCopy, writeAlternative } from "./branches.js";
import { drawnFrom } from "./drawn-choices.js";
import { writeStatements } from "./statements.js";

/**
 * `initial()` emits the initial states. It chooses initial values variable by variable, the last one fastest, then runs
 * `init`. In a state of all 0 bits, mailboxes are empty and processes are at their first labels.
 */
export function writeInitial(context: ModuleContext, armsAddress: number): DefinedFunction {
  const { defined: branches, f } = context.beginFunction([], ["i32"]);
  f.frame = f.frames.at(0);
  f.code.i32(f.frame).memoryFill(context.layout.words * 4);
  const start = { transition: -1, running: undefined, fullMailboxes: armsAddress };
  writeAlternative(f, start, (branch) => writeInitialisations(0, f, branch));
  f.code.i32(0);
  const all = context.function([], []);
  all.code.call(branches).op("drop");
  return all;
}

function writeInitialisations(from: number, f: FunctionContext, branch: Branch): void {
  const { model } = f.context;
  let at = from;
  let initialisation = model.initialisations[at];
  // Variables with a single initial value are handled in a loop, because their number could exhaust the stack.
  while (initialisation?.initial.kind === "value" && initialisation.parameter === undefined) {
    const { slot } = initialisation;
    writeInitialValue(initialisation.initial.value, () => variablePlace(slot, f), f);
    initialisation = model.initialisations[++at];
  }
  if (initialisation === undefined) {
    writeStatements(model.init, f, branch, endBranch);
    return;
  }
  const { slot, parameter } = initialisation;
  const { role, type: declared } = present(model.variables[slot]);
  const { type } = f.context.slot(slot);
  const after = (next: Branch): void => writeInitialisations(at + 1, f, next);
  if (parameter === undefined || role.kind !== "local" || type.kind !== "function") {
    writeInitialChoices(initialisation, declared, () => variablePlace(slot, f), f, branch, after);
    return;
  }
  const members = present(f.context.program.members[role.process]);
  const fromMember = (number: number, current: Branch): void => {
    const member = members[number];
    if (member === undefined) {
      after(current);
      return;
    }
    pushConstant(member, type.key, f);
    f.bind(parameter, type.key, f.popToLocal(type.key));
    const place = (): Place => memberPlace(slot, member, f);
    writeInitialChoices(initialisation, kindOf(declared, "function").value, place, f, current, (next) =>
      fromMember(number + 1, next),
    );
  };
  fromMember(0, branch);
}

function writeInitialValue(value: Expr, place: () => Place, f: FunctionContext): void {
  f.scoped(() => {
    evaluateAs(value, place().type, f);
    f.copyBeforeWrite();
    write(place(), f);
  });
}

/** Writes each initial value to the place, and continues with `continuation`. */
function writeInitialChoices(
  { initial, span }: Initialisation,
  declared: Type,
  place: () => Place,
  f: FunctionContext,
  branch: Branch,
  continuation: (branch: Branch) => void,
): void {
  const { type } = place();
  if (initial.kind === "value") {
    writeInitialValue(initial.value, place, f);
    continuation(branch);
    return;
  }
  const all: Expr = { kind: "domain", of: declared, type: { kind: "set", of: declared }, span };
  const elements = drawnFrom(initial.kind === "in" ? initial.set : all, f);
  forEachPass(elements, f, (value) =>
    writeAlternative(f, branch, (inner) =>
      onCopy(f, () => {
        f.code.get(value);
        f.copyBeforeWrite();
        convert(elements.type, type, f);
        write(place(), f);
        continuation(inner);
      }),
    ),
  );
}
