import type { CallBranch } from "../engine/calls.js";
import type { Outline } from "../engine/outline.js";
import { waitsOf } from "../explore/engine-of.js";
import { formatBlocked } from "../report/blocked-steps.js";
import { groupDigits, joinBlocks, pluralize } from "../report/phrases.js";
import { sanitize, truncate } from "../report/printable-text.js";
import { formatStateLines } from "../report/state.js";
import { formatArguments, inLanguage } from "../report/values.js";
import { languageOf } from "../steps/language.js";
import { present } from "../values/value.js";
import { formatDifferences, nearestFirst } from "./differences.js";
import { emptyLog, listSome } from "./errors.js";
import { type Line, LogMatcher, MAX_POSSIBLE_STATES, type MatchOptions, TooManyStates } from "./log-matcher.js";
import { toJson, toMembers } from "./plain-values.js";
import { type LogSource, placeOf, readLog } from "./read-log.js";

export interface LogResult {
  readonly status: "matches" | "fails" | "undecided";
  /** The number of entries that some behaviour matches. */
  readonly matched: number;
  /** The number of states that are possible after them. */
  readonly states: number;
  /** The line at which the log fails or is undecided. In ITF, the index of the state. */
  readonly line?: number;
  /** Steps that the spec allows there, as lines of a log, the nearest first. */
  readonly allowed?: readonly object[];
  readonly report: string;
}

const MAX_ALLOWED = 20;
/** A report looks at this many of the possible states. */
const MAX_EXPLAINED = 1000;

/**
 * Decides whether some behaviour of a model matches a whole log.
 *
 * @throws CallError E0790 to E0792, E0794
 */
export async function checkLog(model: Outline, log: LogSource, options: MatchOptions): Promise<LogResult> {
  const language = languageOf(model);
  const matcher = new LogMatcher(language.engine(model, []), log.name, options);
  const counts = () => ({ matched: matcher.count, states: matcher.states.length });
  let noun = "line";
  for await (const entries of readLog(log)) {
    for (const entry of entries) {
      const line = matcher.parse(entry);
      noun = entry.isItf ? "state" : "line";
      try {
        if (matcher.advance(line)) continue;
      } catch (error) {
        if (!(error instanceof TooManyStates)) throw error;
        const limit = pluralize(options.maxStates ?? MAX_POSSIBLE_STATES, "state");
        const advice = "Log more variables, allow fewer unlogged steps, or raise `--max-states`.";
        const report = `Undecided: more than ${limit} are possible at ${placeOf(entry, log.name)}.\n${advice}\n`;
        return { status: "undecided", ...counts(), line: entry.number, report };
      }
      return {
        status: "fails",
        ...counts(),
        line: entry.number,
        ...inLanguage(language.name, () => explain(matcher, line)),
      };
    }
  }
  if (matcher.count === 0) throw emptyLog(log.name);
  const report = `Matches: ${sanitize(model.name)} allows the whole log, ${pluralize(matcher.count, noun)}.\n`;
  return { status: "matches", ...counts(), report };
}

function callText({ calls: [call] }: CallBranch<unknown>): string {
  return sanitize(present(call).name) + formatArguments(present(call).args.map(({ value }) => value));
}

function explain(matcher: LogMatcher, line: Line): Pick<LogResult, "allowed" | "report"> {
  const { observer, states, options } = matcher;
  const { engine, calls } = observer;
  const { entry, observed, wanted } = line;
  const sources = matcher.sources.slice(0, MAX_EXPLAINED);
  const branches = line.mayStep ? sources.flatMap((state) => calls.branches(state)) : [];
  const steps = branches.filter(({ next }) => next !== undefined);
  const called = new Set(steps.filter((branch) => matcher.isCalled(branch, line)));
  const nearest = nearestFirst([...called], ({ next }) => next, observed, observer);
  const outcomes = [...(line.mayStay ? sources : []), ...nearest.map(({ next }) => next)];
  const faults = branches.filter((branch) => branch.fault !== undefined && matcher.isCalled(branch, line));
  const values = engine.values(states[0]);
  const trace = { variables: engine.variables, states: [{ step: undefined, values, shows: [] }] };

  const whyNot = (): string[] => {
    const isNamed = ({ kind, name, from }: ReturnType<CallBranch<unknown>["describe"]>): boolean =>
      calls.signatures.some(
        (names) =>
          names.some((each) => each.name === wanted?.name) &&
          names.some((each) => each.name === (kind === "label" ? `${name}.${from}` : name)),
      );
    const parameters = calls.signatures.flat().find(({ name }) => name === wanted?.name)?.parameters ?? [];
    const waits = waitsOf(engine, states[0], (step) => {
      const isOther = ([name, value]: Line["args"][number]): boolean => {
        const datum = step.arguments[parameters.findIndex((each) => each.name === name)];
        return step.arguments.length === parameters.length && datum !== undefined && !observer.isSame(datum, value);
      };
      return isNamed(step) && !line.args.some(isOther);
    });
    return ["The spec does not allow this step there.", ...formatBlocked(waits).map((text) => `  ${text}`)];
  };
  const sorted = nearestFirst(outcomes, (state) => state, observed, observer);
  const repeats = wanted === undefined && line.args.length === 0 && sources.some((s) => observer.agrees(s, observed));
  const kind = matcher.count === 0 ? "initial state" : "state before it";
  const report = joinBlocks([
    [`Fails: ${sanitize(engine.model.name)} does not allow ${placeOf(entry, matcher.name)}:`],
    [`  ${truncate(sanitize(entry.text()), 400)}`],
    [
      states.length === 1 ? `The ${kind}:` : `A possible ${kind}, one of ${groupDigits(states.length)}:`,
      ...formatStateLines(trace, values).map(({ text }) => `  ${text}`),
    ],
    outcomes.length > 0
      ? ["The state after it differs:", ...formatDifferences(sorted, observed, observer, "logged")]
      : faults.length > 0
        ? []
        : whyNot(),
    faults.slice(0, 1).map((each) => `${callText(each)} ends in an error: ${sanitize(present(each.fault).message)}`),
    line.mayStep
      ? [
          `Enabled there${options.unlogged ? ", or after unlogged steps" : ""}: ` +
            `${listSome([...new Set(steps.map(callText))]) || "no step"}.`,
        ]
      : [],
    repeats ? ["The line repeats the state. `--stuttering` allows that."] : [],
  ]);

  const stateOf = (state: unknown) =>
    toMembers(engine.variables.map(({ name }, slot) => ({ name, value: calls.value(state, slot) })));
  const allowed = [
    ...(line.mayStep ? [] : sorted.slice(0, MAX_ALLOWED).map((state) => ({ state: stateOf(state) }))),
    ...[...nearest, ...steps.filter((branch) => !called.has(branch))].slice(0, MAX_ALLOWED).map((branch) => {
      const { name, args } = present(branch.calls[0]);
      return { action: name, args: toMembers(args), state: stateOf(branch.next) };
    }),
  ];
  return { allowed: toJson(allowed) as object[], report };
}
