import type { Deadline } from "./deadline.js";
import type { Size as Tuple } from "./problem.js";
import { announce, type ProofState, possiblyFalse, problemAt } from "./proof-state.js";
import { type Refutations, searchBriefly, searchDeeply } from "./refute/refute.js";
import { withSize } from "./scope.js";

/** Undefined if no constant is symbolic. */
type Size = Tuple | undefined;

/** Searches for real violations of the open claims. For `--every`, it chooses the sizes. */
export class ViolationStage {
  /** The sizes at which a search has visited all states. */
  readonly #exhausted = new Set<Size>();
  readonly #searchedDeeply = new Set<Size>();

  constructor(private readonly state: ProofState) {}

  briefly(deadline: Deadline): Promise<void> {
    return this.#search([this.state.sizes?.confirming[0]], false, deadline);
  }

  /** Tries each size once that a counterexample to induction has named. */
  atNewSizes(deadline: Deadline): Promise<void> {
    const sizes = this.#likelySizes().filter((size) => !this.#searchedDeeply.has(size));
    return this.#search(sizes, true, deadline);
  }

  async deeply(deadline: Deadline): Promise<void> {
    const likely = this.#likelySizes();
    const others = this.state.sizes?.least.filter((size) => !likely.includes(size)) ?? [];
    await this.#search(likely, true, deadline.share(others.length > 0 ? 0.6 : 1));
    await this.#search(others, false, deadline);
  }

  #likelySizes(): readonly Size[] {
    const { sizes, suspectSizes } = this.state;
    return sizes ? [...new Set([...suspectSizes, ...sizes.confirming])] : [undefined];
  }

  async #search(sizes: readonly Size[], isDeep: boolean, deadline: Deadline): Promise<void> {
    const { state } = this;
    const { verdicts, solver } = state;
    const left = sizes.filter((size) => !this.#exhausted.has(size));
    for (const [index, size] of left.entries()) {
      const open = possiblyFalse(state);
      if (deadline.isOver || open.length === 0 || verdicts.of("errors").status === "fails") return;
      const { model } = problemAt(state, size).compilation;
      if (model === undefined) continue;
      announce(state, "searching for a violation", size);
      const claims = open.filter((subject) => subject !== "errors");
      const share = deadline.share(1 / (left.length - index));
      if (isDeep) this.#searchedDeeply.add(size);
      this.#record(
        await (isDeep
          ? searchDeeply(model, claims, solver, share, state.deadline.share(0.5))
          : searchBriefly(model, claims, share)),
        size,
      );
    }
  }

  #record({ claims, errors, isExhaustive }: Refutations, size: Size): void {
    const { verdicts } = this.state;
    const { source } = problemAt(this.state, size).model;
    if (isExhaustive) this.#exhausted.add(size);
    for (const [claim, verdict] of claims) verdicts.set(claim, withSize(verdict, size, this.state), source);
    if (errors === undefined) return;
    verdicts.set("errors", withSize(errors, size, this.state), source);
    for (const claim of verdicts.open) verdicts.set(claim, { status: "undecided", reason: "a step ends in an error" });
  }
}
