import { expect, test } from "vitest";
import { ChoiceRange } from "../../../../src/speed/search/induction/choice-range.js";

/** Splits a range as far as possible, and lists the values of the first cell in each part. */
function partsOf(range: ChoiceRange): number[][] {
  const later = range.split();
  if (later !== undefined) return [...partsOf(range), ...partsOf(later)];
  const [last = 0, end = 0] = [range.chosen[0], range.ends[0]];
  return [Array.from({ length: end - last - 1 }, (_, at) => last + 1 + at)];
}

test.each([1, 2, 7])("the parts of a range with %i values have each value once", (size) => {
  expect(partsOf(ChoiceRange.all([size, 3]))).toEqual(Array.from({ length: size }, (_, value) => [value]));
});
