import { Set as ImmutableSet, List } from "immutable";
import { hasSortedMailboxes, ORDERS } from "../../base/channel-order.js";
import { present } from "../../base/present.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import type { InductionCell } from "../../contracts/temporal.js";
import { EvaluationFault } from "../../contracts/transition-system.js";
import { AccessWalk, type Facts, firstKeyOf, type StateAccess } from "../../model/analysis/accesses.js";
import { componentsOf, type Expr, type Model, type Type } from "../../model/ir.js";
import type { Program } from "../../model/program/program.js";
import { functionFrom, isSparse, MAX_SET_SIZE, sizeOf, valuesOf } from "../../model/values/domain.js";
import { namesIn } from "../../model/values/evaluation-rules.js";
import {
  asSequence,
  compare,
  denseFunction,
  itemTypes,
  product,
  same,
  setOfSorted,
  type Value,
} from "../../model/values/value.js";
import { evaluate } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";

/*
 * The cells of a state: the parts that a type-correct state can choose independently. A cell is a variable, or the
 * value of a function variable at one key. The cells that an expression reads are found in its text. Keys are exact if
 * they depend on constants and bound names alone.
 */

/** Temporaries have no cells. Those of functions are sorted by key, so that related ones are adjacent. */
export function cellsOf(program: Program): readonly InductionCell<Value>[] {
  const { model } = program;
  const tables = model.variables.map(({ type, role, scope }, slot): readonly InductionCell<Value>[] => {
    if (scope?.kind === "temporary") return [];
    if (role.kind === "channel") return channelCells(slot, role.channel, model);
    const members = "process" in role ? program.members[role.process] : undefined;
    if (members !== undefined && !members.includes(undefined) && type.kind === "function") {
      return members.map((key) => cell(slot, key, type.value));
    }
    if (type.kind !== "function" || scope !== undefined || sizeOf(type.key) > MAX_SET_SIZE)
      return [cell(slot, undefined, type)];
    return valuesOf(type.key).map((key) => cell(slot, key, type.value));
  });
  const alone = tables.flatMap((cells) => cells.filter(({ key }) => key === undefined));
  const keyed = tables.filter((cells) => cells.some(({ key }) => key !== undefined));
  const longest = Math.max(0, ...keyed.map(({ length }) => length));
  const byKey = Array.from({ length: longest }, (_, at) => keyed.flatMap((cells) => cells[at] ?? []));
  return [...alone, ...byKey.flat()];
}

function cell(slot: number, key: Value | undefined, type: Type): InductionCell<Value> {
  const size = sizeOf(type);
  if (type.kind !== "set") return { slot, key, size, valueAt: (index) => present(valuesOf(type)[index]) };
  // Compiled code needs only the masks, so a set is built on first use.
  const masks = (): readonly number[] => masksOfTypes.getOrInsertComputed(type, () => subsetMasks(sizeOf(type.of)));
  const sets = new Map<number, Value>();
  const build = (mask: number): Value => setOfSorted(valuesOf(type.of).filter((_, rank) => (mask >> rank) & 1));
  return { slot, key, size, masks, valueAt: (index) => sets.getOrInsertComputed(present(masks()[index]), build) };
}

const masksOfTypes = new WeakMap<Type, readonly number[]>();

/** Returns the subsets of this many elements in canonical order: by size, then by elements. */
function subsetMasks(elements: number): readonly number[] {
  const masks = [0];
  // Iteration over an array includes the elements added meanwhile.
  for (const mask of masks)
    for (let rank = 32 - Math.clz32(mask); rank < elements; rank++) masks.push(mask | (1 << rank));
  return masks;
}

/** Returns the mailboxes of a channel. If it is not `fifo`, their values are the sorted sequences. */
function channelCells(slot: number, index: number, model: Model): readonly InductionCell<Value>[] {
  const { key: keys, message, max, order } = present(model.channels[index]);
  const of = { kind: "seq", of: message, max } as const;
  let mailboxes: readonly Value[] | undefined;
  const values = (): readonly Value[] => {
    mailboxes ??= ORDERS[order].isSorted ? valuesOf(of).filter(isSorted) : valuesOf(of);
    return mailboxes;
  };
  const size = !ORDERS[order].isSorted || sizeOf(of) > MAX_SET_SIZE ? sizeOf(of) : values().length;
  const valueAt = (at: number): Value => present(values()[at]);
  if (keys === undefined) return [{ slot, key: undefined, size, valueAt }];
  return valuesOf(keys).map((key) => ({ slot, key, size, valueAt }));
}

function isSorted(mailbox: Value): boolean {
  const messages = asSequence(mailbox).toArray();
  return messages.every((message, at) => at === 0 || compare(present(messages[at - 1]), message) <= 0);
}

/** Returns the numbers of the cells that an expression reads. The `names` have their values in the frame. */
export function cellsRead(
  whole: Expr,
  cells: readonly InductionCell<Value>[],
  frame: Frame,
  names: ReadonlySet<number>,
): Set<number> {
  const read = new Set<number>();
  const factOf = (expr: Expr | undefined, values: Facts<Value>) => expr && constantValue(expr, frame, values);
  const access = (each: StateAccess, values: Facts<Value>): void => {
    const wanted = factOf(firstKeyOf(each), values);
    for (const [number, { slot, key }] of cells.entries()) {
      if (slot === each.slot && (wanted === undefined || key === undefined || same(key, wanted))) read.add(number);
    }
  };
  const bound = new Map([...names].map((number) => [number, present(frame.environment[number])]));
  new AccessWalk<Value>(frame.program.model, { access, factOf }, bound).visitExpr(whole);
  return read;
}

/** Evaluates an expression that depends on constants and names with known values alone; undefined for any other. */
function constantValue(expr: Expr, frame: Frame, values: Facts<Value>): Value | undefined {
  if (frame.summaryOf(expr).isFlexible) return undefined;
  for (const name of namesIn(expr)) {
    const value = values.get(name.number);
    if (value === undefined) return undefined;
    frame.bind(name, value);
  }
  return unlessThrown([EvaluationFault], () => evaluate(expr, frame));
}

/** Range of random ints. Specs mostly use small ones. */
const [LEAST, GREATEST] = [-2, 9];
/** Maximum length of sequences without a bound, and size of sets whose type has too many values. */
const MAX_ELEMENTS = 4;

/** Returns a random integer in 0..bound-1. */
export type Below = (bound: number) => number;

/** True if the cell's type contains no function with more keys than the language allows. */
export function isDrawable(cell: InductionCell<Value>, model: Model): boolean {
  const hasTooManyKeys = (type: Type): boolean =>
    (type.kind === "function" && !isSparse(type) && sizeOf(type.key) > MAX_SET_SIZE) ||
    componentsOf(type).some(hasTooManyKeys);
  return !hasTooManyKeys(typeOfCell(cell, model));
}

function typeOfCell({ slot, key }: InductionCell<Value>, model: Model): Type {
  const { type } = present(model.variables[slot]);
  return key !== undefined && type.kind === "function" ? type.value : type;
}

/**
 * Draws a random value for a cell. Sets get smaller with the number of `rejected` values: an invariant about all
 * elements is rarely true of half of all possible ones.
 */
export function drawCell(cell: InductionCell<Value>, model: Model, below: Below, rejected: number): Value {
  const value = drawValue(typeOfCell(cell, model), below, rejected);
  if (!hasSortedMailboxes(cell.slot, model)) return value;
  return asSequence(value).sort(compare).toList();
}

function drawValue(type: Type, below: Below, rejected: number): Value {
  const draw = (of: Type): Value => drawValue(of, below, rejected);
  const drawSeveral = (of: Type, max: number): Value[] => Array.from({ length: below(max + 1) }, () => draw(of));
  switch (type.kind) {
    case "int":
      return LEAST + below(GREATEST - LEAST + 1);
    case "bool":
      return below(2) === 1;
    case "range":
      return type.low + below(Math.min(type.high - type.low, type.isOpen ? GREATEST : Number.POSITIVE_INFINITY) + 1);
    case "variants":
    case "record":
    case "tuple": {
      const variant = type.kind === "variants" ? below(type.variants.length) : 0;
      return product(type, variant, itemTypes(type, variant).map(draw));
    }
    case "option":
      return below(2) === 0 ? null : draw(type.of);
    case "set":
      if (sizeOf(type.of) <= 64) return ImmutableSet(valuesOf(type.of).filter(() => below(2 + rejected) === 1));
      return ImmutableSet(drawSeveral(type.of, MAX_ELEMENTS));
    case "seq":
      return List(drawSeveral(type.of, Math.min(type.max ?? MAX_ELEMENTS, MAX_ELEMENTS)));
    case "function":
      if (isSparse(type))
        return functionFrom(
          type,
          drawSeveral(type.key, MAX_ELEMENTS).map((key) => [key, draw(type.value)]),
        );
      return denseFunction(valuesOf(type.key).map((key) => [key, draw(type.value)]));
    case "symmetric":
      return product(type, below(type.size), []);
  }
}
