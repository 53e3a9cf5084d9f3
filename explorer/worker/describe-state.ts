import type { ClaimValue, Ending, StepperState, StepperStep } from "everystep";
import { type BlockedGroup, groupBlocked } from "../../src/check/report/blocked-steps.js";
import { formatOneLine } from "../../src/check/report/explain-violation.js";
import type { SourceFile } from "../../src/core/base/source.js";
import { isOfMemory } from "../../src/core/contracts/memory/buffers.js";
import type { LabelOutline, Outline } from "../../src/core/contracts/outline.js";
import type { TraceVariable } from "../../src/core/contracts/result.js";
import { specOfPart } from "../../src/core/language/syntax/references.js";
import { formatArguments, formatBindings, formatBrief } from "../../src/core/report/values.js";
import { actionsOf, engineOf } from "../../src/tools/stepping/engine-of.js";
import { executedText } from "../../src/tools/stepping/executed-text.js";
import { findStep, type Stepper } from "../../src/tools/stepping/stepper.js";
import { processPositions } from "../../src/tools/stepping/walk-text.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { stepperOf } from "./compile.js";
import { needsPath, stepsFrom } from "./game/goals.js";

/** Everything that the page shows about one state. */
export interface View {
  readonly variables: readonly TraceVariable[];
  readonly steps: readonly StepperStep[];
  readonly blocked: readonly BlockedGroup[];
  readonly ending: Ending | undefined;
  readonly claims: readonly ClaimView[];
  readonly markers: readonly Marker[];
  /** The statements of the step that led here. */
  readonly taken: Range | undefined;
  /** The part or the other TLA+ module that has that step. `markers`, `taken` and `executed` then refer to its text. */
  readonly takenIn: string | undefined;
  /** The label or the head of that step, and those of its statements that ran. */
  readonly executed: readonly Range[];
  /** Under `memory`: the expressions whose cells that step read. */
  readonly read: readonly Range[];
  /** Every process, in their order in the spec. */
  readonly processes: readonly string[];
  /** Every process and action, in their order in the spec. */
  readonly actors: readonly string[];
}

/** Offsets into the text of the spec. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** A process at its label. */
export interface Marker extends Range {
  readonly process: string;
}

/** A claim in one state, with the parts that decide it. */
export interface ClaimView extends Pick<ClaimValue, "name" | "kind" | "value"> {
  /** `i = 1, j = 2`; empty if there are none. */
  readonly witnesses: string;
  readonly parts: readonly { readonly text: string; readonly value: string }[];
  readonly error: string | undefined;
}

/** Longer values are cut off. */
const MAX_VALUE_TEXT = 200;

interface StateRequest {
  readonly spec: SpecInput;
  readonly state: StepperState;
  readonly before?: StepperState | undefined;
  readonly step: StepperStep | undefined;
}

export async function describeState({ spec, state, before, step }: StateRequest): Promise<View> {
  const stepper = await stepperOf(spec);
  const steps = stepsFrom(state, stepper);
  const processes = processNames(stepper);
  const markers = positionsIn(stepper, state).flatMap(({ process, span }) => (span ? [{ process, ...span }] : []));
  // The values of a state do not say if the step to it has violated an action constraint.
  const arrived =
    isTla(spec) && before && step ? findStep(stepper, before, { ...state, step: step.step })?.state : undefined;
  const { source } = stepper.model;
  const executed = step && before ? executedText(stepper.model, before, step) : [];
  const taken = isTla(spec) ? executed[0] : step && statementsOf(stepper, step);
  const shown = taken ?? markers[0];
  const file = source.fileAt(shown === undefined ? 0 : source.origin(shown).start);
  const inFile = (range: Range): Range => source.locate(range).span;
  // The statements of an imported macro are in another file.
  const isInFile = (range: Range): boolean => source.fileAt(source.origin(range).start).start === file.start;
  return {
    variables: stepper.variables,
    steps,
    blocked: groupBlocked(
      stepper.blocked(state).filter(({ process }) => process || !isTla(spec) || processes.length === 0),
    ),
    ending: stepper.ending(arrived ?? state),
    claims: stepper
      .claims(state)
      .filter(({ name }) => !needsPath(name, stepper.model))
      .map(describeClaim),
    markers: markers.filter(isInFile).map((each) => ({ ...each, ...inFile(each) })),
    taken: taken && inFile(taken),
    takenIn: file.start === 0 ? undefined : file.source.name,
    executed: executed.filter(isInFile).map(inFile),
    read: (step?.step.readSpans ?? []).filter(isInFile).map(inFile),
    processes,
    actors: [...processes, ...new Set(actionsOf(stepper.model).map(({ name }) => name))],
  };
}

function describeClaim({ name, kind, value, why, fault }: ClaimValue): ClaimView {
  return {
    name,
    kind,
    value,
    witnesses: formatBindings(why?.bindings ?? []),
    parts: (why?.parts ?? []).map((part) => ({
      text: formatOneLine(part.text),
      value: formatBrief(part.value, MAX_VALUE_TEXT),
    })),
    error: fault?.message,
  };
}

/** Returns the processes, each with its label unless it is done. */
function positionsIn(stepper: Stepper, state: StepperState): readonly { process: string; span: Range | undefined }[] {
  const { actions, stateOf } = engineOf(stepper.model);
  if (actions === undefined)
    return processPositions(stepper, state).map(({ process, label }) => ({
      process,
      span: placeOf(label, stepper.model),
    }));
  const positions = actions.positions(stateOf(state.values));
  return positions.map(({ process, span }) => ({ process: process.name + formatArguments(process.arguments), span }));
}

/** Returns the place of a label in the spec or its parts. For that of an imported procedure, it is the call. */
function placeOf(label: LabelOutline, { source }: Outline): Range | undefined {
  const isOwn = ({ start, source: { text } }: SourceFile): boolean => start === 0 || specOfPart(text) !== undefined;
  return [...(label.copyOf?.calls ?? []), label].findLast(({ span }) => isOwn(source.fileAt(span.start)))?.span;
}

function processNames(stepper: Stepper): readonly string[] {
  const [first] = stepper.initialStates(1);
  return first === undefined ? [] : positionsIn(stepper, first).map(({ process }) => process);
}

/** Returns the range of an action, or the statements from a label to the next one. */
function statementsOf({ model }: Stepper, { step }: StepperStep): Range | undefined {
  if (isOfMemory(step)) return undefined;
  const { kind, name, from } = step;
  const text = model.source.allText;
  if (kind === "action") return actionsOf(model).find((action) => action.name === name)?.span;
  const process = model.processes?.find((each) => each.name === name);
  const labels = process?.labels.slice(0, -1) ?? [];
  const label = labels.find((each) => each.name === from);
  if (process === undefined || label === undefined) return undefined;
  const place = placeOf(label, model);
  if (place !== label.span) return place;
  const { start } = place;
  const body = label.copyOf?.calls.at(-1)?.declaration ?? process.span;
  const later = labels.map(({ span }) => span.start).filter((each) => each > start);
  const next = Math.min(...later, text.lastIndexOf("}", body.end));
  return { start, end: start + text.slice(start, next).trimEnd().length };
}
