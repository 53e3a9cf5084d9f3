import type { Type } from "../../../core/model/ir.js";
import { heap, NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { Code, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { appendSlot, beginNode, finishNode, popNode, pushLength, pushSlot } from "./heap-nodes.js";
import { pushBucketOfWords } from "./intern.js";

/*
 * Frees the nodes that one pass of a loop has built, by moving the end of the heap back. A loop starts to do so once it
 * has built much. A node refers only to older ones, so these are all who could still hold a freed number:
 *
 *   the loop itself    It calls `Passes.keep` in a pass whose values it collects.
 *   the search         `keepNodes` follows each call of `emit` and `fault`. That covers all that the end of a branch
 *                      stores: chunks, representatives, actors, mapped states.
 *   constants          `keepNodes` follows their evaluation.
 *   memoize.ts         It stores nothing while `Heap.temporary` is set.
 *   other threads      A pass gets a mark only if this thread is alone, which it then stays for the whole evaluation.
 *
 * Nodes are freed from the greater of two addresses: the mark of the pass, and `Heap.temporary`. If either is 0, none
 * is freed.
 */

/** Bytes that a loop builds before it frees. Other states often need the same nodes, and caches need them to stay. */
const KEPT_BYTES = 1 << 22;

const WAIT_NANOSECONDS = 1_000_000;

/** Makes all present nodes permanent. */
export function keepNodes({ code, context }: FunctionContext): void {
  code.i32(0).setGlobal(context.heap.temporary);
}

/** Writes loops that count the bytes that they build together. They free beyond the address in `due`. */
export function asOneLoop(f: FunctionContext, write: (due: Local) => void): void {
  if (f.freeingDue !== undefined) {
    write(f.freeingDue);
    return;
  }
  const { code, context } = f;
  const [due, temporary] = code.locals("i32", "i32");
  const before = code.size;
  code
    .i32(heap.next)
    .memory("i32.load")
    .i32(context.heap.freesAlways ? 0 : KEPT_BYTES)
    .op("i32.add")
    .set(due);
  // An address of 0 becomes the greatest number.
  code.i32(heap.crowded).memory("i32.load").i32(1).op("i32.sub");
  replaceIf("i32.lt_u", due, code);
  code.getGlobal(context.heap.temporary).set(temporary);
  const after = code.size;
  const calls = code.calls.length;
  f.freeingDue = due;
  write(due);
  f.freeingDue = undefined;
  if (mayHaveBuilt(calls, f)) {
    // If no caller frees, the caches may work again.
    code.get(temporary).op("i32.eqz");
    code.if("none", () => keepNodes(f));
  } else code.erase(before, after);
  code.release(due, temporary);
}

/** True if the code since there were this many calls can reach `intern`, as far as its callees are written. */
function mayHaveBuilt(calls: number, { code, context }: FunctionContext): boolean {
  const intern = context.heap.functions?.intern;
  if (intern === undefined) return false;
  const reached = new Set(code.calls.slice(calls));
  // Iteration over a set includes the elements added meanwhile.
  for (const callee of reached) {
    if (reached.has(intern)) return true;
    for (const next of callee.code?.calls ?? []) reached.add(next);
  }
  return context.heap.freesAlways;
}

/** Writes a loop whose passes are freed. */
export function withPasses(f: FunctionContext, write: (passes: Passes) => void): void {
  asOneLoop(f, (due) => {
    const mark = f.code.local("i32");
    f.code.i32(0).set(mark);
    write(new Passes(f, due, mark));
    f.code.release(mark);
  });
}

export class Passes {
  readonly #f: FunctionContext;
  readonly #due: Local;
  /** The end of the heap before the current pass, or 0. */
  readonly #mark: Local;
  readonly #calls: number;

  constructor(f: FunctionContext, due: Local, mark: Local) {
    this.#f = f;
    this.#due = due;
    this.#mark = mark;
    this.#calls = f.code.calls.length;
    if (f.context.heap.freesAlways && f.context.heap.functions !== undefined) this.#free();
  }

  /** This loop does not free the current pass. An outer one still may. */
  keep(): void {
    this.#f.code.i32(0).set(this.#mark);
  }

  /** Ends a pass. No value that was built since the end of the last one is valid afterwards. */
  end(): void {
    this.#ifDue(() => this.#free());
  }

  /** Like `end`, but builds the interned set in a local again. Its elements must be older than the loop. */
  endWith(set: Local, of: Type): void {
    const f = this.#f;
    this.#ifDue(() => {
      f.code.get(set);
      const node = popNode(f);
      const copy = beginNode(of, f);
      pushLength(node, of, f);
      f.forEachIndex(f.pop("i32"), (at) => {
        pushSlot(node, of, at, f);
        appendSlot(copy, f);
      });
      this.#free();
      finishNode(copy, f);
      f.code.set(set);
    });
  }

  #ifDue(write: () => void): void {
    const { code } = this.#f;
    if (!mayHaveBuilt(this.#calls, this.#f)) return;
    code.i32(heap.next).memory("i32.load").get(this.#due).op("i32.ge_u");
    code.if("none", write);
  }

  #free(): void {
    const { code, context } = this.#f;
    code.get(this.#mark).call(defineNextPass(context)).set(this.#mark);
  }
}

/** `nextPass(mark)` frees a pass, and returns the mark of the next one. */
function defineNextPass(context: ModuleContext): DefinedFunction {
  return context.define("next pass", ["i32"], ["i32"], ({ code }, mark) => {
    const { temporary } = context.heap;
    code.i32(heap.isContended).atomic("i32.atomic.load");
    code.if("none", () => waitUntilAlone(code));
    code.getGlobal(temporary).op("i32.eqz");
    code.if("none", () => code.i32(heap.next).memory("i32.load").setGlobal(temporary));
    code.get(mark).if("none", () => {
      code.getGlobal(temporary);
      replaceIf("i32.gt_u", mark, code);
      // The hash table may have moved during the pass.
      code.i32(heap.mask).memory("i32.load").i32(1).op("i32.add").i32(2).op("i32.shl");
      code.i32(heap.buckets).memory("i32.load").op("i32.add");
      replaceIf("i32.gt_u", mark, code);
      freeFrom(code, mark);
    });
    code.i32(heap.next).memory("i32.load");
  });
}

/** Pops an address, and sets the local to it if it is less, or greater. */
function replaceIf(comparison: "i32.lt_u" | "i32.gt_u", address: Local, code: Code): void {
  const other = code.local("i32");
  code.tee(other).get(address).get(other).get(address).op(comparison, "select").set(address).release(other);
}

/**
 * Waits until each other thread has finished its part of the phase, or waits here too. Those that wait then finish one
 * after the other. Returns 0 from the function if the threads of this phase are not counted.
 */
function waitUntilAlone(code: Code): void {
  const running = code.local("i32");
  code.i32(heap.running).atomic("i32.atomic.load").op("i32.eqz").returnIf(0);
  code.i32(heap.running).i32(-1).atomic("i32.atomic.rmw.add").op("drop");
  code.repeat((alone) => {
    code.i32(heap.running).i32(0).i32(1).atomic("i32.atomic.rmw.cmpxchg").tee(running).op("i32.eqz").brIf(alone);
    code.i32(heap.running).get(running).i64(WAIT_NANOSECONDS).atomic("memory.atomic.wait32").op("drop");
  });
  code.i32(heap.isContended).i32(0).atomic("i32.atomic.store");
}

/** Frees the heap from an address on. That part must consist of nodes that are in the hash table. */
function freeFrom(code: Code, from: Local): void {
  const [node, end, address, words, link] = code.locals("i32", "i32", "i32", "i32", "i32");
  code.i32(heap.next).memory("i32.load").set(end);
  code.get(from).set(node);
  code.repeat((done) => {
    code.get(node).get(end).op("i32.ge_u").brIf(done);
    code.get(node).memory("i32.load", WORD_COUNT).set(words);
    code.get(node).i32(NODE_HEADER).op("i32.add").set(address);
    pushBucketOfWords(code, address, words);
    code.set(link);
    code.repeat((found) => {
      code.get(link).memory("i32.load").get(node).op("i32.eq").brIf(found);
      code.get(link).memory("i32.load").tee(link).op("i32.eqz");
      code.if("none", () => code.op("unreachable"));
    });
    code.copyWord(node, 0, link);
    code.i32(heap.count).i32(heap.count).memory("i32.load").i32(1).op("i32.sub").memory("i32.store");
    code.get(words).elementAddress(4, address).set(node);
  });
  code.forStep(address, from, end, 4, () => code.get(address).i32(0).memory("i32.store"));
  code.i32(heap.next).get(from).memory("i32.store");
}
