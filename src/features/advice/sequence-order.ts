import { ORDERS } from "../../core/base/channel-order.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { hasSequence, mayOrderSequences, orderOfSequences } from "../../core/language/errors/orders.js";
import type { Expr, ExprNode, Model, Pattern, Statement, StatementNode } from "../../core/model/ir.js";
import { allStatements } from "../../core/model/steps.js";
import { childrenOf, eachStatement, statementsIn, unchecked } from "../../core/model/visit.js";
import { isEquivariant } from "../../speed/symmetry/expression-order.js";
import { whyOrderMatters } from "../../speed/symmetry/loop-order.js";

/** Warns of each `fold`, and each `for` within one step, whose result may depend on the order of sequences. */
export function findOrderedLoops(model: Model, folds: readonly ExprNode<"fold">[]): readonly Diagnostic[] {
  const ordered = folds.filter((fold) => mayOrderSequences(fold.binder.set) && !isEquivariant(fold, hasSequence));
  const sets = [...ordered.map(({ binder }) => binder.set), ...listOrderedSets(model)];
  // A generic definition or a macro is lowered several times.
  const spans = new Map(sets.map(({ span }) => [span.end, span]));
  return [...spans.values()].map((span) => orderOfSequences("for", span));
}

function listOrderedSets(model: Model): readonly Expr[] {
  return [...statementsIn(model.init), ...allStatements(model)].flatMap((loop) => {
    if (loop.kind !== "for") return [];
    const sets = loop.binders.map(({ set }) => set).filter(mayOrderSequences);
    return sets.length > 0 && mayShowOrder(loop, model) ? sets : [];
  });
}

/** False if every order of the iterations has the same result. */
function mayShowOrder(loop: StatementNode<"for">, model: Model): boolean {
  const statements = statementsIn(loop.body);
  const reads = new Map<number, number>();
  eachStatement(loop.body, {
    expr: (expr) => expr.kind === "variable" && reads.set(expr.slot, (reads.get(expr.slot) ?? 0) + 1),
  });
  const isCollected = (slot: number): boolean => {
    const changes = statements.filter((each) => slotChangedBy(each, model) === slot);
    const operators = new Set(changes.map((each) => commutativeOperatorOf(each, model)));
    const ownReads = changes.filter(({ kind }) => kind === "assign").length;
    return operators.size === 1 && !operators.has(undefined) && (reads.get(slot) ?? 0) === ownReads;
  };
  // A pattern that takes the element apart matters only if something else changes.
  const plain = (pattern: Pattern): Pattern => (pattern.kind === "binding" ? pattern : { kind: "wildcard" });
  const binders = loop.binders.map(({ patterns, set }) => ({ patterns: patterns.map(plain), set }));
  return whyOrderMatters({ ...loop, binders }, { model }, isCollected) !== undefined;
}

function slotChangedBy(statement: Statement, { channels }: Model): number | undefined {
  if ("channel" in statement) return present(channels[statement.channel]).slot;
  return statement.kind === "assign" ? statement.slot : undefined;
}

/** Returns the operator of `x += e`, or of a `send` to an unordered channel. */
function commutativeOperatorOf(statement: Statement, { channels }: Model): string | undefined {
  if (statement.kind === "send")
    return ORDERS[present(channels[statement.channel]).order].isSorted ? "send" : undefined;
  if (statement.kind !== "assign" || statement.path.length > 0) return undefined;
  const value = unchecked(statement.value);
  const [left] = childrenOf(value);
  const operator = value.kind === "arithmetic" ? value.operator : value.kind;
  const isOwn = left?.kind === "variable" && left.slot === statement.slot;
  return isOwn && ["+", "-", "union", "difference"].includes(operator) ? operator : undefined;
}
