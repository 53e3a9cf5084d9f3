import { catchFault } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { Cell } from "../../evaluate/context.js";
import { armsOf, type Evaluator, guardsOf, is, part, type Term, type TermOf } from "../../evaluate/index.js";
import { LOOPS } from "../../evaluate/summary.js";
import { constantCases, MAX_DEPTH } from "../terms.js";

/** The names of a quantifier with more cases count as unknown. */
const MAX_CASES = 4;

/** The most terms that are looked at for one result. Arms beyond them get no note. */
const MAX_TERMS = 50_000;

/** Follows formulas as far as constants decide them. */
export class ConstantFlow {
  #terms = 0;

  constructor(readonly evaluator: Evaluator) {}

  /** Counts one more term. Returns false if the budget is spent. */
  spend(depth: number): boolean {
    return ++this.#terms <= MAX_TERMS && depth < MAX_DEPTH;
  }

  /** False if constants rule out that the formula has this truth, or if finding that out could take long. */
  mayBe(wanted: boolean, term: Term, depth = 0): boolean {
    if (!this.spend(depth)) return false;
    const { expr } = term;
    const { evaluator } = this;
    const may = (inner: Expr, truth = wanted): boolean => this.mayBe(truth, part(term, inner), depth + 1);
    const combine = (isAll: boolean, terms: readonly Term[]): boolean =>
      terms[isAll === wanted ? "every" : "some"]((each) => this.mayBe(wanted, each, depth + 1));
    if (this.evaluator.isFixed(term))
      return this.isCheap(term) && catchFault(evaluator.truth(term), () => undefined) === wanted;
    if (is(term, "exists") || is(term, "forall")) return combine(expr.kind === "forall", this.bodiesOf(term));
    switch (expr.kind) {
      case "and":
      case "or":
        return combine(
          expr.kind === "and",
          expr.items.map((item) => part(term, item)),
        );
      case "if":
      case "case":
        return armsOf(expr).some((arm, index) => this.mayEnter(term, index, depth + 1) && may(arm));
      case "unary":
        return expr.operator !== "not" || may(expr.operand, !wanted);
      case "binary":
        if (expr.operator === (wanted ? "in" : "notIn")) return !this.#isEmpty(part(term, expr.right));
        if (expr.operator !== "implies") return true;
        return wanted ? may(expr.left, false) || may(expr.right) : may(expr.left, true) && may(expr.right);
      case "native": {
        const result = expr.args[["Assert", "Print"].indexOf(expr.name)];
        return result === undefined || may(result);
      }
      default: {
        const inner = this.evaluator.isRecursiveCall(term) ? undefined : evaluator.unfold(term);
        return inner === undefined || this.mayBe(wanted, inner, depth + 1);
      }
    }
  }

  /** False if the conditions of a fork never select this arm. */
  mayEnter(fork: Term, index: number, depth = 0): boolean {
    const guards = guardsOf(fork.expr);
    return guards.slice(0, index + 1).every((guard, at) => this.mayBe(at === index, part(fork, guard), depth));
  }

  /** Returns the cases of a quantifier over a few constants. Otherwise, returns its body with unknown names. */
  bodiesOf(term: TermOf<"exists"> | TermOf<"forall">): readonly Term[] {
    const isKnown = term.expr.binders.every(({ set }) => set !== undefined && this.isCheap(part(term, set)));
    const cases = isKnown ? constantCases(this.evaluator, term, MAX_CASES + 1) : undefined;
    return cases !== undefined && cases.length <= MAX_CASES ? cases.map((each) => each.term) : [openBodyOf(term)];
  }

  #isEmpty(set: Term): boolean {
    return this.isCheap(set) && catchFault(this.evaluator.truth(emptinessOf(set)), () => false);
  }

  /** True for a constant without loops. The search may never have evaluated it. */
  isCheap(root: Term): boolean {
    return this.evaluator.isFixed(root) && this.hasNoLoop(root);
  }

  hasNoLoop(root: Term): boolean {
    let isCheap = !this.evaluator.usesData(root);
    this.evaluator.traverse(root, (term) => {
      const { expr } = term;
      const isLarge = "operator" in expr && (expr.operator === "subsets" || expr.operator === "functionSet");
      isCheap &&= !LOOPS.has(expr.kind) && !isLarge && !this.evaluator.isRecursiveCall(term) && this.spend(0);
      return isCheap;
    });
    return isCheap;
  }
}

export function openBodyOf({ expr: { binders, body }, scope }: TermOf<"exists" | "forall" | "image">): Term {
  const names = binders.flatMap((binder) => binder.names);
  return { expr: body, scope: scope.with(names.map((name) => [name, { kind: "cell", cell: new Cell() }])) };
}

/** Returns a formula that is true if the set is empty. */
export function emptinessOf(set: Term): Term {
  const { span } = set.expr;
  const right: Expr = { kind: "set", items: [], span };
  return part(set, { kind: "binary", operator: "subsetEq", left: set.expr, right, span });
}
