import { expect, test } from "vitest";
import { findUnrelated } from "../../src/features/doubts/unrelated-names/doubt.js";
import { modelOf } from "../support/spec.js";

/* With `--strict`, a wrong finding is a wrong failure. */

test.each([
  "init { when x == K }",
  "init { if x != K { when false } }",
  "init { pick v in {w in 0..3: x == K} { skip } }",
  "channel c of bool max 1  init { send true to c  if x != K { send true to c } }",
  "var y: 0..3 = (x + K) mod 4  init { when y == 2 }",
  "var y: 0..3 in {v in 0..3: x == K}",
])("a claim depends on what excludes initial states: %s", (text) => {
  const model = modelOf(`spec T  const K = 1  var x: 0..3 = any  ${text}  action A { skip }  invariant I: x == 1`);
  expect(findUnrelated(model)).not.toContainEqual(expect.objectContaining({ name: "K" }));
});
