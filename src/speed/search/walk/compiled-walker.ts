import { present } from "../../../core/base/present.js";
import { type BranchOrigin, ORIGIN_BYTES, originCells } from "../../../core/contracts/branch-origin.js";
import { ALL_ACTIONS, type Drawing, Draws, PLAIN_DRAW } from "../../../core/contracts/draws.js";
import { asUnsupported, Unsupported } from "../../../core/contracts/language/unsupported.js";
import { claimKinds, FALSE, FAULT, STEP_INVARIANT, TRUE } from "../../abi/abi.js";
import { type FlatForm, FlatReader, FlatWriter } from "../../abi/flat-form.js";
import { NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { HostEvaluator, InternedForm } from "../../abi/hosted.js";
import { NODE_LENGTH, NODE_WORDS, UNIT_WORDS } from "../../abi/node-store.js";
import type { Nodes } from "../../abi/stored-layout.js";
import { copyRange, type Memory } from "../../wasm/memory.js";
import { FlatState } from "../runtime/flat-state.js";
import { clearMemory, createMemory, type ExportedFunction, Instance } from "../runtime/instance.js";
import { isSameAt } from "../words.js";
import { DrawnActions } from "./drawn-actions.js";
import { InitialStates } from "./initial-states.js";
import { type Ending, markReached, type Walker } from "./random-walk.js";
import { STORED_BRANCHES, type WalkCode } from "./walk-code.js";

/** Bytes of interned values of earlier states at which the heap is cleared. */
const GARBAGE_BYTES = 1 << 24;

/** The steps of calm runs mostly intern values. They are up to twice as fast if the heap fits into a cache. */
const CALM_GARBAGE_BYTES = 1 << 20;

/** The heap may also hold this many of the largest step. So clearing takes a bounded share of the time. */
const GARBAGE_STEPS = 8;

/** Walks with compiled code. Its heap is cleared regularly, and only the current state is kept. */
export class CompiledWalker implements Walker {
  readonly code: WalkCode;
  readonly draws: Draws;
  violations: string[] = [];
  readonly reached: Uint8Array | undefined;
  readonly #memory: Memory;
  #loaded: Loaded;
  #hasState = false;
  /** True if a branch of the last expansion has ended in an error. Such a state is no deadlock. */
  #hasError = false;
  readonly #origin: BranchOrigin = { transition: 0, actor: 0, alternative: 0, transfer: 0 };
  /** The first branch whose successor is stored, and the first one after those. */
  #firstStored = 0;
  #storedEnd = 0;
  /** Defined if the code expands single instances of actions. */
  readonly #actions: DrawnActions | undefined;
  /** Defined once they are listed, if all walks have the same. */
  #initial: InitialStates | undefined;
  /** The part of them that a listing in progress has found. */
  #listing: InitialStates | undefined;
  #mayKeepInitial: boolean;
  /** The violations of step invariants by the branches of the current state. */
  readonly #violationsByBranch = new Map<number, string[]>();
  /** Bytes in the heap before the last step, and the most that a step has added. */
  #heapBytes = 0;
  #stepBytes = 0;
  /** Reused, because allocating its buffers makes V8 collect garbage more often. */
  #writer: FlatWriter | undefined;

  /** @throws RangeError if there is not enough memory */
  constructor(code: WalkCode, draws = new Draws()) {
    this.code = code;
    this.draws = draws;
    this.#actions = code.groups && new DrawnActions(code.groups);
    this.#mayKeepInitial = code.hasFlatForm;
    this.reached = code.reachables > 0 ? new Uint8Array(code.reachables) : undefined;
    this.#memory = createMemory(code);
    this.#loaded = this.#load();
  }

  /** Bytes of the memory and of the values outside it. */
  get bytes(): number {
    return this.#memory.buffer.byteLength + this.#loaded.instance.storeBytes + (this.#initial?.bytes ?? 0);
  }

  get keepsInitial(): boolean {
    return this.#initial !== undefined;
  }

  /** True if the heap is due to be cleared. Code without a flat form leaves that to its user. */
  get isCrowded(): boolean {
    const garbage = this.code.isCalm && !this.#isHosted ? CALM_GARBAGE_BYTES : GARBAGE_BYTES;
    return this.internedBytes > garbage + GARBAGE_STEPS * this.#stepBytes;
  }

  get #isHosted(): boolean {
    return this.code.hosted !== undefined && !this.code.hosted.isAsking;
  }

  get hasCrashes(): boolean | undefined {
    return this.code.hasCrashes;
  }

  restart(): void {
    this.#hasState = false;
    this.reached?.fill(0);
    if (this.violations.length > 0) this.violations = [];
  }

  expand(): number {
    if (this.code.hasHeap || this.#isHosted) this.#maintainHeap();
    return this.#expandFrom(0);
  }

  /**
   * Expands a result of `wordsOf`, or lists the initial states. Unlike `expand`, it keeps all such results valid.
   *
   * @param transfer that of each branch for which the code writes none. See `GROUPS_WANTED`
   */
  expandAt(words: Uint32Array | undefined, transfer = 0): number {
    const { instance } = this.#loaded;
    instance.rehash();
    instance.views.put(this.code.plan.origin + originCells.transfer, transfer);
    this.#hasState = words !== undefined;
    if (words !== undefined) instance.views.words.set(words, this.code.plan.current / 4);
    return this.#expandFrom(0);
  }

  /** Evaluates one of `EmitTarget.atoms` in a result of `wordsOf`. The last expansion becomes invalid. */
  truthAt(atom: number, words: Uint32Array): number {
    const [{ instance }, { atoms, plan }] = [this.#loaded, this.code];
    if (atoms[atom] === undefined) return FAULT;
    instance.views.words.set(words, plan.current / 4);
    return instance.call(atoms[atom], plan.current);
  }

  /** Returns a copy of a packed successor, or of the current state. */
  wordsOf(branch?: number): Uint32Array {
    const address = branch === undefined ? this.code.plan.current : this.#addressOf(branch);
    return new Uint32Array(this.#loaded.instance.views.words.buffer, address, this.code.plan.state / 4).slice();
  }

  /** Copies a packed successor. */
  copyTo(branch: number, target: Uint32Array): void {
    const from = this.#addressOf(branch) >>> 2;
    const { words } = this.#loaded.instance.views;
    for (let at = 0; at < target.length; at++) target[at] = words[from + at] as number;
  }

  /** Returns a copy of an interned value. */
  wordsOfNode(node: number): Uint32Array {
    return this.viewOfNode(node).slice();
  }

  /** The result is valid until the next evaluation. */
  viewOfNode(node: number): Uint32Array {
    const { views, store } = this.#loaded.instance;
    if (store !== undefined) {
      const [{ words }, at] = [store, UNIT_WORDS * node];
      return new Uint32Array(words.buffer, 4 * (at + NODE_WORDS), words[at + NODE_LENGTH]);
    }
    return new Uint32Array(views.words.buffer, 4 * node + NODE_HEADER, views.get(4 * node + WORD_COUNT));
  }

  originOf(branch: number): BranchOrigin {
    const address = this.code.plan.transitions + this.#placeOf(branch) * ORIGIN_BYTES;
    const { views } = this.#loaded.instance;
    this.#origin.transition = views.get(address + originCells.transition) | 0;
    this.#origin.actor = views.get(address + originCells.actor) | 0;
    this.#origin.alternative = views.get(address + originCells.alternative) | 0;
    this.#origin.transfer = views.get(address + originCells.transfer) | 0;
    return this.#origin;
  }

  isStuttering(branch: number): boolean {
    const { current, state } = this.code.plan;
    const successor = this.#addressOf(branch);
    const { words } = this.#loaded.instance.views;
    return isSameAt(words, successor >>> 2, words, current >>> 2, state >>> 2);
  }

  check(branch: number): boolean {
    const successor = this.#addressOf(branch);
    if (this.#violationsByBranch.size > 0) this.violations.push(...(this.#violationsByBranch.get(branch) ?? []));
    return this.#loaded.checkState(successor, 0) !== 0;
  }

  move(branch: number): void {
    const { current, state } = this.code.plan;
    const from = this.#addressOf(branch);
    const { words } = this.#loaded.instance.views;
    copyRange(words, from >>> 2, words, current >>> 2, state >>> 2);
    this.#hasState = true;
  }

  /**
   * Moves to the current state of another walker. One of the two has hosted code, and the other interned code.
   *
   * @throws Unsupported if interned code lacks a value of the state
   */
  copyFrom(other: CompiledWalker): true {
    const [hosted, lowered] = this.#isHosted ? [this, other] : [other, this];
    const { instance, internedForms } = hosted.#loaded;
    const form = internedForms.getOrInsertComputed(lowered.#loaded, () =>
      present(instance.evaluator).internedForm(lowered.#nodes()),
    );
    const address = hosted.code.plan.current;
    if (this === hosted) form.put(address, other.wordsOf());
    else {
      const words = form.wordsAt(address);
      const start = this.code.plan.current / 4;
      // A word after the variables says that no action constraint is violated.
      this.#loaded.instance.views.words.fill(1, start, start + this.code.layout.words).set(words, start);
    }
    this.#hasState = true;
    return true;
  }

  #nodes(): Nodes {
    const form = new FlatState(this.#loaded.instance, this.code.layout, true);
    return { words: (node) => this.viewOfNode(node), intern: (words) => form.intern(words) };
  }

  /** Returns the iterations of loops since the last call, if the code counts them. */
  takeIterations(): number {
    const { views } = this.#loaded.instance;
    const count = views.get(this.code.plan.iterations) >>> 0;
    views.put(this.code.plan.iterations, 0);
    return count;
  }

  checkDeadlock(): Ending {
    if (this.#hasError) return "done";
    const mayTerminate = () => this.#loaded.instance.call("mayTerminate", this.code.plan.current);
    const truth = this.draws.untilCertain(mayTerminate, TRUE);
    if (truth === TRUE || this.code.passed.includes(truth)) return "done";
    this.violations.push(`end ${truth}`);
    return truth === FALSE ? "deadlock" : "violation";
  }

  /** Prepares for the next walk after an effect, a full heap or stack, or too many iterations. Throws other errors. */
  recoverFrom(error: unknown): void {
    const isEffect = error instanceof Unsupported;
    const isExhausted = this.#loaded.instance.isFull || this.takeIterations() > this.code.plan.maxIterations;
    if (!isEffect && !isExhausted && !(error instanceof RangeError)) throw error;
    this.restart();
    this.draws.closeAll();
    if (!isEffect) this.collectGarbage();
  }

  /** Drops all interned values but those of the current state. Its successors become invalid. */
  collectGarbage(): void {
    const saved = this.#hasState ? this.#saveState() : undefined;
    clearMemory(this.#memory, this.code);
    this.#loaded = this.#load();
    this.#heapBytes = 0;
    if (saved === undefined) return;
    this.#flatForm().read(saved, this.code.plan.current);
    this.#loaded.instance.rehash();
  }

  /** Returns a reader of the flat form of the current state. It stays valid if the heap is cleared. */
  #saveState(): FlatReader {
    this.#writer ??= new FlatWriter();
    const writer = this.#writer;
    writer.reset();
    this.#flatForm().write(this.code.plan.current, writer);
    const reader = new FlatReader();
    reader.bytes = writer.bytes.subarray(0, writer.length);
    return reader;
  }

  #flatForm(): FlatForm {
    const loaded = this.#loaded;
    loaded.flatForm ??= loaded.instance.evaluator?.flatForm() ?? new FlatState(loaded.instance, this.code.layout, true);
    return loaded.flatForm;
  }

  get internedBytes(): number {
    const { instance } = this.#loaded;
    return this.code.hasHeap ? instance.heapEnd - this.code.end : instance.storeBytes;
  }

  #maintainHeap(): void {
    this.#stepBytes = Math.max(this.#stepBytes, this.internedBytes - this.#heapBytes);
    if (this.code.hasFlatForm && this.isCrowded) this.collectGarbage();
    else {
      const iterations = this.takeIterations();
      this.#loaded.instance.rehash();
      this.#loaded.instance.views.put(this.code.plan.iterations, iterations);
      this.#heapBytes = this.internedBytes;
    }
  }

  #addressOf(branch: number): number {
    const { successors, state } = this.code.plan;
    return successors + this.#placeOf(branch) * state;
  }

  /** Returns the position of a branch among the stored ones. */
  #placeOf(branch: number): number {
    if (branch < this.#firstStored || branch >= this.#storedEnd) this.#expandFrom(branch);
    return branch - this.#firstStored;
  }

  /** Returns the number of branches, and stores the successors from `first` on. */
  #expandFrom(first: number): number {
    const { branches, current } = this.code.plan;
    const { instance, expand } = this.#loaded;
    if (this.#violationsByBranch.size > 0) this.#violationsByBranch.clear();
    this.#hasError = false;
    if (!this.#hasState && this.#initial !== undefined) return this.#readInitial(this.#initial, first);
    instance.views.put(branches, 0);
    this.#storeFrom(first);
    if (!this.#hasState) this.#listInitial();
    else if (this.#actions === undefined || this.#actions.areAllRun(this.draws)) expand(current, ALL_ACTIONS);
    else {
      this.draws.successors = 0;
      this.#actions.each(this.draws, this.#expandInstance);
    }
    return instance.views.get(branches);
  }

  #storeFrom(first: number): void {
    this.#loaded.instance.views.put(this.code.plan.firstStored, first);
    this.#firstStored = first;
    this.#storedEnd = first + STORED_BRANCHES;
  }

  readonly #expandInstance = (at: number): boolean => {
    const { instance, expand } = this.#loaded;
    expand(this.code.plan.current, at);
    this.draws.successors = instance.views.get(this.code.plan.branches);
    return true;
  };

  #listInitial(): void {
    this.#listing = this.#mayKeepInitial ? new InitialStates() : undefined;
    try {
      this.#loaded.initial();
      this.#keepStored();
      this.#initial = this.#listing;
    } finally {
      this.#listing = undefined;
    }
  }

  /** Adds the stored states to a listing in progress, unless it has drawn or failed. Returns true if it has. */
  #keepStored(): boolean {
    if (this.#listing === undefined) return false;
    this.#mayKeepInitial = this.draws.last === PLAIN_DRAW && this.violations.length === 0 && !this.#listing.isFull;
    const count = this.#loaded.instance.views.get(this.code.plan.branches);
    if (!this.#mayKeepInitial) this.#listing = undefined;
    for (let at = this.#firstStored; at < count; at++) this.#listing?.add(this.#flatForm(), this.#addressOf(at));
    return this.#mayKeepInitial;
  }

  /** Stores one initial state, and returns their number. */
  #readInitial(states: InitialStates, index: number): number {
    const { instance, firstInitial } = this.#loaded;
    const { successors, transitions } = this.code.plan;
    this.#firstStored = index;
    this.#storedEnd = Math.min(index + 1, states.count);
    instance.views.put(transitions + originCells.transition, -1);
    // Each walk begins with the first, and most specs have no other.
    if (index === 0 && firstInitial !== undefined) instance.views.words.set(firstInitial, successors / 4);
    else if (index < states.count) {
      states.read(index, this.#flatForm(), successors);
      if (index === 0) this.#loaded.firstInitial = this.wordsOf(0);
    }
    return states.count;
  }

  #load(): Loaded {
    const fault = (_: number, location: number): number => {
      if (this.draws.filter?.(instance.views.get(this.code.plan.origin + originCells.transfer) | 0) === false) return 0;
      this.#hasError = true;
      if (this.code.passed.includes(FAULT + location)) return 0;
      if (!this.violations.includes(`error ${location}`)) this.violations.push(`error ${location}`);
      return 0;
    };
    const verdict = (kind: number, index: number, truth: number): void => {
      if (this.reached !== undefined && claimKinds[kind] === "reachable") {
        markReached(this.reached, index, truth === TRUE);
        return;
      }
      if (truth >= FAULT && this.code.passed.includes(truth)) return;
      const violation = `claim ${kind} ${index} ${truth}`;
      const branch = instance.views.get(this.code.plan.branches);
      if (kind !== STEP_INVARIANT) this.violations.push(violation);
      else this.#violationsByBranch.set(branch, [...(this.#violationsByBranch.get(branch) ?? []), violation]);
    };
    const counted = (): Draws => {
      this.draws.successors = instance.views.get(this.code.plan.branches);
      return this.draws;
    };
    const openDraw = (last: bigint, isBlocked: number): void => counted().open(Number(last) + 1, isBlocked !== 0);
    const nextDraw = (): bigint => BigInt(counted().next());
    const imports = {
      fault,
      verdict,
      drain: () => {
        if (this.#keepStored()) this.#storeFrom(this.#storedEnd);
        return 0;
      },
      openDraw,
      nextDraw,
      takeRun: () => this.draws.takeRun(),
      // A choice from a wide set ends at its first successor, so it has to see the same ones in both engines.
      isWanted: (transfer: number) => Number(this.draws.isInChoice || this.draws.filter?.(transfer) !== false),
      hosted: this.code.hosted,
    };
    const instance = new Instance(this.code.code, this.#memory, imports);
    const evaluator: (HostEvaluator & Drawing) | undefined = instance.evaluator;
    if (evaluator !== undefined) evaluator.draws = this.draws;
    return { instance, internedForms: new WeakMap(), ...instance.functions("initial", "expand", "checkState") };
  }
}

/** Returns undefined if the spec is not supported, or if memory does not suffice. */
export function walkerIfSupported(compile: () => WalkCode, draws?: Draws): CompiledWalker | undefined {
  try {
    return new CompiledWalker(compile(), draws);
  } catch (error) {
    if (asUnsupported(error) === undefined && !(error instanceof RangeError)) throw error;
    return undefined;
  }
}

interface Loaded extends Readonly<Record<"initial" | "expand" | "checkState", ExportedFunction>> {
  readonly instance: Instance;
  /** For hosted code, by the interned code whose heap they fill. */
  readonly internedForms: WeakMap<Loaded, InternedForm>;
  flatForm?: FlatForm;
  /** The first of the kept initial states, packed. */
  firstInitial?: Uint32Array;
}
