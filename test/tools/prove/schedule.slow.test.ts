import { afterEach, expect, it, vi } from "vitest";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import type { ProofOptions } from "../../../src/tools/prove/options.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { walkCompiled } from "../../../src/tools/prove/refute/compiled-walks.js";
import { byInterpreter, searchBriefly } from "../../../src/tools/prove/refute/refute.js";
import { Goals } from "../../../src/tools/prove/refute/replay.js";
import { Schedule } from "../../../src/tools/prove/schedule.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

const solver = await testSolver();
const modelOf = (text: string) => new Problem({ text: `spec S\n${text}` }).model;
const proofOf = (text: string, options: ProofOptions = {}) =>
  prove({ text: `spec S\n${text}` }, solver, { seconds: AMPLE_SECONDS, isInductionOnly: true, ...options });

afterEach(() => void vi.restoreAllMocks());

const DIALS = `var x: 0.. = 0
  var y: 0.. = 0
  var z: 0.. = 0
  action A { x := x + 1 }
  action B { y := y + 2 }
  action C { z := z + 3 }
  invariant Small: x + y + z < 300`;
const SUM = `var x: int = 0
  var y: int = 0
  action Up { x := x + 1  y := y + x }
  invariant Y: y >= 0`;

it.each([
  ["fails", DIALS],
  ["proved", SUM],
])("has one result that %s, whatever the clock and the time limit are", async (status, text) => {
  const now = performance.now;
  const resultWith = async (tick: number, options: ProofOptions) => {
    let time = 0;
    performance.now = () => tick * ++time;
    try {
      return { ...(await proofOf(text, options)), seconds: 0, smt: undefined };
    } finally {
      performance.now = now;
    }
  };
  const fast = await resultWith(1e-5, { seconds: 1 });
  expect(fast.status).toBe(status);
  expect(fast.stages?.length).toBeGreaterThan(2);
  expect(await resultWith(20, { seconds: 1e9, smt: true })).toEqual(fast);
});

it("keeps the verdicts so far at the time limit", async () => {
  const result = await proofOf(`${DIALS}\ninvariant Even: y mod 2 == 0`, {
    onProgress({ result: { errors } }) {
      if (errors.status === "proved") vi.spyOn(performance, "now").mockReturnValue(1e15);
    },
  });
  expect(result).toMatchObject({ cut: { kind: "time" }, claims: [{ status: "undecided" }, { status: "proved" }] });
});

it("spends little on refuting an inductive invariant", async () => {
  const { status, stages = [] } = await proofOf(`${SUM} and x >= 0`);
  expect([status, ...stages.map(({ name }) => name)]).toEqual(["proved", "first states", "written invariants"]);
  expect(stages[0]?.work).toBeLessThan(500);
});

it("checks each small size before it searches for lemmas", async () => {
  const text = `const N = 2\n${SUM.replace("x + 1", "x + (if N == 6 then -1 else 1)")}`;
  const { claims, stages } = await proofOf(text, { every: "N" });
  expect([claims[0]?.size, stages?.at(-1)?.name]).toEqual([6, "small sizes"]);
});

it("refutes a threshold that is right at the first sizes", async () => {
  const text = `const N = 3
    var vote: 1..N -> 0..2 = [_: 0]
    var heard: 1..N -> set of 1..N = [_: {}]
    action Vote(p in 1..N, v in 1..2) { when vote[p] == 0  vote[p] := v }
    action Hear(p, q in 1..N) { when vote[p] != 0 and vote[q] == vote[p]  heard[p] := heard[p] union {q} }
    def isSure(p: 1..N) = 3 * size(heard[p]) > N + 2
    invariant Agreement: forall p, q in 1..N: isSure(p) and isSure(q) => vote[p] == vote[q]`;
  const { claims, stages } = await proofOf(text, { every: "N" });
  expect([claims[0]?.status, claims[0]?.size, stages?.at(-1)?.name]).toEqual(["fails", 6, "thresholds"]);
});

it("replays compiled walks to a broken step invariant and to an error", () => {
  const goals = new Goals(
    modelOf(`var x: 0..30 = 0
    action Stay { x := x }
    action Up(n in 0..1) { x := x + n }
    step invariant Low: x' != 20`),
    [0],
  );
  byInterpreter(goals, walkCompiled)(new Deadline(1));
  const rest = new Goals(goals.model, []);
  byInterpreter(rest, walkCompiled)(new Deadline(1));
  expect([goals.claims.get(0)?.trace?.states.length, rest.errors?.trace?.states.length]).toEqual([21, 31]);
});

it("starts no compiled search of a state with endless branches", async () => {
  const model = modelOf("var x: 0..1 = 0\naction Set(a, b in 1..1000000) { x := (a + b) mod 2 }\ninvariant I: x < 2");
  expect((await searchBriefly(model, [0], new Deadline(1))).isExhaustive).toBe(false);
});

it("doubles the budgets, and ends if no stage is due", async () => {
  const turns: number[] = [];
  const run = (seconds: number) => void turns.push(seconds);
  const stages = [
    { name: "a", seconds: 1, maxTurns: 3, run },
    { name: "b", seconds: 10, maxTurns: 9, isDue: () => turns.length < 4, run },
  ];
  await new Schedule().run(stages, () => true);
  expect(turns).toEqual([1, 10, 2, 20, 4]);
});
