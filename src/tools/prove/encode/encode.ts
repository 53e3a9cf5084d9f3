import { present } from "../../../core/base/present.js";
import type { Bound, Expr, Model, Type } from "../../../core/model/ir.js";
import type { Value } from "../../../core/model/values/value.js";
import { orderOf } from "../order/structural-order.js";
import { all, and, implies, intVariable, le, type Term, type Variable } from "../terms/term.js";
import { equal, equalLists } from "./compare.js";
import { Decoder, lift } from "./concrete.js";
import { locate, refuse } from "./errors.js";
import { evaluateTerm } from "./expressions.js";
import { initialBranches } from "./initial.js";
import { arbitraryValue } from "./layout.js";
import { boundedOverflowsOf } from "./overflows.js";
import { holds } from "./quantifiers.js";
import { refines } from "./refinement.js";
import { isFaultless, isolateCondition, newScope, type Scope } from "./scope.js";
import { Spec } from "./spec.js";
import { assignmentOf, freshState, withinRoom } from "./states.js";
import { stepsFrom } from "./steps.js";
import type {
  Branches,
  EncodeOptions,
  FreshState,
  Surroundings,
  SymbolicFault,
  SymbolicState,
  SymbolicValue,
  Valuation,
} from "./system.js";
import { BAGS, LISTS } from "./system.js";
import { needsRoom, Universe } from "./types.js";

export const DEFAULT_ROOM = 4;

/** Encodes a model that was compiled for proofs. Its parts are encoded, or refused, when they are first needed. */
export function encode(model: Model, { room = DEFAULT_ROOM }: EncodeOptions = {}): System {
  return new System(model, room);
}

/** A model as terms. Any method may throw `Unencodable`. */
export class System {
  /** The variables for the constants of `--every`, by name. */
  readonly constants: ReadonlyMap<string, Variable>;
  /** True if a variable contains a sequence or mailbox without `max`. */
  readonly usesRoom: boolean;
  /**
   * The `assume`s, the types of those constants, and `Model.proof.conditions`. Errors in constants are faults of
   * `initial`.
   */
  readonly assumptions: Term;
  readonly #universe: Universe;
  readonly #specs = new WeakMap<Model, Spec>();
  readonly #assumptionFaults: readonly SymbolicFault[];

  constructor(
    readonly model: Model,
    readonly room: number,
  ) {
    const symbolic = model.constants.filter(({ isSymbolic }) => isSymbolic);
    const order = orderOf(model);
    this.constants = new Map(order.map(symbolic, ({ name }) => [name, intVariable(name)]));
    const universe = new Universe(
      order,
      room >= BAGS ? DEFAULT_ROOM : room,
      this.constants,
      boundedOverflowsOf(model),
      room >= BAGS,
      room === LISTS,
    );
    this.#universe = universe;
    const spec = this.#begin();
    this.usesRoom = spec.types.some(needsRoom);
    // The compiler has checked the assumptions about concrete constants.
    const assumed = (spec.isConcrete ? [] : order.sorted(model.assumptions)).map(({ condition }) =>
      this.#universe.inEitherOrder(() =>
        isolateCondition(newScope(spec), true, (scope) => evaluateTerm(condition, scope)),
      ),
    );
    this.#assumptionFaults = assumed.flatMap(({ faults }) => faults);
    const declaredAssumptions = all([
      ...order.sorted(symbolic).map(({ name, type }) => universe.fits(universe.bound(name), type)),
      ...assumed.map(({ result, faults }) => implies(isFaultless(faults), result)),
    ]);
    const conditions = order.sorted(model.proof?.conditions ?? []);
    const boundConditions = conditions.map(({ low, high }) => le(universe.bound(low), universe.bound(high)));
    this.assumptions = and(declaredAssumptions, ...boundConditions);
  }

  /** True once a `for` over a set that is not listed has been encoded. Its messages rarely fit a fixed room. */
  get hasUnlistedLoop(): boolean {
    return this.#universe.hasUnlistedLoop;
  }

  /** Begins a call, which has its own limit of work. */
  #begin(model = this.model): Spec {
    this.#universe.restartWork();
    return this.#specs.getOrInsertComputed(model, () => new Spec(model, this.#universe));
  }

  #scopeOf(state: SymbolicState, { next, model }: Surroundings = {}): Scope {
    return { ...newScope(this.#begin(model), state.values), next: next?.values };
  }

  /** Makes an arbitrary state. `name` is part of the names of its unknowns. */
  freshState(name: string): FreshState {
    return this.#universe.inEitherOrder(() => freshState(name, this.#begin()));
  }

  /**
   * Each call has new choices, like each call of `steps`.
   *
   * @param sets values for the sets of `--every`, by slot. The caller states their types and `assume`s.
   */
  initial(sets?: readonly SymbolicValue[]): Branches {
    const spec = this.#begin();
    const branches = this.#universe.inEitherOrder(() => withinRoom(initialBranches(spec, sets), [], spec));
    const guard = and(branches.guard, isFaultless(this.#assumptionFaults));
    return { ...branches, guard, faults: [...this.#assumptionFaults, ...branches.faults] };
  }

  /** In structural order. */
  steps(from: SymbolicState) {
    const scope = this.#scopeOf(from);
    return this.#universe.inEitherOrder(() =>
      stepsFrom(scope).map((step) => withinRoom(step, from.values, scope.spec)),
    );
  }

  /**
   * Encodes `Model.claims[index]`. A step invariant needs `next`. `step refines` with
   * `next` is about that step. Without it, it says that the mapped state is an initial one.
   */
  claim(index: number, state: SymbolicState, next?: SymbolicState): Term {
    const { predicate, refinement, span } = present(this.model.claims[index]);
    if (predicate !== undefined) return this.condition(predicate, state, { next });
    return locate(span, this.model.source, () => {
      if (refinement === undefined) refuse("a refinement without a mapping");
      const scope = this.#scopeOf(state, { next });
      const { result, faults } = this.#universe.inEitherOrder(() =>
        isolateCondition(scope, true, (inner) => refines(refinement, inner)),
      );
      return and(result, isFaultless(faults));
    });
  }

  /** True if the condition is true, without a fault. It has no choices, so it can be negated, and so can a claim. */
  condition(expr: Expr, state: SymbolicState, surroundings?: Surroundings): Term {
    const { source } = surroundings?.model ?? this.model;
    const compute = () => holds(expr, this.#scopeOf(state, surroundings));
    return locate(expr.span, source, () => this.#universe.inEitherOrder(compute));
  }

  /** Makes an arbitrary value, and the condition that it belongs to the type. */
  freshValue(type: Type) {
    const { universe } = this.#begin();
    const { value } = arbitraryValue(type, universe);
    return { value, guard: universe.fits(value, type) };
  }

  bound(bound: Bound): Term {
    return this.#universe.bound(bound);
  }

  equal(left: SymbolicValue, right: SymbolicValue): Term {
    this.#begin();
    return equal(left, right);
  }

  equalStates(left: SymbolicState, right: SymbolicState): Term {
    this.#begin();
    return equalLists(left.values, right.values);
  }

  /** For every N, lifted values can come from the spec at any N. The caller gives `constants` that value. */
  lift(value: Value): SymbolicValue {
    return lift(value, this.#universe);
  }

  liftState(values: readonly Value[]): SymbolicState {
    return { values: values.map((value) => this.lift(value)) };
  }

  /** Returns the values of the unknowns with which the state has these values; undefined if they exceed the room. */
  assignmentOf(state: FreshState, values: readonly Value[]) {
    return assignmentOf(state, this.liftState(values).values, this.#begin());
  }

  /** @throws RangeError if a number or a collection is too large for the interpreter */
  decode(value: SymbolicValue, type: Type, valuation: Valuation): Value {
    return new Decoder(this.#begin().universe, valuation).decode(value, type);
  }

  decodeState({ values }: SymbolicState, valuation: Valuation): readonly Value[] {
    return this.#begin().types.map((type, slot) => this.decode(present(values[slot]), type, valuation));
  }
}
