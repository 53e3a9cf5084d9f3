import type { CallArgument, CallEvent } from "../../../engine/trace-step.js";
import { EvaluationFault } from "../../../engine/transition-system.js";
import type { CallSite } from "../../ir/ir.js";
import { toDatum } from "../../values/datum.js";
import type { RunningProcess } from "../semantics/branches.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame } from "../semantics/frame.js";

/** Describes the calls and returns on a branch, in order. */
export function describeCalls({ trail = [], program }: Frame, running: RunningProcess | undefined): CallEvent[] {
  return trail.flatMap((event): CallEvent[] => {
    if (!("call" in event)) return [];
    const { kind, call, values, result } = event;
    const head = { kind, procedure: call.procedure, path: call.path };
    if (kind === "return") return [result === undefined ? head : { ...head, result: toDatum(result) }];
    const frame = new Frame(program, values);
    bindMember(running, frame);
    return [{ ...head, arguments: call.parameters.map((parameter) => describeArgument(parameter, frame)) }];
  });
}

export function bindMember(running: RunningProcess | undefined, frame: Frame): void {
  if (running?.process.parameter && running.instance !== undefined)
    frame.bind(running.process.parameter, running.instance);
}

function describeArgument({ name, value }: CallSite["parameters"][number], frame: Frame): CallArgument {
  if (typeof value === "string") return { name, text: value };
  try {
    return { name, value: toDatum(evaluate(value, frame)) };
  } catch (error) {
    // Only from an arbitrary state, since a call has evaluated its arguments.
    if (error instanceof EvaluationFault) return { name, text: name };
    throw error;
  }
}
