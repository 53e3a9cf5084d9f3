import type { Atom } from "../vocabulary/vocabulary.js";
import { spend } from "../work.js";
import { type Cube, hasBit, type View, type ViewTable } from "./view-table.js";

/*
 * Finds a cheap cube that one view satisfies and no sample does. Each sample has to differ from the view in an atom of
 * the cube, so the cube is a hitting set. It is computed for a few samples, and the nearest sample that still satisfies
 * it joins them, until there is none.
 */

/** Branches of one search for a hitting set. After them, the best set so far is used. */
const MAX_BRANCHES = 1500;
const TOLERANCE = 1e-9;

interface Difference {
  readonly sample: View;
  /** The usable atoms in which it differs from the view, the cheapest first. */
  readonly atoms: readonly number[];
}

export interface Separation {
  readonly cube: Cube;
  readonly cost: number;
}

/** Returns a cube that costs less than `limit`. `costs` has Infinity for an atom that must not be used. */
export function separate(
  view: View,
  table: ViewTable,
  costs: readonly number[],
  limit: number,
): Separation | undefined {
  const costOf = (atom: number): number => costs[atom] as number;
  const usable = [...costs.keys()].filter((atom) => costOf(atom) < limit).sort((a, b) => costOf(a) - costOf(b));
  const differences: Difference[] = [];
  for (let chosen: readonly number[] | undefined = limit > 0 ? [] : undefined; chosen !== undefined;) {
    const cube = chosen.map((atom) => ({ atoms: [atom], is: hasBit(view, atom) }));
    const cost: number = chosen.reduce((sum, atom) => sum + costOf(atom), 0);
    const sample = table.nearest(cube, view);
    if (sample === undefined) return { cube, cost };
    spend("comparedView", usable.length);
    differences.push({ sample, atoms: usable.filter((atom) => hasBit(sample, atom) !== hasBit(view, atom)) });
    differences.sort((a, b) => a.atoms.length - b.atoms.length);
    chosen = findHittingSet(view, differences, costs, limit);
  }
  return undefined;
}

/** Branch and bound, over sets of growing size. */
function findHittingSet(view: View, differences: readonly Difference[], costs: readonly number[], limit: number) {
  const cheapest = Math.min(...differences.map(({ atoms }) => costs[atoms[0] ?? -1] ?? Infinity));
  const isTried = new Uint8Array(costs.length);
  let best: readonly number[] | undefined;
  let bound = limit - TOLERANCE;
  let branches = 0;
  function extend(open: readonly Difference[], taken: readonly number[], cost: number, room: number): void {
    spend("comparedView", open.length + (open[0]?.atoms.length ?? 0));
    const tried: number[] = [];
    for (const atom of open[0]?.atoms ?? []) {
      const total = cost + (costs[atom] as number);
      if (total >= bound) break;
      if (isTried[atom] === 1) continue;
      const value = hasBit(view, atom);
      const isMissed = ({ sample }: Difference): boolean => hasBit(sample, atom) === value;
      if (!open.some(isMissed)) [best, bound] = [[...taken, atom], total - TOLERANCE];
      else if (room > 1 && total + cheapest < bound && branches++ < MAX_BRANCHES) {
        extend(open.filter(isMissed), [...taken, atom], total, room - 1);
        isTried[atom] = 1;
        tried.push(atom);
      }
    }
    for (const atom of tried) isTried[atom] = 0;
  }
  for (let size = 1; size <= differences.length && size * cheapest < bound; size++) {
    if (best !== undefined && size > best.length + 1) break;
    branches = 0;
    extend(differences, [], 0, size);
  }
  return best;
}

/**
 * Replaces each member of a group, such as a label, by all the members for which no sample satisfies the cube. It
 * leaves out those that a shorter lemma excludes, because they only distract the reader.
 */
export function widen(cube: Cube, table: ViewTable, atoms: readonly Atom[]): Cube {
  const excludes = (literals: Cube, atom: number): boolean =>
    table.select([...literals, { atoms: [atom], is: true }], 1).length === 0;
  const widened = [...cube];
  for (const [index, literal] of cube.entries()) {
    const subject = atoms[literal.atoms[0] as number]?.group?.subject;
    if (subject === undefined) continue;
    const others = widened.filter((other) => other !== literal);
    const isVacuous = (atom: number): boolean => others.length > 1 && others.some((other) => excludes([other], atom));
    const belongs = (atom: number): boolean =>
      literal.atoms.includes(atom) ||
      (atoms[atom]?.group?.subject === subject && excludes(others, atom) && !isVacuous(atom));
    widened[index] = { atoms: [...atoms.keys()].filter(belongs), is: true };
  }
  return widened;
}
