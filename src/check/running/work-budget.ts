import { meter } from "../../core/base/meter.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { EngineUsed } from "../../core/contracts/result.js";
import { resultOrFault } from "../../core/contracts/transition-system.js";
import { languageOf } from "../../speed/language.js";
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

/** The least and the most states until the next look, as shares of all so far. */
const PACE = { least: 1 / 16, most: 1 };

/**
 * Compiled `.steps` can be a thousand times faster than a look, so looks have a limit in nodes. If the first one
 * reaches it, all states count as that costly. If a later one does, the states have outgrown the budget.
 */
const MAX_NODES = { first: 200_000, later: 10_000_000 };

export class WorkBudget<S> {
  /** The position of the search at which the next look is due. */
  nextLook: number;
  isSpent = false;
  #left = 0;
  #last: { readonly position: number; readonly cost: number } | undefined;
  #probe: Engine<S> | undefined;
  /** True if the first look has reached its limit. */
  #isBlind = false;

  constructor(
    private readonly check: PreparedCheck<S>,
    private readonly engineName: EngineUsed["name"],
  ) {
    this.nextLook = Math.max(1, check.request.knownStates ?? Infinity);
  }

  look(search: Search<S>): void {
    const { position } = search;
    if (position < this.nextLook) return;
    const last = this.#last;
    const cost = this.#measure(search);
    const spare = WORK.spare[languageOf(this.check.model).name][this.engineName];
    // The first look stands for the states that the check has already been able to search.
    this.#left += last ? (WORK.perState - cost) * (position - last.position) : spare + WORK.growth * cost * position;
    const affordable = this.#left / cost;
    // If the cost keeps rising at its rate, it has at most doubled at the next look.
    const untilDoubled = last ? (position - last.position) / Math.max(0, Math.log2(cost / last.cost)) : 0;
    const states = Math.min(Math.max(untilDoubled, PACE.least * position), PACE.most * position, affordable);
    this.isSpent = !(affordable >= 1);
    this.nextLook = this.isSpent ? Infinity : position + Math.max(1, Math.floor(states));
    this.#last = { position, cost };
  }

  /** Returns the work of the newest state, which is at least 1. */
  #measure(search: Search<S>): number {
    const newest = this.#isBlind ? undefined : search.sample().at(-1);
    if (newest === undefined) return this.#last?.cost ?? 1;
    const { engine } = this.check;
    this.#probe ??= this.#makeProbe();
    const probe = this.#probe;
    // Each engine of TLA+ has its own heap.
    const state = probe === engine || probe.code ? newest() : probe.stateOf(engine.values(newest()));
    const count = (): number => probe.code?.evaluatedNodes() ?? meter.spent;
    const before = count();
    const measure = (): number => {
      this.#evaluate(probe, state);
      return 1 + count() - before;
    };
    if (probe.code === undefined) return measure();
    if (this.#last) return probe.code.withinNodes(MAX_NODES.later, measure) ?? Infinity;
    const cost = probe.code.withinNodes(MAX_NODES.first, measure);
    this.#isBlind = cost === undefined;
    return cost ?? MAX_NODES.first;
  }

  /** Takes the steps out of a state, and evaluates the claims in it. */
  #evaluate(probe: Engine<S>, state: S): void {
    const { model, selected } = this.check;
    const { system } = probe;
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
  }

  /**
   * A look must have no effect on the search. It must neither find the memoised results of an interpreted search, nor
   * hand its loops to compiled code, as the engine that replays `.steps` does.
   */
  #makeProbe(): Engine<S> {
    const { model, claims, engine } = this.check;
    const language = languageOf(model);
    if (this.engineName === "generated" && language.evaluating?.maySearchAgain(model)) return engine;
    return language.engine(language.evaluating?.apart(model) ?? model, claims) as Engine<S>;
  }
}
