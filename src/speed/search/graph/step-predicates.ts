import type { CompiledStepPredicates, EmittedPredicates } from "../../abi/abi.js";
import type { Callee, Code, Local } from "../../wasm/function-builder.js";
import type { LoadedCode, RetainedStates } from "../packed/retained-states.js";
import { addresses, clearMemory, Instance } from "../runtime/instance.js";
import { Bytes } from "../storage/paged-list.js";
import { BLOCK, BRANCHES, blockModule, type PlannedCode } from "./batch-code.js";
import type { GraphBuilder } from "./build-graph.js";
import { hasCrowdedHeap, UntilDrop, writtenOnce } from "./until-drop.js";

/** Evaluates predicates on all steps of a graph. Truths are those of speed/abi/abi.ts, with 2 for any error. */
export class StepPredicateTable {
  /** The truths by predicate: for each state if no further step is taken, and for each step. */
  readonly stateTruths: readonly Bytes[];
  readonly stepTruths: readonly Bytes[];
  #retained: RetainedStates;
  readonly #graph: GraphBuilder;
  readonly #loaded: UntilDrop<LoadedCode<PredicateTableCode> & { readonly instance: Instance }>;
  readonly #targets = new Uint32Array(BRANCHES);
  #state = 0;
  #step = 0;

  /**
   * @param graph must have all its steps before the first call of `advance`
   * @throws Unsupported; RangeError if there is no memory
   */
  constructor(retained: RetainedStates, model: CompiledStepPredicates, predicates: number, graph: GraphBuilder) {
    const size = { words: retained.words, steps: BRANCHES, predicates };
    const write = writtenOnce((base, maxPages) => predicateTableCode(model, size, base, maxPages));
    this.#loaded = new UntilDrop(retained.values, () => {
      const loaded = retained.load(write);
      const { code, memory } = loaded;
      return { ...loaded, instance: new Instance(code.code, memory, { hosted: code.hosted }) };
    });
    this.#retained = retained;
    this.#graph = graph;
    this.stateTruths = Array.from({ length: predicates }, () => new Bytes(graph.arena));
    this.stepTruths = Array.from({ length: predicates }, () => new Bytes(graph.arena));
  }

  /** Continues with all states that the same search has found since. */
  grow(retained: RetainedStates): void {
    this.#state = Math.min(this.#state, this.#retained.finished);
    this.#retained = retained;
  }

  get left(): number {
    return this.#retained.states.length - this.#state;
  }

  /** True if there was no room for more interned values. */
  get isFull(): boolean {
    return this.#loaded.existing?.instance.isFull === true;
  }

  get #code(): PredicateTableCode {
    return this.#loaded.current.code;
  }

  get #instance(): Instance {
    return this.#loaded.current.instance;
  }

  /** Processes up to `blocks` blocks of states. Returns false at the end. */
  advance(blocks: number): boolean {
    for (let more = blocks; more > 0 && this.left > 0; more--) this.#evaluateBlock();
    return this.left > 0;
  }

  /** Evaluates as many states as fit, each with all its steps. The last one may be only partly done. */
  #evaluateBlock(): void {
    const { offsets } = this.#graph;
    const { plan } = this.#code;
    const [state, step] = [this.#state, this.#step];
    const maxStates = Math.min(BLOCK, this.#retained.values?.blockSize ?? BLOCK, this.left);
    const { words } = this.#instance.views;
    let [count, end] = [0, step];
    while (count < maxStates && offsets.at(state + count) - step < plan.steps) {
      end = Math.min(offsets.at(state + count + 1), step + plan.steps);
      words[(plan.ends >>> 2) + count++] = end - step;
    }
    this.#load(count, end);
    this.#instance.call("evaluate", count);
    this.#copyTruths(count, end);
    this.#step = end;
    this.#state += end === offsets.at(state + count) ? count : count - 1;
    this.#makeRoom(count);
  }

  #makeRoom(count: number): void {
    const loaded = this.#loaded.current;
    if (hasCrowdedHeap(loaded.instance, loaded)) {
      clearMemory(loaded.memory, loaded.code);
      loaded.instance.restart();
    }
    loaded.instance.rehash();
    this.#retained.values?.relieve(count);
  }

  #load(count: number, end: number): void {
    const { plan } = this.#code;
    const { views } = this.#instance;
    this.#retained.states.read(this.#state, views.bytes.subarray(plan.states, plan.states + count * plan.state));
    const targets = this.#targets.subarray(0, end - this.#step);
    this.#graph.targets.read(this.#step, targets);
    this.#graph.copyStates(targets, views.words.subarray(plan.targets >>> 2));
  }

  #copyTruths(count: number, end: number): void {
    const { plan } = this.#code;
    const { bytes } = this.#instance.views;
    const steps = end - this.#step;
    this.stateTruths.forEach((table, predicate) => {
      const from = plan.stateTruths + BLOCK * predicate;
      table.length = this.#state;
      table.append(bytes.subarray(from, from + count));
    });
    this.stepTruths.forEach((table, predicate) => {
      const from = plan.stepTruths + plan.steps * predicate;
      table.append(bytes.subarray(from, from + steps));
    });
  }
}

/*
 * Compiled code that evaluates predicates on known steps. It exports `rehash` as in batch-code.ts, and
 * `evaluate(count)`. For the first `count` states, whose steps are stored one after another, and for each predicate,
 * `evaluate` writes a byte for the state, the truth if no further step is taken, and a byte for each step.
 */

export interface PredicateTablePlan {
  readonly state: number;
  readonly steps: number;
  /** Addresses: packed states, the number of steps up to the last one of each, and packed targets of the steps. */
  readonly states: number;
  readonly ends: number;
  readonly targets: number;
  /** Addresses for the first predicate. Each predicate takes `BLOCK` and `steps` bytes. */
  readonly stateTruths: number;
  readonly stepTruths: number;
}

export interface PredicateTableCode extends Pick<PlannedCode, "code" | "end" | "hasHeap" | "hosted"> {
  readonly plan: PredicateTablePlan;
}

/** Compiles the code for a block with room for `steps` steps. Parameters and errors are those of `graphCode`. */
export function predicateTableCode(
  model: CompiledStepPredicates,
  { words, steps, predicates }: { readonly words: number; readonly steps: number; readonly predicates: number },
  base: number,
  maxPages: number | undefined,
): PredicateTableCode {
  const { module, emit, host } = blockModule(maxPages, model);
  emit.code.i32(0);
  const state = 8 * Math.ceil(words / 2);
  const address = addresses(base);
  const plan = {
    ...{ state, steps },
    states: address(BLOCK * state),
    ends: address(4 * BLOCK),
    targets: address(steps * state),
    stateTruths: address(BLOCK * predicates),
    stepTruths: address(steps * predicates),
  };
  const written = model.writeTruths({ module, host, base: address(0) });
  writeEvaluate(module.function({ parameters: ["i32"], results: [] }, "evaluate").code, written, plan);
  if (written.heap !== undefined) module.export("rehash", written.heap.rehash);
  return { plan, code: module.encode(), end: written.end, hasHeap: written.heap !== undefined, hosted: written.hosted };
}

function writeEvaluate(
  code: Code<["i32"]>,
  { before, after, truths }: EmittedPredicates,
  plan: PredicateTablePlan,
): void {
  const [count] = code.parameters;
  const [at, state, step, target, end] = code.locals("i32", "i32", "i32", "i32", "i32");
  const found = code.local("i32");
  code.i32(plan.states).set(state).i32(plan.targets).set(target);
  code.for(at, 0, count, () => {
    code.get(state).call(before).get(state).call(after);
    truths.forEach((truth, predicate) => {
      writeTruth(code, truth, found, at, plan.stateTruths + BLOCK * predicate);
    });
    code.get(at).i32(2).op("i32.shl").memory("i32.load", plan.ends).set(end);
    code.for(step, step, end, () => {
      code.get(target).call(after);
      truths.forEach((truth, predicate) => {
        writeTruth(code, truth, found, step, plan.stepTruths + plan.steps * predicate);
      });
      code.add(target, plan.state);
    });
    code.add(state, plan.state);
  });
}

function writeTruth(code: Code, truth: Callee, found: Local, at: Local, table: number): void {
  code.get(at).call(truth).tee(found).i32(2).get(found).i32(2).op("i32.lt_u", "select").memory("i32.store8", table);
}
