/*
 * "Some choice passes the initialisation" as a formula about the constants. A quantifier binds the chosen numbers and
 * booleans. None can bind a chosen function, such as a map over `1..N`. So functions of a few shapes take its place,
 * and the formula can be false although an initial state exists.
 */

import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Unknown } from "../encode/system.js";
import { countOf } from "../terms/count.js";
import type { FunctionSymbol, Term, TermNode, Variable } from "../terms/term.js";
import {
  add,
  all,
  and,
  apply,
  boolVariable,
  eq,
  exists,
  ge,
  intVariable,
  isNode,
  ite,
  le,
  max,
  min,
  nodesOf,
  rebuild,
  some,
  sortOf,
} from "../terms/term.js";

/** The bound that stands for infinity is a choice too, of at least this value. */
export const LEAST_CUT = 2 ** 30;

export type Definition = (keys: readonly Term[]) => Term;

/** `choose` returns a further choice: a result of the function, or else any integer. */
type Shape = (choose: (kind: "result" | "integer") => Term, symbol: FunctionSymbol) => Definition;

export const isVariable = (unknown: Unknown): unknown is Variable => "operator" in unknown;

/** Returns formulas without choices. If all are true, some choices satisfy the guard. */
export function conditionsOfChoosing(guard: Term, choices: readonly Unknown[], cut: Variable | undefined): Term[] {
  return independentParts(guard, new Set(choices)).map(({ formula, unknowns }) => {
    const used = unknownsOf(formula);
    const cuts = cut && used.has(cut) ? [cut] : [];
    const functions = unknowns.flatMap((each) => (isVariable(each) ? [] : each));
    const sets = [...used].flatMap((each) => (isVariable(each) || unknowns.includes(each) ? [] : each));
    const withShape = (shape: Shape): Term => {
      const variables = [...cuts, ...unknowns.filter(isVariable)];
      const definitions = new Map(functions.map((symbol) => [symbol, define(symbol, shape, variables)]));
      const body = withDefinitions(formula, definitions) ?? false;
      return exists(variables, and(body, ...cuts.map((each) => ge(each, LEAST_CUT))));
    };
    return functions.length === 0 ? withShape(constantShape) : some(shapesFor(functions, sets).map(withShape));
  });
}

interface Part {
  readonly formula: Term;
  readonly unknowns: readonly Unknown[];
}

/** Splits a conjunction into parts that share no choice. */
function independentParts(guard: Term, choices: ReadonlySet<Unknown>): readonly Part[] {
  const junctions = nodesOf([guard], ({ operator }) => operator === "and");
  const conjuncts = [guard, ...junctions.flatMap(({ operands }) => operands)];
  let parts: readonly Part[] = [];
  for (const formula of new Set(conjuncts)) {
    if (isNode(formula) && formula.operator === "and") continue;
    const unknowns = [...unknownsOf(formula)].filter((each) => choices.has(each));
    const joined = parts.filter((part) => part.unknowns.some((each) => unknowns.includes(each)));
    const part = {
      formula: all([...joined.map((each) => each.formula), formula]),
      unknowns: [...new Set([...joined.flatMap((each) => each.unknowns), ...unknowns])],
    };
    parts = [...parts.filter((each) => !joined.includes(each)), part];
  }
  return parts;
}

/** The condition of a count and the summand of a sum are not among their operands. */
const bodyOf = ({ symbol }: TermNode) => symbol?.member ?? symbol?.summand;

function unknownsOf(formula: Term, found = new Set<Unknown>()): ReadonlySet<Unknown> {
  for (const node of nodesOf([formula])) {
    const body = bodyOf(node);
    if (body) unknownsOf(body(node.operands, intVariable("x")), found);
    else if (node.symbol || node.operator === "variable") found.add(node.symbol ?? node);
  }
  return found;
}

const firstKey = (keys: readonly Term[]): Term => keys.find((key) => sortOf(key) === "Int") ?? 0;
const lastKey = (keys: readonly Term[]): Term => keys.findLast((key) => sortOf(key) === "Int") ?? 0;

const constantShape: Shape = (choose) => {
  const result = choose("result");
  return () => result;
};

/** Has one result for the keys that pass a test, and another for the rest. */
function twoValued(test: (key: Term, chosen: Term) => Term, keyIn = lastKey): Shape {
  return (choose) => {
    const [chosen, one, other] = [choose("integer"), choose("result"), choose("result")];
    return (keys) => ite(test(keyIn(keys), chosen), one, other);
  };
}

function shifted(offset: number): Shape {
  return (choose, symbol) => {
    if (symbol.sort === "Bool") return constantShape(choose, symbol);
    return (keys) => {
      const result = add(lastKey(keys), offset);
      const raised = Number.isFinite(symbol.low) ? max(result, symbol.low) : result;
      return Number.isFinite(symbol.high) ? min(raised, symbol.high) : raised;
    };
  };
}

/** `given`: the functions of the constant sets. */
function shapesFor(chosen: readonly FunctionSymbol[], given: readonly FunctionSymbol[]): readonly Shape[] {
  const sets = given.filter(({ sort, parameters }) => sort === "Bool" && parameters.join() === "Int");
  const bySet = sets.map((set) => twoValued((key) => apply(set, [key])));
  const hasNumbers = chosen.some(({ sort }) => sort === "Int");
  const byOffset = hasNumbers ? [0, -1, 1].map(shifted) : [];
  const byOwner = chosen.some(({ parameters }) => parameters.length > 1) ? [twoValued(eq, firstKey)] : [];
  return [constantShape, ...byOffset, ...byOwner, twoValued(eq), twoValued(le), ...bySet];
}

/** Adds the choices of the shape to `variables`. */
function define(symbol: FunctionSymbol, shape: Shape, variables: Variable[]): Definition {
  const { name, sort, low, high } = symbol;
  const newResult = () => (sort === "Bool" ? boolVariable(name) : intVariable(name, low, high));
  return shape((kind) => {
    const variable = kind === "result" ? newResult() : intVariable(name);
    variables.push(variable);
    return variable;
  }, symbol);
}

class Uncountable extends Error {}

/**
 * Replaces unknowns by definitions, whose results are within their bounds. Returns undefined if a count cannot be
 * rewritten.
 */
export function withDefinitions(formula: Term, definitions: ReadonlyMap<Unknown, Definition>): Term | undefined {
  return unlessThrown([Uncountable], () => rewrite(formula, definitions));
}

function rewrite(formula: Term, definitions: ReadonlyMap<Unknown, Definition>): Term {
  const results = new Map<Term, Term>();
  for (const node of nodesOf([formula])) {
    const operands = node.operands.map((each) => results.get(each) ?? each);
    const defined = definitions.get(node.symbol ?? node)?.(operands);
    results.set(node, defined ?? recount(node, operands, definitions) ?? rebuild(node, operands));
  }
  return results.get(formula) ?? formula;
}

/** Returns undefined unless the node is a count or sum whose body changes. */
function recount(node: TermNode, operands: readonly Term[], definitions: ReadonlyMap<Unknown, Definition>) {
  const bodyAt = bodyOf(node);
  if (bodyAt === undefined) return undefined;
  const x = intVariable("x");
  const old = bodyAt(operands, x);
  const body = rewrite(old, definitions);
  if (body === old) return undefined;
  const refuse = (): never => {
    throw new Uncountable();
  };
  if (node.loose.length > 0) refuse();
  if (node.symbol?.member) return countOf(x, body, refuse);
  return countOf(x, and(le(present(operands[0]), x), le(x, present(operands[1]))), refuse, body);
}
