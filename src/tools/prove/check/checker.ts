import type { Model } from "../../../core/language/model.js";
import { encode } from "../encode/encode.js";
import { mayBeBag } from "../encode/spec.js";
import { BAGS, LISTS, unlessRefused } from "../encode/system.js";
import type { Problem, Size } from "../problem.js";
import type { ProofVerdict } from "../result.js";
import type { Solver } from "../solver/session.js";
import type { Sizes } from "./every.js";
import { type FixedSize, grantProved } from "./grant-proved.js";
import { type Effort, type Failure, Induction } from "./induction.js";
import { findInitialStates, type InitialStates } from "./initial-states.js";
import { type Goal, Obligations } from "./obligations.js";
import { assumptionsOf } from "./restrictions.js";
import { screenOf } from "./screen.js";

export interface CheckerOptions {
  /** Present in a proof for every value of some integers. */
  readonly sizes?: Sizes | undefined;
  /** True to drop claims with counts that are not inductive at a small size, without a symbolic answer. */
  readonly isScreening?: boolean | undefined;
  readonly smt?: boolean | undefined;
  /** The checker of the same spec without found lemmas. Both have the same initial states. */
  readonly original?: Checker | undefined;
}

export interface Attempt {
  readonly induction: Induction;
  readonly failures: ReadonlyMap<Goal, Failure>;
  /** The claims without a failure. */
  readonly claims: readonly number[];
}

/** The lengths that are tried for a sequence without `max`. */
export const FIRST_ROOM = 4;
export const MORE_ROOM = [8, 16, 32];

/** Checks the claims of one text by induction. It neither adds lemmas nor searches for violations. */
export class Checker {
  readonly #names: readonly string[];
  readonly #model: Model;
  readonly #inductions = new Map<string, Induction>();
  #initialStates: InitialStates | undefined;

  constructor(
    readonly problem: Problem,
    private readonly solver: Solver,
    private readonly options: CheckerOptions = {},
  ) {
    const range = options.sizes?.range;
    this.#names = range ? [range, ...(range.others ?? [])].map(({ name }) => name) : [];
    this.#model = range ? problem.modelForEvery(this.#names) : problem.model;
  }

  /**
   * Finds the largest inductive subset of some claims.
   *
   * @throws Unencodable if the initial states or a step cannot be encoded
   */
  attempt(claims: readonly number[], effort: Effort): Attempt {
    const attemptWith = (room: number, { deadline } = effort): Attempt => {
      const induction = this.induction(room);
      const { sizes, isScreening } = this.options;
      const screen = sizes && isScreening ? screenOf(sizes, (size) => this.induction(room, size), effort) : undefined;
      const failures = induction.failuresAmong(claims, { ...effort, deadline }, screen);
      return { induction, failures, claims: claims.filter((claim) => !failures.has(claim)) };
    };
    // A claim that reads the order of a mailbox needs cells, for which the finder may yet prove a bound.
    const orWith = (room: number, earlier: Attempt): Attempt => {
      const next = earlier.failures.has("room") ? unlessRefused(() => attemptWith(room)) : undefined;
      return next && [...next.failures.values()].every(({ kind }) => kind !== "refused") ? next : earlier;
    };
    const mayUseBags = this.#model.channels.some(mayBeBag);
    const system = mayUseBags ? unlessRefused(() => this.induction(FIRST_ROOM).obligations.system) : undefined;
    if (mayUseBags && system === undefined) return orWith(LISTS, attemptWith(BAGS));
    if (system?.hasUnlistedLoop)
      return orWith(LISTS, unlessRefused(() => attemptWith(BAGS)) ?? attemptWith(FIRST_ROOM));
    const first = attemptWith(FIRST_ROOM);
    const withCells = mayUseBags ? orWith(BAGS, first) : first;
    const withLists = orWith(LISTS, withCells);
    const best = withLists.failures.has("room") ? withCells : withLists;
    if (best.failures.size === 0 || first.failures.get("room")?.kind !== "broken") return best;
    // More cells cannot remove a real counterexample that has no limit on its lengths.
    if ([...best.failures].every(([goal, each]) => goal !== "room" && each.kind === "broken" && each.isReal))
      return best;
    const growth = effort.deadline.share(0.25, effort.querySeconds / 4);
    for (const room of MORE_ROOM) {
      const next = unlessRefused(() => attemptWith(room, { ...effort, deadline: growth }));
      if (next && !next.failures.has("room")) return next;
      if (next?.failures.get("room")?.kind !== "broken" || growth.isOver) break;
    }
    return best;
  }

  /** Returns the verdict on the claims that an attempt has left, and on the absence of errors. */
  conclude(attempt: Attempt, effort: Effort): ProofVerdict {
    const { induction, claims } = attempt;
    const { problem, solver } = this;
    const { deadline } = effort;
    if (!induction.isDischarged(claims)) return grantProved(induction, claims, [], deadline);
    const { system, assumptions } = induction.obligations;
    const sizes = this.options.sizes?.least ?? [];
    const original = this.options.original ?? this;
    original.#initialStates ??= findInitialStates({ problem, system, assumptions, sizes, solver, deadline });
    const found = original.#initialStates;
    if (typeof found === "object")
      return { status: "undecided", reason: "some values have no initial state", noInitialState: found };
    const verdict = this.#confirm(attempt, effort);
    return found === "unknown" && verdict.status === "proved" ? { ...verdict, mayBeEmpty: true } : verdict;
  }

  #confirm({ induction, claims }: Attempt, effort: Effort): ProofVerdict {
    const { sizes } = this.options;
    if (!sizes) return grantProved(induction, claims, [], effort.deadline);
    const fixed = sizes.confirming.map((size): FixedSize => {
      const problem = this.problem.at(size);
      const atSize = this.induction(induction.obligations.system.room, size);
      atSize.failuresAmong(claims, effort);
      return { size, model: problem.model, symbolic: problem.modelForEvery(this.#names), induction: atSize };
    });
    const further = this.#names.flatMap((name) => {
      const differs = (size: Size): boolean => size[name] !== sizes.confirming[0]?.[name];
      const other = sizes.confirming.some(differs) ? undefined : sizes.least.findLast(differs);
      return other ? this.problem.at(other).modelForEvery(this.#names) : [];
    });
    return grantProved(induction, claims, fixed, effort.deadline, further);
  }

  /** `size`: values for the symbolic integers. */
  induction(room: number, size?: Size): Induction {
    return this.#inductions.getOrInsertComputed(`${room} ${JSON.stringify(size)}`, () => {
      const { range, confirming } = this.options.sizes ?? {};
      const isFixed = range !== undefined && size !== undefined;
      const system = encode(isFixed ? this.problem.instanceAt(size, confirming).model : this.#model, { room });
      const assumptions = range && !isFixed ? assumptionsOf(system, range) : system.assumptions;
      return new Induction(new Obligations(system, assumptions), this.solver, this.options.smt && !isFixed);
    });
  }
}
