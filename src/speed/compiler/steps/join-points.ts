import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import { FunctionContext, type Region } from "../context/function-context.js";
import { Frames } from "../context/module-context.js";
import { reportFull } from "../values/intern.js";
import { type Branch, stopIf, writeAlternative } from "./branches.js";
import type { Continuation } from "./statements.js";

/*
 * The code after a choice is duplicated in each of its alternatives. A sequence of choices would make the code grow
 * exponentially. Once a step is large, the code after a choice becomes a function: a join point. Its parameters are the
 * names bound so far, and it works on a copy of the state in its own frames. If many choices follow, it always becomes
 * a function. Otherwise each alternative that was written before the step was large would have its own copies of them.
 */

/** The size of a step's code up to which continuations are duplicated, in bytes. */
const DUPLICATE_LIMIT = 1 << 16;

/** Maximum number of choices in sequence that are written as one function. */
const MAX_CHOICES = 100;

interface JoinPoint {
  readonly defined: DefinedFunction;
  readonly names: readonly (readonly [number: number, local: Local])[];
  readonly frame: number;
}

/**
 * Returns a continuation that can be written for several branches.
 *
 * @param choices how many choices it contains
 */
export function withJoinPoint(continuation: Continuation, choices: number): Continuation {
  let target: JoinPoint | undefined;
  return (f, branch) => {
    if (target === undefined && choices <= MAX_CHOICES && f.codeSize < DUPLICATE_LIMIT) {
      continuation(f, branch);
      return;
    }
    target ??= writeJoinPoint(continuation, f, branch, choices > MAX_CHOICES);
    callJoinPoint(target, f);
    f.code.br(branch.next);
  };
}

function writeJoinPoint(continuation: Continuation, f: FunctionContext, branch: Branch, isLong: boolean): JoinPoint {
  const names = [...f.names];
  const types = names.map(([, { type }]) => type);
  const frames = new Frames(f.context);
  const defined = f.context.function(types, ["i32"]);
  const callee = new FunctionContext(f.context, defined.code, undefined, frames);
  callee.continueFrom(f, [...f.names.keys()]);
  callee.frame = frames.at(0);
  callee.live = f.live && [];
  const write = (): void => {
    writeAlternative(callee, branch, (inner) => continuation(callee, inner));
    callee.code.i32(0);
  };
  if (isLong) f.context.runOrQueue(write);
  else write();
  return { defined, names, frame: callee.frame };
}

function callJoinPoint({ defined, names, frame }: JoinPoint, f: FunctionContext): void {
  const { code } = f;
  f.copyFrame(frame);
  const stop = f.local("i32");
  withSavedFrames(f.live ?? [], f, () => {
    for (const [number, { type }] of names) {
      const local = f.names.get(number);
      if (local?.type === type) code.get(local);
      // The name is bound only in the alternative that was written first.
      else if (type === "i32") code.i32(0);
      else code.i64(0);
    }
    code.call(defined).set(stop);
  });
  code.get(stop);
  stopIf(f);
}

/* A recursive call preserves locals but not memory, so the caller saves the memory that it still needs on a stack. */

/** Saves memory regions, runs the body and restores them. A full stack is reported as a full heap. */
export function withSavedFrames(regions: readonly Region[], f: FunctionContext, body: () => void): void {
  if (regions.length === 0) {
    body();
    return;
  }
  const { code } = f;
  const { top, limit } = f.context.savedFrames;
  const bottom = f.local("i32");
  let bytes = 0;
  const saved = regions.map((region) => {
    bytes += region.bytes;
    return { ...region, at: bytes - region.bytes };
  });
  code.i32(top).memory("i32.load").set(bottom);
  code.get(bottom).i32(bytes).op("i32.add").i32(limit).op("i32.gt_u");
  code.if("none", () => reportFull(code));
  for (const each of saved) code.get(bottom).i32(each.at).op("i32.add").i32(each.address).i32(each.bytes).memoryCopy();
  code.i32(top).get(bottom).i32(bytes).op("i32.add").memory("i32.store");
  body();
  for (const each of saved) code.i32(each.address).get(bottom).i32(each.at).op("i32.add").i32(each.bytes).memoryCopy();
  code.i32(top).get(bottom).memory("i32.store");
}
