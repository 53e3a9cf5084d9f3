import { addArms, wordsFor } from "../../core/contracts/arms.js";
import type { Expr, Spec } from "../core.js";
import { armsOf, reachedBy } from "../expressions.js";
import { traverse } from "./children.js";
import type { Runtime, Step } from "./context.js";
import type { Term } from "./scope.js";
import { Level } from "./summary.js";

/** Numbers the arms of a spec, and notes those that the evaluator takes: see core/contracts/arms.ts. */
export class Arms {
  /** All forks that `Next` can reach, also those that are no actions. */
  readonly forks: readonly Expr[];
  taken: Uint32Array;
  /** Grows whenever `taken` may have changed. */
  changes = 0;
  /** The number of successors that were computed. A memoised one has passed its arms before. */
  successors = 0;
  /** The number of the first arm of each fork. The copies that `--reduce` makes of a fork have its key. */
  readonly #firsts = new Map<string, number>();
  readonly #isStatement = new Map<Expr, boolean>();

  constructor(private readonly spec: Spec) {
    this.forks = reachedBy([spec.specification, spec.next]).filter((expr) => armsOf(expr).length > 0);
    let count = 0;
    for (const expr of this.forks) {
      if (this.#firsts.has(keyOf(expr))) continue;
      this.#firsts.set(keyOf(expr), count);
      count += armsOf(expr).length;
    }
    this.taken = new Uint32Array(wordsFor(count));
  }

  /** Adds bits that stand for no fork, in words of their own, and returns the first. No code may have run yet. */
  reserve(count: number): number {
    const { length } = this.taken;
    this.taken = new Uint32Array(length + wordsFor(count));
    return 32 * length;
  }

  take(arms: readonly number[]): void {
    addArms(this.taken, arms);
    this.changes += 1;
  }

  /** Returns the number of an arm, if it has one. */
  at(fork: Expr, index: number): readonly number[] {
    const first = this.#firsts.get(keyOf(fork));
    return first === undefined ? [] : [first + index];
  }

  /** True for PlusCal statements with an `if` outside any choice. Its arms count even if they assign nothing. */
  hasIfStatement(expr: Expr): boolean {
    const { source } = this.spec;
    if (expr.kind === "and") return expr.items.some((item) => this.hasIfStatement(item));
    if (expr.kind === "let") return this.hasIfStatement(expr.body);
    if (expr.kind !== "if") return false;
    return this.#isStatement.getOrInsertComputed(expr, () =>
      /^(if|elsif)\b/.test(source.slice(source.origin(expr.span))),
    );
  }

  /** Returns all arms in an action. If it is only tested, because all variables have values, they count together. */
  inside(action: Term, run: Runtime): readonly number[] {
    const found: number[] = [];
    traverse(action, run, (term) => {
      if (run.analysis.facts(term).level < Level.action && !this.hasIfStatement(term.expr)) return false;
      for (const index of armsOf(term.expr).keys()) found.push(...this.at(term.expr, index));
      return true;
    });
    return found;
  }

  /** Returns code that takes the arms once `code` finds a successor. */
  marking(arms: readonly number[], code: Step): Step {
    if (arms.length === 0) return code;
    let isTaken = false;
    return () => {
      if (isTaken) return code();
      const before = this.successors;
      try {
        return code();
      } finally {
        // Also after an exception: a site inside may have kept the successor.
        if (this.successors !== before) {
          isTaken = true;
          this.take(arms);
        }
      }
    };
  }
}

function keyOf(fork: Expr): string {
  return `${fork.span.start} ${fork.span.end} ${armsOf(fork).length}`;
}
