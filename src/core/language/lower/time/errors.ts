import { type Diagnostic, error } from "../../../base/diagnostic.js";
import type { Span } from "../../../base/source.js";

/* What a timed spec cannot say, because the rewriting could not decide it exactly. */

const REFUSALS = {
  numberAsInstant: [
    "E0540",
    "this mixes an instant and a number",
    "count from `now`, as in `now + 3`. For the time since the start, keep `var start: time = now`",
  ],
  instantAsNumber: [
    "E0540",
    "an instant is no number",
    "store it in a `time`, add a duration to it, or compare it with `now`. For its age, write `min(now - t, Limit)`",
  ],
  ageAsNumber: [
    "E0540",
    "the distance between `now` and an instant has no bound, so it is no number",
    "compare it with a duration, or limit it: `min(now - t, Limit)` is an age, and `max(t - now, 0)` the time left",
  ],
  twoInstants: [
    "E0541",
    "two stored instants cannot be compared, because the order of old ones is forgotten",
    "compare each with `now`, keep the later one with `max(a, b)`, or number the events with an `int`",
  ],
  acrossStates: [
    "E0541",
    "an instant cannot be taken from one state into another",
    "compare it with `now` in its own state, as in `(now >= t)'`",
  ],
  takenCopy: [
    "E0541",
    "`taken` needs to know what this step changes, but it may store one old instant in place of another",
    "store `max(t, now - Limit)` in place of the instant t, or test the effect of the step with a prime",
  ],
  inSet: [
    "E0542",
    "instants cannot be elements of a set or keys, because old ones would merge",
    "keep them in a sequence or a channel, or as the values of a function. Count with `sum(1 for x in s when p)`",
  ],
  latestEntry: [
    "E0542",
    "values with instants cannot be ordered in a set, because old ones would merge",
    "take the latest instant itself, and build the entry from it: `Entry(max(t for Entry(t) in range(f)))`",
  ],
  inOrder: [
    "E0542",
    "the messages of this mailbox have instants, so they have no order",
    "use `len(c)`, `exists m in c: p` or `sum(1 for m in c when p)`, or declare the channel `fifo`",
  ],
  asParameter: [
    "E0542",
    "an instant cannot be the parameter of a fair action, because it changes as it ages",
    "choose it with `pick` inside the action. Fairness is then about all choices together",
  ],
  fallsBehind: [
    "E0543",
    "this instant is computed from its own old value, so it could fall behind `now` without a bound",
    "count from `now`, or write `max(t, now - Late) + Period`. The real system must then skip what is older than Late",
  ],
  unboundedDuration: [
    "E0543",
    "this needs a duration with a bound",
    "give its variable a range, such as `0..9`, or write `min(d, Limit)`",
  ],
  beyondFloor: [
    "E0543",
    "this looks further into the past than the steps and claims of the spec, so the states do not decide it",
    "add the same comparison to the spec, for example as a `reachable`",
  ],
  boundsNothing: [
    "E0544",
    "`within` bounds no branch that receives, and there is no other one here",
    "remove it. If the real system handles each message in time, give the channel a bound: `, delay 2`",
  ],
  noDeadline: [
    "E0544",
    "only one instance of an action or a process with `within` has a deadline",
    "give the step a `within`, and name each of its parameters, as in `deadline of Send(1, n)`",
  ],
  changingParameters: [
    "E0544",
    "an action with `within` needs parameters from constant sets",
    "take the whole set, and test the parameter with a `when` inside the action",
  ],
  hiddenWait: [
    "E0545",
    "a bound needs to know when this step is enabled, but a wait depends on an earlier loop or message of the step",
    "move the wait before them, or give it a step of its own",
  ],
  readsLossy: [
    "E0545",
    "a step with `within` cannot wait for the contents of a `lossy` channel, because a loss could disable it",
    "wait only for room, as in `when len(c) < 2`, or `receive` the message and give the channel a `delay`",
  ],
  inRecursion: ["E0546", "a recursive definition cannot take or return an instant", "pass `now >= t`, or use `fold`"],
  inCalls: [
    "E0546",
    "a call of a `linearizable` object cannot take or return an instant",
    "pass a duration, and read `now` inside the procedure",
  ],
  withMemory: [
    "E0546",
    "a timed spec cannot have `memory`",
    "remove the line, and give each access a label of its own",
  ],
  fairLoss: [
    "E0546",
    "a `fair lossy` channel can have neither instants nor a `delay`",
    "declare it `lossy`, and state what has to arrive as the premise of the property",
  ],
  timedAbstract: [
    "E0546",
    "a timed spec cannot be refined",
    "refine a spec without time, and state the bounds as invariants of this one",
  ],
  abstractFairness: [
    "E0546",
    "a spec with `within` or `delay` cannot be checked against the fairness of another",
    "write `step refines`, and state the progress as a `property`",
  ],
  namedTick: ["E0546", "in a timed spec, `Tick` is the step that lets time pass", "choose another name"],
  untimedQuery: ["E0546", "this spec has no time", "to add it, declare a variable such as `var start: time = now`"],
} as const;

export type Reason = keyof typeof REFUSALS;

export function refusalOf(reason: Reason, span: Span): Diagnostic {
  const [code, message, hint] = REFUSALS[reason];
  return error(code, span, message, { hint });
}

/** Ends the rewriting. */
export class Refusal extends Error {
  readonly diagnostic: Diagnostic;

  constructor(reason: Reason, { span }: { readonly span: Span }) {
    super(reason);
    this.diagnostic = refusalOf(reason, span);
  }
}

export function deadlineTooShort(span: Span, ticks: number): Diagnostic {
  return error("E0544", span, `a bound must be at least 1, or time could stop, but this is ${ticks}`, {
    hint: "write 1, and make the tick shorter if that is too long",
  });
}
