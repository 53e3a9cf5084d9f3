import type { ViewChange } from "../../../core/contracts/temporal.js";
import type { CompiledView, EmittedView } from "../../abi/abi.js";
import type { Code } from "../../wasm/function-builder.js";
import type { RetainedStates } from "../packed/retained-states.js";
import { Block } from "./batch.js";
import {
  addressOf,
  BLOCK,
  type BlockPlan,
  type BlockSize,
  BRANCH,
  BRANCHES,
  blockModule,
  eachState,
  type PlannedCode,
  planOf,
  writeEmit,
  writeExpand,
} from "./batch-code.js";

/*
 * Compiled code that computes the views of a block of states, and of their successors. A view consists of the values
 * of some expressions. The code exports `expand` and `rehash` as in batch-code.ts, and:
 *
 *   compare(count) → changes   writes the view of each of the first `count` states and of each target. Writes
 *                              the indices of branches along which the view changes, and returns their number.
 *                              A change that occurred not long before is left out
 */

/** Size of the table of earlier changes, which holds the latest change of each hash: before, after, transition. */
const CHANGES = 1 << 14;
const CHANGE_BYTES = 16;
const FACTOR = 0x9e37_79b1;

export interface ProjectionCode extends PlannedCode {
  /** Addresses of words: the view of each state, that of each target, and the indices of branches. */
  readonly states: number;
  readonly targets: number;
  readonly changed: number;
  readonly actors: number;
}

interface Tables extends Pick<ProjectionCode, "states" | "targets" | "changed"> {
  readonly changes: number;
}

/** Compiles the code for a block. Parameters and errors are those of `graphCode`. */
function projectionCode(
  model: CompiledView,
  { words, branches }: BlockSize,
  base: number,
  maxPages: number | undefined,
): ProjectionCode {
  const plan = planOf(words, branches, base);
  const { module, emit, host } = blockModule(maxPages, model);
  const written = model.write({ module, host, base: plan.end });
  const states = Math.ceil(written.end / 8) * 8;
  const targets = states + 4 * BLOCK;
  const changed = targets + 4 * branches;
  const changes = changed + 4 * branches;
  writeEmit(emit.code, written.instances, plan);
  writeExpand(module.function({ parameters: ["i32"], results: ["i32"] }, "expand"), written.expand, plan);
  const compare = module.function({ parameters: ["i32"], results: ["i32"] }, "compare");
  writeCompareViews(compare.code, written, { states, targets, changed, changes }, plan);
  if (written.heap !== undefined) module.export("rehash", written.heap.rehash);
  const actors = written.instances.actors;
  const end = changes + CHANGES * CHANGE_BYTES;
  const { heap, hosted } = written;
  return { plan, code: module.encode(), states, targets, changed, actors, end, hasHeap: heap !== undefined, hosted };
}

function writeCompareViews(code: Code<["i32"]>, { view }: EmittedView, tables: Tables, plan: BlockPlan): void {
  const [at, branch, end, target] = code.locals("i32", "i32", "i32", "i32");
  const [next, before, after, entry, transition] = code.locals("i32", "i32", "i32", "i32", "i32");
  code.i32(0).set(target);
  code.repeat((done) => {
    code.get(target).i32(0).memory("i32.load", plan.found).op("i32.ge_u").brIf(done);
    code.get(target).i32(2).op("i32.shl").add(target, 1);
    addressOf(code, target, plan).call(view).memory("i32.store", tables.targets);
  });
  code.i32(plan.out).set(branch).i32(tables.changed).set(next);
  eachState(code, at, plan, (address) => {
    code.get(at).i32(2).op("i32.shl").get(address).call(view).tee(before).memory("i32.store", tables.states);
    code.get(at).i32(2).op("i32.shl").memory("i32.load", plan.ends).elementAddress(BRANCH, plan.out).set(end);
    code.repeat((done, again) => {
      code.get(branch).get(end).op("i32.ge_u").brIf(done);
      code.get(branch).memory("i32.load").i32(2).op("i32.shl");
      code.memory("i32.load", tables.targets - 4).set(after);
      code.get(branch).memory("i32.load", 4).set(transition);
      code.add(branch, BRANCH);
      code.get(before).get(after).op("i32.eq").brIf(again);
      code.get(before).i32(FACTOR).op("i32.mul").get(after).op("i32.xor").i32(FACTOR).op("i32.mul");
      code.get(transition).op("i32.xor").i32(FACTOR).op("i32.mul");
      code
        .i32(32 - Math.log2(CHANGES))
        .op("i32.shr_u")
        .i32(Math.log2(CHANGE_BYTES))
        .op("i32.shl")
        .set(entry);
      const change = [before, after, transition].map((local, word) => ({ local, cell: tables.changes + 4 * word }));
      code.i32(1);
      for (const { local, cell } of change) code.get(entry).memory("i32.load", cell).get(local).op("i32.eq", "i32.and");
      code.brIf(again);
      for (const { local, cell } of change) code.get(entry).get(local).memory("i32.store", cell);
      code
        .get(next)
        .get(branch)
        .i32(plan.out + BRANCH)
        .op("i32.sub")
        .i32(BRANCH)
        .op("i32.div_u")
        .memory("i32.store");
      code.add(next, 4);
    });
  });
  code.get(next).i32(tables.changed).op("i32.sub").i32(2).op("i32.shr_u");
}

/**
 * Computes the views of the states that a search expanded, and their changes along the steps, one state after
 * another.
 */
export class Projection {
  /** The view of each state, by its number in the current heap. */
  readonly #views: Uint32Array;
  /** Number of the current heap. Another heap may give the same numbers again. */
  #heaps = 0;
  readonly #retained: RetainedStates;
  readonly #model: CompiledView;
  /** Called for each change, for some more than once. False ends the enumeration. */
  readonly #onChange: (change: ViewChange) => boolean;
  /** The views of states without steps. */
  readonly stuck = new Set<number>();
  #block: Block<ProjectionCode>;
  #processed = 0;
  #hasEnded = false;

  /** @throws Unsupported; RangeError if there is no memory */
  constructor(retained: RetainedStates, model: CompiledView, onChange: (change: ViewChange) => boolean) {
    this.#retained = retained;
    this.#model = model;
    this.#onChange = onChange;
    this.#views = new Uint32Array(retained.expanded);
    this.#block = this.#createBlock(BRANCHES);
  }

  /** Number of states, and of the initial ones, which come first. */
  get states(): number {
    return this.#retained.states.length;
  }

  get initial(): number {
    return this.#retained.initial;
  }

  get left(): number {
    return this.#hasEnded ? 0 : this.#retained.expanded - this.#processed;
  }

  /** Returns the view of a state, or undefined while it is not known. */
  viewOf(state: number): number | undefined {
    return state < this.#processed ? this.#uniqueNumber(this.#views[state] ?? 0) : undefined;
  }

  /** Processes up to `blocks` blocks of states. Returns false at the end. */
  advance(blocks: number): boolean {
    for (let more = blocks; more > 0 && this.left > 0; more--) this.#evaluateViews(Math.min(BLOCK, this.left));
    return this.left > 0;
  }

  #evaluateViews(count: number): void {
    const block = this.#block;
    block.load(this.#processed, count);
    const done = block.expand(count);
    if (done === 0) {
      this.#block = this.#createBlock(8 * block.plan.branches);
      this.#heaps += 1;
      this.#processed = 0;
      return;
    }
    const changes = block.call("compare", done);
    const first = this.#processed;
    this.#views.set(block.wordsAt(block.code.states, done), first);
    this.#processed += done;
    this.#addStuck(first, done);
    for (let at = 0; at < changes && !this.#hasEnded; at++)
      this.#reportChanges(first, done, block.views.get(block.code.changed + 4 * at));
    block.rehash();
  }

  #reportChanges(first: number, done: number, index: number): void {
    const { plan, views, code } = this.#block;
    const { state, branch } = this.#block.branchAt(index, done);
    const target = views.get(plan.out + BRANCH * index);
    const after = views.get(code.targets + 4 * (target - 1));
    const from = first + state;
    const before = this.#uniqueNumber(this.#views[from] ?? 0);
    const step = views.get(plan.out + BRANCH * index + 4) >>> 0;
    const taken = { transition: Math.floor(step / code.actors), actor: step % code.actors };
    if (!this.#onChange({ from, branch, before, after: this.#uniqueNumber(after), ...taken })) this.#hasEnded = true;
  }

  #addStuck(first: number, done: number): void {
    let before = 0;
    for (const [at, end] of this.#block.wordsAt(this.#block.plan.ends, done).entries()) {
      if (end === before) this.stuck.add(this.#uniqueNumber(this.#views[first + at] ?? 0));
      before = end;
    }
  }

  /** Returns a number that is unique among all heaps. */
  #uniqueNumber(view: number): number {
    return view + 2 ** 32 * this.#heaps;
  }

  /** @throws Unsupported; RangeError if there is no memory */
  #createBlock(branches: number): Block<ProjectionCode> {
    const size = { words: this.#retained.words, branches };
    const loaded = this.#retained.load((base, maxPages) => projectionCode(this.#model, size, base, maxPages));
    return new Block(this.#retained, loaded);
  }
}
