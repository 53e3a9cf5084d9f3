import type { Expr } from "../../model/ir.js";
import { FunctionValue, Product, type Value } from "../../model/values/value.js";
import { allParts } from "../../model/visit.js";
import type { Frame } from "./frame.js";

/*
 * Bounds the work of replaying and explaining a step. It is counted in evaluated nodes, so that a result does not
 * depend on the machine. The interpreter evaluates about ten million a second.
 *
 * Compiled code can be a thousand times faster on nested loops. So a loop that the step needs is given to compiled code
 * once it has proved costly. A value that only explains the step is left out instead.
 */

/** A loop is costly once its evaluations of more than `CHEAP_WORK` add up to `COSTLY_WORK`. */
const CHEAP_WORK = 5000;
const COSTLY_WORK = 200_000;

/** The work for the value of a part of an explanation, and for a `show` or a `says`. */
export const PART_WORK = 1_000_000;
const TEXT_WORK = 5_000_000;

export const TOO_COSTLY = "its evaluation takes too long";

class TooMuchWork extends Error {}

let work = 0;
let limit = Number.POSITIVE_INFINITY;

export const interpretedWork = (): number => work;

export function countWork(nodes: number): void {
  work += nodes;
  if (work > limit) throw new TooMuchWork();
}

const ELEMENTS_PER_NODE = 4;

/** Counts the work of a built-in operation that visits each element of a value. Returns the value. */
export function countElements<V extends Value>(value: V): V {
  const size = elementCountOf(value);
  if (size !== undefined) countWork(Math.floor(size / ELEMENTS_PER_NODE));
  return value;
}

function elementCountOf(value: Value): number | undefined {
  if (typeof value !== "object" || value === null || value instanceof Product) return undefined;
  return value instanceof FunctionValue ? value.entries.size : value.size;
}

/** Building a small set or function takes as long as this many nodes. */
const COLLECTION_WORK = 100;
/** Each further element adds `ELEMENT_WORK`. No budget is enough to list all collections of this size. */
const SMALL_COLLECTION = 100;
const ELEMENT_WORK = 10;

export function* countingCollections(values: Iterable<Value>): Generator<Value> {
  for (const value of values) {
    const further = Math.max(0, (elementCountOf(value) ?? 0) - SMALL_COLLECTION);
    countWork(COLLECTION_WORK + ELEMENT_WORK * further);
    yield value;
  }
}

/** Returns undefined if `run` needs more work. */
export function withinWork<T>(most: number, run: () => T): T | undefined {
  const outer = limit;
  limit = Math.min(outer, work + most);
  try {
    return run();
  } catch (error) {
    if (!(error instanceof TooMuchWork) || work > outer) throw error;
    return undefined;
  } finally {
    limit = outer;
  }
}

const tooCostly = new WeakSet<object>();

/** Evaluates a `show` or a `says`. After it has exceeded its bound, it gets little work in the other states. */
export function withinTextWork<T>(text: object, run: () => T): T | undefined {
  const result = withinWork(tooCostly.has(text) ? COSTLY_WORK : TEXT_WORK, run);
  if (result === undefined) tooCostly.add(text);
  return result;
}

const spentByOwner = new WeakMap<object, Map<Expr, number>>();

/** Evaluates an outermost loop or recursive call, with `interpret` unless it is costly. */
export function evaluateLoop<E extends Expr, T>(
  expr: E,
  frame: Frame,
  interpret: (expr: E, frame: Frame) => T,
): T | Value {
  const { program, accesses, environment } = frame;
  if (program.evaluateCompiled === undefined || limit < Number.POSITIVE_INFINITY || frame.activation !== undefined)
    return interpret(expr, frame);
  // Compiled code records no witnesses, so each step that is described has an account of its own.
  const spent = spentByOwner.getOrInsertComputed(
    accesses === undefined ? program : environment,
    () => new Map<Expr, number>(),
  );
  const [before, start] = [spent.get(expr) ?? 0, work];
  if (before < COSTLY_WORK) {
    const value = withinWork(Math.max(CHEAP_WORK, COSTLY_WORK - before), () => interpret(expr, frame));
    if (work - start > CHEAP_WORK) spent.set(expr, before + work - start);
    if (value !== undefined) return value;
  }
  const value = program.evaluateCompiled(expr, frame);
  // The interpreter describes an error. The loops inside this one are then outermost.
  if (value === undefined) return interpret(expr, frame);
  if (accesses !== undefined) {
    for (const part of allParts(expr, program.model.definitions))
      if (part.kind === "variable") accesses.add("read", part.slot, undefined);
  }
  return value;
}
