import { present } from "../../core/base/present.js";
import { NOW_SLOT, ticksOf } from "../../core/language/lower/time/lower.js";
import type { Builder } from "../../core/model/build/terms.js";
import {
  type Channel,
  componentsOf,
  type Expr,
  type Statement,
  type Type,
  type Variable,
} from "../../core/model/ir.js";
import { INT, WILDCARD } from "../../core/model/terms.js";

/*
 * A message of a channel with `delay` is stored with its countdown. Expressions of the spec see it without that.
 * In a proof, it has the instant at which it is overdue instead, so that no tick changes a mailbox.
 */

export function isOverdue(pair: Expr, t: Builder): Expr {
  const due = t.field(pair, 1);
  return t.model.proof ? t.atMost(due, t.place({ slot: NOW_SLOT, path: [] })) : t.equal(due, t.number(0));
}

export function writtenMessageOf({ message, delay }: Channel): Type {
  return delay ? present(componentsOf(message)[0]) : message;
}

export class Countdowns {
  readonly channels: readonly Channel[];
  /** The stored mailboxes behind each expression that strips them. */
  readonly #stored = new Map<Expr, Expr>();

  /** `isHidden`: descriptions leave the countdowns out. */
  constructor(
    readonly t: Builder,
    { isHidden }: { readonly isHidden: boolean },
  ) {
    this.channels = t.model.channels.map((channel) => {
      const { slot, message, delay } = channel;
      if (delay === undefined) return channel;
      const items = [message, t.model.proof ? INT : ({ kind: "range", low: 0, high: delay.ticks } as const)];
      const pair: Type = { kind: "tuple", items, ...(isHidden && { isShownAsFirst: true }) };
      const withPairs = (type: Type): Type =>
        type.kind === "function" ? { ...type, value: withPairs(type.value) } : ({ ...type, of: pair } as Type);
      const variable: Variable = present(t.variables[slot]);
      t.variables[slot] = { ...variable, type: withPairs(variable.type) };
      return { ...channel, message: pair };
    });
  }

  inStatement(statement: Statement): Statement {
    const { t } = this;
    if (!("channel" in statement)) return statement;
    const { delay, message } = present(this.channels[statement.channel]);
    if (!delay) return statement;
    if (statement.kind === "receive")
      return { ...statement, pattern: { kind: "tuple", items: [statement.pattern, WILDCARD] } };
    const due = t.model.proof ? t.plus(t.place({ slot: NOW_SLOT, path: [] }), ticksOf(delay, t)) : ticksOf(delay, t);
    return { ...statement, message: t.node("tuple", message, { items: [statement.message, due] }) };
  }

  /** The parts of the expression are already rewritten. The common reads need no order, so symmetry can stay. */
  inExpr(expr: Expr): Expr {
    const { t } = this;
    if (expr.kind === "variable" && this.channels.some(({ slot, delay }) => delay && slot === expr.slot))
      return this.#stripped(t.place({ slot: expr.slot, path: [] }), expr.type);
    const [first, other] = expr.kind === "equal" ? [expr.left, expr.right] : [];
    const whole = expr.kind === "apply" ? expr.target : expr.kind === "builtin" ? expr.arguments[0] : first;
    const stored = whole && this.#stored.get(whole);
    if (stored === undefined) return expr;
    if (expr.kind === "apply") return this.#stripped(t.apply(stored, expr.key), expr.type);
    if (expr.kind === "equal" && other?.kind === "seq" && other.elements.length === 0)
      return { ...expr, left: t.len(stored), right: t.number(0) };
    if (expr.kind !== "builtin" || stored.type.kind !== "seq") return expr;
    if (expr.name === "len" || expr.name === "domain") return { ...expr, arguments: [stored] };
    if (expr.name !== "range" || componentsOf(stored.type.of)[0]?.kind === "option") return expr;
    return t.map(t.builtin("range", { kind: "set", of: stored.type.of }, stored), (pair) => t.field(pair, 0));
  }

  #stripped(stored: Expr, type: Type): Expr {
    const { t } = this;
    const [binder, key] = t.each(type.kind === "function" ? t.allKeys(type) : t.set(INT));
    const stripped =
      type.kind === "function"
        ? t.node("function", type, { binders: [binder], body: this.#stripped(t.apply(stored, key), type.value) })
        : t.fold(t.positions(stored), t.node("seq", type, { elements: [] }), (earlier, index) =>
            t.builtin("append", type, earlier, t.field(t.element(t.renamed(stored), index), 0)),
          );
    this.#stored.set(stripped, stored);
    return stripped;
  }
}
