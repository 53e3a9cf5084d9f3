import { present } from "../../core/base/present.js";
import { type Cells, keysOf, type Place, placeOf, withKeys } from "../../core/model/analysis/cells.js";
import { readsState } from "../../core/model/analysis/levels.js";
import { readsOf } from "../../core/model/analysis/live-locals.js";
import { type Builder, blockOf } from "../../core/model/build/terms.js";
import type { Block, Expr, ExprNode, Statement } from "../../core/model/ir.js";
import { childrenOf, withChildren } from "../../core/model/visit.js";
import { type Accesses, repeatedPartsOf } from "./accesses.js";
import type { Replay } from "./replay.js";
import { addSighting, asLost } from "./sightings.js";
import { type Reader, splitLoop } from "./split-loops.js";
import type { ProcessStore } from "./store.js";
import { storedTypeOf } from "./temporaries.js";

/** Turns the reads of one step's expressions into statements, in the order of evaluation. */
export class ExpressionSplitter implements Reader {
  readonly t: Builder;
  readonly #cells: Cells;
  readonly #held = new Map<Expr, Expr>();
  #isInWait = false;

  /** @param assigned the slots that the step assigns */
  constructor(
    readonly replay: Replay,
    readonly accesses: Accesses,
    readonly store: ProcessStore,
    readonly assigned: ReadonlySet<number>,
  ) {
    this.t = replay.t;
    this.#cells = accesses.cells;
  }

  /** True if the expression has the same value in each replay, without the log. */
  isStable(expr: Expr): boolean {
    const place = placeOf(expr);
    if (place !== undefined) return this.#isStablePlace(place) && keysOf(place).every((key) => this.isStable(key));
    const isStable = expr.kind === "call" ? !this.#readsState(expr) : expr.kind !== "at" && expr.kind !== "enabled";
    return isStable && childrenOf(expr).every((child) => this.isStable(child));
  }

  #isStablePlace(place: Place): boolean {
    const { process } = this.accesses;
    if (this.#cells.isReplayed(place, process)) return true;
    return this.#cells.isLocal(place, process) && !this.assigned.has(place.slot);
  }

  #readsState(call: ExprNode<"call">): boolean {
    return readsState({ ...call, arguments: [] }, this.t);
  }

  value(expr: Expr, out: Statement[]): Expr {
    if (this.isStable(expr)) return expr;
    return this.#held.get(expr) ?? this.t.at(expr.span, () => this.#split(expr, out));
  }

  /** Evaluates the condition of a `when`, or the set of a `pick`. */
  awaited(expr: Expr, out: Statement[]): Expr {
    this.#isInWait = true;
    const value = this.value(expr, out);
    this.#isInWait = false;
    return value;
  }

  holding<T>(values: Expr, out: Statement[], use: (held: Expr) => T): T {
    const known = this.#held.get(values);
    if (known !== undefined) return use(known);
    const hold = (): T => this.holdingAs(values, this.value(values, out), out, use);
    const source = sourceOf(values);
    return source === undefined || this.isStable(source) ? hold() : this.holding(source, out, hold);
  }

  /** Like `holding`, for an expression that is evaluated already. */
  holdingAs<T>(written: Expr, value: Expr, out: Statement[], use: (held: Expr) => T): T {
    const held = this.t.bind(this.t.check(value, storedTypeOf(written, this.t)), out);
    this.#held.set(written, held);
    const result = use(held);
    this.#held.delete(written);
    return result;
  }

  /** Evaluates the keys of a place, from left to right. */
  located(place: Place, out: Statement[]): Place {
    const fix = (key: Expr): Expr => (key.kind === "binding" ? key : this.t.bind(this.value(key, out), out));
    return withKeys(place, fix);
  }

  #split(expr: Expr, out: Statement[]): Expr {
    const { t } = this;
    if (expr.kind === "element" && this.#held.has(expr.target)) return this.#operands(expr, out);
    if (!this.#cells.readsCell(expr)) {
      const ghosts = [...readsOf([expr], t.model)].filter((slot) => this.#cells.isGhost(slot));
      return this.replay.remember([], t.check(expr, storedTypeOf(expr, t)), out, ghosts[0], asLost(ghosts));
    }
    const written = placeOf(expr);
    if (written !== undefined) {
      const place = this.located(written, out);
      const cell = withSpansOf(expr, t.place(place));
      if (!this.#cells.isCell(place.slot)) return this.value(cell, out);
      const value = this.#cells.hasParts(place) ? this.value(this.#byParts(cell), out) : this.#read(place, cell, out);
      if (this.#cells.shared.has(place.slot)) addSighting({ kind: "read", ...place, value }, out);
      return value;
    }
    if ("binder" in expr || "binders" in expr) {
      const isRepeated = !repeatedPartsOf(expr).every((part) => this.isStable(part));
      return isRepeated ? splitLoop(expr, this, out) : this.#operands(expr, out);
    }
    switch (expr.kind) {
      case "and":
        return this.#conditional(expr, [expr.left, expr.right, t.truth(false)], out);
      case "or":
        return this.#conditional(expr, [expr.left, t.truth(true), expr.right], out);
      case "implies":
        return this.#conditional(expr, [expr.left, expr.right, t.truth(true)], out);
      case "if":
        return this.#conditional(expr, [expr.condition, expr.then, expr.else], out);
      case "match":
        return this.#match(expr, out);
      case "let":
        out.push(t.bindPattern(expr.pattern, this.value(expr.value, out)));
        return t.bind(this.value(expr.body, out), out);
      case "call":
        // The second `value` logs what the body reads of ghosts.
        if (!this.#cells.readsCell({ ...expr, arguments: [] })) return this.value(this.#operands(expr, out), out);
        return this.value(t.inlined(expr), out);
      case "record":
        return this.#record(expr, out);
      case "builtin":
        if (expr.name !== "slice") return this.#operands(expr, out);
        return this.holding(present(expr.arguments[0]), out, () => this.#operands(expr, out));
      default:
        return this.#operands(expr, out);
    }
  }

  #operands(expr: Expr, out: Statement[]): Expr {
    return withChildren(expr, (child) => this.value(child, out));
  }

  /** The fields of a literal are read as they are written, not in the order of its type. */
  #record(expr: ExprNode<"record">, out: Statement[]): Expr {
    const written = expr.fields.toSorted((one, other) => one.span.start - other.span.start);
    const values = new Map(written.map((field) => [field, this.value(field, out)]));
    return withChildren(expr, (field) => present(values.get(field)));
  }

  #byParts(whole: Expr): Expr {
    const { t } = this;
    const { type } = whole;
    if (type.kind === "record")
      return t.node("record", type, { fields: type.fields.map((_, at) => t.field(whole, at)) });
    const [binder, key] = t.each(t.allKeys(type));
    return t.node("function", type, { binders: [binder], body: t.apply(whole, key) });
  }

  #read(place: Place, cell: Expr, out: Statement[]): Expr {
    const { t, replay } = this;
    const seen = (): Expr => ({ ...this.store.see(cell), type: cell.type, span: cell.span });
    if (this.#cells.isOwn(place, this.accesses.process)) return replay.remember([], seen(), out, place.slot);
    const { pattern, value } = t.name(cell.type);
    const read = t.bindPattern(pattern, seen());
    const access = [...replay.beforeRead(this.#isInWait), read, replay.milestone("kept")];
    const isOwn = this.#isOwnAtRunTime(place);
    if (isOwn === undefined) return replay.remember(access, value, out, place.slot);
    return replay.remember([t.branch(isOwn, [], access)], seen(), out, place.slot);
  }

  #isOwnAtRunTime({ slot, path: [first] }: Place): Expr | undefined {
    const { process } = this.accesses;
    const { parameter } = present(this.#cells.model.processes[process]);
    if (this.#cells.singleWriterOf(slot) !== process || first?.kind !== "key") return undefined;
    return parameter && this.t.equal(first.key, this.t.use(parameter));
  }

  #conditional(expr: Expr, [test, then, otherwise]: readonly [Expr, Expr, Expr], out: Statement[]): Expr {
    if (this.isStable(then) && this.isStable(otherwise)) return this.#operands(expr, out);
    const condition = this.value(test, out);
    return this.#fork(expr, out, (arm) => this.t.branch(condition, arm(then), arm(otherwise)));
  }

  #match(expr: ExprNode<"match">, out: Statement[]): Expr {
    const subject = this.value(expr.subject, out);
    if (expr.arms.every(({ body }) => this.isStable(body))) return { ...expr, subject };
    return this.#fork(expr, out, (arm) => {
      const arms = expr.arms.map(({ pattern, body }) => ({ pattern, body: arm(body) }));
      return this.t.statement("match", { subject, arms });
    });
  }

  /** Evaluates an expression by a statement whose arms each assign its value. */
  #fork(expr: Expr, out: Statement[], write: (arm: (value: Expr) => Block) => Statement): Expr {
    const result = this.replay.temporaries.take(storedTypeOf(expr, this.t));
    out.push(write((value) => blockOf((arm) => arm.push(result.put(this.value(value, arm))))));
    return this.t.bind(result.get(), out);
  }
}

/** Gives each part of a path the span of the written one, which an error quotes. */
function withSpansOf(written: Expr, built: Expr): Expr {
  const { span } = written;
  if (written.kind === "require") return withSpansOf(written.operand, built);
  if (built.kind === "require") return { ...built, span, operand: withSpansOf(written, built.operand) };
  if (!("target" in built && "target" in written)) return { ...built, span };
  return { ...built, span, target: withSpansOf(written.target, built.target) };
}

/** Returns the set from which a binder selects, or the sequence over whose positions it ranges. */
function sourceOf(set: Expr): Expr | undefined {
  if (set.kind === "filter") return set.binder.set;
  const isDomain = set.kind === "builtin" && set.name === "domain";
  return isDomain ? set.arguments.find(({ type }) => type.kind === "seq") : undefined;
}
