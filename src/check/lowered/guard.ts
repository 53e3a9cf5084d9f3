import { meter } from "../../core/base/meter.js";
import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import { type Fault, type Truth, visitBranches } from "../../core/contracts/transition-system.js";
import { stepTo } from "../../core/search/path.js";
import type { Verdicts } from "../../core/search/verdicts.js";
import { claimKinds, FALSE, FAULT } from "../../speed/abi/abi.js";
import { OrbitSystem } from "../../speed/search/orbit-system.js";
import {
  type Expansion,
  MAX_SAMPLED_BRANCHES,
  type SearchListener,
} from "../../speed/search/packed/search-listener.js";

/*
 * The budget for samples. The first credit is about 0.1 s of the evaluator. Each level adds the work that it would have
 * for a share of the level's states. So only a costly search with narrow levels has levels without a sample.
 */
const FIRST_CREDIT = 1 << 20;
const SHARE_OF_STATES = 1 / 64;
/** Decoding a state, and comparing it. */
const UNITS_OF_STATE = 32;

/** Thrown if lowered code has failed in a state, or in a step from it, and the search cannot end there. */
export class LoweredFailure<S> extends Error {
  constructor(readonly state: S) {
    super("lowered code has failed");
  }
}

export interface GuardedSearch<S> extends SearchListener {
  readonly verdicts: Verdicts<S, number>;
  /** Replays the path to a state. */
  state(number: number): S;
  withEffects<T>(evaluate: () => T): T;
}

/**
 * Passes on only those events of lowered code that the engine confirms, and compares sampled states with the engine.
 * Otherwise it throws, and no result of the search counts.
 */
export class LoweredGuard<S> implements SearchListener {
  readonly #engine: Engine<S>;
  readonly #search: GuardedSearch<S>;
  readonly #continues: boolean;
  /** Units of the meter: those that further samples may take, and those of the samples so far. */
  #credit = FIRST_CREDIT;
  #spent = 0;
  #samples = 0;

  constructor(engine: Engine<S>, search: GuardedSearch<S>, continueAfterViolation: boolean) {
    this.#engine = engine;
    this.#search = search;
    this.#continues = continueAfterViolation;
  }

  onVerdict(kind: number, index: number, truth: number, number: number): boolean {
    const state = this.#search.state(number);
    const name = claimKinds[kind] ?? "constraint";
    const confirmed = this.#confirm(truth, () => this.#engine.system[name](index, state), state, name === "invariant");
    return this.#search.onVerdict(kind, index, confirmed, number);
  }

  onStepVerdict(index: number, truth: number, from: number, branch: number): boolean {
    const { system } = this.#engine;
    const state = this.#search.state(from);
    const step = stepTo(system instanceof OrbitSystem ? system.original : system, state, branch);
    if (step === undefined || "fault" in step) throw difference("a step");
    const confirmed = this.#confirm(truth, () => system.stepInvariant(index, state, step.state), state, true);
    return this.#search.onStepVerdict(index, confirmed, from, branch);
  }

  onError(number: number, branch: number, transition: number, location: number): boolean {
    if (number < 0) throw new Unsupported("an initial state whose key only the evaluator can compute", undefined);
    const state = this.#search.state(number);
    const evaluate = (): Truth => {
      let found: Truth = true;
      const onFault = (fault: Fault, at: number, failed: number): boolean => {
        if (at === branch && failed === transition) found = fault;
        return false;
      };
      visitBranches(this.#engine.system, state, (_, at) => at < branch, onFault);
      return found;
    };
    this.#confirm(FAULT, evaluate, state);
    return this.#search.onError(number, branch, transition, location);
  }

  onDeadlock(number: number, truth: number): boolean {
    const { system } = this.#engine;
    if (this.#search.verdicts.deadlock === undefined) {
      const state = this.#search.state(number);
      if (stepTo(system, state, 0) !== undefined) throw difference("a deadlock");
      this.#confirm(truth, () => system.mayTerminate(state), state);
    }
    return this.#search.onDeadlock(number, truth);
  }

  onLevelEnd(): void {
    this.#search.onLevelEnd();
  }

  wantsSample(states: number): boolean {
    this.#credit += (SHARE_OF_STATES * states * this.#spent) / Math.max(1, this.#samples);
    return this.#credit > 0;
  }

  onSample(expansion: Expansion): void {
    const { spent } = meter;
    this.#compare(expansion);
    const work = meter.spent - spent + UNITS_OF_STATE * (1 + (expansion.successors?.length ?? 0));
    this.#credit -= work;
    this.#spent += work;
    this.#samples += 1;
  }

  /** The search has checked this state and its steps. So a claim that has no violation yet must be true there. */
  #compare({ ids, hasWrongKey, successors }: Expansion): void {
    // A wrong key loses states, and nothing else would show that.
    if (hasWrongKey || successors?.some((each) => each.hasWrongKey)) throw difference("a key");
    const [{ system }, { of: idsOf, stateOf }] = [this.#engine, present(this.#engine.ids)];
    const { violations, violatingSteps } = this.#search.verdicts;
    const state = stateOf(ids);
    if (!areTrue(system.invariants, (at) => violations[at] !== undefined || system.invariant(at, state)))
      throw difference("an invariant");
    if (successors === undefined) return;
    let branch = 0;
    system.successors(state, {
      step: (next, _, unpermuted = next) => {
        const lowered = successors[branch++];
        if (!idsOf(next).every((id, at) => id === lowered?.ids[at])) throw difference("a step");
        if (lowered?.isInside !== areTrue(system.constraints, (at) => system.constraint(at, next)))
          throw difference("a constraint");
        const ofStep = (at: number) => violatingSteps[at] !== undefined || system.stepInvariant(at, state, unpermuted);
        if (!areTrue(system.stepInvariants, ofStep)) throw difference("a claim about steps");
        return branch < MAX_SAMPLED_BRANCHES;
      },
      fault: () => {
        throw difference("an error");
      },
    });
    if (branch !== successors.length) throw difference("a step");
  }

  /**
   * Returns the truth to pass on. A failure may end the search, with an error or a false claim, and then the effects
   * before it take place. To continue after it, lowered code would have to tell errors apart.
   */
  #confirm(lowered: number, evaluate: () => Truth, state: S, isClaim = false): number {
    const evaluated = evaluate();
    if (lowered < FAULT && evaluated !== Boolean(lowered)) throw difference("a violation");
    if (lowered < FAULT) return lowered;
    const isFinal = !this.#continues && evaluated !== true && (evaluated !== false || isClaim);
    // Only this evaluation reads the counters of the search.
    const again = isFinal ? this.#search.withEffects(evaluate) : true;
    if (again === true || typeof again !== typeof evaluated) throw new LoweredFailure(state);
    return again === false ? FALSE : lowered;
  }
}

function areTrue(count: number, evaluate: (index: number) => Truth): boolean {
  for (let index = 0; index < count; index++) if (evaluate(index) !== true) return false;
  return true;
}

function difference(what: string): Error {
  return new Error(`lowered code and the evaluator disagree about ${what}`);
}
