import type { Size } from "../problem.js";
import { changed, type SizeSpace } from "./space.js";

/* Guesses the large sizes at which a claim may fail. */

/** Each value up to this one is among the small sizes. */
const SMALL = 8;
const FACTORS = [2, 4, 8, 16, 32];
/** Beyond it, a walk is too short to move each process, or to count up to a constant. */
const MAX_WALKED = 300;
/** A state with more keys of one kind, or with more entries, is too costly even for a few walks. */
const [MAX_KEYS, MAX_ENTRIES] = [1024, 2 ** 17];

/** In ascending order. They find a violation that all sizes from some size on have, wherever that is. */
export function doublings(base: Size, space: SizeSpace): Size[] {
  return FACTORS.flatMap((factor) => space.groups.map((names) => ({ factor, names })))
    .map(({ factor, names }) => changed(base, names, (value) => factor * Math.max(SMALL, value)))
    .flatMap<Size>((size) => space.nearest(size, "up") ?? space.nearest(size, "down") ?? [])
    .filter((size) => space.entriesAt(size) <= MAX_ENTRIES);
}

/**
 * Returns sizes at which one constant has just passed a number of the spec, such as a capacity or a modulus. Of the
 * numbers that are too `far` for a walk, only the least and the greatest count.
 *
 * @param numbers in ascending order
 */
export function literals(numbers: readonly number[], base: Size, space: SizeSpace): Record<"near" | "far", Size[]> {
  const sizesAt = (value: number): Size[] =>
    space.names
      .map((name) => changed(base, [name], () => value))
      .flatMap<Size>((size) => space.nearest(size, "up") ?? [])
      .filter((size) => space.entriesAt(size) <= (value > MAX_KEYS + 1 ? space.entriesAt(base) : MAX_ENTRIES));
  const near = numbers.filter((number) => number <= MAX_WALKED);
  const far = numbers.slice(near.length).filter((_, at, all) => at === 0 || at === all.length - 1);
  return {
    near: [...new Set([1, 0, 2].flatMap((gain) => near.flatMap((number) => sizesAt(number + gain))))],
    far: far.flatMap((number) => sizesAt(number + 1)),
  };
}
