import type { Trace, TraceStep } from "../engine/result.js";
import type { Model } from "../model/ir.js";
import type { Arrow, DiagramStep } from "../report/space-time-diagram.js";
import { formatChoices, formatStep } from "../report/step.js";
import { causalPast } from "./causal-order.js";
import { withLabels } from "./participant-labels.js";
import { drawWithParticipants } from "./participants.js";
import { findSharedAccesses, type SharedAccess } from "./shared-accesses.js";

/*
 * The causal order of the steps of a trace: L. Lamport, "Time, clocks, and the ordering of events in a
 * distributed system", CACM 21(7), 1978. A step is before another one if the same participant takes it earlier, if a
 * message goes from the one to the other, or if a chain of these leads there.
 *
 * Without messages, shared variables order the steps: two steps that use the same variable or element keep their order,
 * unless both only read it (K. Sen, G. Roşu, G. Agha, "Runtime safety analysis of multithreaded programs", ESEC/FSE
 * 2003). In a spec without channels, every order of the steps that respects this one is a run that ends in the same
 * state.
 */

export type CausalOrder = "messages" | "variables";

export interface Causality {
  readonly order: CausalOrder;
  /** The participants: `P(1)`, `John`, `system`. */
  readonly columns: readonly string[];
  /** For each participant, what the spec shows about it in the first state: `traitor`, `clock 0`. */
  readonly columnLabels?: readonly (readonly string[])[] | undefined;
  readonly events: readonly CausalEvent[];
  readonly arrows: readonly CausalArrow[];
}

/** A step of the trace, or the loss of a message. */
export interface CausalEvent {
  /** Index of the state after the step. One after the last state: the step back to the loop, or one that fails. */
  readonly state: number;
  /** Index of its participant. The loss of a message is in the column of the receiver. */
  readonly column: number;
  /** `P(1): ask → give`, `Send(1, 2)` */
  readonly text: string;
  readonly isLoss: boolean;
  /** What the spec shows about the participant after this event, as far as the event changed it: `clock 3`. */
  readonly labels?: readonly string[] | undefined;
  /** Indices of events directly before it. The others follow from these. */
  readonly after: readonly number[];
}

export interface CausalArrow {
  readonly kind: "received" | "lost" | "in transit" | "variable";
  /** Index of the event; undefined for a message that is there from the start. */
  readonly from: number | undefined;
  /** Index of the event; undefined for a message in transit. */
  readonly to: number | undefined;
  readonly fromColumn: number;
  readonly toColumn: number;
  /** The message, or the variables. */
  readonly text: string;
  /** What a picture writes beside the arrow, if not `text`: `attack`, `read flag[0] = false before this write`. */
  readonly label?: string | undefined;
  /** For the kind `variable`: what the earlier event does with it, and what the later one does. */
  readonly access?: "write-read" | "read-write" | "write-write" | undefined;
}

export interface CausalityOptions {
  /** Default: `messages` if the trace has any. `variables` adds the order of shared variables to that of messages. */
  readonly order?: CausalOrder | undefined;
  /** A step that began in the last state and ended in an error. */
  readonly failing?: TraceStep | undefined;
}

/**
 * Returns the causal order of the steps of a trace.
 *
 * @throws RangeError if the trace does not belong to this model
 */
export function causality(trace: Trace, model: Model, options: CausalityOptions = {}): Causality {
  const { participants: columns, steps, inTransit } = drawWithParticipants(trace, model, options.failing);
  const taken = steps.flatMap((step, state) => (step === undefined ? [] : [{ step, state }]));
  const eventAt = new Map(taken.map(({ state }, event) => [state, event]));
  const arrow = (kind: CausalArrow["kind"], { from, to, message, sent }: Arrow, event?: number): CausalArrow => ({
    kind,
    from: sent === undefined ? undefined : eventAt.get(sent - 1),
    to: event,
    fromColumn: columns.indexOf(from),
    toColumn: columns.indexOf(to),
    text: message,
  });
  const messages = [
    ...taken.flatMap(({ step }, event) =>
      step.arrows.flatMap((each) =>
        each.kind === "send" ? [] : [arrow(each.kind === "lose" ? "lost" : "received", each, event)],
      ),
    ),
    ...inTransit.map((each) => arrow("in transit", each)),
  ];
  const order = options.order ?? (messages.length > 0 ? "messages" : "variables");
  const before = taken.map((_, event) => {
    const sent = messages.flatMap(({ from, to }) => (to === event && from !== undefined ? [from] : []));
    const own = taken.findLastIndex(({ step }, at) => at < event && isSameActor(step, taken[event]?.step));
    return new Set(own < 0 ? sent : [...sent, own]);
  });
  const events = taken.map(({ step: { step, actor, arrows }, state }, event): CausalEvent => {
    const column = columns.indexOf(actor ?? arrows[0]?.to ?? "");
    const text = formatStep(step) + formatChoices(step);
    return { state, column, text, isLoss: actor === undefined, after: [...(before[event] ?? [])] };
  });
  const own = withLabels({ order, columns, events, arrows: messages }, trace);
  return order === "messages" ? own : withVariables(own, findSharedAccesses(trace, model, options.failing));
}

function isSameActor(one: DiagramStep, other: DiagramStep | undefined): boolean {
  return one.actor !== undefined && one.actor === other?.actor;
}

/** Adds the order of shared variables, and an arrow for each part of it that the others do not imply. */
function withVariables(own: Causality, accesses: readonly (readonly SharedAccess[])[]): Causality {
  const events: CausalEvent[] = [];
  const arrows: CausalArrow[] = [];
  const uses = new VariableUses();
  for (const [at, event] of own.events.entries()) {
    const shared = uses.add(at, accesses[event.state - 1] ?? []);
    const after = [...event.after];
    // The latest come first, because they imply earlier ones.
    for (const [from, texts] of [...shared].sort(([left], [right]) => right - left)) {
      if (after.some((other) => other === from || causalPast({ events }, other).has(from))) continue;
      after.push(from);
      const fromColumn = events[from]?.column ?? 0;
      const text = [...texts].join(", ");
      arrows.push({ kind: "variable", from, to: at, fromColumn, toColumn: event.column, text });
    }
    events.push({ ...event, after });
  }
  return { ...own, events, arrows: [...own.arrows, ...arrows] };
}

/** The last uses of a variable, or of one element of it. */
interface LastUses {
  readonly text: string;
  write: number | undefined;
  /** Since the last write. */
  readonly reads: Set<number>;
  /** Messages sent, received and lost since the last write. Only reads of the whole mailbox are ordered with them. */
  readonly messages: Set<number>;
}

class VariableUses {
  /** By variable, then by key. The whole variable has the key undefined. */
  readonly #last = new Map<string, Map<string | undefined, LastUses>>();

  /** Adds an event. Returns the events whose order with it matters, each with the names of what both use. */
  add(event: number, accesses: readonly SharedAccess[]): ReadonlyMap<number, ReadonlySet<string>> {
    const found = new Map<number, Set<string>>();
    for (const access of accesses) {
      for (const last of this.#findOverlapping(access)) {
        const text = access.key === undefined ? last.text : access.text;
        for (const other of findConflicts(last, access.kind))
          found.set(other, (found.get(other) ?? new Set()).add(text));
      }
    }
    for (const access of accesses) this.#record(event, access);
    return found;
  }

  #findOverlapping({ variable, key }: SharedAccess): readonly LastUses[] {
    const parts = this.#last.get(variable) ?? new Map<string | undefined, LastUses>();
    if (key === undefined) return [...parts.values()];
    return [parts.get(key), parts.get(undefined)].filter((last) => last !== undefined);
  }

  #record(event: number, { kind, variable, key, text }: SharedAccess): void {
    const parts = this.#last.get(variable) ?? new Map<string | undefined, LastUses>();
    this.#last.set(variable, parts);
    const last = parts.get(key) ?? { text, write: undefined, reads: new Set(), messages: new Set() };
    parts.set(key, last);
    if (kind === "read") last.reads.add(event);
    else if (kind === "message") last.messages.add(event);
    else {
      last.write = event;
      last.reads.clear();
      last.messages.clear();
    }
  }
}

/** Two reads do not conflict, and neither do two messages. */
function findConflicts({ write, reads, messages }: LastUses, kind: SharedAccess["kind"]): readonly number[] {
  const writes = write === undefined ? [] : [write];
  return [...writes, ...(kind === "read" ? [] : reads), ...(kind === "message" ? [] : messages)];
}
