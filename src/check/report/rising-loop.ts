import { present } from "../../core/base/present.js";
import type { Loop, Rise, Rising, Trace, TraceState } from "../../core/contracts/result.js";
import { shownName } from "../../core/contracts/scopes.js";
import { joinWords, pluralize } from "../../core/report/phrases.js";
import { hasForm, isEqual } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { partsOf } from "../../core/report/state.js";
import { formatKey } from "../../core/report/values.js";

/*
 * What all views need of a rising loop. Its last step does not return to the state `start`, but leads to one like it:
 *
 *   ↻  P(1): enter → wait   ← like state 11, for ever
 *        next: 4 → 5
 */

type Values = TraceState["values"];

const MAX_PARTS = 3;

/** Returns the state to which the last step of a loop leads. */
export function endOfLoop({ states, loop }: Pick<Trace, "states" | "loop">): TraceState | undefined {
  return loop && (loop.rising?.to ?? states[loop.start]);
}

/** Returns a trace with a rising loop as its finite path, to the end of the first round. Any other stays as it is. */
export function unrolled<T extends Pick<Trace, "states" | "loop">>(trace: T): T {
  const to = trace.loop?.rising?.to;
  return to ? { ...trace, states: [...trace.states, to], loop: undefined } : trace;
}

/** Maps the states of a trace, including the one to which the last step of a rising loop leads. */
export function mapStates(trace: Trace, map: (state: TraceState, at: number) => TraceState): Trace {
  const { states, loop } = trace;
  const rising = loop?.rising && { ...loop.rising, to: map(loop.rising.to, states.length) };
  return { ...trace, states: states.map(map), ...(rising && { loop: { ...loop, rising } }) };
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

/** Names only the parts of a variable that differ between the ends of a round, unless all do: `promised[A]`. */
export function risesBetween(trace: Trace, first: Values, last: Values, { rises }: Pick<Rising, "rises">): Rise[] {
  const cellsOf = (slot: number, values: Values) =>
    partsOf(present(trace.variables[slot]), values[slot] ?? null, trace).flatMap(({ path, value }) =>
      hasForm(value, "function")
        ? value.function.map(([key, cell]) => ({ path: `${path}[${formatKey(key)}]`, value: cell }))
        : { path, value },
    );
  const namesOf = (name: string, by: number): readonly string[] => {
    const slot = trace.variables.findIndex((each) => shownName(each) === name && each.role !== "channel");
    if (slot < 0) return [name];
    const [before, after] = [cellsOf(slot, first), cellsOf(slot, last)];
    const raised = before.filter(({ value }, at) => {
      const later = after[at]?.value;
      return typeof value === "number" ? later === value + by : !isEqual(value, later);
    });
    if (raised.length === 0 || raised.length === before.length) return [name];
    return raised.length > MAX_PARTS ? [`some of ${name}`] : raised.map(({ path }) => path);
  };
  return rises.map((rise) => ({ ...rise, variables: rise.variables.flatMap((name) => namesOf(name, rise.by)) }));
}

/** Like `risesBetween`, for the loop of a trace. Undefined unless it rises. */
export function risesOf(trace: Trace): readonly Rise[] | undefined {
  const { states, loop } = trace;
  return loop?.rising && risesBetween(trace, present(states[loop.start]).values, loop.rising.to.values, loop.rising);
}

/** The words beside the last step of a loop. */
export function formatLoopNote(trace: Trace): string {
  const rises = risesOf(trace);
  return `${formatReturn(present(trace.loop))}, for ever${rises ? `: ${formatRises({ rises })}` : ""}`;
}

/** Returns the sentences that explain a rising loop; none for any other trace. */
export function describeRising(trace: Trace): readonly string[] {
  const { states, loop, variables } = trace;
  if (loop?.rising === undefined) return [];
  const [first, last] = [loop.start + 1, states.length];
  const steps = first === last ? `Step ${last} repeats` : `Steps ${first} to ${last} repeat`;
  const { leaves = [] } = loop.rising;
  const constraints = `the ${leaves.length === 1 ? "constraint" : "constraints"} ${sanitize(joinWords(leaves))}`;
  // A mailbox that is "raised by 1" would seem to get longer.
  const isChannel = (name: string): boolean => variables.some((each) => each.name === name && each.role === "channel");
  const quote = (name: string): string => `${isChannel(name) ? "numbers in " : ""}\`${name}\``;
  return [
    `${steps} for ever, and ${formatRises({ rises: risesOf(trace) ?? [] }, quote)}.`,
    ...(leaves.length === 0 ? [] : [`This behaviour may leave ${constraints}, but the spec allows its steps.`]),
    ...(loop.rising.rises.every(({ isTime }) => isTime) ? [] : ["Assumes integers without a bound."]),
  ];
}
