import { expect, test } from "vitest";
import { StateJoin } from "../../../../src/speed/search/graph/state-join.js";
import { Arena } from "../../../../src/speed/search/storage/paged-list.js";

test.each([0, 1, 2, 3])("states that differ only in word %i have their own numbers", (word) => {
  const numbers = [...Array(100).keys()];
  const words = new Int32Array(4 * numbers.length);
  for (const number of numbers) words[4 * number + word] = number;
  const states = new Uint8Array(words.buffer);
  const read = (first: number, into: Uint8Array) => into.set(states.subarray(16 * first, 16 * first + into.length));
  const join = new StateJoin({ length: numbers.length, width: 16, read }, new Arena());
  join.request(states);
  for (const _ of join.resolve());
  expect([...join.find(states, numbers.length)]).toEqual(numbers);
});
