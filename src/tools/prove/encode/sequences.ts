import { present } from "../../../core/base/present.js";
import { add, all, and, eq, highOf, implies, ite, le, lt, not, sub, type Term } from "../terms/term.js";
import { less } from "./compare.js";
import { times } from "./logic.js";
import { everyElement, interval, lazySet } from "./sets.js";
import type { AnySequence, Guarded, SymbolicList, SymbolicSequence, SymbolicSet, SymbolicValue } from "./values.js";
import { asTerm, firstOf, memoised, merge, mergeLists, mergeParts } from "./values.js";

/* Positions count from 1. A result is a list if an operand is one. */

export function list(length: Term, at: SymbolicList["at"]): SymbolicList {
  return { kind: "list", length, at: memoised((position) => at(asTerm(position))) };
}

export function sequence(length: Term, cells: readonly SymbolicValue[]): SymbolicSequence {
  const used = cells.slice(0, Math.max(0, highOf(length)));
  return { kind: "sequence", length: used.length === 0 ? 0 : length, cells: used };
}

export function sequenceOf(cells: readonly SymbolicValue[]): SymbolicSequence {
  return sequence(cells.length, cells);
}

export function guardedCells({ length, cells }: SymbolicSequence): readonly Guarded[] {
  return cells.map((value, at) => ({ guard: lt(at, length), value }));
}

export function hasPosition({ length }: AnySequence, position: Term): Term {
  return and(le(1, position), le(position, length));
}

export function positionsOf(whole: AnySequence): SymbolicSet {
  const positions = interval(1, whole.length);
  if (whole.kind === "list") return positions;
  return lazySet(() => guardedCells(whole).map(({ guard }, at) => ({ guard, value: at + 1 })), positions.has);
}

export function everyCell(whole: AnySequence, test: (cell: SymbolicValue, position: Term) => Term): Term {
  if (whole.kind === "sequence")
    return all(guardedCells(whole).map(({ guard, value }, at) => implies(guard, test(value, at + 1))));
  return everyElement(positionsOf(whole), (position) => {
    const cell = whole.at(asTerm(position));
    return cell === undefined || test(cell, asTerm(position));
  });
}

export function mapCells(
  whole: AnySequence,
  change: (cell: SymbolicValue, position: Term) => SymbolicValue,
  length = whole.length,
): AnySequence {
  if (whole.kind === "sequence")
    return sequence(
      length,
      whole.cells.map((cell, at) => change(cell, at + 1)),
    );
  return list(length, (position) => {
    const cell = whole.at(position);
    return cell === undefined ? undefined : change(cell, position);
  });
}

/** Returns an equal sequence, provided that it has at most `count` elements. */
export function firstCells(whole: AnySequence, count: number): SymbolicSequence {
  if (whole.kind === "sequence") return sequence(whole.length, whole.cells.slice(0, count));
  const cells = times(count, (at) => whole.at(at + 1));
  return sequence(
    whole.length,
    cells.slice(0, [...cells, undefined].indexOf(undefined)).map((cell) => present(cell)),
  );
}

export function cellAt(whole: AnySequence, position: Term): SymbolicValue | undefined {
  if (whole.kind === "list") return whole.at(position);
  if (typeof position === "number") return whole.cells[position - 1];
  return firstOf(whole.cells.map((value, at) => ({ guard: eq(position, at + 1), value })));
}

export function withCell(whole: AnySequence, position: Term, value: SymbolicValue): AnySequence {
  return mapCells(whole, (old, at) => merge(eq(position, at), value, old));
}

export function mergeSequences(condition: Term, left: AnySequence, right: AnySequence): AnySequence {
  const length = ite(condition, left.length, right.length);
  if (left.kind === "list" || right.kind === "list")
    return list(length, (at) => mergeParts(condition, cellAt(left, at), cellAt(right, at)));
  return sequence(length, mergeLists(condition, left.cells, right.cells));
}

export function concat(left: AnySequence, right: AnySequence): AnySequence {
  if (left.kind === "list" || right.kind === "list")
    return list(add(left.length, right.length), (at) =>
      mergeParts(le(at, left.length), cellAt(left, at), cellAt(right, sub(at, left.length))),
    );
  const cells = times(left.cells.length + right.cells.length, (at) => {
    const cell = mergeParts(lt(at, left.length), left.cells[at], cellAt(right, sub(at + 1, left.length)));
    return present(cell ?? right.cells[0]);
  });
  return sequence(add(left.length, right.length), cells);
}

export function slice(whole: AnySequence, low: Term, high: Term): AnySequence {
  const length = () => ite(le(low, high), add(sub(high, low), 1), 0);
  if (whole.kind === "list") return list(length(), (at) => whole.at(add(at, sub(low, 1))));
  const cells = whole.cells.map((cell, at) => cellAt(whole, add(low, at)) ?? cell);
  return sequence(length(), cells);
}

export function without(whole: AnySequence, position: Term): AnySequence {
  if (whole.kind === "list")
    return list(sub(whole.length, 1), (at) =>
      mergeParts(position !== 1 && lt(at, position), whole.at(at), whole.at(add(at, 1))),
    );
  const { length, cells } = whole;
  const rest = cells.slice(1).map((next, at) => merge(lt(at + 1, position), present(cells[at]), next));
  return sequence(sub(length, 1), rest);
}

/** Inserts before the first greater element, so a sorted sequence stays sorted. */
export function insertSorted({ length, cells }: SymbolicSequence, value: SymbolicValue): SymbolicSequence {
  let stays: Term = true;
  const inserted = [...cells, undefined].map((cell, at) => {
    const moved = mergeParts(stays, value, cells[at - 1]);
    stays = cell !== undefined && and(stays, lt(at, length), not(less(value, cell)));
    return present(mergeParts(stays, cell, moved));
  });
  return sequence(add(length, 1), inserted);
}

export function isSorted({ length, cells }: SymbolicSequence): Term {
  return all(cells.slice(1).map((next, at) => implies(lt(at + 1, length), not(less(next, present(cells[at]))))));
}
