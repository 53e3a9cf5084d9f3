import { present } from "../../core/base/present.js";
import type { RefinedModel } from "../../core/model/program/atoms.js";
import type { EmittedMappedSteps } from "../abi/abi.js";
import { NODE_HEADER } from "../abi/heap-layout.js";
import type { StateSymmetry } from "../symmetry/orbits.js";
import type { Code, Local } from "../wasm/function-builder.js";
import { writeAbstractSpec } from "./abstract-spec.js";
import type { FunctionContext } from "./context/function-context.js";
import type { ModuleContext } from "./context/module-context.js";
import { storageOf } from "./layout/decode-states.js";
import { layoutOf } from "./layout/state-layout.js";
import { writeStateTruth, writeStepTruth } from "./predicates.js";
import { unpackState } from "./steps/pack-states.js";
import { permuteVariables } from "./symmetry/canonicalize.js";
import { ValuePermuter } from "./symmetry/permute-values.js";
import { defineIntern } from "./values/intern.js";

/*
 * The steps of an abstract spec with their actors, for its fairness. A packed abstract state is interned, and its
 * number is that of the node.
 */

export function emitMappedSteps(
  context: ModuleContext,
  refined: RefinedModel,
  symmetry: StateSymmetry | undefined,
): EmittedMappedSteps {
  const emit = context.function(["i32", "i32"], ["i32"]);
  const { words, actors, map, mapped, from, expand, conditions } = writeAbstractSpec(
    refined,
    context,
    emit,
    (abstract) => {
      const evaluation = { context: abstract, frame: abstract.allocate(abstract.frames.bytes), counting: undefined };
      return refined
        .conditions()
        .map((each) => (each.about === "step" ? writeStepTruth : writeStateTruth)(each, evaluation));
    },
  );
  const pushNumber = (code: Code, state: Local): Code => code.get(state).i32(words).call(defineIntern(context));
  pushNumber(emit.code, present(emit.code.parameters[0]));
  emit.code.i32(0).memory("i32.load", present(actors).cell).call(context.host.emit);

  const { defined: numberOf, code, f } = context.beginFunction(["i32", "i32"], ["i32"]);
  const state = code.local("i32");
  const [packed, isPermuted] = code.parameters;
  unpackState(packed, from, f);
  const permutation = symmetry === undefined ? new Map() : permuteIf(isPermuted, from, symmetry, f);
  code.i32(1).call(map).i32(1).op("i32.ne").returnIf(0);
  code.i32(mapped).memory("i32.load").set(state);
  pushNumber(code, state);

  const successors = context.function(["i32"], []);
  successors.code.get(successors.code.parameters[0]).i32(2).op("i32.shl").i32(NODE_HEADER).op("i32.add").call(expand);
  const { layout } = storageOf(refined.program, layoutOf(refined.program));
  return {
    layout,
    map: numberOf,
    expand: successors,
    conditions,
    permutation,
    end: context.end,
    heap: context.heap.functions,
  };
}

/** Permutes the state in a frame if the condition is not 0. Returns the addresses of the permutation. */
function permuteIf(
  condition: Local,
  frame: number,
  symmetry: StateSymmetry,
  f: FunctionContext,
): EmittedMappedSteps["permutation"] {
  const { code, context } = f;
  const permuter = new ValuePermuter(context, symmetry);
  const permute = permuteVariables(symmetry.slots, permuter);
  const copy = context.allocate(context.frames.bytes);
  code.get(condition).if("none", () => {
    permuter.writeUpdate(f);
    f.copyState(frame, copy);
    code.i32(copy).i32(frame).call(permute);
  });
  return new Map(symmetry.types.map(({ name }) => [name, permuter.permutationOf(name)]));
}
