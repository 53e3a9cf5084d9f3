import { labelStep } from "../../../check/report/messages/message-label.js";
import { type Arrow, drawSpaceTime } from "../../../check/report/messages/space-time-diagram.js";
import { accountsOf } from "../../../check/report/steps/step-account.js";
import { formatEffects } from "../../../check/report/steps/step-phrases.js";
import { present } from "../../../core/base/present.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Trace, TraceStep } from "../../../core/contracts/result.js";
import { formatChoices, formatStep } from "../../../core/report/step.js";
import { inLanguage } from "../../../core/report/values.js";
import { withChoicesOnly } from "../step-effects.js";
import { columnFinder, withLabels } from "./participant-labels.js";
import { findSharedAccesses } from "./shared-accesses.js";
import { withVariables } from "./variable-order.js";
import { listWaiting, type Waiting } from "./waits.js";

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

/** A message that has no meaning without the name of its channel: `1`, `(1, 2)`, `true`, `j1`, `Job#1`. */
const BARE_VALUE = /^(-?\d+|true|false|TRUE|FALSE|none|([a-z]+|\w+#)\d+)$|^[([{<]/;

/** The column of the ticks. */
const TIME = "time";

export type CausalOrder = "messages" | "variables";

export interface Causality {
  readonly order: CausalOrder;
  /** The participants: `P(1)`, `John`, `system`. */
  readonly columns: readonly string[];
  /** For each participant, what the spec shows about it in the first state: `traitor`, `clock 0`. */
  readonly columnLabels?: readonly (readonly string[])[] | undefined;
  /** If the trace ends in a deadlock, the lines that say for each participant what it waits for. */
  readonly waits?: readonly (readonly string[])[] | undefined;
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
  /** What a picture writes instead of `text`, if that repeats its messages or its effects: `Receive(Vote)`. */
  readonly label?: string | undefined;
  /** What a step without a `says` sentence assigns: `fork[1] := 0`. */
  readonly effects?: readonly string[] | undefined;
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
export function causality(trace: Trace, model: Outline, options: CausalityOptions = {}): Causality {
  return inLanguage(trace.language, () => orderSteps(trace, model, options).causality);
}

/**
 * Like `causality`, in the current language, with what a picture needs besides. Each of `drawn` and `others` gets a
 * column.
 */
export function orderSteps(
  trace: Trace,
  model: Outline,
  options: CausalityOptions & { readonly hasAllUnreceived?: true },
  drawn?: readonly Waiting[],
  others: readonly string[] = [],
) {
  const waiting = drawn ?? listWaiting(trace, model, {});
  const idle = [...(drawn ?? []).map(({ participant }) => participant), ...others];
  const diagram = drawSpaceTime(trace, options.failing, idle, model.allReceivers);
  const { participants, steps } = diagram;
  const columns = steps.some((each) => each?.step.isTick) ? [...participants, TIME] : participants;
  const inTransit = options.hasAllUnreceived ? diagram.unreceived : diagram.inTransit;
  const accounts = accountsOf(trace, diagram);
  const taken = steps.flatMap((step, state) => (step === undefined ? [] : [{ step, state }]));
  const eventAt = new Map(taken.map(({ state }, event) => [state, event]));
  const eventOf = (sent: number | undefined) => (sent === undefined ? undefined : eventAt.get(sent - 1));
  const channelOf = (mailbox: string): string => mailbox.replace(/\[.*/, "");
  const arrow = (
    kind: CausalArrow["kind"],
    { from, to, mailbox, message, label, sent }: Arrow,
    event?: number,
  ): CausalArrow => ({
    kind,
    from: eventOf(sent),
    to: event,
    fromColumn: columns.indexOf(from),
    toColumn: columns.indexOf(to),
    text: message,
    label: BARE_VALUE.test(label) ? `${channelOf(mailbox)} ${label}` : label,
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
  const lastOf = new Map<string | undefined, number>();
  const events = taken.map(({ step: { step, actor: participant, arrows }, state }, event): CausalEvent => {
    const actor = step.isTick ? TIME : participant;
    const column = columns.indexOf(actor ?? arrows[0]?.to ?? "");
    const text = formatStep(step) + formatChoices(step);
    const sends = arrows.map(({ kind, sent }) => (kind === "send" ? undefined : eventOf(sent)));
    const after = [...new Set([...sends, lastOf.get(actor)])].filter((other) => other !== undefined);
    if (actor !== undefined) lastOf.set(actor, event);
    const inVariables = arrows.slice(step.messages.length).map(({ message }) => message);
    const effects = formatEffects(present(accounts[state]));
    const brief = effects.length > 0 || arrows.length > 0 ? withChoicesOnly(step, model) : step;
    const label = labelStep(brief, inVariables) ?? formatStep(brief) + formatChoices(brief);
    const texts = { text, ...(label !== text && { label }), ...(effects.length > 0 && { effects }) };
    return { state, column, ...texts, isLoss: actor === undefined, after };
  });
  const findColumn = columnFinder(diagram, model);
  const labelled = withLabels({ order, columns, events, arrows: messages }, trace, findColumn);
  const waitsIn = (column: number) => waiting?.filter(({ participant }) => findColumn(participant) === column) ?? [];
  const own = { ...labelled, ...(waiting && { waits: columns.map((_, at) => waitsIn(at).map(({ text }) => text)) }) };
  const ordered: Causality =
    order === "messages" ? own : withVariables(own, findSharedAccesses(trace, model, options.failing));
  return { causality: ordered, findColumn, diagram, accounts };
}
