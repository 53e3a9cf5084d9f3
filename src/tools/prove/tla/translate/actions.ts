import type { Span } from "../../../../core/base/source.js";
import type { Declaration, Expr, ExprNode } from "../../../../tla/core.js";
import { isTestBeforeAssertion } from "../../../../tla/evaluate/choices.js";
import { ERROR, FALSE, named, or, site } from "./code.js";
import { translateBoolean, translateCondition } from "./conditions.js";
import { draft } from "./draft.js";
import { bindings, exclude, OVERLAP, setsOf, translateValue } from "./expressions.js";
import type { Block } from "./lines.js";
import type { Code } from "./node.js";
import type { Solving } from "./parts/recording.js";
import { waysOf } from "./relations.js";
import {
  asserts,
  at,
  attempt,
  flattened,
  isVariable,
  moved,
  open,
  reaches,
  type Scope,
  type State,
  type Term,
  Unassigned,
  variableOf,
} from "./scope.js";
import { subsets } from "./sets.js";
import { branch, conditionOf, either, isAlwaysEnabled, isDisabled, pick, when } from "./statements.js";
import { skippedByLoop } from "./strict.js";
import { refuse, Untranslatable } from "./translation.js";
import type { Head, Value, Way } from "./value.js";
import { areSafe, codeOf, evaluationOf } from "./values.js";
import { type Variables, variableId } from "./variables.js";

export interface Action {
  readonly name: string;
  readonly span: Span;
  readonly parameters: readonly Head[];
  readonly body: Block;
}

/** Some of the ways to take an element from each of the sets. */
interface Choice<T> {
  readonly sets: readonly Value[];
  readonly ways: readonly Way<T>[];
}

function choiceOf({ binders }: ExprNode<"exists">, scope: Scope): Choice<Scope> {
  const sets = setsOf(binders, scope);
  return { sets, ways: bindings(binders, scope, sets) };
}

function pickFrom<T>({ sets, ways }: Choice<T>, span: Span, rest: (value: T) => Block): Block {
  const blocks = ways.map(({ heads, guard, value }) => {
    const body = when(guard, span, () => rest(value), areSafe(sets));
    return pick(heads, span, body);
  });
  return when(evaluationOf(skippedByLoop(sets)), span, () => either(blocks, span));
}

const isChoice = ({ kind }: Expr): boolean => kind === "or" || kind === "exists";
const isOfStep = (expr: Expr): boolean =>
  ["prime", "unchanged", "box", "angle"].includes(expr.kind === "unary" ? expr.operator : expr.kind);

/**
 * A step takes each branch, while a condition stops at the first true one, and could miss an assertion. A check takes
 * `p \/ Assert(…)` as a condition, unless a part of it `mayAssign`.
 */
function hasAssertionInBranch(term: Term, mayAssign: (part: Expr) => boolean): boolean {
  const { expr, scope } = term;
  const kind = expr.kind === "binary" ? expr.operator : expr.kind;
  if (!["or", "exists", "forall", "implies", "if", "case", "box", "angle"].includes(kind) || !asserts(term))
    return false;
  const isTest = (part: Expr): boolean => isTestBeforeAssertion(part) && !reaches(term, mayAssign);
  if (expr.kind === "or")
    return !isTest(expr) || expr.items.filter((item) => asserts({ expr: item, scope })).length > 1;
  return reaches(
    term,
    (part) =>
      part.kind === "exists" || part.kind === "box" || (part.kind === "or" && (kind !== "forall" || !isTest(part))),
  );
}

/** Turns a conjunction into statements with a branch for each of its solutions. */
export class Solver {
  /**
   * @param variables undefined to store nothing, and go on with `rest`
   * @param now the state before a step; undefined for the initial predicate
   * @param rest undefined in `ENABLED`, which ends at its first solution
   */
  constructor(
    private readonly variables: Variables | undefined,
    private readonly now: State | undefined,
    private readonly span: Span,
    private readonly rest?: (found: State) => Block,
  ) {}

  /** Records the result. Each branch starts here, and so does what follows a guard. */
  solve(conjuncts: readonly Term[], found: State = new Map()): Block {
    const block = this.#continue(conjuncts, found);
    if (this.variables !== undefined)
      draft.recording.entries.push({
        kind: "step",
        conjuncts,
        states: this.#statesWith(found),
        block,
        span: this.span,
      });
    return block;
  }

  #statesWith(found: State): Solving {
    return this.now === undefined ? { now: found } : { now: this.now, next: found };
  }

  #continue([first, ...todo]: readonly Term[], found: State): Block {
    if (first === undefined) return this.#finish(found);
    const states = this.#statesWith(found);
    const scope = moved({ ...first.scope, ...states }, { kind: "solve", ...states });
    return at(first.expr.span, first.scope, () => this.#solveFirst(open(first.expr, scope), todo, found));
  }

  #finish(found: State): Block {
    if (this.variables === undefined) return this.rest?.(found) ?? [];
    const missing = this.variables.all.find((variable) => !found.has(variable));
    if (missing) return when(site(ERROR, this.span, `a formula that gives \`${missing.name}\` no value`), this.span);
    return this.now === undefined ? [] : this.variables.assign(found, this.span);
  }

  #solveFirst({ expr, scope }: Term, todo: readonly Term[], found: State): Block {
    const { span } = expr;
    const go = (items: readonly Expr[], inner = scope): Block =>
      this.solve([...items.map((item) => ({ expr: item, scope: inner })), ...todo], found);
    if (expr.kind === "and")
      return this.#continue([...expr.items.map((item) => ({ expr: item, scope })), ...todo], found);
    if (expr.kind === "unary" && expr.operator === "unchanged")
      return this.#continue([...flattened("tuple", expr.operand, scope).map(keeping), ...todo], found);
    if (expr.kind === "binary" && ["equal", "in", "subsetEq"].includes(expr.operator)) {
      const variable = this.#targetOf(expr.left, scope);
      if (variable !== undefined && !found.has(variable)) {
        const right = translateValue(expr.right, scope);
        const store = (value: Value): Block => this.#store(variable, value, span, todo, found);
        if (expr.operator === "equal") return store(right);
        const set = expr.operator === "in" ? right : subsets(right);
        return this.#pick({ sets: [set], ways: waysOf(set, variable.name) }, span, store);
      }
    }
    if (expr.kind === "binary" && expr.operator === "compose" && scope.instances.length === 0) {
      const half = (action: Expr, from: State | undefined, known: State, rest: (state: State) => Block): Block =>
        new Solver(undefined, from, span, rest).solve([{ expr: action, scope }], known);
      return half(expr.left, this.now, new Map(), (middle) =>
        half(expr.right, middle, found, (last) => {
          for (const [variable, value] of last) this.variables?.admit(variable, value);
          return this.solve(todo, last);
        }),
      );
    }
    const isBranching = found.size !== this.variables?.all.length;
    const mayAssign = (part: Expr) => isBranching && (this.now ? isOfStep : isVariable)(part);
    const guard = hasAssertionInBranch({ expr, scope }, mayAssign)
      ? new Unassigned("an `Assert` beside a choice inside `\\A`", span)
      : attempt(() => translateBoolean(expr, scope, { isBranching }));
    if (!(guard instanceof Untranslatable)) return this.#guard({ expr, scope }, guard, () => go([]));
    // A choice from `Nat` is no quantifier, so it may succeed where the condition is refused.
    if (expr.kind === "exists") return this.#pick(choiceOf(expr, scope), span, (inner) => go([expr.body], inner));
    if (!(guard instanceof Unassigned)) throw guard;
    if (expr.kind === "or")
      return either(
        expr.items.map((item) => go([item])),
        span,
      );
    if (expr.kind === "if")
      return branch(
        translateCondition(expr.condition, scope),
        span,
        () => go([expr.then]),
        () => go([expr.else]),
      );
    if (expr.kind === "binary" && expr.operator === "implies")
      return branch(
        translateCondition(expr.left, scope),
        span,
        () => go([expr.right]),
        () => go([]),
      );
    if (expr.kind === "case") return solveCase(expr, scope, go);
    if (expr.kind !== "box" && expr.kind !== "angle") throw guard;
    const same: Expr = { kind: "unary", operator: "unchanged", operand: expr.subscript, span };
    if (expr.kind === "box") return either([go([expr.action]), go([same])], span);
    return go([expr.action, { kind: "unary", operator: "not", operand: same, span }]);
  }

  /** `ENABLED` takes the later branches of a guard only if the first true one leads to no solution. */
  #guard(term: Term, guard: Value, rest: () => Block): Block {
    const { expr, scope } = term;
    const { span } = expr;
    const isInEnabled = this.variables === undefined && this.rest === undefined;
    const maySkipError = isInEnabled && !guard.isSafe && reaches(term, isChoice) && !asserts(term);
    if (!maySkipError) return draft.recording.addGuarded(when(codeOf(guard), span, rest, guard.isSafe), span);
    const first = when(translateCondition(expr, scope), span, rest);
    const later = when(evaluationOf([guard]), span, () => when(FALSE, span));
    return either([first, later], span);
  }

  #pick<T>(choice: Choice<T>, span: Span, rest: (value: T) => Block): Block {
    if (this.variables === undefined && choice.ways.some(({ isCut }) => isCut))
      refuse("a choice from an infinite set in `ENABLED` or `\\cdot`");
    return pickFrom(choice, span, rest);
  }

  #targetOf(left: Expr, outer: Scope): Declaration | undefined {
    if (this.now === undefined) return variableOf(left, outer);
    const { expr, scope } = open(left, outer);
    return expr.kind === "unary" && expr.operator === "prime" ? variableOf(expr.operand, scope) : undefined;
  }

  #store(variable: Declaration, value: Value, span: Span, todo: readonly Term[], found: State): Block {
    const { variables } = this;
    if (variables === undefined)
      return when(evaluationOf([value]), span, () => this.solve(todo, new Map(found).set(variable, value)));
    variables.admit(variable, value);
    const code = value.as(variables.typeOf(variable));
    if (this.now !== undefined) {
      const later = this.#continue(todo, new Map(found).set(variable, value));
      // The assignment comes last, so a guard before it would hide an error of the value.
      return isAlwaysEnabled(later) ? later : when(evaluationOf([value]), span, () => later);
    }
    const rest = this.#continue(todo, new Map(found).set(variable, variables.read(variable)));
    return [{ kind: "assign", target: named(variableId(variable)), value: code, span }, ...rest];
  }
}

/** In an instance, `ENABLED` is about the variables of that module, and does not commute with substitution. */
export function enabled({ expr, scope }: Term): Code {
  if (scope.instances.length > 0) refuse("`ENABLED` in an instance");
  return conditionOf(new Solver(undefined, scope.now, expr.span).solve([{ expr, scope }]));
}

/** `e' = e` */
function keeping({ expr, scope }: Term): Term {
  const { span } = expr;
  const left: Expr = { kind: "unary", operator: "prime", operand: expr, span };
  return { expr: { kind: "binary", operator: "equal", left, right: expr, span }, scope };
}

function solveCase(
  { arms, other, span }: ExprNode<"case">,
  scope: Scope,
  go: (items: readonly Expr[]) => Block,
): Block {
  const guarded = arms.map(({ guard, value }) => ({ guard: translateCondition(guard, scope), value }));
  const from = ([arm, ...later]: typeof guarded): Block => {
    if (arm === undefined) return other ? go([other]) : when(ERROR, span);
    const isOpen = or(later.map(({ guard }) => guard).filter((guard) => !exclude(guard, arm.guard)));
    const own = () =>
      branch(
        isOpen,
        span,
        () => when(site(ERROR, span, OVERLAP), span),
        () => go([arm.value]),
      );
    return branch(arm.guard, span, own, () => from(later));
  };
  return from(guarded);
}

/** Returns an action for each disjunct of the next-state action, with the name of the last definition around it. */
export function actionsOf(
  term: Term,
  variables: Variables,
  outer: Pick<Action, "name" | "span">,
  choices: readonly Choice<Scope>[] = [],
): readonly Action[] {
  const { expr, scope, definition } = open(term.expr, { ...term.scope, now: variables.state() });
  const origin = definition ?? outer;
  if (expr.kind === "or" || (expr.kind === "and" && expr.items.length === 1))
    return expr.items.flatMap((item) => actionsOf({ expr: item, scope }, variables, origin, choices));
  if (expr.kind === "exists") {
    const { sets, ways } = at(expr.span, scope, () => choiceOf(expr, scope));
    const follow = (way: Way<Scope>) =>
      actionsOf({ expr: expr.body, scope: way.value }, variables, origin, [...choices, { sets, ways: [way] }]);
    if (ways.length > 0) return ways.flatMap(follow);
  }
  const { name, span } = origin;
  const solved = new Solver(variables, scope.now, span).solve([{ expr, scope }]);
  let body = choices.reduceRight((inner, choice) => pickFrom(choice, span, () => inner), solved);
  const parameters: Head[] = [];
  for (
    let [first] = body;
    first?.kind === "pick" && first.head.binds && first.head.set.kind === "name";
    [first] = body
  ) {
    parameters.push(first.head);
    body = first.body;
  }
  return isDisabled(body) ? [] : [{ name, span, parameters, body }];
}

/** Returns one block with the branches of all actions. */
export function blockOfAll(actions: readonly Action[], span: Span): Block {
  const blocks = actions.map(({ parameters, body }) =>
    parameters.reduceRight((inner, head): Block => [{ kind: "pick", head, body: inner, span }], body),
  );
  return [...either(blocks, span)];
}
