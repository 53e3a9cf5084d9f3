import type { PlusCalUsed } from "../../core/base/pluscal.js";
import type { Combination } from "../../core/contracts/language/combinations.js";
import type { Gap } from "../../core/contracts/remarks/gap.js";
import type { CombinationVerdict, Status } from "../../core/contracts/result.js";
import type { Fault } from "../../core/contracts/transition-system.js";

export interface Result {
  readonly status?: string;
  readonly pluscal?: readonly PlusCalUsed[] | undefined;
}

/** How `decide` reads and amends one kind of result: that of a check, a proof, a simulation or a test of a program. */
export interface Way<R> {
  /** `holds` also stands for *proved*, *matches* and *no violation found*. */
  statusOf(result: R): Status;
  /** Leaves undecided all that a gap concerns. A failure stays. */
  withhold(result: R, gaps: readonly Gap[]): R;
  /** Without this, an algorithm that differs from its translation stays unvisited. */
  readonly versions?: Versions<R>;
  /** Without this, a model with several values is refused. */
  readonly values?: Values<R>;
}

export interface Versions<R> {
  /** False if the result of the translation leaves the algorithm no turn. */
  mayGoOn(file: R): boolean;
  /** Returns the errors of a result in which no claim fails. */
  listErrors(result: R): readonly Fault[];
  /** Adds to the worse result what it needs of the other. */
  join(worse: R, other: R, context: Joining): R;
}

export interface Joining {
  /** True if the worse result is that of the algorithm. Of equal ones, that of the translation counts as worse. */
  readonly isRenewed: boolean;
  /** The time limit of both together. */
  readonly seconds: number | undefined;
}

export interface Values<R> {
  /** True if more time could decide more. */
  isOutOfTime(result: R): boolean;
  /** Orders results that hold, the weakest first. A decision has that one, so it claims no more than all of them do. */
  compareHolding(one: R, other: R): number;
  /** @param results those of the combinations that do not hold, by their `constants` */
  withVerdicts(result: R, combinations: readonly CombinationVerdict[], results: ReadonlyMap<Combination, R>): R;
}
