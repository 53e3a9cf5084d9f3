import { type Node, node, parse } from "./tla-syntax-oracle.js";
import {
  asBoolean,
  asFunction,
  asSet,
  built,
  combinations,
  fail,
  filterOf,
  functionOf,
  isEqual,
  itemsOfTuple,
  OPERATORS,
  productOf,
  setOf,
  subsetsOf,
  TlaFunction,
  type TlaSet,
  type Value,
} from "./tla-values-oracle.js";

/*
 * An interpreter of TLA+ on immutable states, after Lamport, "Specifying Systems", sections 14.2.2 and 14.2.6.
 * It has two operators of its own. `Error` has no value. `Mapped(e, f, F)` is F for an instance in which e and f
 * replace the first two variables.
 */

/** A variable that has no value yet is undefined. */
export type State = readonly (Value | undefined)[];

export interface Step {
  readonly now: State;
  readonly next?: State | undefined;
}

/** An expression with the meaning of its names. */
export interface Term {
  readonly node: Node;
  readonly scope: Scope;
  /** Its value on the last step. Passing arguments by name would otherwise take exponential time. */
  last?: { readonly step: Step; readonly value: Value };
}

type Meaning = Term | { readonly value: Value } | { readonly variable: number };

export interface Scope {
  readonly names: readonly string[];
  readonly meanings: readonly Meaning[];
  readonly outer?: Scope;
}

const LIBRARY = String.raw`
  Assert(p, message) == IF p THEN TRUE ELSE Error
  Append(s, e) == s \o <<e>>
  Head(s) == s[1]
  SubSeq(s, m, n) == [i \in 1..(1 + n - m) |-> s[i + m - 1]]
  Tail(s) == IF s = <<>> THEN Error ELSE SubSeq(s, 2, Len(s))
  FoldLeft(Op(_, _), r, s) == IF s = <<>> THEN r ELSE FoldLeft(Op, Op(r, s[1]), Tail(s))
  SelectSeq(s, Test(_)) == FoldLeft(LAMBDA r, e : IF Test(e) THEN Append(r, e) ELSE r, <<>>, s)
  ApaFoldSet(Op(_, _), base, S) == FoldLeft(Op, base, SetToSeq(S))
  FoldSet(Op(_, _), base, S) == ApaFoldSet(LAMBDA r, e : Op(e, r), base, S)
  FoldFunctionOnSet(Op(_, _), base, f, S) == FoldSet(LAMBDA k, r : Op(f[k], r), base, S)
  FoldBag(Op(_, _), base, B) == FoldSet(LAMBDA e, r : FoldLeft(Op, r, [i \in 1..B[e] |-> e]), base, DOMAIN B)
  MapThenFoldSet(Op(_, _), base, F(_), Pick(_), S) ==
    IF S = {} THEN base ELSE Op(F(Pick(S)), MapThenFoldSet(Op, base, F, Pick, S \ {Pick(S)}))`;

export function scopeOf(variables: readonly string[], modelValues: readonly string[], definitions: string): Scope {
  const outer = { names: variables, meanings: variables.map((_, variable) => ({ variable })) };
  const scope = withValues(outer, modelValues, modelValues);
  return unfolded({ node: parse(`LET ${LIBRARY} ${definitions} IN TRUE`), scope }).scope;
}

function withValues(outer: Scope, names: readonly string[], values: readonly Value[]): Scope {
  return names.length === values.length ? { names, meanings: values.map((value) => ({ value })), outer } : fail();
}

function meaningOf({ node: { form, names }, scope }: Term): Meaning | undefined {
  if (form !== "call") return undefined;
  for (let each: Scope | undefined = scope; each !== undefined; each = each.outer) {
    const at = each.names.indexOf(names[0] as string);
    if (at >= 0) return each.meanings[at];
  }
  return undefined;
}

const part = ({ node, scope }: Term, at: number): Term => ({ node: node.parts[at] as Node, scope });
const partsOf = (term: Term): Term[] => term.node.parts.map((_, at) => part(term, at));

/** Goes one step into a `LET` or a call. */
function unfold(term: Term): Term | undefined {
  const { form, parts } = term.node;
  if (form === "LET") {
    const definitions = parts.slice(1);
    const meanings: Term[] = [];
    const scope = { names: definitions.flatMap(({ names }) => names), meanings, outer: term.scope };
    for (const node of definitions) meanings.push(part({ node, scope }, 0));
    return part({ node: term.node, scope }, 0);
  }
  const meaning = meaningOf(term);
  if (meaning === undefined || !("node" in meaning)) return undefined;
  if (parts.length === 0) return meaning;
  const { node, scope: outer } = unfolded(meaning);
  return part({ node, scope: { names: node.names, meanings: partsOf(term), outer } }, 0);
}

function unfolded(term: Term): Term {
  const inner = unfold(term);
  return inner === undefined ? term : unfolded(inner);
}

function rangesOf(term: Term, step: Step): TlaSet[] {
  const [, ...binders] = partsOf(term);
  return binders.map((binder) => asSet(evaluate(part(binder, 0), step)));
}

/** Returns the body of a term with one value for each of its binders. */
function bodyAt({ node, scope }: Term, values: readonly Value[]): Term {
  const inner = values.reduce<Scope>((outer, value, at) => {
    const { form, names } = node.parts[at + 1] as Node;
    return withValues(outer, names, form === "tuple binder" ? itemsOfTuple(value) : [value]);
  }, scope);
  return part({ node, scope: inner }, 0);
}

function casesOf(term: Term, step: Step): Term[] {
  return combinations(rangesOf(term, step).map(({ items }) => items)).map((row) => bodyAt(term, row));
}

export const isTrue = (term: Term, step: Step): boolean => asBoolean(evaluate(term, step));
const primed = ({ next }: Step): Step => ({ now: next ?? fail() });
const isUnchanged = (term: Term, step: Step): boolean => isEqual(evaluate(term, primed(step)), evaluate(term, step));

export function evaluate(term: Term, step: Step): Value {
  const { form, names } = term.node;
  const holds = (at: number) => isTrue(part(term, at), step);
  const operands = () => partsOf(term).map((each) => evaluate(each, step));
  switch (form) {
    case "literal":
      return names[0]?.startsWith('"') ? names[0] : Number(names[0]);
    case "call":
    case "LET":
      return evaluateName(term, step) ?? operatorOf(names[0] as string)(...operands());
    case "/\\":
      return holds(0) && holds(1);
    case "\\/":
      return holds(0) || holds(1);
    case "=>":
      return !holds(0) || holds(1);
    case "IF":
      return evaluate(part(term, holds(0) ? 1 : 2), step);
    case "\\A":
      return casesOf(term, step).every((body) => isTrue(body, step));
    case "\\E":
      return casesOf(term, step).some((body) => isTrue(body, step));
    case "CHOOSE":
      return rangesOf(term, step)[0]?.items.find((item) => isTrue(bodyAt(term, [item]), step)) ?? fail();
    case "filter":
      return filterOf(rangesOf(term, step)[0] as TlaSet, (item) => isTrue(bodyAt(term, [item]), step));
    case "image":
      return setOf(casesOf(term, step).map((body) => evaluate(body, step)));
    case "function": {
      const sets = rangesOf(term, step);
      if (sets.length === 1) return new TlaFunction(sets[0] as TlaSet, (key) => evaluate(bodyAt(term, [key]), step));
      return new TlaFunction(productOf(sets), (key) => evaluate(bodyAt(term, itemsOfTuple(key)), step));
    }
    case "record":
      return functionOf(names, operands());
    case "records":
      return productOf(operands().map(asSet), names);
    case "EXCEPT":
      return replaced(evaluate(part(term, 0), step), partsOf(term).slice(2), part(term, 1), step);
    case "'":
      return evaluate(part(term, 0), primed(step));
    case "UNCHANGED":
      return isUnchanged(part(term, 0), step);
    case "box":
      return isUnchanged(part(term, 1), step) || holds(0);
    case "angle":
      return !isUnchanged(part(term, 1), step) && holds(0);
    case "ENABLED":
      return new Solver(step.now).some(part(term, 0), [], () => true);
    case "\\cdot":
      return new Solver(step.now).some(part(term, 0), [], (now) => isTrue(part(term, 1), { now, next: step.next }));
    default:
      return operatorOf(form)(...operands());
  }
}

function operatorOf(name: string) {
  const operator = OPERATORS[name];
  if (operator === undefined) throw new Error(`the oracle lacks ${name}`);
  return operator;
}

/** Undefined for one of `OPERATORS`. */
function evaluateName(term: Term, step: Step): Value | undefined {
  if (term.node.names[0] === "Mapped") {
    const mapped = (now: State) => [0, 1].map((at) => evaluate(part(term, at), { now }));
    return evaluate(part(term, 2), { now: mapped(step.now), next: step.next && mapped(step.next) });
  }
  const meaning = meaningOf(term);
  if (meaning !== undefined && "value" in meaning) return meaning.value;
  if (meaning !== undefined && "variable" in meaning) return step.now[meaning.variable] ?? fail();
  const inner = unfold(term);
  if (inner === undefined) return undefined;
  if (inner.last?.step !== step) inner.last = { step, value: evaluate(inner, step) };
  return inner.last.value;
}

function replaced(old: Value, [first, ...path]: readonly Term[], by: Term, step: Step): Value {
  if (first === undefined) return evaluate({ node: by.node, scope: withValues(by.scope, ["@"], [old]) }, step);
  const [f, key] = [asFunction(old), evaluate(first, step)];
  if (!f.domain.has(key)) return f;
  const value = replaced(f.at(key), path, by, step);
  return new TlaFunction(f.domain, (other) => (isEqual(other, key) ? value : f.at(other)));
}

const PRIMING = new Set(["'", "UNCHANGED", "box", "angle", "\\cdot"]);

function isAction(term: Term, entered: readonly Term[] = []): boolean {
  const { form, parts } = term.node;
  if (form === "ENABLED") return false;
  if (PRIMING.has(form) || parts.some((_, at) => isAction(part(term, at), entered))) return true;
  const meaning = meaningOf(term);
  if (meaning === undefined || !("node" in meaning) || entered.includes(meaning)) return false;
  return isAction(meaning, [...entered, meaning]);
}

function variableOf(term: Term): number | undefined {
  const meaning = meaningOf(unfolded(term));
  return meaning !== undefined && "variable" in meaning ? meaning.variable : undefined;
}

function componentsOf(term: Term): Term[] {
  return unfolded(term).node.form === "tuple" ? partsOf(unfolded(term)).flatMap(componentsOf) : [term];
}

function disjunctsOf(term: Term): Term[] {
  return term.node.form === "\\/" ? [...disjunctsOf(part(term, 0)), part(term, 1)] : [term];
}

type Visit = (next: State) => boolean;

/** Finds the successors of a state in the order of TLC, with its repetitions. */
export class Solver {
  constructor(
    readonly now: State,
    readonly countsWitnesses = false,
  ) {}

  /** Visits each way in which an action extends `next`. Returns true as soon as a visit does. */
  some(given: Term, next: State, visit: Visit): boolean {
    const { now } = this;
    const step = { now, next };
    const term = unfolded(given);
    const [first, second] = [part(term, 0), part(term, 1)];
    const solve = (each: Term) => this.some(each, next, visit);
    const test = () => isTrue(term, step) && visit(next);
    const mayBranch = () => now.some((_, at) => next[at] === undefined) && (this.countsWitnesses || isAction(term));
    switch (term.node.form) {
      case "/\\":
        return this.#all([first, second], next, visit);
      case "\\/":
        return mayBranch() ? disjunctsOf(term).some(solve) : test();
      case "\\E":
        return mayBranch() ? casesOf(term, step).some(solve) : test();
      case "\\A":
        return mayBranch() ? this.#all(casesOf(term, step), next, visit) : test();
      case "=>":
        return isTrue(first, step) ? solve(second) : visit(next);
      case "IF":
        return solve(isTrue(first, step) ? second : part(term, 2));
      case "UNCHANGED":
        return this.#keep(first, next, visit);
      case "box":
        return mayBranch() ? solve(first) || this.#keep(second, next, visit) : test();
      case "angle":
        return this.some(first, next, (after) => !isUnchanged(second, { now, next: after }) && visit(after));
      case "\\cdot":
        return this.some(first, [], (middle) => new Solver(middle, this.countsWitnesses).some(second, next, visit));
      case "apply": {
        const formula = unfolded(first);
        if (formula.node.form !== "function" || !isAction(term)) return test();
        const key = evaluate(second, step);
        return rangesOf(formula, step)[0]?.has(key) ? solve(bodyAt(formula, [key])) : fail();
      }
      case "=":
      case "\\in":
      case "\\subseteq": {
        const target = unfolded(first);
        const variable = target.node.form === "'" ? variableOf(part(target, 0)) : undefined;
        if (variable === undefined || next[variable] !== undefined) return test();
        const values = solutionsOf(term.node.form, evaluate(second, step));
        return values.some((value) => visit(now.map((_, at) => (at === variable ? value : next[at]))));
      }
      default:
        return test();
    }
  }

  #all([first, ...rest]: readonly Term[], next: State, visit: Visit): boolean {
    return first === undefined ? visit(next) : this.some(first, next, (after) => this.#all(rest, after, visit));
  }

  #keep(term: Term, next: State, visit: Visit): boolean {
    const asEquation = (each: Term) => ({ node: node("=", [node("'", [each.node]), each.node]), scope: each.scope });
    return this.#all(componentsOf(term).map(asEquation), next, visit);
  }
}

function solutionsOf(relation: string, right: Value): readonly Value[] {
  if (relation === "=") return [built(right)];
  return relation === "\\in" ? asSet(right).items : subsetsOf(asSet(right)).items;
}
