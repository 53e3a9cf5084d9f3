import { expect, onTestFinished, test, vi } from "vitest";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { check } from "../../../src/features/assembly/check.js";
import { BLOCK } from "../../../src/speed/search/graph/batch-code.js";
import { GraphWorkers } from "../../../src/speed/search/graph/workers.js";
import { stepLogSizes } from "../../../src/speed/search/packed/step-log.js";
import { byGroup } from "../../support/remarks.js";
import { ReadyThreads } from "../../support/threads.js";
import { maySkip, skipTo } from "../far-heap.js";
import { checkPacked, type Prepare } from "./check-packed.js";
import { comparable, LAMPS, modelOf } from "./modules.js";

async function withThreads<T>(run: (options: { workers: number; threads: ReadyThreads }) => Promise<T>): Promise<T> {
  const threads = new ReadyThreads();
  const result = await run({ workers: 2, threads }).finally(() => threads.end());
  expect(threads.started).toBeGreaterThan(0);
  return result;
}

const GRAPHS = `CONSTANT P VARIABLE edges
  Perms == Permutations(P)
  Init == edges = {}
  Next == \\E p, q \\in P : edges' = edges \\cup {<<p, q>>}
  Sparse == Cardinality(edges) < 12`;

test.each([
  ["wide states", LAMPS, "CONSTANT N = 10 INVARIANT NotAll"],
  ["a view", LAMPS, "CONSTANT N = 12 INVARIANT NotAll VIEW Seen"],
  ["symmetry", GRAPHS, "CONSTANT P = {a, b, c, d} INVARIANT Sparse SYMMETRY Perms"],
])("two workers give the result of one with %s", async (_, body, config) => {
  const model = modelOf(body, config);
  const result = await withThreads((workers) => check(model, { ...workers, continue: true }));
  expect(result.status).toBe("fails");
  expect(comparable(result)).toEqual(comparable(await check(model, { continue: true })));
});

test("two workers share values beyond 2^33 bytes", async ({ skip }) => {
  if (!maySkip(2 ** 33)) skip();
  const model = modelOf(LAMPS, "CONSTANT N = 10 INVARIANT NotAll");
  const far: Prepare = (store) => skipTo(2 ** 33, store);
  const result = await withThreads((workers) => checkPacked(model, workers, { continue: true }, far));
  expect(comparable(result)).toEqual(comparable(await check(model, { continue: true })));
});

test("two workers share narrow levels whose states take long", async () => {
  const body = `VARIABLES x, y
    Init == x = 0 /\\ y \\in 0..9
    Next == x' = (x + 1) % 90 /\\ y' \\in {y, (y + 1) % 10}
    Early == x < 89`;
  const model = modelOf(body, "INVARIANT Early");
  let time = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (time += 10));
  const result = await withThreads((workers) => check(model, workers)).finally(() => clock.mockRestore());
  expect(comparable(result)).toEqual(comparable(await check(model)));
});

const WHEELS = `VARIABLE c
  Init == c = [i \\in 1..5 |-> 0]
  Turn(i) == c' = [c EXCEPT ![i] = (@ + 1) % 7]
  Next == \\E i \\in 1..5 : Turn(i)
  Fair == Init /\\ [][Next]_c /\\ \\A i \\in 1..5 : WF_c(Turn(i))
  Passes == \\A i \\in 1..5 : SF_c(c[i] = 6 /\\ Turn(i))
  Meet == <>(c[1] = 6 /\\ c[2] = 6)`;

test("two workers agree on the actors of steps, and find the lasso of one", async () => {
  const model = modelOf(WHEELS, "", { config: { name: "M.cfg", text: "SPECIFICATION Fair PROPERTY Passes Meet" } });
  const result = await withThreads((workers) => check(model, workers));
  expect(result.claims.map(({ status }) => status)).toEqual(["holds", "holds", "fails"]);
  expect(comparable(result)).toEqual(comparable(await check(model)));
});

test("two workers take the random runs of one", async () => {
  const model = modelOf(LAMPS, "CONSTANT N = 3 INVARIANT NotAll");
  // Threads start after 2^15 draws, which about 5,000 of these runs take.
  const options = { runs: 20_000, steps: 8 };
  expect(await withThreads((workers) => simulate(model, { ...workers, ...options }))).toEqual(
    await simulate(model, options),
  );
});

test("workers draw the same actions and values", async () => {
  const body = `VARIABLE x
    Init == x = 0
    Jump == x < 900000 /\\ \\E k \\in 1..2 : x' \\in 0..(k * 500000)
    Next == Jump \\/ (x < 500000 /\\ x' = x + 1)`;
  const model = modelOf(body, "CHECK_DEADLOCK FALSE");
  const options = { runs: 8000, steps: 20, picksActionFirst: true };
  expect(await withThreads((workers) => simulate(model, { ...workers, ...options }))).toEqual(
    await simulate(model, options),
  );
});

test("a warning is reported if only the second worker on the graph meets it", async () => {
  const { worker } = stepLogSizes;
  onTestFinished(() => void Object.assign(stepLogSizes, { worker }));
  stepLogSizes.worker = 0;
  const body = String.raw`VARIABLES x, y
    Spec == x \in 1..${32 * BLOCK} /\ y = 0 /\ [][y = 1 /\ UNCHANGED <<x, y>>]_<<x, y>> /\ WF_<<x, y>>(x = ${1.5 * BLOCK} /\ x' = x)
    Live == []<>(y = 0)`;
  const model = modelOf(body, "", {
    config: { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE" },
  });
  const expand = vi.spyOn(GraphWorkers.prototype, "expand");
  onTestFinished(() => expand.mockRestore());
  // Workers help with the graph only after the search.
  const atEnd = { isTemporalAtEnd: true };
  const { findings } = byGroup(await withThreads((workers) => check(model, { ...workers, ...atEnd })));
  expect(expand).toHaveBeenCalled();
  expect(findings.map(({ details }) => details?.unassigned)).toContainEqual(["y"]);
});
