import { formatOneLine } from "../../check/report/explain-violation.js";
import { formatReturn } from "../../check/report/rising-loop.js";
import { present } from "../../core/base/present.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import type { CheckResult, Trace, TraceStep } from "../../core/contracts/result.js";
import { groupDigits, pluralize } from "../../core/report/phrases.js";
import { hasForm, isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { isSparseMap } from "../../core/report/sparse-maps.js";
import { formatChoices, formatStep } from "../../core/report/step.js";
import { formatBrief, formatDatum } from "../../core/report/values.js";
import { formatFailure } from "./failure.js";
import type { Indistinguishable, IndistinguishableOptions, ViewChange } from "./indistinguishable.js";
import type { Replay } from "./replay.js";
import { differencesOf, isSameValue, namedParts, type ValueDifference } from "./state-differences.js";
import { formatBranch, phrasesOf, sentenceOf } from "./step-sentence.js";
import type { Stepper } from "./stepper.js";

/* Arranges two runs in rows, for the terminal and the page. A step has the number of the state that it leads to. */

/** A trace, and the model that it is of. */
export interface FirstRun extends Pick<CheckResult, "model" | "constants"> {
  readonly trace: Trace;
  /** The claim that it violates. */
  readonly claim?: string | undefined;
  /** The step out of its last state that ends in an error. */
  readonly failingStep?: TraceStep | undefined;
  /** The claim, constraint or `done when` that has an error in its last state: `invariant Safe`. */
  readonly errorIn?: string | undefined;
}

export interface RunCell {
  /** The index of its state in the run; undefined for a step that is not taken. */
  readonly state: number | undefined;
  readonly text: string;
  readonly changes: readonly string[];
  /** How it differs from the step beside it, or why it is not taken. */
  readonly notes: readonly string[];
  readonly mark?: "stop" | "violation" | undefined;
}

export interface RunRow {
  readonly cells: readonly [RunCell | undefined, RunCell | undefined];
  /** What the observer sees after this row, if that has changed: `heard[Romanos] = attack`. */
  readonly view?: string | undefined;
  /** True in the first row whose states differ. */
  readonly isFirstDifference?: boolean | undefined;
}

export interface RunTitle {
  /** `model three` */
  readonly name: string;
  /** The constants in which the models differ: `N = 2`. */
  readonly constants: string;
}

export interface TwoRuns {
  readonly titles: readonly [RunTitle, RunTitle];
  readonly rows: readonly RunRow[];
  /** The expression of the view; undefined in a replay. */
  readonly view?: string | undefined;
  /** Sentences, with code in backquotes. */
  readonly headline: string;
  readonly details: readonly string[];
  readonly tone: "good" | "bad" | "caution" | "strong";
}

const MAX_VALUE_LENGTH = 60;
const MAX_LISTED = 5;

export function describeReplay(first: FirstRun, stepper: Stepper, replay: Replay): TwoRuns {
  const { start, pairs, stop, claim, difference } = replay;
  const second = stepper.trace(
    start,
    pairs.flatMap(({ step }) => step ?? []),
  );
  const mark = (cell: RunCell, note: string | undefined, state: number | undefined): RunCell =>
    note === undefined || cell.state !== state ? cell : { ...cell, mark: "violation", notes: [...cell.notes, note] };
  const violationOf = (name: string | undefined) => formatFailure({ violated: name && sanitize(name) });
  const failure = first.errorIn ? `error in ${sanitize(first.errorIn)}` : violationOf(first.claim);
  const left = (at: number) =>
    mark(firstCell(first, at), failure, first.trace.states.length - (first.trace.loop?.back ? 0 : 1));
  const right = (cell: RunCell): RunCell => {
    if (claim?.status === "error") return mark(cell, `error in ${formatSubject(claim.name)}`, claim.state);
    return claim?.status === "violated" ? mark(cell, violationOf(claim.name), claim.state) : cell;
  };
  const [one, other] = startCells(first.trace, second);
  const startNotes = replay.startNote === undefined ? [] : [replay.startNote];
  const rows: RunRow[] = [
    {
      cells: [{ ...left(0), changes: one.changes }, right({ ...other, notes: startNotes })],
      isFirstDifference: difference?.original === 0,
    },
  ];
  let state = 0;
  for (const { original, step, notes } of pairs) {
    const cell = step === undefined ? { state: undefined, text: "no step", changes: [] } : stepCell(second, ++state);
    const isFirstDifference = original !== undefined && original === difference?.original;
    rows.push({
      cells: [original === undefined ? undefined : left(original), right({ ...cell, notes })],
      isFirstDifference,
    });
  }
  const done = pairs.reduce((last, { original = 0 }) => Math.max(last, original), 0);
  if (stop !== undefined) {
    const cell: RunCell = {
      state: undefined,
      text: STOPS[stop.kind].cell,
      changes: [],
      notes: stop.reasons,
      mark: "stop",
    };
    rows.push({ cells: [stop.original > done ? left(stop.original) : undefined, cell] });
    for (let at = done + 2; at < first.trace.states.length; at++) rows.push({ cells: [left(at), undefined] });
  }
  return { titles: titlesOf(first, stepper, "replay"), rows, ...summarizeReplay(first, stepper, replay) };
}

const STOPS = {
  blocked: { cell: "blocked", verb: "is blocked" },
  missing: { cell: "no such step", verb: "does not exist here" },
  ambiguous: { cell: "no clear counterpart", verb: "has no clear counterpart" },
  error: { cell: "error", verb: "ends in an error" },
} as const;

/** Deciding whether a state is a deadlock evaluates `done when`. */
function formatSubject(claim: string): string {
  return claim === "deadlock" ? "`done when`" : sanitize(claim);
}

const LOOPS = {
  plain: { closed: "The loop closes again.", open: "The loop does not close." },
  rising: { closed: "The loop can repeat for ever again.", open: "The loop is not shown to repeat for ever." },
};

function summarizeReplay(
  first: FirstRun,
  stepper: Stepper,
  replay: Replay,
): Pick<TwoRuns, "headline" | "details" | "tone"> {
  const { stop, pairs, startNote, difference, isLoopClosed } = replay;
  const name = (at: number): string => `Step ${groupDigits(at)}, \`${formatStep(present(recordedStep(first, at)))}\`,`;
  const noted = pairs.filter(({ notes }) => notes.length > 0).length;
  const turned = pairs.findIndex(({ turn }) => turn !== undefined);
  const headline: string[] = [];
  const details: string[] = [];
  if (stop !== undefined) {
    headline.push(`${name(stop.original)} ${STOPS[stop.kind].verb}.`);
    details.push(...stop.reasons.map((reason) => `Why: ${reason}`));
    const { start, steps } = replay;
    const others = stop.instead.map((other, at) => {
      const isListed = at < MAX_LISTED && other.state !== undefined;
      return formatBranch(
        other.step,
        isListed ? phrasesOf(stepper.trace(start, [...steps, other]), steps.length + 1) : [],
      );
    });
    details.push(...abridge(others).map((each) => `Enabled instead: ${each}.`));
    if (turned >= 0) details.push(`Before that, ${pairs[turned]?.turn}`);
  } else if (turned >= 0) {
    headline.push("The schedule replays, but a process takes another branch.");
    details.push(`Why: ${pairs[turned]?.turn}`);
  } else {
    headline.push(noted === 0 ? "All steps replay." : "The schedule replays, with changes.");
  }
  const verdict =
    formatVerdict(first, replay) ?? (first.failingStep && !stop ? "The error does not occur." : undefined);
  if (verdict !== undefined) headline.push(verdict);
  if (startNote !== undefined) details.push(`State 0 is ${startNote}.`);
  if (noted > 0)
    details.push(
      `${pluralize(noted, "step")} ${noted === 1 ? "is" : "are"} not the same in both runs, and marked with \`!\`.`,
    );
  if (difference !== undefined) {
    const state = groupDigits(difference.original);
    details.push(`The states first differ in state ${state}: ${formatDifferences(difference.values)}.`);
  }
  if (isLoopClosed !== undefined && first.trace.loop?.back !== undefined)
    details.push(LOOPS[first.trace.loop.rising ? "rising" : "plain"][isLoopClosed ? "closed" : "open"]);
  return { headline: headline.join(" "), details, tone: toneOf(first, replay) };
}

function toneOf(first: FirstRun, { stop, claim }: Replay): TwoRuns["tone"] {
  if (claim?.status === "violated" || claim?.status === "error" || stop?.kind === "error") return "bad";
  if (claim?.status === "ruled out") return "good";
  if (stop === undefined ? claim?.status === "undecided" : stop.kind !== "blocked") return "caution";
  return claim === undefined && first.failingStep === undefined ? "strong" : "good";
}

function formatVerdict({ errorIn }: FirstRun, { claim, stop }: Replay): string | undefined {
  if (claim === undefined) return undefined;
  const name = sanitize(claim.name);
  if (claim.status === "violated") {
    const state = groupDigits(claim.state);
    return name === "deadlock"
      ? `State ${state} is still a deadlock.`
      : `${name} is still violated, in state ${state}.`;
  }
  if (claim.status === "error") {
    const state = groupDigits(claim.state);
    return `${formatSubject(claim.name)} has an error in state ${state}: ${sanitize(claim.fault.message)}.`;
  }
  if (claim.status === "ruled out") return `${name} rules out state 0, so this is no counterexample to induction.`;
  if (stop !== undefined) return undefined;
  if (claim.status === "undecided" && errorIn !== undefined)
    return `Only a check can decide whether ${sanitize(errorIn)} still has an error.`;
  if (claim.status === "undecided") return `Only a check can decide ${name}.`;
  return name === "deadlock" ? "This run does not end in a deadlock." : `This run does not violate ${name}.`;
}

function formatDifferences(values: readonly ValueDifference[]): string {
  const brief = (value: ValueDifference["first"]) => formatBrief(value, MAX_VALUE_LENGTH);
  return abridge(
    values.map(({ path, first, second }) => `\`${path}\` is ${brief(second)} instead of ${brief(first)}`),
  ).join(", ");
}

function abridge(items: readonly string[]): readonly string[] {
  return items.length <= MAX_LISTED
    ? items
    : [...items.slice(0, MAX_LISTED), `${groupDigits(items.length - MAX_LISTED)} more`];
}

/** Aligns the runs at the steps that change the view. If no run was found, the second column is empty. */
export function describeIndistinguishable(
  first: FirstRun,
  stepper: Stepper,
  result: Extract<Indistinguishable, { views: unknown }>,
  question: Pick<IndistinguishableOptions, "view" | "condition">,
): TwoRuns {
  const [view, condition] = [formatOneLine(question.view), formatOneLine(question.condition)];
  const second = result.kind === "found" ? stepper.trace(result.start, result.steps) : undefined;
  const changes = result.kind === "found" ? result.changes : [];
  const starts = startCells(first.trace, second ?? first.trace);
  const cellsFrom = (trace: Trace | undefined, from = 0, to = trace?.states.length ?? 0, side = 0): RunCell[] =>
    Array.from({ length: to - from }, (_, at) =>
      from + at === 0 ? present(starts[side]) : sentenceCell(present(trace), from + at),
    );
  const rows = result.views.flatMap((change, at): RunRow[] => {
    const one = cellsFrom(first.trace, change.state, result.views[at + 1]?.state);
    const other = cellsFrom(second, changes[at], changes[at + 1], 1);
    return Array.from({ length: Math.max(one.length, other.length) }, (_, row) => ({
      cells: [one[row], other[row]],
      view: row === 0 ? formatView(view, change, result.views[at - 1]) : undefined,
    }));
  });
  const where = stepper.about.model === undefined ? "this spec" : `model ${sanitize(stepper.about.model)}`;
  return {
    titles: titlesOf(first, stepper, "another run"),
    rows,
    view,
    ...summarizeSearch(result, view, condition, where),
  };
}

function summarizeSearch(
  result: Extract<Indistinguishable, { views: unknown }>,
  view: string,
  condition: string,
  where: string,
): Pick<TwoRuns, "headline" | "details" | "tone"> {
  const ending = condition === "true" ? "" : `, and ends with \`${condition}\` true`;
  if (result.kind === "found")
    return {
      headline: `Found: the second run has the same views${ending}.`,
      details: [`An observer whose view is \`${view}\` cannot tell the two runs apart.`],
      tone: "strong",
    };
  const searched = pluralize(result.states, "state");
  if (result.kind === "undecided") {
    const reasons = {
      limit: `The search reached its limit after ${searched}.`,
      aborted: `The search was stopped after ${searched}.`,
      constraint: "There is none within the constraints, but runs with these views continue outside them.",
      error: `A step, the view or the condition has an error in some runs: ${sanitize(result.fault?.message ?? "")}.`,
    };
    return {
      headline: "Undecided: no such run was found, but there may be one.",
      details: [reasons[result.reason]],
      tone: "caution",
    };
  }
  const complete = `The search was complete: ${searched}.`;
  const unmatched = result.views[result.matched];
  if (unmatched !== undefined)
    return {
      headline: `None: no run of ${where} has these views.`,
      details: [
        `An observer whose view is \`${view}\` can rule it out from state ${groupDigits(unmatched.state)} on.`,
        complete,
      ],
      tone: "good",
    };
  return {
    headline: `None: every run of ${where} with these views ends with \`${condition}\` false.`,
    details: [`In ${where}, an observer whose view is \`${view}\` knows that it is false.`, complete],
    tone: "good",
  };
}

/** Formats a view. Of a function or a record, it shows only the parts that have changed. */
function formatView(view: string, { value }: ViewChange, before: ViewChange | undefined): string {
  const parts = (of: ViewChange["value"]) => new Map([[view, { value: of, isMailbox: false }]]);
  const changed = before === undefined ? [] : differencesOf(parts(before.value), parts(value));
  const isPath = /^[\p{L}_][\p{L}\p{N}_.[\]()]*$/u.test(view);
  const [only, ...others] =
    hasForm(value, "function") && !isSparseMap(value)
      ? new Set(value.function.map(([, each]) => formatDatum(each)))
      : [];
  if (isPath && changed.length === 0 && only !== undefined && others.length === 0) return `${view} = [_: ${only}]`;
  if (!isPath || changed.length === 0) return `${view} = ${formatDatum(value)}`;
  return changed.map(({ path, second }) => `${path} = ${formatDatum(second)}`).join(", ");
}

/** `otherwise` names the second run if the models and their constants are the same. */
function titlesOf(first: FirstRun, { about }: Stepper, otherwise: string): TwoRuns["titles"] {
  const title = (own: Omit<FirstRun, "trace">, other: Omit<FirstRun, "trace">, unnamed: string): RunTitle => {
    const differing = own.constants.filter(({ name, value }) =>
      other.constants.some((each) => each.name === name && !isSameValue(each.value, value)),
    );
    const constants = differing.map(({ name, value }) => `${sanitize(name)} = ${formatBrief(value, MAX_VALUE_LENGTH)}`);
    return {
      name: own.model === undefined ? unnamed : `model ${sanitize(own.model)}`,
      constants: constants.join(", "),
    };
  };
  const [one, other] = [title(first, about, "first run"), title(about, first, "second run")];
  return [one, isSameDatum(one, other) ? { ...other, name: `${other.name}, ${otherwise}` } : other];
}

/** The first states of two runs, each with the values in which they differ. */
function startCells(first: Trace, second: Trace): readonly [RunCell, RunCell] {
  const [one, other] = [first, second].map(({ variables, states }) => namedParts(variables, present(states[0])));
  const differences = differencesOf(present(one), present(other));
  const cell = (side: "first" | "second"): RunCell => ({
    state: 0,
    text: first.arbitrary || first.omitted ? "first state" : "initial state",
    changes: abridge(differences.map((each) => `${each.path} = ${formatBrief(each[side], MAX_VALUE_LENGTH)}`)),
    notes: [],
  });
  return [cell("first"), cell("second")];
}

function recordedStep({ trace, failingStep }: FirstRun, at: number): TraceStep | undefined {
  return at < trace.states.length ? trace.states[at]?.step : (failingStep ?? trace.loop?.back);
}

function firstCell(first: FirstRun, at: number): RunCell {
  const { trace, failingStep } = first;
  if (at === 0) return startCells(trace, trace)[0];
  if (at < trace.states.length) return stepCell(trace, at);
  const text = formatText(present(recordedStep(first, at)));
  if (failingStep !== undefined)
    return { state: at, text, changes: [], notes: ["ends in an error"], mark: "violation" };
  return { state: at, text, changes: [formatReturn(present(trace.loop))], notes: [] };
}

function stepCell(trace: Trace, state: number): RunCell {
  const step = present(trace.states[state]?.step);
  return { state, text: formatText(step), changes: phrasesOf(trace, state), notes: [] };
}

/** A step with a sentence needs no list of its changes. */
function sentenceCell(trace: Trace, state: number): RunCell {
  const cell = stepCell(trace, state);
  return trace.states[state]?.step?.says === undefined ? cell : { ...cell, changes: [] };
}

function formatText(step: TraceStep): string {
  return (step.says && sentenceOf(step)) || formatStep(asLabelStep(step)) + formatChoices(step);
}
