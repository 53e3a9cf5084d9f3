/*
 * Terms over mathematical integers and booleans. A constant is a JavaScript boolean or safe integer. Equal terms
 * without quantifiers are the same object, and the constructors fold what they can compute exactly.
 *
 * The numeric bounds of a symbol are part of its meaning: folding uses them, and every query asserts them. They are
 * never empty. A range that depends on a term, or that may be empty, has to be stated as a formula.
 */

import { spend } from "../work.js";

export type Sort = "Bool" | "Int";
export type Term = boolean | number | TermNode;
/** The value of a term. It is a `bigint` only if it is not a safe integer. */
export type Scalar = boolean | number | bigint;

type Connective = "not" | "and" | "or" | "ite" | "forall";
export type Operator = "variable" | "bound" | "apply" | Connective | "=" | "<=" | "+" | "-" | "*" | "div" | "mod";

/** Inclusive bounds: safe integers, or infinite. */
export interface Bounds {
  readonly low: number;
  readonly high: number;
}

interface Owner {
  readonly id: number;
  /** The nodes whose youngest part this is. With no global table, terms are freed together with their symbols. */
  users: Map<string, TermNode> | undefined;
}

/** An uninterpreted total function. The sort and the bounds are those of its results. */
export interface FunctionSymbol extends Bounds, Owner {
  readonly name: string;
  readonly parameters: readonly Sort[];
  readonly sort: Sort;
  /** Present if the result is the number of the elements for which this is true. See count.ts. */
  readonly member?: (operands: readonly Term[], element: Term) => Term;
  /** Present if the result is the sum of this, for the elements from its first argument to its second. */
  readonly summand?: (operands: readonly Term[], element: Term) => Term;
  /** Present if the result is an item of a chosen tuple. See choice.ts. */
  readonly choice?: Choice;
}

export interface Choice {
  /** The same for all choices whose tuples mean the same values. */
  readonly chooser: object;
  /** For each item of the tuple: a variable with its bounds, and its function. */
  readonly unknowns: readonly Variable[];
  readonly symbols: readonly FunctionSymbol[];
  conditionAt(operands: readonly Term[], tuple: readonly Term[]): Term;
}

export interface TermNode extends Bounds, Owner {
  readonly operator: Operator;
  /** For `forall`: the body, then the bound variables. */
  readonly operands: readonly Term[];
  readonly sort: Sort;
  /** The name of a variable, for readers only. */
  readonly name: string;
  /** The function of an `apply`. */
  readonly symbol: FunctionSymbol | undefined;
  readonly hasQuantifier: boolean;
  readonly hasCount: boolean;
  /** The variables in this node that a quantifier around it binds. */
  readonly loose: readonly TermNode[];
}

/** A node that `intVariable` or `boolVariable` has returned. */
export type Variable = TermNode;

const unbounded: Bounds = { low: -Infinity, high: Infinity };
const nothing: readonly TermNode[] = [];
let created = 0;

/** The number of nodes made so far. The difference between two calls measures the work between them. */
export const nodeCount = (): number => created;
export const isNode = (term: Term): term is TermNode => typeof term === "object";
export const sortOf = (term: Term): Sort => (isNode(term) ? term.sort : typeof term === "number" ? "Int" : "Bool");
export const lowOf = (term: Term): number => (isNode(term) ? term.low : Number(term));
export const highOf = (term: Term): number => (isNode(term) ? term.high : Number(term));
export const hasQuantifier = (term: Term): boolean => isNode(term) && term.hasQuantifier;
/** A text that is equal for the same term. */
export const keyOf = (term: Term): string => (isNode(term) ? `#${term.id}` : String(term));

function requireSort(sort: Sort | undefined, term: Term, other: Term = term): void {
  const fits = (x: Term) =>
    isNode(x) ? x.sort === sort : sort === "Int" ? Number.isSafeInteger(x) : typeof x === "boolean";
  if (!fits(term) || !fits(other)) throw new Error(`expected the sort ${sort}: ${keyOf(term)}, ${keyOf(other)}`);
}

/** Drops a bound that may have been rounded. */
const between = (low: number, high: number): Bounds => ({
  low: Number.isSafeInteger(low) ? low + 0 : -Infinity,
  high: Number.isSafeInteger(high) ? high + 0 : Infinity,
});

function declaredBounds(name: string, low: number, high: number): Bounds {
  if (!(low <= high)) throw new Error(`the range of ${name} is empty`);
  return between(low, high);
}

function create(
  operator: Operator,
  operands: readonly Term[],
  sort: Sort,
  { low, high }: Bounds,
  symbol?: FunctionSymbol,
  name = "",
): TermNode {
  let loose = nothing;
  let hasQuantifier = operator === "forall";
  let hasCount = (symbol?.member ?? symbol?.summand) !== undefined;
  for (const operand of operands) {
    if (!isNode(operand)) continue;
    hasCount ||= operand.hasCount;
    hasQuantifier ||= operand.hasQuantifier;
    if (loose.length === 0) loose = operand.loose;
    else for (const variable of operand.loose) if (!loose.includes(variable)) loose = [...loose, variable];
  }
  if (operator === "forall") loose = loose.filter((variable) => !operands.includes(variable, 1));
  const id = created++;
  const node = {
    id,
    operator,
    operands,
    sort,
    low,
    high,
    name,
    symbol,
    hasQuantifier,
    hasCount,
    loose,
    users: undefined,
  };
  if (operator === "bound") node.loose = [node];
  return node;
}

function shared(
  operator: Operator,
  operands: readonly Term[],
  sort: Sort,
  bounds = unbounded,
  symbol?: FunctionSymbol,
) {
  let owner: Owner | undefined = symbol;
  let key = symbol ? String(symbol.id) : operator;
  for (const operand of operands) {
    key += isNode(operand) ? `#${operand.id}` : ` ${operand}`;
    if (isNode(operand) && operand.id > (owner?.id ?? -1)) owner = operand;
  }
  spend("builtTerm");
  const known = owner?.users?.get(key);
  if (known) return known;
  const node = create(operator, operands, sort, bounds, symbol);
  if (owner) owner.users = (owner.users ?? new Map()).set(key, node);
  return node;
}

/** Returns a new variable, whatever its name. Throws if the range is empty. */
export const intVariable = (name: string, low = -Infinity, high = Infinity): Variable =>
  create("variable", nothing, "Int", declaredBounds(name, low, high), undefined, name);

export const boolVariable = (name: string): Variable => create("variable", nothing, "Bool", unbounded, undefined, name);

/** Returns a new function. The bounds hold for all arguments. Throws if the range is empty. */
export function functionSymbol(
  name: string,
  parameters: readonly Sort[],
  sort: Sort,
  low = -Infinity,
  high = Infinity,
): FunctionSymbol {
  const bounds = sort === "Int" ? declaredBounds(name, low, high) : unbounded;
  return { id: created++, name, parameters, sort, ...bounds, users: undefined };
}

export function apply(symbol: FunctionSymbol, operands: readonly Term[]): Term {
  if (operands.length !== symbol.parameters.length) throw new Error(`wrong number of arguments for ${symbol.name}`);
  for (const [index, operand] of operands.entries()) requireSort(symbol.parameters[index], operand);
  return shared("apply", [...operands], symbol.sort, symbol, symbol);
}

/** Returns the term for a value of any size. */
export function constant(value: Scalar): Term {
  if (typeof value !== "bigint") return value;
  if (Number.isSafeInteger(Number(value))) return Number(value);
  return add(mul(constant(value >> 48n), 2 ** 48), Number(BigInt.asUintN(48, value)));
}

export function not(term: Term): Term {
  requireSort("Bool", term);
  if (!isNode(term)) return !term;
  return term.operator === "not" ? (term.operands[0] as Term) : shared("not", [term], "Bool");
}

function junction(operator: "and" | "or", terms: Iterable<Term>): Term {
  const unit = operator === "and";
  const parts = new Set<Term>();
  for (const term of terms) {
    requireSort("Bool", term);
    if (term !== unit) parts.add(term);
  }
  if (parts.has(!unit)) return !unit;
  const operands = [...parts] as TermNode[];
  if (operands.length <= 1) return operands[0] ?? unit;
  if (operands.some((part) => part.operator === "not" && parts.has(part.operands[0] as Term))) return !unit;
  return shared(operator, operands, "Bool");
}

export const all = (terms: Iterable<Term>): Term => junction("and", terms);
export const some = (terms: Iterable<Term>): Term => junction("or", terms);
export const and = (...terms: Term[]): Term => all(terms);
export const or = (...terms: Term[]): Term => some(terms);
export const implies = (a: Term, b: Term): Term => or(not(a), b);

export function ite(condition: Term, a: Term, b: Term): Term {
  requireSort("Bool", condition);
  requireSort(sortOf(a), a, b);
  if (!isNode(condition)) return condition ? a : b;
  if (a === b) return a;
  if (condition.operator === "not") return ite(not(condition), b, a);
  if (typeof a === "boolean") return a ? or(condition, b) : and(not(condition), b);
  if (typeof b === "boolean") return b ? implies(condition, a) : and(condition, a);
  if (sortOf(a) === "Bool") return or(and(condition, a), and(not(condition), b));
  const bounds = between(Math.min(lowOf(a), lowOf(b)), Math.max(highOf(a), highOf(b)));
  return shared("ite", [condition, a, b], "Int", bounds);
}

/** Equality of two integers or two booleans. */
export function eq(a: Term, b: Term): Term {
  requireSort(sortOf(a), a, b);
  if (a === b) return true;
  if (!isNode(a)) return isNode(b) ? eq(b, a) : false;
  if (typeof b === "boolean") return b ? a : not(a);
  if (a.sort === "Bool" && (a.hasQuantifier || hasQuantifier(b))) return ite(a, b, not(b));
  if (a.high < lowOf(b) || highOf(b) < a.low) return false;
  return shared("=", isNode(b) && b.id < a.id ? [b, a] : [a, b], "Bool");
}

export function le(a: Term, b: Term): Term {
  requireSort("Int", a, b);
  if (a === b || highOf(a) <= lowOf(b)) return true;
  return lowOf(a) > highOf(b) ? false : shared("<=", [a, b], "Bool");
}

export const ne = (a: Term, b: Term): Term => not(eq(a, b));
export const lt = (a: Term, b: Term): Term => not(le(b, a));
export const ge = (a: Term, b: Term): Term => le(b, a);
export const gt = (a: Term, b: Term): Term => lt(b, a);
export const min = (a: Term, b: Term): Term => ite(le(a, b), a, b);
export const max = (a: Term, b: Term): Term => ite(le(a, b), b, a);

/** True if the term is within the bounds, which may be infinite. */
export const within = (term: Term, { low, high }: Bounds): Term =>
  and(low === -Infinity || le(low, term), high === Infinity || le(term, high));

function arithmetic(operator: Operator, a: Term, b: Term, low: number, high: number): Term {
  const bounds = between(low, high);
  return bounds.low === bounds.high ? bounds.low : shared(operator, [a, b], "Int", bounds);
}

export function add(a: Term, b: Term): Term {
  requireSort("Int", a, b);
  if (!isNode(a) && isNode(b)) return add(b, a);
  if (b === 0) return a;
  if (typeof b === "number" && isNode(a) && a.operator === "+") {
    const [base, offset] = a.operands as [Term, Term];
    if (typeof offset === "number" && Number.isSafeInteger(offset + b)) return add(base, offset + b);
  }
  return arithmetic("+", a, b, lowOf(a) + lowOf(b), highOf(a) + highOf(b));
}

export function sub(a: Term, b: Term): Term {
  requireSort("Int", a, b);
  if (typeof b === "number") return add(a, 0 - b);
  return a === b ? 0 : arithmetic("-", a, b, lowOf(a) - highOf(b), highOf(a) - lowOf(b));
}

export const neg = (term: Term): Term => sub(0, term);
export const sum = (terms: readonly Term[]): Term => terms.reduce(add, 0);

export function mul(a: Term, b: Term): Term {
  requireSort("Int", a, b);
  if (a === 1 || b === 1) return a === 1 ? b : a;
  const corners = [lowOf(a), highOf(a)].flatMap((x) => [lowOf(b), highOf(b)].map((y) => (x && y ? x * y : 0)));
  return arithmetic("*", a, b, Math.min(...corners), Math.max(...corners));
}

function quotient(a: number, b: number): number {
  return Number.isFinite(a) ? (a - (a % b)) / b - (a % b < 0 ? Math.sign(b) : 0) : a * b;
}

/** SMT-LIB leaves division by zero open. Here it gives 0, so that every term has one value. */
const unlessZero = (divisor: Term, result: Term): Term => ite(eq(divisor, 0), 0, result);

/** Euclidean division, which rounds down for a positive divisor. It is 0 for the divisor 0. */
export function div(a: Term, b: Term): Term {
  requireSort("Int", a, b);
  if (b === 0 || b === 1) return b === 0 ? 0 : a;
  if (typeof b !== "number") return unlessZero(b, shared("div", [a, b], "Int"));
  const ends = [quotient(lowOf(a), b), quotient(highOf(a), b)];
  return arithmetic("div", a, b, Math.min(...ends), Math.max(...ends));
}

/** The remainder of `div`, which is never negative. It is 0 for the divisor 0. */
export function mod(a: Term, b: Term): Term {
  requireSort("Int", a, b);
  if (b === 0) return 0;
  if (typeof a === "number" && typeof b === "number") return (a % b) + (a % b < 0 ? Math.abs(b) : 0);
  if (lowOf(a) >= 0 && highOf(a) < lowOf(b)) return a;
  return unlessZero(b, arithmetic("mod", a, b, 0, Math.max(1, -lowOf(b), highOf(b)) - 1));
}

function quantify(body: Term, variables: readonly Term[]): Term {
  const used = isNode(body) ? variables.filter((variable) => body.loose.includes(variable as TermNode)) : [];
  return used.length === 0 ? body : shared("forall", [body, ...used], "Bool");
}

/**
 * True if the body is true for all values of the variables within their bounds. The result has its own copies of the
 * variables, so they can also occur free elsewhere, or in another quantifier.
 */
export function forall(variables: readonly Variable[], body: Term): Term {
  requireSort("Bool", body);
  if (variables.some(({ operator }) => operator !== "variable")) throw new Error("a quantifier needs variables");
  const copies = new Map(variables.map((x) => [x, create("bound", nothing, x.sort, unbounded, undefined, x.name)]));
  const ranges = all([...copies].map(([variable, copy]) => within(copy, variable)));
  const oldest = Math.min(...variables.map(({ id }) => id));
  const copied = replace(body, copies, (node) => node.id > oldest);
  return quantify(implies(ranges, copied), [...copies.values()]);
}

export const exists = (variables: readonly Variable[], body: Term): Term => not(forall(variables, not(body)));

/** Returns the body of a `forall` for the given values of its variables. No argument may have loose variables. */
export function instantiate(quantifier: TermNode, values: readonly Term[]): Term {
  const [body, ...variables] = quantifier.operands as [Term, ...TermNode[]];
  const replacements = new Map(variables.map((variable, index) => [variable, values[index] as Term]));
  return replace(body, replacements, (node) => node.loose.some((variable) => replacements.has(variable)));
}

/** Replaces variables. Throws if a replacement can leave the bounds of its variable, since folding has used them. */
export function substitute(term: Term, replacements: ReadonlyMap<Variable, Term>): Term {
  let oldest = Infinity;
  for (const [variable, value] of replacements) {
    requireSort(variable.sort, value);
    if (within(value, variable) !== true) throw new Error(`the replacement of ${variable.name} can leave its range`);
    oldest = Math.min(oldest, variable.id);
  }
  return replace(term, replacements, (node) => node.id > oldest);
}

export function replace(
  root: Term,
  replacements: ReadonlyMap<TermNode, Term>,
  mayChange: (node: TermNode) => boolean,
): Term {
  const done = new Map<Term, Term>(replacements);
  const resultOf = (term: Term) => done.get(term) ?? term;
  for (const node of nodesOf([root], (node) => mayChange(node) && !done.has(node))) {
    if (node.operands.some((operand) => done.has(operand))) done.set(node, rebuild(node, node.operands.map(resultOf)));
  }
  return resultOf(root);
}

const binary = { "=": eq, "<=": le, "+": add, "-": sub, "*": mul, div, mod };

/** Applies the operator of a node to other operands. */
export function rebuild(node: TermNode, operands: readonly Term[]): Term {
  const first = operands[0] as Term;
  switch (node.operator) {
    case "variable":
    case "bound":
      return node;
    case "apply":
      return apply(node.symbol as FunctionSymbol, operands);
    case "not":
      return not(first);
    case "and":
    case "or":
      return junction(node.operator, operands);
    case "ite":
      return ite(first, operands[1] as Term, operands[2] as Term);
    case "forall":
      return quantify(first, operands.slice(1));
    default:
      return binary[node.operator](first, operands[1] as Term);
  }
}

/** Lists the nodes of the roots, operands first. It neither lists nor enters a node that `includes` rejects. */
export function nodesOf(roots: Iterable<Term>, includes: (node: TermNode) => boolean = () => true): TermNode[] {
  const found = new Set<TermNode>();
  const visit = (term: Term) => isNode(term) && !found.has(term) && includes(term) && found.add(term);
  for (const root of roots) visit(root);
  for (const node of found) for (const operand of node.operands) visit(operand);
  spend("visitedTerm", found.size);
  return [...found].sort((a, b) => a.id - b.id);
}

/** Sorts by the order in which the terms were made. */
export function oldestFirst<Item>(items: Iterable<Item>, termOf: (item: Item) => Term): Item[] {
  const idOf = (term: Term): number => (isNode(term) ? term.id : -1);
  return [...items].sort((one, other) => idOf(termOf(one)) - idOf(termOf(other)));
}

/** Lists the free variables of the roots. */
export const variablesOf = (roots: Iterable<Term>): Variable[] =>
  nodesOf(roots).filter((node) => node.operator === "variable");
