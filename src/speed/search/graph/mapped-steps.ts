import { present } from "../../../core/base/present.js";
import type { Permutation } from "../../../core/contracts/permutations.js";
import { type CompiledMappedSteps, type EmittedMappedSteps, FAULT, TRUE } from "../../abi/abi.js";
import { MAX_ADDRESS, NODE_HEADER } from "../../abi/heap-layout.js";
import type { Code } from "../../wasm/function-builder.js";
import type { LoadedCode, RetainedStates } from "../packed/retained-states.js";
import { FlatState } from "../runtime/flat-state.js";
import { clearMemory } from "../runtime/instance.js";
import { type Arena, Numbers } from "../storage/paged-list.js";
import { Block } from "./batch.js";
import { BLOCK, blockModule, eachState, type PlannedCode, planOf } from "./batch-code.js";
import { type MappedHeap, MappedStates, SPILLED_BYTES } from "./mapped-states.js";
import { writtenOnce } from "./until-drop.js";

/*
 * The mapped states of the states that a search retained, and the steps of the abstract spec between them. Both are
 * computed on demand. The module exports, besides `rehash` and `intern`, functions whose numbers are those of nodes:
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

interface MappedStepsCode extends PlannedCode, Pick<EmittedMappedSteps, "permutation" | "layout"> {
  /** Addresses of the numbers that `map` writes, and of the steps that `expand` writes. */
  readonly numbers: number;
  readonly steps: number;
  /** The address of room for a packed mapped state. */
  readonly mapped: number;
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
  const { rehash, intern } = present(written.heap);
  module.exportAll({ rehash, intern, mapOne: written.map });
  for (const [at, truth] of written.conditions.entries()) module.export(`condition${at}`, truth);
  const { permutation, layout } = written;
  const mapped = skipped + 4;
  return {
    plan,
    code: module.encode(),
    permutation,
    numbers,
    steps,
    layout,
    mapped,
    end: mapped + 4 * layout.packed,
    hasHeap: true,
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
  code.returnIf(1);
  code.get(step).get(number).memory("i32.store");
  code.get(step).get(actor).memory("i32.store", 4);
  code.i32(next).get(step).i32(STEP).op("i32.add").memory("i32.store");
  code.i32(0);
}

/** Bytes of mapped states between two checks of memory. */
const BYTES_PER_CHECK = 1 << 20;

/** The heap grows at least by these bytes between two drops. */
const MIN_GROWTH = 2 * BYTES_PER_CHECK;

/** States that are mapped together. */
const GROUP = 1 << 7;

class MappedBlock extends Block<MappedStepsCode> implements MappedHeap {
  readonly form: FlatState = new FlatState(this, this.code.layout);

  intern(pack: (address: number) => void): number {
    const { mapped, layout } = this.code;
    pack(mapped);
    return this.call("intern", mapped, layout.packed);
  }
}

export class MappedSteps {
  readonly #retained: RetainedStates;
  readonly #write: (base: number, maxPages: number | undefined) => MappedStepsCode;
  /** Defined if the code has a heap of its own. Otherwise it uses that of the search. */
  #separate: LoadedCode<MappedStepsCode> | undefined;
  /** Undefined after a drop of the heap. */
  #loaded: MappedBlock | undefined;
  #drops = 0;
  readonly #mappedStates: MappedStates;
  /** The number of the mapped state of each state, once its group is computed. */
  readonly #numbers: Numbers;
  #isKnown = new Uint8Array(0);
  /** The end that the heap would have without mapped states, and its end when memory was last checked. */
  #heapStart = 0;
  #checkedEnd = 0;
  /** The bytes by which the heap may grow. Undefined until memory is first short. */
  #maxGrowth: number | undefined;

  /** @throws Unsupported; RangeError if there is no memory */
  constructor(retained: RetainedStates, model: CompiledMappedSteps, arena: Arena) {
    this.#retained = retained;
    this.#write = writtenOnce((base, maxPages) => mappedStepsCode(model, retained.words, base, maxPages));
    this.#mappedStates = new MappedStates(arena);
    this.#numbers = new Numbers(arena);
    arena.add(this);
    this.#load();
    this.grow(retained);
  }

  release(): void {
    this.#loaded = undefined;
  }

  /** Continues with all states that the same search has found since. */
  grow({ states }: RetainedStates): void {
    const ofWholeGroups = this.#isKnown.subarray(0, Math.floor(this.#numbers.length / GROUP));
    this.#isKnown = new Uint8Array(Math.ceil(states.length / GROUP));
    this.#isKnown.set(ofWholeGroups);
    this.#numbers.length = states.length;
    if (this.#loaded === undefined) return;
    this.#heapStart += this.#loaded.heapEnd - this.#checkedEnd;
    this.#checkedEnd = this.#loaded.heapEnd;
  }

  /** Returns the number of the mapped state of a state, the same for equal mapped states. */
  numberOf(state: number): number {
    const group = Math.floor(state / GROUP);
    if (this.#isKnown[group] === 0) this.#map(group);
    return this.#numbers.at(state);
  }

  numberOfPermuted(state: number, by: Permutation): number {
    const block = this.#block;
    const { code, views } = block;
    for (const [name, address] of code.permutation) views.words.set(by.get(name) ?? [], address >>> 2);
    block.load(state, 1);
    const number = this.#mappedStates.numberOf(block.call("mapOne", code.plan.states, 1), block);
    this.#makeRoom();
    return number;
  }

  conditionIn(number: number, condition: number, successor: number): boolean | undefined {
    const block = this.#block;
    const addressOf = (mapped: number): number => 4 * this.#mappedStates.nodeOf(mapped, block) + NODE_HEADER;
    const truth = block.call(`condition${condition}`, addressOf(number), addressOf(successor));
    return truth < FAULT ? truth === TRUE : undefined;
  }

  /** Returns the steps of the mapped state with a number: two numbers each, the successor's and the actor. */
  stepsOf(number: number): readonly number[] {
    const block = this.#block;
    const { views, code } = block;
    const node = this.#mappedStates.nodeOf(number, block);
    const all: number[] = [];
    for (let count = STEPS; count === STEPS;) {
      count = block.call("expand", node, all.length / 2);
      for (let step = code.steps; step < code.steps + count * STEP; step += STEP)
        all.push(this.#mappedStates.numberOf(views.get(step), block), this.#uniqueActor(views.get(step + 4)));
    }
    this.#makeRoom();
    return all;
  }

  /** A negative actor stands for a node, whose number has another meaning after each drop. */
  #uniqueActor(actor: number): number {
    return actor < 0 ? actor - 2 ** 32 * this.#drops : actor;
  }

  get #block(): MappedBlock {
    return this.#loaded ?? this.#load();
  }

  #load(): MappedBlock {
    const retained = this.#retained;
    const code = this.#separate ?? retained.load(this.#write);
    if (code.isSeparate) this.#separate = code;
    retained.values?.heap.onNextClear(() => this.#leaveHeap());
    this.#loaded = new MappedBlock(retained, code);
    this.#heapStart = this.#loaded.heapEnd;
    this.#checkedEnd = this.#heapStart;
    return this.#loaded;
  }

  #leaveHeap(): void {
    if (this.#loaded !== undefined) this.#mappedStates.leave(this.#loaded, present(this.#retained.memory.disk));
    this.#loaded = undefined;
    this.#drops += 1;
  }

  #map(group: number): void {
    const block = this.#block;
    const first = group * GROUP;
    const count = Math.min(GROUP, this.#numbers.length - first);
    block.load(first, count);
    block.call("map", count);
    for (let at = 0; at < count; at++)
      this.#numbers.set(first + at, this.#mappedStates.numberOf(block.views.get(block.code.numbers + 4 * at), block));
    this.#isKnown[group] = 1;
    this.#makeRoom();
  }

  /** @throws DiskError; RangeError if there is neither memory nor a disk for more mapped states */
  #makeRoom(): void {
    const { values } = this.#retained;
    if (!this.#isShort() && !values?.isDropForced()) this.#block.rehash();
    else if (this.#separate === undefined) present(values).drop();
    else {
      this.#leaveHeap();
      clearMemory(this.#separate.memory, this.#separate.code);
    }
  }

  #isShort(): boolean {
    const { memory } = this.#retained;
    const { heapEnd } = this.#block;
    if (heapEnd - this.#checkedEnd <= BYTES_PER_CHECK) return false;
    this.#checkedEnd = heapEnd;
    const growth = heapEnd - this.#heapStart;
    if (this.#maxGrowth !== undefined) return growth > (memory.mayGrowBy(0) ? this.#maxGrowth : MIN_GROWTH);
    // The hash table of nodes may grow, too.
    const needed = BYTES_PER_CHECK + growth / 2;
    if (memory.disk === undefined) memory.require(needed);
    else if (heapEnd + needed > MAX_ADDRESS || !memory.mayGrowBy(needed + SPILLED_BYTES))
      this.#maxGrowth = Math.max(MIN_GROWTH, growth / 2);
    return this.#maxGrowth !== undefined;
  }
}
