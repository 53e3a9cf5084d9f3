import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Call } from "../../../core/model/analysis/call-graph.js";
import { isBitOperator } from "../../../core/model/bits.js";
import { type Expr, type ExprNode, type Pattern, type Type, unwrapped } from "../../../core/model/ir.js";
import { areDisjoint } from "../order/model-graph.js";
import { and, eq, implies, lt, neg, not, or, some, type Term } from "../terms/term.js";
import { evaluateBits } from "./bits.js";
import { evaluateBuiltin } from "./builtins.js";
import { evaluateFreeChoice, isFreeChoice } from "./choices.js";
import { evaluateEntries, evaluateFilter, evaluateFunction, evaluateMap, evaluateThe } from "./comprehensions.js";
import { locate, refuse } from "./errors.js";
import { evaluateFold } from "./folds.js";
import { withValue } from "./functions.js";
import { countMessages } from "./message-counts.js";
import { contains, evaluateRelation, evaluateSetOperation, evaluateSubset } from "./operators.js";
import { productOf, withItems } from "./products.js";
import { evaluateQuantifier } from "./quantifiers.js";
import { bind, demand, demandSafeInteger, lookUp, match, type Scope, under } from "./scope.js";
import { cellAt, concat, hasPosition, sequenceOf, withCell } from "./sequences.js";
import { interval, setOfValues } from "./sets.js";
import { evaluateEnabled } from "./steps.js";
import { isFiniteType, needsRoom, operators } from "./types.js";
import type { SymbolicSet, SymbolicValue } from "./values.js";
import {
  asKind,
  asOption,
  asSequence,
  asTerm,
  firstOf,
  isOption,
  isSequence,
  itemsOf,
  NONE,
  variant,
} from "./values.js";

/* Follows core/interpreter/semantics/expressions.ts, in the same order of evaluation. */

/** A recursion is unfolded until its conditions are constant. */
const MAX_DEPTH = 48;

export function evaluate(expr: Expr, scope: Scope): SymbolicValue {
  const { model, universe } = scope.spec;
  return locate(expr.span, model.source, () => {
    universe.countWork();
    return scope.hoisted?.get(expr) ?? unwrap(evaluateKind(expr, scope), expr.type, expr.span, scope);
  });
}

export function evaluateTerm(expr: Expr, scope: Scope): Term {
  return asTerm(evaluateSome(expr, scope));
}

export function evaluateSet(expr: Expr, scope: Scope): SymbolicSet {
  return asKind(evaluateSome(expr, scope), "set");
}

export function evaluateSome(expr: Expr, scope: Scope): SymbolicValue {
  return unwrap(evaluate(expr, scope), unwrapped(expr.type), expr.span, scope);
}

/** Unless the type is an option, demands that the value is not `none`, and returns its content. */
export function unwrap(value: SymbolicValue, type: Type, span: Span, scope: Scope): SymbolicValue {
  if (type.kind === "option" || !isOption(value)) return value;
  demand(value.isSome, "none", span, scope);
  return value.content ?? scope.spec.universe.blank(type);
}

function evaluateKind(expr: Expr, scope: Scope): SymbolicValue {
  const evaluateAll = (exprs: readonly Expr[]) => exprs.map((each) => evaluate(each, scope));
  switch (expr.kind) {
    case "literal":
      return expr.value ?? NONE;
    case "constant":
      return scope.spec.constant(expr.index);
    case "variable":
      return present(scope.state[expr.slot]);
    case "binding":
      return lookUp(expr.binding, scope);
    case "variant":
      return evaluateProduct(expr, expr.variant, expr.arguments, scope);
    case "record":
      return evaluateProduct(expr, 0, expr.fields, scope);
    case "tuple":
      return variant(0, evaluateAll(expr.items));
    case "set":
      return setOfValues(evaluateAll(expr.elements));
    case "seq":
      return sequenceOf(evaluateAll(expr.elements));
    case "call":
    case "recursiveCall":
      return evaluate(...enterCall(expr, scope));
    case "builtin":
      return countMessages(expr, scope) ?? evaluateBuiltin(expr, scope);
    case "apply":
      return partAt(evaluateSome(expr.target, scope), evaluate(expr.key, scope), expr.span, scope);
    case "element":
      return partAt(evaluateSome(expr.target, scope), evaluateTerm(expr.index, scope), expr.span, scope);
    case "field":
      return present(itemsOf(evaluateSome(expr.target, scope))[expr.field]);
    case "withField": {
      const record = evaluateSome(expr.target, scope);
      return withItems(record, itemsOf(record).with(expr.field, evaluate(expr.value, scope)));
    }
    case "withKey":
    case "withElement":
      return withEntry(expr, scope);
    case "negate":
      return neg(evaluateTerm(expr.operand, scope));
    case "arithmetic":
      return evaluateArithmetic(expr, scope);
    case "compare":
    case "equal":
      return evaluateRelation(expr, scope);
    case "not":
      return not(evaluateTerm(expr.operand, scope));
    case "and":
    case "or":
    case "implies":
      return evaluateConnective(expr, scope);
    case "iff":
      return eq(evaluateTerm(expr.left, scope), evaluateTerm(expr.right, scope));
    case "member":
      return eq(contains(expr.set, evaluate(expr.element, scope), scope), !expr.negated);
    case "subset":
      return evaluateSubset(expr, scope);
    case "union":
    case "difference":
    case "intersect":
      return evaluateSetOperation(expr, scope);
    case "concat":
      return concat(asSequence(evaluateSome(expr.left, scope)), asSequence(evaluateSome(expr.right, scope)));
    case "interval":
      return interval(evaluateTerm(expr.low, scope), evaluateTerm(expr.high, scope));
    case "domain":
      return valuesOfType(expr.of, scope);
    case "filter":
      return evaluateFilter(expr.binder, expr.predicate, scope);
    case "if":
    case "match":
      return evaluateCases(casesOf(expr, scope));
    case "let":
      return evaluate(expr.body, bindLet(expr, scope));
    case "quantifier":
      return evaluateQuantifier(expr, scope);
    case "the":
      return isFreeChoice(expr, scope) ? evaluateFreeChoice(expr, scope) : evaluateThe(expr, scope);
    case "map":
      return evaluateMap(expr, scope);
    case "function":
      return evaluateFunction(expr, scope);
    case "entries":
      return evaluateEntries(expr, scope);
    case "fold":
      return countMessages(expr, scope) ?? evaluateFold(expr, scope);
    case "at":
      return evaluateAt(expr, scope);
    case "enabled":
    case "taken":
      return evaluateEnabled(expr, scope);
    case "check":
      return checked(evaluate(expr.operand, scope), expr.type, expr.operand.span, scope);
    case "require":
      return evaluateSome(expr.operand, scope);
    case "prime":
      return evaluate(expr.operand, { ...scope, state: present(scope.next), next: undefined, hoisted: undefined });
    case "always":
    case "eventually":
    case "until":
    case "leadsTo":
      return refuse("a temporal formula");
  }
}

/** No item depends on another, so the disjunction of their faults is the same in any order. */
function evaluateProduct({ type }: Expr, index: number, items: readonly Expr[], scope: Scope): SymbolicValue {
  return productOf(unwrapped(type), index, items, scope.spec.universe, (item) => evaluate(item, scope));
}

export function valuesOfType(type: Type, scope: Scope): SymbolicSet {
  if (!isFiniteType(type)) refuse("the set of all values of an infinite type");
  if (needsRoom(type)) refuse("the set of all sequences up to a length that is not fixed");
  return scope.spec.universe.domainOf(type);
}

/** Evaluates the arguments. Returns the body of the definition and its scope. */
export function enterCall(call: Call, scope: Scope): readonly [Expr, Scope] {
  const { parameters, body } = present(scope.spec.model.definitions[call.definition]);
  const depth = scope.depth + (call.kind === "recursiveCall" ? 1 : 0);
  if (depth > MAX_DEPTH) refuse("a recursion whose depth has no small bound", "write it with `fold` or a quantifier");
  const values = call.arguments.map((argument) => evaluate(argument, scope));
  const called: Scope = { ...scope, depth, hoisted: undefined };
  return [body, parameters.reduce((inner, each, at) => bind(inner, each, present(values[at])), called)];
}

export function bindLet<S extends Scope>(expr: Pick<ExprNode<"let">, "pattern" | "value" | "span">, scope: S): S {
  const [isMatch, inner] = match(expr.pattern, evaluate(expr.value, scope), scope);
  demand(isMatch, "match", expr.span, scope);
  return inner;
}

export function checked(value: SymbolicValue, type: Type, span: Span, scope: Scope): SymbolicValue {
  const content = unwrap(value, type, span, scope);
  demand(scope.spec.universe.fits(content, type), "range", span, scope);
  return scope.spec.universe.conform(content, type);
}

/** Reads a function at a key, or a sequence at a position. */
export function partAt(whole: SymbolicValue, key: SymbolicValue, span: Span, scope: Scope): SymbolicValue {
  if (isSequence(whole)) {
    demand(hasPosition(whole, asTerm(key)), "key", span, scope);
    return cellAt(whole, asTerm(key)) ?? NONE;
  }
  const map = asKind(whole, "function");
  const isKey = map.keys.has(key);
  demand(isKey, "key", span, scope);
  return isKey === false ? NONE : map.at(key);
}

export function withPart(whole: SymbolicValue, key: SymbolicValue, part: SymbolicValue): SymbolicValue {
  return isSequence(whole) ? withCell(whole, asTerm(key), part) : withValue(asKind(whole, "function"), key, part);
}

function withEntry(expr: ExprNode<"withKey" | "withElement">, scope: Scope): SymbolicValue {
  const at = expr.kind === "withKey" ? expr.key : expr.index;
  const [whole, key, value] = [evaluateSome(expr.target, scope), evaluate(at, scope), evaluate(expr.value, scope)];
  partAt(whole, key, at.span, scope);
  return withPart(whole, key, value);
}

function evaluateArithmetic({ operator, left, right, span }: ExprNode<"arithmetic">, scope: Scope): Term {
  const [one, other] = [evaluateTerm(left, scope), evaluateTerm(right, scope)];
  if (isBitOperator(operator)) return evaluateBits(operator, one, other, span, scope);
  if (operator === "div" || operator === "mod") demand(lt(0, other), "division", span, scope);
  return demandSafeInteger(operators[operator](one, other), span, scope);
}

function evaluateConnective(expr: ExprNode<"and" | "or" | "implies">, scope: Scope): Term {
  const left = evaluateTerm(expr.left, scope);
  const isNeeded = expr.kind === "or" ? not(left) : left;
  const right = isNeeded !== false && evaluateTerm(expr.right, under(scope, isNeeded));
  return { and, or, implies }[expr.kind](left, right);
}

type Conditional<Body> = { readonly span: Span } & (
  | { readonly kind: "if"; readonly condition: Expr; readonly then: Body; readonly else: Body }
  | { readonly kind: "match"; readonly subject: Expr; readonly arms: readonly Arm<Body>[] }
);

interface Arm<Body> {
  readonly pattern: Pattern;
  readonly body: Body;
}

/** The guards of the cases exclude each other. The scope has the names of the pattern, but not yet the guard. */
interface Case<Body, S> {
  readonly guard: Term;
  readonly body: Body;
  readonly scope: S;
}

export function casesOf<Body, S extends Scope>(node: Conditional<Body>, scope: S): readonly Case<Body, S>[] {
  if (node.kind === "if") {
    const guard = evaluateTerm(node.condition, scope);
    return [
      { guard, body: node.then, scope },
      { guard: not(guard), body: node.else, scope },
    ];
  }
  const subject = evaluate(node.subject, scope);
  let isOpen: Term = true;
  const arms = areDisjoint(node.arms) ? scope.spec.universe.order.sorted(node.arms) : node.arms;
  const cases = arms.map(({ pattern, body }) => {
    const [isMatch, inner] = match(pattern, subject, scope);
    const guard = and(isOpen, isMatch);
    isOpen = and(isOpen, not(isMatch));
    return { guard, body, scope: inner };
  });
  // Arms that cover a range at one size may not cover it at another.
  if (!scope.spec.isConcrete) demand(not(isOpen), "match", node.span, scope);
  return cases;
}

function evaluateCases(cases: readonly Case<Expr, Scope>[]): SymbolicValue {
  const possible = cases.filter(({ guard }) => guard !== false);
  return (
    firstOf(possible.map(({ guard, body, scope }) => ({ guard, value: evaluate(body, under(scope, guard)) }))) ?? NONE
  );
}

function evaluateAt({ process, instance, labels, span }: ExprNode<"at">, scope: Scope): Term {
  const all = present(scope.state[present(scope.spec.model.processes[process]).pc]);
  return isAt(instance === undefined ? all : partAt(all, evaluate(instance, scope), span, scope), labels);
}

export function isAt(label: SymbolicValue, labels: readonly number[]): Term {
  const { content } = asOption(label);
  return content !== undefined && some(labels.map((each) => eq(asKind(content, "product").tag, each)));
}
