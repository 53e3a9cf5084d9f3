import { present } from "../../base/present.js";
import { changesOf } from "../analysis/accesses.js";
import type { Block, Expr, Initialisation, Model } from "../ir.js";
import { allSteps, fairnessExprsOf } from "../steps.js";
import type { Value } from "../values/value.js";
import { eachExpr, eachStatement, statementsIn } from "../visit.js";

/** A model with the values that depend on its constants alone. */
export interface Program {
  readonly model: Model;
  readonly constants: readonly Value[];
  /** For each process its members in canonical order; a process without a parameter has the one member `undefined`. */
  readonly members: readonly (readonly (Value | undefined)[])[];
  readonly labels: readonly (readonly Value[])[];
  /** By slot: the value that a temporary has in every state. */
  readonly blanks?: ReadonlyMap<number, Value>;
  /**
   * Evaluates a costly loop with compiled code. Returns undefined if that is unsupported, or ends in an error. Missing
   * if the interpreter has to evaluate everything itself.
   */
  readonly evaluateCompiled?: ((expr: Expr, at: Evaluation) => Value | undefined) | undefined;
  /** Interprets an expression with a single value. Returns undefined if that is costly, or ends in an error. */
  readonly evaluateLiteral?: (expr: Expr, program: Program) => Value | undefined;
}

/** Counts for each site (`Model.sites`) how often it was evaluated, and how often it had a witness. */
export interface SiteCounters {
  readonly evaluated: Uint32Array;
  readonly witnessed: Uint32Array;
}

/** All that the value of an expression depends on. See `Frame` in the interpreter. */
export interface Evaluation {
  readonly program: Program;
  readonly values: readonly Value[];
  readonly next: readonly Value[] | undefined;
  readonly environment: readonly Value[];
  readonly siteCounters: SiteCounters | undefined;
}

/** Returns the members of a process; none if it has no parameter. */
export function membersOf(process: number, { members }: Program): readonly Value[] {
  return present(members[process]).filter((member) => member !== undefined);
}

/** Returns the slots of the variables and channels that a block may change. */
export function slotsWrittenIn(block: Block, model: Model): readonly number[] {
  return statementsIn(block).flatMap((statement) => changesOf(statement, model).map(({ slot }) => slot));
}

/** Returns the expression of an initial value, or of the set to choose it from. */
export function initialExprOf({ initial }: Initialisation): Expr | undefined {
  if (initial.kind === "any") return undefined;
  return initial.kind === "value" ? initial.value : initial.set;
}

/** Visits the statements and subexpressions of definitions, predicates, mappings, fairness, initial states, steps. */
export function eachSearchedPart(model: Model, visitor: Required<Parameters<typeof eachStatement>[1]>): void {
  const exprs = [
    ...model.definitions.map(({ body }) => body),
    ...[...model.claims, ...model.constraints].map(({ predicate }) => predicate),
    ...model.initialisations.map(initialExprOf),
    ...model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set)),
    ...model.claims.flatMap(({ refinement }) => refinement?.parts.map(({ value }) => value) ?? []),
    ...fairnessExprsOf(model),
    model.done,
  ];
  for (const expr of exprs) if (expr !== undefined) eachExpr(expr, visitor.expr);
  for (const block of [model.init, ...allSteps(model).map(({ body }) => body)]) eachStatement(block, visitor);
}
