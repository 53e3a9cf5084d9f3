/*
 * Removes a quantifier over a set, which is a function to booleans, by Ackermann's lemma (Math. Annalen 110, 1935).
 * Each conjunct has to stay true if the set grows, or else be about one element at a time. If any set satisfies them,
 * then so does the set of all elements that the latter allow. So "some majority has voted" becomes a count of voters.
 *
 * For a function to integers, such as the choices of a loop, each conjunct has to be about one key at a time. Then
 * `exists f: forall k: P(k, f(k))` is `forall k: exists v: P(k, v)`.
 */

import { present } from "../../../core/base/present.js";
import { countOf, put } from "./count.js";
import type { FunctionSymbol, Term, TermNode, Variable } from "./term.js";
import {
  all,
  and,
  boolVariable,
  eq,
  exists,
  forall,
  implies,
  instantiate,
  intVariable,
  isNode,
  lowOf,
  nodesOf,
  not,
  or,
  rebuild,
  some,
  substitute,
  variablesOf,
} from "./term.js";

const MAX_CASES = 256;
/** More results of a function get a quantifier. */
const MAX_VALUES = 8;

/** A conjunct `forall variables: body`, in which the set occurs only as `use`. */
interface Limit {
  readonly variables: readonly Variable[];
  readonly body: Term;
  readonly use: TermNode;
}

/** Returns a term without `set` that is true exactly if the body is true for some set, or for some function. */
export function forSomeSet(set: FunctionSymbol, body: Term, refuse: () => never): Term {
  const uses = new Uses(set);
  const isSet = set.sort === "Bool";
  let cases = 0;
  const solve = (formula: Term): Term => {
    if (++cases > MAX_CASES) refuse();
    const parts = splitConjunction(all(splitConjunction(formula)));
    const growing = parts.filter((part) => (isSet ? uses.isMonotone(part, true) : !uses.occursIn(part)));
    const limits: Limit[] = [];
    for (const part of parts.filter((each) => !growing.includes(each))) {
      const limit = uses.asLimit(part);
      if (limit === undefined) return solveSimpler(part, parts);
      limits.push(limit);
    }
    if (!isSet) return all([...growing, hasValues(set, limits)]);
    const has = (element: readonly Term[]): Term => all(limits.map((limit) => allows(limit, element, true)));
    return all([
      uses.replaced(all(growing), has, refuse),
      ...limits.map(({ variables, body, use }) => forall(variables, or(put(body, use, false), has(use.operands)))),
    ]);
  };
  const solveSimpler = (part: Term, parts: readonly Term[]): Term => {
    const solveWith: Solve = (each) => solve(all(parts.map((other) => (other === part ? each : other))));
    const simpler = givenOthers(part, parts);
    if (simpler !== part) return solveWith(simpler);
    return byCases(part, uses, solveWith) ?? byValue(part, set, solveWith) ?? solveWith(uses.split(part) ?? refuse());
  };
  return solve(body);
}

type Solve = (part: Term) => Term;

/** True if each key has a value that all limits allow. A limit on a single key counts only there. */
function hasValues(symbol: FunctionSymbol, limits: readonly Limit[]): Term {
  const hasValue = (key: readonly Term[], among: readonly Limit[]): Term =>
    forSomeResult(symbol, (value) => all(among.map((limit) => allows(limit, key, value))));
  const general = limits.filter(({ variables, use }) => variablesOf([use]).some((each) => variables.includes(each)));
  const singles = new Set(limits.filter((limit) => !general.includes(limit)).map(({ use }) => use));
  const key = symbol.parameters.map((sort) => copyOf({ name: "key", sort }));
  return all([forall(key, hasValue(key, general)), ...[...singles].map(({ operands }) => hasValue(operands, limits))]);
}

function forSomeResult({ name, sort, low, high }: FunctionSymbol, test: (value: Term) => Term): Term {
  const forOneOf = (values: readonly Term[]): Term => some(values.map(test).flatMap(splitDisjunction));
  if (sort === "Bool") return forOneOf([false, true]);
  if (high - low < MAX_VALUES) return forOneOf(Array.from({ length: high - low + 1 }, (_, at) => low + at));
  const value = intVariable(name, low, high);
  return exists([value], test(value));
}

/** Simplifies a conjunct in which others occur. The condition of an error repeats the guards before it. */
function givenOthers(part: Term, parts: readonly Term[]): Term {
  const others = parts.filter((other) => other !== part);
  return others.reduce((rest, other) => put(put(rest, other, true), not(other), false), part);
}

/** Solves for each value at a key that no quantifier binds. */
function byValue(term: Term, symbol: FunctionSymbol, solve: Solve): Term | undefined {
  const use = nodesOf([term]).find((node) => node.symbol === symbol && node.loose.length === 0);
  return use && forSomeResult(symbol, (value) => solve(and(eq(use, value), put(term, use, value))));
}

function splitConjunction(term: Term): Term[] {
  const negated = not(term);
  if (isNode(term) && term.operator === "and") return term.operands.flatMap(splitConjunction);
  return isNode(negated) && negated.operator === "or" ? negated.operands.map(not).flatMap(splitConjunction) : [term];
}

function splitDisjunction(term: Term): Term[] {
  return splitConjunction(not(term)).map(not);
}

/** Solves each case of a disjunction or of an `exists`. */
function byCases(term: Term, uses: Uses, solve: Solve): Term | undefined {
  const negated = not(term);
  if (isNode(negated) && negated.operator === "forall") {
    const [variables, body] = opened(negated);
    return exists(variables, solve(not(body)));
  }
  const cases = splitDisjunction(term);
  const [free, others] = [cases.filter((each) => !uses.occursIn(each)), cases.filter((each) => uses.occursIn(each))];
  return cases.length > 1 ? some([some(free), ...others].map(solve)) : undefined;
}

const copyOf = ({ name, sort }: Pick<TermNode, "name" | "sort">): Variable =>
  sort === "Bool" ? boolVariable(name) : intVariable(name);

/** The new variables have no bounds, because the body states them. */
function opened(quantifier: TermNode): readonly [Variable[], Term] {
  const variables = quantifier.operands.slice(1).filter(isNode).map(copyOf);
  return [variables, instantiate(quantifier, variables)];
}

/** True if the limit allows this value at an element, which may contain the limit's own variables. */
function allows({ variables, body, use }: Limit, element: readonly Term[], value: Term): Term {
  const open = new Map(variables.filter((each) => !use.operands.includes(each)).map((each) => [each, copyOf(each)]));
  const valueFor = (variable: Variable): Term => open.get(variable) ?? present(element[use.operands.indexOf(variable)]);
  const values = new Map(variables.map((each) => [each, valueFor(each)]));
  const isSame = all(use.operands.map((operand, at) => eq(substitute(operand, values), present(element[at]))));
  return forall([...open.values()], implies(isSame, substitute(put(body, use, value), values)));
}

/** Where a set occurs in terms. A count or a choice hides it in the condition of its function. */
class Uses {
  readonly #occurs = new Map<TermNode, boolean>();
  readonly #monotone = new Map<string, boolean>();

  constructor(private readonly set: FunctionSymbol) {}

  #partsOf({ symbol, operands }: TermNode): readonly Term[] {
    if (symbol?.choice) return [symbol.choice.conditionAt(operands, symbol.choice.unknowns)];
    const hidden = symbol?.member ?? symbol?.summand;
    return hidden ? [hidden(operands, intVariable("x"))] : operands;
  }

  occursIn(term: Term): boolean {
    if (!isNode(term) || term.id < this.set.id) return false;
    const isInside = () => [...term.operands, ...this.#partsOf(term)].some((part) => this.occursIn(part));
    return term.symbol === this.set || this.#occurs.getOrInsertComputed(term, isInside);
  }

  /** True only if a larger set cannot make the term smaller, or with `isRising` false, larger. False is below true. */
  isMonotone(term: Term, isRising: boolean): boolean {
    if (!isNode(term) || !this.occursIn(term)) return true;
    const along = (part: Term): boolean => this.isMonotone(part, isRising);
    const against = (part: Term): boolean => this.isMonotone(part, !isRising);
    const [a, b, c] = term.operands as [Term, Term, Term];
    return this.#monotone.getOrInsertComputed(`${term.id} ${isRising}`, () => {
      switch (term.operator) {
        case "and":
        case "or":
        case "forall":
        case "+":
          return term.operands.every(along);
        case "not":
          return against(a);
        case "<=":
          return against(a) && along(b);
        case "-":
          return along(a) && against(b);
        case "*":
          return term.operands.every((factor) => lowOf(factor) >= 0 && along(factor));
        case "ite":
          return b === 1 && c === 0 ? along(a) : !this.occursIn(a) && along(b) && along(c);
        default:
          if (term.symbol?.member) return this.#partsOf(term).every(along);
          return term.symbol === this.set && isRising && !term.operands.some((part) => this.occursIn(part));
      }
    });
  }

  /** Moves the `forall`s around the set out of disjunctions. */
  #prenex(conjunct: Term): Omit<Limit, "use"> {
    const variables: Variable[] = [];
    const prenex = (term: Term): Term => {
      if (!isNode(term) || !this.occursIn(term)) return term;
      const cases = splitDisjunction(term);
      if (cases.length > 1) return some(cases.map(prenex));
      if (term.operator !== "forall") return term;
      const [own, body] = opened(term);
      variables.push(...own);
      return prenex(body);
    };
    return { body: prenex(conjunct), variables };
  }

  /** Turns `forall x: A or (B and C)` into `(forall x: A or B) and (forall x: A or C)`. */
  split(conjunct: Term): Term | undefined {
    const { variables, body } = this.#prenex(conjunct);
    const cases = splitDisjunction(body);
    const at = cases.findIndex((each) => this.occursIn(each) && splitConjunction(each).length > 1);
    if (at < 0) return undefined;
    return all(splitConjunction(present(cases[at])).map((part) => forall(variables, some(cases.with(at, part)))));
  }

  asLimit(conjunct: Term): Limit | undefined {
    const { variables, body } = this.#prenex(conjunct);
    const [use, other] = nodesOf([body]).filter(
      (node) =>
        node.symbol === this.set ||
        ((node.symbol?.member ?? node.symbol?.summand ?? node.symbol?.choice) && this.occursIn(node)),
    );
    return use?.symbol === this.set && use.loose.length === 0 && !other ? { variables, body, use } : undefined;
  }

  /** Puts another set in its place. Quantifiers and counts are opened, so `has` sees no bound variable. */
  replaced(root: Term, has: (element: readonly Term[]) => Term, refuse: () => never): Term {
    const done = new Map<Term, Term>();
    const visit = (term: Term): Term =>
      isNode(term) && this.occursIn(term) ? done.getOrInsertComputed(term, () => change(term)) : term;
    const change = (node: TermNode): Term => {
      const { symbol, operands } = node;
      if (node.operator === "forall") {
        const [variables, body] = opened(node);
        return forall(variables, visit(body));
      }
      if (symbol === this.set) return has(operands.map(visit));
      if (symbol?.summand) refuse();
      if (!symbol?.member) return rebuild(node, operands.map(visit));
      const x = intVariable("x");
      return countOf(x, visit(symbol.member(operands, x)), refuse);
    };
    return visit(root);
  }
}
