import { formatBlockedLines } from "../../check/report/blocked-steps.js";
import { fillLines, fits, REPORT_WIDTH, wrapWords } from "../../check/report/fill-lines.js";
import { formatShowLines } from "../../check/report/show-lines.js";
import { present } from "../../core/base/present.js";
import { isInside, type Span } from "../../core/base/source.js";
import { isOfMemory } from "../../core/contracts/memory/buffers.js";
import type { ProcessOutline } from "../../core/contracts/outline.js";
import { groupDigits, pluralize } from "../../core/report/phrases.js";
import { hasForm, isSameDatum } from "../../core/report/plain-data.js";
import { padToWidth, sanitize, widthOf } from "../../core/report/printable-text.js";
import { formatFixedLines, partsOf } from "../../core/report/state.js";
import type { Style } from "../../core/report/style.js";
import { actionsOf } from "./engine-of.js";
import type { Ending, Stepper, StepperState, StepperStep } from "./stepper.js";

/* Formats a position of a walk: the state, the enabled steps, and the blocked steps. */

/** A state of a walk, and the step that led to it. */
export interface Visit {
  readonly state: StepperState;
  readonly step: StepperStep | undefined;
}

/** Omits a step that ends in an error. */
export function visitsOf(steps: readonly StepperStep[]): Visit[] {
  return steps.flatMap((step) => (step.state === undefined ? [] : [{ state: step.state, step }]));
}

/** More choices than these are listed only on request. */
const MAX_CHOICES = 30;
/** Changes are aligned after descriptions of up to this width. */
const MAX_ALIGNED_WIDTH = 48;
/** Further lines about the changes of a step are shown only on request. */
const MAX_EFFECT_LINES = 2;

/** Describes the state with a number, counted from 0. Lines that differ from the state before are marked. */
export function formatVisitLines(
  stepper: Stepper,
  number: number,
  { state, step }: Visit,
  before: Visit | undefined,
  style: Style,
): string[] {
  const name = `State ${groupDigits(number)}`;
  const width = REPORT_WIDTH - `${name}, after `.length;
  const [first, ...rest] = step === undefined ? [] : wrapWords(step.description, width).map(style.place);
  const title = first === undefined ? "the initial state" : `after ${first}`;
  const isBrief = stepper.about.language !== "tla";
  const fixed = formatFixedLines(stepper.trace(state, []), state.values, before?.state.values, isBrief);
  const lines = fixed.map(({ text, changed }) => (changed ? style.changed(`  * ${text}`) : `    ${text}`));
  const shows = formatShowLines(undefined, { step: undefined, ...state }, style);
  return [
    "",
    `${style.strong(name)}, ${title}`,
    ...rest.map((line) => " ".repeat(REPORT_WIDTH - width) + line),
    ...lines,
    ...shows.map((line) => `    ${line}`),
  ];
}

/** Lists the enabled steps with their numbers, then the blocked steps and remarks on the state. */
export function formatChoiceLines(
  stepper: Stepper,
  state: StepperState,
  steps: readonly StepperStep[],
  style: Style,
  isUnabridged = false,
): string[] {
  const shown = isUnabridged ? steps : steps.slice(0, MAX_CHOICES);
  const digits = String(shown.length).length;
  const widths = shown.map(({ description }) => widthOf(description)).filter((each) => each <= MAX_ALIGNED_WIDTH);
  const column = Math.max(0, ...widths);
  const violated = stepper.claims(state).flatMap(({ name, value }) => (value === false ? name : []));
  const lines = shown.flatMap((step, at) => {
    const number = `  ${style.strong(String(at + 1).padStart(digits))}  `;
    const effects = effectsOf(step, state);
    const violations = violationsOf(step, violated, style);
    const outcome = effects.length === 0 ? violations : [style.faint(effects.join(", ")), ...violations];
    const line = `${number}${padToWidth(step.description, column)}   ${outcome.join("  ")}`.trimEnd();
    if (fits(line, REPORT_WIDTH)) return [line];
    const indent = " ".repeat(digits + 6);
    const width = REPORT_WIDTH - indent.length;
    const [first, ...rest] = wrapWords(step.description, width);
    const changes = formatEffectLines(effects, width, isUnabridged).map(style.faint);
    const end = fillLines([...changes.slice(-1), ...violations], "  ", width);
    return [number + first, ...[...rest, ...changes.slice(0, -1), ...end].map((each) => indent + each)];
  });
  const omitted = steps.length - shown.length;
  return [
    ...(lines.length === 0 ? [] : ["", ...lines]),
    ...(omitted === 0 ? [] : [style.faint(`  and ${pluralize(omitted, "more step")}: \`steps\` lists them all`)]),
    ...formatRemarkLines(stepper, state, steps, style),
  ];
}

function formatEffectLines(effects: readonly string[], width: number, isUnabridged: boolean): string[] {
  const room = width - " …".length;
  const lines = fillLines(effects, ", ", room).flatMap((line) => wrapWords(line, room));
  if (isUnabridged || lines.length <= MAX_EFFECT_LINES) return lines;
  return [...lines.slice(0, MAX_EFFECT_LINES - 1), `${lines[MAX_EFFECT_LINES - 1]} …`];
}

/** Returns the changes of a step, unless its sentence names them, as that of a flush does. */
export function changesOf({ step, changes }: StepperStep): readonly string[] {
  return isOfMemory(step) ? [] : changes;
}

function effectsOf(step: StepperStep, before: StepperState): readonly string[] {
  return isSameDatum(step.state?.values, before.values) ? ["nothing changes"] : changesOf(step);
}

/** `violated`: the claims that are false before the step. */
function violationsOf({ breaks, fault }: StepperStep, violated: readonly string[], style: Style): readonly string[] {
  if (fault !== undefined) return [style.bad(`✗ error: ${sanitize(fault.message)}`)];
  const broken = breaks.filter((name) => !violated.includes(name));
  return broken.length === 0 ? [] : [style.bad(`✗ breaks ${broken.map(sanitize).join(", ")}`)];
}

function formatRemarkLines(
  stepper: Stepper,
  state: StepperState,
  steps: readonly StepperStep[],
  style: Style,
): readonly string[] {
  const blocked = stepper
    .blocked(state)
    .filter(({ kind, process }) => kind === "label" || process || steps.length === 0);
  const waiting =
    blocked.length === 0 ? [] : ["", style.strong("Blocked"), ...formatBlockedLines(blocked, style).map(outdent)];
  const remarks = [...formatEnding(stepper.ending(state), steps, style), ...formatClaims(stepper, state, style)];
  return [...waiting, ...(remarks.length === 0 ? [] : ["", ...remarks])];
}

function outdent(line: string): string {
  return line.slice(3);
}

function formatEnding(ending: Ending | undefined, steps: readonly StepperStep[], style: Style): readonly string[] {
  if (ending === undefined) return [];
  const step = steps.length === 0 ? "step" : "step but a crash";
  if (ending === "done") return [`No ${step} is enabled, and the run may end here.`];
  if (ending === "deadlock") return [style.bad(`✗ Deadlock: no ${step} is enabled, and the run may not end here.`)];
  if ("fault" in ending)
    return [
      style.bad(`✗ No ${step} is enabled, and \`done when\` has no value here: ${sanitize(ending.fault.message)}`),
    ];
  return [style.caution(`The constraint ${sanitize(ending.outside)} is false here: a check takes no step from here.`)];
}

function formatClaims(stepper: Stepper, state: StepperState, style: Style): readonly string[] {
  return stepper.claims(state).flatMap(({ name, kind, value, fault }) => {
    if (fault !== undefined) return [style.bad(`✗ ${sanitize(name)} has no value here: ${sanitize(fault.message)}`)];
    if (kind === "reachable") return value ? [style.good(`✓ ${sanitize(name)} is reached`)] : [];
    return value ? [] : [style.bad(`✗ ${sanitize(name)} is false here`) + style.faint(" (`why` explains it)")];
  });
}

/** Lists initial states by the values that distinguish them. */
export function formatInitialLines(
  stepper: Stepper,
  states: readonly StepperState[],
  style: Style,
  isUnabridged = false,
): string[] {
  const lines = states.map((state) => stepper.describe(state).map(({ text }) => text));
  const common = new Set(lines[0]?.filter((line) => lines.every((each) => each.includes(line))));
  const shown = isUnabridged ? lines : lines.slice(0, MAX_CHOICES);
  const digits = String(shown.length).length;
  const choices = shown.map((each, at) => {
    const own = each.filter((line) => !common.has(line)).join(", ");
    return `  ${style.strong(String(at + 1).padStart(digits))}  ${own}`;
  });
  const omitted = states.length - shown.length;
  return [
    "",
    `${style.strong(pluralize(states.length, "initial state"))}: choose one by its number`,
    ...[...common].map((line) => `    ${line}`),
    "",
    ...choices,
    ...(omitted === 0 ? [] : [style.faint(`  and ${groupDigits(omitted)} more: \`steps\` lists them all`)]),
  ];
}

/** Shows the text of all processes, procedures and actions, with each process beside the line where it is. */
export function formatCodeLines(stepper: Stepper, state: StepperState | undefined, style: Style): string[] {
  const { source, processes = [] } = stepper.model;
  const positions = state === undefined ? [] : processPositions(stepper, state);
  const calls = processes.flatMap(({ labels }) => labels).flatMap(({ copyOf }) => copyOf?.calls ?? []);
  const procedures = new Set(calls.map(({ declaration }) => declaration));
  const steppers = [...processes, ...actionsOf(stepper.model)].map(({ span }) => span);
  const marks = positions.flatMap(({ process, label }) => [
    { name: process, span: label.span },
    ...(label.copyOf?.calls ?? []).map(({ span }) => ({ name: `${process} in this call`, span })),
  ]);
  const spans = [...steppers, ...procedures]
    .map((span) => source.origin(span))
    .sort((one, other) => one.start - other.start);
  // Several actions of TLA+ can have one definition.
  const outermost = spans.filter((span, at) => !spans.slice(0, at).some((other) => isInside(span, other)));
  return outermost.flatMap((span) => ["", ...textOf(span)]);

  function textOf({ start, end }: Span): string[] {
    const [first, last] = [source.position(start).line, source.position(Math.max(start, end - 1)).line];
    const file = source.fileAt(start).source;
    const digits = String(file.lineCount).length;
    return Array.from({ length: last - first + 1 }, (_, at) => {
      const number = first + at;
      const here = marks.filter(
        ({ span }) => source.fileAt(span.start).source === file && source.lineOf(span.start) === number,
      );
      const text = `${style.faint(String(number).padStart(digits))}  ${sanitize(file.line(number))}`;
      return here.length === 0 ? text : `${text}   ${style.strong(`← ${here.map(({ name }) => name).join(", ")}`)}`;
    });
  }
}

/** Returns the label at which each process is. A process at `done` has none. */
export function processPositions(
  stepper: Stepper,
  state: StepperState,
): readonly { process: string; label: ProcessOutline["labels"][number] }[] {
  const trace = stepper.trace(state, []);
  return (stepper.model.processes ?? []).flatMap(({ pc, labels }) =>
    partsOf(present(trace.variables[pc]), state.values[pc] ?? null, trace).flatMap(({ path, value }) => {
      const label = labels.slice(0, -1).find(({ name }) => hasForm(value, "variant") && name === value.variant);
      return label === undefined ? [] : [{ process: path, label }];
    }),
  );
}
