import { DiagnosticError } from "../../../core/base/diagnostic-error.js";
import type { Source, Span } from "../../../core/base/source.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { FaultKind } from "../../../core/contracts/transition-system.js";
import type { Model } from "../../../core/model/ir.js";
import type { FunctionSymbol, Scalar, Term, Variable } from "../terms/term.js";
import type { Member, SymbolicValue } from "./values.js";

/* What a `System` of encode.ts takes and returns. */

export type { SymbolicValue };

/** As the room, it makes unordered mailboxes without `max` bags of any size. Sequences then have the default room. */
export const BAGS = Number.MAX_SAFE_INTEGER;
/** Like `BAGS`, and sequences and `fifo` mailboxes have any length, except inside sets and keys. */
export const LISTS = Number.POSITIVE_INFINITY;

export interface EncodeOptions {
  /** The most elements of a stored sequence or mailbox without `max`, or `BAGS` or `LISTS`. */
  readonly room?: number | undefined;
}

export class Unencodable extends DiagnosticError {}

export interface SymbolicState {
  /** One for each of `Model.variables`. A step keeps the identity of those that it does not assign. */
  readonly values: readonly SymbolicValue[];
}

/** A function stands for a part of a set or map that is not listed. */
export type Unknown = Variable | FunctionSymbol;

export interface FreshState extends SymbolicState {
  /** By slot. */
  readonly unknowns: readonly (readonly Unknown[])[];
  /**
   * Types, room, and the order of mailboxes. All terms about the state require it. A step without a fault establishes
   * it for its next state.
   */
  readonly wellFormed: Term;
}

/**
 * Evaluation ends in an error if the condition of any fault in a list is true. The interpreter reports one of the true
 * ones. The others may follow from it.
 */
export interface SymbolicFault {
  /** `room` is no error of the spec: a sequence is longer than `EncodeOptions.room`. */
  readonly kind: FaultKind | "room";
  readonly span: Span;
  readonly source: Source;
  readonly condition: Term;
}

export interface Receipt {
  /** True if the branch executes the `receive`. */
  readonly guard: Term;
  /** Counts the message in its mailbox. */
  copiesIn(state: SymbolicState["values"]): Term;
}

/** Each value of the choices selects one branch. */
export interface Branches {
  readonly choices: readonly Unknown[];
  /** Those of the choices that stand for a `min`, `max` or `the`. */
  readonly witness?: Omit<Member, "value">;
  /** Some of the messages that the branches take from bags. */
  readonly receipts?: readonly Receipt[];
  /** True if the branch ends in `next`, without a fault. */
  readonly guard: Term;
  /** Equals `guard` if there is no fault, and has fewer quantifiers. */
  readonly unblocked: Term;
  readonly next: SymbolicState;
  readonly faults: readonly SymbolicFault[];
}

/** A transition. If the members of a process can be listed, each has steps of its own. */
export interface SymbolicStep extends Branches {
  /** Index into `transitionSources(model)`, which has the name too. */
  readonly transition: number;
  readonly name: string;
  /** The member of the process that takes the step. */
  readonly member: SymbolicValue | undefined;
}

export interface Surroundings {
  /** The state that primes refer to. */
  readonly next?: SymbolicState | undefined;
  /** The model that the expression belongs to, if that is the same spec with added text. */
  readonly model?: Model | undefined;
}

export interface Valuation {
  evaluate(term: Term): Scalar;
  /** The integers to try in the elements of sets and the keys of maps whose type is too large to enumerate. */
  readonly integers?: readonly Scalar[] | undefined;
}

/** The values of unknowns. A variable has no arguments. */
export type Assignment = ReadonlyMap<Unknown, (args: readonly Scalar[]) => Scalar>;

export function unlessRefused<Result>(run: () => Result): Result | undefined {
  return unlessThrown([Unencodable], run);
}
