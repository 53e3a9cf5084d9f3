import { expect, test } from "vitest";
import { present } from "../../src/base/present.js";
import { workerExpander } from "../../src/check/cluster-search.js";
import { fingerprintOf } from "../../src/cli/cluster/run-files.js";
import type { Outline } from "../../src/engine/outline.js";
import { compileTla } from "../../src/tla/compile.js";
import { modelOf } from "../support/spec.js";

/* A search on a cluster that an earlier release began is continued only if its spec still has the same meaning. */

function isMarked(model: Outline): boolean {
  const expander = workerExpander(model, undefined, false);
  return (
    fingerprintOf(expander, model) !== fingerprintOf(expander, { ...model, isCorrected: false, readsLostFrames: false })
  );
}

test.each([
  ["{a: 0, b: 0}", false],
  ["{b: 0, a: 0}", true],
])("the show %s changes the fingerprint: %s", (shown, expected) => {
  const text = `spec S  var x: 0..1 = 0  show s = ${shown}  invariant I: {a: x, b: 1} < {a: 1, b: 0}`;
  expect(isMarked(modelOf(text))).toBe(expected);
});

test.each([
  ["x := P.k", true],
  ["x := P.write.b", true],
  ["x := Q.write.b", false],
  ["when P at write", false],
  ["for k in 1..2 { x := k  write(k)  again: skip }", false],
  ["later: x := P.k", false],
])("`on crash { %s }` changes the fingerprint: %s", (recovery, expected) => {
  const text = `spec S  var x: 1..2 = 1
    procedure write(b: 1..2) { put: x := b }
    process P { start: for k in 1..2 { write(k) }  on crash { ${recovery}  goto done } }
    process Q { start: write(x) }`;
  expect(isMarked(modelOf(text))).toBe(expected);
});

test.each([
  ["other", false],
  ["job", true],
])("a macro that binds `%s` changes the fingerprint: %s", (name, expected) => {
  const text = String.raw`---- MODULE M ----
(* --algorithm M { variables x = 0, y = 0;
  macro Inner() { with (${name} \in {1, 2}) { x := ${name} } }
  macro Outer(job) { y := job; Inner() }
  { a: Outer(1) } } *)
====`;
  const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "SPECIFICATION Spec" } });
  expect(isMarked(present(model))).toBe(expected);
});
