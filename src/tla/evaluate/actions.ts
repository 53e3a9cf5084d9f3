import type { Declaration } from "../core.js";
import { brief, equal, isStorable, UNSET, type Value } from "../values/index.js";
import { enumerated, loop, loops } from "./binders.js";
import { type Compile, truth, value } from "./compile.js";
import {
  type Code,
  type Context,
  deferred,
  Frame,
  failing,
  fault,
  located,
  type StateCells,
  type Step,
  type Test,
} from "./context.js";
import { bodyAt, formulaOf } from "./functions.js";
import { componentsOf, not, unchanged } from "./logic.js";
import { conditional, expand } from "./names.js";
import { limited } from "./recursion.js";
import { is, type ModuleScope, part, type Term, type TermOf } from "./scope.js";
import { Level } from "./summary.js";
import { isRecursiveCall, placeOf, primed, resolve } from "./unfold.js";

/*
 * Compiles an initial predicate or an action to a search for the values of its variables, as TLC does it (Lamport,
 * "Specifying Systems", section 14.2.6). Conjuncts run from first to last. `x' = e` and `x' \in S` assign a variable
 * that has no value, and test one that has. Each piece of code calls the rest once for each solution, then undoes its
 * assignments.
 */

export interface Goal {
  /** The variables to solve for, and the least level of an expression that reads them. */
  readonly state: StateCells;
  readonly level: Level;
  /** True if guards branch, too. */
  readonly countsWitnesses: boolean;
}

const STOP: Step = () => false;

function guard(test: Test, rest: Step): Step {
  return () => !test() || rest();
}

export function action(term: Term, context: Context, goal: Goal, rest: Step): Step {
  const { expr, scope } = term;
  const { run } = context;
  const asGuard = (): Step => guard(truth(term, context), rest);
  const isGuard = run.analysis.facts(term).level < goal.level;
  if (isGuard && (!goal.countsWitnesses || isRecursiveCall(term, run))) return asGuard();
  const compile: Compile<boolean> = (inner, deeper) => action(inner, deeper, goal, rest);
  const branching = (branches: Step): Step => unlessSolved(branches, deferred(asGuard), goal);
  switch (expr.kind) {
    case "and":
      return expr.items.reduceRight((later, item) => action(part(term, item), context, goal, later), rest);
    case "or":
      return branching(each(expr.items.map((item) => compile(part(term, item), context))));
    case "exists":
      return branching(
        loops(expr.binders, term, context, (inner) => compile({ expr: expr.body, scope: inner }, context)),
      );
    case "forall":
      return branching(forall({ expr, scope }, context, goal, rest));
    case "if":
    case "case":
      return conditional({ expr, scope } as TermOf<"if">, context, compile);
    case "box": {
      const stutters = keep(part(term, expr.subscript), context, goal, rest);
      return branching(each([compile(part(term, expr.action), context), stutters]));
    }
    case "angle":
      return action(part(term, expr.action), context, goal, change(part(term, expr.subscript), context, goal, rest));
    case "unary":
      return expr.operator === "unchanged" ? keep(part(term, expr.operand), context, goal, rest) : asGuard();
    case "binary":
      return binary({ expr, scope }, context, goal, rest) ?? asGuard();
    case "apply": {
      const formula = isGuard ? undefined : formulaOf(part(term, expr.function), context);
      if (formula === undefined) return asGuard();
      return limited(bodyAt(formula, value(part(term, expr.key), context), term, context, compile), term, context);
    }
    default:
      return (placeOf(term, context) ? undefined : expand(term, context, compile, goal.level)) ?? asGuard();
  }
}

function each(branches: readonly Step[]): Step {
  return () => {
    for (const branch of branches) if (!branch()) return false;
    return true;
  };
}

/** Once all variables have values, a formula is only a test, and yields at most one solution. */
function unlessSolved(branches: Step, test: Step, { state: { values } }: Goal): Step {
  return () => {
    for (let at = values.length - 1; at >= 0; at--) if (values[at] === UNSET) return branches();
    return test();
  };
}

/** Returns the index of the variable that a term can assign. */
function targetOf(given: Term, context: Context, goal: Goal): number | undefined {
  const term = resolve(given, context);
  if (is(term, "unary") && term.expr.operator === "prime") {
    const inner = primed(context);
    return inner && targetOf(part(term, term.expr.operand), inner, goal);
  }
  const place = placeOf(term, context);
  return place?.state === goal.state ? place.index : undefined;
}

function binary(term: TermOf<"binary">, context: Context, goal: Goal, rest: Step): Step | undefined {
  const { operator, span } = term.expr;
  const [left, right] = [part(term, term.expr.left), part(term, term.expr.right)];
  if (operator === "compose") return composition(term, context, goal, rest);
  if (operator === "implies") {
    const condition = truth(left, context);
    const consequence = action(right, context, goal, rest);
    return () => (condition() ? consequence() : rest());
  }
  const index =
    operator === "equal" || operator === "in" || operator === "subsetEq" ? targetOf(left, context, goal) : undefined;
  if (index === undefined) return operator === "equal" ? partAssignment(term, context, goal, rest) : undefined;
  if (operator === "equal") return assignment(index, value(right, context), term, context, goal, rest);
  const cell = context.frame.add();
  const set = operator === "in" ? right : part(term, { kind: "unary", operator: "subsets", operand: right.expr, span });
  const assign = assignment(index, () => cell.value, term, context, goal, rest);
  const choices = loop(enumerated(set, context), { cell, split: undefined }, assign, right, context);
  const test = deferred(() => guard(truth(term, context), rest));
  const { values } = goal.state;
  return () => (values[index] === UNSET ? choices() : test());
}

/** `f[k]' = e` and `f'[k] = e` look like assignments. If `f'` has no value, the error says what to write. */
function partAssignment(term: TermOf<"binary">, context: Context, goal: Goal, rest: Step): Step | undefined {
  let head = term.expr.left;
  let isPart = false;
  while (head.kind === "apply" || (head.kind === "unary" && head.operator === "prime")) {
    isPart ||= head.kind === "apply";
    head = head.kind === "apply" ? head.function : head.operand;
  }
  const after = primed(context);
  const isPrimed = isPart && context.run.analysis.of(term.expr.left).level === Level.action;
  const index = isPrimed && after !== undefined ? targetOf(part(term, head), after, goal) : undefined;
  if (index === undefined) return undefined;
  const name = context.run.spec.source.slice(head.span);
  const message = `\`${name}'\` has no value yet, and only a whole variable can get one`;
  const refuse = failing(
    "unassigned",
    term.expr.left.span,
    `${message}; write \`${name}' = [${name} EXCEPT ![k] = …]\``,
  );
  const test = guard(truth(term, context), rest);
  return () => (goal.state.values[index] === UNSET ? refuse() : test());
}

function assignment(index: number, code: Code, { expr }: Term, { run }: Context, goal: Goal, rest: Step): Step {
  const { values } = goal.state;
  const { heap } = run;
  const isSame = (one: Value, other: Value): boolean => {
    try {
      return equal(heap, one, other);
    } catch (error) {
      throw located(error, run, expr.span);
    }
  };
  return () => {
    const wanted = code();
    const present = values[index] as Value;
    if (present !== UNSET) return !isSame(present, wanted) || rest();
    if ((wanted & 1) === 0 && !isStorable(heap, wanted)) {
      throw fault("limit", expr.span, `a variable cannot hold ${brief(heap, wanted)}, which has an infinite part`);
    }
    values[index] = wanted;
    const goesOn = rest();
    values[index] = UNSET;
    return goesOn;
  };
}

/** The most variables that one closure copies: one bit each. */
const MAX_COPIED = 30;

/** `UNCHANGED term` */
function keep(term: Term, context: Context, goal: Goal, rest: Step): Step {
  const after = primed(context);
  const pieces: (number[] | ((later: Step) => Step))[] = [];
  for (const component of componentsOf(term, context)) {
    const index = after && targetOf(component, after, goal);
    const last = pieces.at(-1);
    if (index === undefined) pieces.push((later) => guard(unchanged(component, context), later));
    else if (index >= context.run.indices.size) {
      pieces.push((later) => assignment(index, value(component, context), component, context, goal, later));
    } else if (Array.isArray(last) && last.length < MAX_COPIED) last.push(index);
    else pieces.push([index]);
  }
  return pieces.reduceRight<Step>(
    (later, piece) => (Array.isArray(piece) ? copy(piece, term, context, goal, later) : piece(later)),
    rest,
  );
}

function copy(indices: readonly number[], term: Term, context: Context, { state }: Goal, rest: Step): Step {
  const [from, to] = [context.now.values, state.values];
  const isUnchanged = (index: number): boolean => {
    const name = context.run.spec.variables[index]?.name;
    if (from[index] === UNSET) throw fault("unassigned", term.expr.span, `\`${name}\` is read before it has a value`);
    try {
      return equal(context.run.heap, to[index] as Value, from[index] as Value);
    } catch (error) {
      throw located(error, context.run, term.expr.span);
    }
  };
  return () => {
    let copied = 0;
    let isPossible = true;
    for (let at = 0; at < indices.length && isPossible; at++) {
      const index = indices[at] as number;
      if (to[index] !== UNSET || from[index] === UNSET) isPossible = isUnchanged(index);
      else {
        to[index] = from[index] as Value;
        copied |= 1 << at;
      }
    }
    const goesOn = !isPossible || rest();
    for (let at = 0; copied !== 0; at++, copied >>= 1) if ((copied & 1) === 1) to[indices[at] as number] = UNSET;
    return goesOn;
  };
}

/** The subscript of `<<A>>_v`. At the end of an `ENABLED`, a variable without a value can always change. */
function change(term: Term, context: Context, goal: Goal, rest: Step): Step {
  const changes = guard(not(unchanged(term, context)), rest);
  const after = primed(context);
  if (rest !== STOP || after === undefined) return changes;
  const free = componentsOf(term, context).flatMap((component) => targetOf(component, after, goal) ?? []);
  const { values } = goal.state;
  return () => {
    for (const index of free) if (values[index] === UNSET) return false;
    return changes();
  };
}

/** A conjunction whose length is known only at run time. The body is entered again from its own rest. */
function forall(term: TermOf<"forall">, outer: Context, goal: Goal, rest: Step): Step {
  const frame = new Frame(outer.frame);
  const context = { ...outer, frame };
  let cases: Value[][] = [];
  let position = 0;
  let body = rest;
  const proceed = (): boolean => {
    const values = cases[position];
    if (values === undefined) return rest();
    const saved = frame.save();
    frame.restore(values);
    position += 1;
    const goesOn = body();
    position -= 1;
    frame.restore(saved);
    return goesOn;
  };
  const collect = loops(term.expr.binders, term, context, (scope) => {
    body = action({ expr: term.expr.body, scope }, context, goal, proceed);
    return () => cases.push(frame.save()) > 0;
  });
  return () => {
    const [before, at, saved] = [cases, position, frame.save()];
    cases = [];
    position = 0;
    const goesOn = collect() && proceed();
    [cases, position] = [before, at];
    frame.restore(saved);
    return goesOn;
  };
}

function newState({ run }: Context, size: number, solved?: StateCells["solved"]): StateCells {
  run.states += 1;
  return { id: run.states, values: new Int32Array(size), ...(solved && { solved }) };
}

/** Runs code with no variable of `state` assigned. Keeps the assignments of a run that is still in progress. */
function afresh({ values }: StateCells, code: Step): Step {
  let isActive = false;
  return () => {
    const saved = isActive ? values.slice() : undefined;
    isActive = true;
    for (let at = 0; at < values.length; at++) values[at] = UNSET;
    try {
      return code();
    } finally {
      if (saved === undefined) isActive = false;
      else values.set(saved);
    }
  };
}

/** `ENABLED term`. Inside an instance it solves for the variables of the instance, not for what replaces them. */
export function enabled(term: Term, context: Context): Test {
  const solved = new Map<ModuleScope, Map<Declaration, number>>();
  let size = context.run.indices.size;
  for (let module: ModuleScope | undefined = term.scope.module; module !== undefined; module = module.outer) {
    const variables = [...module.substitutions.keys()].filter(({ kind }) => kind === "variable");
    solved.set(module, new Map(variables.map((variable) => [variable, size++])));
  }
  const state = newState(context, size, solved);
  const inner = { ...context, next: state, isPrimed: false };
  const goal = { state, level: Level.action, countsWitnesses: false };
  return not(
    afresh(
      state,
      deferred(() => action(term, inner, goal, STOP)),
    ),
  );
}

/** `A \cdot B` */
function composition(term: TermOf<"binary">, context: Context, goal: Goal, rest: Step): Step {
  const middle = newState(context, goal.state.values.length, goal.state.solved);
  const second = action(part(term, term.expr.right), { ...context, now: middle }, goal, rest);
  const first = action(part(term, term.expr.left), { ...context, next: middle }, { ...goal, state: middle }, second);
  return afresh(middle, first);
}

/** The truth of `A \cdot B` on a step. */
export function composes(term: TermOf<"binary">, context: Context): Test {
  const { next } = context;
  if (next === undefined) return failing("type", term.expr.span, "a primed expression cannot be primed again");
  const copied = newState(context, next.values.length, next.solved);
  const goal = { state: copied, level: Level.action, countsWitnesses: false };
  const search = composition(term, { ...context, next: copied }, goal, STOP);
  return not(
    afresh(copied, () => {
      copied.values.set(next.values);
      return search();
    }),
  );
}
