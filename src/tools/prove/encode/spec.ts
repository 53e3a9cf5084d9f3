import { hasSortedMailboxes, ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Channel, Expr, Model, Type, Variable } from "../../../core/model/ir.js";
import { mapInOrder } from "../order/structural-order.js";
import { bagType } from "./bags.js";
import { lift } from "./concrete.js";
import { evaluate } from "./expressions.js";
import { newScope } from "./scope.js";
import type { SymbolicFault } from "./system.js";
import { needsRoom, type Universe, withLists } from "./types.js";
import { asKind, type SymbolicSet, type SymbolicValue } from "./values.js";

/** A model with the symbolic values that depend on its constants alone, like `Program`. */
export class Spec {
  /** By slot. */
  readonly types: readonly Type[];
  /** In structural order. */
  readonly slots: readonly number[];
  readonly #values = new Map<Expr, SymbolicValue>();
  readonly #faults: SymbolicFault[] = [];

  /** `given`: the first constants of an abstract spec. */
  constructor(
    readonly model: Model,
    readonly universe: Universe,
    readonly given: readonly SymbolicValue[] | undefined = undefined,
  ) {
    this.slots = universe.order.positions(model.variables);
    this.types = model.variables.map((variable, slot) => {
      const type = storedTypeOf(variable, model, this.holdsBags(slot));
      return universe.hasLists && !given && !hasSortedMailboxes(slot, model) ? withLists(type) : type;
    });
  }

  /** Like `bySlot.map`, but calls `change` in structural order. */
  mapSlots<Item, Result>(bySlot: readonly Item[], change: (item: Item, slot: number) => Result): Result[] {
    return mapInOrder(bySlot, this.slots, change);
  }

  /** The mailboxes of an abstract spec are sequences, as its mapping computes them. */
  holdsBags(slot: number): boolean {
    const { model, universe, given } = this;
    return universe.hasBags && !given && model.channels.some((each) => each.slot === slot && mayBeBag(each));
  }

  /** True if the interpreter has the values of the constants. */
  get isConcrete(): boolean {
    return this.given === undefined && this.universe.constants.size === 0;
  }

  constant(index: number): SymbolicValue {
    const { name, value, isSymbolic } = present(this.model.constants[index]);
    const known = this.given?.[index] ?? (isSymbolic ? present(this.universe.constants.get(name)) : undefined);
    if (known !== undefined) return known;
    if (!this.isConcrete || value.kind === "interval" || value.kind === "domain") return this.#valueOf(value);
    return this.#values.getOrInsertComputed(value, () =>
      lift(present(programOf(this.model).constants[index]), this.universe),
    );
  }

  /** Undefined for a process without a parameter. */
  membersOf(process: number): SymbolicSet | undefined {
    const { set } = present(this.model.processes[process]);
    return set && asKind(this.#valueOf(set), "set");
  }

  /** Returns the keys of a variable that has a value for each member of a process. */
  ownersOf(slot: number): SymbolicSet | undefined {
    const { role } = present(this.model.variables[slot]);
    return "process" in role ? this.membersOf(role.process) : undefined;
  }

  /** Returns the faults of all constants and of the members of all processes. */
  constantFaults(): readonly SymbolicFault[] {
    if (this.isConcrete) return [];
    for (const index of this.universe.order.positions(this.model.constants)) this.constant(index);
    for (const index of this.universe.order.positions(this.model.processes)) this.membersOf(index);
    return this.#faults;
  }

  #valueOf(expr: Expr): SymbolicValue {
    return this.#values.getOrInsertComputed(expr, () => evaluate(expr, { ...newScope(this), faults: this.#faults }));
  }
}

export function mayBeBag({ order, max, message }: Channel): boolean {
  return ORDERS[order].isBag && max === undefined && message.kind !== "option" && !needsRoom(message);
}

export function storedTypeOf({ type, role }: Variable, { channels, processes }: Model, isBag: boolean): Type {
  if (role.kind === "variable") return type;
  if (role.kind !== "channel")
    return type.kind === "function" && processes[role.process]?.set ? { ...type, isDense: true } : type;
  const { key, message, max, maxBound } = present(channels[role.channel]);
  const mailbox: Type = isBag
    ? bagType(message)
    : { kind: "seq", of: message, max, ...(maxBound !== undefined && { maxBound }) };
  return key === undefined ? mailbox : { kind: "function", key, value: mailbox };
}
