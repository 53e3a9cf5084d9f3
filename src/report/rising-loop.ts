import type { Loop, Rising, Trace, TraceState } from "../engine/result.js";
import { joinWords, pluralize } from "./phrases.js";
import { sanitize } from "./printable-text.js";

/*
 * What all views need of a rising loop. Its last step does not return to the state `start`, but leads to one like it:
 *
 *   ↻  P(1): enter → wait   ← like state 11, for ever
 *        next: 4 → 5
 */

/** Returns the state to which the last step of a loop leads. */
export function endOfLoop({ states, loop }: Pick<Trace, "states" | "loop">): TraceState | undefined {
  return loop && (loop.rising?.to ?? states[loop.start]);
}

/** Returns a trace with a rising loop as its finite path, to the end of the first round. Any other stays as it is. */
export function unrolled<T extends Pick<Trace, "states" | "loop">>(trace: T): T {
  const to = trace.loop?.rising?.to;
  return to ? { ...trace, states: [...trace.states, to], loop: undefined } : trace;
}

/** `back to state 2`, or `like state 2` */
export function formatReturn({ start, rising }: Pick<Loop, "start" | "rising">): string {
  return `${rising ? "like" : "back to"} state ${start}`;
}

/** `each round raises next and serving by 1, and now by 3` */
export function formatRises({ rises }: Pick<Rising, "rises">, quote = (name: string) => name): string {
  const clauses = rises.flatMap(({ variables, by, isTime }) =>
    isTime ? [] : `${joinWords(variables.map(sanitize).map(quote))} by ${by}`,
  );
  const time = rises.flatMap(({ by, isTime }) => (isTime ? `takes ${pluralize(by, "tick")}` : []));
  return `each round ${[...time, ...(clauses.length > 0 ? [`raises ${clauses.join(", and ")}`] : [])].join(", and ")}`;
}

/** The words beside the last step of a loop. */
export function formatLoopNote(loop: Pick<Loop, "start" | "rising">): string {
  return `${formatReturn(loop)}, for ever${loop.rising ? `: ${formatRises(loop.rising)}` : ""}`;
}

/** Returns the sentences that explain a rising loop; none for any other trace. */
export function describeRising({ states, loop, variables }: Trace): readonly string[] {
  if (loop?.rising === undefined) return [];
  const [first, last] = [loop.start + 1, states.length];
  const steps = first === last ? `Step ${last} repeats` : `Steps ${first} to ${last} repeat`;
  const { leaves = [] } = loop.rising;
  const constraints = `the ${leaves.length === 1 ? "constraint" : "constraints"} ${sanitize(joinWords(leaves))}`;
  // A mailbox that is "raised by 1" would seem to get longer.
  const isChannel = (name: string): boolean => variables.some((each) => each.name === name && each.role === "channel");
  const quote = (name: string): string => `${isChannel(name) ? "numbers in " : ""}\`${name}\``;
  return [
    `${steps} for ever, and ${formatRises(loop.rising, quote)}.`,
    ...(leaves.length === 0 ? [] : [`This behaviour may leave ${constraints}, but the spec allows its steps.`]),
    ...(loop.rising.rises.every(({ isTime }) => isTime) ? [] : ["Assumes integers without a bound."]),
  ];
}
