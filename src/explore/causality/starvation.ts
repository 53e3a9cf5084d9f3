import { asLabelStep } from "../../engine/label-step.js";
import type { Outline } from "../../engine/outline.js";
import type { Explanation, Trace, TraceStep } from "../../engine/result.js";
import { participantsIn } from "../../report/messages/set-messages.js";
import { drawSpaceTime } from "../../report/messages/space-time-diagram.js";
import { isSameDatum } from "../../report/plain-data.js";
import { formatDatum } from "../../report/values.js";
import { engineOf } from "../engine-of.js";
import { listFailings, withValues } from "./claim-reason.js";
import { listBlocked, participantOf } from "./deadlock-waits.js";

/** Something that a temporal claim requires, and that never happens. */
export interface Starvation {
  /** `P(1) at cs` */
  readonly goal: string;
  /** Index of the state from which it is due. */
  readonly from: number;
  /** The only participant that the goal or a bound name refers to. It may take no step in the trace. */
  readonly participant: string | undefined;
  /** If that is a process without a step in the loop, the lines that say what blocks it. */
  readonly wait: readonly string[];
}

/** Bounds the states of the loop that are examined, and the length of a condition. */
const [MAX_STATES, MAX_CONDITION] = [24, 80];

export function findStarvation(trace: Trace, model: Outline, why: Explanation): Starvation | undefined {
  const [due] = listFailings(why).flatMap((failing) => {
    if (failing.kind === "leads to nothing") return { from: failing.state, goal: failing.right };
    if (failing.kind === "never true") return { from: failing.state, goal: failing.text };
    return failing.kind === "no more" ? { from: trace.loop?.start ?? 0, goal: failing.text } : [];
  });
  const last = trace.states.at(-1);
  if (due === undefined || last === undefined) return undefined;
  const engine = engineOf(model);
  const enabled = engine.branches(engine.stateOf(last.values), true).flatMap(({ step }) => (step.isCrash ? [] : step));
  const steps = [...enabled, ...listBlocked(trace, model)];
  const named = steps.filter((step) => isNamedIn(due.goal, step));
  // The parameter of an action names a participant only if the diagram takes it for one.
  const drawn = drawSpaceTime(trace).steps.flatMap((each) =>
    each && each.actor === participantOf(each.step) ? each.step.name : [],
  );
  const isBound = (step: TraceStep): boolean =>
    (asLabelStep(step).kind === "label" || drawn.includes(step.name)) &&
    why.bindings.some(({ value }) => isSameDatum(value, step.process?.self ?? participantsIn(step)[0]));
  const [only, other] = new Set((named.length > 0 ? named : steps.filter(isBound)).map(participantOf));
  if (!only || other !== undefined) return { ...due, participant: undefined, wait: [] };
  const own = steps.filter((step) => asLabelStep(step).kind === "label" && participantOf(step) === only);
  return { ...due, participant: only, wait: own[0] ? describeWait(trace, model, own[0]) : [] };
}

/** True if the text reads the label of this step's process. */
function isNamedIn(text: string, step: TraceStep): boolean {
  const self = step.process?.self;
  if (self !== undefined) return text.includes(`pc[${formatDatum(self)}]`);
  return step.kind === "label" && [" ", "("].some((edge) => ` ${text}`.includes(`${edge}${participantOf(step)} at `));
}

/** `next`: a step of the process from its label in the last state. */
function describeWait({ states, loop }: Trace, model: Outline, next: TraceStep): readonly string[] {
  if (loop === undefined) return [];
  const isOwn = (step: TraceStep | undefined) => step !== undefined && participantOf(step) === participantOf(next);
  if (isOwn(loop.back) || states.slice(loop.start + 1).some(({ step }) => isOwn(step))) return [];
  const engine = engineOf(model);
  const conditions = states.slice(loop.start, loop.start + MAX_STATES).map(({ values }) => {
    const state = engine.stateOf(values);
    if (engine.branches(state, true).some(({ step }) => !step.isCrash && isOwn(step))) return "";
    const texts = engine.blocked(state).flatMap(({ name, from, text, ways }) => {
      const way = ways.find((each) => isSameDatum(each.arguments, next.arguments));
      return way && name === next.name && from === next.from
        ? withValues(text.replace(/^when /, ""), way.bindings)
        : [];
    });
    return texts.join(", or ");
  });
  const at = conditions.findIndex((text) => text !== "" && text.length <= MAX_CONDITION);
  const condition = conditions[at];
  if (condition === undefined) return [];
  const isLasting = conditions.filter((text) => text === condition).length === states.length - loop.start;
  return [isLasting ? "waits for" : `in state ${loop.start + at}, waits for`, condition];
}
