import { expect, test } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { agree } from "../../support/compiled.js";
import { modelOf } from "../../support/spec.js";

/* Nothing changes the cells here. So a split expression has the value that an assertion computes at once. */

const specWith = (step: string): string => `spec Reads
type K = 1..2
type Shape = Dot | Line(length: 0..3)
var x: 0..3 = 2
var big: int = 2000000000
var f: K -> 0..3 = [1: 3, 2: 1]
var m: K -> K? = [1: 2]
var grid: K -> K -> bool = [i in K: [j in K: i == j]]
var r: {a: 0..3, b: bool} = {a: 1, b: true}
var o: {a: 0..3, b: bool}? = {a: 2, b: false}
var q: seq of K max 3 = [2, 1, 2]
var rows: seq of {a: 0..3, b: bool} max 1 = [{a: 0, b: true}]
var s: set of K = {1, 2}
var shape: Shape = Line(1)
var out: bool = false
def entry(k) = f[k]
def twice(n) = n + n
action Never {
  when false
  x := x  big := big  f := f  m := m  grid := grid  r := r  o := o  q := q  rows := rows  s := s  shape := shape
}
process P {
  run: ${step}
}
reachable Ends: P at done
model machine { memory sequential }`;

/** Returns the number of steps of the shortest run, and compares the engines. */
async function stepsOf(step: string): Promise<number> {
  const model = modelOf(specWith(step), "machine");
  const { faults, claims } = await checkClaims(model, { engine: "reference" });
  expect(faults).toEqual([]);
  agree(model, 200);
  return (claims.find(({ name }) => name === "Ends")?.trace?.states.length ?? 0) - 1;
}

test.each([
  ["twice(x) + entry(entry(x))", 4],
  ["if x == 2 then f[1] + 9 else x", 2],
  ["if x == 2 then big + big else 0", 3],
  ["(x == 0 and r.b, x == 2 or r.b, x == 2 => r.b)", 4],
  ["match shape { Dot: x, Line(n): f[n] }", 2],
  ["(f, m, r)", 6],
  ["grid", 4],
  ["(o, o.a, rows[1])", 3],
  ["(sum(q), q[2..], [f[k] for k in q])", 6],
  ["forall i, j in s: f[i] > j - 2", 5],
  ["sum(f[i] * j for i, j in s when i != j)", 3],
  ["{f[2] + k for k in s union {7}}", 4],
  ["{m[k] for k in K}", 2],
  ["the k in K: f[k] == 1", 2],
  ["[i in K, j in K: f[i] + j]", 4],
  ["exists (a, _) in {(1, 5), (2, 6)}: f[a] == 1", 1],
] as const)("%s makes %i reads", async (expr, reads) => {
  expect(await stepsOf(`let v = ${expr}\n out := true\n assert v == (${expr})`)).toBe(reads + 2);
});

test.each([
  ["f[x] += 1  assert f[2] == 2", 4],
  ["m[f[2]] -= 1  assert m[1] == 1", 4],
  ["f := [k in K: f[3 - k]]  assert f[1] == 1 and f[2] == 3", 5],
  ["grid := [_: [_: true]]  assert grid[1][2] and grid[2][1]", 5],
  ["o := r  r := {b: false, a: x}  assert o.a == 1 and r.a == 2", 7],
  ["var n = 0  for k in q { n += f[k]  if n > 3 { break } }  assert n == 4", 3],
  ["pick i, j in s when i < j { x := j - i }  assert x == 1", 3],
] as const)("%s makes %i accesses", async (step, accesses) => {
  expect(await stepsOf(step)).toBe(accesses);
});
