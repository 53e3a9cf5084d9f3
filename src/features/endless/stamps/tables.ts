import type { StampFamily } from "../../../core/language/model.js";
import type { Builder, Callable } from "../../../core/model/build/terms.js";
import type { Expr, Type } from "../../../core/model/ir.js";
import { INT, setOf } from "../../../core/model/terms.js";

/** Stands for each gap of `cap` or more. A step moves it by at most `cap`, so it can be recognised afterwards. */
export const WIDE = 1000;

export const STAMPS = setOf(INT);
/** The anchor, and then the new number of each stamp above it, in ascending order. */
export const TABLE: Type = { kind: "seq", of: INT, max: undefined };
/** The choices of all gaps and owners multiply. A step with more outcomes than this is an error of the variant. */
const OUTCOMES: Type = { kind: "range", low: 0, high: 256 };
/** Each such definition is compiled once for all steps, and keeps its results. */
export const SHARED = { isOfMonitor: true } as const;

/** Writes the expressions that give new numbers to a set of stamps. */
export class Tables {
  /** From the stamps, returns the set of all tables. There are several only if a wide gap has shrunk. */
  readonly of: Callable;
  /** From the stamps, returns true if a table changes one of them. */
  readonly mayMove: Callable;

  constructor(
    readonly t: Builder,
    readonly family: StampFamily,
    /** True to renumber the small numbers too. That lifts the initial ones of a floating family. */
    readonly isLifting: boolean,
  ) {
    this.of = t.define([STAMPS], (stamps) => this.#tablesFor(stamps), SHARED);
    const mayMove: Callable = (stamps) =>
      t.quantify("exists", this.of(stamps), (table) =>
        t.quantify("exists", stamps, (old) => t.not(t.equal(old, this.lookUp(old, stamps, table)))),
      );
    this.mayMove = t.define([STAMPS], mayMove, SHARED);
  }

  isStamp(number: Expr): Expr {
    return this.isLifting ? this.t.truth(true) : this.t.less(this.t.number(this.family.anchor), number);
  }

  lookUp(old: Expr, stamps: Expr, table: Expr): Expr {
    const { t } = this;
    const index = t.plus(t.size(t.filter(stamps, (each) => t.atMost(each, old))), t.number(1));
    return t.if(this.isStamp(old), t.node("element", INT, { target: table, index }), old);
  }

  #tablesFor(stamps: Expr): Expr {
    const { t } = this;
    const anchor = t.number(this.family.anchor);
    const first = t.check(t.set(TABLE, t.node("seq", TABLE, { elements: [anchor] })), setOf(TABLE));
    return t.fold(stamps, first, (tables, stamp) => {
      const lower = t.filter(stamps, (each) => t.less(each, stamp));
      const floor = this.family.isFloating ? this.#minus(t.builtin("min", INT, stamps), t.number(WIDE)) : anchor;
      const below = t.join("union", t.set(INT, floor), lower);
      return t.let(this.#minus(stamp, t.builtin("max", INT, below)), (gap) => {
        const [eachTable, table] = t.each(tables);
        const [eachGap, chosen] = t.each(this.#meaningsOf(gap));
        const width = t.if(t.less(chosen, t.number(this.family.cap)), chosen, t.number(WIDE));
        const longer = t.builtin("append", TABLE, table, t.check(t.plus(t.builtin("last", INT, table), width), INT));
        return withFewOutcomes(t.collect([eachTable, eachGap], longer), t);
      });
    });
  }

  /** Returns the real gaps for which a gap can stand after a step. `cap` means that or more. */
  #meaningsOf(gap: Expr): Expr {
    const { t } = this;
    const { cap, mayMerge } = this.family;
    const surplus = t.number(WIDE - cap);
    const most = t.builtin("least", INT, gap, t.number(cap));
    const narrowest = t.number(WIDE - cap + (mayMerge ? 0 : 1));
    const hasShrunk = t.join("and", t.atMost(narrowest, gap), t.less(gap, t.number(WIDE)));
    return t.interval(t.if(hasShrunk, this.#minus(gap, surplus), most), most);
  }

  #minus(left: Expr, right: Expr): Expr {
    return this.t.node("arithmetic", INT, { operator: "-", left, right });
  }
}

export function withFewOutcomes(outcomes: Expr, t: Builder): Expr {
  return t.let(outcomes, (all) => t.let(t.check(t.size(all), OUTCOMES), () => all));
}
