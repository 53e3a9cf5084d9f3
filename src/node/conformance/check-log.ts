import { formatBlocked } from "../../check/report/blocked-steps.js";
import { present } from "../../core/base/present.js";
import type { CallBranch, WantedCall } from "../../core/contracts/calls.js";
import type { Outline } from "../../core/contracts/outline.js";
import { groupDigits, joinBlocks, pluralize } from "../../core/report/phrases.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { formatStateLines } from "../../core/report/state.js";
import { formatArguments, inLanguage } from "../../core/report/values.js";
import { languageOf } from "../../speed/language.js";
import { TooManyStates } from "../../speed/search/possible-states.js";
import { formatDifferences, nearestFirst } from "./differences.js";
import { emptyLog, listSome } from "./errors.js";
import { type Line, LogMatcher, MAX_POSSIBLE_STATES, type MatchOptions } from "./log-matcher.js";
import { toJson, toMembers } from "./plain-values.js";
import { type LogSource, placeOf, readLog } from "./read-log.js";
import { namedValues } from "./shown-values.js";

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
/** A report looks at this many of the possible states, and of the branches of an action. */
const MAX_EXPLAINED = 1000;
const MAX_BRANCHES = 10_000;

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
        const limit = groupDigits(options.maxStates ?? MAX_POSSIBLE_STATES);
        const advice = "Log more variables, allow fewer unlogged steps, or raise `--max-states`.";
        const report = `Undecided: at ${placeOf(entry, log.name)}, the possible states exceed ${limit}.\n${advice}\n`;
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
  const branchesOf = (call?: WantedCall): readonly CallBranch<unknown>[] => {
    const most = Math.ceil(MAX_BRANCHES / sources.length);
    return line.mayStep ? sources.flatMap((state) => calls.branches(state, call, most)) : [];
  };
  const steps = branchesOf().filter(({ next }) => next !== undefined);
  const branches = branchesOf(wanted).filter((branch) => matcher.isCalled(branch, line));
  const called = branches.filter(({ next }) => next !== undefined);
  const nearest = nearestFirst(called, ({ next }) => next, observed, observer);
  const outcomes = [...(line.mayStay ? sources : []), ...nearest.map(({ next }) => next)];
  const faults = branches.filter((branch) => branch.fault !== undefined);
  const values = engine.values(states[0]);
  const trace = { variables: engine.variables, states: [{ step: undefined, values, shows: [] }] };

  const whyNot = (): string[] => {
    const waits = wanted === undefined ? [] : calls.waits(states[0], wanted);
    return ["The spec does not allow this step there.", ...formatBlocked(waits).map((text) => `  ${text}`)];
  };
  const sorted = nearestFirst(outcomes, (state) => state, observed, observer);
  const isState = wanted === undefined && line.args.length === 0 && observed.length > 0;
  const repeats = isState && sources.some((s) => observer.agrees(s, observed));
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

  const stateOf = (state: unknown) => toMembers(namedValues(engine, calls, state));
  const allowed = new Map<string, object>();
  const add = (step: object): void => void allowed.set(JSON.stringify(toJson(step)), toJson(step) as object);
  for (const state of line.mayStep ? [] : sorted.slice(0, MAX_ALLOWED)) add({ state: stateOf(state) });
  for (const branch of [...nearest, ...steps]) {
    const { name, args } = present(branch.calls[0]);
    if (allowed.size < MAX_ALLOWED) add({ action: name, args: toMembers(args), state: stateOf(branch.next) });
  }
  return { allowed: [...allowed.values()], report };
}
