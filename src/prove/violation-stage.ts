import { cached } from "../base/cached.js";
import { present } from "../base/present.js";
import type { Model } from "../steps/model.js";
import { keyRangesOf, sizeOf } from "../typed/ir/sizes.js";
import { hasTooManySets } from "./check/arbitrary-sets.js";
import { compareSizes } from "./check/small-sizes.js";
import { thresholdsOf } from "./concrete/large-numbers.js";
import { sizeFrom, type Size as Tuple } from "./problem.js";
import { announce, isSmall, type ProofState, possiblyFalse, problemAt } from "./proof-state.js";
import { DeepSearch, type Refutations, searchBriefly } from "./refute/refute.js";
import { withSize } from "./scope.js";
import { smallSearchOf } from "./small-search.js";

/** Undefined if no constant is symbolic. */
type Size = Tuple | undefined;

/** An induction can fail at a small cut, in a state that only a large choice reaches soon. */
const LARGE_CUT = 2 ** 30;
const MAX_WALKED_SIZE = 9;
/** Smaller sizes are tried anyway, and at larger ones a walk is too short to move each process. */
const NAMED_SIZES = { from: 4, to: 300, count: 12, early: 4 };
/** Claims that are inductive at the first size, but not at a later one, are likely to be false there. */
const LATER_SIZE_FACTOR = 6;
/** A state with more entries is too costly even for a few walks. */
const MAX_KEYS = 1024;

const changed = (size: Tuple, name: string, value: number) => sizeFrom(Object.entries({ ...size, [name]: value }));

/** Searches for real violations of the open claims. For `--every`, it chooses the sizes. */
export class ViolationStage {
  /** The sizes at which a search has visited all states. */
  readonly #exhausted = new Set<Size>();
  readonly #tried = new Set<Size>();
  readonly #deep = new Map<Size, DeepSearch>();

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

  /** Walks where one constant has just passed a number of the spec, such as a capacity or a modulus. */
  atNamedSizes(seconds: number): Promise<void> {
    return this.#searchDeeply(this.namedSizes, seconds, "walk");
  }

  /** A search for lemmas is slow to give up on a claim that only a large size breaks. So this comes first. */
  async nearNumbers(seconds: number): Promise<void> {
    const sizes = this.namedSizes.slice(0, NAMED_SIZES.early);
    await this.#searchBriefly(sizes, seconds / NAMED_SIZES.early);
    await this.#searchDeeply(sizes, seconds, "walk");
  }

  get namedSizes(): readonly Size[] {
    const { sizes, problem } = this.state;
    const base = sizes?.confirming[0];
    if (base === undefined) return [];
    const names = Object.keys(base).filter((name) => name !== problem.input.cut);
    const named = thresholdsOf(problem.at(base).model)
      .filter((number) => NAMED_SIZES.from <= number && number <= NAMED_SIZES.to)
      .sort((one, other) => one - other);
    const near = [1, 0, 2].flatMap((gain) => named.map((number) => number + gain));
    // Two groups may each have to reach a number.
    const twice = named.map((number) => 2 * number + 2).filter((number) => number <= NAMED_SIZES.to);
    const all = near
      .toSpliced(2, 0, ...twice.slice(-1))
      .flatMap((number) => names.map((name) => changed(base, name, number)));
    return [...new Set(all)].filter((size) => !sizes?.least.includes(size)).slice(0, NAMED_SIZES.count);
  }

  /** Searches where one constant has just passed a large number. `seconds` is the budget of each size. */
  async atLargeSizes(seconds: number): Promise<void> {
    for (const { size, addsKeys } of this.largeSizes)
      await this.#searchDeeply([size], addsKeys ? seconds / 3 : seconds, addsKeys ? "walk" : "resume");
  }

  /** Those for the least and the greatest number beyond `NAMED_SIZES`. */
  get largeSizes(): readonly { readonly size: Size; readonly addsKeys: boolean }[] {
    const { sizes, problem } = this.state;
    const base = sizes?.confirming[0];
    if (base === undefined) return [];
    const numbers = thresholdsOf(problem.at(base).model)
      .filter((number) => NAMED_SIZES.to < number && number < LARGE_CUT)
      .sort((one, other) => one - other)
      .filter((_, at, all) => at === 0 || at === all.length - 1);
    const keysAt = (size: Tuple) => {
      const { model } = problem.at(size).compilation;
      return model && keyRangesOf(model.variables, false).map(sizeOf).join();
    };
    const names = Object.keys(base).filter((name) => name !== problem.input.cut);
    return numbers.flatMap((number) =>
      names.flatMap((name) => {
        const addsKeys = keysAt(changed(base, name, present(base[name]) + 1)) !== keysAt(base);
        return addsKeys && number > MAX_KEYS ? [] : { size: changed(base, name, number + 1), addsKeys };
      }),
    );
  }

  async deeply(seconds: number): Promise<void> {
    const likely = this.#likelySizes();
    const others = this.state.sizes?.least.filter((size) => !likely.includes(size)) ?? [];
    const deadline = this.state.deadline.renewed(seconds);
    await this.#searchDeeply(likely, others.length > 0 ? 0.6 * seconds : seconds);
    await this.#searchDeeply(others, deadline.secondsLeft);
  }

  close(): void {
    for (const search of this.#deep.values()) search.close();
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
    const widened = cut === undefined ? [] : likely.map((size) => changed(size, cut, LARGE_CUT));
    return [...new Set([...widened.slice(0, 1), ...likely, ...widened])];
  }

  async #searchBriefly(sizes: readonly Size[], seconds: number): Promise<void> {
    for (const size of sizes) {
      const task = this.#begin(size);
      if (task) this.#record(await searchBriefly(task.model, task.claims, this.state.deadline.renewed(seconds)), size);
    }
  }

  async #searchDeeply(sizes: readonly Size[], seconds: number, method: "resume" | "walk" = "resume"): Promise<void> {
    const deadline = this.state.deadline.renewed(seconds);
    const left = sizes.filter((size) => !this.#exhausted.has(size));
    for (const [index, size] of left.entries()) {
      const task = deadline.isOver ? undefined : this.#begin(size);
      if (task === undefined) continue;
      const search = cached(this.#deep, size, () => new DeepSearch(task.model, task.claims, this.state.solver));
      search.goals.open = task.claims;
      try {
        await search[method](deadline.share(1 / (left.length - index)));
      } finally {
        this.#record(search.goals, size);
      }
    }
  }

  /** Announces a search. Returns undefined if there is nothing to find at this size. */
  #begin(size: Size): { readonly model: Model; readonly claims: readonly number[] } | undefined {
    const { state } = this;
    const open = possiblyFalse(state);
    if (this.#exhausted.has(size) || open.length === 0 || state.verdicts.of("errors").status === "fails")
      return undefined;
    const { model } = problemAt(state, size).compilation;
    if (model === undefined || hasTooManySets(model)) return undefined;
    announce(state, "searching for a violation", size);
    return { model, claims: open.filter((subject) => subject !== "errors") };
  }

  #record({ claims, errors, isExhaustive, searched }: Refutations, size: Size): void {
    const { verdicts } = this.state;
    const { source } = problemAt(this.state, size).model;
    if (isExhaustive) this.#exhausted.add(size);
    if (searched !== undefined && size === this.state.sizes?.confirming[0]) {
      const constants = Object.entries(size ?? {}).map(([name, value]) => ({ name, value }));
      this.state.smallSearch ??= smallSearchOf(searched, constants);
    }
    for (const [claim, verdict] of claims) verdicts.set(claim, withSize(verdict, size, this.state), source);
    if (errors === undefined) return;
    verdicts.set("errors", withSize(errors, size, this.state), source);
    for (const claim of verdicts.open) verdicts.set(claim, { status: "undecided", reason: "a step ends in an error" });
  }
}
