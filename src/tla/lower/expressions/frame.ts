import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { lazy, literalOf } from "../../evaluate/compile.js";
import type { Context } from "../../evaluate/context.js";
import { type Evaluator, Level, type Term } from "../../evaluate/index.js";
import { componentsOf } from "../../evaluate/logic.js";
import { isLazy as staysLazy } from "../../evaluate/sets.js";
import { LOOPS } from "../../evaluate/summary.js";
import { placeOf, primed } from "../../evaluate/unfold.js";
import { UNSET } from "../../values/index.js";
import { ALWAYS, NEVER, type Node } from "../terms/index.js";
import { forced, isLazy, truthOf } from "../values/access.js";
import { equal } from "../values/equality.js";
import type { Attempt, Run } from "../values/run.js";
import { NOTHING, type Symbolic } from "../values/symbolic.js";
import { Keys, type SymbolicCell } from "./keys.js";
import { computed } from "./operators.js";
import { Recursion } from "./recursion.js";

/* Evaluates terms partially. Each file follows its namesake in evaluate/, and builds a set wherever that does. */

/**
 * A value for each variable of a `StateCells`, or undefined if it has none yet. Results are kept by the identity of
 * this, so it must never stand for cells with other variables.
 */
export type Variables = readonly (Symbolic | undefined)[];

export interface ExpressionOptions {
  /** How deep a recursion that depends on the state is unrolled. */
  readonly depth: number;
  /** `ENABLED action` in `frame.now`. */
  enabled(action: Term, frame: Frame): Node;
}

/** A result, and the least depth of recursion at which it is as good as a new one. */
type Results = Map<string, Attempt<Symbolic> & { readonly depth: number }>;

/** What all frames of one lowering share. */
export class Expressions {
  readonly context: Context;
  readonly keys: Keys;
  readonly recursion: Recursion;
  readonly #constants: Results = new Map();
  readonly #byState = new WeakMap<Variables, Results>();

  constructor(
    readonly run: Run,
    evaluator: Evaluator,
    readonly options: ExpressionOptions,
  ) {
    this.context = evaluator.plainContext();
    this.keys = new Keys(this.context.run.analysis);
    this.recursion = new Recursion(run, options.depth);
  }

  /**
   * @param next undefined under a prime
   * @param context says which variables `now` and `next` have
   */
  frame(now: Variables, next: Variables | undefined, context = this.context): Frame {
    const ofState = this.#byState.getOrInsertComputed(now, () => new Map());
    return new Frame(this, context, now, next, [this.#constants, ofState, new Map()]);
  }
}

/** Evaluates in one state or step. Failures go to `run`. */
export class Frame {
  readonly run: Run;
  /** True if some variable is known to change. It must be set before the first evaluation. */
  isChanging = false;

  /** @param results by the level of the term */
  constructor(
    readonly expressions: Expressions,
    readonly context: Context,
    readonly now: Variables,
    readonly next: Variables | undefined,
    private readonly results: readonly [Results, Results, Results],
  ) {
    this.run = expressions.run;
  }

  primed(): Frame | undefined {
    return this.next && this.expressions.frame(this.next, undefined, present(primed(this.context)));
  }

  value(term: Term): Symbolic {
    return forced(this.run, this.unforced(term));
  }

  /** The value may be a finite set that is not built. */
  lazy(term: Term): Symbolic {
    const value = this.unforced(term);
    return isLazy(this.run, value) && !staysLazy(term, this.context) ? forced(this.run, value) : value;
  }

  truth(term: Term): Node {
    return truthOf(this.run, this.unforced(term));
  }

  unchanged(term: Term): Node {
    const { run } = this;
    const after = this.primed();
    const compared = new Map<Symbolic | undefined, Symbolic>();
    const isSame = run.inTurn(componentsOf(term, this.context), (each) => {
      const [next, now] = [after?.value(each) ?? run.failed(), this.value(each)];
      compared.set(now, next);
      return equal(run, next, now);
    });
    const isOfAll = (): boolean => this.now.every((now, at) => compared.get(now) === this.next?.[at]);
    return this.isChanging && isOfAll() ? NEVER : isSame;
  }

  /** For a caller that passes the value on as its own. */
  unforced(term: Term): Symbolic {
    const { run, context } = this;
    if (run.hasFailed) return NOTHING;
    run.graph.tick();
    const simple = this.#simple(term);
    if (simple !== undefined) return simple;
    const { kind, span } = term.expr;
    try {
      if (context.run.analysis.isFixed(term)) return this.kept(term, [], () => run.computed(lazy(term, context)));
      return LOOPS.has(kind) ? this.kept(term, [], () => computed(term, this)) : computed(term, this);
    } catch (error) {
      throw error instanceof Unsupported && error.span === undefined ? new Unsupported(error.construct, span) : error;
    }
  }

  /** Computes the value of a term once, or its value at some keys. */
  kept(term: Term, at: readonly Symbolic[], compute: () => Symbolic): Symbolic {
    const { keys, recursion } = this.expressions;
    const { level } = this.context.run.analysis.facts(term);
    const results = this.results[level === Level.temporal ? Level.action : level];
    let key = keys.of(term);
    for (const value of at) key += `,${keys.ofValue(value)}`;
    let result = results.get(key);
    if (result === undefined || result.depth > recursion.depth) {
      const { cuts, depth } = recursion;
      const { value, failure } = this.run.attempt(compute);
      result = { value, failure, depth: cuts === recursion.cuts ? -1 : depth };
      results.set(key, result);
    } else if (result.depth >= 0) recursion.cuts += 1;
    this.run.fail(result.failure);
    return result.value;
  }

  /** Returns the value of a literal, a variable or a bound name, or of a sure entry of one. */
  #simple(term: Term): Symbolic | undefined {
    const { expr, scope } = term;
    if (expr.kind === "apply") return this.#entry({ expr: expr.function, scope }, { expr: expr.key, scope });
    if (expr.kind !== "call") {
      const literal = literalOf(term, this.context);
      return literal === UNSET ? undefined : this.run.constant(literal);
    }
    if (expr.target.kind === "parameter") {
      const binding = scope.get(expr.target);
      if (binding.kind === "term") return this.#simple(binding.term);
      return binding.kind === "cell" ? (binding.cell as SymbolicCell).symbolic : this.run.constant(binding.value);
    }
    const place = placeOf(term, this.context);
    return place && (this.now[place.index] ?? this.run.failed());
  }

  #entry(head: Term, index: Term): Symbolic | undefined {
    const f = this.#simple(head);
    const entries = f?.form === "function" ? f.entries : f?.form === "constant" ? f.table?.entries : undefined;
    const key = entries && this.#simple(index);
    const entry = key?.form === "constant" ? entries?.get(key.value) : undefined;
    return entry?.guard === ALWAYS ? entry.value : undefined;
  }
}
