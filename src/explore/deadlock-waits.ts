import type { Trace, TraceStep } from "../engine/result.js";
import { describeStep } from "../interpreter/explain/step.js";
import type { BlockingPoint } from "../interpreter/semantics/branches.js";
import { mailboxOf } from "../interpreter/semantics/channels.js";
import { decodeState } from "../interpreter/semantics/decode-state.js";
import type { Frame } from "../interpreter/semantics/frame.js";
import { Interpreter } from "../interpreter/semantics/interpreter.js";
import { programOf } from "../interpreter/semantics/program.js";
import { eachBranch, transitionSources } from "../interpreter/semantics/successors.js";
import type { Model } from "../model/ir.js";
import { isSameDatum } from "../report/plain-data.js";
import { sanitize } from "../report/printable-text.js";
import { participantsIn } from "../report/set-messages.js";
import { formatActor, formatMailbox } from "../report/step.js";
import { formatDatum } from "../report/values.js";
import { toDatum } from "../values/datum.js";
import { present } from "../values/value.js";
import type { Causality } from "./causality.js";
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

interface Cause {
  readonly text: string;
  /** True for a mailbox, and for a value that another participant wrote. */
  readonly isExternal: boolean;
}

/** Adds `waits` if the trace ends in a deadlock. */
export function withWaits(causality: Causality, trace: Trace, model: Model): Causality {
  const last = trace.states.at(-1);
  if (last === undefined || trace.loop !== undefined) return causality;
  const system = new Interpreter(programOf(model));
  const state = decodeState(last.values, model);
  let isEnabled = false;
  const stop = (): boolean => {
    isEnabled = true;
    return false;
  };
  eachBranch(model, system.frame(state), { end: stop, fault: stop });
  if (isEnabled || system.mayTerminate(state) !== false) return causality;
  const sources = transitionSources(model);
  const waits = causality.columns.map(() => new Map<string, readonly string[]>());
  eachBranch(model, system.frame(state).startTrail(), {
    end: stop,
    fault: stop,
    blocked: (point, frame, transition, running) => {
      const step = describeStep(present(sources[transition]), frame, running, false);
      const column = causality.columns.indexOf(participantOf(step));
      const own = waits[column];
      if (own === undefined || own.size >= MAX_WAITS) return true;
      const cause = mailboxCause(point, frame) ?? variableCause(frame, column, causality, trace);
      const head = step.kind === "label" ? `waits at ${sanitize(step.from ?? "")}` : `${sanitize(step.name)} waits`;
      if (step.kind === "label" || cause?.isExternal)
        own.set(cause?.text ?? "", cause ? [`${head}:`, cause.text] : [head]);
      return true;
    },
  });
  return { ...causality, waits: waits.map((own) => [...new Set([...own.values()].flat())]) };
}

function participantOf(step: TraceStep): string {
  const [first] = participantsIn(step);
  return step.kind === "label" ? formatActor(step) : first === undefined ? "" : formatDatum(first);
}

function mailboxCause(point: BlockingPoint, frame: Frame): Cause | undefined {
  if (point.kind !== "send" && point.kind !== "receive") return undefined;
  const { channel, key } = mailboxOf(point, frame);
  const mailbox = formatMailbox(channel.name, key === undefined ? undefined : toDatum(key));
  return { text: point.kind === "send" ? `${mailbox} is full` : `needs a message in ${mailbox}`, isExternal: true };
}

function variableCause(frame: Frame, column: number, causality: Causality, { states }: Trace): Cause | undefined {
  const { model } = frame.program;
  const read = frame.accesses
    ?.all()
    .findLast(({ kind, slot }) => kind === "read" && model.variables[slot]?.role.kind !== "local");
  if (read === undefined || model.variables[read.slot]?.role.kind === "pc") return undefined;
  // The value that blocks a branch that has assigned the variable is in no state.
  if (frame.accesses?.all().some(({ kind, slot }) => kind === "write" && slot === read.slot)) return undefined;
  const access = { ...read, key: read.key === undefined ? undefined : toDatum(read.key) };
  const at = (state: number) =>
    describeAccess(access, states[state - 1]?.values ?? [], states[state]?.values ?? [], model);
  const now = at(states.length - 1);
  const value = formatDatum(now.valueAfter());
  const text = value.length <= MAX_VALUE ? `${now.text} = ${value}` : now.text;
  const writes = causality.events.filter(({ state }) => !isSameDatum(at(state).valueBefore(), at(state).valueAfter()));
  // The last change of a collection need not concern the element that blocks.
  if (/^[[{]/.test(value)) return { text, isExternal: writes.some((write) => write.column !== column) };
  const writer = writes.at(-1)?.column;
  if (writer === undefined || writer === column) return { text, isExternal: false };
  return { text: `${text}, written by ${causality.columns[writer]}`, isExternal: true };
}
