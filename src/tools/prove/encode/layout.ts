import { present } from "../../../core/base/present.js";
import { type Type, typeName } from "../../../core/contracts/types.js";
import type { MemberOrder } from "../order/structural-order.js";
import {
  and,
  apply,
  boolVariable,
  eq,
  functionSymbol,
  highOf,
  intVariable,
  ite,
  lowOf,
  lt,
  type Sort,
  sortOf,
  type Term,
} from "../terms/term.js";
import { isBagType, messagesIn, occurrencesOf } from "./bags.js";
import { refuse } from "./errors.js";
import { functionOn, tableOn, valueOrNone } from "./functions.js";
import { times } from "./logic.js";
import { itemTypesAt, mapItems, orderedItems } from "./products.js";
import { cellAt, list, sequence } from "./sequences.js";
import { filter, hasConstantElements, image, interval, setOf, unlistedSet } from "./sets.js";
import type { Unknown } from "./system.js";
import { hasPartType, isFiniteType, isListType, needsRoom, type TypeOf, type Universe } from "./types.js";
import type { Member, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, asSequence, asTerm, isConstant, isTerm, NONE, option, variant } from "./values.js";

/*
 * Makes an arbitrary value of a type from unknowns. A set or a function over few values has unknowns for each. Over
 * other types it has uninterpreted functions, whose arguments are the parts of the element or key.
 *
 * Every value of the type within the room is among the results, and `write` finds the values of the unknowns for it.
 * Some results may be outside the type, if its bounds are symbolic or a range is empty.
 */

export interface Layout {
  /** `keys` are the arguments from the functions around this value. */
  read(keys: readonly Term[]): SymbolicValue;
  /** The value is constant. */
  write(value: SymbolicValue, keys: readonly Term[], put: Put): void;
}

type Put = (unknown: Unknown, keys: readonly Term[], value: Term) => void;

export interface Place {
  readonly name: string;
  readonly parameters: readonly Sort[];
  /** Receives the new unknowns. */
  readonly unknowns: Unknown[];
  readonly universe: Universe;
}

/** An unknown is as costly for the solver as this many terms. */
const UNKNOWN_WORK = 30;

function inside(place: Place, suffix: string): Place {
  return { ...place, name: place.name + suffix };
}

function scalarLayout(place: Place, sort: Sort, low = -Infinity, high = Infinity): Layout {
  if (low >= high) return { read: () => low, write: () => undefined };
  const { name, parameters, unknowns, universe } = place;
  universe.countWork(UNKNOWN_WORK);
  const variable = () => (sort === "Bool" ? boolVariable(name) : intVariable(name, low, high));
  const unknown = parameters.length === 0 ? variable() : functionSymbol(name, parameters, sort, low, high);
  unknowns.push(unknown);
  return {
    read: (keys) => ("operator" in unknown ? unknown : apply(unknown, keys)),
    write: (value, keys, put) => put(unknown, keys, asTerm(value)),
  };
}

export function layoutOf(type: Type, place: Place): Layout {
  switch (type.kind) {
    case "bool":
      return scalarLayout(place, "Bool");
    case "int":
    case "range": {
      const [low = -Infinity, high = Infinity] = place.universe.boundsOf(type);
      return scalarLayout(place, "Int", lowOf(low), highOf(high));
    }
    case "option":
      return optionLayout(type, place);
    case "set":
      return setLayout(place.universe.domainOf(type.of), type.of, place);
    case "seq":
      if (isListType(type)) return listLayout(type.of, place);
      return isBagType(type) ? bagLayout(type.of, place) : sequenceLayout(type, place);
    case "function":
      if (type.value.kind !== "option" && !isFiniteType(type.key)) refuse("a total function on an infinite type");
      return functionLayout(place.universe.domainOf(type.key), type, place);
    default:
      return productLayout(type, place);
  }
}

function optionLayout(type: TypeOf<"option">, place: Place): Layout {
  const [flag, inner] = [scalarLayout(inside(place, "?"), "Bool"), layoutOf(type.of, place)];
  return {
    read: (keys) => option(asTerm(flag.read(keys)), inner.read(keys)),
    write(value, keys, put) {
      flag.write(value !== NONE, keys, put);
      if (value !== NONE) inner.write(value, keys, put);
    },
  };
}

function itemTypesByTag(type: Type, order: MemberOrder | undefined): readonly (readonly Type[])[] {
  return times(type.kind === "variants" ? type.variants.length : 1, (tag) => itemTypesAt(type, tag, order));
}

function productLayout(type: Type, place: Place): Layout {
  const order = place.universe.order.membersOf(type);
  const types = itemTypesByTag(type, order);
  const tags = type.kind === "symmetric" ? highOf(place.universe.bound(type.sizeBound ?? type.size)) : types.length;
  const tag = scalarLayout(place, "Int", 0, tags - 1);
  const layouts = types.map((items, index) =>
    mapItems(items, index, order, (of, at) => layoutOf(of, inside(place, `.${index}.${at}`))),
  );
  const withItems = [...layouts.entries()].filter(([, items]) => items.length > 0);
  return {
    read: (keys) => ({
      kind: "product",
      order,
      tag: asTerm(tag.read(keys)),
      items: new Map(
        withItems.map(([index, items]) => [index, mapItems(items, index, order, (item) => item.read(keys))]),
      ),
    }),
    write(value, keys, put) {
      const product = asKind(value, "product");
      tag.write(product.tag, keys, put);
      for (const [index, items] of product.items) writeAll(present(layouts[index]), items, keys, put);
    },
  };
}

function writeAll(layouts: readonly Layout[], values: readonly SymbolicValue[], keys: readonly Term[], put: Put): void {
  for (const [at, value] of values.entries()) present(layouts[at]).write(value, keys, put);
}

function sequenceLayout(type: TypeOf<"seq">, place: Place): Layout {
  const room = place.universe.cellsOf(type);
  place.universe.countWork(room);
  const length = scalarLayout(inside(place, ".len"), "Int", 0, room);
  const cells = times(room, (at) => layoutOf(type.of, inside(place, `[${at + 1}]`)));
  const readCells = (keys: readonly Term[]) => cells.map((cell) => cell.read(keys));
  return {
    read: (keys) => sequence(asTerm(length.read(keys)), readCells(keys)),
    write(value, keys, put) {
      length.write(asKind(value, "sequence").length, keys, put);
      writeAll(cells, asKind(value, "sequence").cells, keys, put);
    },
  };
}

function listLayout(of: Type, place: Place): Layout {
  const length = scalarLayout(inside(place, ".len"), "Int", 0);
  const cell = layoutOf(of, { ...place, parameters: [...place.parameters, "Int"] });
  return {
    read: (keys) => list(asTerm(length.read(keys)), (position) => cell.read([...keys, position])),
    write(value, keys, put) {
      const { cells } = asKind(value, "sequence");
      length.write(cells.length, keys, put);
      for (const [at, each] of cells.entries()) cell.write(each, [...keys, at + 1], put);
    },
  };
}

function bagLayout(message: Type, place: Place): Layout {
  const value: Type = { kind: "range", low: 0, high: Number.MAX_SAFE_INTEGER, isOpen: true };
  const messages = place.universe.domainOf(message);
  const counts = functionLayout(messages, { kind: "function", key: message, value }, place);
  return {
    read: (keys) => ({ kind: "bag", counts: asKind(counts.read(keys), "function") }),
    write(mailbox, keys, put) {
      const copies = functionOn(messages, (each) => occurrencesOf(each, mailbox), messagesIn(mailbox));
      counts.write(copies, keys, put);
    },
  };
}

function atKey(place: Place, key: SymbolicValue, index: number): Place {
  return inside(place, isTerm(key) && isConstant(key) ? `[${key}]` : `[.${index}]`);
}

function withKey(place: Place, type: Type): Place {
  return { ...place, parameters: [...place.parameters, ...argumentsOf(NONE, type, place.universe).map(sortOf)] };
}

/** The layout of a subset of `domain`, whose elements have the given type. */
export function setLayout(domain: SymbolicSet, type: Type, place: Place): Layout {
  if (domain.isListed) {
    const members = domain.members().map((member, at) => {
      return { ...member, flag: scalarLayout(atKey(place, member.value, at), "Bool") };
    });
    return {
      read: (keys) =>
        setOf(members.map(({ guard, value, flag }) => ({ guard: and(guard, asTerm(flag.read(keys))), value }))),
      write(set, keys, put) {
        for (const { value, flag } of members) flag.write(asKind(set, "set").has(value), keys, put);
      },
    };
  }
  const { universe } = place;
  const isLarge = (part: Type): boolean =>
    (part.kind === "set" || part.kind === "function") &&
    !hasConstantElements(universe.domainOf(part.kind === "set" ? part.of : part.key));
  if (hasPartType(type, isLarge)) return familyLayout(domain, type, place);
  const flag = scalarLayout(withKey(place, type), "Bool");
  const extend = (keys: readonly Term[], element: SymbolicValue) => [...keys, ...argumentsOf(element, type, universe)];
  return {
    read: (keys) =>
      filter(domain, (each) => and(universe.isWithinRoom(each, type), asTerm(flag.read(extend(keys, each))))),
    write(set, keys, put) {
      for (const { value } of asKind(set, "set").members()) flag.write(true, extend(keys, value), put);
    },
  };
}

/** Elements such as quorums have too many parts to be arguments. They are numbered, and may occur more than once. */
function familyLayout(domain: SymbolicSet, type: Type, place: Place): Layout {
  const length = scalarLayout(inside(place, ".len"), "Int", 0);
  const element = layoutOf(type, { ...place, parameters: [...place.parameters, "Int"] });
  return {
    read(keys) {
      const numbered = image(interval(1, asTerm(length.read(keys))), (at) => element.read([...keys, asTerm(at)]));
      return unlistedSet(filter(numbered, domain.has).members);
    },
    write(set, keys, put) {
      const members = asKind(set, "set").members();
      length.write(members.length, keys, put);
      for (const [at, { value }] of members.entries()) element.write(value, [...keys, at + 1], put);
    },
  };
}

/** Refuses a function whose keys `Universe.domainOf` does not cover. */
export function requireBoundedKeys({ key }: TypeOf<"function">): void {
  if (needsRoom(key))
    refuse("a function whose keys contain sequences without a fixed `max`", undefined, "sequence in a key");
}

export function functionLayout(domain: SymbolicSet, type: TypeOf<"function">, place: Place): Layout {
  if (isConstant(domain)) {
    const layouts = domain.members().map(({ value }, at) => layoutOf(type.value, atKey(place, value, at)));
    const readAll = (keys: readonly Term[]) => layouts.map((layout) => layout.read(keys));
    const valuesOf = (map: SymbolicValue) => domain.members().map(({ value }) => asKind(map, "function").at(value));
    return {
      read: (keys) => tableOn(domain, readAll(keys)),
      write: (map, keys, put) => writeAll(layouts, valuesOf(map), keys, put),
    };
  }
  requireBoundedKeys(type);
  const inner = layoutOf(type.value, withKey(place, type.key));
  const extend = (keys: readonly Term[], key: SymbolicValue) => [
    ...keys,
    ...argumentsOf(key, type.key, place.universe),
  ];
  return {
    read: (keys) => functionOn(domain, (key) => inner.read(extend(keys, key))),
    write(value, keys, put) {
      const map = asKind(value, "function");
      for (const { value: key } of map.support.members()) inner.write(map.at(key), extend(keys, key), put);
    },
  };
}

/** Values of the type within the room are equal exactly if their arguments are. Absent parts are 0 or false. */
function argumentsOf(value: SymbolicValue, type: Type, universe: Universe, isPresent: Term = true): Term[] {
  const { isSome, content = universe.blank(type) } = asOption(value);
  const ofPart = (part: SymbolicValue | undefined, of: Type, guard: Term = true): Term[] =>
    argumentsOf(part ?? NONE, of, universe, and(isPresent, guard));
  const valuesIn = (of: Type): readonly SymbolicValue[] => {
    const domain = universe.domainOf(of);
    if (!hasConstantElements(domain))
      refuse(
        `\`${typeName(type)}\` inside the keys of a map, an element of a set, or a message`,
        "give its elements a small type of fixed size, or keep it in a variable and pass only its key",
        "collection in a key",
      );
    return domain.members().map((member) => member.value);
  };
  switch (type.kind) {
    case "bool":
      return [and(isPresent, asTerm(content))];
    case "int":
    case "range":
      return [ite(isPresent, asTerm(content), 0)];
    case "option":
      return [and(isPresent, isSome), ...ofPart(content, type.of, isSome)];
    case "set":
      return valuesIn(type.of).map((element) => and(isPresent, asKind(content, "set").has(element)));
    case "seq": {
      const whole = asSequence(content);
      const parts = times(universe.cellsOf(type), (at) => ofPart(cellAt(whole, at + 1), type.of, lt(at, whole.length)));
      return [ite(isPresent, whole.length, 0), ...parts.flat()];
    }
    case "function": {
      const [map, keys] = [asKind(content, "function"), universe.domainOf(type.key)];
      return valuesIn(type.key).flatMap((key) => ofPart(valueOrNone(map, key), type.value, keys.has(key)));
    }
    default: {
      const { tag, items } = asKind(content, "product");
      const order = universe.order.membersOf(type);
      const parts = itemTypesByTag(type, order).flatMap((types, index) =>
        orderedItems(types, index, order).flatMap(([at, of]) => ofPart(items.get(index)?.[at], of, eq(tag, index))),
      );
      return type.kind === "record" || type.kind === "tuple" ? parts : [ite(isPresent, tag, 0), ...parts];
    }
  }
}

type Arbitrary = Omit<Member, "guard">;

export function arbitraryValue(type: Type, universe: Universe): Arbitrary {
  const unknowns: Unknown[] = [];
  return { value: layoutOf(type, { name: "x", parameters: [], unknowns, universe }).read([]), unknowns };
}

const MAX_CASES = 16;

/** Covers a type with a value for each variant, so that bound variables are direct arguments of functions. */
export function arbitraryMembers(type: Type, universe: Universe): readonly Arbitrary[] {
  if (type.kind === "option") return [{ unknowns: [], value: NONE }, ...arbitraryMembers(type.of, universe)];
  const order = universe.order.membersOf(type);
  const types = itemTypesByTag(type, order);
  if (types.every((items) => items.length === 0)) return [arbitraryValue(type, universe)];
  return types.flatMap((items, tag) => {
    let rows: (readonly Arbitrary[])[] = [[]];
    const fields = orderedItems(items, tag, order);
    for (const [, of] of fields) {
      const cases = () => (rows.length < MAX_CASES ? arbitraryMembers(of, universe) : [arbitraryValue(of, universe)]);
      rows = rows.flatMap((row) => cases().map((item) => [...row, item]));
    }
    return rows.map((row) => {
      const values = items.map((_, at) => present(row[fields.findIndex(([field]) => field === at)]).value);
      return { unknowns: row.flatMap(({ unknowns }) => unknowns), value: variant(tag, values, order) };
    });
  });
}
