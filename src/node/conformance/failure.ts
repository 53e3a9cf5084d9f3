import { formatTraceLines } from "../../check/report/trace.js";
import { present } from "../../core/base/present.js";
import type { Trace } from "../../core/contracts/result.js";
import { groupDigits, joinBlocks, pluralize } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { plain } from "../../core/report/style.js";
import { formatBindings } from "../../core/report/values.js";
import { attempt } from "../attempt.js";
import { formatDifferences, nearestFirst } from "./differences.js";
import type { Edge } from "./graph.js";
import { type Members, toPlain } from "./plain-values.js";
import { replayOf } from "./replay.js";
import type { Failure, Run } from "./run.js";

/** The program does not follow the spec. If a function of the driver has thrown, that error is the `cause`. */
export class ConformanceError extends Error {
  readonly kind: "mismatch" | "error" | "timeout";
  /** The value for the option `replay`. */
  readonly replay: readonly string[];
  /** The states of the spec before the failure. It is not enumerable, because test runners print all members. */
  declare readonly trace: Trace;
  /** For a mismatch: the observed values, and those of the nearest state that the spec allows. */
  declare readonly actual?: Members;
  declare readonly expected?: Members;

  /** @internal */
  constructor(run: Run, isRepeatable: boolean | undefined) {
    const { observer } = run.subject;
    const { failure, observed, outcomes, trace } = analyse(run);
    const replay = replayOf(run);
    const calls = replay.map((each) => JSON.stringify(each)).join(", ");
    const blocks = [
      ...formatFailure(run),
      isRepeatable === false ? [FLAKY] : [],
      [`To repeat only this path, pass the option { replay: [${calls}] }`],
    ];
    super(joinBlocks(blocks).trimEnd(), failure.kind === "error" ? { cause: failure.error } : {});
    this.name = "ConformanceError";
    this.kind = failure.kind;
    this.replay = replay;
    Object.defineProperty(this, "trace", { value: trace });
    if (failure.kind !== "mismatch") return;
    const expected = observed.map(({ name, of, value }) => {
      const datum = of.valueIn(outcomes[0]?.to.state);
      return [
        name,
        observer.isSame(datum, value, of.type) ? value : datum === undefined ? datum : toPlain(datum, true),
      ];
    });
    this.actual = Object.fromEntries(observed.map(({ name, value }) => [name, value]));
    this.expected = Object.fromEntries(expected);
  }
}

const FLAKY = "The same calls passed when they were repeated. The program may be random, or `start` may reuse a state.";

/** The lines at each end of a long trace that a report shows. */
const END_LINES = 25;

function analyse(run: Run) {
  const { graph, observer } = run.subject;
  const failure = present(run.failure);
  const observed = failure.kind === "mismatch" ? failure.observed : [];
  const outcomes = nearestFirst(failure.offered, ({ to }) => to.state, observed, observer);
  return { failure, observed, outcomes, trace: graph.traceOf(run.witness(outcomes[0]?.from)) };
}

/** Returns three blocks of lines: the heading, the trace and the reason. */
export function formatFailure(run: Run, reason?: string[]): string[][] {
  const { failure, outcomes, trace } = analyse(run);
  return run.subject.graph.format(() => [
    [headingOf(run)],
    traceLinesOf(run, trace, outcomes[0]),
    reason ?? reasonOf(run, failure, outcomes),
  ]);
}

function headingOf({ made, subject }: Run): string {
  const steps = made.length - 1;
  const when = steps <= 0 ? "at its start" : `after ${pluralize(steps, "step")}`;
  return `The program differs from ${sanitize(subject.graph.engine.model.name)} ${when}:`;
}

function traceLinesOf({ made, subject: { graph } }: Run, trace: Trace, failing: Edge | undefined): string[] {
  if (trace.states.length === 0) return [];
  const { read } = present(made.at(-1));
  const step = failing && graph.describe(failing);
  // The outcome is open, so only what the driver has chosen is shown.
  const bindings = step?.bindings.filter(({ name }) => read.has(name)) ?? [];
  const begun = step && {
    ...step,
    bindings,
    to: undefined,
    says: undefined,
    effects: undefined,
    accesses: undefined,
    mark: undefined,
    messages: [],
  };
  const lines = formatTraceLines(trace, { style: plain, lanes: false, hasBindings: true }, begun);
  const omitted = lines.length - 2 * END_LINES;
  return omitted > 4 * END_LINES
    ? lines.toSpliced(END_LINES, omitted, `  … ${pluralize(omitted, "more line")}`)
    : lines;
}

function reasonOf({ made, subject }: Run, failure: Failure, outcomes: readonly Edge[]): string[] {
  const { edge, read } = present(made.at(-1));
  const { graph, observer, timeout } = subject;
  const last = edge.from === graph.root ? "`start`" : sanitize(edge.call.text);
  const call =
    failure.during === "observe" ? `After ${last}, \`observe\`` : failure.during === "stop" ? "`stop`" : last;
  const chosen = edge.from === graph.root ? graph.choices(edge).filter(({ name }) => read.has(name)) : [];
  const given = chosen.length > 0 ? [`\`start\` has read ${formatBindings(chosen)}.`] : [];
  switch (failure.kind) {
    case "mismatch": {
      const states = outcomes.map(({ to }) => to.state);
      return [...given, ...formatDifferences(states, failure.observed, observer, "observed")];
    }
    case "error": {
      const thrown = attempt(() => String(failure.error)) ?? "an object";
      return [...given, ...`${call} threw ${thrown}`.split("\n").map(sanitize)];
    }
    case "timeout": {
      const hint = failure.isBusy ? "It was still computing." : "Its promise was still pending.";
      return [...given, `${call} did not return within ${groupDigits(timeout)} ms, the option \`timeout\`. ${hint}`];
    }
  }
}
