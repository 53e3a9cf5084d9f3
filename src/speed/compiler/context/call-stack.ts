import { hasStackRoom, limits } from "../../../core/base/limits.js";
import type { Span } from "../../../core/base/source.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { isCall } from "../../../core/model/analysis/call-graph.js";
import type { Expr } from "../../../core/model/ir.js";
import type { Code, Global, Local } from "../../wasm/function-builder.js";
import type { ModuleContext } from "./module-context.js";

/*
 * The memory of recursive functions. Each running call keeps its wide values in a stack frame of its own, which the
 * depth of calls selects. A stack has a frame for every depth up to the limit, so it cannot overflow.
 */

/** The largest stack in memory, in bytes. */
const MAX_STACK_BYTES = 1 << 26;

/**
 * Estimates for a function's frame on the thread's stack, in bytes. V8's baseline compiler has a slot of up to 8 bytes
 * for each local and operand, and copies the arguments of a call. Its optimising compiler needs less.
 */
const SLOT_BYTES = 8;
const FIXED_BYTES = 128;
/** The part of the thread's stack that is kept for the callers and callees of recursive functions, in bytes. */
const RESERVED_BYTES = 1 << 16;

/** These leave no operand on the stack while one of their parts is evaluated. Any other leaves at most two. */
const WITHOUT_OPERANDS = new Set<Expr["kind"]>(["let", "if", "match", "and", "or", "arithmetic", "quantifier"]);

function slotsOf(expr: Expr): number {
  if (isCall(expr)) return 2 * expr.arguments.length;
  return WITHOUT_OPERANDS.has(expr.kind) ? 0 : 2;
}

/** The frame of the recursive function that is being written. */
export class StackFrame {
  /** Holds the address of the frame. */
  readonly base: Local;
  bytes = 0;
  /** The most slots that operands and arguments take at one time. */
  maxSlots = 0;
  #slots = 0;

  constructor(code: Code) {
    this.base = code.local("i32");
  }

  /** Returns the offset of new memory, aligned to 8 bytes. */
  allocate(bytes: number): number {
    const offset = this.bytes;
    this.bytes += Math.ceil(bytes / 8) * 8;
    return offset;
  }

  /** Runs the body, which writes the code of the expression. */
  within<T>(expr: Expr, body: () => T): T {
    this.#slots += slotsOf(expr);
    this.maxSlots = Math.max(this.maxSlots, this.#slots);
    const result = body();
    this.#slots -= slotsOf(expr);
    return result;
  }
}

interface Stack {
  address: number;
  frameBytes: number;
}

export class CallStack {
  /** The number of recursive calls that are running. */
  readonly depth: Global;
  readonly #context: ModuleContext;
  /** The stack with the largest frames, for each cycle of definitions. */
  readonly #stacks = new Map<number, Stack>();

  constructor(context: ModuleContext) {
    this.#context = context;
    this.depth = context.module.global("i32");
  }

  /**
   * Writes a recursive function. `write` writes its body.
   *
   * @param cycle the same number for all definitions of a cycle, and for no other
   * @throws Unsupported if the frames could exhaust a stack before the limit on the depth
   */
  writeFunction(code: Code, cycle: number, span: Span, write: (frame: StackFrame) => void): void {
    const frame = new StackFrame(code);
    // The size of the frame is known only after the body is written, so the function reads it from memory.
    const cells = this.#context.allocate(8);
    code.getGlobal(this.depth).i32(cells).memory("i32.load", 4).op("i32.mul");
    code.i32(cells).memory("i32.load").op("i32.add").set(frame.base);
    write(frame);
    const frames = limits.recursion.value + 1;
    const native = FIXED_BYTES + SLOT_BYTES * (code.localCount + frame.maxSlots);
    if (frames * frame.bytes > MAX_STACK_BYTES)
      throw new Unsupported("a recursive definition with values of this size", span);
    if (!hasStackRoom(frames * native + RESERVED_BYTES))
      throw new Unsupported("a recursive definition of this size on this thread's stack", span);
    const stack = this.#stacks.getOrInsert(cycle, { address: 0, frameBytes: 0 });
    if (frame.bytes > stack.frameBytes) {
      stack.frameBytes = frame.bytes;
      stack.address = this.#context.allocate(frames * frame.bytes);
    }
    this.#context.module.data(cells, new Uint8Array(Uint32Array.of(stack.address, stack.frameBytes).buffer));
  }
}
