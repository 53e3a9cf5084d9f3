import { cover, type Span } from "../../core/base/source.js";
import type { Definition, Expr, Parameter } from "../core.js";
import { bindersOf, childrenOf, namesBoundBy, setsOf } from "../expressions.js";
import type * as ast from "../syntax/ast.js";
import { insides } from "./built-ins.js";
import { type Context, invalid, passOn } from "./context.js";
import { describeArity, operatorOf, resolveArgument, resolveArguments, skip } from "./expressions.js";
import { codes } from "./problems.js";
import type { Entry } from "./scope.js";
import { reportUnknown, reportUnknownMember } from "./unknown-names.js";

/*
 * Names with `!`: the definitions of instances, and subexpression names (Lamport, "TLA+ Version 2: A Preliminary
 * Guide"). A subexpression becomes a definition, whose parameters are those of the definition that contains it, and
 * then the names that are bound on the way to it.
 */

/** The labels of a node, the outermost first. */
export const labels = new WeakMap<Expr, readonly { name: string; parameters: readonly Parameter[] }[]>();
/** The `and` and `or` nodes that stand for several infix operators. */
export const chains = new WeakSet<Expr>();

/** With an `arity`, the result is an operator, which takes the arguments that are not written. */
export function resolveSelection(context: Context, node: ast.ExpressionOf<"select">, arity: number): Expr {
  const { selectors, span } = node;
  const operands = selectors.flatMap((each) => ("operands" in each ? each.operands : []));
  const found = findMember(context, selectors, arity > 0);
  if (found === undefined) return skip(context, operands, span);
  const rest = selectors.slice(found.count);
  const target = rest.length === 0 ? found.definition : select(context, found.definition, rest);
  if (target === undefined) return invalid(span);
  const around = (body: Expr): Expr => (rest.length === 0 ? body : { kind: "let", span, definitions: [target], body });
  if (arity === 0) {
    const args = resolveArguments(context, { text: target.name, span }, target, operands);
    return args === undefined ? invalid(span) : around({ kind: "call", span, target, args });
  }
  const given = operands.map((each, index) => resolveArgument(context, each, target.parameters[index]?.arity ?? 0));
  const operator = operatorOf(context, target, span, arity, given);
  return operator.kind === "lambda" ? { ...operator, body: around(operator.body) } : operator;
}

/** Follows the names of instances to a definition. `count` is the number of selectors that lead to it. */
function findMember(
  context: Context,
  selectors: readonly ast.Selector[],
  isOperator: boolean,
): { readonly definition: Definition; readonly count: number } | undefined {
  const { module, problems } = context;
  let last: Entry | undefined;
  let [given, count] = [0, 0];
  for (const selector of selectors) {
    if (selector.kind !== "name" || (last !== undefined && last.kind !== "instance")) break;
    const { name, operands } = selector;
    const entry = module.find(last === undefined ? name.text : `${last.name}!${name.text}`);
    if (entry === undefined) {
      if (last === undefined) reportUnknown(context, name, true);
      else reportUnknownMember(context, last, name);
      return undefined;
    }
    if (entry.kind === "instance" && entry.arity !== given + operands.length && !isOperator) {
      problems.report(codes.arity, name.span, describeArity(name.text, entry.arity - given, operands.length));
      return undefined;
    }
    [last, given, count] = [entry, given + operands.length, count + 1];
  }
  if (last?.kind === "definition") return { definition: last, count };
  const { span } = selectors[count - 1] as ast.Selector;
  const problem = last?.kind === "instance" ? "needs the name of a definition after it" : "is not an instance";
  problems.report(codes.misplaced, span, `\`${last?.name}\` ${problem}`);
  return undefined;
}

/** A subexpression, with the names and the `LET` nodes on the way to it. */
interface Place {
  readonly expr: Expr;
  readonly parameters: readonly Parameter[];
  readonly lets: readonly (readonly Definition[])[];
  /** How many of the labels of `expr` are passed. */
  readonly passed: number;
}

function select(context: Context, definition: Definition, selectors: readonly ast.Selector[]): Definition | undefined {
  const { body, parameters } = definition;
  const name = `${definition.name}!…`;
  if (body.kind === "instance" && body.body.kind === "call" && body.body.target.kind === "definition") {
    const { span, target, args } = body.body;
    const inner = select(context, target, selectors);
    if (inner === undefined) return undefined;
    const extra = inner.parameters.slice(target.parameters.length).map((each) => ({ ...each }));
    const call: Expr = { kind: "call", span, target: inner, args: [...args, ...passOn(extra, span)] };
    const whole: Expr = { ...body, body: { kind: "let", span, definitions: [inner], body: call } };
    return { ...definition, name, parameters: [...parameters, ...extra], body: whole, isInLet: true };
  }
  let place: Place = { expr: body, parameters, lets: [], passed: 0 };
  for (const selector of selectors) {
    const next = step(place, selector);
    if (next === undefined) return refuseSelector(context, definition, selector.span);
    place = next;
  }
  const { span } = place.expr;
  if (place.expr.kind === "lambda") {
    const last = selectors.at(-1) as ast.Selector;
    context.problems.report(
      codes.misplaced,
      last.span,
      `this part of \`${definition.name}\` is an operator, not a value`,
    );
    return undefined;
  }
  const whole = place.lets.reduceRight<Expr>(
    (body, definitions) => ({ kind: "let", span, definitions, body }),
    place.expr,
  );
  return { ...definition, name, parameters: place.parameters, body: whole, isInLet: true };
}

function refuseSelector({ problems }: Context, { name, span: where }: Definition, span: Span): undefined {
  problems.report(codes.unknown, span, `\`${name}\` has no such label or subexpression`, {
    notes: [{ message: `\`${name}\` is defined here`, span: where }],
  });
}

function step(place: Place, selector: ast.Selector): Place | undefined {
  const expr = insides.get(place.expr) ?? place.expr;
  const enter = (part: Expr | undefined, names: readonly Parameter[] = []): Place | undefined => {
    const lets = expr.kind === "let" ? [...place.lets, expr.definitions] : place.lets;
    return part && { expr: part, parameters: [...place.parameters, ...names], lets, passed: 0 };
  };
  switch (selector.kind) {
    case ":":
      return place;
    case "name": {
      const { text } = selector.name;
      const local = expr.kind === "let" ? expr.definitions.find(({ name }) => name === text) : undefined;
      return local === undefined ? findLabel(place, text) : enter(local.body, local.parameters);
    }
    case "@":
    case "operands":
      if (expr.kind === "lambda") return enter(expr.body, expr.parameters);
      return "binder" in expr || "binders" in expr ? enter(expr.body, namesBoundBy(expr)) : undefined;
    case "position":
      return enter(operandsOf(expr)[selector.position - 1]);
    case "<<":
      return enter(operandsOf(expr)[0]);
    case ">>":
      return enter(operandsOf(expr).at(-1));
  }
}

function findLabel(place: Place, name: string): Place | undefined {
  const { passed } = place;
  const expr = insides.get(place.expr) ?? place.expr;
  const label = labels.get(place.expr)?.[passed];
  if (label !== undefined) {
    if (label.name !== name) return undefined;
    return { ...place, parameters: [...place.parameters, ...label.parameters], passed: passed + 1 };
  }
  const lets = expr.kind === "let" ? [...place.lets, expr.definitions] : place.lets;
  const hasBody = "binder" in expr || "binders" in expr || expr.kind === "lambda";
  const parts = "items" in expr ? expr.items : hasBody ? [...operandsOf(expr), expr.body] : operandsOf(expr);
  for (const part of parts) {
    const found = findLabel({ expr: part, parameters: place.parameters, lets, passed: 0 }, name);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The parts that `!1`, `!2` and so on select. */
function operandsOf(expr: Expr): readonly Expr[] {
  const { span } = expr;
  const pair = (first: Expr, second: Expr): Expr => ({ kind: "tuple", span, items: [first, second] });
  switch (expr.kind) {
    case "and":
    case "or": {
      if (!chains.has(expr)) return expr.items;
      const items = expr.items.slice(0, -1);
      const left: Expr = { kind: expr.kind, span: cover((items[0] ?? expr).span, (items.at(-1) ?? expr).span), items };
      if (items.length > 2) chains.add(left);
      return [left, ...expr.items.slice(-1)];
    }
    case "case": {
      const arms = expr.arms.map(({ guard, value }) => pair(guard, value));
      return expr.other === undefined ? arms : [...arms, pair(invalid(span), expr.other)];
    }
    case "except":
      return [expr.function];
    case "fairness":
      return [expr.subscript, expr.action];
    case "native":
    case "lambda":
    case "instance":
      return [];
    default:
      return "binders" in expr || "binder" in expr ? [...new Set(setsOf(bindersOf(expr)))] : childrenOf(expr);
  }
}
