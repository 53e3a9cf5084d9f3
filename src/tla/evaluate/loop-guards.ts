import { isSwitchedOff } from "../../base/shortcuts.js";
import { truth } from "./compile.js";
import { type Cell, type Context, deferred, type Step } from "./context.js";
import { is, part, type Term } from "./scope.js";
import type { Level } from "./summary.js";
import { resolve } from "./unfold.js";

/*
 * A spec that follows a log has actions like `\E i \in 1..Len(log) : IsEvent("Send") /\ …`, and keeps no results. If
 * the first guard uses no bound name and is false, all cases end like the first, so the others are skipped. The first
 * case runs and the sets are enumerated, which keeps the errors. The log of etcd takes 26 s, and 75 s without.
 */

/** Bounds the descent through a configuration that defines a constant in terms of itself. */
const MAX_DEPTH = 8;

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
    const guard = this.#firstGuardOf(body, bound, 0);
    if (guard === undefined) return code;
    const test = deferred(() => truth(guard, this.context));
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

  #firstGuardOf(term: Term, bound: readonly Cell[], depth: number): Term | undefined {
    const { analysis } = this.context.run;
    const used = new Set<Cell>();
    analysis.addFree(term, new Set(), used);
    const isGuard = analysis.facts(term).level < this.level && !analysis.hasEffect(term);
    if (isGuard && !bound.some((cell) => used.has(cell))) return term;
    const inner = resolve(term, this.context);
    const first = is(inner, "and") && depth < MAX_DEPTH ? inner.expr.items[0] : undefined;
    return first && this.#firstGuardOf(part(inner, first), bound, depth + 1);
  }
}
