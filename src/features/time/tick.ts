import { present } from "../../core/base/present.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import { aged, atLeast, hasInstants, type Spans } from "../../core/language/lower/time/instants.js";
import { NOW_SLOT } from "../../core/language/lower/time/lower.js";
import type { Hold, Model } from "../../core/language/model.js";
import { isTemporary } from "../../core/model/analysis/scopes.js";
import { addHiddenBit, Builder, blockOf, type Callable } from "../../core/model/build/terms.js";
import type { Access, Action, Block, Deadline, Expr, ExprNode, Statement } from "../../core/model/ir.js";
import { slotsWrittenIn } from "../../core/model/program/program.js";
import { replaceExprs } from "../../core/model/replace.js";
import { BOOL } from "../../core/model/terms.js";
import { hasPart, replaceStatements } from "../../core/model/visit.js";
import { alwaysInvariants } from "../shared/always-invariants.js";
import { Actor, Counter, type Urgency } from "./counters.js";
import { Guards, isFalse } from "./guards.js";
import { assumingTime } from "./premise.js";
import { withCountsHidden } from "./stuttering.js";

/* Adds the step that lets time pass, the counters that can hold it up, and the premise that time goes on. */

export const TICK = "Tick";

export interface Clock {
  readonly spans: Spans;
  /** True if a tick raises `now`. Otherwise it ages the instants. */
  readonly isReal: boolean;
  /** True if a tick that changes nothing is always a step. */
  readonly mayIdle?: boolean;
  readonly urgency?: Urgency | undefined;
}

interface Ticking {
  readonly model: Model;
  readonly holds: readonly Hold[];
  /** The bounds of `within` and `delay`. */
  readonly deadlines: readonly Deadline[];
  /** The slots of the hidden bits that only a tick changes. */
  readonly flags: readonly number[];
}

/** The messages of the model have their countdowns. */
export function withTick(model: Model, clock: Clock): Ticking {
  const t = new Builder(model, model.tree.spec.name.span);
  const guards = new Guards(t);
  const actors = model.steppers.flatMap((stepper) => (stepper.kind === "lose" ? [] : new Actor(stepper, t)));
  const counters = actors.flatMap((actor) =>
    actor.steps.some(({ within }) => within) ? new Counter(actor, guards, clock.urgency) : [],
  );
  const receivers = actors.map((actor): HoldOfActor => {
    const cases = actor.steps.map((step) => actor.at(step, guards.of(step.body, "overdue")));
    return { actor, bound: "delay", condition: guards.any(cases) };
  });
  const waiters = counters.map(
    (each): HoldOfActor => ({ actor: each.actor, bound: "within", condition: each.isDue() }),
  );
  const ofSome = ({ actor, condition }: HoldOfActor): Expr => actor.some(condition);
  const overdue = receivers.map(ofSome).map((guard) => clock.urgency?.atTick(guard, t) ?? guard);
  const due = guards.any([...waiters.map(ofSome), ...overdue]);
  const isDue = isFalse(due) ? undefined : t.define([], () => due);
  const body = [
    ...(isDue ? [t.statement("when", { condition: t.not(isDue()), isSilent: true })] : []),
    ...passing(counters, clock, t),
  ];
  const tick: Action = {
    name: TICK,
    doc: undefined,
    fairness: "weak",
    isTick: true,
    parameters: [],
    body,
    says: undefined,
    span: t.span,
  };
  const claims = model.proof ? model.claims : withPremise(model, isDue, t);
  const { actions, processes } = withCounting(counters, t);
  const losses = model.steppers.filter(({ kind }) => kind === "lose");
  const steppers = [
    ...actors.map(({ stepper }) => stepper),
    { kind: "action", action: actions.length } as const,
    ...losses,
  ];
  const deadlines = [
    ...counters.flatMap((each) => each.deadlines),
    ...model.channels.flatMap(({ delay }) => delay ?? []),
  ];
  const ticking = t.complete({ ...model, actions: [...actions, tick], processes, steppers, claims });
  const whole = replaceExprs(ticking, "enabled", (use) => (use.isDeadline ? deadlineOf(use, counters, t) : use));
  const flags = t.addedSlots().slice(counters.length);
  const hidden = withCountsHidden(
    { ...whole, bindings: t.bindings },
    actors,
    counters,
    isAboutSteps("property", model),
  );
  return { model: hidden, holds: [...waiters, ...receivers], deadlines, flags };
}

function deadlineOf({ step, type, span }: ExprNode<"enabled">, counters: readonly Counter[], t: Builder): Expr {
  const counter = counters.find(({ actor }) => actor.is(step.kind, step.index));
  const patterns = counter?.actor.binders.flatMap((binder) => binder.patterns) ?? [];
  if (!counter || patterns.some(({ kind }, at) => kind !== "binding" || !step.arguments[at]))
    throw new Refusal("noDeadline", { span });
  const values = step.arguments.map((each) => present(each));
  const key = values.length > 1 ? t.tuple(...values) : values[0];
  return t.at(span, () => (key ? t.let(key, (name) => counter.deadlineOf(name, type)) : counter.deadlineOf(key, type)));
}

/** Returns the indices of the claims that depend on fairness. */
export function livenessClaimsOf(model: Model): readonly number[] {
  const { model: safety, partial } = alwaysInvariants(model, [...model.claims.keys()]);
  return safety.claims.flatMap(({ kind }, at) =>
    kind === "property" || kind === "refines" || partial.includes(at) ? at : [],
  );
}

/** Limits the properties to the behaviours in which time goes on. */
function withPremise(model: Model, isDue: Callable | undefined, t: Builder): Model["claims"] {
  const isEachTickAStep = isAboutSteps("property", model);
  if (!isDue && !isEachTickAStep) return model.claims;
  const step = { kind: "action", index: model.actions.length, arguments: [] } as const;
  const passes = (): Expr => {
    // Time stands still after the last idle tick, although nothing is due.
    if (!isDue || isEachTickAStep) return t.node("taken", BOOL, { step });
    // Only a tick makes a counter due. But an overdue message can be due in every other state, without any tick.
    if (!model.channels.some(({ delay }) => delay)) return t.not(isDue());
    const isIdle = t.all([t.not(isDue()), t.not(t.node("enabled", BOOL, { step }))]);
    return t.join("or", t.node("taken", BOOL, { step }), isIdle);
  };
  const liveness = livenessClaimsOf(model);
  return model.claims.map((claim, at) =>
    claim.predicate && liveness.includes(at)
      ? { ...claim, predicate: assumingTime(claim.predicate, passes, t) }
      : claim,
  );
}

/** Lets each step restart its own count, and those of the steps that it disables. */
function withCounting(counters: readonly Counter[], t: Builder): Pick<Model, "actions" | "processes"> {
  const { model } = t;
  const endOf = (kind: "action" | "process", index: number, written: readonly number[]): Block => [
    ...counters.flatMap((each) => (each.actor.is(kind, index) ? each.clear() : [])),
    ...counters.flatMap((each) => (written.some((slot) => each.reads.has(slot)) ? each.settle() : [])),
  ];
  const actions = model.actions.map((action, index) => ({
    ...action,
    body: [...action.body, ...endOf("action", index, slotsWrittenIn(action.body, model))],
  }));
  const processes = model.processes.map((process, index) => {
    const { pc, parameter } = process;
    const path: Access[] = parameter ? [{ kind: "key", key: t.use(parameter), span: t.span }] : [];
    // A wait may read the label, which only the `goto` would set.
    const arrive = (variant: number): Block => {
      const value = t.node("variant", t.place({ slot: pc, path }).type, { variant, arguments: [] });
      return counters.some(({ reads }) => reads.has(pc))
        ? [t.statement("assign", { slot: pc, path, value, implicit: "fill" })]
        : [];
    };
    const labels = process.labels.map((label) => {
      const written = [pc, ...slotsWrittenIn(label.body, model)];
      const beforeJump = (each: Statement) =>
        each.kind === "goto" ? [...arrive(each.label), ...endOf("process", index, written), each] : undefined;
      return { ...label, body: replaceStatements(label.body, beforeJump) };
    });
    return { ...process, labels };
  });
  return { actions, processes };
}

/** A tick that changes nothing is no step, so that it hides no deadlock. In a proof, each tick is a step. */
function passing(counters: readonly Counter[], { spans, isReal, mayIdle = false }: Clock, t: Builder): Block {
  const { variables, channels, processes, proof } = t.model;
  const [now, one] = [t.place({ slot: NOW_SLOT, path: [] }), t.number(1)];
  const later = (value: Expr): Expr => (isReal ? value : aged(value, one, spans, t));
  const areAtFloors: Expr[] = [];
  const ageing = variables.flatMap((variable, slot): Block => {
    const { role, type } = variable;
    const channel = role.kind === "channel" ? channels[role.channel] : undefined;
    if (proof || slot === NOW_SLOT || isTemporary(variable) || !(hasInstants(type) || channel?.delay)) return [];
    const keys = channel?.key
      ? t.domain(channel.key)
      : role.kind === "local"
        ? processes[role.process]?.set
        : undefined;
    const placeAt = (key?: Expr) => ({ slot, path: key ? [{ kind: "key", key, span: t.span } as const] : [] });
    if (isReal && hasInstants(type)) {
      const agedBy = (ticks: Expr, key?: Expr): Expr => aged(t.place(placeAt(key)), ticks, spans, t);
      const isAtFloor = (key?: Expr): Expr => t.equal(agedBy(now, key), agedBy(t.plus(now, one), key));
      areAtFloors.push(keys ? t.quantify("forall", t.renamed(keys), isAtFloor) : isAtFloor());
    }
    if (isReal && !channel?.delay) return [];
    const age = (key: Expr | undefined): Block => {
      const place = placeAt(key);
      if (role.kind === "channel") return ageMailbox(role.channel, key, t.place(place), place.path, later, t);
      return [t.statement("assign", { ...place, value: later(t.place(place)) })];
    };
    if (keys === undefined) return age(undefined);
    const [binder, key] = t.each(t.renamed(keys));
    return [t.statement("for", { binders: [binder], body: age(key) })];
  });
  const changes = [...counters.flatMap((each) => each.raise()), ...ageing];
  const slots = [...new Set(slotsWrittenIn(changes, t.model))];
  const moved = isReal ? [...slots, NOW_SLOT] : slots;
  const settling = counters.flatMap((each) => (moved.some((slot) => each.reads.has(slot)) ? each.settle() : []));
  if (isReal) changes.push(t.statement("assign", { slot: NOW_SLOT, path: [], value: t.plus(now, one) }));
  if (proof) return [...changes, ...settling];
  return blockOf((out) => {
    const isSame = slots.map((slot) => t.equal(t.bind(t.place({ slot, path: [] }), out), t.place({ slot, path: [] })));
    if (isReal) isSame.push(t.bind(t.all(areAtFloors), out));
    out.push(...changes, ...settling, ...unlessIdle(t.all(isSame), mayIdle, t));
  });
}

/** True if a claim of this kind depends on whether a step changes the state. */
export function isAboutSteps(kind: "property" | "step invariant", { claims, definitions }: Builder["model"]): boolean {
  const isOfStep = (part: Expr): boolean => part.kind === "taken" || (part.kind === "prime" && kind === "property");
  return claims.some((each) => each.kind === kind && each.predicate && hasPart(each.predicate, definitions, isOfStep));
}

/**
 * A claim about steps can fail in a tick that changes nothing. A step invariant needs one such tick in each behaviour,
 * and a property any number. Any of them can be the last, which shows a deadlock.
 */
function unlessIdle(isIdle: Expr, mayIdle: boolean, t: Builder): Block {
  const unless = (condition: Expr): Block =>
    mayIdle ? [] : [t.statement("when", { condition: t.not(condition), isSilent: true })];
  const isEndless = isAboutSteps("property", t.model);
  if (!isEndless && !t.model.claims.some(({ kind }) => kind === "step invariant")) return unless(isIdle);
  const idled = addHiddenBit("idled", t);
  const last = idled.put(t.truth(true));
  const idle = [...unless(idled.get()), isEndless ? t.statement("either", { branches: [[last], []] }) : last];
  // No other step changes this, as none changes `now`. So a tick never stutters, and never counts as another step.
  const isOdd = isEndless || isAboutSteps("step invariant", t.model) ? [addHiddenBit("odd", t)] : [];
  return [t.branch(isIdle, idle), ...isOdd.map((each) => each.put(t.not(each.get())))];
}

/** Sends all messages again, because ageing can change their order. */
function ageMailbox(
  channel: number,
  key: Expr | undefined,
  mailbox: Expr,
  path: readonly Access[],
  later: (message: Expr) => Expr,
  t: Builder,
): Block {
  const { slot, delay, message: type } = present(t.model.channels[channel]);
  const body = blockOf((out) => {
    const old = t.bind(mailbox, out);
    const [binder, index] = t.each(t.positions(old));
    const resending = blockOf((inner) => {
      const older = t.bind(later(t.element(old, index)), inner);
      const message = delay
        ? t.node("tuple", type, { items: [t.field(older, 0), atLeast(0, t.plus(t.field(older, 1), t.number(-1)), t)] })
        : older;
      inner.push(t.statement("send", { channel, key, message: t.check(message, type), isSilent: true }));
    });
    const value = t.check(t.node("seq", old.type, { elements: [] }), old.type);
    out.push(
      t.statement("assign", { slot, path, value, implicit: "fill" }),
      t.statement("for", { binders: [binder], body: resending }),
    );
  });
  return [t.branch(t.less(t.number(0), t.len(mailbox)), body)];
}

type HoldOfActor = Hold & { readonly actor: Actor };
