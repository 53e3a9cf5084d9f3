import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { truth } from "./compile.js";
import { type Cell, type Context, deferred, type Step, type Test } from "./context.js";
import { expand } from "./names.js";
import { is, part, type Term } from "./scope.js";
import type { Level } from "./summary.js";
import { isRecursiveCall, placeOf } from "./unfold.js";

/*
 * A spec that follows a log has actions like `\E i \in 1..Len(log) : IsEvent("Send") /\ …`, and keeps no results. If
 * the first guard uses no bound name and is false, all cases end like the first, so the others are skipped. The first
 * case runs and the sets are enumerated, which keeps the errors. The log of etcd takes 26 s, and 75 s without.
 */

/** Bounds the descent through a configuration that defines a constant in terms of itself. */
const MAX_DEPTH = 32;

const NO_GUARD: Test = () => true;

export class LoopGuard {
  #cases = 0;
  #isOpen = true;

  /** @param level the least level of a conjunct that is no guard */
  private constructor(
    readonly context: Context,
    readonly level: Level,
  ) {}

  static of(context: Context, level: Level): LoopGuard | undefined {
    const { run, memo } = context;
    const isOnLog = run.spec.input.data?.files.length && memo === undefined && run.watch === undefined;
    return isOnLog && !isSwitchedOff("loop-guards") ? new LoopGuard(context, level) : undefined;
  }

  /** Wraps the code of one case. `bound` holds the names of the quantifier. */
  eachCase(code: Step, body: Term, bound: readonly Cell[]): Step {
    const test = deferred(() => this.#firstGuardOf(body, this.context, bound));
    return () => {
      if (++this.#cases === 2) this.#isOpen = test();
      return !this.#isOpen || code();
    };
  }

  /** Wraps the whole loop. Below a `\A`, one of its cases can enter it again. */
  whole(loop: Step): Step {
    return () => {
      const outer = this.#cases;
      this.#cases = 0;
      try {
        return loop();
      } finally {
        this.#cases = outer;
        this.#isOpen = true;
      }
    };
  }

  /** Expands names as the action does, so that an argument or a `LET` definition is evaluated at most once. */
  #firstGuardOf(term: Term, context: Context, bound: readonly Cell[]): Test {
    const { analysis } = context.run;
    const used = analysis.cellsOf([term]);
    const isGuard = analysis.facts(term).level < this.level && !analysis.hasEffect(term);
    if (isGuard && !bound.some((cell) => used.has(cell))) return truth(term, context);
    const first = is(term, "and") ? term.expr.items[0] : undefined;
    if (first !== undefined) return this.#firstGuardOf(part(term, first), context, bound);
    const isTooDeep = context.depth - this.context.depth >= MAX_DEPTH;
    if (isTooDeep || placeOf(term, context) || isRecursiveCall(term, context.run)) return NO_GUARD;
    return expand(term, context, (inner, own) => this.#firstGuardOf(inner, own, bound), this.level) ?? NO_GUARD;
  }
}
