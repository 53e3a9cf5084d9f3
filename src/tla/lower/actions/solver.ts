import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { insideEnabled } from "../../evaluate/actions.js";
import type { Arms } from "../../evaluate/arms.js";
import { targetOf } from "../../evaluate/assignments.js";
import { hasAssertingChoice } from "../../evaluate/choices.js";
import type { Context } from "../../evaluate/context.js";
import { solvedBy } from "../../evaluate/enabled/solved-variables.js";
import { variablesOfSubscript } from "../../evaluate/enabled/subscripts.js";
import { formulaOf } from "../../evaluate/functions.js";
import { Level, part, type Term, type TermOf } from "../../evaluate/index.js";
import { componentsOf } from "../../evaluate/logic.js";
import { isBranchingFormula } from "../../evaluate/membership/hidden-errors.js";
import { isCountedOnce, isRecursiveCall, primed, unfold } from "../../evaluate/unfold.js";
import { bind, scopesOf } from "../expressions/binders.js";
import type { Expressions, Frame } from "../expressions/frame.js";
import { checkedBodyAt } from "../expressions/functions.js";
import { ALWAYS, and, assuming, type Guarded, less, literal, NEVER, type Node, not } from "../terms/index.js";
import { membersOf, storable } from "../values/access.js";
import { contains } from "../values/described.js";
import { equal } from "../values/equality.js";
import type { Attempt } from "../values/run.js";
import type { Symbolic } from "../values/symbolic.js";
import { pickOf } from "./picks.js";
import { BLOCKED, countBranches, END, either, hasBranch, type Step } from "./steps.js";

/* Unrolls an action to its branches. Each case follows the one of evaluate/actions.ts or evaluate/assignments.ts. */

/** Unrolls what follows a conjunct. `frame.next` has the variables that are assigned so far. */
export type Rest = (frame: Frame) => Step;

export interface SolverOptions {
  readonly expressions: Expressions;
  readonly countsWitnesses: boolean;
  /** See `Goal.isTest`. */
  readonly isTest?: boolean;
  /** True if a choice outside guards may become a loop. */
  readonly hasLoops?: boolean;
  /** See `Goal.arms`. */
  readonly arms?: Arms;
  /** See `SavedShapes.depth`. */
  readonly depth: number;
}

/** `ENABLED term` */
export function enabled(term: Term, frame: Frame, options: SolverOptions): Node {
  const { context, now } = frame;
  const { instance, mixture } = solvedBy(term, context.run, context.now);
  if (mixture !== undefined) throw new Unsupported("`ENABLED` of variables of several modules", mixture.span);
  const solver = new Solver({ ...options, countsWitnesses: false, isTest: true }, insideEnabled(context, instance));
  const branches = solver.solve(term, now, () => END);
  const { value, failure } = hasBranch(branches);
  // Under `SYMMETRY`, an image of the state has the branches in another order.
  frame.run.fail(context.run.watch === undefined ? failure : countBranches(branches).failure);
  return value;
}

export class Solver {
  /** The arms of the branch that is being unrolled. */
  readonly entered: (readonly number[])[] = [];
  /** What is known in the branch that is being unrolled. */
  #path = ALWAYS;
  /** The paths at the recursive calls in that branch. */
  readonly #recursions: Node[] = [];

  /** @param context that of the action in the evaluator, for its analyses of terms */
  constructor(
    private readonly options: SolverOptions,
    private readonly context: Context = options.expressions.context,
  ) {}

  solve(term: Term, now: Frame["now"], rest: Rest): Step {
    const unassigned = Array.from(present(this.context.next).values, () => undefined);
    return this.#action(term, this.options.expressions.frame(now, unassigned, this.context), rest);
  }

  /** Continues with the result of an operation, where that does not fail. */
  after<T>(frame: Frame, operation: () => T, rest: (value: T) => Step): Step {
    return this.#unlessFailed(frame.run.attempt(operation), rest);
  }

  #unlessFailed<T>({ value, failure }: Attempt<T>, rest: (value: T) => Step): Step {
    const condition = assuming(this.#path, failure);
    if (condition === NEVER) return rest(value);
    return { kind: "fail", condition, rest: this.#where(not(condition), () => rest(value)) };
  }

  #where(condition: Node, unroll: () => Step): Step {
    const outer = this.#path;
    this.#path = and(outer, condition);
    const step = this.#path === NEVER ? BLOCKED : unroll();
    this.#path = outer;
    return step;
  }

  #if(given: Node, ifTrue: () => Step, ifFalse = (): Step => BLOCKED): Step {
    const condition = assuming(this.#path, given);
    const [yes, no] = [this.#where(condition, ifTrue), this.#where(not(condition), ifFalse)];
    return condition === ALWAYS || yes === no ? yes : condition === NEVER ? no : { kind: "if", condition, yes, no };
  }

  #test(frame: Frame, test: () => Node, ifTrue: Rest, ifFalse: Rest = () => BLOCKED): Step {
    const [yes, no] = [() => ifTrue(frame), () => ifFalse(frame)];
    return this.after(frame, test, (truth) => this.#if(truth, yes, no));
  }

  #guard(term: Term, frame: Frame, ifTrue: Rest, ifFalse?: Rest): Step {
    return this.#test(frame, () => frame.truth(term), ifTrue, ifFalse);
  }

  #isGuard(term: Term): boolean {
    const { arms, countsWitnesses } = this.options;
    const { level } = this.context.run.analysis.facts(term);
    return level < Level.action && (countsWitnesses || !arms?.hasIfStatement(term.expr));
  }

  #action(term: Term, frame: Frame, rest: Rest): Step {
    frame.run.graph.tick();
    if (!this.#isGuard(term)) return this.#byForm(term, frame, rest);
    const { countsWitnesses, isTest } = this.options;
    const { run } = this.context;
    const isCounted = countsWitnesses && !isCountedOnce(term, run);
    const hasBranches = isCounted || (!isTest && (run.spec.isEager || hasAssertingChoice(term, run)));
    if (!hasBranches || isSolved(frame)) return this.#guard(term, frame, rest);
    if (countsWitnesses && !isCounted && !run.spec.isEager)
      throw new Unsupported("an `Assert` in a recursive guard", term.expr.span);
    const witnesses = this.#byForm(term, frame, () => END);
    return this.#forEachOf(witnesses, frame, rest, isCounted);
  }

  /** The branches of a guard assign nothing, so only their number matters. */
  #forEachOf(witnesses: Step, frame: Frame, rest: Rest, isCounted = this.options.countsWitnesses): Step {
    return this.#unlessFailed(countBranches(witnesses), (times) => {
      if (times.high <= 1 || !isCounted) return this.#if(hasBranch(witnesses).value, () => rest(frame));
      return this.#if(less(literal(0), times), () => ({ kind: "repeat", times, rest: rest(frame) }));
    });
  }

  #byForm(term: Term, frame: Frame, rest: Rest): Step {
    const { expr, scope } = term;
    const { context } = this;
    const of =
      (inner: Term["expr"], later = rest): Rest =>
      (at) =>
        this.#action(part(term, inner), at, later);
    const arm = (inner: Term["expr"], index: number): Rest =>
      this.#marking(term, (arms) => arms.at(expr, index), of(inner));
    if (BRANCHING.has(expr.kind) && isSolved(frame))
      return this.#guard(
        term,
        frame,
        this.#marking(term, (arms) => arms.inside(term, context.run), rest),
      );
    switch (expr.kind) {
      case "and":
        return expr.items.reduceRight((later, item) => of(item, later), rest)(frame);
      case "or":
        return either(expr.items.map((item, index) => arm(item, index)(frame)));
      case "exists":
        return this.#exists({ expr, scope }, frame, rest);
      case "forall":
        return this.#forall({ expr, scope }, frame, rest);
      case "if":
        return this.#guard(part(term, expr.condition), frame, arm(expr.then, 0), arm(expr.else, 1));
      case "case":
        return expr.arms.reduceRight<Rest>(
          (otherwise, { guard, value }, index) =>
            (at) =>
              this.#guard(part(term, guard), at, arm(value, index), otherwise),
          expr.other === undefined ? () => FAILED : arm(expr.other, expr.arms.length),
        )(frame);
      case "box":
        return either([of(expr.action)(frame), this.#keep(part(term, expr.subscript), frame, rest)]);
      case "angle":
        return of(expr.action, (at) => this.#change(part(term, expr.subscript), at, rest))(frame);
      case "unary":
        if (expr.operator === "unchanged") return this.#keep(part(term, expr.operand), frame, rest);
        return this.#guard(term, frame, rest);
      case "binary":
        if (expr.operator === "implies") return this.#guard(part(term, expr.left), frame, of(expr.right), rest);
        return this.#binary({ expr, scope }, frame, rest);
      case "apply": {
        const f = part(term, expr.function);
        const formula = this.#isGuard(term) && !isBranchingFormula(f, context) ? undefined : formulaOf(f, context);
        if (formula === undefined) return this.#guard(term, frame, rest);
        if (!this.#isGuard(term)) throw new Unsupported("a function whose values are actions", expr.span);
        const bodyOf = () => checkedBodyAt(formula, frame.value(part(term, expr.key)), frame);
        return this.after(frame, bodyOf, (body) => this.#action(body, frame, rest));
      }
      default:
        return this.#named(term, frame, rest);
    }
  }

  #marking(fork: Term, select: (arms: Arms) => readonly number[], rest: Rest): Rest {
    const { arms } = this.options;
    if (arms === undefined || this.#isGuard(fork)) return rest;
    return (frame) => {
      this.entered.push(select(arms));
      const step = rest(frame);
      this.entered.pop();
      return step;
    };
  }

  #named(term: Term, frame: Frame, rest: Rest): Step {
    const { context, options } = this;
    const inner = unfold(term, context.run)?.term;
    if (inner === undefined) return this.#guard(term, frame, rest);
    const recursions = this.#recursions;
    if (!isRecursiveCall(term, context.run) || recursions.at(-1) === this.#path)
      return this.#action(inner, frame, rest);
    const step = recursions.push(this.#path) > options.depth ? FAILED : this.#action(inner, frame, rest);
    recursions.pop();
    return step;
  }

  #exists(term: TermOf<"exists">, frame: Frame, rest: Rest): Step {
    const { binders, body } = term.expr;
    const branch = (scopeOf: () => Term["scope"]): Step =>
      this.after(frame, scopeOf, (scope) => this.#action({ expr: body, scope }, frame, rest));
    const [binder] = binders;
    if (binders.length === 1 && binder?.set !== undefined && !this.#isGuard(term))
      return this.#choose(part(term, binder.set), frame, (value) =>
        branch(() => bind(frame.run, term.scope, binder, value)),
      );
    return this.after(
      frame,
      () => scopesOf(binders, term, frame),
      (cases) => either(cases.map(({ guard, value }) => this.#if(guard, () => branch(value)))),
    );
  }

  #forall(term: TermOf<"forall">, frame: Frame, rest: Rest): Step {
    const { binders, body } = term.expr;
    const conjunct = (guard: Node, inner: Term, at: Frame, later: Rest): Step =>
      this.#if(
        guard,
        () => this.#action(inner, at, later),
        () => later(at),
      );
    const before =
      (later: Rest, guard: Node, inner: Term): Rest =>
      (at) =>
        this.#isGuard(inner)
          ? this.#forEachOf(
              conjunct(guard, inner, at, () => END),
              at,
              later,
            )
          : conjunct(guard, inner, at, later);
    return this.after(
      frame,
      () => frame.run.map(scopesOf(binders, term, frame), (scopeOf) => ({ expr: body, scope: scopeOf() })),
      (cases) =>
        this.#unlessFailed(this.#tryEach(cases, frame), () =>
          cases.reduceRight((later, { guard, value }) => before(later, guard, value), rest)(frame),
        ),
    );
  }

  /** Under `SYMMETRY`, each conjunct of a `\A` also runs alone, as in the evaluator. */
  #tryEach(conjuncts: readonly Guarded<Term>[], frame: Frame): Attempt<Node> {
    if (this.context.run.watch === undefined) return countBranches(END);
    const { arms, ...options } = this.options;
    const apart = new Solver({ ...options, hasLoops: false }, this.context);
    const alone = ({ guard, value }: Guarded<Term>) => apart.#if(guard, () => apart.#action(value, frame, () => END));
    return countBranches(either(conjuncts.map(alone)));
  }

  #binary(term: TermOf<"binary">, frame: Frame, rest: Rest): Step {
    const { operator, left, right, span } = term.expr;
    const { run } = frame;
    if (operator === "compose") throw new Unsupported("`\\cdot`", span);
    const mayAssign = operator === "equal" || operator === "in" || operator === "subsetEq";
    const index = mayAssign ? this.#targetOf(part(term, left), this.context) : undefined;
    if (index === undefined || frame.next?.[index] !== undefined) return this.#guard(term, frame, rest);
    const assign = (value: Symbolic): Step => this.#assign(index, storable(run, value), frame, rest);
    if (operator === "equal") return this.after(frame, () => frame.value(part(term, right)), assign);
    const set = part(term, operator === "in" ? right : { kind: "unary", operator: "subsets", operand: right, span });
    return this.#choose(set, frame, assign);
  }

  /** Branches for each element of a set. */
  #choose(term: Term, frame: Frame, branch: (element: Symbolic) => Step): Step {
    const { run } = frame;
    const list = () => {
      const set = frame.unforced(term);
      return { set, members: membersOf(run, set) };
    };
    return this.after(frame, list, ({ set, members }) => {
      const mayLoop = this.options.hasLoops && (set.form === "constant" || set.form === "described");
      const picked = mayLoop ? pickOf(run, [...members.keys()]) : undefined;
      if (picked === undefined)
        return either([...members].map(([value, guard]) => this.#if(guard, () => branch(run.constant(value)))));
      const isMember = (): Node => (set.form === "constant" ? ALWAYS : contains(run, set, picked.value));
      return { kind: "pick", picked, rest: this.#test(frame, isMember, () => branch(picked.value)) };
    });
  }

  #targetOf(term: Term, context = present(primed(this.context))): number | undefined {
    const state = present(this.context.next);
    return targetOf(term, context, { state, level: Level.action, countsWitnesses: false });
  }

  #assign(index: number, value: Symbolic | undefined, frame: Frame, rest: Rest): Step {
    if (value === undefined) return FAILED;
    const next = present(frame.next);
    const known = next[index];
    if (known !== undefined) return this.#test(frame, () => equal(frame.run, known, value), rest);
    return rest(this.options.expressions.frame(frame.now, next.with(index, value), this.context));
  }

  /** `UNCHANGED term` */
  #keep(term: Term, frame: Frame, rest: Rest): Step {
    const before = (later: Rest, component: Term): Rest => {
      const index = this.#targetOf(component);
      if (index === undefined) return (at) => this.#test(at, () => at.unchanged(component), later);
      if (index < this.context.run.indices.size) return (at) => this.#assign(index, at.now[index], at, later);
      // A variable of an instance keeps the value of the expression that replaces it.
      return (at) =>
        this.after(
          at,
          () => storable(at.run, at.value(component)),
          (value) => this.#assign(index, value, at, later),
        );
    };
    return componentsOf(term, this.context).reduceRight(before, rest)(frame);
  }

  /** The subscript of `<<A>>_v`. Only the evaluator reports a variable without a value. */
  #change(term: Term, frame: Frame, rest: Rest): Step {
    const variables = this.options.isTest && !isSolved(frame) ? variablesOfSubscript(term, this.context) : [];
    if (variables.some(({ index }) => frame.next?.[index] === undefined)) return FAILED;
    return this.#test(frame, () => not(frame.unchanged(term)), rest);
  }
}

const FAILED: Step = { kind: "fail", condition: ALWAYS, rest: BLOCKED };

/** Once all variables have values, these forms are only tests. */
const BRANCHING: ReadonlySet<string> = new Set(["or", "exists", "forall", "box"]);

function isSolved({ next }: Frame): boolean {
  return !present(next).includes(undefined);
}
