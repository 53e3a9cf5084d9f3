import { present } from "../../../core/base/present.js";
import { originCells } from "../../../core/contracts/branch-origin.js";
import { mix } from "../../../core/contracts/draws.js";
import type { Atom } from "../../../core/contracts/spec-parts.js";
import type { Expr } from "../../../core/model/ir.js";
import type { CompiledStatePredicates, EmitTarget, EmittedStatePredicates } from "../../../speed/abi/abi.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import { writeTruth } from "../../../speed/compiler/invariants.js";
import { writeStateTruth } from "../../../speed/compiler/predicates.js";
import type { Callee } from "../../../speed/wasm/function-builder.js";
import { type TlaAtom, unusedIfOpen } from "../../temporal/atoms.js";
import type { LoweredCode } from "../code.js";
import { writeExpand } from "../expand.js";
import { LoweredAtoms } from "./atoms.js";
import { Labels } from "./labels.js";

/*
 * The steps and state predicates of the graph for temporal claims, as lowered code. Two steps have the same actor only
 * if the same atoms are true of them. The graph takes the meaning of each actor from the evaluator, at its first step.
 * It needs this module only for states whose steps the search has not recorded (recording.ts).
 */

/** Returns `CompiledModel.statePredicates`. Its first call lowers the atoms. */
export function statePredicatesOf(lowered: LoweredCode): (atoms: readonly Atom[]) => CompiledStatePredicates {
  return (requested) => {
    const [atoms, ofStates] = [LoweredAtoms.of(lowered), requested as readonly TlaAtom[]];
    return {
      isLowered: true,
      mayAsk: lowered.mayAsk,
      atomNumbers: ofStates.map(({ index }) => index),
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
  const labels = new Labels(atoms, lowered.machine.instances.length, context);
  const { list } = labels;
  list.writeAdd(emit.code);
  const branches = writeExpand(lowered, context, { beforeEmit: (_, instance) => labels.of(instance) });
  const expand = list.writeExpand(labels.withGuards(branches), target.host.emit);
  const truths = writeTruths(atoms, ofStates, context);
  const hosted = lowered.hostedOf?.(context);
  return { expand, actor: list.actor, actors: 0, truths, hosted, end: context.end, heap: context.heap.functions };
}

function writeTruths(atoms: LoweredAtoms, ofStates: readonly TlaAtom[], context: ModuleContext): Callee[] {
  const evaluation = { context, frame: context.allocate(context.frames.bytes), counting: undefined };
  return ofStates.map(({ index }) =>
    writeStateTruth({ expr: present(atoms.ofStates[index]), names: [], is: undefined, has: undefined }, evaluation),
  );
}

/** See `EmitTarget.atoms` and `GROUPS_WANTED`. The hash is of the atoms that are true of a step. */
export function writeForHangs(lowered: LoweredCode, ofStates: readonly Atom[], context: ModuleContext) {
  const atoms = LoweredAtoms.of(lowered);
  const next = context.allocate(context.frames.bytes);
  const evaluation = { context, frame: context.frames.at(0), next, counting: undefined };
  const tests = new Map<Expr, Callee>();
  const writeHash = (own: readonly number[]): Callee => {
    const { defined, code, f } = context.beginFunction(["i32"], []);
    const origin = present(context.host.origin);
    code.i32(origin).memory("i32.load", originCells.transfer).op("i32.eqz");
    code.if("none", () => code.op("return"));
    f.copyState(code.parameters[0], next);
    code.i32(origin).i32(1);
    for (const at of own) {
      code.i32(mix(at, 1) << 1);
      const { change, guard, rest } = present(atoms.ofSteps[at]);
      for (const test of rest ? [rest] : [change, guard])
        if (test) code.call(tests.getOrInsertComputed(test, () => writeTruth(test, evaluation))).op("i32.mul");
      code.op("i32.xor");
    }
    code.memory("i32.store", originCells.transfer);
    return defined;
  };
  const hashes = new Map<string, Callee>();
  const beforeEmit = (_: number, instance: number): Callee => {
    const own = atoms.ofSteps.flatMap(({ instances }, at) => (instances?.includes(instance) === false ? [] : at));
    return hashes.getOrInsertComputed(own.join(), () => writeHash(own));
  };
  return { beforeEmit, truths: writeTruths(atoms, ofStates as readonly TlaAtom[], context) };
}
