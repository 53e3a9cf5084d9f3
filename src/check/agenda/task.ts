import type { CheckResult } from "../../core/contracts/result.js";
import type { Signal } from "../../core/contracts/time-slices.js";
import type { PausedSearch } from "../running/pauses.js";
import type { Find } from "./finds.js";

/** A search of a check. It needs a row in the table of check.ts. */
export interface Task {
  /** Its part of the work of all searches for bugs, relative to the others. Default: 1. */
  readonly weight?: number;
  /** Begins in its first turn. A result ends all tasks, and becomes that of the check. */
  run(turn: Turn): Promise<CheckResult | undefined>;
  /** Drops what it has kept beyond its end, except what a report needs. */
  release?(): void;
  /** Does the work that a report of this result needs. */
  prepareReport?(result: CheckResult, isRunning: boolean): void;
  /** Adds what the task has covered to the result of a search that is cut off, or still runs. It only reads. */
  amend?(result: CheckResult, isRunning: boolean): CheckResult;
}

/** What a task may know and do while it has the turn. */
export interface Turn {
  /** The first search, in its latest pause. A hunt has none, so its tasks read neither this nor `reach`. */
  readonly first: PausedSearch;
  /** The states that the first search would have if it had also done the work of the searches for bugs. */
  readonly reach: number;
  /** The work of the check so far. */
  readonly work: number;
  readonly facts: Facts;
  /** Aborted once the first search has ended. The task then has to return. */
  readonly signal: Signal;
  /** Counts the work of this turn, and waits for the next one. */
  spend(work: number): Promise<void>;
  /** Waits, without saving up a share, until the condition is true. Returns false if `signal` is aborted first. */
  until(isDue: () => boolean): Promise<boolean>;
  /** Hands over violations. `finder` names the search in reports, as in "The trace is from a random run". */
  found(find: Find, finder: string): void;
  /** Returns a result with all that the tasks have found. */
  report(result: CheckResult): CheckResult;
}

/** What one task knows of the others. A task sets a fact only in its turn. */
export interface Facts {
  /** A long random run seems to go on for ever. A finite spec can have such a run too. */
  seemsEndless: boolean;
  /** A proof shows that the first search has no end. */
  isEndless: boolean;
  /** The search of a variant is visibly ending, and may then decide all claims. */
  isDeciding: boolean;
  /** The ladder has searched a variant to its end, with all claims. So renumbering will end the check. */
  isCovered: boolean;
  /** A task has found a violation. The agenda sets this. */
  hasFailure: boolean;
  /** Its trace is short, or the searches have had their budget for a shorter one. */
  isShortened: boolean;
  /** The reach from which the check is long. It is less if the states are large. */
  longAt: number;
}

export interface Row {
  /** For the profile. */
  readonly name: string;
  /** Undefined if the spec or the options rule the task out. */
  readonly task: Task | undefined;
  /** The `first` task opens each round. A `watching` one runs whenever it is due. `proving` can only say *holds*. */
  readonly role: "first" | "watching" | "finding" | "proving";
  /** In a hunt: its work for each round, in place of the rule. */
  readonly share?: number;
}
