import { present } from "../../../core/base/present.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { ALL_INTS, componentsOf, isUnboundedInt } from "../../../core/contracts/types.js";
import type { Binder, Binding, Block, Expr, Model, Statement, Type } from "../../../core/model/ir.js";
import { memberBinders } from "../../../core/model/steps.js";
import { allParts, bindingsOf, blocksOf, childrenOf, namesOfBinders, statementsIn } from "../../../core/model/visit.js";

/*
 * Finds the variables that need no bound in a rung, because no step stores a sum in them. With `count += 1`,
 * `seen := count` and `seen := 24`, a bound on `count` leaves `seen` finitely many values. See
 * docs/internals/ladder.md.
 */

/** A value is one of finitely many, has parts of variables that can grow, or is computed from such parts. */
const [FINITE, COPY, SUM] = [0, 1, 2];

/** Returns the slots that have finitely many numbers if all other written variables have. */
export function listCopies(model: Model): readonly number[] {
  const flow = new Flow(model);
  for (let known = -1; known < flow.sums.size;) {
    known = flow.sums.size;
    // A tick changes only ages and countdowns, which have bounds of their own.
    for (const { parameters, body, isTick } of model.actions) if (!isTick) flow.addStep(parameters, body);
    for (const process of model.processes)
      for (const { body } of process.labels) flow.addStep(memberBinders(process), body);
  }
  return [...model.variables.keys()].filter((slot) => !flow.sums.has(slot));
}

class Flow {
  /** The slots in which a step can store a sum. */
  readonly sums = new Set<number>();
  readonly #names = new Map<number, number>();
  readonly #calls = new Map<string, number>();
  /** The slots in which the current step can replace a value of its own. No bound sees that value. */
  #replaced = new Set<number>();

  constructor(readonly model: Model) {}

  addStep(parameters: readonly Binder[], body: Block): void {
    this.#replaced = new Set();
    this.#calls.clear();
    this.#follow(body, new Set());
    this.#bindAll(parameters);
    for (const statement of statementsIn(body)) this.#add(statement);
  }

  /** Fills `#replaced`. Adds the places that a branch may write: a slot, and then its fields. */
  #follow(block: Block, written: Set<string>): Set<string> {
    for (const statement of block) {
      if (statement.kind === "for") this.#follow(statement.body, written);
      const ends = blocksOf(statement).map((each) => this.#follow(each, new Set(written)));
      for (const place of ends.flatMap((each) => [...each])) written.add(place);
      if (statement.kind !== "assign" && statement.kind !== "send" && statement.kind !== "receive") continue;
      const slot = statement.kind === "assign" ? statement.slot : this.#slotOf(statement.channel);
      const path = statement.kind === "assign" ? statement.path : [];
      const place = `${slot}.${path.map((each) => (each.kind === "field" ? `${each.field}.` : "")).join("")}`;
      const overlaps = (other: string): boolean => other.startsWith(place) || place.startsWith(other);
      if (statement.kind !== "send" && [...written].some(overlaps)) this.#replaced.add(slot);
      if (statement.kind !== "receive") written.add(place);
    }
    return written;
  }

  #add(statement: Statement): void {
    switch (statement.kind) {
      case "assign": {
        const keys = statement.path.flatMap((each) => (each.kind === "key" ? each.key : []));
        if (this.#ofAll([statement.value, ...keys]) === SUM) this.sums.add(statement.slot);
        break;
      }
      case "send":
        if (this.#of(statement.message) === SUM) this.sums.add(this.#slotOf(statement.channel));
        break;
      case "receive":
        this.#bind(bindingsOf(statement.pattern), this.#ofSlot(this.#slotOf(statement.channel)));
        break;
      case "let":
        this.#bind(bindingsOf(statement.pattern), this.#of(statement.value));
        break;
      case "match":
        for (const { pattern } of statement.arms) this.#bind(bindingsOf(pattern), this.#of(statement.subject));
        break;
      case "pick":
      case "for":
        this.#bindAll(statement.binders);
    }
  }

  #slotOf(channel: number): number {
    return present(this.model.channels[channel]).slot;
  }

  #bind(bindings: readonly Binding[], level: number): void {
    for (const { number } of bindings) this.#names.set(number, level);
  }

  #bindAll(binders: readonly Binder[]): void {
    for (const binder of binders) this.#bind(namesOfBinders([binder]), this.#of(binder.set));
  }

  #ofSlot(slot: number): number {
    const variable = present(this.model.variables[slot]);
    if (!mayGrow(variable.type)) return FINITE;
    return this.sums.has(slot) && (isInternal(variable) || this.#replaced.has(slot)) ? SUM : COPY;
  }

  #ofAll(exprs: readonly Expr[]): number {
    return exprs.reduce((level, each) => Math.max(level, this.#of(each)), FINITE);
  }

  #computedFrom(exprs: readonly Expr[]): number {
    return this.#ofAll(exprs) === FINITE ? FINITE : SUM;
  }

  #of(expr: Expr): number {
    if (expr.type.kind === "bool" || (expr.kind === "check" && !mayGrow(expr.type))) return FINITE;
    if ("binders" in expr) this.#bindAll(expr.binders);
    switch (expr.kind) {
      case "variable":
        return this.#ofSlot(expr.slot);
      case "binding":
        return this.#names.get(expr.binding.number) ?? FINITE;
      case "arithmetic":
        return this.#computedFrom(expr.operator === "mod" ? [expr.right] : [expr.left, expr.right]);
      case "builtin": {
        const [first] = expr.arguments;
        if (expr.name === "slice") return this.#of(present(first));
        const hasPositions = expr.name === "domain" && first?.type.kind === "seq";
        const isCount = hasPositions || ["size", "len", "sum"].includes(expr.name);
        return isCount ? this.#computedFrom(expr.arguments) : this.#ofAll(expr.arguments);
      }
      case "apply":
      case "element":
        return this.#of(expr.target);
      case "let":
        this.#bind(bindingsOf(expr.pattern), this.#of(expr.value));
        return this.#of(expr.body);
      case "match":
        for (const { pattern } of expr.arms) this.#bind(bindingsOf(pattern), this.#of(expr.subject));
        return this.#ofAll(expr.arms.map(({ body }) => body));
      case "call": {
        const { parameters, body, result } = present(this.model.definitions[expr.definition]);
        if (result !== undefined) return this.#ofLoop(expr);
        const levels = expr.arguments.map((each) => this.#of(each));
        for (const [at, each] of parameters.entries()) this.#bind([each], present(levels[at]));
        return this.#calls.getOrInsertComputed(`${expr.definition} ${levels}`, () => this.#of(body));
      }
      case "fold":
      case "recursiveCall":
        return this.#ofLoop(expr);
      default:
        return this.#ofAll(childrenOf(expr));
    }
  }

  /** A loop can count up to anything that it reads, also in a condition. */
  #ofLoop(loop: Expr): number {
    const parts = allParts(loop, this.model.definitions);
    return this.#computedFrom(parts.filter(({ kind }) => kind === "variable" || kind === "binding"));
  }
}

function mayGrow(type: Type): boolean {
  if (type.kind === "range" && type.high === ALL_INTS.high) return true;
  return isUnboundedInt(type) || (type.kind === "seq" && type.max === undefined) || componentsOf(type).some(mayGrow);
}
