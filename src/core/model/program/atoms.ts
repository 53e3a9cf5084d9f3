import type { InductionChoices } from "../../contracts/temporal.js";
import type { Action, Binding, Expr, Refinement } from "../ir.js";
import { sizeOf } from "../values/domain.js";
import type { Value } from "../values/value.js";
import type { Program } from "./program.js";

/*
 * The contents of the parts in core/contracts/spec-parts.ts, as the interpreter makes them and the compiler reads them.
 */

/** An atomic predicate: a condition on the value of an expression in a state or along a step. */
export interface ExprAtom {
  readonly expr: Expr;
  /** Values of the names that are bound outside the expression. */
  readonly names: readonly { readonly binding: Binding; readonly value: Value }[];
  /** The value that the expression must have, or contain if it is a set. With neither, it must be true. */
  readonly is: Value | undefined;
  readonly has: Value | undefined;
}

/** Makes the atom that an expression without outside names is true. */
export function trueAtom(expr: Expr): ExprAtom {
  return { expr, names: [], is: undefined, has: undefined };
}

/** An expression over the state, with the values of names that are bound outside. */
export type ExprPart = Pick<ExprAtom, "expr" | "names">;

export interface ExprCondition extends ExprAtom {
  readonly about: "state" | "step";
}

/** A refinement with the program of its abstract spec, to compile it. */
export interface RefinedModel extends Refinement {
  readonly program: Program;
  /** For each part: the members of its abstract process, each with the value of the part's parameter for it. */
  readonly members: readonly (readonly (readonly [member: Value, argument: Value])[])[];
  /** Returns `Fairness.conditions` of the abstract spec. */
  conditions(): readonly ExprCondition[];
}

export interface ExprChoices extends InductionChoices<Value> {
  /** The predicates that must not be false once a cell has a value, by cell. */
  readonly parts: readonly (readonly ExprPart[])[];
  readonly predicate: Expr;
}

const MAX_INSTANCES = 256;

/** True if an action has so few possible arguments that its steps can be distinguished by them. */
export function hasFewInstances({ parameters }: Action): boolean {
  const sizes = parameters.flatMap(({ patterns, set }) =>
    patterns.map(() => (set.type.kind === "set" ? sizeOf(set.type.of) : Number.POSITIVE_INFINITY)),
  );
  return sizes.reduce((product, size) => product * size, 1) <= MAX_INSTANCES;
}
