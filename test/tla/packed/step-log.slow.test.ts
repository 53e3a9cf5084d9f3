import { afterEach, expect, test, vi } from "vitest";
import { startSearch } from "../../../src/check/choose-engine.js";
import { splitOptions } from "../../../src/check/options.js";
import { checkTemporalClaims } from "../../../src/check/temporal/check-temporal.js";
import { EarlyRefutation, refutable } from "../../../src/check/temporal/early-refutation.js";
import { present } from "../../../src/core/base/present.js";
import { inTimeSlices } from "../../../src/core/contracts/time-slices.js";
import { check } from "../../../src/features/assembly/check.js";
import { languageOf } from "../../../src/speed/language.js";
import { GraphBlock } from "../../../src/speed/search/graph/batch.js";
import { GraphBuilder } from "../../../src/speed/search/graph/build-graph.js";
import { stepLogSizes } from "../../../src/speed/search/packed/step-log.js";
import { comparable, modelOf } from "./modules.js";

const defaults = { ...stepLogSizes };

afterEach(() => {
  Object.assign(stepLogSizes, defaults);
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const FIXED = Array.from({ length: 33 }, (_, index) => `f${index}`);

/** It has more than 32 variables and more than 16 atoms, narrow and wide levels, and a stuttering step. */
const WHEELS = `VARIABLES ${FIXED}, c, last
  fixed == <<${FIXED}>>
  vars == <<fixed, c, last>>
  Init == c = [i \\in 1..2 |-> 0] /\\ last = 0 /\\ ${FIXED.map((name, index) => `${name} = ${index}`).join(" /\\ ")}
  Turn(i) == c' = [c EXCEPT ![i] = (@ + 1) % 9] /\\ last' = i /\\ UNCHANGED fixed
  Next == (\\E i \\in 1..2 : Turn(i)) \\/ UNCHANGED vars
  Fair == Init /\\ [][Next]_vars /\\ \\A i \\in 1..2 : WF_vars(Turn(i))
  Passes == \\A i \\in 1..2, n \\in 0..8 : []<>(c[i] = n)
  Meet == <>(c[1] = 6 /\\ c[2] = 6)
  Divides == []<>(1 \\div (c[1] - 7) = 0)
  Near == c[1] + c[2] < 14
  Apart == c # <<3, 4>>
  Slow == c'[1] # 5 \\/ c[2] # 2
  Seen == c`;

/** Returns the result, and how many states the graph has expanded itself. */
async function run(config: string, bytes: number) {
  // Only the evaluator records its steps.
  vi.stubEnv("EVERYSTEP_OFF", "lowering");
  stepLogSizes.worker = bytes;
  const expand = vi.spyOn(GraphBlock.prototype, "expand");
  const model = modelOf(WHEELS, "", { config: { name: "M.cfg", text: `SPECIFICATION Fair ${config}` } });
  const result = comparable(await check(model, { continue: true }));
  const expanded = expand.mock.results.reduce((sum, { value }) => sum + value, 0);
  expand.mockRestore();
  return { result, expanded };
}

test.each([
  ["nothing else", ""],
  ["an error in an atom", "Divides"],
  ["a constraint", "CONSTRAINT Near"],
  ["an action constraint", "ACTION_CONSTRAINT Slow"],
  ["a view", "VIEW Seen"],
  ["a violated invariant", "INVARIANT Apart"],
])("recorded steps give the result of repeated ones, with %s", async (_, more) => {
  const config = `PROPERTY Passes Meet ${more}`;
  const [none, some, all] = [await run(config, 0), await run(config, 400), await run(config, defaults.worker)];
  expect(some.result).toEqual(none.result);
  expect(all.result).toEqual(none.result);
  expect(some.expanded).toBeGreaterThan(0);
  expect(some.expanded).toBeLessThan(none.expanded);
  expect(all.expanded).toBe(0);
});

test("a graph that is checked during the search continues with the later entries", async () => {
  const model = modelOf(WHEELS, "", { config: { name: "M.cfg", text: "SPECIFICATION Fair PROPERTY Passes" } });
  const [engine, selected] = [languageOf(model).engine(model, []), refutable(model, [...model.claims.keys()])];
  const { search } = startSearch(splitOptions({}), engine, { selected, continueAfterViolation: false }, [], false);
  const [expand, grow] = [vi.spyOn(GraphBlock.prototype, "expand"), vi.spyOn(GraphBuilder.prototype, "grow")];
  const early = new EarlyRefutation(engine, present(search.pausable), selected, () => false, 4);
  await inTimeSlices(early, () => {});
  const { outcomes } = await checkTemporalClaims(engine, search, selected, { early, progress: () => {} });
  expect([...outcomes.values()].map(({ status }) => status)).toEqual(["holds"]);
  expect([grow.mock.calls.length, expand.mock.calls.length]).toEqual([3, 0]);
});
