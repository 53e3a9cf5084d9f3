import { present } from "../../core/base/present.js";
import type { CompiledModel, EmitTarget, EmittedFunctions, EmittedInitial } from "../../speed/abi/abi.js";
import { allocateEvaluation } from "../../speed/compiler/compile.js";
import type { ModuleContext } from "../../speed/compiler/context/module-context.js";
import {
  type ClaimIndices,
  writeCheckState,
  writeCheckStep,
  writeMayTerminate,
} from "../../speed/compiler/invariants.js";
import { defineDiffers } from "../../speed/compiler/steps/branches.js";
import { predicateMask } from "../../speed/compiler/steps/footprint-masks.js";
import type { Callee } from "../../speed/wasm/function-builder.js";
import type { LoweredCode } from "./code.js";
import { writeExpand, writeExpandInstance } from "./expand.js";
import { allProbes, withStateProbes, withStepProbes } from "./probes.js";
import { statePredicatesOf, writeForHangs } from "./temporal/graph.js";
import { Recording } from "./temporal/recording.js";

export interface CompileLoweredOptions {
  readonly isProfiled: boolean;
  /** Writes `representative(frame)`, which replaces an unpacked state by the representative of its orbit. */
  readonly representative?: ((context: ModuleContext) => Callee) | undefined;
}

/** The result has no sleep sets and no cache of steps: these need one transition for each action of the program. */
export function compileLowered(lowered: LoweredCode, options: CompileLoweredOptions): CompiledModel {
  const { machine, layout, program, storage } = lowered;
  const claims = claimIndicesOf(lowered);
  return {
    mayAsk: lowered.mayAsk,
    words: layout.packed,
    keyWords64: lowered.isKeyed ? 1 : undefined,
    transitions: machine.transitions.length,
    invariants: claims.invariants.length,
    reachables: 0,
    constraints: program.model.constraints.length,
    stepInvariants: claims.stepInvariants.length,
    sites: 0,
    isProfiled: options.isProfiled,
    storage,
    statePredicates: statePredicatesOf(lowered),
    write: (target) => writeSearch(lowered, target, options),
    ...(lowered.solvesInit && { writeInitial: (target) => writeInit(lowered, target, options) }),
  };
}

function writeInit(lowered: LoweredCode, target: EmitTarget, options: CompileLoweredOptions): EmittedInitial {
  const context = lowered.contextOf(target, true);
  const initial = lowered.writeInitial(context, options.representative?.(context));
  return { initial, hosted: lowered.hostedOf?.(context), heap: context.heap.functions, end: context.end };
}

function claimIndicesOf({ program }: LoweredCode): ClaimIndices {
  const ofKind = (wanted: string) => program.model.claims.flatMap(({ kind }, at) => (kind === wanted ? [at] : []));
  return { invariants: ofKind("invariant"), reachables: [], stepInvariants: ofKind("step invariant"), refinements: [] };
}

function writeSearch(lowered: LoweredCode, target: EmitTarget, options: CompileLoweredOptions): EmittedFunctions {
  const recording = target.recordedAtoms && new Recording(lowered, target, target.recordedAtoms);
  const context = recording?.context ?? lowered.contextOf(target);
  const { model } = context;
  const claims = claimIndicesOf(lowered);
  const evaluation = allocateEvaluation(context, claims);
  const words = lowered.machine.evaluator.arms.taken.length;
  const arms = { address: context.allocate(4 * words), words };
  const stepProbes = lowered.probes.filter(({ isOfStep }) => isOfStep);
  const stateProbes = lowered.probes.filter(({ isOfStep }) => !isOfStep);
  const checkAny = withStepProbes(writeCheckStep(claims, evaluation)?.checkStep, stepProbes, evaluation, arms.address);
  const checkStep = checkAny && lowered.maySkipStuttering ? unlessStuttering(checkAny, context) : checkAny;
  const representative = options.representative?.(context);
  const endings = new Map<number, Callee>();
  const beforeEmit = (transition: number): Callee | undefined =>
    representative
      ? endings.getOrInsertComputed(transition, () => writeReduction(context, transition, checkStep, representative))
      : checkStep;
  const ofStates = [...model.claims.filter(({ kind }) => kind === "invariant"), ...model.constraints];
  const predicates = ofStates.map(({ predicate }) => present(predicate));
  const ofHangs = target.atoms && writeForHangs(lowered, target.atoms, context);
  const hooks = {
    beforeEmit: ofHangs?.beforeEmit ?? recording?.beforeEmit(beforeEmit) ?? beforeEmit,
    arms: arms.address,
    hasOrigins: ofHangs !== undefined,
  };
  const initial = lowered.solvesInit ? context.function([], []) : lowered.writeInitial(context, representative);
  const expand = (lowered.isDrawn ? writeExpandInstance : writeExpand)(lowered, context, hooks);
  return {
    atoms: ofHangs?.truths,
    initial,
    expand: recording?.writeExpand(expand) ?? expand,
    recording: recording?.cells,
    arms,
    checkState: withStateProbes(writeCheckState(claims, evaluation), stateProbes, evaluation, arms.address),
    checkedBits: lowered.hasFootprints
      ? predicateMask([...predicates, ...allProbes(stateProbes).map(({ isUnmet }) => isUnmet)], context)
      : undefined,
    mayTerminate: writeMayTerminate(evaluation),
    tried: context.storeWords(Uint32Array.from(lowered.machine.transitions, () => 1)),
    ...evaluation.counting,
    undecided: evaluation.undecided,
    excluded: evaluation.excluded,
    heap: context.heap.functions,
    profile: context.profiling?.rows,
    hosted: lowered.hostedOf?.(context),
    moved: context.moved,
    end: context.end,
  };
}

/** Specs that model refused requests mostly stutter. This saves a third of the time of `ep_consequence_attempt`. */
function unlessStuttering(checkStep: Callee, context: ModuleContext): Callee {
  const defined = context.function(["i32"], []);
  const { code } = defined;
  const [frame] = code.parameters;
  code.get(frame).call(defineDiffers(context));
  code.if("none", () => code.get(frame).call(checkStep));
  return defined;
}

/** Checks the step to the successor in a frame, and notes whether it changes the state, before it is permuted. */
function writeReduction(
  context: ModuleContext,
  transition: number,
  checkStep: Callee | undefined,
  representative: Callee,
): Callee {
  const defined = context.function(["i32"], []);
  const { code } = defined;
  const [frame] = code.parameters;
  if (checkStep !== undefined) code.get(frame).call(checkStep);
  code.get(frame).call(defineDiffers(context));
  code.if("none", () => {
    code.i32(context.orbitChangeFlags).i32(1).memory("i32.store8", transition);
    code.get(frame).call(representative);
  });
  return defined;
}
