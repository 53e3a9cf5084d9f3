import { FALSE, fromInteger, TRUE, type Value } from "../../values/index.js";
import type { Observed } from "../shapes/observed.js";
import type { Cell, Place } from "../shapes/places.js";
import {
  ALWAYS,
  and,
  atMost,
  equals,
  type Guarded,
  ifElse,
  isLiteral,
  less,
  literal,
  NEVER,
  type Node,
  not,
  or,
  select,
} from "../terms/index.js";
import { boundsOf, functionOf, itemsOf, NO_MEMBERS, numberOf, storable } from "../values/access.js";
import { membersAmong } from "../values/items.js";
import type { Run } from "../values/run.js";
import {
  boolean,
  integer,
  mixed,
  NOTHING,
  optionsOf,
  type Single,
  type Symbolic,
  set,
  table,
} from "../values/symbolic.js";

export type Writes = Map<Cell, Node>;

/** More missing constants than these are likely to come from branches that are never taken. */
const MAX_MISSING_VALUES = 64;
const MAX_MISSING_ELEMENTS = 16;

/** The symbolic value in the cells of a place, and the writes that replace it. It mirrors `decode` and `encode`. */
export class StoredValue {
  readonly value: Symbolic;
  readonly #parts = new Map<Value, StoredValue>();
  /** The constants that code can store, and the shape lacks. */
  readonly #missing = { values: new Set<Value>(), elements: new Set<Value>() };

  /** @param isUsed where the value around it has this part */
  constructor(
    private readonly run: Run,
    private readonly place: Place,
    private readonly read = (cell: Cell): Node => run.graph.cell(cell),
    private readonly isUsed = ALWAYS,
  ) {
    const { shape, atomTags, functionTag, setTag, bits } = place;
    const tag = this.read(place.tag);
    const is = (code: number): Node => equals(tag, literal(code));
    const options: Guarded<Single>[] = [...atomTags].map(([atom, code]) => ({
      guard: is(code),
      value: run.constant(atom),
    }));
    if (shape.low <= shape.high)
      options.unshift({ guard: atMost(tag, literal(shape.high)), value: integer(run, tag, shape.low, shape.high) });
    if (functionTag !== undefined) options.push({ guard: is(functionTag), value: this.#table(is(functionTag)) });
    if (setTag !== undefined) {
      const members = new Map([...bits].map(([element, bit]) => [element, this.#isSet(bit)]));
      options.push({ guard: is(setTag), value: set(run, members) });
    }
    const ofTrue = options.length === 2 && atomTags.has(FALSE) ? atomTags.get(TRUE) : undefined;
    this.value = ofTrue === undefined ? mixed(options) : boolean(run, is(ofTrue));
  }

  #isSet(bit: Cell): Node {
    return equals(this.read(bit), literal(1));
  }

  #table(isFunction: Node): Single {
    const length = this.place.length && this.read(this.place.length);
    const entries = new Map<Value, Guarded<Symbolic>>();
    for (const [key, { flag, place }] of this.place.entries) {
      const guard = length ? less(literal(entries.size), length) : flag ? this.#isSet(flag) : ALWAYS;
      const part = new StoredValue(this.run, place, this.read, and(and(this.isUsed, isFunction), guard));
      this.#parts.set(key, part);
      entries.set(key, { guard, value: part.value });
    }
    const isTuple = [...entries].every(
      ([key, { guard }], at) => guard === ALWAYS && key === fromInteger(this.run.heap, at + 1),
    );
    return table(this.run, entries, isTuple ? literal(entries.size) : length);
  }

  /** Adds the writes of a new value. Fails where it is outside the shape. Resets the cells that it does not use. */
  store(value: Symbolic, writes: Writes, isUsed = ALWAYS): void {
    if (value === this.value && isUsed === this.isUsed) return;
    const { run, place } = this;
    run.graph.tick();
    const options = isUsed === NEVER ? [] : optionsOf(value);
    if (options.length === 0) run.fail(isUsed);
    const tags = run.under(isUsed, () => run.map(options, (option) => this.#tagOf(storable(run, option))));
    this.#put(place.tag, isUsed, select(tags), writes);
    const ofKind = (kind: string): Guarded<Symbolic> => {
      const { guard = NEVER, value: found = NOTHING } = options.find((option) => option.value.kind === kind) ?? {};
      return { guard: and(isUsed, guard), value: found };
    };
    if (place.functionTag !== undefined) this.#storeFunction(ofKind("function"), writes);
    if (place.setTag !== undefined) this.#storeSet(ofKind("set"), writes);
  }

  #put(cell: Cell, isUsed: Node, number: Node, writes: Writes): void {
    if (cell.slot < 0) return;
    const stored = ifElse(isUsed, number, literal(cell.low));
    if (stored !== this.read(cell)) writes.set(cell, stored);
  }

  #tagOf(value: Single): Node {
    const { run, place } = this;
    if (value.form === "boolean") {
      const of = (guard: Node, truth: Value): Node => run.under(guard, () => this.#tagOf(run.constant(truth)));
      return ifElse(value.node, of(value.node, TRUE), of(not(value.node), FALSE));
    }
    if (value.kind === "integer") return this.#checkedNumber(value);
    const ofAtom = value.form === "constant" ? place.atomTags.get(value.value) : undefined;
    const tag = value.kind === "function" ? place.functionTag : value.kind === "set" ? place.setTag : ofAtom;
    if (tag === undefined) this.#misfit(ALWAYS, value);
    return literal(tag ?? place.tag.low);
  }

  #checkedNumber(value: Single): Node {
    const {
      run,
      place: { shape },
    } = this;
    const [number, { low, high }] = [numberOf(run, value), boundsOf(run, value)];
    const isBelow = low < shape.low ? less(number, literal(shape.low)) : NEVER;
    this.#misfit(or(isBelow, high > shape.high ? less(literal(shape.high), number) : NEVER), value);
    if (number.operation !== "if") return number;
    for (const arm of [number.second, number.third])
      if (isLiteral(arm) && arm.low >= low && arm.low <= high) this.#missing.values.add(fromInteger(run.heap, arm.low));
    return number;
  }

  #misfit(condition: Node, value: Symbolic): void {
    if (condition !== NEVER && value.form === "constant") this.#missing.values.add(value.value);
    this.run.fail(condition);
  }

  #storeFunction({ guard: isUsed, value }: Guarded<Symbolic>, writes: Writes): void {
    const { run, place } = this;
    const { entries } = run.under(isUsed, () => functionOf(run, value));
    for (const [key, { guard }] of entries) if (!place.entries.has(key)) this.#misfit(and(isUsed, guard), value);
    if (place.length) this.#put(place.length, isUsed, run.under(isUsed, () => itemsOf(run, value)).length, writes);
    for (const [key, { flag }] of place.entries) {
      const { guard = NEVER, value: part = NOTHING } = entries.get(key) ?? {};
      if (flag !== undefined) this.#put(flag, and(isUsed, guard), literal(1), writes);
      else if (place.length === undefined) this.#misfit(and(isUsed, not(guard)), value);
      this.#parts.get(key)?.store(part, writes, and(isUsed, guard));
    }
  }

  #storeSet({ guard: isUsed, value }: Guarded<Symbolic>, writes: Writes): void {
    const {
      run,
      place: { bits },
    } = this;
    const members = isUsed === NEVER ? NO_MEMBERS : run.under(isUsed, () => membersAmong(run, value, bits));
    members.forEach((guard, element) => {
      if (bits.has(element)) return;
      this.#missing.elements.add(element);
      run.fail(and(isUsed, guard));
    });
    bits.forEach((bit, element) => {
      const isMember = and(isUsed, members.get(element) ?? NEVER);
      if (isMember !== this.#isSet(bit)) this.#put(bit, isMember, literal(1), writes);
    });
  }

  /** Adds the constants that the stores so far have missed, such as rare labels. More are added after failures. */
  addMissing(observed: Observed | undefined, failures: number): void {
    if (observed === undefined) return;
    const { values, elements } = this.#missing;
    if (values.size <= MAX_MISSING_VALUES) for (const value of values) observed.add(value);
    if (elements.size > 0 && elements.size <= MAX_MISSING_ELEMENTS * 4 ** failures) observed.addElements([...elements]);
    for (const [key, part] of this.#parts) part.addMissing(observed.find(key), failures);
  }
}
