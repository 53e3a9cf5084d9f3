import { present } from "../../core/base/present.js";
import { originCells } from "../../core/contracts/branch-origin.js";
import type { HostFunctions } from "../../speed/abi/abi.js";
import {
  COST_ROW_BYTES,
  type CompiledModel,
  claimKinds,
  type EmitTarget,
  type EmittedFunctions,
  FALSE,
  STEP_INVARIANT,
  TRUE,
} from "../../speed/abi/abi.js";
import { armsIn, joinArms } from "../../speed/abi/arm-sets.js";
import { checksumOf } from "../../speed/search/storage/checksum.js";
import { fingerprintOf } from "../engine/fingerprint.js";
import type { Predicate } from "../engine/machine.js";
import { probedClaims, stateProbesOf } from "../engine/vacuity/probes.js";
import { recording } from "./graph.js";
import { errorLocation, type Host, type Operation } from "./host.js";
import { layoutOf, storageOf } from "./layout.js";
import { isSampled, memoCheck } from "./memo-check.js";
import { profiled } from "./profile.js";
import { type PackedSpec, Stubs } from "./stubs.js";

/* `initial`, `expand`, `checkState` and `mayTerminate` of speed/abi/abi.ts, as hosted code. */

export interface SearchedParts {
  readonly transitions: number;
  /** The length of `Counters.arms`. */
  readonly armWords: number;
  /** Indices into `Machine.claims`. */
  readonly invariants: readonly number[];
  readonly stepInvariants: readonly number[];
  readonly isProfiled: boolean;
}

type Addresses = Pick<EmittedFunctions, "tried" | "arms" | "undecided" | "excluded" | "moved" | "profile"> &
  Pick<HostFunctions, "origin">;

/** Greater than any state number. */
const NO_STATE = 0xffffffff;

const INVARIANT = claimKinds.indexOf("invariant");
const CONSTRAINT = claimKinds.indexOf("constraint");

export function compileSearch(packed: PackedSpec, parts: SearchedParts): CompiledModel {
  const { spec, options } = packed;
  const layout = layoutOf(spec, options);
  const storage = storageOf(spec, layout);
  return {
    isHosted: true,
    hasEffects: packed.effectPlan !== undefined,
    dropsWrites: packed.effectPlan?.dropsWrites,
    words: layout.words,
    keyWords64: layout.isKeyed ? 1 : undefined,
    transitions: parts.transitions,
    invariants: parts.invariants.length,
    reachables: 0,
    constraints: spec.constraints.length + spec.actionConstraints.length,
    stepInvariants: parts.stepInvariants.length,
    sites: 0,
    isProfiled: parts.isProfiled,
    storage: () => storage,
    write: (target) => writeSearch(target, packed, parts),
  };
}

function writeSearch(target: EmitTarget, packed: PackedSpec, parts: SearchedParts): EmittedFunctions {
  const { module, host } = target;
  const { transitions, invariants, stepInvariants } = parts;
  const { spec, isReduced = false } = packed;
  const stubs = new Stubs(target, packed);
  const initialized = (bytes: Uint8Array): number => {
    const address = stubs.allocate(bytes.length);
    module.data(address, bytes);
    return address;
  };
  const encoder = new TextEncoder();
  // The fingerprint of a checkpoint is that of the code.
  const identity = JSON.stringify([fingerprintOf(packed), invariants, stepInvariants, isReduced]);
  initialized(encoder.encode(checksumOf(encoder.encode(identity))));
  const counts = [...spec.constraints, ...spec.actionConstraints].flatMap(() => [0, NO_STATE]);
  const rows = stubs.allocate((transitions + 1) * COST_ROW_BYTES);
  const addresses: Addresses = {
    tried: stubs.allocate(4 * transitions),
    undecided: initialized(new Uint8Array(invariants.length + stepInvariants.length).fill(1)),
    excluded: initialized(new Uint8Array(Uint32Array.from(counts).buffer)),
    moved: isReduced ? stubs.allocate(transitions) : undefined,
    profile: host.now && rows,
    origin: host.origin,
    arms: { address: stubs.allocate(4 * parts.armWords), words: parts.armWords },
  };
  return {
    initial: stubs.define(0, "none"),
    expand: stubs.define(1, "none"),
    checkState: stubs.define(2, "i32"),
    mayTerminate: stubs.define(1, "i32"),
    errorLocation,
    evaluated: 0,
    witnessed: 0,
    ...addresses,
    ...stubs.finish("search", { ...parts, ...addresses }),
  };
}

export function searchProgram(host: Host, parameters: SearchedParts & Addresses): readonly Operation[] {
  const { machine } = host;
  const visitor = host.visitor();
  const initial = (): number => Number(machine.initial(visitor));
  const mayTerminate = (): number => (machine.checksDeadlock ? FALSE : TRUE);
  const [expand, checkState] = [expansion(host, parameters), stateCheck(host, parameters)];
  const { gate } = host;
  if (gate === undefined) return [initial, expand, checkState, mayTerminate];
  return [
    gate.guard("initial", initial),
    gate.guard("expand", expand),
    gate.guard("checkState", checkState),
    mayTerminate,
  ];
}

function expansion(host: Host, parameters: SearchedParts & Addresses): Operation {
  const { machine, views } = host;
  const { transitions, invariants, stepInvariants, tried, moved, profile, origin } = parameters;
  const { now, next } = machine;
  const undecided = parameters.undecided + invariants.length;
  const claims = probedClaims(machine, stepInvariants).map(
    (code, index) => host.gate?.ofStep(code, () => views.bytes[undecided + index] !== 0) ?? code,
  );
  const onStep = (transition: number): void => {
    for (let index = 0; index < claims.length; index++) {
      if (views.bytes[undecided + index] === 0) continue;
      const truth = host.truth(claims[index] as Predicate);
      if (truth !== TRUE) host.verdict(STEP_INVARIANT, index, truth, 0);
    }
    if (moved === undefined || views.bytes[moved + transition] !== 0) return;
    for (let at = 0; at < now.length; at++) if (now[at] !== next[at]) views.bytes[moved + transition] = 1;
  };
  const onSearchedStep = claims.length > 0 || moved !== undefined ? onStep : undefined;
  const visitor = host.visitor(origin === undefined ? onSearchedStep : withOrigin(onStep, origin, host));
  const run = profile === undefined ? () => machine.successors(visitor) : profiled(host, visitor, profile);
  const shareArms = armSharing(host, parameters);
  let isFirst = true;
  let record: (() => void) | undefined;
  let agrees: ((number: number) => boolean) | undefined;
  return (state) => {
    if (isFirst) views.words.fill(1, tried >>> 2, (tried >>> 2) + transitions);
    isFirst = false;
    host.load(state);
    const { recorder, sampling } = host;
    const number = sampling?.numberOf(state);
    if (number !== undefined && isSampled(number)) {
      agrees ??= memoCheck(machine, invariants, stepInvariants);
      if (!agrees(number)) sampling?.onDifference();
    }
    if (recorder?.begin(state)) {
      record ??= recording(host, recorder, onStep);
      record();
    } else run();
    shareArms();
    return 0;
  };
}

function withOrigin(onStep: (transition: number) => void, address: number, { machine, views }: Host): typeof onStep {
  const origins = machine.instances.map(({ origin }) => origin);
  return (transition) => {
    const { actor, alternative } = present(origins[machine.instance]);
    views.put(address + originCells.actor, actor);
    views.put(address + originCells.alternative, alternative);
    onStep(transition);
  };
}

/** Returns a function that joins the arms of the evaluator with those in memory, where a checkpoint has put its own. */
function armSharing({ machine, views }: Host, addresses: Addresses): () => void {
  const { arms } = machine.evaluator;
  let copiedChanges = 0;
  return () => {
    if (copiedChanges === arms.changes) return;
    const shared = armsIn(views.words, addresses);
    arms.taken.set(joinArms(shared.length, [shared, arms.taken]));
    shared.set(arms.taken);
    copiedChanges = arms.changes;
  };
}

function stateCheck(host: Host, parameters: SearchedParts & Addresses): Operation {
  const { invariants, undecided, excluded } = parameters;
  const shareArms = armSharing(host, parameters);
  const { machine, views, layout } = host;
  const claims = probedClaims(machine, invariants);
  const probes = stateProbesOf(machine, parameters.stepInvariants);
  const constraints = machine.constraints();
  const exclude = (index: number, number: number): void => {
    const count = excluded + 8 * index;
    views.put(count, views.get(count) + 1);
    views.put(count + 4, Math.min(views.get(count + 4) >>> 0, number >>> 0));
  };
  return (state, number) => {
    host.load(state);
    for (let index = 0; index < claims.length; index++) {
      if (views.bytes[undecided + index] === 0) continue;
      const truth = host.truth(claims[index] as Predicate);
      if (truth !== TRUE) host.verdict(INVARIANT, index, truth, number);
    }
    if (probes !== undefined) host.truth(probes);
    shareArms();
    let isInside = true;
    for (let index = 0; index < constraints.length; index++) {
      const truth = host.truth(constraints[index] as Predicate);
      if (truth === TRUE) continue;
      isInside = false;
      exclude(index, number);
      if (truth !== FALSE) host.verdict(CONSTRAINT, index, truth, number);
    }
    const dropped = layout.dropped === undefined ? 0 : views.get(state + 4 * layout.dropped);
    if (dropped > 0) exclude(constraints.length + dropped - 1, number);
    return isInside && dropped === 0 ? 1 : 0;
  };
}
