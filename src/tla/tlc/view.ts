import { faultPlace } from "../../core/base/claims.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Counts, FaultResult, NamedValue, Trace, TraceStep } from "../../core/contracts/result.js";
import { catchFault, resultOrFault } from "../../core/contracts/transition-system.js";
import { Traversal } from "../../speed/search/traversal.js";
import type { Named, Spec } from "../core.js";
import type { TlaClaim } from "../engine/claims.js";
import { checkPostconditions } from "../engine/conditions.js";
import { walkedInstances } from "../engine/explain/steps.js";
import { defersConstraints, unrepeatableCall } from "../engine/findings.js";
import type { Machine } from "../engine/machine.js";
import type { TlaModel } from "../engine/model.js";
import { datumCode } from "../engine/query.js";
import { haveSameValues, load, type State } from "../engine/state.js";
import { endingsOf, TlaSystem } from "../engine/system.js";
import { unfolded } from "../engine/terms.js";
import { actionOf, initialActionOf, type TlcAction } from "../engine/tlc-actions.js";
import { isWriting, reachedBy } from "../evaluate/index.js";
import { livenessOf } from "../temporal/liveness.js";
import { isTautologyForTlc, tlcStatusOfViolation } from "../temporal/tlc-status.js";
import { fromDatum, toDatum } from "../values/index.js";
import { OrderedSystem } from "./ordered-system.js";

export interface TlcState {
  /** The action of the step to it; undefined for an initial state. */
  readonly action: TlcAction | undefined;
  /** The variables, or the fields of `ALIAS`. */
  readonly values: readonly NamedValue[];
  /** In a graph: the fields of `ALIAS`, while `values` has the variables. */
  readonly alias?: readonly NamedValue[] | undefined;
  /** The value of `VIEW`, if there is one. */
  readonly view: Datum | undefined;
}

export interface TlcTrace {
  readonly states: readonly TlcState[];
  /** The first reason why a state has its variables in place of the `ALIAS`. */
  readonly aliasProblem: string | undefined;
  /** `action` is undefined if the behaviour stays in the last state. */
  readonly loop: { readonly start: number; readonly action: TlcAction | undefined } | undefined;
}

/** Receives the states inside the constraints, numbered from 0 as a search finds them, and the steps between them. */
export interface GraphVisitor {
  state?(number: number, state: Omit<TlcState, "action">, depth: number): void;
  /** `from` is undefined for an initial state, and `to` outside the constraints. */
  step(from: number | undefined, to: number | undefined, action: TlcAction): void;
  /** Follows a step that a constraint excludes. `constraint` is the body of the first false one. */
  excluded?(from: number, to: Omit<TlcState, "action">, action: TlcAction, constraint: Span): void;
  /** True if the states need their `alias`. */
  readonly hasAlias?: boolean;
}

/** Describes a model and its results in the terms of TLC's output. */
export class TlcView {
  readonly spec: Pick<Spec, "symmetry" | "variables" | "postconditions">;
  /** In the order of `Outline.claims`. */
  readonly claims: readonly Pick<TlaClaim, "name" | "part">[];
  readonly #machine: Machine;
  readonly #actions = new Map<number, TlcAction>();
  readonly #codes = new Map<Named, () => Datum>();

  constructor(model: Outline) {
    this.#machine = (model as TlaModel).machine;
    this.spec = this.#machine.spec;
    this.claims = this.#machine.claims;
  }

  isTautology(): boolean {
    return isTautologyForTlc(this.#machine);
  }

  statusOfLiveness(claim: number): number {
    return tlcStatusOfViolation(this.#machine, claim);
  }

  /** Finds an action of a fairness condition that omits a variable, in the first `count` states of a trace. */
  omissionAlong(trace: Trace, count: number): FaultResult | undefined {
    const machine = this.#machine;
    const property = this.claims.find(({ part }) => part === "liveness");
    if (property === undefined || this.observesOrder()) return undefined;
    const { atoms, enablings } = livenessOf(machine);
    for (let at = 0; at < count; at++) {
      const values = Int32Array.from(present(trace.states[at]).values, (datum) => fromDatum(machine.heap, datum));
      load(machine, { values, level: at + 1 });
      for (const atom of enablings) {
        const fault = resultOrFault(atoms.code(atom));
        if (typeof fault === "boolean" || fault.kind !== "unassigned") continue;
        const states = trace.states.slice(0, at + 1);
        const place = faultPlace({ kind: "property", name: property.name });
        return { fault, ...place, step: undefined, trace: { ...trace, states } };
      }
    }
    return undefined;
  }

  /** The initial predicate, then the action of each of `Machine.transitions`. */
  actions(): readonly TlcAction[] {
    const initial = initialActionOf(this.#machine);
    const instances = new Map(this.#machine.instances.map(({ transition }, at) => [transition, at]));
    return initial === undefined ? [] : [initial, ...[...instances.values()].map((at) => this.#action(at))];
  }

  /** Counts the initial states with their repetitions. A search may call it before it expands the first one. */
  countInitial(most = Number.POSITIVE_INFINITY): number {
    const { effects } = this.#machine;
    const { isExitRequested } = effects;
    let count = 0;
    effects.aside(() => this.#machine.initial({ state: () => ++count < most, fault: () => false }));
    effects.isExitRequested = isExitRequested;
    return count;
  }

  /** Evaluates the postconditions, if the check has not. */
  checkPostconditions(counts: Counts): readonly FaultResult[] {
    return checkPostconditions(this.#machine, { counts }).faults;
  }

  /** True if a postcondition reads `CounterExample`, which is always empty. */
  readsCounterExample(): boolean {
    return reachedBy(this.#machine.spec.postconditions).some(
      (expr) => expr.kind === "call" && expr.target.name === "CounterExample",
    );
  }

  /** Returns the body of a postcondition. */
  postconditionSpan(name: string): Span | undefined {
    const { spec, evaluator } = this.#machine;
    const found = spec.postconditions.find((each) => each.name === name);
    return found && unfolded(evaluator, evaluator.term(found.expr)).expr.span;
  }

  trace({ states: described, loop, omitted = 0 }: Trace): TlcTrace {
    const { heap } = this.#machine;
    const states: State[] = [];
    for (const { values, step } of described) {
      const ids = Int32Array.from(values, (datum) => fromDatum(heap, datum));
      const before = states.at(-1);
      const instance = before && this.#instanceBetween(before, ids, step);
      states.push({ values: ids, level: omitted + states.length + 1, before, instance });
    }
    const last = states.at(-1);
    const start = loop && states[loop.start];
    const back = loop?.back && this.#instanceBetween(present(last), present(start).values, loop.back);
    const end = start && { ...start, instance: back ?? start.instance };
    return {
      ...this.#show(states, end),
      loop: loop && { start: loop.start, action: back === undefined ? undefined : this.#action(back) },
    };
  }

  /** Describes states of the engine, also in the middle of a search. */
  traceOfPath(path: readonly unknown[]): TlcTrace {
    return { ...this.#machine.effects.aside(() => this.#show(path as readonly State[], undefined)), loop: undefined };
  }

  /** Describes states of the engine by their variables, and leaves out stuttering steps. */
  statesOfWalk(path: readonly unknown[]): readonly TlcState[] {
    const states = path as readonly State[];
    return states
      .filter(({ values }, at) => at === 0 || !haveSameValues(values, present(states[at - 1]).values))
      .map((state) => ({ ...this.#describe(state), action: this.#actionTo(state) }));
  }

  defersConstraints(): boolean {
    return defersConstraints(this.#machine);
  }

  /** True if a second search would write to files again. */
  isWriting(): boolean {
    return isWriting(this.#machine.spec);
  }

  /** True if the order of the search can change what the spec evaluates. */
  observesOrder(): boolean {
    return unrepeatableCall(this.#machine) !== undefined;
  }

  #actionTo({ instance }: State): TlcAction | undefined {
    return instance === undefined ? undefined : this.#action(instance);
  }

  /** @param end the state after the last one, if they form a loop */
  #show(states: readonly State[], end: State | undefined): Omit<TlcTrace, "loop"> {
    const { spec } = this.#machine;
    const problems: string[] = [];
    const shown = states.map((state, at) => ({
      action: this.#actionTo(state),
      values: this.#alias(state, states[at + 1] ?? end ?? state, problems) ?? this.#variables(state),
      view: this.#evaluate(spec.view, state),
    }));
    return { states: shown, aliasProblem: problems[0] };
  }

  /** Visits the graph of a finished check again. If the check ended early, `most` is the number of its states. */
  visitGraph(visitor: GraphVisitor, most = Number.POSITIVE_INFINITY): number {
    const machine = this.#machine;
    const initial = initialActionOf(machine);
    if (initial === undefined) return 0;
    const noClaims = { invariants: [], stepInvariants: [] };
    const ordered = this.observesOrder() ? undefined : new OrderedSystem(machine, noClaims, false);
    const system = ordered ?? new TlaSystem(machine, [], []);
    /** By the numbers of the traversal, which include states outside the constraints. */
    const numbers: (number | undefined)[] = [];
    /** The states to expand, if the newest comes first. */
    const stack: number[] = [];
    let count = 0;
    const describe = (state: State): Omit<TlcState, "action"> => {
      return { ...this.#describe(state), alias: visitor.hasAlias ? this.#alias(state, state, []) : undefined };
    };
    const add = (state: State, from: number | undefined, action: TlcAction): boolean => {
      if (count >= most) return false;
      const id = traversal.add(state);
      const isNew = id === numbers.length && !traversal.isOutside(id);
      if (id === numbers.length) numbers.push(isNew ? count++ : undefined);
      if (isNew && system.isNewestFirst) stack.push(id);
      visitor.step(from, numbers[id], action);
      if (isNew) visitor.state?.(count - 1, describe(state), state.level);
      if (from !== undefined && numbers[id] === undefined)
        visitor.excluded?.(from, describe(state), action, this.#falseConstraint(system, state) ?? action.span);
      return true;
    };
    const expand = (state: State, id: number): void => {
      for (const { next, instance } of endingsOf(ordered?.machine ?? machine, state))
        if (next !== undefined) add(next, numbers[id], this.#action(instance));
    };
    const mayContinue = (): boolean => count < most;
    const traversal: Traversal<State> = new Traversal(system, { mayContinue, expand });
    system.initial({ state: (state) => add(state, undefined, initial), fault: () => false });
    for (let id = stack.pop(); id !== undefined && mayContinue(); id = stack.pop()) expand(traversal.state(id), id);
    while (!system.isNewestFirst && traversal.advance(1024));
    return count;
  }

  #describe(state: State): Omit<TlcState, "action"> {
    return { values: this.#variables(state), view: this.#evaluate(this.#machine.spec.view, state) };
  }

  #falseConstraint(system: TlaSystem, state: State): Span | undefined {
    const { spec, evaluator } = this.#machine;
    const all = [...spec.constraints, ...spec.actionConstraints];
    const found = all.find((_, at) => system.constraint(at, state) !== true);
    return found && unfolded(evaluator, evaluator.term(found.expr)).expr.span;
  }

  #action(instance: number): TlcAction {
    return this.#actions.getOrInsertComputed(instance, () => actionOf(this.#machine, instance));
  }

  /** An action that reads registers may have other successors now than during the search. Then its name decides. */
  #instanceBetween(before: State, after: Int32Array, step: TraceStep | undefined): number {
    const walked = step && walkedInstances.get(step);
    if (walked !== undefined) return walked;
    const name = step?.name;
    const { instances } = this.#machine;
    const endings = endingsOf(this.#machine, before).filter(({ next }) => next && haveSameValues(next.values, after));
    const ending = endings.find(({ instance }) => instances[instance]?.name === name) ?? endings[0];
    return (
      ending?.instance ??
      Math.max(
        0,
        instances.findIndex((each) => each.name === name),
      )
    );
  }

  #variables({ values }: State): readonly NamedValue[] {
    const { spec, heap } = this.#machine;
    return spec.variables.map(({ name }, at) => ({ name, value: toDatum(heap, present(values[at])) }));
  }

  /** Returns the fields in the written order; undefined if the alias is no record or has an error. */
  #alias(state: State, after: State, problems: string[]): readonly NamedValue[] | undefined {
    const { spec, evaluator } = this.#machine;
    // Animations write a picture of each state of a trace.
    this.#machine.effects.isWritingOnly = true;
    const value = this.#machine.effects.inAlias(() => this.#evaluate(spec.alias, state, after, problems));
    this.#machine.effects.isWritingOnly = false;
    if (typeof value !== "object" || value === null || !("record" in value)) {
      if (value !== undefined) problems.push("its value is not a record");
      return undefined;
    }
    const { expr } = unfolded(evaluator, evaluator.term(present(spec.alias).expr));
    const order = expr.kind === "record" ? expr.fields.map(({ name }) => name) : [];
    const fields = value.record.map(([name, field]) => ({ name, value: field }));
    return fields.sort((one, other) => order.indexOf(one.name) - order.indexOf(other.name));
  }

  #evaluate(named: Named | undefined, state: State, after?: State, problems?: string[]): Datum | undefined {
    if (named === undefined) return undefined;
    const machine = this.#machine;
    const code = this.#codes.getOrInsertComputed(named, () => datumCode(machine, machine.evaluator.term(named.expr)));
    load(machine, state, after);
    machine.effects.beginState();
    return catchFault(code, ({ message }) => void problems?.push(message));
  }
}
