import { present } from "../../core/base/present.js";
import { originCells } from "../../core/contracts/branch-origin.js";
import type { EmitTarget } from "../../speed/abi/abi.js";
import { ModuleContext } from "../../speed/compiler/context/module-context.js";
import { writeAlternative } from "../../speed/compiler/steps/branches.js";
import { evaluateEnabled } from "../../speed/compiler/steps/enabled.js";
import { unpackSource } from "../../speed/compiler/steps/pack-states.js";
import type { Callee } from "../../speed/wasm/function-builder.js";
import type { LoweredCode, TypedSpec } from "./code.js";
import { SKIP, write } from "./interned/runtime/words.js";

export interface ExpandHooks {
  /** See `Branch.arms`. */
  readonly arms?: number;
  /** True to write the actor and the alternative of each branch to `HostFunctions.origin`. */
  readonly hasOrigins?: boolean;
  /** Returns the function that receives the frame of each successor. The expanded state is in the first frame. */
  readonly beforeEmit?: (transition: number, instance: number) => Callee | undefined;
}

/** Most instances end at their first guard, which costs less than a call. Large functions are slow to compile. */
const NODES_PER_FUNCTION = 400;

export function contextOf(
  { program, layout }: Pick<TypedSpec, "program" | "layout">,
  target: EmitTarget,
): ModuleContext {
  return new ModuleContext(program, layout, target, evaluateEnabled);
}

/** `expand(state)` emits the branches of all instances, each with its transition. */
export function writeExpand(lowered: LoweredCode, context: ModuleContext, hooks: ExpandHooks = {}): Callee {
  const { profiling } = context;
  const { defined, code, f } = context.beginFunction(["i32"], []);
  unpackSource(code.parameters[0], f);
  profiling?.beginState(code);
  write({ code, context }, lowered.beforeInstances?.(context) ?? SKIP);
  for (const group of groupsOf(lowered.sizes, profiling ? 0 : NODES_PER_FUNCTION)) {
    const callee = writeInstances(group, lowered, context, hooks);
    const { transition } = present(lowered.machine.instances[present(group[0])]);
    if (profiling === undefined) code.call(callee);
    else profiling.measure(code, transition, () => code.call(callee));
    code.if("none", () => code.op("return"));
  }
  write({ code, context }, lowered.afterInstances?.(context) ?? SKIP);
  return defined;
}

/** `expand(state, instance)` emits the branches of one instance, or of all if it is negative, with their origins. */
export function writeExpandInstance(lowered: LoweredCode, context: ModuleContext, hooks: ExpandHooks): Callee {
  const { defined, code, f } = context.beginFunction(["i32", "i32"], []);
  const [state, wanted] = code.parameters;
  const { instances } = lowered.machine;
  const callees = instances.map((_, at) => writeInstances([at], lowered, context, { ...hooks, hasOrigins: true }));
  const run = (at: number): void => {
    code.call(present(callees[at])).op("drop");
  };
  const select = (from: number, to: number): void => {
    const middle = (from + to) >> 1;
    if (to - from > 1) {
      code.get(wanted).i32(middle).op("i32.lt_s");
      code.if(
        "none",
        () => select(from, middle),
        () => select(middle, to),
      );
    } else if (to > from) run(from);
  };
  unpackSource(state, f);
  code.get(wanted).i32(0).op("i32.ge_s");
  code.if("none", () => {
    select(0, instances.length);
    code.op("return");
  });
  for (const at of instances.keys()) run(at);
  return defined;
}

function groupsOf(sizes: readonly number[], most: number): readonly (readonly number[])[] {
  const groups: number[][] = [];
  let room = 0;
  for (const [instance, size] of sizes.entries()) {
    if (size >= room) {
      groups.push([]);
      room = most;
    }
    groups.at(-1)?.push(instance);
    room -= size;
  }
  return groups;
}

/** The function returns 1 if the search wants to stop. */
function writeInstances(
  instances: readonly number[],
  { machine, writeInstance }: LoweredCode,
  context: ModuleContext,
  { beforeEmit, arms, hasOrigins }: ExpandHooks,
): Callee {
  const { defined, f } = context.beginFunction([], ["i32"]);
  f.frame = f.frames.at(0);
  for (const instance of instances) {
    const { transition, origin } = present(machine.instances[instance]);
    for (const cell of hasOrigins ? (["actor", "alternative"] as const) : [])
      f.code.i32(present(context.host.origin)).i32(origin[cell]).memory("i32.store", originCells[cell]);
    context.profiling?.countTried(f.code, transition);
    writeAlternative(
      f,
      { transition, running: undefined, arms, checkStep: beforeEmit?.(transition, instance) },
      (branch) => writeInstance(instance, f, branch),
    );
  }
  f.code.i32(0);
  return defined;
}
