import { FALSE, type Kleene, type Lasso, TRUE, truthsAlong } from "../../../check/liveness/lasso.js";
import type { PredicateTable } from "../../../check/liveness/product.js";
import { starvedBy } from "../../../check/temporal/confirm-lasso.js";
import { explainFailure } from "../../../check/temporal/explain-violation.js";
import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Branch, Engine } from "../../../core/contracts/engine.js";
import type { Formula } from "../../../core/contracts/ltl.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Failing, Rising, TraceStep } from "../../../core/contracts/result.js";
import { type Conjunct, type Property, TooManyCases } from "../../../core/contracts/temporal.js";
import { FaultAt, type Truth } from "../../../core/contracts/transition-system.js";
import { isSameDatum } from "../../../core/report/plain-data.js";
import { engineFactoryOf, languageOf } from "../../../speed/language.js";
import { identify } from "../step-choices.js";

/* Checks a property on the behaviours of a walk, by the definitions that confirm a counterexample of a search. */

interface Walk {
  readonly start: { readonly values: readonly Datum[] };
  readonly steps: readonly { readonly step: TraceStep; readonly state: Walk["start"] | undefined }[];
}

/** `since`: the index of the state from which the behaviour repeats. It is undefined for a bad prefix. */
export type PropertyStanding =
  /** `isFairByStates`: true if formulas state the fairness, which see no difference between moves with one effect. */
  | {
      readonly kind: "broken";
      readonly since: number | undefined;
      readonly part: Conjunct;
      /** Says how a repeating behaviour violates that part. */
      readonly explain?: () => readonly Failing[];
      readonly isFairByStates?: boolean;
      readonly rising?: Omit<Rising, "to"> | undefined;
    }
  /** The moves would be a fair violation, but their numbers are too close to show that they can repeat for ever. */
  | { readonly kind: "narrow"; readonly since: number }
  /** The behaviour violates the property, but fairness rules it out. */
  | { readonly kind: "unfair"; readonly since: number; readonly owed: readonly string[] }
  | { readonly kind: "holds"; readonly since: number }
  /** The walk has neither stopped nor returned to an earlier state. */
  | { readonly kind: "open" }
  | { readonly kind: "unchecked" };

export type CheckedProperty = PropertyStanding & { readonly claim: number };

/** By the indices of their properties. */
const temporalEngines = new WeakMap<Outline, Map<string, Engine<unknown>>>();

/**
 * Checks the properties among these claims on a walk from an initial state. With `isStopped`, its last state lasts for
 * ever. Otherwise it repeats since an earlier visit of that state, or of one like it with lower numbers.
 */
export function checkProperties(
  model: Outline,
  among: readonly number[],
  walk: Walk,
  { isStopped }: { readonly isStopped: boolean },
): readonly CheckedProperty[] {
  const claims = model.claims.flatMap(({ kind }, at) => (kind === "property" && among.includes(at) ? at : []));
  if (claims.length === 0) return [];
  const engines = temporalEngines.getOrInsertComputed(model, () => new Map());
  const engine = engines.getOrInsertComputed(claims.join(), () => engineFactoryOf(model)(model, claims));
  const path = new WalkedPath(engine, walk);
  const repeated = isStopped ? [] : repeatLoops(engine, walk);
  return claims.map((claim) => {
    const own = path.check(claim, isStopped);
    const again = repeated.flatMap(({ since, longer }) => {
      const standing = longer.check(claim, false);
      if (standing.kind === "unfair") return { ...standing, since };
      return standing.kind === "broken" ? { kind: standing.kind, since, part: standing.part } : [];
    });
    const all = [own, ...again];
    return { claim, ...(all.find(({ kind }) => kind === "broken") ?? (own.kind === "open" ? (again[0] ?? own) : own)) };
  });
}

/** Returns the walk with two more rounds of each loop that closes but for the flags of ticks. It then closes. */
function repeatLoops<S>(engine: Engine<S>, walk: Walk): { since: number; longer: WalkedPath<S> }[] {
  const flags = engine.model.time?.flags ?? [];
  if (flags.length === 0) return [];
  const keyOf = (state: S): string => JSON.stringify(engine.values(state).filter((_, slot) => !flags.includes(slot)));
  const states = statesAlong(engine, walk);
  const [keys, last] = [states.map(keyOf), present(states.at(-1))];
  return states.flatMap((start, since) => {
    if (keys[since] !== keys.at(-1) || engine.system.equals(start, last)) return [];
    const steps = [...walk.steps];
    let state = last;
    for (const [at, { step }] of [...walk.steps.entries(), ...walk.steps.entries()].filter(([at]) => at >= since)) {
      const fits = (each: Branch<S>) =>
        each.step.isTick === step.isTick && each.next !== undefined && keyOf(each.next) === keys[at + 1];
      // Only an idle tick can be missing. Of its branches, the last lets time go on.
      const next = engine.branches(state, true).findLast(fits)?.next;
      if (next === undefined) continue;
      steps.push({ step, state: { values: engine.values(next) } });
      state = next;
    }
    return { since, longer: new WalkedPath(engine, { ...walk, steps }) };
  });
}

/** Returns the states of a walk as a search finds them. Their values lack the level, and the action constraints. */
export function statesAlong<S>(engine: Engine<S>, { start, steps }: Walk): readonly S[] {
  const states = [engine.stateOf(start.values)];
  for (const { values } of steps.flatMap(({ state }) => state ?? [])) {
    let found: S | undefined;
    engine.system.successors(present(states.at(-1)), {
      step(next) {
        if (isSameDatum(engine.values(next), values)) found = next;
        return found === undefined;
      },
      fault: () => true,
    });
    states.push(found ?? engine.stateOf(values));
  }
  return states;
}

/** The states and moves of a walk. Equal states have the same number. */
class WalkedPath<S> {
  readonly #engine: Engine<S>;
  readonly #states: readonly S[];
  readonly #moves: Walk["steps"];
  /** By move: for each branch out of its state, whether the walk takes it. */
  readonly #chosen = new Map<number, readonly boolean[]>();
  /** For each state, the index of the first one that equals it. */
  readonly #numbers: readonly number[];
  /** The indices of the states that differ from the one before. A lasso has no stuttering step before its end. */
  readonly #changes: readonly number[];

  constructor(engine: Engine<S>, walk: Walk) {
    const firsts = new Map<string, number>();
    this.#states = statesAlong(engine, walk);
    const numbers = this.#states.map((each, at) => firsts.getOrInsert(JSON.stringify(engine.values(each)), at));
    this.#engine = engine;
    this.#moves = walk.steps;
    this.#numbers = numbers;
    this.#changes = [...numbers.keys()].filter((at) => numbers[at] !== numbers[at - 1]);
  }

  /** @param isStopped true if the last state lasts for ever */
  check(claim: number, isStopped: boolean): PropertyStanding {
    const { system, model } = this.#engine;
    const semantics = this.#engine.temporal();
    const isInside = (state: S): boolean => model.constraints.every((_, at) => system.constraint(at, state) === true);
    const property = unlessThrown([TooManyCases], () => semantics.property(claim));
    if (property === undefined || semantics.doubt !== undefined || !this.#states.every(isInside))
      return { kind: "unchecked" };
    const { formulas, conjuncts, assumptions } = property;
    const table = this.#tableOf(property);
    const truthOn = (lasso: Lasso, formula: Formula): Kleene =>
      present(truthsAlong(lasso, formula, formulas, table)[0]);
    const truthsOn = (lasso: Lasso) =>
      conjuncts.map(({ formula }) => truthOn(lasso, formulas.withStutterValue(formula, true)));
    const assumed = assumptions?.conjuncts ?? [];
    // Under assumed formulas, a bad prefix may have no fair continuation.
    const early = assumed.length === 0 ? conjuncts[truthsOn(this.#prefix()).indexOf(FALSE)] : undefined;
    if (early !== undefined) return { kind: "broken", since: undefined, part: early };
    const standingOf = (lasso: Lasso): PropertyStanding => {
      const since = present(this.#changes[lasso.start]);
      const truths = truthsOn(lasso);
      if (truths.every((truth) => truth === TRUE)) return { kind: "holds", since };
      const owed = [
        ...this.#starvedBy(since, isStopped),
        ...assumed
          .filter(({ formula }) => truthOn(lasso, formula) !== TRUE)
          .map(({ name, span }) => name ?? model.source.slice(span)),
      ];
      const part = conjuncts[truths.indexOf(FALSE)];
      if (part === undefined || semantics.fairnessFault !== undefined) return { kind: "unchecked" };
      if (owed.length > 0) return { kind: "unfair", since, owed };
      const explain = () =>
        explainFailure(part.clause(), lasso, formulas, table).failing.map((each) => this.#inWalk(each));
      return { kind: "broken", since, part, explain, isFairByStates: assumed.length > 0 };
    };
    const rising = isStopped ? [] : this.#risingStandings(claim, standingOf);
    const standings = [...this.#lassos(isStopped).map(standingOf), ...rising];
    const first = (kind: string) => standings.find((each) => each.kind === kind);
    const found = first("broken") ?? first("narrow") ?? first("unfair") ?? first("unchecked") ?? first("holds");
    return found ?? { kind: "open" };
  }

  /** Reads the last state as each earlier one that has lower numbers, the shortest loop first. */
  #risingStandings(claim: number, standingOf: (lasso: Lasso) => PropertyStanding): readonly PropertyStanding[] {
    const { model } = this.#engine;
    const rule = languageOf(model).bounding?.risingRule(model, [claim]);
    const { states, steps } = this.#prefix();
    return steps.toReversed().flatMap((start): PropertyStanding | [] => {
      const since = present(this.#changes[start]);
      if (!rule?.isRaised(this.#states[since], this.#states.at(-1))) return [];
      const standing = standingOf({ states: states.slice(0, -1), steps, start });
      const rising = rule.risingOf({ states: this.#states, start: since });
      if (standing.kind !== "broken") return rising ? standing : [];
      return rising ? { ...standing, rising } : { kind: "narrow", since };
    });
  }

  /** A lasso does not count the stuttering steps of the walk. */
  #inWalk(failing: Failing): Failing {
    const indexOf = (at: number): number => this.#changes[at] ?? at;
    if ("from" in failing) return { ...failing, from: indexOf(failing.from), state: indexOf(failing.state) };
    return "state" in failing ? { ...failing, state: indexOf(failing.state) } : failing;
  }

  #prefix(): Lasso {
    const states = this.#changes.map((at) => present(this.#numbers[at]));
    return { states, steps: [...states.keys()].slice(0, -1), start: states.length };
  }

  /** Returns a lasso for each earlier visit of the last state, the longest loop first. */
  #lassos(isStopped: boolean): readonly Lasso[] {
    const { states, steps } = this.#prefix();
    const stop = { states, steps: [...steps, -1], start: steps.length };
    if (isStopped) return [stop];
    const starts = steps.filter((at) => states[at] === states.at(-1));
    const loops = starts.map((start) => ({ states: states.slice(0, -1), steps, start }));
    return this.#numbers.at(-1) === this.#numbers.at(-2) ? [...loops, stop] : loops;
  }

  /** Only the moves that were made count. Another step can lead to the same state, as a loss and a receive do. */
  #starvedBy(since: number, isStopped: boolean): readonly string[] {
    const loop = isStopped ? this.#states.slice(-1) : this.#states.slice(since, -1);
    const semantics = this.#engine.temporal();
    if (semantics.assumed !== undefined) return [];
    const isChosen = (at: number, branch: number): boolean => !isStopped && this.#chosenIn(since + at)[branch] === true;
    const work = starvedBy(loop, this.#engine.system, semantics, isChosen);
    let next = work.next();
    while (!next.done) next = work.next();
    const isMessage = (each: object): boolean => semantics.fairness.loss?.messages.some((one) => one === each) ?? false;
    return next.value.map((each) => (isMessage(each) ? `the delivery of ${each.name}` : each.name));
  }

  /** A move stands for all branches that the stepper offers as one step. */
  #chosenIn(move: number): readonly boolean[] {
    const keyOf = (step: TraceStep) => [identify(step), step.messages];
    return this.#chosen.getOrInsertComputed(move, () => {
      const [key, after] = [keyOf(present(this.#moves[move]).step), present(this.#states[move + 1])];
      return this.#engine
        .branches(present(this.#states[move]))
        .map(
          ({ step, next }) =>
            next !== undefined && this.#engine.system.equals(next, after) && isSameDatum(keyOf(step), key),
        );
    });
  }

  #tableOf(property: Property<S>): PredicateTable {
    const truths = new Map<string, Truth>();
    const evaluate = (atom: number, from: number, to?: number): boolean => {
      const [before, after] = [present(this.#states[from]), to === undefined ? undefined : this.#states[to]];
      const truth = truths.getOrInsertComputed(`${atom} ${from} ${to}`, () => property.truth(atom, before, after));
      if (typeof truth !== "boolean") throw new FaultAt(truth, from, to);
      return truth;
    };
    return { ofState: (atom, state) => evaluate(atom, state), ofStep: (atom, _, from, to) => evaluate(atom, from, to) };
  }
}
