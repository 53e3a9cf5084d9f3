import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { CompiledStatePredicates, HostFunctions, Instances } from "../../abi/abi.js";
import { importEvaluate, type MayBeHosted } from "../../abi/hosted.js";
import type { Callee, Code, Label, Local } from "../../wasm/function-builder.js";
import { type DefinedFunction, importedMemory, Module } from "../../wasm/module-builder.js";
import type { ValueType } from "../../wasm/opcodes.js";
import { MAX_CACHED_RECORDS, TransitionCache } from "../caches/transition-cache.js";
import { addresses, type Loadable } from "../runtime/instance.js";
import { differ, highestOf, inLocals, inMemory, loadPacked, mixOf, storeWords } from "../visited/hash.js";
import { LOG_WORDS } from "./sparse-actors.js";

/*
 * Compiled code, and the loops that run it on a block of states. After the search, the branches of each state are
 * enumerated again, now with the actor of each. Errors are left out, because the search has reported them.
 *
 * Exports:
 *   expand(count) → done           writes the branches of the first `count` states of the block, and for each state the
 *                                  number of branches up to its last one; returns the number of states done, which is
 *                                  smaller if there is no room for more branches
 *   steps(count, first) → branch   makes steps of the branches of the first `count` states, once the numbers of the
 *                                  targets are written. `first` is the number of the first state. Writes for each state
 *                                  the number of steps up to its last one. Stops at a branch whose actor is not known,
 *                                  and returns its index plus one; returns 0 at the end
 *   truthInN(state) → truth        the truth of predicate N in the state at an address
 *   truthN(count)                  writes a byte for each of the first `count` states: the truth of predicate N
 *                                  (speed/abi/abi.ts); any error is 2
 *   rehash()                       grows the hash table of interned values; only exported if the code interns values
 *
 * A branch is two words: its target, from 1 on, and its actor. If several branches of the block lead to the same state,
 * they usually share one target: each branch looks for its own among the latest ones.
 */

/** States in a block, and the most branches in a block. A single state may have more. */
export const BLOCK = 1 << 11;
export const BRANCHES = 1 << 15;

/** The default number of predicates whose truths have their own area. Further predicates share these areas. */
export const TRUTH_AREAS = 4;

export const BRANCH = 8;

/** Number of the latest targets among which a branch looks for its own. */
const LATEST_BITS = 12;
const LATEST_TARGETS = 1 << LATEST_BITS;

/** The class of a target is its number modulo this one. */
const TARGET_CLASSES = 1 << 11;

export type BlockPlan = Readonly<ReturnType<typeof planOf>>;

/** Code for a block, and the end of its memory. Interned values are stored behind that. */
export interface PlannedCode extends Loadable {
  readonly plan: BlockPlan;
  readonly code: Uint8Array<ArrayBuffer>;
}

export interface GraphCode extends PlannedCode {
  /** True if `known` is the log of `SparseActors`. Then `steps` needs branches that have the actors of the graph. */
  readonly hasSparseActors: boolean;
  readonly predicates: number;
  /** Address of a word per actor of the compiled code: its number in the graph plus one, or 0 if not known. */
  readonly known: number;
  readonly knownWords: number;
}

export function planOf(words: number, branches: number, base: number, truthAreas = TRUTH_AREAS) {
  const words64 = Math.ceil(words / 2);
  const state = 8 * words64;
  const address = addresses(base);
  return {
    ...{ words, words64, truthAreas },
    /** Bytes per state. */
    state,
    /** The most branches that fit. */
    branches,
    /** Addresses: pointer to the next record, number of targets, states, and a byte per state, nonzero to skip it. */
    next: address(8),
    found: address(8),
    states: address(BLOCK * state),
    excluded: address(BLOCK),
    /** The address of a record for each branch: see `Expansion`. */
    records: address(branches * (state + 8)),
    /** Addresses written by `expand`: branches, number of branches up to the last one of each state, targets. */
    out: address(branches * BRANCH),
    ends: address(4 * BLOCK),
    targets: address(branches * state),
    latest: address((state + 8) * LATEST_TARGETS + 8),
    /** Addresses for `steps`: numbers of the targets. For each step, its target, and its actor as a word and a byte. */
    numbers: address(4 * branches),
    stepsBefore: address(4 * branches + 4),
    lastSources: address(4 * TARGET_CLASSES),
    stepEnds: address(4 * BLOCK),
    stepTargets: address(4 * branches),
    stepActors: address(4 * branches),
    stepBytes: address(branches),
    truths: address(truthAreas * BLOCK),
    end: address(0),
  };
}

/** The size of a block. `words`: 32-bit words of a packed state. */
export interface BlockSize {
  readonly words: number;
  readonly branches: number;
}

/**
 * Compiles the code for a block.
 *
 * @param base first free address of the memory
 * @param maxPages the most pages of the memory if threads share it
 * @throws Unsupported
 */
export function graphCode(
  model: CompiledStatePredicates,
  { words, branches }: BlockSize,
  base: number,
  maxPages: number | undefined,
): GraphCode {
  const plan = planOf(words, branches, base, model.eagerPredicates);
  const { module, emit, host } = blockModule(maxPages, model);
  const { expand, members, actor, actors, truths, end, heap, hosted } = model.write({ module, host, base: plan.end });
  const expansion = {
    ...plan,
    branches: plan.ends,
    limit: recordsEnd(plan) - MAX_CACHED_RECORDS * (plan.state + 8),
    actor,
  };
  const cache = members && new TransitionCache(module, members, expansion, end);
  cache?.intercept(emit.code);
  writeEmit(emit.code, actor, plan);
  writeExpand(module.function({ parameters: ["i32"], results: ["i32"] }, "expand"), expand, plan, cache);
  const known = Math.ceil((cache?.end ?? end) / 4) * 4;
  const hasSparseActors = actors === 0;
  const knownWords = hasSparseActors ? LOG_WORDS : actors;
  const steps = module.function({ parameters: ["i32", "i32"], results: ["i32"] }, "steps");
  writeSteps(steps.code, hasSparseActors ? undefined : known, plan, model.hasLoops);
  truths.forEach((truth, at) => {
    const { code } = module.function({ parameters: ["i32"], results: [] }, `truth${at}`);
    writeTruth(code, truth, truthAddress(at, plan), plan, model.unusedIfOpen?.has(at));
    module.export(`truthIn${at}`, truth);
  });
  if (heap !== undefined) module.export("rehash", heap.rehash);
  return {
    plan,
    code: module.encode(),
    hasSparseActors,
    predicates: truths.length,
    known,
    knownWords,
    end: known + 4 * knownWords,
    hasHeap: heap !== undefined,
    hosted,
  };
}

/** Returns a module whose code passes branches to `emit`, which the caller has to write, and ignores errors. */
export function blockModule(maxPages: number | undefined, model: MayBeHosted = {}) {
  const module = new Module(importedMemory(maxPages));
  const evaluate = importEvaluate(module, model);
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const [emit, fault] = [module.function(signature), module.function(signature)];
  const verdict = module.function({ parameters: ["i32", "i32", "i32", "i32"], results: [] });
  const host: HostFunctions = { emit, fault, verdict, evaluate };
  fault.code.i32(0);
  return { module, emit, fault, host };
}

/**
 * Emits the function that stores a branch.
 *
 * @param second the second word of the branch: the current actor, by the address of its number. With the number of
 *   actors, it is `transition * actors + actor`
 */
export function writeEmit(code: Code<["i32", "i32"]>, second: number | Instances, plan: BlockPlan): void {
  const [state, transition] = code.parameters;
  const record = code.local("i32");
  code.i32(plan.next).memory("i32.load").tee(record).i32(recordsEnd(plan)).op("i32.ge_u");
  code.if("none", () => code.i32(plan.next).i32(0).memory("i32.store").i32(1).op("return"));
  storeWords(code, record, loadPacked(code, state, plan), plan.words64).get(record);
  if (typeof second === "number") code.i32(second).memory("i32.load");
  else code.get(transition).i32(second.actors).op("i32.mul").i32(second.actor).memory("i32.load").op("i32.add");
  code.memory("i32.store", plan.state);
  code.get(record).i32(plan.next).memory("i32.load", SOURCE);
  code.memory("i32.store", plan.state + 4);
  code.add(record, plan.state + 8);
  code.i32(plan.next).get(record).memory("i32.store").i32(0);
}

/** The offset from `BlockPlan.next` of the index of the state that is being expanded. */
const SOURCE = 4;

function recordsEnd({ records, branches, state }: BlockPlan): number {
  return records + branches * (state + 8);
}

/** Emits the address of a target. For number 0, that is the address before the first target. */
export function addressOf(code: Code, target: Local, { state, targets }: BlockPlan): Code {
  return code.get(target).elementAddress(state, targets - state);
}

export function writeExpand(
  { code }: DefinedFunction<["i32"]>,
  expand: Callee,
  plan: BlockPlan,
  cache?: TransitionCache,
): void {
  const [count] = code.parameters;
  const [at, before, after, branches] = code.locals("i32", "i32", "i32", "i32");
  const expandState = (exit: Label): void => {
    code.i32(plan.next).get(at).memory("i32.store", SOURCE).i32(plan.next).memory("i32.load").set(before);
    code.get(at).memory("i32.load8_u", plan.excluded).op("i32.eqz");
    code.if("none", () => code.get(at).elementAddress(plan.state, plan.states).call(expand));
    // The pointer is 0 if there was no room for a branch.
    code.i32(plan.next).memory("i32.load").tee(after).op("i32.eqz").brIf(exit);
    code.get(at).i32(2).op("i32.shl").get(after).get(before).op("i32.sub");
    code.i32(plan.state + 8).op("i32.div_u");
    code.memory("i32.store", plan.ends);
  };
  code.i32(plan.next).i32(plan.records).memory("i32.store");
  if (cache === undefined) code.for(at, at, count, expandState);
  else cache.forEachState(code, at, count, expandState, (exit) => code.br(exit));
  code.get(at).set(count);
  code.for(at, 0, count, () => {
    code.get(at).i32(2).op("i32.shl").tee(before).get(before).memory("i32.load", plan.ends);
    code.get(branches).op("i32.add").tee(branches).memory("i32.store", plan.ends);
  });
  writeBranches(code, branches, plan);
  code.get(count);
}

/**
 * Makes branches and targets of `count` records, without unpredictable jumps. An entry of `latest` is a state and its
 * number among the targets of all blocks. The number of targets before this block follows the entries.
 */
function writeBranches(code: Code, count: Local, plan: BlockPlan): void {
  const { state, words64, latest } = plan;
  const [at, record, entry, isNew, to] = code.locals("i32", "i32", "i32", "i32", "i32");
  const [before, last, target] = code.locals("i64", "i64", "i64");
  const counter = latest + (state + 8) * LATEST_TARGETS;
  const inBlock = (number: Local): Code => code.get(number).get(before).op("i64.sub", "i32.wrap_i64");
  code.i32(counter).memory("i64.load").tee(before).set(last).i32(plan.records).set(record);
  code.for(at, 0, count, () => {
    const load = inLocals(code, words64, inMemory(code, record));
    mixOf(code, load, words64);
    highestOf(code, LATEST_BITS).elementAddress(state + 8, latest);
    code.tee(entry).memory("i64.load", state).tee(target).get(before).op("i64.le_u");
    differ(code, load, inMemory(code, entry), words64).op("i32.or").set(isNew);
    if (isSwitchedOff("latest-targets")) code.i32(1).set(isNew);
    inBlock(last).elementAddress(state, plan.targets).set(to);
    for (const address of [to, entry]) storeWords(code, address, load, words64);
    code.get(entry).get(last).get(isNew).op("i64.extend_i32_u", "i64.add").tee(last);
    code.get(target).get(isNew).op("select").tee(target).memory("i64.store", state);
    code.get(at).elementAddress(BRANCH, plan.out).tee(to);
    inBlock(target).memory("i32.store").copyWord(record, state, to, 4);
    code.add(record, state + 8);
  });
  code.i32(counter).get(last).memory("i64.store").i32(plan.found);
  inBlock(last).memory("i32.store");
}

/**
 * One loop runs over all branches, since the end of a loop for each state is unpredictable. A step can only repeat an
 * earlier one if this state was the last to have a step to a target of the same class.
 */
function writeSteps(code: Code<["i32", "i32"]>, known: number | undefined, plan: BlockPlan, hasLoops = false): void {
  const { out, ends, numbers, stepsBefore, stepTargets, stepActors } = plan;
  const [count, first] = code.parameters;
  const [at, end, step, source, target, actor] = code.locals("i32", "i32", "i32", "i32", "i32", "i32");
  const [isKept, other, greatest] = code.locals("i32", "i32", "i32");
  const word = (index: Local): Code => code.get(index).i32(2).op("i32.shl");
  const item = (array: number): Code => code.i32(2).op("i32.shl").memory("i32.load", array);
  word(count)
    .memory("i32.load", ends - 4)
    .set(end);
  code.i32(plan.lastSources).memoryFill(4 * TARGET_CLASSES, 0xff);
  code.for(at, 0, end, () => {
    code
      .get(at)
      .elementAddress(BRANCH, 0)
      .tee(other)
      .memory("i32.load", out + 4);
    if (known === undefined) code.set(actor);
    else {
      item(known).tee(actor).op("i32.eqz");
      code.if("none", () => code.get(at).i32(1).op("i32.add", "return")).add(actor, -1);
    }
    code.get(at).elementAddress(plan.state + 8, plan.records);
    code.memory("i32.load", plan.state + 4).set(source);
    code.get(other).memory("i32.load", out);
    item(numbers - 4).tee(target);
    code.get(first).get(source).op("i32.add", "i32.ne");
    if (hasLoops) code.get(actor).i32(0).op("i32.ne", "i32.or");
    code.set(isKept);
    word(step).get(target).memory("i32.store", stepTargets);
    word(step).get(actor).memory("i32.store", stepActors);
    code.get(step).get(actor).memory("i32.store8", plan.stepBytes);
    code
      .get(target)
      .i32(TARGET_CLASSES - 1)
      .op("i32.and")
      .tee(other);
    item(plan.lastSources).get(source).op("i32.eq");
    word(other).get(source).memory("i32.store", plan.lastSources);
    code.if("none", (done) => {
      // New states come in ascending order. A search for each would be quadratic if a state has very many.
      code.get(target).get(greatest).op("i32.gt_u").brIf(done).get(source);
      item(ends - 4)
        .i32(0)
        .get(source)
        .op("select");
      item(stepsBefore).set(other);
      code.for(other, other, step, () => {
        word(other).memory("i32.load", stepTargets).get(target).op("i32.ne");
        word(other).memory("i32.load", stepActors).get(actor).op("i32.ne", "i32.or");
        code.get(isKept).op("i32.and").set(isKept);
      });
    });
    code.get(target).get(greatest).get(target).get(greatest).op("i32.gt_u", "select").set(greatest).add(step, isKept);
    word(at)
      .get(step)
      .memory("i32.store", stepsBefore + 4);
  });
  code.for(at, 0, count, () => {
    word(at).get(at);
    item(ends);
    item(stepsBefore).memory("i32.store", plan.stepEnds);
  });
  code.i32(0);
}

export function truthAddress(predicate: number, { truths, truthAreas }: BlockPlan): number {
  return truths + (predicate % truthAreas) * BLOCK;
}

/** @param isOnlyInside true to give states outside the constraints `FAULT`, without an evaluation that could warn */
function writeTruth(code: Code<["i32"]>, truth: Callee, truths: number, plan: BlockPlan, isOnlyInside = false): void {
  const at = code.local("i32");
  const found = code.local("i32");
  eachState(code, at, plan, (address) => {
    const evaluate = (): Code => code.get(address).call(truth).set(found);
    if (isOnlyInside) {
      code.i32(2).set(found).get(at).memory("i32.load8_u", plan.excluded).op("i32.eqz");
      code.if("none", evaluate);
    } else evaluate();
    code.get(at).min(found, 2).memory("i32.store8", truths);
  });
}

/** Emits a loop over the first `count` states of the block. `at` is the index, and then the index where it stopped. */
export function eachState(
  code: Code<["i32", ...ValueType[]]>,
  at: Local,
  plan: BlockPlan,
  body: (address: Local, exit: Label) => void,
): void {
  const [count] = code.parameters;
  const address = code.local("i32");
  code.i32(plan.states).set(address);
  code.for(at, 0, count, (exit) => {
    body(address, exit);
    code.add(address, plan.state);
  });
}
