import { asLabelStep } from "../../core/contracts/label-step.js";
import type { Avoidable, Choices, ClaimResult, OtherChoice, Trace } from "../../core/contracts/result.js";
import { groupDigits, joinWords, pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { describeChanges } from "../../core/report/state-changes.js";
import {
  formatCalls,
  formatChoices,
  formatMessages,
  formatSentenceFirst,
  formatStep,
  formatUnsaidAccesses,
} from "../../core/report/step.js";
import type { Style } from "../../core/report/style.js";
import { formatArguments } from "../../core/report/values.js";
import { MAX_STATES } from "../point-of-no-return.js";
import { formatClaimName } from "./claims.js";

/* The other steps that were enabled along a trace, and the point of no return: `check --why`. */

/** If a state has more alternatives than this, they are grouped by name. */
const MAX_LINES = 5;
/** If more steps have the same name, they are not listed individually. */
const MAX_NAMED = 4;

/** Lists the other steps that were enabled in a state, and whether the failure could be avoided after them. */
export function formatAlternativeLines(
  choices: Choices,
  trace: Trace,
  at: number,
  style: Style,
  isFull = false,
): string[] {
  const { others = [], untold = 0 } = choices.states[at] ?? {};
  const sorted = ORDER.flatMap((avoidable) => others.filter((other) => other.avoidable === avoidable));
  const texts = formatOthers(sorted, trace, at);
  const lines = isFull || texts.length <= MAX_LINES ? texts : formatGroups(sorted, trace, at);
  const formatted = lines.map(
    ({ avoidable, text }) => `${style.faint("instead")} ${formatMark(avoidable, style)} ${style.faint(text)}`,
  );
  return untold === 0 ? formatted : [...formatted, style.faint(`instead ? ${pluralize(untold, "more step")}`)];
}

const ORDER: readonly Avoidable[] = ["yes", "open", "unknown", "no"];

interface Line {
  readonly avoidable: Avoidable;
  readonly text: string;
}

/** Returns one line for each step. Steps with the same text and mark share one. */
function formatOthers(others: readonly OtherChoice[], trace: Trace, at: number): Line[] {
  const lines = others.map((other): Line => {
    const details = [...formatUnsaidAccesses(other.step), ...formatCalls(other.step), ...effectsOf(other, trace, at)];
    const text = [formatChoice(other, others), ...details].join("; ");
    return { avoidable: other.avoidable, text };
  });
  return [...groupBy(lines, ({ avoidable, text }) => `${avoidable} ${text}`).values()].map(([first]) => first);
}

/** A step with a sentence shows its choices only if the sentence is not unique. */
function formatChoice({ step }: OtherChoice, all: readonly OtherChoice[]): string {
  const isUnique = all.filter((other) => formatSentenceFirst(other.step) === formatSentenceFirst(step)).length < 2;
  return formatSentenceFirst(step, step.says !== undefined && isUnique ? "" : formatChoices(step));
}

/** Returns the effects of a step whose name does not determine them. */
function effectsOf({ step, values }: OtherChoice, trace: Trace, at: number): string[] {
  const before = trace.states[at];
  if (values === undefined || before === undefined) return [];
  const changed = describeChanges(trace, before, { values, step });
  return [...formatMessages(step), ...changed];
}

/** Returns one line for each name of a step: `Put(1) or Put(2)`, `6 steps of Sub(1) and Sub(2)`, `7 steps of Send`. */
function formatGroups(others: readonly OtherChoice[], trace: Trace, at: number): Line[] {
  const groups = groupBy(others, ({ avoidable, step }) => `${avoidable} ${step.name}`);
  return [...groups.values()].flatMap((group): Line[] => {
    const [first] = group;
    const lines = formatOthers(group, trace, at);
    if (lines.length === 1) return lines;
    return [{ avoidable: first.avoidable, text: formatGroup(first.step.name, group, lines.length) }];
  });
}

/** `count`: the number of steps with different texts. */
function formatGroup(name: string, group: readonly OtherChoice[], count: number): string {
  const steps = group.map(({ step }) => asLabelStep(step));
  const each = new Set(steps.map((step) => formatStep(step) + formatChoices(step)));
  if (each.size === count && each.size <= MAX_NAMED) return joinWords([...each], "or");
  const actors = new Set(steps.map((step) => sanitize(step.name) + formatArguments(step.arguments)));
  return `${count} steps of ${actors.size <= MAX_NAMED ? joinWords([...actors]) : sanitize(name)}`;
}

function formatMark(avoidable: Avoidable, style: Style): string {
  return { yes: style.good("✓"), open: style.caution("✓"), no: style.bad("✗"), unknown: style.caution("?") }[avoidable];
}

/** The wording for one kind of failure. */
export interface AvoidanceText {
  /** From the point of no return: `a deadlock could still be avoided`. */
  readonly avoidable: string;
  /** The step that makes it fail: `leads to it`. */
  readonly byStep: string;
  /** After the point of no return: `a deadlock is unavoidable`. */
  readonly always: string;
}

export function describeAvoided(event: string, byStep = "leads to it"): AvoidanceText {
  return { avoidable: `${event} could still be avoided`, byStep, always: `${event} is unavoidable` };
}

/** Qualifies "can be avoided" if the runs that avoid the failure leave a constraint. */
export function formatCaveat(isOpen: boolean): string {
  return isOpen ? ", as far as the constraints show" : "";
}

export function describeAvoidance(claim: ClaimResult): AvoidanceText {
  const name = formatClaimName(claim);
  if (claim.kind === "deadlock") return describeAvoided("a deadlock");
  return {
    avoidable: `${name} could still hold for ever`,
    byStep: "breaks it",
    always: `a violation of ${name} is unavoidable`,
  };
}

/** Reports the point of no return. `states`: the number of states in the trace. */
export function formatNoReturnLines(choices: Choices, states: number, avoided: AvoidanceText, style: Style): string[] {
  const { pointOfNoReturn: last } = choices;
  const title = style.strong("Last chance:");
  if (last !== undefined)
    return [`${title} ${formatPoint(choices, last, states, avoided)}`, ...formatLegend(choices, style)];
  if (choices.initial === undefined)
    return [`${title} not known; the search for it ended after at most ${groupDigits(MAX_STATES)} states.`];
  const at = choices.states.length === 0 ? "the initial state already fails" : `from state 0 on, ${avoided.always}`;
  return [`${title} none; ${at}.`, ...formatInitialStateLines(choices.initial)];
}

function formatPoint({ states: all }: Choices, last: number, states: number, avoided: AvoidanceText): string {
  const caveat = formatCaveat(all[last]?.avoidable === "open");
  const then = last + 2 >= states ? `the next step ${avoided.byStep}` : `from state ${last + 1} on, ${avoided.always}`;
  return `state ${last}. From there, ${avoided.avoidable}${caveat}; ${then}.`;
}

function formatInitialStateLines({ states, avoidable, open, unknown = 0 }: NonNullable<Choices["initial"]>): string[] {
  if (states < 2) return [];
  const surely = avoidable === 0 ? "none" : groupDigits(avoidable);
  const perhaps = open === 0 ? "" : `, and from ${groupDigits(open)} more as far as the constraints show`;
  const among = unknown === 0 ? `the ${groupDigits(states)}` : groupDigits(states - unknown);
  const rest = unknown === 0 ? "" : `; for ${groupDigits(unknown)} more it is not known`;
  return [`     From ${surely} of ${among} initial states, it can be avoided${perhaps}${rest}.`];
}

function formatLegend({ states }: Choices, style: Style): string[] {
  const others = states.flatMap((state) => state.others);
  const is = (...among: readonly Avoidable[]): boolean => others.some(({ avoidable }) => among.includes(avoidable));
  const caveat = formatCaveat(is("open"));
  const parts = [
    ...(is("yes", "open") ? [`instead ✓: after that step, the failure could still be avoided${caveat}`] : []),
    ...(is("no") ? ["instead ✗: after that step, the failure could not be avoided"] : []),
    ...(is("unknown") ? ["instead ?: not known"] : []),
  ];
  return parts.length === 0 ? [] : [style.faint(`     ${parts.join("; ")}.`)];
}
