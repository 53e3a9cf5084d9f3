import { afterEach, expect, test, vi } from "vitest";
import { check } from "../../../src/index.js";
import { SleepSets } from "../../../src/speed/compiler/steps/sleep-sets.js";
import { CompiledInduction } from "../../../src/speed/search/induction/compiled-induction.js";
import { ACCESSES, countInterleavings, SHARED } from "./steps-interleavings-oracle.js";
import { forPairs, modelWith } from "./steps-sweep.js";
import { bits, named, range, type Type } from "./steps-types-oracle.js";
import { between, literalOf, nth, product } from "./steps-values-oracle.js";

/* Compiled code that only a whole check runs: sleep sets, cached steps, inductive steps, and the numbers of actors. */

const COMPILED = { engine: "generated", continue: true } as const;

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test.each([
  { title: "two members", processes: [[0, 1]], idle: 0, accesses: ACCESSES },
  { title: "two processes with the same member", processes: [[1], [1]], idle: 0, accesses: ACCESSES },
  {
    title: "the last members in a sleep set and one more",
    processes: [[0, 1], [0]],
    idle: 6,
    accesses: ACCESSES.slice(0, 4),
  },
])("all accesses of $title interleave", async ({ processes, idle, accesses }) => {
  const choice = accesses.map((_, at) => `{ chosen := ${at}  goto l${at} }`).join(" or ");
  const labels = accesses.map(([text], at) => `l${at}: ${text}  goto done`).join("\n");
  const body = `var v: 0..2 = 0  var chosen: 0..15 = 0  start: either ${choice}\n${labels}`;
  const steppers = [
    ...between(1, idle).map((at) => `action Idle${at} { when false }`),
    ...processes.map((members, at) => `process P${at}(i in {${members}}) { ${body} }`),
  ];
  const model = modelWith([SHARED, ...steppers].join("\n"), []);
  const counts = countInterleavings(processes.flat(), accesses);
  const entries = vi.spyOn(SleepSets.prototype, "entryOf");
  for (const off of ["", "transitions"]) {
    vi.stubEnv("EVERYSTEP_OFF", off);
    expect(await check(model, COMPILED)).toMatchObject({ status: "holds", counts, engine: { name: "generated" } });
    expect(entries).toHaveBeenCalled();
    entries.mockClear();
  }
});

test.each([33, 65])("a process with %i labels, whose last one has a choice, interleaves with others", async (count) => {
  const labels = between(2, count).map((at) => `l${at}: skip`);
  const spec = `var x: 0..2 = 0  var y: 0..2 = 0  var z: bool = false  channel c of bool, lossy
    init { send false to c  send true to c }
    process P { ${labels.join(" ")} end: either { skip } or { skip } }
    action Leave { y += 1 }  constraint Inside: y < 2
    action Choose(k in 1..2) { when x == 0  x := k }
    action Flip { z := not z }`;
  // The states inside the constraint are a product of these graphs.
  const parts = [
    { states: count + 1, steps: count + 1 },
    { states: 2, steps: 2 },
    { states: 3, steps: 2 },
    { states: 2, steps: 2 },
    { states: 4, steps: 4 },
  ];
  const inside = parts.reduce((all, { states }) => all * states, 1);
  const steps = parts.reduce((all, part) => all + (part.steps * inside) / part.states, 0);
  const entries = vi.spyOn(SleepSets.prototype, "entryOf");
  expect((await check(modelWith(spec, []), COMPILED)).counts).toMatchObject({
    states: inside,
    outside: inside / 2,
    steps,
  });
  expect(entries).toHaveBeenCalled();
});

test("an invariant is inductive exactly if each step from each of its states preserves it", async () => {
  /** `f[1]`, `f[2]`, the mask of `s`, and `x`. */
  type Cells = readonly number[];
  const spec = `var pad: 1..32 -> 0..0? = []  var f: 1..2 -> 0..2 = [_: 0]  var s: set of 1..2 = {}  var x: -1..1 = 0
    def isBlank = forall k in 1..32: pad[k] == none
    action Up(k in s) { when f[k] < 2  f[k] += 1 }
    action Add { s := s union {1} }
    action Down { when f[2] == 2  x -= 1 }`;
  const successors = (cells: Cells): Cells[] => [
    ...[0, 1].flatMap((at) =>
      (nth(cells, 2) >> at) & 1 && nth(cells, at) < 2 ? [cells.with(at, nth(cells, at) + 1)] : [],
    ),
    cells.with(2, nth(cells, 2) | 1),
    ...(cells[1] === 2 ? [cells.with(3, nth(cells, 3) - 1)] : []),
  ];
  const lemmas: [string, (cells: Cells) => boolean][] = [
    ["f[2] < 2", (cells) => cells[1] !== 2],
    ["2 not in s", (cells) => nth(cells, 2) < 2],
    ["x >= 0", (cells) => cells[3] !== -1],
  ];
  const conjunctions = between(1, 7).map((mask) => lemmas.filter((_, at) => (mask >> at) & 1));
  const states = product([between(0, 2), between(0, 2), between(0, 3), between(-1, 1)]);
  const expected = conjunctions.map((parts) => {
    const holds = (cells: Cells) => nth(cells, 3) >= -1 && parts.every(([, truth]) => truth(cells));
    const [satisfying, steps] = [states.filter(holds), states.filter(holds).flatMap(successors)];
    return steps.every(holds)
      ? { status: "holds", induction: { satisfying: satisfying.length, steps: steps.length } }
      : { status: "fails" };
  });
  // `pad` puts the other variables into the second word.
  const claims = conjunctions.map(
    (parts, at) => `inductive invariant I${at}: isBlank and ${parts.map(([text]) => text).join(" and ")}`,
  );
  const advance = vi.spyOn(CompiledInduction.prototype, "advance");
  const result = await check(modelWith([spec, ...claims].join("\n"), []), COMPILED);
  expect(result.claims.filter(({ kind }) => kind === "inductive invariant")).toMatchObject(expected);
  expect(new Set(expected.map(({ status }) => status)).size).toBe(2);
  expect(new Set(advance.mock.contexts).size).toBe(claims.length);
});

test.each<[string, Type]>([
  ["ranked", range(1, 4)],
  ["of two words", bits(33)],
  ["wide", bits(65)],
])("fairness distinguishes the instances of actions, if their arguments are %s", async (_, type) => {
  const instances = forPairs([1, 2, 3, 4], [0, 1], (p, q) => `(K[${p}], ${q})`);
  const spec = `var last: (E, 0..1)? = none  var by: 0..2 = 0  var all: set of E = range(K)
    fair action A(p in all, q in 0..1) { last := (p, q)  by := 0 }
    action B(p in all, q in 0..1) { last := (p, q)  by := 1 }
    fairness weak(k in 1..4): B(K[k], _)
    property EachA: forall pair in {${instances}}: always eventually (last == pair and by == 0)
    property SomeB: forall k in 1..4: always eventually (last in {(K[k], 0), (K[k], 1)} and by == 1)
    property OneB: always eventually (last == (K[2], 1) and by == 1)`;
  const imported = [
    ...named("E", type).declarations,
    `const K: seq of E = [${type.samples.slice(0, 4).map(literalOf)}]`,
  ];
  const { claims, engine } = await check(modelWith(spec, imported), COMPILED);
  expect(claims.filter(({ kind }) => kind === "property").map(({ status }) => status)).toEqual([
    "holds",
    "holds",
    "fails",
  ]);
  expect(engine).toMatchObject({ name: "generated" });
});

test("neither a crash nor a loss counts as the step of a fair actor", async () => {
  const spec = `var x: bool = false  var y: bool = false  channel c of bool max 1, lossy
    action Send { send true to c }
    fair process P { a: skip  on crash { x := not x  goto a } }
    fair action Finish { y := true }
    property Ends: eventually (P at done and y)`;
  expect(await check(modelWith(spec, []), COMPILED)).toMatchObject({ status: "holds", engine: { name: "generated" } });
});
