import type { Program } from "../engine/program.js";
import type { RefinedSpec } from "../engine/temporal.js";
import { present } from "../values/value.js";
import type { CompiledMappedSteps, EmittedMappedSteps } from "./abi/abi.js";
import { NODE_HEADER } from "./abi/heap-layout.js";
import { writeAbstractSpec } from "./abstract-spec.js";
import { FunctionContext } from "./context/function-context.js";
import { ModuleContext } from "./context/module-context.js";
import { layoutOf } from "./layout/state-layout.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { unpackState } from "./steps/pack-states.js";
import { intern } from "./values/intern.js";
import type { Code, Local } from "./wasm/function-builder.js";

/*
 * The steps of an abstract spec with their actors, for its fairness. A packed abstract state is interned, and its
 * number is that of the node.
 */

export function mappedSteps(program: Program, refined: RefinedSpec): CompiledMappedSteps {
  const layout = layoutOf(program);
  return { write: (target) => emitMappedSteps(new ModuleContext(program, layout, target, evaluateEnabled), refined) };
}

function emitMappedSteps(context: ModuleContext, refined: RefinedSpec): EmittedMappedSteps {
  const emit = context.function(["i32", "i32"], ["i32"]);
  const { words, actors, map, mapped, from, expand } = writeAbstractSpec(refined, context, emit, true);
  const pushNumber = (code: Code, state: Local): Code => code.get(state).i32(words).call(intern(context));
  pushNumber(emit.code, present(emit.code.parameters[0]));
  emit.code.i32(0).memory("i32.load", present(actors).cell).call(context.host.emit);

  const numberOf = context.function(["i32"], ["i32"]);
  const { code } = numberOf;
  const state = code.local("i32");
  unpackState(present(code.parameters[0]), from, new FunctionContext(context, code, undefined));
  code.i32(1).call(map).i32(1).op("i32.ne");
  code.if("none", () => code.i32(0).op("return"));
  code.i32(mapped).memory("i32.load").set(state);
  pushNumber(code, state);

  const successors = context.function(["i32"], []);
  successors.code.get(successors.code.parameters[0]).i32(2).op("i32.shl").i32(NODE_HEADER).op("i32.add").call(expand);
  return { map: numberOf, expand: successors, end: context.end, heap: context.heap.functions };
}
