import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { plain } from "../../../src/core/report/style.js";
import { BreadthFirst } from "../../../src/core/search/breadth-first.js";
import { check } from "../../../src/features/assembly/check.js";
import { OpenCheckpoint, saveCheckpoint } from "../../../src/node/checkpoint-file.js";
import type { CheckSettings } from "../../../src/node/saved-file-types.js";
import { OrbitSystem } from "../../../src/speed/search/orbit-system.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { temporaryFolder } from "../../support/files.js";
import { haveSameRepresentatives } from "../../support/orbits.js";
import { formatVerdictLines } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

/* Types with too many permutations to try them all. The numbers of orbits are those of unlabelled structures. */

const specOf = (size: number, text: string) =>
  modelOf(`spec S type T = symmetric ${size}\n${text}\ndone when true invariant I: true`);

const summaryOf = ({ engine, counts, symmetry }: CheckResult) => [engine.name, counts.states, symmetry?.unreduced];

const waitList = `var end: T? = none  var next: T -> T? = [t in T: none]  var queued: set of T = {}
  action Join(t in T \\ queued) { if end != none { next[end] := t }  end := t  queued := queued union {t} }`;
const pairs = `var mate: T -> T? = [t in T: none]
  action Pair(a in T, b in T \\ {a}) { when mate[a] == none and mate[b] == none  mate[a] := b  mate[b] := a }`;
const rings = `var next: T -> T = [t in T: t]
  action Splice(a in T, b in T) { let was = next[a]  next[a] := next[b]  next[b] := was }`;
const forests = `var up: T -> T? = [t in T: none]
  action Link(a in T, b in T \\ {a}) { when up[a] == none and (forall t in T: up[t] != a)  up[a] := b }`;
const edges = (limit: number): string =>
  `var e: set of set of T = {}  action Add(a in T, b in T \\ {a}) { when size(e) < ${limit}  e := e union {{a, b}} }`;

describe.each(["reference", "generated"] as const)("the %s engine finds", (engine) => {
  it.each([
    ["one list of each length", 8, waitList, 9],
    ["one list of each length", 12, waitList, 13],
    ["one matching of each size", 10, pairs, 6],
    ["the partitions of a number, as rings", 8, rings, 22],
    ["the graphs with up to three edges", 8, edges(3), 1 + 1 + 2 + 5],
    [
      "the partitions of up to three positions",
      9,
      "var q: seq of T = []  action Put(t in T) { when len(q) < 3  q := append(q, t) }",
      1 + 1 + 2 + 5,
    ],
    [
      "the partitions of up to four messages",
      8,
      "channel c of T max 4  action Put(t in T) { send t to c }",
      1 + 1 + 2 + 3 + 5,
    ],
    [
      "one set of each size, without marks",
      66,
      "var s: set of T = {}  action Put(t in T) { when size(s) < 2  s := s union {t} }",
      3,
    ],
    [
      "the loops and arcs of a sparse map",
      17,
      `var m: (T, T) -> bool? = [a in T, b in T: none]  var isSet: bool = false
       action Put(a in T, b in T, v in bool) { when not isSet  isSet := true  m[a, b] := v }`,
      1 + 2 * 2,
    ],
  ])("%s, of %i values", async (_, size, text, orbits) => {
    expect(summaryOf(await check(specOf(size, text), { engine }))).toEqual([engine, orbits, undefined]);
    if (engine === "generated") expect(haveSameRepresentatives(specOf(size, text))).toBe(true);
  });
});

it.each([
  ["rooted forests", 12, forests, 12_486],
  ["functional graphs", 8, "var f: T -> T = [t in T: t]  action Set(a in T, b in T) { f[a] := b }", 951],
  [
    "graphs",
    8,
    `var e: T -> set of T = [t in T: {}]
     action Add(a in T, b in T \\ e[a] \\ {a}) { e[a] := e[a] union {b}  e[b] := e[b] union {a} }`,
    12_346,
  ],
  [
    "binary matrices",
    5,
    `type U = symmetric 5  var m: (T, U) -> bool = [t in T, u in U: false]
     action Set(t in T, u in U) { m[t, u] := true }`,
    5624,
  ],
  [
    "entries of a table with many keys",
    8,
    `var m: (T, 0..512) -> bool = [a in T, n in 0..512: false]  var p: T? = none
     action Set(a in T) { when p == none  p := a  m[a, 512] := true }`,
    2,
  ],
])("compiled code counts the %s of %i values", async (_, size, text, orbits) => {
  expect(summaryOf(await check(specOf(size, text)))).toEqual(["generated", orbits, undefined]);
});

it("a trace keeps the names of the members", async () => {
  const { claims } = await check(specOf(12, `${waitList} invariant Short: size(queued) < 5`));
  const { states, variables } = present(claims.find(({ name }) => name === "Short")?.trace);
  const ends = states.map(({ values }) => values[variables.findIndex(({ name }) => name === "end")]);
  expect(ends).toMatchObject([null, ...[1, 2, 3, 4, 5].map((at) => ({ variant: `T#${at}` }))]);
});

it.each([
  ["strongly fair", "holds"],
  ["fair", "fails"],
])("a queue of %s processes: waiting ends %s", async (fairness, status) => {
  const lock = `var owner: T? = none  var before: T -> T? = [t in T: none]
    ${fairness} process P(p in T) {
      enter: when owner == none  owner := p  pick t in T { before[p] := t }
      leave: owner := none  before[p] := none  goto enter
    }
    property Served: forall p in T: P(p) at enter ~> P(p) at leave`;
  for (const engine of ["reference", "generated"] as const) {
    const result = await check(specOf(9, lock), { engine });
    expect([...summaryOf(result), result.status]).toEqual([engine, 3, undefined, status]);
  }
});

it("a number of permutations that is not exact is not printed", async () => {
  const result = await check(specOf(200, "var p: T = any"));
  expect([result.counts.states, result.symmetry?.permutations]).toEqual([1, Number.MAX_VALUE]);
  expect(formatVerdictLines(result, plain)).toContain("States that differ only by a permutation of T count as one.");
});

it("every state is visited if there are too many values to order", async () => {
  const result = await check(specOf(1001, "var p: T = any"));
  expect(summaryOf(result)).toEqual(["generated", 1001, "because 1001 values are too many to order"]);
});

it.each([
  ["orbits", true, 9, undefined],
  ["all states", false, 109_601, "because the checkpoint contains all states"],
])("a checkpoint of %s is resumed with the same kind of states", async (_, symmetry, states, unreduced) => {
  const [model, path] = [specOf(8, waitList), join(temporaryFolder(), "a.saved")];
  const asked: CheckSettings = {
    ...{ file: "a.steps", path: "/a.steps", digest: "", root: undefined, model: undefined, constants: [] },
    ...{ claims: undefined, continue: false, maxStates: undefined, maxDepth: undefined, symmetry: true },
  };
  const keep = (search: Snapshot, seconds: number): void => {
    saveCheckpoint(path, { version: "1", asked, seconds }, search);
  };
  const cut = await check(model, { symmetry, keeper: { due: () => false, keep }, signal: AbortSignal.abort() });
  expect(cut.counts.states).toBeLessThan(states);
  const from = new OpenCheckpoint(path);
  const resumed = await check(model, { from });
  from.close();
  expect(summaryOf(resumed)).toEqual(["generated", states, unreduced]);
});

it("a checkpoint of release 0.1.0 has all states if there are more than 5,040 permutations", () => {
  const isReduced = (size: number) => interpret(specOf(size, waitList), []).symmetry([])?.isReducedInFirstRelease();
  expect([7, 8].map(isReduced)).toEqual([true, false]);
});

it("the representatives stay those that checkpoints hold", () => {
  const engine = interpret(
    specOf(
      8,
      `type M = Nil | To(t: T, n: -1..0)  var s: set of M = {}  channel c: bool of (T, T?) max 2
       channel d of T max 1, fifo
       action Go(a in T, b in T) {
         when s == {}  s := {Nil, To(a, -1), To(b, 0)}
         pick t in T { send (a, t) to c[true]  send (t, none) to c[true]  send b to d }
       }`,
    ),
    [],
  );
  const system = new OrbitSystem(engine.system, present(engine.symmetry([])).representative);
  const search = new BreadthFirst(system, { continueAfterViolation: true });
  while (search.advance(1000));
  const membersIn = (at: number) =>
    JSON.stringify(engine.values(search.store.state(at)))
      .match(/(?<=T#)\d/g)
      ?.join("");
  expect(Array.from({ length: search.store.size - 1 }, (_, at) => membersIn(at + 1))).toMatchInlineSnapshot(`
    [
      "888888",
      "887878",
      "788887",
      "787877",
      "786867",
    ]
  `);
});
