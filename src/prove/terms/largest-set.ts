/*
 * Removes a quantifier over a set, which is a function to booleans, by Ackermann's lemma (Math. Annalen 110, 1935).
 * Each conjunct has to stay true if the set grows, or else be about one element at a time. If any set satisfies them,
 * then so does the set of all elements that the latter allow. So "some majority has voted" becomes a count of voters.
 */

import { cached } from "../../base/cached.js";
import { present } from "../../base/present.js";
import { countOf, put } from "./count.js";
import type { FunctionSymbol, Term, TermNode, Variable } from "./term.js";
import {
  all,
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
} from "./term.js";

const MAX_CASES = 64;

/** A conjunct `forall variables: body`, in which the set occurs only as `use`. */
interface Limit {
  readonly variables: readonly Variable[];
  readonly body: Term;
  readonly use: TermNode;
}

/** Returns a term without `set` that is true exactly if the body is true for some set. */
export function forSomeSet(set: FunctionSymbol, body: Term, refuse: () => never): Term {
  const uses = new Uses(set);
  let cases = 0;
  const solve = (formula: Term): Term => {
    if (++cases > MAX_CASES) refuse();
    const parts = splitConjunction(formula);
    const growing = parts.filter((part) => uses.isMonotone(part, true));
    const limits: Limit[] = [];
    for (const part of parts.filter((each) => !growing.includes(each))) {
      const limit = uses.asLimit(part);
      if (limit === undefined)
        return byCases(part, (each) => solve(all(parts.map((other) => (other === part ? each : other))))) ?? refuse();
      limits.push(limit);
    }
    const has = (element: readonly Term[]): Term => all(limits.map((limit) => allows(limit, element)));
    return all([
      uses.replaced(all(growing), has, refuse),
      ...limits.map(({ variables, body, use }) => forall(variables, or(put(body, use, false), has(use.operands)))),
    ]);
  };
  return solve(body);
}

function splitConjunction(term: Term): Term[] {
  const negated = not(term);
  if (isNode(term) && term.operator === "and") return term.operands.flatMap(splitConjunction);
  return isNode(negated) && negated.operator === "or" ? negated.operands.map(not).flatMap(splitConjunction) : [term];
}

/** Solves each case of a disjunction or of an `exists`. */
function byCases(term: Term, solve: (each: Term) => Term): Term | undefined {
  const negated = not(term);
  if (isNode(negated) && negated.operator === "forall") {
    const [variables, body] = opened(negated);
    return exists(variables, solve(not(body)));
  }
  const cases = splitConjunction(negated).map(not);
  return cases.length > 1 ? some(cases.map(solve)) : undefined;
}

const copyOf = ({ name, sort }: TermNode): Variable => (sort === "Bool" ? boolVariable(name) : intVariable(name));

/** The new variables have no bounds, because the body states them. */
function opened(quantifier: TermNode): readonly [Variable[], Term] {
  const variables = quantifier.operands.slice(1).filter(isNode).map(copyOf);
  return [variables, instantiate(quantifier, variables)];
}

/** True if the limit lets the set have an element, which may contain the limit's own variables. */
function allows({ variables, body, use }: Limit, element: readonly Term[]): Term {
  const open = new Map(variables.filter((each) => !use.operands.includes(each)).map((each) => [each, copyOf(each)]));
  const valueFor = (variable: Variable): Term => open.get(variable) ?? present(element[use.operands.indexOf(variable)]);
  const values = new Map(variables.map((each) => [each, valueFor(each)]));
  const isSame = all(use.operands.map((operand, at) => eq(substitute(operand, values), present(element[at]))));
  return forall([...open.values()], implies(isSame, substitute(put(body, use, true), values)));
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
    return term.symbol === this.set || cached(this.#occurs, term, isInside);
  }

  /** True only if a larger set cannot make the term smaller, or with `isRising` false, larger. False is below true. */
  isMonotone(term: Term, isRising: boolean): boolean {
    if (!isNode(term) || !this.occursIn(term)) return true;
    const along = (part: Term): boolean => this.isMonotone(part, isRising);
    const against = (part: Term): boolean => this.isMonotone(part, !isRising);
    const [a, b, c] = term.operands as [Term, Term, Term];
    return cached(this.#monotone, `${term.id} ${isRising}`, () => {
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

  asLimit(conjunct: Term): Limit | undefined {
    const variables: Variable[] = [];
    const prenex = (term: Term): Term => {
      if (!isNode(term) || !this.occursIn(term)) return term;
      const cases = splitConjunction(not(term)).map(not);
      if (cases.length > 1) return some(cases.map(prenex));
      if (term.operator !== "forall") return term;
      const [own, body] = opened(term);
      variables.push(...own);
      return prenex(body);
    };
    const body = prenex(conjunct);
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
      isNode(term) && this.occursIn(term) ? cached(done, term, () => change(term)) : term;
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
