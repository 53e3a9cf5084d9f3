import { present } from "../../core/base/present.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Span } from "../../core/base/source.js";
import { hasCrashes } from "../../core/model/crashes.js";
import type { ExprAtom, ExprPart, RefinedModel } from "../../core/model/program/atoms.js";
import { withoutDuplicates } from "../../core/model/program/fair-choices.js";
import { armWordsOf } from "../../core/model/program/full-mailboxes.js";
import type { Program } from "../../core/model/program/program.js";
import { targetsIn } from "../../core/model/visit.js";
import type { CompiledModel, EmitTarget, EmittedFunctions } from "../abi/abi.js";
import type { CompileModelOptions } from "../abi/compiling.js";
import { stateSymmetryOf } from "../symmetry/orbits.js";
import { countTransitions, ModuleContext } from "./context/module-context.js";
import { type ClaimIndices, writeCheckState, writeCheckStep, writeMayTerminate } from "./invariants.js";
import { emitLabelledSteps } from "./labelled-steps.js";
import { storageOf } from "./layout/decode-states.js";
import { layoutOf } from "./layout/state-layout.js";
import { emitMappedSteps } from "./mapped-steps.js";
import { emitStatePredicates, emitStepPredicates, emitTruths, emitView } from "./predicates.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { predicateMask } from "./steps/footprint-masks.js";
import { writeInitial } from "./steps/initial-states.js";
import { type SleepSetPlan, sleepSetPlan } from "./steps/sleep-sets.js";
import { expandByMember, expandByPart, type StepContext } from "./steps/successors.js";

export interface CompileProgramOptions extends CompileModelOptions {
  readonly refinements?: readonly RefinedModel[] | undefined;
}

/** Compiles a model and some of its claims. `claims` are indices of claims about states and steps in `Model.claims`. */
export function compileModel(
  program: Program,
  claims: readonly number[],
  { isProfiled = false, isReduced = false, labellingLimit, refinements = [], parts }: CompileProgramOptions = {},
): CompiledModel {
  const { model } = program;
  const layout = layoutOf(program);
  const kinds = (...among: readonly string[]): readonly number[] =>
    claims.filter((claim) => among.includes(present(model.claims[claim]).kind));
  const claimIndices = {
    invariants: kinds("invariant", "inductive invariant"),
    reachables: kinds("reachable"),
    stepInvariants: kinds("step invariant"),
    refinements,
  };
  const symmetry = isReduced ? stateSymmetryOf(program, labellingLimit) : undefined;
  // Sleep sets omit steps to known states, and such a step can violate a claim about steps.
  const hasStepClaims = claimIndices.stepInvariants.length + refinements.length > 0;
  const maySleep = !isReduced && !hasStepClaims && parts === undefined && !isSwitchedOff("sleep-sets");
  const sleepSets = maySleep ? sleepSetPlan(program) : undefined;
  const contextFor = (target: EmitTarget, own = program) => new ModuleContext(own, layout, target, evaluateEnabled);
  return {
    words: layout.packed,
    transitions: countTransitions(model),
    invariants: claimIndices.invariants.length,
    reachables: claimIndices.reachables.length,
    constraints: model.constraints.length,
    stepInvariants: claimIndices.stepInvariants.length,
    sites: model.sites.length,
    isProfiled,
    labellingLimit: symmetry?.labellingLimit,
    hasSleepSets: sleepSets !== undefined,
    watchesStandstills: !isProfiled && showsStandstills(program),
    storage: () => storageOf(program, layout),
    statePredicates: (atoms: readonly ExprAtom[], hasActors = true) => ({
      write: (target) => emitStatePredicates(contextFor(target), atoms, hasActors),
    }),
    fairChoices: (atoms: readonly ExprAtom[]) => ({
      write: (target) => emitStatePredicates(contextFor(target, withoutDuplicates(program)), atoms, true),
    }),
    stepPredicates: (atoms: readonly ExprAtom[]) => ({
      write: (target) => emitStepPredicates(contextFor(target), atoms),
      writeTruths: (target) => emitTruths(contextFor(target), atoms),
    }),
    view: (parts: readonly ExprPart[]) => ({ write: (target) => emitView(contextFor(target), parts) }),
    mappedSteps: (refined: RefinedModel) => ({
      write: (target) => emitMappedSteps(contextFor(target), refined, symmetry),
    }),
    labelledSteps: (ofStates: readonly ExprAtom[], ofSteps: readonly ExprAtom[], hasActors = true) => ({
      write: (target) => emitLabelledSteps(program, present(symmetry), ofStates, ofSteps, hasActors, target),
    }),
    write: (target) => {
      const context = new ModuleContext(program, layout, target, evaluateEnabled, symmetry);
      return emitFunctions(context, claimIndices, sleepSets, parts);
    },
  };
}

/**
 * True if a label can jump to itself or an action runs beside processes, and the successors of a state are all of its
 * steps and no crashes.
 */
function showsStandstills({ model }: Program): boolean {
  if (hasCrashes(model) || model.processes.some(({ runsAlone }) => runsAlone)) return false;
  if (model.processes.length > 0 && model.actions.length > 0) return true;
  return model.processes.some(({ labels }) => labels.some(({ body }, label) => targetsIn(body).includes(label)));
}

function emitFunctions(
  context: ModuleContext,
  claimIndices: ClaimIndices,
  sleepSets: SleepSetPlan | undefined,
  parts: readonly number[] | undefined,
): EmittedFunctions {
  const { constraints } = context.model;
  const evaluation = allocateEvaluation(context, claimIndices);
  const tried = context.allocate(4 * countTransitions(context.model));
  const words = armWordsOf(context.model);
  const arms = { address: context.allocate(4 * words), words };
  const stepCheck = writeCheckStep(claimIndices, evaluation);
  const claims = [...claimIndices.invariants, ...claimIndices.reachables].map((at) =>
    present(context.model.claims[at]),
  );
  const writeExpand = (steps: StepContext) => (parts ? expandByPart(steps, parts) : expandByMember(steps));
  const functions = {
    initial: writeInitial(context, arms.address),
    ...writeExpand({
      context,
      frames: context.frames,
      tried,
      arms: arms.address,
      sleepSets,
      checkStep: stepCheck?.checkStep,
    }),
    checkState: writeCheckState(claimIndices, evaluation),
    checkedBits: predicateMask(
      [...claims, ...constraints].map(({ predicate }) => present(predicate)),
      context,
    ),
    mayTerminate: writeMayTerminate(evaluation),
    hasCrashes: hasCrashes(context.model),
    errorLocation: (span: Span) => context.errorLocation(span),
  };
  const { counting, excluded } = evaluation;
  return {
    ...functions,
    end: context.end,
    tried,
    arms,
    ...counting,
    undecided: evaluation.undecided,
    excluded,
    heap: context.heap.functions ?? stepCheck?.heap,
    profile: context.profiling?.rows,
    moved: context.moved,
  };
}

/** Allocates the frame and the counters with which claims and constraints are evaluated. */
export function allocateEvaluation(context: ModuleContext, claimIndices: ClaimIndices) {
  const { sites, constraints } = context.model;
  const undecided = Object.values(claimIndices).reduce((sum, { length }) => sum + length, 0);
  const evaluation = {
    context,
    frame: context.allocate(context.layout.words * 4 + 8),
    counting: { evaluated: context.allocate(sites.length * 4), witnessed: context.allocate(sites.length * 4) },
    undecided: context.allocate(undecided),
    excluded: context.allocate(constraints.length * 8),
  };
  context.module.data(evaluation.undecided, new Uint8Array(undecided).fill(1));
  context.module.data(
    evaluation.excluded,
    new Uint8Array(Uint32Array.from(constraints.flatMap(() => [0, NO_STATE])).buffer),
  );
  return evaluation;
}

/** Greater than any state number. */
const NO_STATE = 0xffffffff;
