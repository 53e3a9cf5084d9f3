import type { Trace } from "../../engine/result.js";
import { groupBy } from "../plain-data.js";
import { formatCalls } from "../step.js";
import { type Arrow, type SpaceTimeDiagram, SYSTEM } from "./space-time-diagram.js";
import { listAccesses } from "./step-effects.js";

/** One thing that a step did. */
export interface StepPhrase {
  readonly text: string;
  /** Its messages, as indices into `DiagramStep.arrows`. */
  readonly arrows: readonly number[];
}

/**
 * Describes the step that leads to a state: what it receives, what it reads and assigns, and what it sends. For a step
 * with a sentence, it returns only the messages.
 */
export function describeStep(trace: Trace, diagram: SpaceTimeDiagram, state: number): readonly StepPhrase[] {
  const taken = diagram.steps[state];
  // The name of a `lose` step includes its message.
  if (taken === undefined || taken.step.kind === "lose") return [];
  const all = taken.arrows.map((arrow, at) => ({ ...arrow, at }));
  const incoming = all.filter(({ kind }) => kind !== "send");
  const outgoing = all.filter(({ kind }) => kind === "send");
  const effects = listAccesses(trace, state, { step: taken.step, owner: undefined }, diagram.slots);
  const calls = taken.step.says === undefined ? formatCalls(taken.step) : [];
  return [
    ...incoming.map((arrow) => ({ text: describeArrow(arrow), arrows: [arrow.at] })),
    ...effects.map((text) => ({ text, arrows: [] })),
    ...[...groupBy(outgoing, ({ content }) => content)].map(([content, equal]) => ({
      text: `sends ${content} to ${equal.map((each, at) => separatorAt(at, equal.length) + receiverOf(each)).join("")}`,
      arrows: equal.map(({ at }) => at),
    })),
    ...calls.map((text) => ({ text, arrows: [] })),
  ];
}

/** `receives Vote(term: 2) from 1`. The mailbox stands for an end that is no known participant. */
export function describeArrow(arrow: Arrow): string {
  const { kind, content, from, mailbox } = arrow;
  if (kind === "send") return `sends ${content} to ${receiverOf(arrow)}`;
  const text = `${kind}s ${content} from ${isNamed(from) ? from : mailbox}`;
  return kind === "lose" && arrow.isAddressed && isNamed(arrow.to) ? `${text} to ${arrow.to}` : text;
}

export function receiverOf({ to, mailbox, isAddressed }: Arrow): string {
  return isAddressed && isNamed(to) ? to : mailbox;
}

/** False also for a group of actions, which would read like several participants: `Expire, Grant`. */
function isNamed(participant: string): boolean {
  return participant !== SYSTEM && !/^[^(]*, /.test(participant);
}

function separatorAt(at: number, length: number): string {
  return at === 0 ? "" : at === length - 1 ? " and " : ", ";
}
