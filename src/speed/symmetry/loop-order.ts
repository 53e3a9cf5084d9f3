import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { AccessWalk, isChange, type StateAccess } from "../../core/model/analysis/accesses.js";
import { temporariesWithin } from "../../core/model/analysis/scopes.js";
import type { Access, Binding, Expr, Statement, StatementNode } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { statementsIn } from "../../core/model/visit.js";
import { isStatementTotal, isTotal } from "./totality.js";

/*
 * Decides whether the order of the iterations of a `for` matters. A `for` with several names is a nest of loops, so the
 * sets of later names are evaluated within the iterations of earlier ones.
 *
 * The order does not matter if no iteration leaves the `for`, and none accesses a location that another one changes.
 * Two accesses of different iterations are disjoint if both have the loop's name at the same position among their keys.
 * Then each iteration does the same whether or not others precede it. An iteration that ends the branch may still hide
 * errors of the others: eager-evaluation.ts takes care of that. The temporaries of the body do not count: each
 * iteration assigns them first, and leaves them blank.
 */

export type OrderDependence =
  /** A pattern destructures the values of the `for`. */
  | { readonly kind: "pattern" }
  /** An iteration may leave the `for` before the others run. */
  | { readonly kind: "exit"; readonly at: Span }
  /** Iterations read or write the same location. */
  | { readonly kind: "shared"; readonly at: Span };

/**
 * Returns the reason why the order of the iterations may matter; undefined if it certainly does not.
 *
 * @param isExempt true for a slot whose accesses are known to commute
 */
export function whyOrderMatters(
  { binders, body }: StatementNode<"for">,
  program: Pick<Program, "model">,
  isExempt = (_slot: number): boolean => false,
): OrderDependence | undefined {
  const patterns = binders.flatMap((binder) => binder.patterns);
  if (patterns.some(({ kind }) => kind !== "binding" && kind !== "wildcard")) return { kind: "pattern" };
  const exit = statementsIn(body).find(({ kind }) => kind === "goto");
  if (exit !== undefined) return { kind: "exit", at: exit.span };
  const own = temporariesWithin(body, program.model);
  for (const [index, binder] of binders.entries()) {
    const accesses: StateAccess[] = [];
    const add = (access: StateAccess) => own.has(access.slot) || isExempt(access.slot) || accesses.push(access);
    const walk = new AccessWalk(program.model, { access: add });
    for (const { set } of binders.slice(index + 1)) walk.visitExpr(set);
    walk.visitBlock(body);
    if (!accesses.some(isChange)) return undefined;
    for (const pattern of binder.patterns) {
      if (pattern.kind !== "binding") return { kind: "pattern" };
      const shared = findShared(accesses, pattern.binding);
      if (shared !== undefined) return { kind: "shared", at: shared.span };
    }
  }
  return undefined;
}

/** Finds an access to a location that an iteration with another value of the name may change. */
function findShared(accesses: readonly StateAccess[], name: Binding): StateAccess | undefined {
  const changes = accesses.filter(isChange);
  const isKeyed = ({ path }: StateAccess): boolean => isDisjoint(path, path, name);
  const isShared = (access: StateAccess, change: StateAccess): boolean =>
    access.slot === change.slot && !(isKeyed(access) && isDisjoint(access.path, change.path, name));
  return (
    changes.find((change) => !isKeyed(change)) ??
    accesses.find((access) => changes.some((change) => isShared(access, change)))
  );
}

/** True if two paths into a variable lead to disjoint parts when the name has a different value in each. */
function isDisjoint(one: readonly Access[], other: readonly Access[], name: Binding): boolean {
  return one.some((part, at) => {
    const twin = other[at];
    if (part.kind === "field" && twin?.kind === "field") return part.field !== twin.field;
    return part.kind === "key" && twin?.kind === "key" && hasNameAtSamePosition(part.key, twin.key, name);
  });
}

function hasNameAtSamePosition(one: Expr, other: Expr, name: Binding): boolean {
  if (one.kind === "tuple" && other.kind === "tuple") {
    return one.items.some((item, at) => hasNameAtSamePosition(item, present(other.items[at]), name));
  }
  return [one, other].every((key) => key.kind === "binding" && key.binding.number === name.number);
}

/** True if one iteration may end the branch and another one may fail. */
export function mayEndAndFail({ binders, body }: StatementNode<"for">, program: Program): boolean {
  const statements = statementsIn(body);
  if (!statements.some((statement) => mayEndBranch(statement, program))) return false;
  const hasTotalSets = binders.slice(1).every(({ set }) => isTotal(set, program));
  return !hasTotalSets || !statements.every((statement) => isStatementTotal(statement, program));
}

/** True if a branch may end at the statement. A mailbox without `max` is never full. */
function mayEndBranch(statement: Statement, { model }: Program): boolean {
  if (statement.kind === "send") return present(model.channels[statement.channel]).max !== undefined;
  return !["assign", "assert", "let", "if", "match", "either", "for"].includes(statement.kind);
}
