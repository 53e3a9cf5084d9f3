import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { LOW_LABELLING_LIMIT, USUAL_LABELLING_LIMIT } from "../../../src/core/contracts/permutations.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import type { Model } from "../../../src/core/language/model.js";
import { BreadthFirst } from "../../../src/core/search/breadth-first.js";
import { check } from "../../../src/features/assembly/check.js";
import { workerExpander } from "../../../src/features/assembly/cluster-search.js";
import { OpenCheckpoint, saveCheckpoint } from "../../../src/node/checkpoint-file.js";
import { OrbitSystem } from "../../../src/speed/search/orbit-system.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { specChecksum } from "../../../src/speed/search/packed/snapshot.js";
import { needs, root } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";
import { haveSameRepresentatives } from "../../support/orbits.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

/* Data with too many values for a mark. Labelling then orders the tied members of some states, and not of others. */

needs("validators");
useSmallBatches();

const specOf = (size: number, text: string) =>
  modelOf(`spec S type T = symmetric ${size}\n${text}\ndone when true invariant I: true`);

const limitOf = (model: Model) => present(interpret(model, []).symmetry([])).labellingLimit;

/** Counts the orbits by trying all orders of tied members. */
function countOrbits(model: Model): number {
  const engine = interpret(model, []);
  const { representative } = present(engine.symmetry([], { labellingLimit: USUAL_LABELLING_LIMIT }));
  const search = new BreadthFirst(new OrbitSystem(engine.system, representative), { continueAfterViolation: true });
  while (search.advance(1000));
  return search.counters.states;
}

const numbers = (type: string) => `var n: T -> ${type} = [_: 0]  action Put(t in T, v in 0..2) { n[t] := v }`;
const fields = `var r: T -> {phase: 0..2, at: int} = [_: {phase: 0, at: 0}]
  action Put(t in T, phase in 0..2, at in 0..1) { r[t] := {phase: phase, at: at} }`;

describe.each([
  ["an int", numbers("int")],
  ["a wide range", numbers("0..100000")],
  ["a record", fields],
  [
    "a record of narrow ranges",
    `var r: T -> {a: 0..99, b: 0..99} = [_: {a: 0, b: 0}]
     action Put(t in T, a in 0..1, b in 0..1) { r[t] := {a: a, b: b} }`,
  ],
  ["an option", "var o: T -> int? = [_: none]  action Put(t in T, v in 0..2) { o[t] := v }"],
  ["a set", "var s: set of (T, int) = {}  action Put(t in T, v in 0..1) { s := s union {(t, v)} }"],
  ["a log", "var q: T -> seq of bool = [_: []]  action Put(t in T, v in {false, true}) { q[t] := [v] }"],
  ["a message", "channel c of (T, int) max 3  action Put(t in T, v in 0..1) { send (t, v) to c }"],
  ["a local", "process P(t in T) { var n: int = 0  a: pick v in 0..1 { n := v }  b: n += 1 }"],
  [
    "a second type",
    `type V = symmetric 2  var w: V -> int = [_: 0]  action Set(x in V) { w[x] := 1 }  ${numbers("int")}`,
  ],
])("with wide data in %s", (_, text) => {
  it("both engines find each orbit once, with the same representatives", async () => {
    const model = specOf(4, text);
    expect(limitOf(model)).toBe(LOW_LABELLING_LIMIT);
    const orbits = countOrbits(model);
    for (const engine of ["reference", "generated"] as const) {
      const { counts, symmetry } = await check(model, { engine });
      expect([counts.states, symmetry?.unreduced]).toEqual([orbits, undefined]);
    }
    expect(haveSameRepresentatives(model)).toBe(true);
  });
});

it("the limit stays the usual one with narrow data, and with few or many permutations", () => {
  const models = [specOf(7, numbers("0..2")), specOf(3, numbers("int")), specOf(8, numbers("int"))];
  expect(models.map(limitOf)).toEqual([undefined, undefined, undefined]);
});

it.each(["reference", "generated"] as const)(
  "the %s engine follows members through both ways to order them",
  async (engine) => {
    const model = specOf(
      4,
      `var r: T -> {phase: 0..2, at: int} = [_: {phase: 0, at: 0}]
     fair action Go(t in T) { r[t].phase := (r[t].phase + 1) mod 3 }
     action Flip(t in T) { r[t].at := 1 - r[t].at }
     property Returns: forall t in T: r[t].phase == 1 ~> r[t].phase == 0
     property Flips: forall t in T: r[t].at == 1 ~> r[t].at == 0`,
    );
    const { claims, symmetry } = await check(model, { engine, continue: true });
    const statuses = claims.filter(({ kind }) => kind === "property").map(({ status }) => status);
    expect([statuses, symmetry?.unreduced]).toEqual([["holds", "fails"], undefined]);
  },
);

describe("a stored search", () => {
  const folder = join(root, "test/stored/labelling");
  const model = modelOf(readFileSync(join(folder, "specs/stamps.steps"), "utf8"));

  it.each([
    ["usual_limit", undefined],
    ["low_limit", LOW_LABELLING_LIMIT],
  ])("keeps its limit if the checkpoint %s is saved again", async (name, limit) => {
    const [first, second] = [join(temporaryFolder(), "a.saved"), join(temporaryFolder(), "b.saved")];
    copyFileSync(join(folder, "checkpoints", `${name}.saved`), first);
    const stored = new OpenCheckpoint(first);
    const keep = (search: Snapshot): void => void saveCheckpoint(second, stored.fileHead, search);
    await check(model, { from: stored, keeper: { due: () => false, keep }, signal: AbortSignal.abort() });
    stored.close();
    const from = new OpenCheckpoint(second);
    expect([readFileSync(second)[21], from.head.labellingLimit]).toEqual([12, limit]);
    // An earlier release has this checksum, and refuses a snapshot with another.
    expect(from.head.spec === specChecksum(interpret(model, []))).toBe(limit === undefined);
    expect(from.head.search.counts.states).toBeLessThan(3343);
    const { counts } = await check(model, { from });
    from.close();
    expect(counts).toMatchObject({ states: 3343, steps: 80_664 });
  });

  it("of a cluster has another identity with another limit", () => {
    const identityOf = (labellingLimit: number) => workerExpander(model, undefined, true, { labellingLimit }).identity;
    expect(identityOf(LOW_LABELLING_LIMIT)).not.toBe(identityOf(USUAL_LABELLING_LIMIT));
  });
});
