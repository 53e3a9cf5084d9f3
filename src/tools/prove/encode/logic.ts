import { forSomeSet } from "../terms/largest-set.js";
import type { FunctionSymbol, Term, TermNode, Variable } from "../terms/term.js";
import { all, exists, isNode, nodesOf, some, substitute } from "../terms/term.js";
import { refuse } from "./errors.js";
import type { Unknown } from "./system.js";

export function times<T>(length: number, make: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => make(index));
}

const conjuncts = new WeakMap<TermNode, ReadonlySet<Term>>();

export function conjunctsOf(term: Term): ReadonlySet<Term> {
  if (!isAnd(term)) return new Set([term]);
  return conjuncts.getOrInsertComputed(term, () => {
    return new Set(nodesOf([term], isAnd).flatMap(({ operands }) => operands.filter((part) => !isAnd(part))));
  });
}

function isAnd(term: Term): term is TermNode & { readonly operator: "and" } {
  return isNode(term) && term.operator === "and";
}

/** Returns a term that equals `term` wherever `known` is true. */
export function given(known: Term, term: Term): Term {
  if (!isNode(term) || known === true) return term;
  const [facts, parts] = [conjunctsOf(known), conjunctsOf(term)];
  const rest = [...parts].filter((part) => !facts.has(part));
  return rest.length === parts.size ? term : all(rest);
}

export function asVariable(unknown: Unknown): Variable {
  return "operator" in unknown ? unknown : refuseQuantifier();
}

function refuseQuantifier(): never {
  const hint = "for a quorum, count its members, as in `2 * size({p in Proc: voted[p]}) > N`, or choose it with `pick`";
  return refuse("a quantifier over sets or functions of unbounded size", hint);
}

export function forSome(unknowns: readonly Unknown[], body: Term): Term {
  if (unknowns.length === 0 || !isNode(body)) return body;
  const set = unknowns.findLast((each): each is FunctionSymbol => !("operator" in each) && each.sort === "Bool");
  if (set === undefined) return exists(unknowns.map(asVariable), body);
  const others = unknowns.filter((each) => each !== set);
  return forSome(others, forSomeSet(set, body, refuseQuantifier));
}

/** The choices of an inner loop go first, because they may depend on those of an outer one. */
function forSomeFunctions(symbols: readonly FunctionSymbol[], body: Term): Term {
  return symbols
    .toSorted((one, other) => one.parameters.length - other.parameters.length)
    .reduceRight((rest, symbol) => forSomeSet(symbol, rest, refuseChoices), body);
}

function refuseChoices(): never {
  return refuse(
    "the question whether a step is enabled or taken, if its choices for different elements depend on each other",
    "store each choice with its element, and demand only a least size of a chosen set",
  );
}

const MAX_CASES = 512;

/** Like `forSome`, but tries each value of variables that have few, and also takes functions to integers. */
export function forSomeChoice(unknowns: readonly Unknown[], body: Term, cases = 1): Term {
  if (!isNode(body)) return body;
  const variable = unknowns.find((each) => "operator" in each);
  if (variable === undefined)
    return forSomeFunctions(
      unknowns.filter((each) => "parameters" in each),
      body,
    );
  const others = unknowns.filter((each) => each !== variable);
  const count = variable.sort === "Bool" ? 2 : variable.high - variable.low + 1;
  if (cases * count > MAX_CASES) return exists([variable], forSomeChoice(others, body, cases));
  const values = variable.sort === "Bool" ? [false, true] : times(count, (at) => variable.low + at);
  const bodies = new Set(values.map((value) => substitute(body, new Map([[variable, value]]))));
  return some([...bodies].map((each) => forSomeChoice(others, each, cases * bodies.size)));
}
