import { present } from "../../core/base/present.js";
import { sampleEvenly } from "../../core/base/sample-evenly.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Trace } from "../../core/contracts/result.js";
import { inTimeSlices, type Signal, type Work } from "../../core/contracts/time-slices.js";
import { visitBranches } from "../../core/contracts/transition-system.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { formatStep } from "../../core/report/step.js";
import { Traversal } from "../../speed/search/traversal.js";
import { engineOf } from "./engine-of.js";
import type { Stepper } from "./stepper.js";

/* The reachable states and the states that satisfy some invariants, by enumeration of both. */

export interface StateSets {
  readonly claims: readonly string[];
  /** The constraints. No state outside them is expanded. */
  readonly within: readonly string[];
  readonly typeCorrect: number;
  /** Reachable states in which a claim is not true. */
  readonly violating: StateGroup;
  /** These two groups satisfy all claims. */
  readonly reached: StateGroup;
  readonly unreached: StateGroup;
  /** The numbers of satisfying states with a step that breaks a claim, and with a step that ends in an error. */
  readonly leaving: number;
  readonly failing: number;
  /** One step that breaks a claim. `from` is the last dot of its group, and so is `to` if it is reachable. */
  readonly exit: { readonly from: Dot; readonly to: Dot; readonly step: string } | undefined;
}

export interface StateGroup {
  readonly count: number;
  /** All its states, or a sample. Those that a step leaves come last. */
  readonly dots: readonly Dot[];
}

export interface Dot {
  readonly id: number;
  readonly text: string;
  /** True if a step from here breaks a claim, or ends in an error. */
  readonly isLeaving: boolean;
}

export type NoStateSets = "infinite" | "too large" | "not evaluable";

/** A choice of a value counts 1. */
const [MAX_WORK, STEP_WORK] = [400_000, 5];
/** Beyond this, an attempt would nearly always use up the budget. */
const MAX_TYPE_CORRECT = 10_000_000;
const MAX_DOTS = 240;

/** @param preferred the step to show, if it leaves the claims in this model */
export async function findStateSets(
  stepper: Stepper,
  names: readonly string[],
  { preferred, signal }: { readonly preferred?: Trace | undefined; readonly signal?: Signal } = {},
): Promise<StateSets | NoStateSets> {
  const { model } = stepper;
  const engine = engineOf(model);
  if (!names.every((name) => model.claims.some((claim) => claim.name === name))) return "not evaluable";
  const nameOf = (claim: number): string => present(model.claims[claim]).name;
  const claims = engine.invariants.filter((claim) => names.includes(nameOf(claim)));
  const census = new Census(engine, claims, signal);
  const counted = await census.run();
  if (typeof counted === "string") return counted;
  const { states, exits } = census;
  const valuesOf = (id: number) => engine.values(states.state(id));
  const isAt = (id: number, at: number): boolean => isSameDatum(valuesOf(id), preferred?.states[at]?.values);
  const exit = (preferred && exits.find(({ from, to }) => isAt(from, 0) && isAt(to, 1))) ?? exits[0];
  const leaving = new Set(exits.map(({ from }) => from));
  const isLeaving = (id: number): boolean => leaving.has(id) || census.failing.has(id);
  const dotOf = (id: number): Dot => {
    const lines = stepper.describe({ values: valuesOf(id), shows: [] });
    return { id, text: lines.map(({ text }) => text).join("; "), isLeaving: isLeaving(id) };
  };
  const rank = (id: number): number => (id === exit?.from || id === exit?.to ? 2 : Number(isLeaving(id)));
  const groupOf = (ids: readonly number[]): StateGroup => {
    const ordered = ids.toSorted((one, other) => rank(one) - rank(other));
    return { count: ids.length, dots: sampleEvenly(ordered, MAX_DOTS).map(dotOf) };
  };
  return {
    claims: claims.map(nameOf),
    within: model.constraints.map(({ name }) => name),
    typeCorrect: counted.typeCorrect,
    violating: groupOf(counted.violating),
    reached: groupOf(counted.reached),
    unreached: groupOf(counted.unreached),
    leaving: leaving.size,
    failing: census.failing.size,
    exit: exit && {
      from: dotOf(exit.from),
      to: dotOf(exit.to),
      step: formatStep(engine.describeStep(states.state(exit.from), exit.branch)),
    },
  };
}

/** Numbers the reachable states first, and then the other states that satisfy the claims, and their successors. */
class Census<S> {
  readonly states: Traversal<S>;
  readonly exits: { readonly from: number; readonly to: number; readonly branch: number }[] = [];
  readonly failing = new Set<number>();
  readonly #satisfies: boolean[] = [];
  #work = 0;

  constructor(
    readonly engine: Engine<S>,
    readonly claims: readonly number[],
    readonly signal: Signal | undefined,
  ) {
    const semantics = engine.temporal();
    this.states = new Traversal(engine.system, {
      discover: (state) => this.#satisfies.push(claims.every((claim) => semantics.holdsIn(claim, state) === true)),
      mayContinue: () => true,
      expand: (_, id) => this.#expand(id),
    });
  }

  async run() {
    const { engine, states } = this;
    const [first, ...lemmas] = this.claims;
    const satisfying: S[] = [];
    const visit = (state: S): unknown => this.#spend(STEP_WORK) && satisfying.push(state);
    const enumeration = first === undefined ? undefined : engine.temporal().induction?.(first, { lemmas, visit });
    if (enumeration === undefined) return "not evaluable";
    const { typeCorrect } = enumeration;
    if (!enumeration.isEnumerable || typeCorrect > MAX_TYPE_CORRECT)
      return Number.isFinite(typeCorrect) ? "too large" : "infinite";
    if (!(await this.#finish(enumeration))) return "too large";
    let hasFault = enumeration.fault !== undefined;
    engine.system.initial({
      state: (state) => states.add(state) >= 0 && this.#spend(STEP_WORK),
      fault: () => {
        hasFault = true;
        return false;
      },
    });
    if (hasFault) return "not evaluable";
    if (!(await this.#finish(states))) return "too large";
    const reachable = [...this.#satisfies.keys()];
    const unreached = satisfying.map((state) => states.add(state)).filter((id) => id >= reachable.length);
    const reached = reachable.filter((id) => this.#satisfies[id] && !states.isOutside(id));
    if (reached.length + unreached.length !== satisfying.length) return "not evaluable";
    const queue = unreached.values();
    const advance = (): boolean => {
      const { done, value } = queue.next();
      if (!done) this.#expand(value);
      return !done;
    };
    if (!(await this.#finish({ advance }))) return "too large";
    return { typeCorrect, reached, unreached, violating: reachable.filter((id) => !this.#satisfies[id]) };
  }

  #expand(from: number): void {
    const step = (next: S, branch: number): boolean => {
      const to = this.states.add(next, branch, from);
      if (this.#satisfies[from] && !this.#satisfies[to]) this.exits.push({ from, to, branch });
      return this.#spend(STEP_WORK);
    };
    visitBranches(this.engine.system, this.states.state(from), step, () => {
      if (this.#satisfies[from]) this.failing.add(from);
      return this.#spend(STEP_WORK);
    });
  }

  /** Returns false if the budget ends first. */
  async #finish(work: Work): Promise<boolean> {
    await inTimeSlices({ advance: () => this.#spend(1) && work.advance(1) }, () => {});
    return this.#spend(0);
  }

  #spend(work: number): boolean {
    this.#work += work;
    return this.#work <= MAX_WORK && this.signal?.aborted !== true;
  }
}
