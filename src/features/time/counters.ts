import { present } from "../../core/base/present.js";
import { resultOrFault } from "../../core/contracts/transition-system.js";
import { evaluate } from "../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import { atLeast } from "../../core/language/lower/time/instants.js";
import { NOW_SLOT, ticksOf } from "../../core/language/lower/time/lower.js";
import { readsState } from "../../core/model/analysis/levels.js";
import { readsOf } from "../../core/model/analysis/live-locals.js";
import type { Builder, Callable } from "../../core/model/build/terms.js";
import { withoutCrash } from "../../core/model/crashes.js";
import {
  type Binder,
  type Block,
  type Deadline,
  type Expr,
  mapComponents,
  type Statement,
  type Stepper,
  type Type,
} from "../../core/model/ir.js";
import { memberBinders } from "../../core/model/steps.js";
import { combineBounds } from "../../core/model/symbolic-bounds.js";
import { BOOL, INT, patternOf, setOf } from "../../core/model/terms.js";
import { hasType } from "../../core/model/values/domain.js";
import { namesOfBinders } from "../../core/model/visit.js";
import { type Guards, isFalse } from "./guards.js";

/*
 * Each bounded instance of an action or a process counts the ticks since it was last disabled or took a step. The
 * count is `none` in place of 0, and in each state in which the instance is disabled.
 */

/** An action, or a process with its labels. */
export class Actor {
  readonly binders: readonly Binder[];
  readonly steps: readonly { readonly body: Block; readonly within?: Deadline; readonly label?: number }[];

  constructor(
    readonly stepper: Exclude<Stepper, { kind: "lose" }>,
    readonly t: Builder,
  ) {
    if (stepper.kind === "action") {
      const action = present(t.model.actions[stepper.action]);
      [this.binders, this.steps] = [action.parameters, [action]];
    } else {
      const process = present(t.model.processes[stepper.process]);
      const steps = process.labels.map((each, label) => ({ ...each, label, body: withoutCrash(each.body) }));
      [this.binders, this.steps] = [memberBinders(process), steps.slice(0, -1)];
    }
  }

  is(kind: "action" | "process", index: number): boolean {
    return Object.entries(this.stepper).some(([key, at]) => key === kind && at === index);
  }

  /** Returns the running instance as one value; undefined if there is only one. */
  key(): Expr | undefined {
    const names = namesOfBinders(this.binders).map((name) => this.t.use(name));
    return names.length > 1 ? this.t.tuple(...names) : names[0];
  }

  /** Returns "the instance is at the label of the step, and the condition is true". */
  at({ label }: Actor["steps"][number], condition: Expr, instance = this.key()): Expr {
    const { t, stepper } = this;
    if (stepper.kind === "action" || isFalse(condition)) return condition;
    return t.join(
      "and",
      t.node("at", BOOL, { process: stepper.process, instance, labels: [present(label)] }),
      condition,
    );
  }

  /** Returns "the condition on the running instance is true of some instance". */
  some(body: Expr): Expr {
    const { t, binders } = this;
    if (binders.length === 0 || isFalse(body)) return body;
    return t.renamed(t.node("quantifier", BOOL, { quantifier: "exists", binders, body, site: undefined }));
  }
}

/** With open ties, a guard may hold up time only if it is true in each run that rounds to the state. */
export interface Urgency {
  atTick(guard: Expr, t: Builder): Expr;
  betweenTicks(guard: Expr, actor: Actor): Expr;
}

export class Counter {
  readonly slot: number;
  /** The bounds that apply to some branch. */
  readonly deadlines: readonly Deadline[];
  /** The slots that the waits read. */
  readonly reads: ReadonlySet<number>;
  readonly #isReady: Callable;
  readonly #staysReady: Callable;
  readonly #count: Type;
  readonly #t: Builder;

  /** The actor has a step with `within`. */
  constructor(
    readonly actor: Actor,
    guards: Guards,
    urgency?: Urgency,
  ) {
    const { t } = actor;
    const changing = actor.binders.find(({ set }) => readsState(set, t.model));
    if (changing) throw new Refusal("changingParameters", changing.set);
    const waits = actor.steps.flatMap((step) =>
      step.within ? { step, within: step.within, guard: guards.of(step.body, "unreceiving") } : [],
    );
    this.deadlines = waits.filter(({ guard }) => !isFalse(guard)).map(({ within }) => within);
    const idle = waits.find(({ within }) => !this.deadlines.some(({ name }) => name === within.name));
    if (idle) throw new Refusal("boundsNothing", idle.within);
    this.reads = readsOf(
      waits.map(({ guard }) => guard),
      t.model,
    );
    const key = actor.key();
    const names = namesOfBinders(actor.binders).map(patternOf);
    const pattern = names.length > 1 ? ({ kind: "tuple", items: names } as const) : names[0];
    const define = (resolve: (guard: Expr) => Expr): Callable => {
      const body = guards.any(waits.map(({ step, guard }) => actor.at(step, resolve(guard))));
      return t.define(key ? [key.type] : [], (value) =>
        t.renamed(pattern ? t.node("let", BOOL, { pattern, value, body }) : actor.some(body)),
      );
    };
    this.#isReady = define((guard) => urgency?.atTick(guard, t) ?? guard);
    this.#staysReady = urgency ? define((guard) => urgency.betweenTicks(guard, actor)) : this.#isReady;
    const high = Math.max(...this.deadlines.map(({ ticks }) => ticks));
    const bounds = this.deadlines.map(({ ticks, ticksBound }) => ticksBound ?? ticks);
    const highBound = bounds.reduce((one, other) => combineBounds("max", one, other));
    const of: Type = { kind: "range", low: 1, high, ...(highBound !== high && { highBound }) };
    this.#count = { kind: "option", of };
    const type: Type = key ? { kind: "function", key: this.#keysFor(key.type), value: this.#count } : this.#count;
    this.slot = t.hiddenVariable("waited", type, key ? t.emptyMap(type) : t.none(of)).slot;
    this.#t = t;
  }

  /** True if the running instance has waited as long as its bound allows. */
  isDue(): Expr {
    const { actor } = this;
    const t = this.#t;
    const cases = actor.steps.flatMap((step) =>
      step.within ? actor.at(step, t.atMost(ticksOf(step.within, t), this.#waited(actor.key()))) : [],
    );
    return t.join("or", ...cases);
  }

  /** Returns the last instant at which an instance can take its step, or `none` if no bound applies to it now. */
  deadlineOf(key: Expr | undefined, type: Type): Expr {
    const t = this.#t;
    const bound = this.actor.steps.reduce(
      (other, step) =>
        step.within ? t.if(this.actor.at(step, t.truth(true), key), ticksOf(step.within, t), other) : other,
      t.number(0),
    );
    const left = t.node("arithmetic", INT, { operator: "-", left: bound, right: this.#waited(key) });
    const then = t.plus(t.place({ slot: NOW_SLOT, path: [] }), atLeast(0, left, t));
    const isInstance = (element: Expr) => t.node("member", BOOL, { negated: false, element, set: this.#instances() });
    const condition = key ? t.join("and", isInstance(key), this.#isReady(key)) : this.#isReady();
    return t.node("if", type, { condition, then, else: t.none(INT) });
  }

  /** Restarts the count of the running instance. */
  clear(key = this.actor.key()): Statement {
    return this.#put(key, this.#t.node("literal", this.#count, { value: null }));
  }

  /** Restarts the counts of the disabled instances. */
  settle(): Block {
    const t = this.#t;
    return this.#forEach(this.#staysReady, (key, isReady) => {
      const condition = t.join("and", t.not(this.#isZero(key)), t.not(isReady));
      return t.statement("if", { condition, then: [this.clear(key)], else: [], hasHiddenReads: true });
    });
  }

  /** Counts a tick for the enabled instances. */
  raise(): Block {
    const t = this.#t;
    return this.#forEach(this.#isReady, (key, isReady) =>
      t.branch(isReady, [this.#put(key, t.plus(this.#waited(key), t.number(1)))]),
    );
  }

  #forEach(isReady: Callable, write: (key: Expr | undefined, isReady: Expr) => Statement): Block {
    const t = this.#t;
    if (this.actor.key() === undefined) return [write(undefined, isReady())];
    const [binder, key] = t.each(this.#instances());
    return [t.statement("for", { binders: [binder], body: [write(key, isReady(key))] })];
  }

  /** An inferred range need not contain the instances, since a definition does not check its arguments. */
  #keysFor(inferred: Type): Type {
    const frame = new Frame(programOf(this.actor.t.model));
    const fits = resultOrFault(() => hasType(evaluate(this.#instances(), frame), setOf(inferred)));
    return fits === false ? withoutRanges(inferred) : inferred;
  }

  #instances(): Expr {
    const { t, binders } = this.actor;
    const isPlain = binders.length === 1 && binders[0]?.patterns.map(({ kind }) => kind).join() === "binding";
    return t.renamed(isPlain ? present(binders[0]).set : t.collect(binders, present(this.actor.key())));
  }

  #waited(key: Expr | undefined): Expr {
    const t = this.#t;
    return t.if(this.#isZero(key), t.number(0), t.node("require", INT, { operand: this.#get(key) }));
  }

  #isZero(key: Expr | undefined): Expr {
    return this.#t.equal(this.#get(key), this.#t.node("literal", this.#count, { value: null }));
  }

  #get(key: Expr | undefined): Expr {
    return this.#t.place(this.#placeOf(key));
  }

  #put(key: Expr | undefined, value: Expr): Statement {
    return this.#t.statement("assign", {
      ...this.#placeOf(key),
      value: this.#t.check(value, this.#count),
      implicit: "fill",
    });
  }

  #placeOf(key: Expr | undefined) {
    return { slot: this.slot, path: key ? [{ kind: "key", key, span: key.span } as const] : [] };
  }
}

function withoutRanges(type: Type): Type {
  if (type.kind === "range") return INT;
  return type.kind === "variants" || type.kind === "function" ? type : mapComponents(type, withoutRanges);
}
