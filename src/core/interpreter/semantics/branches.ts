import type { Span } from "../../base/source.js";
import type { Draws } from "../../contracts/draws.js";
import { EvaluationFault, type Fault } from "../../contracts/transition-system.js";
import type { Binder, Expr, Initialisation, Process, StatementNode } from "../../model/ir.js";
import type { Value } from "../../model/values/value.js";
import type { Frame, StepEvent } from "./frame.js";

/*
 * Nondeterminism with a stack of its own. Code runs up to a choice and returns its alternatives, and `exploreBranches`
 * runs one after another, depth first, in the order of the text. However many choices follow each other, calls do not
 * nest.
 */

/** The continuation of a branch, the alternatives of a choice, or the end of a branch. False stops the enumeration. */
export type Progress = boolean | (() => Progress) | Iterator<Alternative>;

export interface Alternative {
  /** The frame in which a fault is reported, up to the next choice. */
  readonly frame: Frame;
  run(): Progress;
}

export interface RunningProcess {
  readonly process: Process;
  readonly labels: readonly Value[];
  /** Undefined for a process without a parameter. */
  readonly instance: Value | undefined;
}

/** The point at which a branch is blocked: a false guard, a mailbox, or a set without elements. */
export type BlockingPoint =
  | StatementNode<"when" | "send" | "pick">
  /** `mismatches`: the parts `== e` of its pattern that have rejected a message. */
  | (StatementNode<"receive"> & { readonly mismatches: readonly Expr[] })
  | { readonly kind: "parameters"; readonly binders: readonly Binder[]; readonly span: Span }
  | { readonly kind: "first value"; readonly initialisation: Initialisation; readonly span: Span };

/** Receives the branches through a block, in the order of the text. */
export interface BranchVisitor {
  /** Undefined in actions and in `init`. */
  readonly running?: RunningProcess | undefined;
  /** If defined, it holds the arms that the current branch has entered. */
  readonly arms?: number[] | undefined;
  readonly draws?: Draws | undefined;
  readonly omitsCrashes?: boolean | undefined;
  /** Returns false to leave out the branches that receive or lose this message. */
  readonly mayTake?: ((event: StepEvent) => boolean) | undefined;
  /** Called before the branches for one choice of parameters, one member or one message are enumerated. */
  tried?(): void;
  /** Called at the end of a branch. Returns false to stop the enumeration, as `fault` does. */
  end(frame: Frame): boolean;
  /** Called if a branch fails; `frame` is that of its last choice. */
  fault(fault: Fault, frame: Frame): boolean;
  /** Called if a `send` finds a mailbox of this channel full. */
  readonly full?: ((channel: number) => void) | undefined;
  /** Called if a branch is blocked; `frame` is the one before the blocking point. Returns false to stop. */
  readonly blocked?: ((point: BlockingPoint, frame: Frame) => boolean) | undefined;
}

export function reportBlocked(point: BlockingPoint, frame: Frame, visitor: BranchVisitor): boolean {
  if (point.kind === "send") visitor.full?.(point.channel);
  return visitor.blocked === undefined || visitor.blocked(point, frame);
}

/** Runs all branches that begin here. Returns false if the visitor stopped. */
export function exploreBranches(start: Frame, visitor: BranchVisitor, run: () => Progress): boolean {
  const { arms = [] } = visitor;
  const open = [{ frame: start, entered: 0, alternatives: [{ frame: start, run }].values() as Iterator<Alternative> }];
  for (let choice = open.at(-1); choice !== undefined; choice = open.at(-1)) {
    let { frame } = choice;
    let progress: Progress = true;
    while (arms.length > choice.entered) arms.pop();
    try {
      const { done, value } = choice.alternatives.next();
      if (done) {
        open.pop();
        continue;
      }
      frame = value.frame;
      progress = value.run();
      while (typeof progress === "function") progress = progress();
    } catch (error) {
      // A generator that has thrown has no more alternatives.
      if (!(error instanceof EvaluationFault)) throw error;
      progress = visitor.fault(error.fault, frame);
    }
    if (progress === false) return false;
    if (progress !== true) open.push({ frame, entered: arms.length, alternatives: progress });
  }
  return true;
}

/** Makes an alternative of each choice. If there is none, the branch is blocked at `point`. */
export function* alternativesOf(
  choices: Iterable<readonly Value[] | EvaluationFault>,
  point: BlockingPoint,
  frame: Frame,
  visitor: BranchVisitor,
  alternative: (values: readonly Value[]) => Alternative,
): Generator<Alternative> {
  let isBlocked = true;
  for (const values of choices) {
    if (values instanceof EvaluationFault) {
      yield { frame, run: () => visitor.fault(values.fault, frame) };
    } else {
      isBlocked = false;
      yield alternative(values);
    }
  }
  if (isBlocked) yield { frame, run: () => reportBlocked(point, frame, visitor) };
}
