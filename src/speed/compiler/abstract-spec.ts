import { present } from "../../core/base/present.js";
import { withSpan } from "../../core/contracts/language/unsupported.js";
import type { MappedPart } from "../../core/model/ir.js";
import type { RefinedModel } from "../../core/model/program/atoms.js";
import { withBoundsFor } from "../../core/model/values/bounded-types.js";
import { kindOf } from "../../core/model/values/infer-bounds.js";
import { FAULT, type HostFunctions } from "../abi/abi.js";
import type { DefinedFunction } from "../wasm/module-builder.js";
import type { FunctionContext } from "./context/function-context.js";
import { ModuleContext } from "./context/module-context.js";
import { rankOfKey } from "./expressions/access.js";
import { evaluate } from "./expressions/expressions.js";
import { layoutOf } from "./layout/state-layout.js";
import { Actors } from "./steps/actor-numbers.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { pushPacked, unpackSource } from "./steps/pack-states.js";
import { emittingIn, expand } from "./steps/successors.js";
import { convert } from "./values/convert.js";
import { discardAll } from "./values/heap-nodes.js";
import { element, inMemory, type Place, write } from "./values/places.js";

/*
 * The spec that another one refines, compiled into the same module with its own layout and memory. The refinement
 * mapping writes the values of its variables into a frame, which is packed like any state of the abstract spec. So
 * equal mapped states have equal words.
 */

export interface AbstractSpec {
  /** 32-bit words of a packed state. */
  readonly words: number;
  /** `expand(state)` emits the successors of a packed state. Errors are left out. */
  readonly expand: DefinedFunction;
  /**
   * `map(isSource) → truth` packs the mapped state of the state in `from`, and writes its address to `mapped`.
   * Returns 1, or `FAULT` plus the location of an error. If `isSource` is 1, later calls reuse parts of this state.
   */
  readonly map: DefinedFunction;
  readonly mapped: number;
  /** Address of the frame with the state to map. */
  readonly from: number;
  /** The heap functions of the abstract spec, if it interns values. */
  readonly heap: ModuleContext["heap"]["functions"];
  /** The actor of the emitted successor. Undefined if actors are not needed. */
  readonly actors: Actors | undefined;
  readonly conditions: readonly DefinedFunction[];
}

/**
 * @param emit receives the successors: `emit(state, transition) → stop`
 * @param writeConditions writes the conditions of fairness. Without it, steps have no actors
 */
export function writeAbstractSpec(
  refined: RefinedModel,
  context: ModuleContext,
  emit: HostFunctions["emit"],
  writeConditions?: (abstract: ModuleContext) => readonly DefinedFunction[],
): AbstractSpec {
  const from = context.allocate(context.frames.bytes);
  const mapped = context.allocate(8);
  const { module } = context;
  const fault = module.function({ parameters: ["i32", "i32"], results: ["i32"] });
  fault.code.i32(0);
  const host = { emit, fault, verdict: context.host.verdict };
  const layout = layoutOf(refined.program);
  const abstract = new ModuleContext(refined.program, layout, { module, host, base: context.end }, evaluateEnabled);
  const actors = writeConditions && new Actors(abstract);
  const steps = expand(emittingIn(abstract, actors));
  const frame = abstract.allocate(abstract.frames.bytes);
  const pack = writePack(frame, abstract);
  const conditions = writeConditions?.(abstract) ?? [];
  // Both contexts allocate memory upwards. From here on, only this spec's does.
  context.allocate(abstract.end - context.end);
  const map = writeMap(refined, abstract, { from, frame, mapped, pack }, context);
  return { words: layout.packed, expand: steps, map, mapped, from, heap: abstract.heap.functions, actors, conditions };
}

/** `pack(isSource) → state` packs the state in the frame. */
function writePack(frame: number, abstract: ModuleContext): DefinedFunction {
  const { defined, code, f } = abstract.beginFunction(["i32"], ["i32"]);
  f.frame = frame;
  code.get(present(code.parameters[0])).if("none", () => {
    const state = code.local("i32");
    pushPacked(f, true);
    code.set(state);
    unpackSource(state, f);
    code.get(state).op("return");
  });
  pushPacked(f, false);
  return defined;
}

interface MappingFrames extends Pick<AbstractSpec, "from" | "mapped"> {
  /** Address of the abstract state. */
  readonly frame: number;
  readonly pack: DefinedFunction;
}

function writeMap(
  refined: RefinedModel,
  abstract: ModuleContext,
  { from, mapped, frame, pack }: MappingFrames,
  context: ModuleContext,
): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32"], ["i32"]);
  f.frame = from;
  f.returnUnlessFailing(() => {
    for (const slot of refined.parts.keys()) writeVariable(refined, slot, frame, abstract, f);
    code.i32(mapped).get(code.parameters[0]).call(pack).memory("i32.store");
    code.i32(1);
  });
  discardAll(f);
  code.get(f.faultLocation).i32(FAULT).op("i32.add");
  return defined;
}

/** Writes the mapped value of an abstract variable. Members that a process does not have keep their zero bits. */
function writeVariable(
  { parts, members }: RefinedModel,
  slot: number,
  frame: number,
  abstract: ModuleContext,
  f: FunctionContext,
): void {
  const { type, bit } = abstract.slot(slot);
  const place = inMemory(type, undefined, frame, bit);
  const part = present(parts[slot]);
  const parameter = part.member?.parameter;
  if (parameter === undefined) {
    writePart(part, place, f);
    return;
  }
  const keys = kindOf(type, "function").key;
  for (const [member, argument] of present(members[slot])) {
    f.bindConstant(parameter, withBoundsFor(argument, parameter.type), argument);
    writePart(part, element(place, rankOfKey(member, keys), f), f);
  }
}

function writePart({ value, conversion }: MappedPart, place: Place, f: FunctionContext): void {
  withSpan(value.span, () =>
    f.scoped(() => {
      let type = evaluate(value, f);
      if (conversion !== undefined) {
        f.bind(conversion.parameter, type, f.popToLocal(type));
        type = evaluate(conversion.body, f);
      }
      // The layout may encode the same values differently.
      convert(type, place.type, f, () => f.fail(value.span));
      write(place, f);
    }),
  );
}
