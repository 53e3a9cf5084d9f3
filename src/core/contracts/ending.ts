import type { Span } from "../base/source.js";
import type { Datum } from "./datum.js";
import type { Trace, TraceState, Wait } from "./result.js";

/** A guess whether a deadlock is only the end of the work. It leads to advice, and never to a verdict. */
export interface Ending {
  /** The waits of those processes and actions that are in the middle of their work. */
  readonly stuck: readonly Wait[];
  /** What the spec claims to reach eventually, if it is true, and only empty mailboxes block those that are stuck. */
  readonly goal?: string | undefined;
  /** True if a process has no endless loop, so that its end shows the work to be complete. */
  readonly hasClient?: boolean;
  /** The `done when` of the spec. If it is true at no other stop, and no bound is the cause, there is no allowance. */
  readonly violated?: string | undefined;
  /** Without the `max` of these channels, or without this guard on a counter, a step would be enabled. */
  readonly cause?:
    | { readonly channels: readonly { readonly name: string; readonly max: number }[] }
    | { readonly guard: string }
    | undefined;
  /** True if a trial of the allowance has found a deadlock that it does not allow. */
  readonly leavesDeadlock?: boolean;
  /**
   * A declaration that allows the state, and its place, which is that of `violated` if there is one. If any is stuck,
   * it is in a loop at an empty mailbox.
   */
  readonly allowance?: { readonly text: string; readonly span: Span } | undefined;
  /** True if the form of the steps shows that the allowance is true wherever none is enabled. */
  readonly allowsAll?: boolean;
  /** The processes for which the allowance accepts `done`, although a crash leads there too. */
  readonly stoppable?: readonly string[];
}

export interface Run extends Pick<Trace, "variables"> {
  readonly states: readonly Pick<TraceState, "values">[];
}

/** True if a step finds a collection empty, or the variables of its guard as they were at the start. */
export function isWaitingForWork({ reason, text, ways }: Wait, { variables, states }: Run): boolean {
  const isEmpty = (value: Datum): boolean => /^\{"\w+":\[\]\}$/.test(JSON.stringify(value));
  if (reason === "empty" || ways.every(({ parts }) => parts.some(({ value }) => isEmpty(value)))) return true;
  const words = new Set([text, ...ways.flatMap(({ parts }) => parts.map((part) => part.text))].join(" ").match(/\w+/g));
  const valuesIn = (at: number) => states.at(at)?.values.filter((_, slot) => words.has(variables[slot]?.name ?? ""));
  return (
    reason === "false" && valuesIn(0)?.length !== 0 && JSON.stringify(valuesIn(0)) === JSON.stringify(valuesIn(-1))
  );
}
