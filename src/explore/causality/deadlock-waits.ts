import { asLabelStep } from "../../engine/label-step.js";
import type { Outline } from "../../engine/outline.js";
import type { Trace, TraceStep } from "../../engine/result.js";
import type { BlockedBranch } from "../../engine/step-code.js";
import { participantsIn } from "../../report/messages/set-messages.js";
import { isSameDatum } from "../../report/plain-data.js";
import { sanitize } from "../../report/printable-text.js";
import { formatActor, formatMailbox } from "../../report/step.js";
import { formatDatum } from "../../report/values.js";
import { engineOf } from "../engine-of.js";
import type { Causality } from "./causality.js";
import type { ColumnFinder } from "./participant-labels.js";
import { describeAccess } from "./shared-accesses.js";

/*
 * Says for each participant of a deadlock what it waits for. Conditions stop as soon as they are decided, so the last
 * shared variable that a blocked branch reads is a cause. Most actions of a participant are blocked only by its own
 * state. Such an action is not waiting, so an action counts only if a mailbox or another participant blocks it.
 */

/** A longer value is left out. */
const MAX_VALUE = 40;
/** Further actions or branches of a participant are left out. */
const MAX_WAITS = 2;
/** Further processes without a step get no column. */
const MAX_IDLE = 4;
/** Bounds the states that are searched for the start of a wait. */
const MAX_STATES = 100;

interface Cause {
  readonly text: string;
  /** True for a mailbox, and for a value that another participant wrote. */
  readonly isExternal: boolean;
}

/** Adds `waits` if the trace ends in a deadlock. */
export function withWaits(causality: Causality, trace: Trace, model: Outline, findColumn: ColumnFinder): Causality {
  const last = trace.states.at(-1);
  if (last === undefined || trace.loop !== undefined) return causality;
  const engine = engineOf(model);
  const state = engine.stateOf(last.values);
  let isEnabled = false;
  const stop = (): boolean => {
    isEnabled = true;
    return false;
  };
  engine.system.successors(state, { step: stop, fault: stop });
  if ((isEnabled && !engine.system.hasCrashes) || engine.system.mayTerminate(state) !== false) return causality;
  const waits = causality.columns.map(() => new Map<string, readonly string[]>());
  (engine.code ?? engine.actions)?.eachBlocked(state, (branch) => {
    const step = asLabelStep(branch.step);
    const column = findColumn(participantOf(step));
    const own = waits[column];
    if (own === undefined || own.size >= MAX_WAITS) return;
    const cause =
      mailboxCause(branch) ?? variableCause(branch, column, causality, { ...trace, variables: engine.variables });
    const head = step.kind === "label" ? `waits at ${sanitize(step.from ?? "")}` : `${sanitize(step.name)} waits`;
    if (step.kind === "label" || cause?.isExternal)
      own.set(cause?.text ?? "", cause ? [`${head}:`, cause.text] : [head]);
  });
  return { ...causality, waits: waits.map((own) => [...new Set([...own.values()].flat())]) };
}

/** Returns the steps that are blocked in the last state. */
export function listBlocked({ states }: Trace, model: Outline): readonly TraceStep[] {
  const [engine, last] = [engineOf(model), states.at(-1)];
  const steps: TraceStep[] = [];
  if (last)
    (engine.code ?? engine.actions)?.eachBlocked(engine.stateOf(last.values), ({ step }) => {
      steps.push(step);
    });
  return steps;
}

/** Returns a function that finds the state, not before `earliest`, since which a column has no enabled step. */
export function findBlockedSince(
  { states }: Trace,
  model: Outline,
  findColumn: ColumnFinder,
): (column: number, earliest: number) => number {
  const engine = engineOf(model);
  const enabled: (readonly number[])[] = [];
  return (column, earliest) =>
    1 +
    states.findLastIndex(({ values }, at) => {
      if (at < Math.max(earliest, states.length - MAX_STATES)) return true;
      enabled[at] ??= engine
        .branches(engine.stateOf(values), true)
        .flatMap(({ step }) => (step.isCrash ? [] : findColumn(participantOf(step))));
      return enabled[at].includes(column);
    });
}

/** Returns the first processes that are blocked in the last state and have taken no step. */
export function listIdle(trace: Trace, model: Outline): readonly string[] {
  const active = new Set(trace.states.map(({ step }) => step && participantOf(step)));
  const blocked = listBlocked(trace, model).filter((step) => asLabelStep(step).kind === "label");
  return [...new Set(blocked.map(participantOf))].filter((name) => !active.has(name)).slice(0, MAX_IDLE);
}

/** Returns the process of a step, or the first parameter that can name a participant, or else "". */
export function participantOf(taken: TraceStep): string {
  const step = asLabelStep(taken);
  const [first] = participantsIn(step);
  return step.kind === "label" ? formatActor(step) : first === undefined ? "" : formatDatum(first);
}

function mailboxCause({ mailbox: point }: BlockedBranch): Cause | undefined {
  if (point === undefined) return undefined;
  const mailbox = formatMailbox(point.channel, point.key);
  return { text: point.kind === "send" ? `${mailbox} is full` : `needs a message in ${mailbox}`, isExternal: true };
}

function variableCause(
  { accesses }: BlockedBranch,
  column: number,
  causality: Causality,
  { states, variables }: Trace,
): Cause | undefined {
  const read = accesses.findLast(({ kind, slot }) => kind === "read" && variables[slot]?.role !== "local");
  if (read === undefined || variables[read.slot]?.role === "pc") return undefined;
  // The value that blocks a branch that has assigned the variable is in no state.
  if (accesses.some(({ kind, slot }) => kind === "write" && slot === read.slot)) return undefined;
  const at = (state: number) =>
    describeAccess(read, states[state - 1]?.values ?? [], states[state]?.values ?? [], variables);
  const now = at(states.length - 1);
  const value = formatDatum(now.valueAfter());
  const text = value.length <= MAX_VALUE ? `${now.text} is ${value}` : now.text;
  const writes = causality.events.filter(({ state }) => !isSameDatum(at(state).valueBefore(), at(state).valueAfter()));
  // The last change of a collection need not concern the element that blocks.
  if (/^([[{]|<<)/.test(value)) return { text, isExternal: writes.some((write) => write.column !== column) };
  const writer = writes.at(-1)?.column;
  if (writer === undefined || writer === column) return { text, isExternal: false };
  return { text: `${text}, written by ${causality.columns[writer]}`, isExternal: true };
}
