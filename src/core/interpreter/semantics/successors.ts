import { present } from "../../base/present.js";
import { actorOfMember, FAILURE } from "../../contracts/branch-origin.js";
import { EvaluationFault, type Fault, resultOrFault, type Transition } from "../../contracts/transition-system.js";
import { withoutCrash } from "../../model/crashes.js";
import type { Block, ExprNode, ExprOf, Model, StepPart, Stepper, StepReference } from "../../model/ir.js";
import { lookUp } from "../../model/values/small-tables.js";
import { asProduct, entriesOf, same, type Value } from "../../model/values/value.js";
import { branchPointsOf, choicesAt } from "./binders.js";
import {
  alternativesOf,
  type BlockingPoint,
  type BranchVisitor,
  exploreBranches,
  type RunningProcess,
} from "./branches.js";
import { lose } from "./channels.js";
import { evaluate, holds } from "./expressions.js";
import { Frame } from "./frame.js";
import { runBlock } from "./statements.js";

/** Required arguments of a step by position; undefined allows any value. */
export type RequiredArguments = readonly (Value | undefined)[];

/** Enumerates the branches of an action for each choice of its parameters, in canonical order. */
function eachActionBranch(
  index: number,
  frame: Frame,
  visitor: BranchVisitor,
  required: RequiredArguments = [],
): boolean {
  const { parameters, body, span } = present(frame.program.model.actions[index]);
  const point = { kind: "parameters", binders: parameters, span } as const;
  const points = branchPointsOf(parameters, body, frame, visitor.draws, required);
  return exploreBranches(frame, visitor, () =>
    alternativesOf(choicesAt(points, true), point, frame, visitor, (values) => {
      visitor.tried?.();
      if (visitor.draws && values.length > 0) visitor.draws.origin.actor += 1;
      const start = frame.record(...values.map((value) => ({ kind: "argument" as const, value })));
      return { frame: start, run: () => runBlock(body, start, visitor, visitor.end) };
    }),
  );
}

/**
 * Enumerates the branches of all members in canonical order, each from its current label. A member at `done` has none.
 */
function eachProcessBranch(
  index: number,
  frame: Frame,
  visitorAt: (label: number, running: RunningProcess) => BranchVisitor,
  required: RequiredArguments = [],
): boolean {
  const process = present(frame.program.model.processes[index]);
  const labels = present(frame.program.labels[index]);
  return present(frame.program.members[index]).every((instance, member) => {
    const [only] = required;
    if (instance !== undefined && only !== undefined && !same(instance, only)) return true;
    const label = currentLabel(frame, process.pc, instance);
    if (label === labels.length - 1) return true;
    const visitor = visitorAt(label, { process, labels, instance });
    if (instance !== undefined && process.parameter !== undefined) frame.bind(process.parameter, instance);
    const start = instance === undefined ? frame.record() : frame.record({ kind: "argument", value: instance });
    visitor.tried?.();
    if (visitor.draws) visitor.draws.origin.actor = actorOfMember(index, member);
    const { body } = present(process.labels[label]);
    return exploreBranches(start, visitor, () =>
      runBlock(visitor.omitsCrashes ? withoutCrash(body) : body, start, visitor, visitor.end),
    );
  });
}

export function currentLabel(frame: Frame, pc: number, instance: Value | undefined): number {
  const labels = frame.value(pc);
  return asProduct(instance === undefined ? labels : present(lookUp(entriesOf(labels), instance))).shape.index;
}

let blockingFaults: Fault[] | undefined;

/** Calls `run`. Also returns the errors that may have made an `enabled` or a `taken` false by blocking a branch. */
export function withBlockingFaults<T>(run: () => T): { readonly result: T; readonly faults: readonly Fault[] } {
  const outer = blockingFaults;
  const faults: Fault[] = [];
  blockingFaults = faults;
  try {
    return { result: run(), faults };
  } finally {
    blockingFaults = outer;
  }
}

export function isEnabled({ step, strict, moves, stutters, outcome }: ExprOf["enabled"], frame: Frame): boolean {
  const { program, values, environment } = frame;
  if (stutters) return hasBranchTo((after) => hasValues(after, values), step, frame, strict);
  const hasOutcome = (after: Frame): boolean => {
    if (outcome === undefined) return true;
    const truth = resultOrFault(() => holds(outcome, new Frame(program, values, environment, after.values)));
    if (typeof truth === "object") blockingFaults?.push(truth);
    return truth === true;
  };
  const isWanted = (after: Frame): boolean => !moves || (!hasValues(after, values) && hasOutcome(after));
  return hasBranchTo(isWanted, step, frame, strict);
}

export function isTaken({ step }: ExprNode<"taken">, frame: Frame): boolean {
  const next = present(frame.next);
  return !hasValues(frame, next) && hasBranchTo((after) => hasValues(after, next), step, frame);
}

function hasValues(frame: Frame, values: readonly Value[]): boolean {
  return frame.values.every((value, slot) => same(value, present(values[slot])));
}

/** True if a branch of the step ends in a wanted state. If `isStrict`, an error in a branch is thrown. */
function hasBranchTo(
  isWanted: (after: Frame) => boolean,
  step: StepReference,
  frame: Frame,
  isStrict = false,
): boolean {
  const required = step.arguments.map((argument) => (argument === undefined ? undefined : evaluate(argument, frame)));
  for (const slot of frame.values.keys()) frame.accesses?.add("read", slot, undefined);
  let hasBranch = false;
  const faults: Fault[] | undefined = blockingFaults && [];
  const { part } = step;
  const visitorAt = (label: number, running?: RunningProcess): BranchVisitor => ({
    running,
    omitsCrashes: true,
    end: (after) => {
      hasBranch = isWanted(after) && (part === undefined || isInPart(part, label, after));
      return !hasBranch;
    },
    fault: (fault) => {
      if (isStrict) throw new EvaluationFault(fault);
      faults?.push(fault);
      return true;
    },
  });
  const start = part === undefined ? frame.withoutBindings() : frame.withoutBindings().startTrail();
  if (step.kind === "action") eachActionBranch(step.index, start, visitorAt(0), required);
  else eachProcessBranch(step.index, start, visitorAt, required);
  if (!hasBranch) for (const fault of faults ?? []) blockingFaults?.push(fault);
  return hasBranch;
}

function isInPart({ labels, branches }: StepPart, label: number, { trail = [] }: Frame): boolean {
  if (labels.includes(label)) return true;
  return trail.some((event) => event.kind === "branch" && branches.includes(event.branch.path ?? ""));
}

/** Receives the branches out of a state, each with the index of its transition. */
export interface SuccessorVisitor extends Pick<BranchVisitor, "arms" | "full" | "draws" | "omitsCrashes" | "mayTake"> {
  tried?(transition: number): void;
  end(frame: Frame, transition: number, running: RunningProcess | undefined): boolean;
  fault(fault: Fault, frame: Frame, transition: number, running: RunningProcess | undefined): boolean;
  blocked?(point: BlockingPoint, frame: Frame, transition: number, running: RunningProcess | undefined): boolean;
}

/** The source of a transition. `label` is used for processes. */
export interface TransitionSource {
  readonly stepper: Stepper;
  readonly label: number;
  readonly body: Block;
  readonly transition: Transition;
}

/** Each action, each label of a process except `done`, and each lossy channel is one transition. */
export function transitionSources(model: Model): readonly TransitionSource[] {
  return model.steppers.flatMap((stepper) => sourcesOfStepper(stepper, model));
}

function sourcesOfStepper(stepper: Stepper, model: Model): readonly TransitionSource[] {
  switch (stepper.kind) {
    case "action": {
      const { name, body, span, ofBuffer } = present(model.actions[stepper.action]);
      return [
        { stepper, label: 0, body, transition: { kind: "action", name, span, ...(ofBuffer && { isOfBuffer: true }) } },
      ];
    }
    case "process": {
      const { name, labels } = present(model.processes[stepper.process]);
      return labels.slice(0, -1).map((at, label) => ({
        stepper,
        label,
        body: at.body,
        transition: {
          kind: "label",
          name: `${name}.${at.name}`,
          span: at.span,
          ...(at.copyOf && { copyOf: at.copyOf.name }),
        },
      }));
    }
    case "lose": {
      const { name, slot } = present(model.channels[stepper.channel]);
      const { span } = present(model.variables[slot]);
      return [{ stepper, label: 0, body: [], transition: { kind: "lose", name: `lose ${name}`, span } }];
    }
  }
}

/** Returns the first member of which `Process.runsAlone` is true. */
function memberRunningAlone({ steppers, processes }: Model, frame: Frame) {
  for (const stepper of steppers) {
    if (stepper.kind !== "process") continue;
    const { runsAlone, parameter } = present(processes[stepper.process]);
    if (runsAlone === undefined) continue;
    const aside = frame.withoutBindings();
    for (const member of present(frame.program.members[stepper.process])) {
      if (parameter !== undefined && member !== undefined) aside.bind(parameter, member);
      if (holds(runsAlone, aside)) return { stepper, member };
    }
  }
  return undefined;
}

/** Enumerates all branches out of a state in their fixed order. */
export function eachBranch(model: Model, frame: Frame, visitor: SuccessorVisitor, required?: RequiredArguments): void {
  const alone = memberRunningAlone(model, frame);
  const { draws } = visitor;
  draws?.closeAll();
  let first = 0;
  for (const stepper of model.steppers) {
    if (alone !== undefined && alone.stepper !== stepper) {
      first += sourcesOfStepper(stepper, model).length;
      continue;
    }
    const base = first;
    const alternative = stepper.kind === "lose" ? FAILURE : 0;
    if (draws) Object.assign(draws.origin, { actor: 0, alternative, transfer: 0 });
    const visitorAt = (label: number, running: RunningProcess | undefined): BranchVisitor => ({
      running,
      arms: visitor.arms,
      full: visitor.full,
      draws,
      omitsCrashes: visitor.omitsCrashes,
      mayTake: visitor.mayTake,
      tried: () => visitor.tried?.(base + label),
      end: (after) => {
        if (draws !== undefined) draws.successors += 1;
        return visitor.end(after, base + label, running);
      },
      fault: (fault, at) => visitor.fault(fault, at, base + label, running),
      blocked: visitor.blocked && ((point, at) => visitor.blocked?.(point, at, base + label, running) !== false),
    });
    switch (stepper.kind) {
      case "action":
        if (!eachActionBranch(stepper.action, frame, visitorAt(0, undefined), required)) return;
        first += 1;
        break;
      case "process":
        if (!eachProcessBranch(stepper.process, frame, visitorAt, alone ? [alone.member] : required)) return;
        first += present(model.processes[stepper.process]).labels.length - 1;
        break;
      case "lose":
        if (!lose(stepper.channel, frame, visitorAt(0, undefined))) return;
        first += 1;
        break;
    }
  }
}
