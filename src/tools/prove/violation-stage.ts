import { present } from "../../core/base/present.js";
import { hasTooManySets } from "./check/arbitrary-sets.js";
import { compareSizes } from "./check/small-sizes.js";
import { thresholdsOf } from "./concrete/large-numbers.js";
import type { Deadline } from "./deadline.js";
import { partialSearchOf, smallSearchOf } from "./finite/small-search.js";
import { integersOf, sizeFrom, type Size as Tuple } from "./problem.js";
import { announce, isSmall, type ProofState, possiblyFalse, problemAt } from "./proof-state.js";
import { DeepSearch, type SearchMethod } from "./refute/refute.js";
import { claimsAmong, type Goals } from "./refute/replay.js";
import { AFTER_ERROR } from "./result.js";
import { withSize } from "./scope.js";
import { type Find, shrinkViolation } from "./shrink-violation.js";
import { doublings, literals } from "./sizes/queue.js";
import { changed, SizeSpace } from "./sizes/space.js";
import { SECOND, workDone } from "./work.js";

/** Undefined if no constant is symbolic. */
type Size = Tuple | undefined;

/** An induction can fail at a small cut, in a state that only a large choice reaches soon. */
const LARGE_CUT = 2 ** 30;
/** Small factors come first: a product has to fit the 32 bits in which the evaluator of TLA+ replays a trace. */
const FACTOR_CUTS = [2 ** 4, 2 ** 7, 2 ** 10, 2 ** 15];
const MAX_WALKED_SIZE = 9;
/** The small sizes are well beyond any smaller number of a spec. */
const LEAST_LITERAL = 4;
const NEAR_SIZES = { first: 4, later: 12 };
/** Claims that are inductive at the first size, but not at a later one, are likely to be false there. */
const LATER_SIZE_FACTOR = 6;
/** The budget of one short search at one size. */
const SHORT_SECONDS = 0.2;

/** Searches for real violations of the open claims. For `--every`, it chooses the sizes. */
export class ViolationStage {
  /** The sizes at which a search has visited all states. */
  readonly #exhausted = new Set<Size>();
  readonly #tried = new Set<Size>();
  readonly #deep = new Map<Size, DeepSearch>();
  readonly #finds: Find[] = [];
  #turnsOverSizes = 0;
  #knownSpace: SizeSpace | undefined;

  constructor(private readonly state: ProofState) {}

  atFirstSize(seconds: number): Promise<void> {
    return this.#searchBriefly([this.state.sizes?.confirming[0]], seconds);
  }

  /** Visits the first states at the other small sizes. `seconds` is the budget of each. */
  atEachSize(seconds: number): Promise<void> {
    const { sizes } = this.state;
    return this.#searchBriefly(sizes?.least.filter((size) => size !== sizes.confirming[0]) ?? [], seconds);
  }

  /** True if the proof counts elements. A wrong threshold can then fail at one size, and hold at its neighbours. */
  get hasThresholds(): boolean {
    const { written } = this.state;
    const broken = [...(written?.failures ?? [])].flatMap(([goal, { kind }]) =>
      typeof goal === "number" && kind !== "refused" ? goal : [],
    );
    return written?.induction.usesCounts([...written.claims, ...broken]) ?? false;
  }

  /** Tries each size once that a counterexample to induction has named. */
  async atNewSizes(seconds: number): Promise<void> {
    const sizes = this.#likelySizes().filter((size) => !this.#tried.has(size));
    for (const size of sizes) this.#tried.add(size);
    const first = this.state.sizes?.confirming[0];
    const later = sizes.filter(
      (size) => size && first && this.state.suspectSizes.has(size) && compareSizes(size, first) > 0,
    );
    if (this.hasThresholds) await this.#searchDeeply(later, LATER_SIZE_FACTOR * seconds, "walk");
    await this.#searchDeeply(sizes, seconds);
  }

  byWalks(seconds: number): Promise<void> {
    const least = this.state.sizes?.least.filter((size) => Math.max(...Object.values(size)) <= MAX_WALKED_SIZE) ?? [];
    return this.#searchDeeply([...new Set([...least, ...this.#likelySizes()])], seconds, "walk");
  }

  /** Goes through the suspects, the doublings and the literals. A later turn gets further among the last two. */
  async overSizes(seconds: number): Promise<void> {
    const isFirstTurn = this.#turnsOverSizes++ === 0;
    await this.atNewSizes(seconds);
    const { sizes, problem, deadline } = this.state;
    const base = sizes?.confirming[0];
    if (base === undefined || possiblyFalse(this.state).length === 0) return;
    const numbers = thresholdsOf(problem.at(base).model)
      .filter((number) => LEAST_LITERAL <= number && number < LARGE_CUT)
      .sort((one, other) => one - other);
    // Without such numbers, the claims are more likely to lack a lemma.
    if (numbers.length === 0 && isFirstTurn) return;
    const space = this.#space;
    const isNew = (size: Tuple) => !sizes?.least.includes(size);

    const turn = deadline.renewed(seconds * space.names.length);
    for (const size of new Set(doublings(base, space).filter(isNew)))
      if (!turn.isOver) await this.#searchDeeply([size], SHORT_SECONDS * seconds, "sample");

    const { near, far } = literals(numbers, base, space);
    const chosen = near.filter(isNew).slice(0, isFirstTurn ? NEAR_SIZES.first : NEAR_SIZES.later);
    if (isFirstTurn) await this.#searchBriefly(chosen, seconds / NEAR_SIZES.first);
    await this.#searchDeeply(chosen, seconds, "walk");
    for (const size of far) {
      if (space.entriesAt(size) > space.entriesAt(base)) await this.#searchDeeply([size], 0.5 * seconds, "walk");
      else await this.#searchDeeply([size], 1.5 * seconds);
    }
  }

  async deeply(seconds: number): Promise<void> {
    const likely = this.#likelySizes();
    const others = this.state.sizes?.least.filter((size) => !likely.includes(size)) ?? [];
    const deadline = this.state.deadline.renewed(seconds);
    await this.#searchDeeply(likely, others.length > 0 ? 0.6 * seconds : seconds);
    await this.#searchDeeply(others, deadline.secondsLeft);
  }

  /** Follows each turn, so that the searches for other claims keep their budgets. */
  async shrinkFinds(): Promise<void> {
    for (const find of this.#finds.splice(0))
      await shrinkViolation(find, this.state, this.#space, (size) => this.#newSearch(size));
  }

  close(): void {
    for (const search of this.#deep.values()) search.close();
    this.#knownSpace?.session.close();
  }

  get #space(): SizeSpace {
    const { problem, sizes, solver, deadline } = this.state;
    this.#knownSpace ??= new SizeSpace(problem, present(sizes).range, solver.open(), deadline);
    return this.#knownSpace;
  }

  #likelySizes(): readonly Size[] {
    const { sizes, suspectSizes, problem } = this.state;
    if (sizes === undefined) return [undefined];
    // One process can break a lemma, while the claim needs two.
    const withOthers = (size: Tuple): Tuple[] => {
      const raised = Object.entries(size).map(
        ([name, value]) => [name, Math.max(value, sizes.confirming[0]?.[name] ?? value)] as const,
      );
      return isSmall(size) ? [size] : [sizeFrom(raised), size];
    };
    const likely = [...[...suspectSizes].sort(compareSizes).flatMap(withOthers), ...sizes.confirming];
    const { cut } = problem.input;
    const [first] = likely;
    if (cut === undefined || first === undefined) return [...new Set(likely)];
    const widen = (size: Tuple, to = LARGE_CUT): Tuple => changed(size, [cut], () => to);
    const hasProducts = problem.at(widen(first)).compilation.model?.proof?.unbounded !== undefined;
    const early = [...(hasProducts ? FACTOR_CUTS : []), LARGE_CUT].map((to) => widen(first, to));
    return [...new Set([...early, ...likely, ...likely.map((size) => widen(size))])];
  }

  async #searchBriefly(sizes: readonly Size[], seconds: number): Promise<void> {
    for (const size of sizes) await this.#search(size, "glance", this.state.deadline.renewed(seconds));
  }

  async #searchDeeply(sizes: readonly Size[], seconds: number, method: SearchMethod = "resume"): Promise<void> {
    const deadline = this.state.deadline.renewed(seconds);
    const left = sizes.filter((size) => !this.#exhausted.has(size));
    for (const [index, size] of left.entries())
      if (!deadline.isOver) await this.#search(size, method, deadline.share(1 / (left.length - index)));
  }

  async #search(size: Size, method: SearchMethod, deadline: Deadline): Promise<void> {
    const { state } = this;
    const open = possiblyFalse(state);
    if (open.length === 0 || state.verdicts.of("errors").status === "fails") return;
    const search = this.#deep.get(size) ?? this.#newSearch(size);
    if (search === undefined || this.#exhausted.has(size)) return;
    this.#deep.set(size, search);
    announce(state, "searching for a violation", size);
    const { goals } = search;
    const [start, budget] = [workDone(), deadline.secondsLeft];
    goals.open = claimsAmong(open);
    // With a recorded violation, the search would count as settled although errors are still possible.
    goals.claims.clear();
    if (this.#isLarge(size)) goals.shortenings ??= new Map();
    try {
      await search[method](deadline);
    } finally {
      this.#record(goals, size);
    }
    if (!this.#isLarge(size)) return;
    const seconds = Math.max(SHORT_SECONDS, Math.min(budget, (2 * (workDone() - start)) / SECOND));
    for (const goal of open)
      if (state.verdicts.of(goal).status === "fails") this.#finds.push({ goal, size, goals, method, seconds });
  }

  /** Returns undefined if nothing can be found at this size. */
  #newSearch(size: Size): DeepSearch | undefined {
    if (this.#exhausted.has(size)) return undefined;
    const { model } = problemAt(this.state, size).compilation;
    return model && !hasTooManySets(model) ? new DeepSearch(model, [], this.state.solver) : undefined;
  }

  #isLarge(size: Size): size is Tuple {
    const { sizes, problem } = this.state;
    if (size === undefined || sizes?.least.includes(size)) return false;
    return Object.entries(size).some(([name, value]) => name !== problem.input.cut && value > MAX_WALKED_SIZE);
  }

  #record({ claims, errors, isExhaustive, searched }: Goals, size: Size): void {
    const { verdicts } = this.state;
    const { source } = problemAt(this.state, size).model;
    if (isExhaustive) this.#exhausted.add(size);
    if (searched !== undefined && size === this.state.sizes?.confirming[0]) {
      const constants = integersOf(size);
      this.state.smallSearch ??= smallSearchOf(searched, constants);
      this.state.partialSearch ??= partialSearchOf(searched, constants);
    }
    for (const [claim, verdict] of claims) verdicts.set(claim, withSize(verdict, size, this.state), source);
    if (errors === undefined) return;
    verdicts.set("errors", withSize(errors, size, this.state), source);
    for (const claim of verdicts.open) verdicts.set(claim, AFTER_ERROR);
  }
}
