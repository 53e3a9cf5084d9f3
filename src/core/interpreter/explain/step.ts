import { present } from "../../base/present.js";
import type { Datum } from "../../contracts/datum.js";
import { datumText } from "../../contracts/datum-text.js";
import type { Branch } from "../../contracts/engine.js";
import { writtenName } from "../../contracts/outline.js";
import type { MessageEvent, TraceStep } from "../../contracts/result.js";
import { isInternal } from "../../contracts/scopes.js";
import type { Fault } from "../../contracts/transition-system.js";
import type { Action, Binder, Executed, Expr, Label, Model, Narration, Stepper, Template } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { asProduct, type Value } from "../../model/values/value.js";
import { namedValue } from "../../model/values/words.js";
import { eachExpr, eachTemplateExpr } from "../../model/visit.js";
import { matches } from "../semantics/binders.js";
import type { RunningProcess } from "../semantics/branches.js";
import { type Access, type Frame, State, type StepEvent } from "../semantics/frame.js";
import type { Interpreter } from "../semantics/interpreter.js";
import {
  currentLabel,
  eachBranch,
  type RequiredArguments,
  type SuccessorVisitor,
  type TransitionSource,
  transitionSources,
} from "../semantics/successors.js";
import { formatTemplate } from "../semantics/templates.js";
import { TOO_COSTLY, withinTextWork } from "../semantics/work.js";
import { asBufferStep, describeWaitingWrites } from "./buffers.js";
import { bindMember, describeCalls } from "./call-events.js";
import { type DescribedCode, withClearedLocals } from "./cleared-locals.js";
import { describeAccess, describeEffects, describeKnown } from "./effects.js";
import { withLane } from "./lane.js";
import { OwnView } from "./own-view.js";
import { valuesForSentence } from "./sentence-values.js";
import { partOf } from "./step-parts.js";

/** Describes a branch from the frame at its end. If `isComplete` is false, the frame is that of its last choice. */
export function describeStep(
  source: TransitionSource,
  frame: Frame,
  running: RunningProcess | undefined,
  isComplete: boolean,
): TraceStep {
  const { model } = frame.program;
  const events = frame.trail ?? [];
  const named = events.flatMap((event, at) => ("branch" in event ? { ...event.branch, start: at + 1 } : []));
  const { frame: part, branches, freeReads = [], pause } = partOf(frame);
  const isFinished = isComplete && pause === undefined;
  const trail = {
    ...(branches.length > 0 && { branches }),
    ...(frame.isCrash && { isCrash: true as const }),
    bindings: bindingsIn(isComplete ? (part.trail ?? []) : events, model),
    messages: events.flatMap((event) => messageEvent(event, frame)),
    ...witnessesOf(frame),
  };
  const values = events.flatMap((event) => (event.kind === "argument" ? [event.value] : []));
  const narrate = (step: Action | Label, binders: readonly Binder[]) => {
    // The innermost text applies. A crash does not do what its label says.
    const own: Narration = frame.isCrash ? { says: undefined, by: step.by } : step;
    const narrations = [{ ...own, start: 0 }, ...named];
    const codeFrom = (start: number): DescribedCode => ({
      body: step.body,
      branches: events.slice(0, start).flatMap((event) => ("branch" in event ? event.branch : [])),
    });
    const formatFrom = (start: number, template: Template): string | undefined => {
      const view = model.memory && running && new OwnView(frame, running);
      const seen = view ? frame.withValues(view.values) : frame;
      const end = frame.withValues(valuesForSentence(seen, source.label, start));
      return formatSays(template, binders, values, running, end, codeFrom(start), view);
    };
    const format = (word: keyof Narration) =>
      narrations.reduceRight<string | undefined>(
        (text, { [word]: template, start }) => text ?? (template && formatFrom(start, template)),
        undefined,
      ) || undefined;
    const [mark, actor] = [isFinished ? format("marks") : undefined, format("by")];
    return { says: isFinished ? format("says") : undefined, ...(mark && { mark }), ...(actor && { actor }) };
  };
  const data = values.map(toDatum);
  const noLabels = { from: undefined, to: undefined };
  switch (source.stepper.kind) {
    case "action": {
      const action = present(model.actions[source.stepper.action]);
      const { name, doc, parameters } = action;
      const texts = narrate(action, parameters);
      const step: TraceStep = { kind: "action", name, arguments: data, ...noLabels, ...texts, doc, ...trail };
      if (action.isTick) return { ...step, isTick: true, bindings: [] };
      return action.ofBuffer ? asBufferStep(step, action.ofBuffer, frame) : withLane(step, frame);
    }
    case "process": {
      const process = present(model.processes[source.stepper.process]);
      const label = present(process.labels[source.label]);
      const to = isComplete ? present(process.labels[currentLabel(frame, process.pc, running?.instance)]) : undefined;
      const calls = describeCalls(part, running);
      const control = {
        from: label.name,
        to: to?.name,
        ...(pause && { isUnfinished: true as const }),
        ...describeKnown(freeReads, part, running),
        ...(pause === "retry" && { isRetry: true as const }),
        ...((label.copyOf ?? to?.copyOf) && { written: { from: writtenName(label), to: to && writtenName(to) } }),
        ...(calls.length > 0 && { calls }),
        ...describeWaitingWrites(frame),
      };
      const { name, doc } = process;
      return { kind: "label", name, arguments: data, ...control, ...narrate(label, []), doc, ...trail };
    }
    case "lose": {
      const { name } = present(model.channels[source.stepper.channel]);
      const keys = trail.messages.flatMap(({ key }): readonly Datum[] => (key === undefined ? [] : [key]));
      return { kind: "lose", name, arguments: keys, ...noLabels, says: undefined, doc: undefined, ...trail };
    }
  }
}

function withEffects(step: TraceStep, frame: Frame, running: RunningProcess | undefined): TraceStep {
  if (step.isTick) return { ...step, accesses: [] };
  const effects = describeEffects(frame, running, step.says === undefined);
  const hasOnlyData = step.arguments.length === (step.dataArguments?.length ?? 0);
  const accesses = step.kind === "action" && hasOnlyData ? frame.accesses?.uses() : undefined;
  const slots = new Set(accesses?.map(({ slot }) => slot));
  const variables = frame.program.model.variables
    .filter((variable, slot) => slots.has(slot) && !isInternal(variable))
    .map(({ name }) => name);
  return { ...step, ...effects, ...(variables.length > 0 && { variables }) };
}

/** The sentence of a label belongs to its last part. In a narrated process, each earlier part says its access. */
function withAccessSentence(step: TraceStep, part: Frame, running: RunningProcess | undefined): TraceStep {
  if (!step.isUnfinished || running === undefined || !running.process.labels.some(({ says }) => says)) return step;
  const access = describeAccess(step, part, running);
  if (access === undefined) return step;
  const [member] = step.arguments;
  const actor = step.actor ?? (member === undefined ? step.name : `${step.name}(${datumText(member)})`);
  return { ...step, says: `${actor} ${access}${step.isRetry ? ", and must test again" : ""}` };
}

export function bindingsIn(trail: readonly StepEvent[], model: Model): TraceStep["bindings"] {
  return trail.flatMap((event) =>
    event.kind === "name" && !event.isTemporary ? [namedValue(event.binding, event.value, model)] : [],
  );
}

function witnessesOf({ accesses, program }: Frame): Pick<TraceStep, "witnesses"> {
  const found = (accesses?.witnesses() ?? []).flatMap(({ slot, value }) => {
    const variable = present(program.model.variables[slot]);
    return isInternal(variable) ? [] : { name: variable.name, value: toDatum(value) };
  });
  if (found.length === 0) return {};
  return { witnesses: [...new Map(found.map((witness) => [JSON.stringify(witness), witness])).values()] };
}

function messageEvent(event: StepEvent, frame: Frame): readonly MessageEvent[] {
  if (!("message" in event)) return [];
  const { name: channel, delay } = present(frame.program.model.channels[event.channel]);
  const message = delay ? present(asProduct(event.message).items[0]) : event.message;
  const key = event.key === undefined ? undefined : toDatum(event.key);
  return [{ kind: event.kind, channel, key, message: toDatum(message) }];
}

/** Evaluates a `says` in the state after the step, with the parameters and the names that this branch bound. */
function formatSays(
  template: Template,
  binders: readonly Binder[],
  parameters: readonly Value[],
  running: RunningProcess | undefined,
  frame: Frame,
  code: DescribedCode,
  view: OwnView | undefined,
): string | undefined {
  const after = frame.withoutBindings();
  const patterns = binders.flatMap((binder) => binder.patterns);
  // After an error in the set of a parameter, the step has no arguments.
  if (parameters.length < patterns.length) return undefined;
  for (const [at, pattern] of patterns.entries()) matches(pattern, present(parameters[at]), after);
  bindMember(running, after);
  const named = (frame.trail ?? []).filter((event) => event.kind === "name");
  after.bindAll(named);
  eachTemplateExpr(template, (part) => bindNamesakes(part, named, after));
  const said = withinTextWork(template, () => {
    const cleared = withClearedLocals(template, after, frame, code);
    if (view === undefined) return { text: formatTemplate(template, cleared) };
    const recording = cleared.startTrail();
    const text = formatTemplate(template, recording);
    // Unlike a missing text, an empty one does not give way to that of the label, which is meant for other branches.
    return { text: recording.accesses?.all().every((read) => view.isCertain(read)) ? text : "" };
  });
  return said === undefined ? `(${TOO_COSTLY})` : said.text;
}

/**
 * Several branches of a step may bind the same name, and a template means the one on this branch. If its type differs,
 * the name can be shown but not used in an expression.
 */
function bindNamesakes(part: Expr, named: readonly Extract<StepEvent, { kind: "name" }>[], frame: Frame): void {
  eachExpr(part, (expr) => {
    if (expr.kind !== "binding" || frame.environment[expr.binding.number] !== undefined) return;
    const { name, type } = expr.binding;
    const namesake = named.findLast(({ binding }) => binding.name === name && (expr === part || binding.type === type));
    if (namesake !== undefined) frame.bind(expr.binding, namesake.value);
  });
}

/** A branch out of a state. It ends either in a successor or in an error. */
export interface DescribedBranch {
  readonly step: TraceStep;
  readonly next: State | undefined;
  readonly fault: Fault | undefined;
  /** The variables that the branch reads and assigns. Its messages and the labels of the process are not among them. */
  readonly accesses: readonly Access[];
  readonly executed: readonly Executed[];
}

/** An action, a process or a lossy channel, with values for its parameters. */
export interface Instance {
  readonly stepper: Stepper;
  readonly arguments: RequiredArguments;
}

/** Describes all branches out of a state, or those of one instance, in their fixed order. */
export function describeBranches(system: Interpreter, state: State, only?: Instance): readonly DescribedBranch[] {
  const branches: DescribedBranch[] = [];
  eachDescribableBranch(system, state, (describe) => branches.push(describe()) > 0, only);
  return branches;
}

/** See `StepCode.briefBranches`. */
export function briefBranches(
  system: Interpreter,
  state: State,
  only: Instance,
  mayTake?: (event: MessageEvent) => boolean,
): readonly Branch<State>[] {
  const model = { ...system.program.model, steppers: [only.stepper] };
  const sources = transitionSources(model);
  const start = system.frame(state).startTrail();
  const branches: Branch<State>[] = [];
  const visitor: SuccessorVisitor = {
    end(frame, transition, running) {
      const step = describeStep(present(sources[transition]), frame, running, true);
      return branches.push({ step, next: new State(frame.values, state), fault: undefined }) > 0;
    },
    fault: () => true,
    mayTake: mayTake && ((event) => messageEvent(event, start).every(mayTake)),
    draws: system.draws,
  };
  eachBranch(model, start, visitor, only.arguments);
  return branches;
}

/** Describes the step of one branch out of a state, up to an error if it fails. */
export function describeBranch(system: Interpreter, state: State, branch: number): TraceStep {
  let remaining = branch;
  let step: TraceStep | undefined;
  eachDescribableBranch(system, state, (describe) => {
    if (remaining-- === 0) step = describe().step;
    return step === undefined;
  });
  return present(step);
}

function eachDescribableBranch(
  system: Interpreter,
  state: State,
  visit: (describe: () => DescribedBranch) => boolean,
  only?: Instance,
): void {
  const model = only === undefined ? system.program.model : { ...system.program.model, steppers: [only.stepper] };
  const sources = transitionSources(model);
  const visitEnd = (fault: Fault | undefined, frame: Frame, transition: number, running: RunningProcess | undefined) =>
    visit(() => {
      const step = describeStep(present(sources[transition]), frame, running, fault === undefined);
      const part = partOf(frame).frame;
      return {
        step: withAccessSentence(withEffects(step, part, running), part, running),
        next: fault === undefined ? new State(frame.values, state) : undefined,
        fault,
        accesses: step.isTick ? [] : (part.accesses?.all() ?? []),
        executed: frame.accesses?.executed() ?? [],
      };
    });
  const end: SuccessorVisitor["end"] = (frame, transition, running) => visitEnd(undefined, frame, transition, running);
  eachBranch(model, system.frame(state).startTrail(), { end, fault: visitEnd, draws: system.draws }, only?.arguments);
}
