import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import {
  ALL_INTS,
  type Bound,
  componentsOf,
  isUnboundedInt,
  mapComponents,
  type Type,
  unwrapped,
} from "../../../core/contracts/types.js";
import { hasSymbolicBound } from "../../../core/model/symbolic-bounds.js";
import { isEnumerable, sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import { hasFunction } from "../../../core/model/values/maps.js";
import { itemTypes } from "../../../core/model/values/value.js";
import type { StructuralOrder } from "../order/structural-order.js";
import type { Term, Variable } from "../terms/term.js";
import { add, all, and, div, eq, implies, le, lt, max, min, mod, mul, nodeCount, sub } from "../terms/term.js";
import { isBagType } from "./bags.js";
import { lift } from "./concrete.js";
import { refuseTooLarge } from "./errors.js";
import { functionOn, heldKeys, valueOrNone } from "./functions.js";
import { arbitraryMembers, requireBoundedKeys } from "./layout.js";
import { compareByTags, indexOfTag, itemTypesAt, mapItems, orderedItems, productOf } from "./products.js";
import { everyCell, firstCells, mapCells, sequenceOf } from "./sequences.js";
import {
  everyElement,
  filter,
  image,
  interval,
  isSomeAnd,
  lazySet,
  MAX_LISTED_INTEGERS,
  setOf,
  unlistedSet,
} from "./sets.js";
import { Unencodable } from "./system.js";
import type { SymbolicFunction, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, asSequence, asTerm, isOption, isTerm, NONE, option } from "./values.js";

export type TypeOf<K extends Type["kind"]> = Extract<Type, { kind: K }>;

export const operators = { "+": add, "-": sub, "*": mul, div, mod, min, max };

/** A set or a function over a type with more values is an uninterpreted function. */
const MAX_LISTED_VALUES = 2500;
/** The expressions and terms that one call of the encoder may visit and make. It takes some seconds. */
const MAX_WORK = 3_000_000;

export function hasPartType(type: Type, isSought: (part: Type) => boolean): boolean {
  return isSought(type) || componentsOf(type).some((part) => hasPartType(part, isSought));
}

/** True if the type has finitely many values, whatever the constants are. */
export function isFiniteType(type: Type): boolean {
  const isInfinite = (part: Type) => part === ALL_INTS || isUnboundedInt(part);
  return !hasPartType(type, (part) => isInfinite(part) || (part.kind === "seq" && part.max === undefined));
}

export function isListType(type: Type): boolean {
  return "isList" in type;
}

function isUnboundedSequence(type: Type): boolean {
  if (type.kind !== "seq" || isBagType(type) || isListType(type)) return false;
  return type.max === undefined || type.maxBound !== undefined;
}

/** Marks the sequences that need room as lists. Elements of sets and keys keep their cells, which are arguments. */
export function withLists(type: Type): Type {
  if (!needsRoom(type) || type.kind === "set") return type;
  if (type.kind === "function") return { ...type, value: withLists(type.value) };
  return { ...mapComponents(type, withLists), ...(isUnboundedSequence(type) && { isList: true }) };
}

export function needsRoom(type: Type): boolean {
  return hasPartType(type, isUnboundedSequence);
}

/** The meaning of types, for some room and some symbolic constants. */
export class Universe {
  /** See `System.hasUnlistedLoop`. */
  hasUnlistedLoop = false;
  readonly #domains = new WeakMap<Type, SymbolicSet>();
  readonly #domainsByText = new Map<string, SymbolicSet>();
  #keepsWrittenOrder = false;
  #hasReordered = false;
  #workLimit = nodeCount() + MAX_WORK;

  constructor(
    readonly order: StructuralOrder,
    readonly room: number,
    readonly constants: ReadonlyMap<string, Variable>,
    /** The operations whose overflow is a fault: see overflows.ts. */
    readonly overflows: ReadonlySet<Span>,
    readonly hasBags = false,
    readonly hasLists = false,
  ) {}

  /** Chooses an order for conditions of which one can end the evaluation. */
  reordered<Item>(written: readonly Item[], sorted: readonly Item[]): readonly Item[] {
    if (this.#keepsWrittenOrder) return written;
    this.#hasReordered ||= sorted.some((each, at) => each !== written[at]);
    return sorted;
  }

  /** A reordered condition can come before the one that guards it. If that causes a refusal, no more are reordered. */
  inEitherOrder<Result>(encode: () => Result): Result {
    this.#hasReordered = false;
    try {
      return encode();
    } catch (error) {
      if (!(error instanceof Unencodable && this.#hasReordered)) throw error;
    }
    this.restartWork();
    this.#keepsWrittenOrder = true;
    try {
      return encode();
    } catch (error) {
      this.#keepsWrittenOrder = false;
      throw error;
    }
  }

  restartWork(): void {
    this.#workLimit = nodeCount() + MAX_WORK;
  }

  countWork(amount = 1): void {
    this.#workLimit -= amount;
    if (nodeCount() > this.#workLimit) refuseTooLarge();
  }

  bound(bound: Bound): Term {
    if (typeof bound === "number") return bound;
    if (typeof bound === "string") return present(this.constants.get(bound));
    return operators[bound.operator](this.bound(bound.left), this.bound(bound.right));
  }

  boundsOf(type: TypeOf<"int" | "range">): readonly [low: Term | undefined, high: Term | undefined] {
    if (type.kind === "int" || type === ALL_INTS) return [undefined, undefined];
    return [this.bound(type.lowBound ?? type.low), type.isOpen ? undefined : this.bound(type.highBound ?? type.high)];
  }

  cellsOf(type: TypeOf<"seq">): number {
    return isUnboundedSequence(type) ? this.room : present(type.max);
  }

  /** Returns the values of a type. Equal types have the same set. Its members only cover sequences within the room. */
  domainOf(type: Type): SymbolicSet {
    return this.#domains.getOrInsertComputed(type, () => {
      const text = JSON.stringify(type, (_, part: unknown) => (part === ALL_INTS ? { kind: "int" } : part));
      return this.#domainsByText.getOrInsertComputed(text, () => this.#makeDomain(type));
    });
  }

  #makeDomain(type: Type): SymbolicSet {
    const has = (value: SymbolicValue): Term => this.fits(value, type);
    const [low, high] = type.kind === "range" ? this.boundsOf(type) : [];
    if (low !== undefined && high !== undefined) return interval(low, high);
    const isWide = hasPartType(type, (part) => part.kind === "range" && sizeOf(part) > MAX_LISTED_INTEGERS);
    if (isWide || hasSymbolicBound(type) || !isEnumerable(type) || sizeOf(type) > MAX_LISTED_VALUES)
      return unlistedSet(() => arbitraryMembers(type, this).map((each) => ({ ...each, guard: has(each.value) })), has);
    const values = () =>
      valuesOf(type)
        .map((value) => lift(value, this))
        .sort(compareByTags);
    return lazySet(() => values().map((value) => ({ guard: true, value })), has);
  }

  /** True if `valueInType` finds the value in the type, with mathematical integers. */
  fits(value: SymbolicValue, type: Type): Term {
    if (type.kind === "option") {
      const { isSome, content } = asOption(value);
      return content === undefined || implies(isSome, this.fits(content, type.of));
    }
    if (isOption(value)) return isSomeAnd(value, (content) => this.fits(content, type));
    const partsFit = (): Term => everyPart(value, type, (part, of) => this.fits(part, of));
    switch (type.kind) {
      case "int":
      case "range": {
        const [low, high] = this.boundsOf(type);
        return and(low === undefined || le(low, asTerm(value)), high === undefined || le(asTerm(value), high));
      }
      case "symmetric":
        return lt(asKind(value, "product").tag, this.bound(type.sizeBound ?? type.size));
      case "seq": {
        if (isBagType(type)) return asKind(value, "bag").counts.keys === this.domainOf(type.of);
        const most = type.maxBound ?? type.max;
        return and(most === undefined || le(asSequence(value).length, this.bound(most)), partsFit());
      }
      case "function":
        return this.#fitsFunction(asKind(value, "function"), type);
      default:
        return partsFit();
    }
  }

  #fitsFunction(map: SymbolicFunction, type: TypeOf<"function">): Term {
    const keys = this.domainOf(type.key);
    requireBoundedKeys(type);
    const isPartial = type.value.kind === "option";
    if (!isPartial && !isFiniteType(type.key)) return false;
    if (map.keys === keys)
      return everyElement(isPartial ? map.support : keys, (key) => this.fits(map.at(key), type.value));
    return and(
      everyElement(heldKeys(map), (key) => and(keys.has(key), this.fits(map.at(key), type.value))),
      isPartial || everyElement(keys, (key) => asOption(valueOrNone(map, key)).isSome),
    );
  }

  isWithinRoom(value: SymbolicValue, type: Type): Term {
    if (!needsRoom(type)) return true;
    const { isSome, content } = asOption(value);
    if (content === undefined) return true;
    const whole = unwrapped(type);
    const isShort = !isUnboundedSequence(whole) || le(asSequence(content).length, this.room);
    const areShort = everyPart(content, whole, (part, of) => this.isWithinRoom(part, of));
    return implies(isSome, and(isShort, areShort));
  }

  /**
   * Returns an equal value whose functions have the keys of the type, provided that the value fits.
   *
   * @param isWithinRoom true if cells beyond the room can be dropped
   */
  conform(value: SymbolicValue, type: Type, isWithinRoom = false): SymbolicValue {
    const conform = (part: SymbolicValue, of: Type) => this.conform(part, of, isWithinRoom);
    const { isSome, content } = asOption(value);
    if (content === undefined) return this.blank(type);
    if (type.kind === "option") return option(isSome, conform(content, type.of));
    if (isTerm(content)) return content;
    switch (type.kind) {
      case "set": {
        const [set, domain] = [asKind(content, "set"), this.domainOf(type.of)];
        if (domain.isListed && !set.isListed) return filter(domain, set.has);
        return hasFunction(type.of) ? image(set, (element) => conform(element, type.of)) : set;
      }
      case "seq": {
        const whole = asSequence(content);
        const isCut = !isListType(type) && (isWithinRoom || !isUnboundedSequence(type));
        return mapCells(isCut ? firstCells(whole, this.cellsOf(type)) : whole, (cell) => conform(cell, type.of));
      }
      case "function": {
        const [map, keys] = [asKind(content, "function"), this.domainOf(type.key)];
        if (map.keys === keys) return functionOn(keys, (key) => conform(map.at(key), type.value), map.support);
        const support = image(heldKeys(map), (key) => conform(key, type.key));
        return functionOn(keys, (key) => conform(valueOrNone(map, key), type.value), support);
      }
      default: {
        const product = asKind(content, "product");
        const items = [...product.items].map(([tag, own]) => {
          const types = itemTypesAt(type, tag, product.order);
          return [tag, mapItems(types, tag, product.order, (of, at) => conform(present(own[at]), of))] as const;
        });
        return { ...product, items: new Map(items) };
      }
    }
  }

  /** Returns some value of the right kind, as the result of an operation with a fault. */
  blank(type: Type): SymbolicValue {
    switch (type.kind) {
      case "bool":
        return false;
      case "int":
      case "range":
        return 0;
      case "option":
        return NONE;
      case "set":
        return setOf([]);
      case "seq":
        return sequenceOf([]);
      case "function":
        return functionOn(setOf([]), () => NONE);
      default: {
        const index = indexOfTag(0, this.order.membersOf(type));
        return productOf(type, index, itemTypes(type, index), this, (of) => this.blank(of));
      }
    }
  }
}

/** Tests the values directly inside a value that is no option. */
function everyPart(value: SymbolicValue, type: Type, test: (part: SymbolicValue, type: Type) => Term): Term {
  if (isTerm(value)) return true;
  switch (type.kind) {
    case "set":
      return everyElement(asKind(value, "set"), (element) => test(element, type.of));
    case "seq":
      return everyCell(asSequence(value), (cell) => test(cell, type.of));
    case "function": {
      const map = asKind(value, "function");
      return everyElement(map.support, (key) => and(test(key, type.key), test(map.at(key), type.value)));
    }
    default: {
      const product = asKind(value, "product");
      const cases = [...product.items].map(([tag, items]) => {
        const types = orderedItems(itemTypesAt(type, tag, product.order), tag, product.order);
        return implies(eq(product.tag, tag), all(types.map(([at, of]) => test(present(items[at]), of))));
      });
      return all(cases);
    }
  }
}
