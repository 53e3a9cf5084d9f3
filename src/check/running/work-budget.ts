import { meter } from "../../base/meter.js";
import type { Engine } from "../../engine/engine.js";
import type { EngineUsed } from "../../engine/result.js";
import { resultOrFault } from "../../engine/transition-system.js";
import { languageOf } from "../../languages.js";
import { WORK } from "../further/budgets.js";
import type { PreparedCheck } from "../prepare.js";
import type { Search } from "../search.js";

/*
 * The budget of `Request.knownStates`. A state can cost more than all before it, for example if an invariant compares
 * all pairs of a growing log. Compiled code counts no work, and the clock chooses that code. So the interpreter
 * evaluates the newest state at some positions of the search, and its work stands for all states since the last look.
 */

/** The `failure` of a search that this budget has ended. */
export const WORK_EXHAUSTED = "work exhausted";

/** The states until the next look, as a share of all so far. */
const PACE = { rising: 1 / 8, steady: 1 };

/** The interpreter is slower than the search, so a look counts as this many states. */
const STATES_PER_LOOK = 32;

export class WorkBudget<S> {
  /** The position of the search at which the next look is due. */
  nextLook: number;
  isSpent = false;
  #left: number | undefined;
  #last = { position: 0, cost: 0 };
  #probe: Engine<S> | undefined;

  constructor(
    private readonly check: PreparedCheck<S>,
    private readonly engineName: EngineUsed["name"],
  ) {
    this.nextLook = Math.max(1, check.options.knownStates ?? Infinity);
  }

  look(search: Search<S>): void {
    const { position } = search;
    if (position < this.nextLook) return;
    const newest = search.sample().at(-1);
    const cost = newest === undefined ? this.#last.cost : this.#costOf(newest());
    const spare = WORK.spare[languageOf(this.check.model).name][this.engineName];
    // The first look stands for the states that the check has already been able to search.
    this.#left =
      this.#left === undefined
        ? spare + WORK.growth * cost * position
        : this.#left - cost * (position - this.#last.position + STATES_PER_LOOK);
    this.isSpent = this.#left < 0;
    const pace = cost > this.#last.cost ? PACE.rising : PACE.steady;
    const affordable = Math.min(pace * position, this.#left / (cost + 1));
    this.nextLook = this.isSpent ? Infinity : position + Math.max(1, Math.ceil(affordable));
    this.#last = { position, cost };
  }

  /** Returns the work of the steps out of a state, and of the claims in it. */
  #costOf(found: S): number {
    const { engine, model, selected } = this.check;
    this.#probe ??= this.#makeProbe();
    const probe = this.#probe;
    const { system } = probe;
    const state = probe === engine ? found : probe.stateOf(engine.values(found));
    const count = (): number => probe.code?.evaluatedNodes() ?? meter.spent;
    const before = count();
    let after = state;
    const step = (next: S): boolean => {
      after = next;
      for (let at = 0; at < system.stepInvariants; at++) system.stepInvariant(at, state, next);
      return true;
    };
    system.successors(state, { step, fault: () => true });
    for (let at = 0; at < system.invariants; at++) system.invariant(at, state);
    for (let at = 0; at < system.reachables; at++) system.reachable(at, state);
    for (let at = 0; at < system.constraints; at++) system.constraint(at, state);
    for (const claim of selected.filter((each) => model.claims[each]?.kind === "property"))
      resultOrFault(() => {
        const property = probe.temporal().property(claim);
        for (const atom of property.atoms.keys()) property.truth(atom, state, after);
      });
    return count() - before;
  }

  /** A look must have no effect on the search, and must not find the memoised results of the interpreter. */
  #makeProbe(): Engine<S> {
    const { make, model, claims, engine } = this.check;
    const { evaluating } = languageOf(model);
    if (this.engineName === "generated" && evaluating?.maySearchAgain(model) !== false) return engine;
    return make(evaluating?.apart(model) ?? model, claims);
  }
}
