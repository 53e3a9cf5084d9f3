import { cached } from "../../../base/cached.js";
import { present } from "../../../base/present.js";
import {
  type CompiledStatePredicates,
  type EmitTarget,
  type EmittedStatePredicates,
  FAULT,
} from "../../../engine/abi/abi.js";
import type { Atom } from "../../../engine/abi/parts.js";
import { originCells } from "../../../engine/branch-origin.js";
import { mix } from "../../../engine/draws.js";
import { FunctionContext } from "../../../typed/compiler/context/function-context.js";
import type { ModuleContext } from "../../../typed/compiler/context/module-context.js";
import { writeTruth } from "../../../typed/compiler/invariants.js";
import { writeStateTruth } from "../../../typed/compiler/predicates.js";
import type { Callee } from "../../../wasm/function-builder.js";
import { type TlaAtom, unusedIfOpen } from "../../temporal/atoms.js";
import type { LoweredCode } from "../code.js";
import { writeExpand } from "../expand.js";
import { LoweredAtoms } from "./atoms.js";
import { BranchList } from "./branch-list.js";

/*
 * The steps and state predicates of the graph for temporal claims, as lowered code. Two steps have the same actor only
 * if the same atoms are true of them. The graph takes the meaning of each actor from the evaluator, at its first step.
 */

/** Returns `CompiledModel.statePredicates`. Its first call lowers the atoms. */
export function statePredicatesOf(lowered: LoweredCode): (atoms: readonly Atom[]) => CompiledStatePredicates {
  let known: LoweredAtoms | undefined;
  return (requested) => {
    known ??= new LoweredAtoms(lowered);
    const [atoms, ofStates] = [known, requested as readonly TlaAtom[]];
    return {
      isLowered: true,
      hasLoops: lowered.isKeyed,
      eagerPredicates: ofStates.length,
      unusedIfOpen: unusedIfOpen(ofStates),
      write: (target) => writeGraph(lowered, atoms, ofStates, target),
    };
  };
}

function writeGraph(
  lowered: LoweredCode,
  atoms: LoweredAtoms,
  ofStates: readonly TlaAtom[],
  target: EmitTarget,
): EmittedStatePredicates {
  const emit = target.module.function({ parameters: ["i32", "i32"], results: ["i32"] });
  const context = lowered.contextOf({ ...target, host: { ...target.host, emit } });
  const list = new BranchList(context, atoms.ofSteps.length);
  list.writeAdd(emit.code);
  const label = writeLabel(atoms, list, context);
  const masks = masksOf(atoms, lowered.machine.instances.length, list.labelWords);
  const byMask = new Map<string, Callee>();
  const beforeEmit = (_: number, instance: number): Callee => {
    const mask = present(masks[instance]);
    return cached(byMask, mask.join(), () => writeMasked(label, mask, list, context));
  };
  const expand = list.writeExpand(writeExpand(lowered, context, { beforeEmit }), target.host.emit);
  const truths = writeTruths(atoms, ofStates, context);
  return { expand, actor: list.actor, actors: 0, truths, end: context.end, heap: context.heap.functions };
}

function writeTruths(atoms: LoweredAtoms, ofStates: readonly TlaAtom[], context: ModuleContext): Callee[] {
  const evaluation = { context, frame: context.allocate(context.frames.bytes), counting: undefined };
  return ofStates.map(({ index }) =>
    writeStateTruth({ expr: present(atoms.ofStates[index]), names: [], is: undefined, has: undefined }, evaluation),
  );
}

/** See `EmitTarget.atoms` and `GROUPS_WANTED`. The hash is of the atoms that are true of a step. */
export function writeForHangs(lowered: LoweredCode, ofStates: readonly Atom[], context: ModuleContext) {
  const atoms = new LoweredAtoms(lowered);
  const next = context.allocate(context.frames.bytes);
  const evaluation = { context, frame: context.frames.at(0), next, counting: undefined };
  const tests = atoms.tests.map((test) => writeTruth(test, evaluation));
  const writeHash = (own: readonly number[]): Callee => {
    const defined = context.function(["i32"], []);
    const [{ code }, origin] = [defined, present(context.host.origin)];
    code.i32(origin).memory("i32.load", originCells.transfer).op("i32.eqz");
    code.if("none", () => code.op("return"));
    new FunctionContext(context, code, undefined).copyState(code.parameters[0], next);
    code.i32(origin).i32(1);
    for (const at of own) {
      code.i32(mix(at, 1) << 1);
      for (const test of present(atoms.ofSteps[at]).tests) code.call(present(tests[test])).op("i32.mul");
      code.op("i32.xor");
    }
    code.memory("i32.store", originCells.transfer);
    return defined;
  };
  const hashes = new Map<string, Callee>();
  const beforeEmit = (_: number, instance: number): Callee => {
    const own = atoms.ofSteps.flatMap(({ instances }, at) => (instances?.includes(instance) === false ? [] : at));
    return cached(hashes, own.join(), () => writeHash(own));
  };
  return { beforeEmit, truths: writeTruths(atoms, ofStates as readonly TlaAtom[], context) };
}

/** Returns for each instance the bits of the atoms that its branches can make true. */
function masksOf({ ofSteps }: LoweredAtoms, count: number, words: number): readonly Int32Array[] {
  const masks = Array.from({ length: count }, () => new Int32Array(words));
  for (const [bit, { instances }] of ofSteps.entries()) {
    for (const mask of instances?.map((instance) => present(masks[instance])) ?? masks)
      mask[bit >> 5] = present(mask[bit >> 5]) | (1 << (bit & 31));
  }
  return masks;
}

/** `label(successor)` sets the bit of each atom whose tests are true of the step to a frame. */
function writeLabel({ tests, ofSteps }: LoweredAtoms, list: BranchList, context: ModuleContext): Callee {
  const next = context.allocate(context.frames.bytes);
  const evaluation = { context, frame: context.frames.at(0), next, counting: undefined };
  const defined = context.function(["i32"], []);
  const { code } = defined;
  new FunctionContext(context, code, undefined).copyState(code.parameters[0], next);
  const truths = tests.map((test) => {
    const truth = code.local("i32");
    code.call(writeTruth(test, evaluation)).tee(truth).i32(FAULT).op("i32.ge_u");
    code.if("none", () => code.i32(list.hasFailed).i32(1).memory("i32.store"));
    return truth;
  });
  for (let word = 0; word < list.labelWords; word++) {
    code.i32(list.label).i32(0);
    for (const [bit, atom] of ofSteps.slice(32 * word, 32 * word + 32).entries()) {
      code.i32(1);
      for (const test of atom.tests) code.get(present(truths[test])).op("i32.and");
      code.i32(bit).op("i32.shl", "i32.or");
    }
    code.memory("i32.store", 4 * word);
  }
  return defined;
}

function writeMasked(label: Callee, mask: Int32Array, list: BranchList, context: ModuleContext): Callee {
  const defined = context.function(["i32"], []);
  const { code } = defined;
  code.get(code.parameters[0]).call(label);
  for (const [word, bits] of mask.entries()) {
    const address = list.label + 4 * word;
    code.i32(address).i32(address).memory("i32.load").i32(bits).op("i32.and").memory("i32.store");
  }
  return defined;
}
