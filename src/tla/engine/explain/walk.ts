import { CallError } from "../../../core/base/call-error.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import type { Declaration, Expr, ExprNode, Name } from "../../core.js";
import { type Evaluator, Level, part, setsOf, type Term } from "../../evaluate/index.js";
import { enumerators } from "../../evaluate/walks/enumerators.js";
import { force, forEach, subsets, UNSET, type Value, ValueError } from "../../values/index.js";
import { type NamedAction, named } from "../actions.js";
import { type Binding, calledDefinition, MAX_DEPTH, unfolded } from "../terms.js";

/*
 * Follows the branches of an action or an initial predicate through its text, to find what each has chosen and where
 * it is blocked. The evaluator computes every guard and value. Only descriptions use the result, never a verdict.
 */

/** What a branch has chosen so far. */
export interface Trail {
  readonly action: NamedAction;
  /** True if the next definition names the step: it is one of several disjuncts, outside any conjunction. */
  readonly mayRename: boolean;
  readonly isInConjunction: boolean;
  /** The number of guards and assignments that it has passed. */
  readonly passed: number;
  readonly guards: readonly Node[];
  readonly evaluations: readonly Evaluation[];
  /** The index of the branch that it has taken at each `IF` and `\/` of actions. */
  readonly choices: readonly number[];
  /** If blocked branches are visited: the next few conjuncts after the current one. */
  readonly ahead?: readonly Node[] | undefined;
  /** In a detailed walk, the calls of definitions that it is in. */
  readonly calls?: readonly Term[] | undefined;
}

/** A guard, a condition, a set to choose from, or the right side of an assignment. */
export interface Evaluation {
  readonly term: Term;
  /** The index of the variable that it assigns. */
  readonly assigns?: number;
  /** True if the variable gets an element or a subset. */
  readonly isChosen?: boolean;
  /** True for the condition of an `IF`. */
  readonly isCondition?: boolean;
}

/** Each function returns false to stop. */
export interface WalkVisitor {
  end(trail: Trail): boolean;
  /** `guard` is false. If there is an `emptySet`, it has nothing to choose from. */
  blocked?(trail: Trail, guard: Term, emptySet: Term | undefined): boolean;
  /** True if the walk is to follow the branches of a formula even if it assigns nothing. */
  enters?(expr: Expr): boolean;
  /** True to record `Trail.calls`, and to follow only the deciding case of a guard that is entered. */
  readonly isDetailed?: boolean;
}

type Rest = (trail: Trail) => boolean;

/** The most parts that a walker visits in all its runs. Each run gets at least the second number. */
const MAX_VISITS = 50_000;
const MIN_VISITS = 32;
const MAX_AHEAD = 8;
/** The most cases of one quantifier that keep their code. */
const MAX_KEPT_CASES = 1024;

/** A term that keeps its parts and its code, so that the next walk does not compile them again. */
export class Node {
  readonly level: number;
  readonly #parts = new Map<Expr | string, Node>();
  #truth: (() => boolean) | undefined;
  #value: (() => Value) | undefined;
  #range: (() => Value) | undefined;

  constructor(
    readonly evaluator: Evaluator,
    readonly term: Term,
  ) {
    this.level = evaluator.level(term);
  }

  part(expr: Expr): Node {
    return this.#kept(expr, part(this.term, expr));
  }

  inner(): Node | undefined {
    const known = this.#parts.get("inner");
    const term = known?.term ?? this.evaluator.unfold(this.term);
    return term && term.expr.kind !== "native" ? this.#kept("inner", term) : undefined;
  }

  /** See `Evaluator.cases`. */
  cases(most: number, wanted?: boolean): readonly { readonly node: Node; readonly bindings: readonly Binding[] }[] {
    if (this.#parts.size > MAX_KEPT_CASES) this.#parts.clear();
    return this.evaluator
      .cases(this.term, most, wanted)
      .map(({ term, bindings }) => ({ node: this.#kept(bindings.map(({ value }) => value).join(), term), bindings }));
  }

  truth(): boolean {
    this.#truth ??= this.evaluator.truth(this.term);
    return this.#truth();
  }

  value(): Value {
    this.#value ??= this.evaluator.value(this.term);
    return this.#value();
  }

  range(): Value {
    this.#range ??= this.evaluator.range(this.term);
    return this.#range();
  }

  #kept(key: Expr | string, term: Term): Node {
    return this.#parts.getOrInsertComputed(key, () => new Node(this.evaluator, term));
  }
}

export class Walk {
  /** The branch that was followed last. After an error, it is the one that ended in it. */
  latest: Trail | undefined;
  readonly #evaluator: Evaluator;
  readonly #isInitial: boolean;
  readonly #visitor: WalkVisitor;
  /** The variables that it assigns. */
  readonly #assigned: Int32Array;
  #left: number;
  /** The terms that all branches have evaluated. Only for a spec with data, whose guards select few of many cases. */
  readonly #evaluated: Term[] | undefined;
  #ends = 0;

  constructor(evaluator: Evaluator, isInitial: boolean, visitor: WalkVisitor, visits = MAX_VISITS) {
    this.#left = visits;
    const maySkip = visitor.isDetailed || (evaluator.spec.input.data !== undefined && visitor.blocked === undefined);
    this.#evaluated = maySkip ? [] : undefined;
    this.#evaluator = evaluator;
    this.#isInitial = isInitial;
    this.#visitor = visitor;
    this.#assigned = isInitial ? evaluator.now : evaluator.next;
  }

  get isExhausted(): boolean {
    return this.#left < 0;
  }

  /** Walks a conjunction. Returns false if an error ended the walk. `given`: the values of a known step. */
  run(nodes: readonly Node[], action: NamedAction, given: ArrayLike<Value> = []): boolean {
    this.#assigned.fill(UNSET).set(given);
    this.#left = Math.max(this.#left, MIN_VISITS);
    const trail = {
      action,
      mayRename: action.path.length <= 1,
      isInConjunction: false,
      passed: 0,
      guards: [],
      evaluations: [],
      choices: action.choices ?? [],
    };
    const walk = () => this.#all(nodes, trail, (end) => ++this.#ends > 0 && this.#visitor.end(end), 0);
    return unlessThrown([EvaluationFault, ValueError, RangeError, CallError], walk) !== undefined;
  }

  #all(nodes: readonly Node[], trail: Trail, rest: Rest, depth: number, from = 0): boolean {
    const node = nodes[from];
    if (node === undefined) return rest(trail);
    const inner = nodes.length > 1 ? { ...trail, mayRename: false, isInConjunction: true } : trail;
    const { ahead = [] } = trail;
    const here = this.#visitor.blocked
      ? { ...inner, ahead: [...nodes.slice(from + 1, from + MAX_AHEAD), ...ahead].slice(0, MAX_AHEAD) }
      : inner;
    const next: Rest = (after) => this.#all(nodes, after.ahead ? { ...after, ahead } : after, rest, depth, from + 1);
    return this.#walk(node, here, next, depth + 1);
  }

  #walk(node: Node, trail: Trail, rest: Rest, depth: number): boolean {
    this.latest = trail;
    if (--this.#left < 0 || depth > MAX_DEPTH) return false;
    const { expr } = node.term;
    const walk = (inner: Expr, here = trail): boolean => this.#walk(node.part(inner), here, rest, depth + 1);
    const chosen = { ...trail, mayRename: false };
    if (expr.kind === "and") {
      const items = expr.items.map((item) => node.part(item));
      return this.#all(items, trail, rest, depth);
    }
    if (this.#isGuard(node) && !this.#visitor.enters?.(expr)) return this.#test(node, trail, rest);
    const deciding = this.#visitor.isDetailed && this.#isGuard(node) ? decidingCase(node) : undefined;
    if (deciding !== undefined) this.#evaluated?.push(node.term);
    if (deciding === node) return this.#test(node, trail, rest);
    if (deciding !== undefined) return this.#walk(deciding, trail, rest, depth + 1);
    switch (expr.kind) {
      case "or":
        return expr.items.every((item, at) =>
          walk(item, { ...trail, mayRename: !trail.isInConjunction, choices: [...trail.choices, at] }),
        );
      case "exists":
        return this.#exists(node, expr, this.#reading(trail, node, setsOf(expr.binders)), rest, depth);
      case "forall": {
        const cases = node.cases(this.#left + 1).map((each) => each.node);
        return this.#all(cases, this.#reading(chosen, node, setsOf(expr.binders)), rest, depth);
      }
      case "if": {
        const here = this.#reading(chosen, node, [expr.condition]);
        const isTrue = node.part(expr.condition).truth();
        return walk(isTrue ? expr.then : expr.else, { ...here, choices: [...trail.choices, isTrue ? 0 : 1] });
      }
      case "case": {
        const at = expr.arms.findIndex(({ guard }) => node.part(guard).truth());
        const arm = expr.arms[at]?.value ?? expr.other;
        const tested = expr.arms.slice(0, at < 0 ? undefined : at + 1).map(({ guard }) => guard);
        return arm === undefined ? this.#test(node, trail, rest) : walk(arm, this.#reading(chosen, node, tested));
      }
      case "box":
        return walk(expr.action) && this.#unchanged(node.part(expr.subscript), node, trail, rest);
      case "angle":
        return this.#walk(node.part(expr.action), trail, (after) => this.#test(node, after, rest), depth + 1);
      case "unary":
        if (expr.operator !== "unchanged") return this.#test(node, trail, rest);
        return this.#unchanged(node.part(expr.operand), node, trail, rest);
      case "binary": {
        if (expr.operator !== "implies") return this.#assign(node, expr, trail, rest);
        const here = this.#reading(chosen, node, [expr.left]);
        return node.part(expr.left).truth() ? walk(expr.right, here) : rest(here);
      }
      default: {
        const inner = node.inner();
        if (inner === undefined) return this.#test(node, trail, rest);
        if (this.#visitor.isDetailed && calledDefinition(node.term) !== undefined) {
          const { calls = [] } = trail;
          const leave: Rest = (after) => rest({ ...after, calls });
          return this.#walk(inner, { ...trail, calls: [...calls, node.term] }, leave, depth + 1);
        }
        const isRenamed = trail.mayRename && calledDefinition(node.term) !== undefined;
        const here = isRenamed ? { ...chosen, action: named({ ...trail.action, term: node.term }) } : trail;
        return this.#walk(inner, here, rest, depth + 1);
      }
    }
  }

  /** True if a term assigns nothing. */
  #isGuard({ level, term }: Node): boolean {
    if (!this.#isInitial) return level <= Level.state;
    return [...this.#evaluator.uses(term)].every((variable) => this.#assigned[this.#indexOf(variable)] !== UNSET);
  }

  /** Adds the parts of a node that the branch evaluates next. */
  #reading(trail: Trail, { term }: Node, parts: readonly Expr[]): Trail {
    const added = parts.map((expr) => ({
      term: part(term, expr),
      isCondition: term.expr.kind === "if" && expr !== term.expr,
    }));
    if (this.#evaluated) for (const each of added) this.#evaluated.push(each.term);
    this.latest = { ...trail, evaluations: [...trail.evaluations, ...added] };
    return this.latest;
  }

  #test(node: Node, before: Trail, rest: Rest): boolean {
    const trail = this.#reading(before, node, [node.term.expr]);
    if (node.truth()) return rest({ ...trail, passed: trail.passed + 1, guards: [...trail.guards, node] });
    return this.#visitor.blocked?.(trail, node.term, undefined) ?? true;
  }

  #exists(node: Node, { binders }: ExprNode<"exists">, trail: Trail, rest: Rest, depth: number): boolean {
    const cases = node.cases(this.#evaluated ? 1 : this.#left + 1);
    if (cases.length === 0) {
      const isEmpty = (set: Expr | undefined) =>
        set && forEach(this.#evaluator.heap, node.part(set).range(), () => false);
      const set = binders.find((binder) => isEmpty(binder.set))?.set;
      return this.#visitor.blocked?.(trail, node.term, set && part(node.term, set)) ?? true;
    }
    const walk = ({ node: body, bindings }: (typeof cases)[number]): boolean => {
      const action = { ...trail.action, bindings: [...trail.action.bindings, ...bindings] };
      // Each of many cases gets code that is dropped after its walk.
      const walked = cases.length > MAX_KEPT_CASES ? new Node(body.evaluator, body.term) : body;
      return this.#walk(walked, { ...trail, action }, rest, depth + 1);
    };
    const [before, ends] = [this.#evaluated?.length, this.#ends];
    const goesOn = cases.every(walk);
    if (!goesOn || this.#evaluated === undefined) return goesOn;
    // If the first case is blocked before it uses a bound name, so are all others.
    const names = binders.flatMap((binder) => binder.names);
    const mayDiffer = (term: Term) => this.#evaluator.hasEffect(term) || mayUse(this.#evaluator, term, names);
    if (ends === this.#ends && !this.#evaluated.slice(before).some(mayDiffer)) return true;
    return node.cases(this.#left + 2).every((each, at) => at === 0 || walk(each));
  }

  #assign(node: Node, { operator, left, right }: ExprNode<"binary">, trail: Trail, rest: Rest): boolean {
    const index = ["equal", "in", "subsetEq"].includes(operator) ? this.#targetOf(part(node.term, left)) : -1;
    if (this.#assigned[index] !== UNSET) return this.#test(node, trail, rest);
    const { heap } = this.#evaluator;
    const reading = this.#reading(trail, node, [right]);
    const assignment = { term: part(node.term, right), assigns: index, isChosen: operator !== "equal" };
    const after = { ...trail, passed: trail.passed + 1, evaluations: [...trail.evaluations, assignment] };
    let isEmpty = true;
    const visit = (value: Value): boolean => {
      isEmpty = false;
      this.#assigned[index] = force(heap, value);
      const goesOn = --this.#left >= 0 && rest(after);
      this.#assigned[index] = UNSET;
      return goesOn;
    };
    const value = operator === "in" ? node.part(right).range() : node.part(right).value();
    if (operator === "equal") return visit(value);
    const set = operator === "in" ? value : subsets(heap, value);
    const taken = this.#evaluator.wideSets.takenFrom(set, right);
    if (!(enumerators.get(heap)?.each(set, right, visit) ?? forEach(heap, taken, visit))) return false;
    return !isEmpty || (this.#visitor.blocked?.(reading, node.term, part(node.term, right)) ?? true);
  }

  /** Assigns the variables of a tuple that have no value yet, and then tests `whole`. */
  #unchanged(operand: Node, whole: Node, trail: Trail, rest: Rest): boolean {
    const { now, next } = this.#evaluator;
    const unset = variablesIn(this.#evaluator, operand.term).filter((index) => next[index] === UNSET);
    for (const index of unset) next[index] = now[index] as Value;
    const goesOn = this.#test(whole, trail, rest);
    for (const index of unset) next[index] = UNSET;
    return goesOn;
  }

  /** Returns the index of the variable that a left side can assign, or -1. */
  #targetOf(left: Term): number {
    let term = unfolded(this.#evaluator, left);
    if (!this.#isInitial) {
      if (term.expr.kind !== "unary" || term.expr.operator !== "prime") return -1;
      term = unfolded(this.#evaluator, part(term, term.expr.operand));
    }
    return term.expr.kind === "call" && term.expr.target.kind === "variable" ? this.#indexOf(term.expr.target) : -1;
  }

  #indexOf(variable: Declaration): number {
    return this.#evaluator.spec.variables.indexOf(variable);
  }
}

function mayUse(evaluator: Evaluator, term: Term, names: readonly Name[], seen = new Set<Term>()): boolean {
  if (seen.size === seen.add(term).size) return false;
  return evaluator
    .freeNames(term)
    .some(
      ({ use: { expr }, meaning }) =>
        (expr.kind === "call" && names.includes(expr.target)) || (meaning && mayUse(evaluator, meaning, names, seen)),
    );
}

/** Returns the true case of a `\/` or `\E`, or the false one of an `\A`. A true `\A` stays whole. */
function decidingCase(node: Node): Node | undefined {
  const { expr } = node.term;
  if (expr.kind === "or") return expr.items.map((item) => node.part(item)).find((item) => item.truth());
  if (expr.kind === "forall") return node.cases(1, false)[0]?.node ?? node;
  return expr.kind === "exists" ? node.cases(1, true)[0]?.node : undefined;
}

/** Returns the indices of the variables in nested tuples. */
export function variablesIn(evaluator: Evaluator, term: Term): readonly number[] {
  const inner = unfolded(evaluator, term);
  const { expr } = inner;
  if (expr.kind === "tuple") return expr.items.flatMap((item) => variablesIn(evaluator, part(inner, item)));
  return expr.kind === "call" && expr.target.kind === "variable" ? [evaluator.spec.variables.indexOf(expr.target)] : [];
}
