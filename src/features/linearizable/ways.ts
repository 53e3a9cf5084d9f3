import { limits } from "../../core/base/limits.js";
import type { Builder, Callable } from "../../core/model/build/terms.js";
import type { Expr, Operation, Type } from "../../core/model/ir.js";
import { setOf } from "../../core/model/terms.js";
import type { Calls } from "./calls.js";

/*
 * A way explains the history so far by one order of its calls. The monitor is the set of all ways, so the history is
 * linearizable exactly if one remains. This is the subset construction on the automaton in which each call takes effect
 * at one moment while it is open (M. Herlihy and J. Wing, "Linearizability", TOPLAS 1990; R. Alur, K. McMillan and
 * D. Peled, "Model-checking of correctness conditions for concurrent objects", LICS 1996).
 *
 * The set is closed: whatever can take effect in one way has done so in another, or in one that covers that other.
 * Only a new call can break this. See docs/internals/linearizability.md.
 */

/** The fields of a way: the value of the object, the phase of each open call, and the counts of abandoned calls. */
const [VALUE, OPEN, ABANDONED] = [0, 1, 2];

/** Adds the definitions that update a set of ways. Each of them takes that set first. */
export class Ways {
  readonly type: Type;
  readonly initial: Expr;
  /** Takes a caller and its call. Changes nothing if that is open already. */
  readonly open: Callable;
  /** Takes a caller. True if another call is open, or abandoned and able to take effect. */
  readonly overlaps: Callable;
  /** Takes a caller and a phase. True if its call has that phase in some way. */
  readonly hasPhase: Callable;
  /** By operation. Takes a caller, and its result if it has one. */
  readonly close: ReadonlyMap<Operation, Callable>;
  /** Takes a caller. Changes nothing if its call is not open. Undefined if no call can be abandoned. */
  readonly abandon: Callable | undefined;
  readonly isWithinBound: Callable | undefined;
  readonly #t: Builder;
  readonly #calls: Calls;
  readonly #count: Type;
  readonly #mayAbandon: boolean;

  constructor(calls: Calls) {
    const { terms: t, object, caller, call, phase } = calls;
    this.#t = t;
    this.#calls = calls;
    this.#count = { kind: "range", low: 1, high: object.maxPending + 1 };
    this.#mayAbandon = calls.clients.some(({ mayCrash }) => mayCrash) || calls.arms.some(({ pending }) => pending);
    const maps = [mapOf(caller, phase), ...(this.#mayAbandon ? [mapOf(call, this.#count)] : [])];
    const fields = [object.value.type, ...maps].map((type, at) => ({ name: `${at}`, type }));
    const way: Type = { kind: "record", fields };
    const first = t.node("record", way, { fields: [object.initial, ...maps.map((type) => t.emptyMap(type))] });
    this.type = setOf(way);
    this.initial = t.check(t.set(way, first), this.type);

    const define = (types: readonly Type[], write: Callable) =>
      t.define([this.type, ...types], write, { isOfMonitor: true });
    const defineUpdate = (types: readonly Type[], write: Callable) =>
      define(types, (ways, ...others) => t.if(this.areFew(ways), write(ways, ...others), ways));
    const closure = this.#defineClosure();
    this.open = defineUpdate([caller, call], (ways, who, what) => this.#open(ways, who, what, closure));
    this.overlaps = define([caller], (ways, who) => this.#overlaps(ways, who));
    this.hasPhase = define([caller, phase], (ways, who, wanted) => this.#hasPhase(ways, who, wanted));
    const defineClose = (operation: Operation): Callable =>
      defineUpdate(operation.result ? [caller, operation.result] : [caller], (ways, who, result?: Expr) =>
        this.#close(ways, who, operation, result),
      );
    this.close = new Map(object.operations.map((operation) => [operation, defineClose(operation)]));
    if (!this.#mayAbandon) return;
    this.abandon = defineUpdate([caller], (ways, who) => this.#abandon(ways, who));
    this.isWithinBound = define([], (ways) => this.#isWithinBound(ways));
  }

  /** Returns the set of the results that the open call of a caller has in some way. */
  results(ways: Expr, caller: Expr, operation: Operation, type: Type): Expr {
    const [inWays, way] = this.#t.each(ways);
    const [inResults, result] = this.#t.each(this.#calls.resultsIn(this.#phaseOf(way, caller), operation, type));
    return this.#t.collect([inWays, inResults], result);
  }

  /** A larger set may lack ways. So no update changes it, and a constraint has to exclude it. */
  areFew(ways: Expr): Expr {
    return this.#t.atMost(this.#t.size(ways), this.#t.number(limits.orders.value));
  }

  #open(ways: Expr, caller: Expr, call: Expr, closure: Callable): Expr {
    const t = this.#t;
    const isNew = this.#hasPhase(ways, caller, t.none(this.#calls.phase));
    const waiting = t.map(ways, (way) => this.#withPhase(way, caller, this.#calls.waiting(call)));
    const closed = t.let(waiting, (all) => closure(all, all));
    return t.if(isNew, this.#withoutCovered(closed), ways);
  }

  /** Each round lets one more call take effect, in the ways that the round before has found. */
  #defineClosure(): Callable {
    const [t, calls] = [this.#t, this.#calls];
    const outcomes = t.define([calls.object.value.type, calls.call], (value, call) => calls.outcomes(value, call));
    const writeRound = (latest: Expr): Expr => {
      const late = this.#mayAbandon ? [this.#afterAbandonedCall(latest, outcomes)] : [];
      return t.join("union", this.#afterOpenCall(latest, outcomes), ...late);
    };
    // Inlined, a round would make the frames of the recursion too large for the stack of a web worker.
    const round = t.define([this.type], writeRound, { isOutlined: true });
    const write = (all: Expr, latest: Expr): Expr => {
      const closed = t.let(t.join("difference", round(latest), all), (added) =>
        t.if(t.isEmpty(added), all, t.recur(this.type, t.join("union", all, added), added)),
      );
      return t.if(this.areFew(all), closed, all);
    };
    return t.define([this.type, this.type], write, { result: this.type });
  }

  #afterOpenCall(ways: Expr, outcomes: Callable): Expr {
    const [t, calls] = [this.#t, this.#calls];
    const [inWays, way] = t.each(ways);
    const [inCallers, caller] = t.each(t.keys(t.field(way, OPEN)));
    const ofCall = (call: Expr): Expr => outcomes(t.field(way, VALUE), call);
    const [inOutcomes, outcome] = t.each(calls.ifWaiting(this.#phaseOf(way, caller), ofCall, t.set(calls.outcome)));
    const effected = this.#withPhase(way, caller, t.field(outcome, 1));
    return t.collect([inWays, inCallers, inOutcomes], t.withField(effected, VALUE, t.field(outcome, 0)));
  }

  #afterAbandonedCall(ways: Expr, outcomes: Callable): Expr {
    const t = this.#t;
    const [inWays, way] = t.each(ways);
    const [inCalls, call] = t.each(t.keys(t.field(way, ABANDONED)));
    const [inOutcomes, outcome] = t.each(outcomes(t.field(way, VALUE), call));
    const spent = this.#withCountChanged(way, call, -1);
    return t.collect([inWays, inCalls, inOutcomes], t.withField(spent, VALUE, t.field(outcome, 0)));
  }

  #close(ways: Expr, caller: Expr, { arms }: Operation, result: Expr | undefined): Expr {
    const t = this.#t;
    const explains = (way: Expr): Expr =>
      t.join("or", ...arms.map((arm) => t.equal(this.#phaseOf(way, caller), this.#calls.effected(arm, result))));
    return t.map(t.filter(ways, explains), (way) => this.#withoutCall(way, caller));
  }

  #abandon(ways: Expr, caller: Expr): Expr {
    const [t, calls] = [this.#t, this.#calls];
    const abandoned = t.map(ways, (way) => {
      const counted = (call: Expr): Expr => t.if(calls.mayChange(call), this.#withCountChanged(way, call, 1), way);
      return t.let(calls.ifWaiting(this.#phaseOf(way, caller), counted, way), (it) => this.#withoutCall(it, caller));
    });
    return this.#withoutCovered(abandoned);
  }

  /** An abandoned call need never take effect. So a way covers one that differs only by smaller counts. */
  #withoutCovered(ways: Expr): Expr {
    const t = this.#t;
    if (!this.#mayAbandon) return ways;
    const covers = (larger: Expr, way: Expr): Expr => {
      const agree = (field: number): Expr => t.equal(t.field(larger, field), t.field(way, field));
      const hasEnough = (call: Expr): Expr => t.atMost(this.#countOf(way, call), this.#countOf(larger, call));
      const hasAll = t.quantify("forall", t.keys(t.field(way, ABANDONED)), hasEnough);
      return t.join("and", agree(VALUE), agree(OPEN), t.not(agree(ABANDONED)), hasAll);
    };
    return t.let(ways, (all) => {
      const uncovered = t.filter(all, (way) => t.not(t.quantify("exists", all, (larger) => covers(larger, way))));
      return t.if(this.areFew(all), uncovered, all);
    });
  }

  #isWithinBound(ways: Expr): Expr {
    const t = this.#t;
    return t.quantify("forall", ways, (way) => {
      const total = t.sum(t.keys(t.field(way, ABANDONED)), (call) => this.#countOf(way, call));
      return t.atMost(total, t.number(this.#calls.object.maxPending));
    });
  }

  #overlaps(ways: Expr, caller: Expr): Expr {
    const t = this.#t;
    return t.quantify("exists", ways, (way) => {
      const hasOthers = (field: number) => t.not(t.isEmpty(t.keys(t.field(this.#withoutCall(way, caller), field))));
      return t.join("or", ...(this.#mayAbandon ? [OPEN, ABANDONED] : [OPEN]).map(hasOthers));
    });
  }

  #hasPhase(ways: Expr, caller: Expr, phase: Expr): Expr {
    return this.#t.quantify("exists", ways, (way) => this.#t.equal(this.#phaseOf(way, caller), phase));
  }

  #phaseOf(way: Expr, caller: Expr): Expr {
    return this.#t.apply(this.#t.field(way, OPEN), caller);
  }

  #withPhase(way: Expr, caller: Expr, phase: Expr): Expr {
    const t = this.#t;
    return t.withField(way, OPEN, t.withKey(t.field(way, OPEN), caller, phase));
  }

  #withoutCall(way: Expr, caller: Expr): Expr {
    return this.#withPhase(way, caller, this.#t.none(this.#calls.phase));
  }

  #countOf(way: Expr, call: Expr): Expr {
    const t = this.#t;
    const count = t.apply(t.field(way, ABANDONED), call);
    return t.if(t.equal(count, t.none(this.#count)), t.number(0), t.node("require", this.#count, { operand: count }));
  }

  /** A count saturates beyond the bound, where only `enabled` takes steps. */
  #withCountChanged(way: Expr, call: Expr, change: number): Expr {
    const t = this.#t;
    const operands = [t.plus(this.#countOf(way, call), t.number(change)), t.number(this.#calls.object.maxPending + 1)];
    const count = t.let(t.node("builtin", { kind: "int" }, { name: "least", arguments: operands }), (sum) =>
      t.if(t.equal(sum, t.number(0)), t.none(this.#count), t.check(sum, this.#count)),
    );
    return t.withField(way, ABANDONED, t.withKey(t.field(way, ABANDONED), call, count));
  }
}

function mapOf(key: Type, of: Type): Type {
  return { kind: "function", key, value: { kind: "option", of } };
}
