import { present } from "../../../core/base/present.js";
import type { Expr, ExprNode, StepReference, Type } from "../../../core/model/ir.js";
import { BOOL } from "../../../core/model/values/bounded-types.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import { FunctionContext, stackType } from "../context/function-context.js";
import { Frames } from "../context/module-context.js";
import { evaluate, evaluateToLocal } from "../expressions/expressions.js";
import { ifWanted } from "../expressions/iterate-sets.js";
import { pushConstant } from "../values/constants.js";
import { discardAll } from "../values/heap-nodes.js";
import { defineDiffers } from "./branches.js";
import {
  callCurrentLabel,
  createContext,
  type StepContext,
  writeAction,
  writeLabels,
  writeLosses,
} from "./successors.js";

/*
 * Evaluates `enabled A(e, _)` with functions that execute the branches of the step and return 1 at the end of the first
 * one. An error blocks a branch, unless the expression is `strict`. Only predicates use `enabled`, one at a time, so
 * they share one set of frames. For `taken A(e, _)`, only a branch that ends in the state after the step counts.
 */

export function evaluateEnabled(expr: ExprNode<"enabled" | "taken">, f: FunctionContext): Type {
  if (expr.kind === "enabled") {
    const search = expr.stutters ? searchForState(f.frame, f) : expr.moves && searchForMove(expr.outcome, f);
    testBranch(expr.step, { isStrict: expr.strict, ...search }, f);
    return BOOL;
  }
  const { code, context } = f;
  const differs = defineDiffers(context, present(f.next));
  code.i32(f.frame).call(differs);
  code.andThen(() => testBranch(expr.step, searchForState(present(f.next), f), f));
  return BOOL;
}

type Search = Partial<Pick<StepContext, "isStrict" | "testUnwanted" | "frames">>;

function searchForState(address: number, { context }: FunctionContext): Search {
  const differs = defineDiffers(context, address);
  return { testUnwanted: (end) => end.code.i32(end.frame).call(differs) };
}

function searchForMove(outcome: Expr | undefined, f: FunctionContext): Search {
  const isWanted = outcome === undefined ? defineDiffers(f.context, f.frame) : writeOutcome(outcome, f);
  return {
    testUnwanted: (end) => end.code.i32(end.frame).call(isWanted).op("i32.eqz"),
    // An outcome may use `taken` while this search is open.
    ...(outcome && { frames: new Frames(f.context) }),
  };
}

/** `hasOutcome(successor)` is false for a stuttering step and after an error. `f` passes its names in globals. */
function writeOutcome(outcome: Expr, f: FunctionContext): DefinedFunction {
  const { context } = f;
  const defined = context.function(["i32"], ["i32"]);
  const { code } = defined;
  const next = context.allocate(context.frames.bytes);
  const inner = new FunctionContext(context, code, undefined, f.frames);
  inner.continueFrom(f, []);
  inner.frame = f.frame;
  inner.next = next;
  for (const [number, local] of f.names) {
    const global = context.module.global(local.type === "i32" ? "i32" : "i64");
    f.code.get(local).setGlobal(global);
    code.getGlobal(global);
    inner.names.set(number, inner.pop(local.type));
  }
  inner.copyState(code.parameters[0], next);
  code.block("none", (unwanted) => {
    code.i32(next).call(defineDiffers(context, f.frame)).op("i32.eqz").brIf(unwanted);
    inner.catching(unwanted, () => evaluate(outcome, inner));
    code.op("return");
  });
  code.i32(0);
  return defined;
}

function testBranch(step: StepReference, search: Search, f: FunctionContext): void {
  const { code, context } = f;
  const wanted = step.arguments.map((argument) => argument && evaluateToLocal(argument, f));
  const types = wanted.map((each) => each?.type);
  const part = step.part && { ...step.part, entered: context.allocate(4) };
  if (part !== undefined) code.i32(part.entered).i32(0).memory("i32.store");
  const probing: StepContext = {
    part,
    context,
    frames: context.enabledFrames,
    tried: undefined,
    omitsCrashes: true,
    ...search,
  };
  const probe =
    step.kind === "action" ? writeAction(step.index, 0, probing, types) : probeProcess(step.index, probing, types[0]);
  f.copyState(f.frame, probing.frames.at(0));
  // An error while a value is built leaves unfinished nodes.
  const top = context.heap.functions && f.local("i32");
  if (top) code.i32(context.heap.top).memory("i32.load").set(top);
  for (const each of wanted) if (each !== undefined) code.get(each.local);
  code.call(probe);
  if (search.isStrict) f.failIfCalleeFailed();
  if (top) code.i32(context.heap.top).get(top).memory("i32.store");
}

/**
 * Pushes whether the state has a branch that is no crash. One that ends in an error counts. A walk must call this code
 * through `Draws.untilCertain`.
 */
export function testOrdinaryBranch(f: FunctionContext): void {
  const { code, context } = f;
  const { processes, actions, channels } = context.model;
  const frames = context.enabledFrames;
  const probing = { context, frames, tried: undefined, omitsCrashes: true, isStrict: true, mayDraw: true };
  const probes = [
    ...processes.map((_, index) => probeProcess(index, probing, undefined)),
    ...channels.filter(({ lossy }) => lossy).map((channel) => writeLosses(channel, 0, probing)),
    ...actions.map((_, index) => writeAction(index, 0, probing, [])),
  ];
  const isFound = f.local("i32");
  f.copyState(f.frame, context.enabledFrames.at(0));
  code.block("none", (found) => {
    for (const probe of probes) code.call(probe).tee(isFound).brIf(found);
  });
  // `expand` reports the errors.
  code.i32(context.calleeError).i32(0).memory("i32.store");
  discardAll(f);
  code.get(isFound);
}

/** Returns a function that tries the process's members, or only the wanted one. */
function probeProcess(index: number, stepContext: StepContext, wanted: Type | undefined): DefinedFunction {
  const { context } = stepContext;
  const steps = writeLabels(index, 0, stepContext, undefined);
  const keys = context.memberType(present(context.model.processes[index]));
  const defined = context.function(wanted === undefined ? [] : [stackType(wanted)], ["i32"]);
  const { code } = defined;
  const f = createContext(stepContext, defined);
  const [given] = code.parameters;
  const callMember = (member: Parameters<typeof callCurrentLabel>[0]): void =>
    callCurrentLabel(member, index, steps, member !== undefined, f, () => code.i32(1).op("return"));
  for (const member of present(context.program.members[index])) {
    if (member === undefined || keys === undefined || wanted === undefined || given === undefined) {
      callMember(member);
      continue;
    }
    pushConstant(member, keys, f);
    const one = { type: keys, local: f.popToLocal(keys) };
    ifWanted({ type: wanted, local: given }, one, f, () => callMember(member));
  }
  code.i32(0);
  return defined;
}
