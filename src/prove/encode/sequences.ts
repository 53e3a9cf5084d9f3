import { present } from "../../base/present.js";
import { add, all, and, eq, highOf, implies, ite, le, lt, not, sub, type Term } from "../terms/term.js";
import { less } from "./compare.js";
import { times } from "./logic.js";
import { firstOf, type Guarded, merge, mergeParts, type SymbolicSequence, type SymbolicValue } from "./values.js";

/* Positions count from 1. */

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

export function hasPosition({ length }: SymbolicSequence, position: Term): Term {
  return and(le(1, position), le(position, length));
}

export function cellAt({ cells }: SymbolicSequence, position: Term): SymbolicValue | undefined {
  if (typeof position === "number") return cells[position - 1];
  return firstOf(cells.map((value, at) => ({ guard: eq(position, at + 1), value })));
}

export function withCell({ length, cells }: SymbolicSequence, position: Term, value: SymbolicValue): SymbolicSequence {
  const changed = cells.map((old, at) => merge(eq(position, at + 1), value, old));
  return sequence(length, changed);
}

export function concat(left: SymbolicSequence, right: SymbolicSequence): SymbolicSequence {
  const cells = times(left.cells.length + right.cells.length, (at) => {
    const cell = mergeParts(lt(at, left.length), left.cells[at], cellAt(right, sub(at + 1, left.length)));
    return present(cell ?? right.cells[0]);
  });
  return sequence(add(left.length, right.length), cells);
}

export function slice(whole: SymbolicSequence, low: Term, high: Term): SymbolicSequence {
  const cells = whole.cells.map((cell, at) => cellAt(whole, add(low, at)) ?? cell);
  return sequence(ite(le(low, high), add(sub(high, low), 1), 0), cells);
}

export function without({ length, cells }: SymbolicSequence, position: Term): SymbolicSequence {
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
