import type { CallBranch, Calls, WantedCall } from "../../core/contracts/calls.js";

/** Thrown if more states are possible than the limit. */
export class TooManyStates extends Error {}

/**
 * The states in which a behaviour can be, if it fits all lines of a log or of a `run` so far. Each line has a new set,
 * so this one is cheap to create.
 */
export class PossibleStates<S> {
  readonly list: S[] = [];
  #byHash: Map<number, S[]> | undefined;

  constructor(
    readonly identity: Pick<Calls<S>, "hash" | "equals">,
    readonly limit: number,
  ) {}

  add(state: S): void {
    const { identity, list } = this;
    if (list.length > 0) {
      this.#byHash ??= new Map(list.map((first) => [identity.hash(first), [first]]));
      const hash = identity.hash(state);
      const alike = this.#byHash.get(hash) ?? [];
      if (alike.some((other) => identity.equals(other, state))) return;
      this.#byHash.set(hash, [...alike, state]);
    }
    if (list.push(state) > this.limit) throw new TooManyStates();
  }

  /** Adds the states after the steps of a call. `after` returns undefined for a branch that does not fit the line. */
  addSteps<From>(
    calls: Calls<From>,
    from: From,
    wanted: WantedCall | undefined,
    after: (branch: CallBranch<From>) => S | undefined,
  ): void {
    for (const branch of calls.branches(from, wanted)) {
      const next = after(branch);
      if (next !== undefined) this.add(next);
    }
  }
}
