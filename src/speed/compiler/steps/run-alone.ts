import { present } from "../../../core/base/present.js";
import type { Expr, Process } from "../../../core/model/ir.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import { type FunctionContext, stackType } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { evaluate } from "../expressions/expressions.js";
import { pushConstant } from "../values/constants.js";

/** Pushes the value of `Process.runsAlone` for one member, in the state of the first frame. */
type AloneTest = (f: FunctionContext) => void;

/** Emits the branches of the first member that runs alone, if any does, and then returns from `expand`. */
export function writeRunningAlone(f: FunctionContext, emitMember: (member: number) => void): void {
  for (const [member, test] of writeAloneTests(f.context).entries()) {
    if (test === undefined) continue;
    test(f);
    f.code.if("none", () => {
      emitMember(member);
      f.code.op("return");
    });
  }
}

/** Returns a test for each member of each stepper, in the order of `expand`; undefined if it never runs alone. */
function writeAloneTests(context: ModuleContext): readonly (AloneTest | undefined)[] {
  return context.model.steppers.flatMap((stepper): readonly (AloneTest | undefined)[] => {
    if (stepper.kind !== "process") return [undefined];
    const process = present(context.model.processes[stepper.process]);
    const members = present(context.program.members[stepper.process]);
    if (process.runsAlone === undefined) return members.map(() => undefined);
    const keys = context.memberType(process);
    const test = writeCondition(process.runsAlone, process, context);
    return members.map((member) => (f) => {
      if (keys !== undefined && member !== undefined) pushConstant(member, keys, f);
      f.code.call(test);
    });
  });
}

function writeCondition(condition: Expr, process: Process, context: ModuleContext): DefinedFunction {
  const keys = context.memberType(process);
  const { defined, code, f } = context.beginFunction(keys === undefined ? [] : [stackType(keys)], ["i32"]);
  f.frame = context.frames.at(0);
  if (keys !== undefined) f.bind(present(process.parameter), keys, present(code.parameters[0]));
  f.returnUnlessFailing(() => evaluate(condition, f));
  code.i32(0);
  return defined;
}
