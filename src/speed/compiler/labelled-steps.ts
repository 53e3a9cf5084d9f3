import type { ExprAtom } from "../../core/model/program/atoms.js";
import type { Program } from "../../core/model/program/program.js";
import { type EmitTarget, type EmittedStatePredicates, labelWords } from "../abi/abi.js";
import type { StateSymmetry } from "../symmetry/orbits.js";
import { ModuleContext } from "./context/module-context.js";
import { layoutOf } from "./layout/state-layout.js";
import { writeAtom, writeStateTruth } from "./predicates.js";
import { Actors } from "./steps/actor-numbers.js";
import { defineDiffers } from "./steps/branches.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { emittingIn, expand } from "./steps/successors.js";
import { defineRepresentative } from "./symmetry/canonicalize.js";
import { defineIntern } from "./values/intern.js";

/** See `CompiledModel.labelledSteps`. */
export function emitLabelledSteps(
  program: Program,
  symmetry: StateSymmetry,
  ofStates: readonly ExprAtom[],
  ofSteps: readonly ExprAtom[],
  hasActors: boolean,
  target: EmitTarget,
): EmittedStatePredicates {
  const emit = target.module.function({ parameters: ["i32", "i32"], results: ["i32"] });
  const host = { ...target.host, emit };
  const context = new ModuleContext(program, layoutOf(program), { ...target, host }, evaluateEnabled, symmetry);
  const order = labelWords.truths + ofSteps.length;
  const words = symmetry.types.reduce((sum, { size }) => sum + size, order);
  const [label, node] = [context.allocate(4 * words + 8), context.allocate(4)];
  const actors = new Actors(context, hasActors ? "fair" : "none");
  defineRepresentative(context, symmetry, label + 4 * order);

  const [state, transition] = emit.code.parameters;
  emit.code.copyWord(actors.cell, 0, label, 4 * labelWords.actor);
  emit.code.i32(node).i32(label).i32(words).call(defineIntern(context)).memory("i32.store");
  emit.code.get(state).get(transition).call(target.host.emit);

  const emitting = emittingIn(context, actors);
  const checkStep = writeStepTruths(ofSteps, label, context);
  const steps = expand({ ...emitting, checkStep });
  const frame = context.allocate(context.frames.bytes);
  const truths = ofStates.map((atom) => writeStateTruth(atom, { context, frame, counting: undefined }));
  return { expand: steps, actor: node, actors: 0, truths, end: context.end, heap: context.heap.functions };
}

/** `truths(successor)` writes the words of a label that depend on the successor before it is permuted. */
function writeStepTruths(atoms: readonly ExprAtom[], label: number, context: ModuleContext) {
  const next = context.allocate(context.frames.bytes);
  const truths = atoms.map((atom) =>
    writeAtom(atom, { context, frame: context.frames.at(0), next, counting: undefined }),
  );
  const { defined, code, f } = context.beginFunction(["i32"], []);
  f.copyState(code.parameters[0], next);
  code
    .i32(label)
    .i32(next)
    .call(defineDiffers(context))
    .memory("i32.store", 4 * labelWords.isChanging);
  for (const [at, truth] of truths.entries())
    code
      .i32(label)
      .call(truth)
      .memory("i32.store", 4 * (labelWords.truths + at));
  return defined;
}
