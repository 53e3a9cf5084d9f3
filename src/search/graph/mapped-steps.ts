import { type CompiledMappedSteps, type EmittedMappedSteps, FAULT, TRUE } from "../../engine/abi/abi.js";
import { NODE_HEADER } from "../../engine/abi/heap-layout.js";
import type { Permutation } from "../../engine/permutations.js";
import type { Code } from "../../wasm/function-builder.js";
import type { RetainedStates } from "../packed/retained-states.js";
import type { GraphMemory } from "../storage/graph-memory.js";
import { type Arena, Numbers } from "../storage/paged-list.js";
import { Block } from "./batch.js";
import { BLOCK, blockModule, eachState, type PlannedCode, planOf } from "./batch-code.js";

/*
 * The mapped states of the states that a search retained, and the steps of the abstract spec between them. Both are
 * computed on demand. The module exports, besides `rehash`:
 *
 *   map(count)              writes the numbers of the mapped states of the first `count` states of the block
 *   mapOne(state, isPermuted) → number
 *   conditionN(state, successor) → truth
 *   expand(number, skipped) → steps
 *                           writes the steps of a mapped state after the first `skipped` ones: two words each, the
 *                           number of the successor and the actor. Returns how many it has written, `STEPS` at most
 */

/** The most steps that one call writes. */
const STEPS = 1 << 12;
const STEP = 8;

interface MappedStepsCode extends PlannedCode, Pick<EmittedMappedSteps, "permutation"> {
  /** Addresses of the numbers that `map` writes, and of the steps that `expand` writes. */
  readonly numbers: number;
  readonly steps: number;
}

export function mappedStepsCode(
  model: CompiledMappedSteps,
  words: number,
  base: number,
  maxPages: number | undefined,
): MappedStepsCode {
  const plan = planOf(words, 1, base);
  const { module, emit, host } = blockModule(maxPages);
  const written = model.write({ module, host, base: plan.end });
  const numbers = Math.ceil(written.end / 8) * 8;
  const steps = numbers + 4 * BLOCK;
  const [next, skipped] = [steps + STEPS * STEP, steps + STEPS * STEP + 4];
  writeEmit(emit.code, { steps, next, skipped });
  const map = module.function({ parameters: ["i32"], results: [] }, "map").code;
  const at = map.local("i32");
  eachState(map, at, plan, (address) => {
    map.get(at).i32(2).op("i32.shl").get(address).i32(0).call(written.map).memory("i32.store", numbers);
  });
  const { code } = module.function({ parameters: ["i32", "i32"], results: ["i32"] }, "expand");
  const [number, before] = code.parameters;
  code.i32(next).i32(steps).memory("i32.store");
  code.i32(skipped).get(before).memory("i32.store");
  code.get(number).call(written.expand);
  code.i32(next).memory("i32.load").i32(steps).op("i32.sub").i32(STEP).op("i32.div_u");
  if (written.heap !== undefined) module.export("rehash", written.heap.rehash);
  module.export("mapOne", written.map);
  for (const [at, truth] of written.conditions.entries()) module.export(`condition${at}`, truth);
  const { permutation } = written;
  return {
    plan,
    code: module.encode(),
    permutation,
    numbers,
    steps,
    end: skipped + 4,
    hasHeap: written.heap !== undefined,
  };
}

/** `emit(number, actor) → stop` stores a step, unless it is one of those to skip. It stops if there is no room. */
function writeEmit(
  code: Code<["i32", "i32"]>,
  { steps, next, skipped }: { readonly steps: number; readonly next: number; readonly skipped: number },
): void {
  const [number, actor] = code.parameters;
  const [left, step] = code.locals("i32", "i32");
  code.i32(skipped).memory("i32.load").tee(left);
  code.if("none", () => {
    code.i32(skipped).get(left).i32(1).op("i32.sub").memory("i32.store");
    code.i32(0).op("return");
  });
  code
    .i32(next)
    .memory("i32.load")
    .tee(step)
    .i32(steps + STEPS * STEP)
    .op("i32.ge_u");
  code.if("none", () => code.i32(1).op("return"));
  code.get(step).get(number).memory("i32.store");
  code.get(step).get(actor).memory("i32.store", 4);
  code.i32(next).get(step).i32(STEP).op("i32.add").memory("i32.store");
  code.i32(0);
}

/** Bytes of mapped states between two checks of memory. */
const BYTES_PER_CHECK = 1 << 20;

export class MappedSteps {
  readonly #block: Block<MappedStepsCode>;
  /** The number of the mapped state of each state, once its block is computed. */
  readonly #numbers: Numbers;
  #isKnown = new Uint8Array(0);
  readonly #memory: GraphMemory;
  /** The end that the heap would have without mapped states, and its end when memory was last checked. */
  #heapStart = 0;
  #checkedEnd = 0;

  /** @throws Unsupported; RangeError if there is no memory */
  constructor(retained: RetainedStates, model: CompiledMappedSteps, arena: Arena) {
    const { words } = retained;
    this.#block = new Block(
      retained,
      retained.load((base, maxPages) => mappedStepsCode(model, words, base, maxPages)),
    );
    this.#numbers = new Numbers(arena);
    this.#memory = retained.memory;
    this.grow(retained);
  }

  /** Continues with all states that the same search has found since. */
  grow({ states }: RetainedStates): void {
    const ofWholeBlocks = this.#isKnown.subarray(0, Math.floor(this.#numbers.length / BLOCK));
    this.#isKnown = new Uint8Array(Math.ceil(states.length / BLOCK));
    this.#isKnown.set(ofWholeBlocks);
    this.#numbers.length = states.length;
    this.#heapStart += this.#block.heapEnd - this.#checkedEnd;
    this.#checkedEnd = this.#block.heapEnd;
  }

  /** Returns the number of the mapped state of a state, the same for equal mapped states. */
  numberOf(state: number): number {
    const block = Math.floor(state / BLOCK);
    if (this.#isKnown[block] === 0) this.#map(block);
    return this.#numbers.at(state);
  }

  numberOfPermuted(state: number, by: Permutation): number {
    const { code, views } = this.#block;
    for (const [name, address] of code.permutation) views.words.set(by.get(name) ?? [], address >>> 2);
    this.#block.load(state, 1);
    const number = this.#block.call("mapOne", code.plan.states, 1) >>> 0;
    this.#rehash();
    return number;
  }

  conditionIn(number: number, condition: number, successor: number): boolean | undefined {
    const truth = this.#block.call(`condition${condition}`, 4 * number + NODE_HEADER, 4 * successor + NODE_HEADER);
    return truth < FAULT ? truth === TRUE : undefined;
  }

  /** Returns the steps of the mapped state with a number: two words each, the successor's number and the actor. */
  stepsOf(number: number): readonly number[] {
    const all: number[] = [];
    for (let count = STEPS; count === STEPS; ) {
      count = this.#block.call("expand", number, all.length / 2);
      for (let at = 0; at < 2 * count; at++) all.push(this.#block.views.get(this.#block.code.steps + 4 * at));
    }
    this.#rehash();
    return all;
  }

  #map(block: number): void {
    const first = block * BLOCK;
    const count = Math.min(BLOCK, this.#numbers.length - first);
    this.#block.load(first, count);
    this.#block.call("map", count);
    const from = this.#block.code.numbers >>> 2;
    this.#numbers.write(first, this.#block.views.words.subarray(from, from + count));
    this.#isKnown[block] = 1;
    this.#rehash();
  }

  /** @throws RangeError if there is no memory for more mapped states and a larger hash table of them */
  #rehash(): void {
    if (this.#block.heapEnd - this.#checkedEnd > BYTES_PER_CHECK) {
      this.#checkedEnd = this.#block.heapEnd;
      this.#memory.require(BYTES_PER_CHECK + (this.#checkedEnd - this.#heapStart) / 2);
    }
    this.#block.rehash();
  }
}
