import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check, compareExpectations, compile, format, formatReport, Source } from "../../../src/index.js";
import { checkFile } from "../../../src/node/check-file.js";
import { temporaryFolder } from "../../support/files.js";
import { checkOnLocalCluster } from "../../support/local-cluster.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { statusesOf } from "../../support/statuses.js";
import { checkBothWays } from "./compare.js";

useSmallBatches();

/** Has 11 states. `t` is live only at B, which leaves 8. */
const copying = (rest = ""): string => `spec Copy
var g: bool = false
fair process P {
  var t: 0..2 = 0
  A: pick n in 1..2 { t := n }
  B: g := t > 0
  C: skip
  D: goto A
}
${rest}`;

const ofProcess = (body: string, rest = "", first = "= 0"): string =>
  `spec S\nvar g: 0..2 = 0\nfair process P(i in 1..2) {\nvar t: 0..2 ${first}\n${body}\n}\n${rest}`;

const compare = (text: string) => checkBothWays(modelOf(text), { engine: "reference", why: true });

test("old values count as one, and a trace shows them", async () => {
  const { full, reduced } = await checkBothWays(modelOf(copying("invariant I: not (P at D)")));
  expect([full.counts.states, reduced.counts.states]).toEqual([11, 8]);
  expect(reduced.claims[1]?.trace?.states.map(({ values }) => values[2])).toEqual([0, 1, 1, 1]);
  expect(formatReport(reduced)).toContain("States that differ only in old values of `t` count as one.");
  expect(full).not.toHaveProperty("reduction");
});

test.each([
  "invariant I: P at D => P.t == 0",
  "def old = P.t\nreachable R: P at D and old == 2",
  "step invariant S: P at C => P.t' == 0",
  "property L: always eventually P.t == 0",
  "property L: always eventually taken P",
  "invariant I: enabled P",
  "constraint K: P at D => P.t == 1",
  "done when P.t == 2",
  "action Look { assert P at D => P.t == 0 }",
  "action Look(n in 1..P.t) { g := false }",
  "process Q { Q0: assert P at D => P.t == 0 }",
  "action Clear { g := false }\nfairness weak: Clear when P.t > 0\nproperty L: always eventually not g",
  'refines Other from "a.steps" with { x = P.t }',
])("a local stays because of `%s`", async (rest) => {
  const read = (): string => "spec Other\nvar x: 0..2 = 0\naction Set { pick n in 1..2 { x := n } }";
  const { reduced } = await checkBothWays(present(compile(copying(rest), { read }).model), { engine: "reference" });
  expect(reduced.reduction).toEqual({ locals: [], unreduced: "because no local can be reset" });
});

test("a claim that is not selected keeps no local", async () => {
  const { reduction } = await check(modelOf(copying("invariant I: P.t < 3")), { reduce: true, claims: [] });
  expect(reduction).toEqual({ locals: ["P.t"] });
});

test.each([
  ["another member", "A: t := 1\nB: assert P(3 - i) at done => P(3 - i).t == 0"],
  ["a loop without iterations", "A: t := 1\nB: for n in 1..g { t := 0 }\nC: assert t == 0"],
  ["one branch", "A: t := 1\nB: either { t := 0 } or { skip }\nC: assert t == 0"],
  ["a jump back", "A: assert t == 0\nB: t := 1\nC: goto A"],
])("a value is read through %s", async (_, body) => {
  expect((await compare(ofProcess(body))).reduced.faults).toHaveLength(1);
});

test.each([
  ["changes only a dead local", "A: either { pick n in 0..1 { t := n }; goto A } or { skip }", "= 0", "fails"],
  ["changes nothing", "A: either { goto A } or { t := 1 }", "= any", "holds"],
])("fairness sees whether a step %s", async (_, body, first, status) => {
  const { reduced } = await compare(ofProcess(body, "property L: eventually P(1) at done", first));
  expect([statusesOf(reduced).L, reduced.reduction?.locals]).toEqual([status, ["P.t"]]);
});

test("a loop starts where the real values repeat", async () => {
  const text = "spec S\nfair process P { var t: 0..1 = 0\nA: skip\nB: t := 1\nC: goto A }";
  const { reduced } = await compare(`${text}\nproperty L: eventually always not (P at A)`);
  const { trace, why } = present(reduced.claims[1]);
  expect(reduced.counts.states).toBe(3);
  expect([trace?.states.map(({ values }) => values[1]), trace?.loop?.start]).toEqual([[0, 0, 1, 1, 1], 2]);
  expect(why?.failing).toMatchObject([{ kind: "false again", state: 3 }]);
});

test.each(["bool", "1..2", "bool?", "set of bool", "seq of bool max 1", "Colour"])(
  "a local that starts with any %s is reset",
  async (type) => {
    const text = `spec S\ntype Colour = red | blue\nprocess P { var t: ${type} = any\nA: skip }`;
    const { counts } = (await checkBothWays(modelOf(text))).reduced;
    expect(counts.states).toBe(counts.initial + 1);
  },
);

test("an inductive step is checked on the spec as it is written", async () => {
  const { reduced } = await compare(copying("inductive invariant I: P at C => g"));
  expect(formatReport(reduced)).toContain("--reduce has no effect, because an inductive step is checked.");
});

test("the reset can be switched off", async () => {
  vi.stubEnv("EVERYSTEP_OFF", "dead-locals");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await check(modelOf(copying()), { reduce: true })).counts.states).toBe(11);
});

test.each([
  ["reduced  states 8", undefined, true],
  ["reduced  states 11", undefined, false],
  ["reduced  states 8", false, true],
  ["states 11", true, true],
  ["fails reduced in 2 steps", true, false],
  ["fails reduced  reduced  states 8", undefined, true],
  ["reduced", undefined, false],
])("a model `%s` with reduce: %s passes: %s", async (items, reduce, isPassed) => {
  const text = copying(`invariant reduced: not (P at D)\nmodel m { ${items} }`);
  const model = modelOf(text, "m");
  const result = await check(model, { reduce, continue: true, engine: "reference" });
  expect(compareExpectations(result, present(model.chosen)).every(({ passed }) => passed)).toBe(isPassed);
  expect(format(new Source("", text))).toEqual({ text: expect.stringContaining(`model m { ${items} }`) });
});

function fileOf(text: string): string {
  const file = join(temporaryFolder(), "copy.steps");
  writeFileSync(file, text);
  return file;
}

test.each([
  ["that is cut off", true, copying(), { maxStates: 3 }],
  ["that is short", false, copying(), {}],
  ["that is reduced", false, copying(), { maxStates: 3, reduce: true }],
  ["of a spec with its own reset", false, copying().replace("t > 0", "t > 0; t := 0"), { maxStates: 3 }],
])("a search %s gets the hint: %s", async (_, hasHint, text, options) => {
  const { report } = await checkFile(fileOf(text), { ...options, workers: 1 });
  expect(/`t` keeps a value that is never read again\. Try `everystep check .* --reduce`/.test(report)).toBe(hasHint);
});

test.each([
  [true, 8],
  [undefined, 11],
])("a checkpoint records reduce: %s", async (reduce, states) => {
  const file = fileOf(copying());
  const resume = `${file}.saved`;
  await checkFile(file, { reduce, checkpoint: resume, signal: AbortSignal.abort(), workers: 1 });
  await expect(checkFile(file, { resume, reduce: !reduce })).rejects.toThrow("reduce");
  expect((await checkFile(file, { resume, workers: 1 })).result.counts.states).toBe(states);
});

test("a cluster has the same counts and real traces", async () => {
  const model = () => modelOf(copying("invariant I: not (P at D)"));
  const { counts, claims } = await checkOnLocalCluster(model, { reduce: true, continue: true }, { partitions: 2 });
  expect(counts.states).toBe(8);
  expect(claims[1]?.trace?.states.at(-1)?.values[2]).toBeGreaterThan(0);
});
