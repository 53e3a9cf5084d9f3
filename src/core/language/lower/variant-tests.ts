import type * as ir from "../../model/ir.js";
import { WILDCARD } from "../../model/terms.js";
import type * as ast from "../syntax/ast.js";
import { comparedIn, namesIn, testedPatterns } from "../syntax/visit.js";
import { BOOL, type Context, LoweredTerms, readBinding } from "./context.js";
import { lowerExpr, lowerValue, type NodeBase } from "./expressions.js";
import { booleanLiteral, type ComparedPart, lowerComparison, lowerPattern, lowerSelectingBinder } from "./patterns.js";

/*
 * Lowers `is`, and the conditions in which it binds names:
 *
 *   x is W(r) and p          match x { W(r): p, _: false }
 *   if x is W(r) {…} else    match x { W(r): {…}, _: … }
 *   when x is W(r)  rest     pick W(r) in {x} { rest }
 *
 * Each evaluates x once. Under `memory`, a second read could find another variant.
 */

function boundNames(condition: ast.Expr, context: Context): readonly ast.Name[] {
  return testedPatterns(condition)
    .flatMap(namesIn)
    .filter((name) => context.symbol(name).kind === "binding");
}

export function bindsNames(condition: ast.Expr, context: Context): boolean {
  return boundNames(condition, context).length > 0;
}

/** Returns the conjuncts of a condition. Those without an `is` that binds names stay together. */
function conjunctsOf(e: ast.Expr, context: Context): readonly ast.Expr[] {
  if (!bindsNames(e, context)) return [e];
  if (e.kind === "paren") return conjunctsOf(e.inner, context);
  return e.kind === "binary" ? [e.left, e.right].flatMap((side) => conjunctsOf(side, context)) : [e];
}

/** Lowers `if condition then … else …`, where `then` can use the names of the condition. */
function lowerGuarded(
  condition: ast.Expr,
  node: NodeBase,
  then: () => ir.Expr,
  otherwise: ir.Expr,
  context: Context,
): ir.Expr {
  const isFalse = otherwise.kind === "literal" && otherwise.value === false;
  const guard = (test: ir.Expr, body: ir.Expr): ir.Expr =>
    isFalse
      ? { kind: "and", ...node, left: test, right: body }
      : { kind: "if", ...node, condition: test, then: body, else: otherwise };
  const lowerFrom = ([first, ...rest]: readonly ast.Expr[]): ir.Expr => {
    if (first === undefined) return then();
    if (first.kind !== "is") return guard(lowerValue(first, context), lowerFrom(rest));
    const subject = lowerExpr(first.subject, context);
    const compared: ComparedPart[] = [];
    const pattern = lowerPattern(first.pattern, context, compared);
    const tests = compared.map((each) => lowerComparison(each, context));
    const body = tests.reduceRight((inner, test) => guard(test, inner), lowerFrom(rest));
    const arms = [
      { pattern, body },
      { pattern: WILDCARD, body: otherwise },
    ];
    return { kind: "match", ...node, subject, arms };
  };
  return lowerFrom(conjunctsOf(condition, context));
}

export function lowerIs(expr: ast.ExprNode<"is">, context: Context): ir.Expr {
  const terms = new LoweredTerms(expr.span, context);
  return lowerGuarded(expr, { type: BOOL, span: expr.span }, () => terms.truth(true), terms.truth(false), context);
}

/** Lowers `and` or `=>` whose left side binds names. */
export function lowerBindingJunction(expr: ast.ExprNode<"binary">, node: NodeBase, context: Context): ir.Expr {
  const truth = (value: boolean): ir.Expr => booleanLiteral(value, expr.left.span);
  const right = (): ir.Expr => lowerValue(expr.right, context);
  if (expr.operator === "and") return lowerGuarded(expr.left, node, right, truth(false), context);
  // Both outcomes pass the site, which records whether the premise is ever true.
  const site = context.addSite("implies", expr.left.span);
  const implies = (left: ir.Expr, right: ir.Expr): ir.Expr => ({ kind: "implies", ...node, left, right, site });
  return lowerGuarded(
    expr.left,
    node,
    () => implies(truth(true), right()),
    implies(truth(false), truth(true)),
    context,
  );
}

/** Returns a subject and a pattern that match exactly if the condition is true, and then bind its names. */
export function lowerToMatch(condition: ast.Expr, context: Context): { subject: ir.Expr; pattern: ir.Pattern } {
  const { span } = condition;
  if (condition.kind === "is" && comparedIn(condition.pattern).length === 0)
    return { subject: lowerExpr(condition.subject, context), pattern: lowerPattern(condition.pattern, context) };
  // The subject is a record of the names, or `none`. So the `else` is not repeated for each conjunct.
  const names = boundNames(condition, context);
  const bindings = names.map((name) => context.bindingOf(name));
  const type: ir.Type = { kind: "record", fields: bindings.map(({ name, type }) => ({ name, type })) };
  const record = (): ir.Expr => {
    return { kind: "record", type, span, fields: names.map((name) => readBinding(context.bindingOf(name), name.span)) };
  };
  const node: NodeBase = { type: { kind: "option", of: type }, span };
  const none: ir.Expr = { kind: "literal", ...node, value: null };
  const subject = context.withRebound(names, () => lowerGuarded(condition, node, record, none, context));
  const fields = bindings.map((binding, field) => ({ field, pattern: { kind: "binding" as const, binding } }));
  return { subject, pattern: { kind: "record", fields } };
}

/** Lowers a `when` that binds names, with the rest of its block. Each piece has the span of the whole statement. */
export function lowerBindingWhen(
  { condition, span }: ast.StatementNode<"when">,
  context: Context,
  lowerRest: (own: ir.Block) => ir.Block,
): ir.Block {
  const waits = conjunctsOf(condition, context).map((conjunct): ir.Statement => {
    if (conjunct.kind !== "is" || !bindsNames(conjunct, context))
      return { kind: "when", span, condition: lowerValue(conjunct, context) };
    const subject = lowerExpr(conjunct.subject, context);
    const set = new LoweredTerms(subject.span, context).set(subject.type, subject);
    const binder = lowerSelectingBinder({ pattern: conjunct.pattern, set, condition: undefined }, context);
    // An explanation leaves out a part without text.
    const hidden = { ...binder.set, span: { start: span.end, end: span.end } };
    return { kind: "pick", span, binders: [{ ...binder, set: hidden }], body: [], isOfWhen: true };
  });
  const nest = (rest: ir.Block, wait: ir.Statement): ir.Block =>
    wait.kind === "pick" ? [{ ...wait, body: rest }] : [wait, ...rest];
  return waits.reduceRight(nest, lowerRest(waits));
}
