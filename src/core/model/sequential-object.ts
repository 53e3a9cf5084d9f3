import type { Span } from "../base/source.js";
import type { Type } from "../contracts/types.js";
import type { Binder, Binding, Expr, Pattern } from "./expressions.js";

/** The single copy that a `linearizable` claim describes. None of its expressions reads the state. */
export interface SequentialObject {
  /** The value before a call takes effect. It has the declared type. */
  readonly value: Binding;
  /** Already `check`ed. */
  readonly initial: Expr;
  readonly operations: readonly Operation[];
  /** The bound on abandoned calls. */
  readonly maxPending: number;
}

export interface Operation {
  /** As in `CallSite`. Each call of it takes at least one step. */
  readonly procedure: string;
  /** The declared types. Undefined for a parameter that is `_` in all arms. */
  readonly parameters: readonly (Type | undefined)[];
  readonly result: Type | undefined;
  readonly arms: readonly OperationArm[];
}

/** One way for a call to take effect. The values are already `check`ed. */
export interface OperationArm {
  /** One for each parameter. The arm applies only to calls that match. */
  readonly patterns: readonly Pattern[];
  readonly when: Expr | undefined;
  /** Evaluated only if `when` is true. Each choice gives one outcome, and only `becomes` and `returns` read it. */
  readonly pick?: readonly Binder[] | undefined;
  readonly becomes: Expr | undefined;
  /** Defined exactly if `Operation.result` is. */
  readonly returns: Expr | undefined;
  /** The result that abandons a call. It does not read the object. */
  readonly pending: Expr | undefined;
  readonly span: Span;
}
