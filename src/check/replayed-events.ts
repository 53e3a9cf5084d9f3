import { present } from "../core/base/present.js";
import type { Engine } from "../core/contracts/engine.js";
import { Unsupported } from "../core/contracts/language/unsupported.js";
import type { SearchCounters } from "../core/contracts/search-counters.js";
import type { Fault, Truth } from "../core/contracts/transition-system.js";
import { type Arrival, PathReplay, type PathState, stepTo } from "../core/search/path.js";
import { type During, type FoundStep, Verdicts } from "../core/search/verdicts.js";
import { claimKinds, FALSE, FAULT } from "../speed/abi/abi.js";
import { EFFECT, LATE } from "../speed/abi/hosted.js";
import { OrbitSystem } from "../speed/search/orbit-system.js";
import type { SearchEvent } from "../speed/search/packed/checkpoint.js";
import type { SearchListener } from "../speed/search/packed/search-listener.js";

/*
 * Compiled code only reports that something is false, or that evaluation failed somewhere. The engine replays the path
 * to find the states and the error. This also detects a disagreement of the two engines: if the engine finds nothing
 * wrong, that is reported as an internal error.
 */

export interface EventOptions {
  readonly continueAfterViolation: boolean;
  /** See `BreadthOptions`. */
  readonly isDecidedByLevel?: boolean | undefined;
  /** The refinements that the compiled model checks, as indices into `Outline.claims`. */
  readonly refinements?: readonly number[] | undefined;
}

/** Turns the events of compiled code into verdicts. */
export abstract class ReplayedEvents<S> implements SearchListener {
  readonly verdicts: Verdicts<S, number>;
  readonly refinedSteps: Map<number, FoundStep<number> | undefined>;
  /** See `SearchResult`. A search does not go on after `withEffects`. */
  isPlain = false;
  protected readonly engine: Engine<S>;
  readonly #continueAfterViolation: boolean;
  readonly #isDecidedByLevel: boolean;
  /** With `isDecidedByLevel`: the claims that were decided at this level. */
  readonly #decidedAtLevel = new Set<number>();
  protected readonly replay: PathReplay<S>;
  /** Errors that were reported: what was evaluated, and the location. */
  readonly #reportedErrors = new Set<string>();
  /** Events of the search, the first of each kind. */
  readonly #events = new Map<string, SearchEvent>();
  /** True while the events of an earlier search are replayed. Its sites of errors may have other numbers. */
  #isRestoring = false;

  constructor(engine: Engine<S>, options: EventOptions) {
    this.engine = engine;
    engine.effects?.mute();
    this.#continueAfterViolation = options.continueAfterViolation;
    this.#isDecidedByLevel = options.isDecidedByLevel ?? false;
    this.replay = new PathReplay(engine.system);
    this.verdicts = new Verdicts(engine.system);
    this.refinedSteps = new Map(options.refinements?.map((claim) => [claim, undefined]));
  }

  abstract readonly counters: SearchCounters;

  protected abstract arrival(number: number): Arrival;

  /** Stops the evaluation of a claim: see `EmittedFunctions.undecided`. */
  protected abstract markDecided(index: number): void;

  protected get events(): SearchEvent[] {
    return [...this.#events.values()];
  }

  onVerdict(kindIndex: number, index: number, value: number, number: number): boolean {
    if (value >= FAULT + EFFECT && this.engine.effects) return this.#onEffect(value - FAULT - EFFECT, number);
    const kind = claimKinds[kindIndex] ?? "constraint";
    const event: SearchEvent = ["verdict", kindIndex, index, value, number];
    if (value >= FAULT) {
      const evaluate = (): Truth => this.engine.system[kind](index, this.state(number));
      this.#addFault({ kind, index }, value - FAULT, number, evaluate, event);
      return this.#isOver();
    }
    this.#addEvent(`${kind} ${index} ${value}`, event);
    if (kind === "invariant") {
      this.verdicts.violated(index, number);
      this.#markDecided(index);
    } else if (kind === "reachable") {
      this.verdicts.witnessed(index, number);
      this.#markDecided(this.engine.system.invariants + index);
    }
    return this.#isOver();
  }

  /**
   * Ends a long search at an invariant that has an effect just before it fails.
   *
   * @throws Unsupported otherwise
   */
  #onEffect(offset: number, number: number): boolean {
    const { system } = this.engine;
    if (this.counters.states >= LATE && !this.#continueAfterViolation) {
      const state = this.state(number);
      for (let index = 0; index < system.invariants; index++) {
        if (this.verdicts.violations[index] !== undefined) continue;
        const truth = this.withEffects(() => system.invariant(index, state), offset);
        if (truth === false) this.verdicts.violated(index, number);
        else if (truth !== true) this.verdicts.fault(truth, { kind: "invariant", index }, number);
      }
      if (this.#isOver()) return true;
    }
    throw this.#refusalAt(offset);
  }

  #refusalAt(offset: number | undefined): Unsupported {
    const { construct, span } = present(this.engine.effects).refusalAt(offset);
    return new Unsupported(construct, span);
  }

  /** Lets the engine evaluate something in place of compiled code. Throws `Unsupported` if it cannot. */
  withEffects<T>(evaluate: () => T, offset?: number): T {
    const { effects } = this.engine;
    if (effects === undefined) return evaluate();
    this.isPlain = true;
    return effects.run(this.counters, evaluate, () => {
      throw this.#refusalAt(offset);
    });
  }

  onStepVerdict(index: number, value: number, from: number, branch: number): boolean {
    const event: SearchEvent = ["step", from, branch, index, value];
    const { system } = this.engine;
    const refinement = [...this.refinedSteps.keys()][index - system.stepInvariants];
    if (refinement !== undefined) {
      // The engine finds out later whether the step is wrong or the mapping fails.
      this.#addEvent(`step invariant ${index}`, event);
      this.refinedSteps.set(refinement, this.refinedSteps.get(refinement) ?? { from, branch });
      this.verdicts.hasFailed = true;
      this.#markDecided(system.invariants + system.reachables + index);
      return this.#isOver();
    }
    // Compiled code has evaluated the state's later steps already, but a violated claim has no further errors.
    if (this.verdicts.violatingSteps[index] !== undefined) return this.#isOver();
    if (value >= FAULT) {
      const evaluate = (): Truth => {
        const before = this.state(from);
        const step = stepTo(system instanceof OrbitSystem ? system.original : system, before, branch);
        return step !== undefined && "state" in step && system.stepInvariant(index, before, step.state);
      };
      this.#addFault({ kind: "step invariant", index, branch }, value - FAULT, from, evaluate, event);
      return this.#isOver();
    }
    this.#addEvent(`step invariant ${index}`, event);
    this.verdicts.violatedByStep(index, { from, branch });
    this.#markDecided(system.invariants + system.reachables + index);
    return this.#isOver();
  }

  #markDecided(index: number): void {
    if (this.#isDecidedByLevel) this.#decidedAtLevel.add(index);
    else this.markDecided(index);
  }

  onLevelEnd(): void {
    if (this.#decidedAtLevel.size === 0) return;
    for (const index of this.#decidedAtLevel) this.markDecided(index);
    this.#decidedAtLevel.clear();
  }

  onError(number: number, branch: number, transition: number, location: number): boolean {
    if (location >= EFFECT && this.engine.effects) throw this.#refusalAt(location - EFFECT);
    const from = number < 0 ? undefined : number;
    const during: During = from === undefined ? { kind: "init" } : { kind: "step", transition, branch };
    const evaluate = (): Truth => {
      const step = stepTo(this.engine.system, from === undefined ? undefined : this.state(from), branch);
      return step !== undefined && "fault" in step ? step.fault : false;
    };
    this.#addFault(during, location, from, evaluate, ["faulted", number, branch, transition, location]);
    return this.#isOver();
  }

  onDeadlock(number: number, value: number): boolean {
    const event: SearchEvent = ["stuck", number, value];
    const evaluate = (): Truth => this.engine.system.mayTerminate(this.state(number));
    if (value !== FALSE) this.#addFault({ kind: "end" }, value - FAULT, number, evaluate, event);
    else {
      this.#addEvent("stuck", event);
      this.verdicts.deadlocked(number);
    }
    return this.#isOver();
  }

  /** Repeats an event of a search that this process has not run. */
  protected restoreEvent([kind, first = 0, second = 0, third = 0, fourth = 0]: SearchEvent): void {
    this.#isRestoring = true;
    if (kind === "verdict") this.onVerdict(first, second, third, fourth);
    else if (kind === "step") this.onStepVerdict(third, fourth, first, second);
    else if (kind === "faulted") this.onError(first, second, third, fourth);
    else if (kind === "stuck") this.onDeadlock(first, second);
    this.#isRestoring = false;
  }

  #addEvent(key: string, event: SearchEvent): void {
    this.#events.getOrInsert(key, event);
  }

  /** Adds an error. `evaluate` repeats the evaluation that failed. */
  #addFault(
    during: During,
    location: number,
    where: number | undefined,
    evaluate: () => Truth,
    event: SearchEvent,
  ): void {
    this.verdicts.hasFailed = true;
    const kind = "index" in during ? `${during.kind} ${during.index}` : during.kind;
    if (!this.#isRestoring) {
      if (this.#reportedErrors.has(`${kind} ${location}`)) return;
      this.#reportedErrors.add(`${kind} ${location}`);
    }
    const fault = requireFault(evaluate(), kind);
    const key = `${kind} at ${fault.span.start} ${fault.span.end}`;
    if (this.#events.has(key)) return;
    this.#events.set(key, event);
    this.verdicts.fault(fault, during, where);
  }

  get symmetry() {
    return this.engine.reducedBy;
  }

  path(number: number): PathState<S>[] {
    const branches: number[] = [];
    for (let at: number | undefined = number; at !== undefined; at = this.arrival(at).from)
      branches.push(this.arrival(at).branch);
    return this.replay.path(branches.reverse());
  }

  state(number: number): S {
    return this.replay.state(number, (state) => this.arrival(state));
  }

  #isOver(): boolean {
    return this.verdicts.hasFailed && !this.#continueAfterViolation;
  }
}

function requireFault(value: Truth, kind: string): Fault {
  if (typeof value === "boolean") throw new Error(`internal error: only compiled code found an error (${kind})`);
  return value;
}
