import type { NamedBranch, Process, StepPart } from "../../../core/model/ir.js";
import type { Callee, Label } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { discardAll } from "../values/heap-nodes.js";
import { keepNodes } from "../values/passes.js";
import type { Actors } from "./actor-numbers.js";
import { commitArms, copyArms } from "./arms.js";
import { restoringTransfer } from "./branch-origins.js";
import { pushPacked } from "./pack-states.js";

/*
 * The branches of a step, in the order of the reference interpreter. The successor under construction is in a frame.
 * Each alternative of a choice works on a copy in the next frame, so backtracking restores nothing. A function that
 * emits branches returns 1 if the search wants to stop, else 0.
 */
export interface Branch {
  /** -1 for initial states. Undefined if nothing is emitted and the first branch stops the function. */
  readonly transition: number | undefined;
  /** True if an error stops the function, which returns it to the caller. */
  readonly isStrict?: boolean | undefined;
  /** True if the code of a walk draws from wide sets although nothing is emitted. */
  readonly mayDraw?: boolean | undefined;
  /** Pushes whether the successor in the frame is unwanted. Its branch then counts as blocked. */
  readonly testUnwanted?: ((f: FunctionContext) => void) | undefined;
  /** Defined if a branch counts only within a part of the step. */
  readonly part?: WantedPart | undefined;
  /** The target at the end of a branch, or if it is blocked. */
  readonly next: Label;
  /** Checks the step to the successor in a frame: see compiler/invariants.ts. */
  readonly checkStep?: Callee | undefined;
  /** Address of `Counters.arms`, if they are counted. */
  readonly arms?: number | undefined;
  /** Address of a word that a stuttering branch sets to 1: see program/fair-choices.ts. */
  readonly stuttered?: number | undefined;
  /** Address of `Counters.arms`, if a `send` records there that it waits: see program/full-mailboxes.ts. */
  readonly fullMailboxes?: number | undefined;
  /** Defined if the actor of each branch is needed. */
  readonly actors?: Actors | undefined;
  /** The process that takes the step. Its parameter is a bound name. */
  readonly running: Process | undefined;
}

export interface WantedPart extends StepPart {
  /** Address of a 32-bit cell: how many of its branches the current path has entered. */
  readonly entered: number;
}

/** Writes an alternative of `either`. It includes the rest of the step, so the count is right at each end. */
export function whileEntered(
  named: NamedBranch | undefined,
  { code }: FunctionContext,
  { part }: Branch,
  write: () => void,
): void {
  const add = (change: number): void => {
    if (part?.branches.includes(named?.path ?? "")) code.addAt(part.entered, change);
  };
  add(1);
  write();
  add(-1);
}

/** Writes one alternative of a choice. An error in it is reported and ends only this alternative. */
export function writeAlternative(
  f: FunctionContext,
  branch: Omit<Branch, "next">,
  body: (branch: Branch) => void,
): void {
  restoringTransfer(f, branch, () => writeCatching(f, branch, body));
}

function writeCatching(f: FunctionContext, branch: Omit<Branch, "next">, body: (branch: Branch) => void): void {
  const { code, context } = f;
  code.block("none", (next) => {
    code.block("none", (fault) => {
      f.catching(fault, () =>
        f.scoped(() => {
          copyArms(f);
          body({ ...branch, next });
        }),
      );
      code.br(next);
    });
    if (branch.transition === undefined) {
      if (!branch.isStrict) return;
      f.returnError();
      code.i32(1).op("return");
      return;
    }
    discardAll(f);
    code.i32(branch.transition).get(f.faultLocation).call(context.host.fault);
    keepNodes(f);
    stopIf(f);
  });
}

/** Returns 1 from the function if the number on the stack is not 0. */
export function stopIf(f: FunctionContext): void {
  f.code.returnIf(1);
}

/** Runs the body on a copy of the state. `FunctionContext.copyBeforeWrite` makes the copy before the first write. */
export function onCopy(f: FunctionContext, body: () => void): void {
  const { frame, depth, live, copy } = f;
  const before = live?.length;
  f.depth = depth + 1;
  f.copy = f.frames.at(f.depth);
  live?.push({ address: frame, bytes: f.frames.bytes });
  body();
  if (live !== undefined && before !== undefined) live.length = before;
  f.depth = depth;
  f.frame = frame;
  f.copy = copy;
}

/** Emits the successor in the frame. */
export function endBranch(f: FunctionContext, branch: Branch): void {
  const { transition, next, checkStep, testUnwanted, part, arms } = branch;
  if (part !== undefined) f.code.i32(part.entered).memory("i32.load").op("i32.eqz").brIf(next);
  if (testUnwanted !== undefined) {
    testUnwanted(f);
    f.code.brIf(next);
  }
  if (transition === undefined) {
    f.code.i32(1).op("return");
    return;
  }
  commitArms(arms, f);
  if (branch.stuttered !== undefined) noteStuttering(f, branch.stuttered);
  if (transition >= 0) f.context.profiling?.countTaken(f.code, transition);
  if (f.context.symmetry !== undefined && transition >= 0) noteOrbitChange(f, transition);
  if (checkStep !== undefined) f.code.i32(f.frame).call(checkStep);
  pushPacked(f, transition < 0);
  f.code.i32(transition).call(f.context.host.emit);
  keepNodes(f);
  stopIf(f);
  f.code.br(next);
}

function noteStuttering({ code, context, frame }: FunctionContext, word: number): void {
  code.i32(frame).call(defineDiffers(context)).op("i32.eqz");
  code.if("none", () => code.i32(word).i32(1).memory("i32.store"));
}

/** Sets the transition's flag if the successor differs from the expanded state, even within its orbit. */
function noteOrbitChange({ code, context, frame }: FunctionContext, transition: number): void {
  if (frame === context.frames.at(0)) return;
  const flag = context.orbitChangeFlags + transition;
  code.i32(0).memory("i32.load8_u", flag).op("i32.eqz");
  code.if("none", () => code.i32(0).i32(frame).call(defineDiffers(context)).memory("i32.store8", flag));
}

/** `differs(state)` returns whether a state differs from the one at an address, by default the expanded one. */
export function defineDiffers(context: ModuleContext, from = context.frames.at(0)): DefinedFunction {
  return context.define(`differs ${from}`, ["i32"], ["i32"], ({ code }, state) => {
    for (let word = 0; word < context.layout.words; word++) {
      code.get(state).memory("i32.load", 4 * word);
      code.i32(0).memory("i32.load", from + 4 * word);
      code.op("i32.ne").returnIf(1);
    }
    code.i32(0);
  });
}
