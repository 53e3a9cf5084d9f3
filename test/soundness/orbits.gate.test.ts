import { expect, it } from "vitest";
import { interpret } from "../../src/core/interpreter/engine.js";
import { BreadthFirst } from "../../src/core/search/breadth-first.js";
import { check } from "../../src/features/assembly/check.js";
import { haveSameRepresentatives, orbitOf } from "../support/orbits.js";
import { expectOutcome } from "../support/outcome.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";
import { MANY_PERMUTATIONS } from "../support/symmetric.js";

/* Wherever members occur in a state, each orbit has one representative. The orbits are counted by brute force. */

useSmallBatches();

const subsetsOf = (type: string): string =>
  `type T = ${type}  var s: set of T = {}  action Add(t in T) { when size(s) < 2  s := s union {t} }`;
const choosing = (members: string): string =>
  `process P(i in ${members}) { var x: A = any  go: pick a in A { x := a }  goto go }`;

it.each([
  subsetsOf("{votes: A -> bool, by: A}"),
  subsetsOf("(A -> A?)"),
  subsetsOf("(set of A, B?)"),
  subsetsOf("(bool -> A?)"),
  subsetsOf("Nil | One(a: A) | Many(bs: seq of B max 2)"),
  "var x: (A -> A) -> bool = any  var y: set of A = any",
  "var x: A? -> B? = any",
  "var x: (set of A) -> A = any",
  "channel c: B of set of A max 2, lossy  action Go(b in B, s in powerset(A)) { send s to c[b] }",
  choosing("{(a, b) for a, b in A when a != b}"),
  choosing("{true}"),
  `def open(s: set of (A, 1..1)) = s  var link: A -> {to: A?} = [a in A: {to: none}]
   process P(i in open({(a, j) for a in A, j in 0..2})) {
     go: let (a, j) = i  when j == 2  pick b in A { link[a].to := b }
   }`,
  `type Role = Server | Client(b: B)  ${choosing("Role \\ {Server}")}`,
])("visits each orbit once: %s", async (text) => {
  const spec = `spec S type A = symmetric 2 type B = symmetric 2 ${text} done when true invariant I: true`;
  const model = modelOf(spec);
  const whole = interpret(model, []);
  const search = new BreadthFirst(whole.system, { continueAfterViolation: true });
  while (search.advance(1000));
  const types = new Map(model.symmetric.map((name) => [name, 2]));
  const orbits = Array.from({ length: search.store.size }, (_, at) => orbitOf(search.store.state(at), whole, types));
  for (const engine of ["reference", "generated"] as const) {
    for (const each of [model, modelOf(spec + MANY_PERMUTATIONS)]) {
      const { counts, symmetry } = await check(each, { engine });
      expect([engine, counts.states, symmetry?.unreduced]).toEqual([engine, new Set(orbits).size, undefined]);
    }
  }
  expect(haveSameRepresentatives(modelOf(spec + MANY_PERMUTATIONS))).toBe(true);
});

it.each([
  "var x: A -> {up: bool, by: B?} = any  var y: set of A = any",
  "var x: A -> {up: bool, next: A} = any",
  "var x: A -> {by: B, up: bool} = any",
  "var x: A -> {votes: set of 1..3, by: B} = any",
  "var y: B -> A = any  var x: A -> {up: bool, by: B} = any",
])("the first field of a record breaks ties as the interpreter does: %s", (text) => {
  const model = modelOf(`spec S type A = symmetric 3 type B = symmetric 2 ${text} done when true`);
  expect(haveSameRepresentatives(model)).toBe(true);
});

it("an error is reported although the real state has another one than its representative", async () => {
  const spec = `type A = symmetric 2  var me: A? = none
    action Choose(a in A) { when me == none  me := a }
    action Go { when me != none  for a in A { assert a == me  assert a != me } }
    invariant I: true`;
  await expectOutcome(spec, "assert error");
});
