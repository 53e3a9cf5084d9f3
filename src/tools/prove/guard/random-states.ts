import { Set as ImmutableSet, List } from "immutable";
import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import { evaluate, holds } from "../../../core/interpreter/semantics/expressions.js";
import { Frame, State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { blankIn, type ScopeFact, scopeFactsOf } from "../../../core/model/analysis/scopes.js";
import { type Model, type Type, unwrapped } from "../../../core/model/ir.js";
import { functionFrom, isSparse, sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import {
  asProduct,
  compare,
  entriesOf,
  FunctionValue,
  itemTypes,
  product,
  type Value,
} from "../../../core/model/values/value.js";
import type { Random } from "../../../speed/search/walk/random-walk.js";
import { thresholdsOf, withNeighbours } from "../concrete/large-numbers.js";
import { DEFAULT_ROOM } from "../encode/encode.js";
import { BAGS } from "../encode/system.js";

const MAX_DRAWS = 30;

/** Draws type-correct states. It prefers full mailboxes, the ends of ranges, and numbers that the spec mentions. */
export class RandomStates {
  readonly #thresholds: readonly number[];

  /** @param room the most elements of a sequence without `max` */
  constructor(
    readonly model: Model,
    readonly room: number,
    readonly random: Random,
    numbers: readonly number[] = [],
  ) {
    this.#thresholds = withNeighbours([0, ...thresholdsOf(model), ...numbers]);
  }

  /** Replaces each variable of a state with a probability of 1 in `odds`. */
  vary({ values }: State, odds: number): State {
    const varied = values.map((old, slot) => (this.random.below(odds) === 0 ? this.#variable(slot, old) : old));
    const slots = this.model.proof?.sets?.slots ?? [];
    for (let draws = 1; draws <= MAX_DRAWS && !this.#isAssumed(varied); draws++)
      for (const slot of slots) {
        const old = present(values[slot]);
        varied[slot] = draws < MAX_DRAWS ? this.#variable(slot, old) : old;
      }
    for (const fact of scopeFactsOf(this.model)) varied[fact.slot] = this.#satisfying(fact, varied);
    return new State(varied);
  }

  /** Returns a value of the fact's variable that suits the labels. */
  #satisfying({ kind, slot, process, labels }: ScopeFact, values: readonly Value[]): Value {
    const { pc, parameter } = present(this.model.processes[process]);
    const blank = blankIn(slot, this.model);
    const repair = (own: Value, label: Value | undefined): Value => {
      if (!labels.includes(asProduct(present(label)).shape.index)) return own;
      if (kind === "blank") return evaluate(blank, new Frame(programOf(this.model), values));
      return own ?? this.value(unwrapped(blank.type));
    };
    const [whole, current] = [present(values[slot]), present(values[pc])];
    if (parameter === undefined) return repair(whole, current);
    return new FunctionValue(entriesOf(whole).map((own, member) => repair(own, entriesOf(current).get(member))));
  }

  /** True if the sets of `--every` satisfy their `assume`s. */
  #isAssumed(values: readonly Value[]): boolean {
    const assumptions = this.model.proof?.sets?.assumptions ?? [];
    const areTrue = () =>
      assumptions.every(({ condition }) => holds(condition, new Frame(programOf(this.model), values)));
    return unlessThrown([EvaluationFault], areTrue) ?? false;
  }

  #variable(slot: number, old: Value): Value {
    const { type, role, scope } = present(this.model.variables[slot]);
    if (scope?.kind === "temporary") return old;
    const forEachKey = (draw: () => Value): Value => new FunctionValue(entriesOf(old).map(draw));
    if (role.kind === "channel") {
      const { key, message, max, order } = present(this.model.channels[role.channel]);
      const mailbox = (): Value => List(this.#elements(message, max).sort(ORDERS[order].isSorted ? compare : () => 0));
      return key === undefined ? mailbox() : forEachKey(mailbox);
    }
    // Only the members of a process are keys of its variables.
    const hasMembers = "process" in role && this.model.processes[role.process]?.parameter !== undefined;
    return hasMembers && type.kind === "function" ? forEachKey(() => this.value(type.value)) : this.value(type);
  }

  #elements(type: Type, max = this.room >= BAGS ? DEFAULT_ROOM : this.room): Value[] {
    const length = sizeOf(type) === 0 ? 0 : this.random.oneOf([max, Math.min(1, max), this.random.below(max + 1)]);
    return Array.from({ length }, () => this.value(type));
  }

  value(type: Type): Value {
    switch (type.kind) {
      case "bool":
        return this.random.oneOf([false, true]);
      case "int":
        return this.#integer(-Infinity, Infinity);
      case "range":
        return this.#integer(type.low, type.high);
      case "symmetric":
        return product(type, this.random.below(type.size), []);
      case "option":
        return sizeOf(type.of) === 0 || this.random.below(3) === 0 ? null : this.value(type.of);
      case "set":
        return ImmutableSet(this.#elements(type.of, sizeOf(type.of) > 16 ? 3 : 2 * sizeOf(type.of)));
      case "seq":
        return List(this.#elements(type.of, type.max));
      case "function": {
        const keys = isSparse(type) ? this.#elements(type.key, 3) : valuesOf(type.key);
        return functionFrom(
          type,
          keys.map((key) => [key, this.value(type.value)]),
        );
      }
      default: {
        const variants = type.kind === "variants" ? [...type.variants.keys()] : [0];
        const variant = this.random.oneOf(
          variants.filter((each) => itemTypes(type, each).every((of) => sizeOf(of) !== 0)),
        );
        const items = itemTypes(type, variant).map((of) => this.value(of));
        return product(type, variant, items);
      }
    }
  }

  #integer(low: number, high: number): number {
    const small = Math.max(low, Math.min(high - 4, -1)) + this.random.below(Math.min(high - low + 1, 5));
    const wanted = this.random.oneOf([small, small, low, high, this.random.oneOf(this.#thresholds)]);
    return low <= wanted && wanted <= high && Math.abs(wanted) < 2 ** 52 ? wanted : small;
  }
}
