import { present } from "../../core/base/present.js";
import { withSpan } from "../../core/contracts/language/unsupported.js";
import { hasCrashes } from "../../core/model/crashes.js";
import type { Expr } from "../../core/model/ir.js";
import type { ExprPart, RefinedModel } from "../../core/model/program/atoms.js";
import { withBoundsFor } from "../../core/model/values/bounded-types.js";
import { FAULT, STEP_INVARIANT } from "../abi/abi.js";
import type { Code, Local } from "../wasm/function-builder.js";
import type { DefinedFunction } from "../wasm/module-builder.js";
import type { AbstractSpec } from "./abstract-spec.js";
import { FunctionContext } from "./context/function-context.js";
import type { ModuleContext } from "./context/module-context.js";
import { memberPlace } from "./expressions/access.js";
import { evaluate } from "./expressions/expressions.js";
import { writeRefinedStep } from "./refinement.js";
import { stopIf } from "./steps/branches.js";
import { testOrdinaryBranch } from "./steps/enabled.js";
import { unpackState } from "./steps/pack-states.js";
import { discardAll } from "./values/heap-nodes.js";
import { read } from "./values/places.js";

/** Addresses for the evaluation of predicates. */
export interface EvaluationContext {
  readonly context: ModuleContext;
  /** The frame of the evaluated state. It is separate because `expand` may be running. */
  readonly frame: number;
  /** Undefined if evaluations are not counted. */
  readonly counting: FunctionContext["counters"];
  /** One byte for each invariant, then each reachable, each step invariant and each refinement. */
  readonly undecided: number;
  /** Two words for each constraint: see `EmittedFunctions`. */
  readonly excluded: number;
}

/** The context of a predicate. For a predicate of steps, `next` is the address of the state after the step. */
export interface PredicateContext extends Pick<EvaluationContext, "context" | "frame" | "counting"> {
  readonly next?: number | undefined;
}

/** The claims that the search decides, as indices into `Model.claims`, and the refinements. */
export interface ClaimIndices {
  readonly invariants: readonly number[];
  readonly reachables: readonly number[];
  readonly stepInvariants: readonly number[];
  readonly refinements: readonly RefinedModel[];
}

/** `checkState(state, number)` reports verdicts and returns whether the state is inside all constraints. */
export function writeCheckState(claimIndices: ClaimIndices, evaluation: EvaluationContext): DefinedFunction {
  const { context, undecided } = evaluation;
  const claims = [...claimIndices.invariants, ...claimIndices.reachables];
  const predicates = claims.map((claim) =>
    writeTruth(present(present(context.model.claims[claim]).predicate), evaluation),
  );
  const constraints = context.model.constraints.map(({ predicate }) => writeTruth(predicate, evaluation));
  const { defined, code, f } = context.beginFunction(["i32", "i32"], ["i32"]);
  const [state, number] = code.parameters;
  unpackState(state, evaluation.frame, f);
  const found = code.local("i32");
  const isInside = code.local("i32");
  const report = (kind: number, index: number): void => {
    code.i32(kind).i32(index).get(found).get(number).call(context.host.verdict);
  };
  predicates.forEach((each, at) => {
    const isInvariant = at < claimIndices.invariants.length;
    const [kind, index, usual] = isInvariant ? [0, at, 1] : [1, at - claimIndices.invariants.length, 0];
    code.i32(undecided + at).memory("i32.load8_u");
    code.if("none", () => {
      code.call(each).tee(found).i32(usual).op("i32.ne");
      code.if("none", () => report(kind, index));
    });
  });
  code.i32(1).set(isInside);
  constraints.forEach((each, at) => {
    code.call(each).tee(found).i32(1).op("i32.ne");
    code.if("none", () => {
      countExcluded(evaluation.excluded + 8 * at, number, code);
      code.get(found).i32(FAULT).op("i32.ge_u");
      code.if("none", () => report(2, at));
      code.i32(0).set(isInside);
    });
  });
  code.get(isInside);
  return defined;
}

/**
 * `checkStep(successor)` reports the step invariants and refinements that are not true on the step from the expanded
 * state to the successor in a frame. Undefined if there are none. Refinements may intern values.
 */
export function writeCheckStep(
  { invariants, reachables, stepInvariants, refinements }: ClaimIndices,
  { context, counting, undecided }: EvaluationContext,
): { readonly checkStep: DefinedFunction<["i32"]>; readonly heap: AbstractSpec["heap"] } | undefined {
  if (stepInvariants.length + refinements.length === 0) return undefined;
  const next = context.allocate(context.frames.bytes);
  const frame = context.frames.at(0);
  const predicates = stepInvariants.map((claim) =>
    writeTruth(present(present(context.model.claims[claim]).predicate), { context, frame, next, counting }),
  );
  const refined = refinements.map((each) => writeRefinedStep(each, { frame, next }, context));
  const { defined, code, f } = context.beginFunction(["i32"], []);
  f.copyState(code.parameters[0], next);
  const found = code.local("i32");
  for (const [index, truth] of [...predicates, ...refined.map((each) => each.truth)].entries()) {
    code.i32(undecided + invariants.length + reachables.length + index).memory("i32.load8_u");
    code.if("none", () => {
      code.call(truth).tee(found).i32(1).op("i32.ne");
      code.if("none", () => code.i32(STEP_INVARIANT).i32(index).get(found).i32(0).call(context.host.verdict));
    });
  }
  return { checkStep: defined, heap: refined.find(({ heap }) => heap !== undefined)?.heap };
}

/** Counts a state outside a constraint. `at` is the address of the counters. */
function countExcluded(at: number, number: Local, code: Code): void {
  code.addAt(at, 1);
  code.i32(at).get(number).i32(at).memory("i32.load", 4);
  code.get(number).i32(at).memory("i32.load", 4).op("i32.lt_u", "select").memory("i32.store", 4);
}

/** Returns a function that evaluates a predicate of the state in the frame, or of the step from there, to its truth. */
export function writeTruth(
  predicate: Expr,
  { context, frame, next, counting }: PredicateContext,
  names: ExprPart["names"] = [],
): DefinedFunction {
  const own = context.ownTruth?.(predicate, frame, next);
  if (own !== undefined) return own;
  const defined = context.function([], ["i32"]);
  const { code } = defined;
  const f = new FunctionContext(context, code, counting);
  f.frame = frame;
  f.next = next;
  for (const { binding, value } of names) f.bindConstant(binding, withBoundsFor(value, binding.type), value);
  f.returnUnlessFailing(() => withSpan(predicate.span, () => evaluate(predicate, f)));
  discardAll(f);
  code.get(f.faultLocation).i32(FAULT).op("i32.add");
  return defined;
}

/** See `TransitionSystem.mayTerminate`. */
export function writeMayTerminate(evaluation: EvaluationContext): DefinedFunction {
  const { context, frame } = evaluation;
  const { processes, done, isDoneRequired } = context.model;
  const predicate = done && writeTruth(done, evaluation);
  const { defined, code, f } = context.beginFunction(["i32"], ["i32"]);
  unpackState(code.parameters[0], frame, f);
  f.frame = frame;
  if (hasCrashes(context.model)) {
    testOrdinaryBranch(f);
    stopIf(f);
  }
  if (processes.length > 0 && !isDoneRequired) {
    code.i32(1);
    processes.forEach((_, index) => {
      testAllDone(index, f);
      code.op("i32.and");
    });
    code.returnIf(1);
  }
  if (predicate === undefined) code.i32(0);
  else code.call(predicate);
  return defined;
}

function testAllDone(index: number, f: FunctionContext): void {
  const { code, context } = f;
  const { pc, labels } = present(context.model.processes[index]);
  code.i32(1);
  for (const member of present(context.program.members[index])) {
    read(memberPlace(pc, member, f), f);
    code.i64(labels.length - 1).op("i64.eq", "i32.and");
  }
}
