import type { CallArgument, CallEvent } from "../../contracts/trace-step.js";
import { EvaluationFault } from "../../contracts/transition-system.js";
import type { CallSite } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { wordsOf } from "../../model/values/words.js";
import type { RunningProcess } from "../semantics/branches.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame } from "../semantics/frame.js";
import { describePlace } from "./effects.js";

/** Describes the calls and returns on a branch, in order. */
export function describeCalls({ trail = [], program }: Frame, running: RunningProcess | undefined): CallEvent[] {
  return trail.flatMap((event): CallEvent[] => {
    if (!("call" in event)) return [];
    const { kind, call, values, result, pattern } = event;
    const head = { kind, procedure: call.procedure, path: call.path };
    const words = pattern.kind === "binding" && wordsOf(program.model).ofBinding(pattern.binding);
    if (kind === "return") return [result === undefined ? head : { ...head, result: toDatum(result), ...words }];
    const frame = new Frame(program, values);
    bindMember(running, frame);
    return [{ ...head, arguments: call.parameters.map((parameter) => describeArgument(parameter, frame, running)) }];
  });
}

export function bindMember(running: RunningProcess | undefined, frame: Frame): void {
  if (running?.process.parameter && running.instance !== undefined)
    frame.bind(running.process.parameter, running.instance);
}

export function describeArgument(
  { name, value, target }: CallSite["parameters"][number],
  frame: Frame,
  running: RunningProcess | undefined,
): CallArgument {
  try {
    if (typeof value !== "string")
      return { name, value: toDatum(evaluate(value, frame)), ...wordsOf(frame.program.model).ofExpr(value) };
    return { name, text: (target && describePlace(target, frame, running)) ?? value };
  } catch (error) {
    // The part that a `var` argument names need not exist yet.
    if (error instanceof EvaluationFault) return { name, text: typeof value === "string" ? value : name };
    throw error;
  }
}
