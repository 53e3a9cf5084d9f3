import { meter } from "../../../core/base/meter.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { BranchOrigin } from "../../../core/contracts/branch-origin.js";
import { ALL_ACTIONS, type Draws } from "../../../core/contracts/draws.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { type CompiledWalker, walkerIfSupported } from "./compiled-walker.js";
import type { Ending, Walker } from "./random-walk.js";
import type { WalkCode } from "./walk-code.js";

/*
 * Moves the walks of hosted code to interned code. Both have the same branches, so a walk can change its code in any
 * state. Hosted code has the initial states, and each state in which interned code fails or sees a violation. For
 * example, it takes a step that chooses from `1..1000000`, and interned code takes the next one.
 * See docs/internals/walks.md.
 */

/** A state or a branch of the evaluator costs about this many units of core/base/meter.ts. */
const UNITS_PER_WORK = 16;

/** Interned code passes this many loops where the evaluator spends a unit. */
const ITERATIONS_PER_UNIT = 8;

/** Copying a state costs several steps. So interned code ends after `free` copies, and one more for these `steps`. */
const COPIES = { free: 64, steps: 4 };

export class TieredWalker implements Walker {
  readonly draws: Draws;
  readonly #hosted: CompiledWalker;
  #lowered: CompiledWalker | undefined;
  /** The one that has the current state. */
  #walker: CompiledWalker;
  /** Undefined once it was called. */
  #lower: (() => WalkCode) | undefined;
  /** The work that hosted code still does before that. */
  #patience: number;
  #copiesLeft = COPIES.free;
  #hasState = false;
  /** The calls of `expand` in the current state, and `Draws.action` at the first. */
  #expansions = 0;
  #action = ALL_ACTIONS;

  /**
   * @param lower returns the interned code, or throws `Unsupported`
   * @param patience the states and branches that hosted code takes first. Costly ones count more.
   */
  constructor(hosted: CompiledWalker, lower: () => WalkCode, patience: number) {
    this.draws = hosted.draws;
    this.#hosted = hosted;
    this.#walker = hosted;
    this.#lower = lower;
    this.#patience = patience;
  }

  /** The code from which another thread makes such a walker. */
  get code(): WalkCode {
    return { ...this.#hosted.code, lowered: this.#lowered?.code };
  }

  /** Hosted code has confirmed them. */
  get violations(): readonly string[] {
    return this.#hosted.violations;
  }

  get keepsInitial(): boolean {
    return this.#hosted.keepsInitial;
  }

  restart(): void {
    this.#walker = this.#hosted;
    this.#hosted.restart();
    this.#hasState = false;
  }

  expand(): number {
    if (!this.#hasState) return this.#hosted.expand();
    if (this.#expansions === 0) this.#enterState();
    this.#expansions += 1;
    const { spent } = meter;
    if (this.#walker !== this.#hosted) return this.#attempt(expand, 0) ?? this.#fallBack();
    const branches = this.#hosted.expand();
    this.#patience -= 1 + branches + (meter.spent - spent) / UNITS_PER_WORK;
    return branches;
  }

  originOf(branch: number): BranchOrigin {
    return this.#walker.originOf(branch);
  }

  isStuttering(branch: number): boolean {
    return this.#walker.isStuttering(branch);
  }

  check(branch: number): boolean {
    const { spent } = meter;
    if (this.#walker !== this.#hosted) return this.#confirmed(check, branch);
    const isInside = this.#hosted.check(branch);
    this.#patience -= (meter.spent - spent) / UNITS_PER_WORK;
    return isInside;
  }

  move(branch: number): void {
    this.#walker.move(branch);
    this.#hasState = true;
    this.#expansions = 0;
  }

  checkDeadlock(): Ending {
    return this.#walker === this.#hosted ? this.#hosted.checkDeadlock() : this.#confirmed(checkDeadlock, 0);
  }

  /** Returns the current state, as hosted code packs it. */
  wordsOf(): Uint32Array {
    if (this.#walker !== this.#hosted) this.#hosted.copyFrom(this.#walker);
    return this.#hosted.wordsOf();
  }

  wordsOfNode(node: number): Uint32Array {
    return this.#hosted.wordsOfNode(node);
  }

  /** See `CompiledWalker`. Only errors of hosted code get here. */
  recoverFrom(error: unknown): void {
    this.#hosted.recoverFrom(error);
    this.restart();
  }

  /** Selects the code for the current state, and copies the state if that is the other one. */
  #enterState(): void {
    this.#action = this.draws.action;
    if (this.#lower !== undefined && this.#patience <= 0) {
      this.#lowered = walkerIfSupported(this.#lower, this.draws);
      this.#lower = undefined;
    }
    const lowered = this.#lowered;
    if (lowered === undefined) return;
    if (this.#walker === lowered) {
      this.#copiesLeft += 1 / COPIES.steps;
      if (!lowered.isCrowded) return;
      this.#leaveLowered();
    }
    lowered.restart();
    if (lowered.isCrowded) lowered.collectGarbage();
    if (--this.#copiesLeft < 0) this.#lowered = undefined;
    // A state may have a value that interned code lacks, such as a computed string.
    else if (unlessThrown([Unsupported, RangeError], () => lowered.copyFrom(this.#hosted))) this.#walker = lowered;
  }

  #leaveLowered(): void {
    const lowered = this.#walker;
    this.#walker = this.#hosted;
    this.#hosted.copyFrom(lowered);
  }

  /** Runs interned code. Returns undefined if hosted code has to decide, which then has the state. */
  #attempt<T>(operation: Operation<T>, branch: number): T | undefined {
    const lowered = this.#walker;
    let result: T;
    try {
      result = operation(lowered, branch);
    } catch (error) {
      this.#leaveLowered();
      this.#lowered = undefined;
      lowered.recoverFrom(error);
      return undefined;
    }
    meter.spent += Math.floor(lowered.takeIterations() / ITERATIONS_PER_UNIT);
    if (lowered.violations.length === 0) return result;
    this.#leaveLowered();
    return undefined;
  }

  #confirmed<T>(operation: Operation<T>, branch: number): T {
    const result = this.#attempt(operation, branch);
    if (result !== undefined) return result;
    this.#fallBack();
    return operation(this.#hosted, branch);
  }

  /** Repeats the expansions of the current state in hosted code, since each may have tried other actions. */
  #fallBack(): number {
    let branches = 0;
    this.draws.beginRound(0);
    for (let left = this.#expansions; left > 0; left--) {
      this.draws.action = this.#action;
      branches = this.#hosted.expand();
    }
    return branches;
  }
}

type Operation<T> = (walker: CompiledWalker, branch: number) => T;

const expand: Operation<number> = (walker) => walker.expand();
const check: Operation<boolean> = (walker, branch) => walker.check(branch);
const checkDeadlock: Operation<Ending> = (walker) => walker.checkDeadlock();
