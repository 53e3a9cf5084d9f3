import { expect, it } from "vitest";
import { checkRealStates } from "../../../../src/check/caveats.js";
import { check } from "../../../../src/features/assembly/check.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { specOf } from "../stamps/random/grammars.js";

useSmallBatches();

/** An optional type, a value with the number `n`, and the condition that a value `m` of it is within 2. */
const OPTIONS = [
  ["int?", "n", "m <= 2"],
  ["{version: int}?", "{version: n}", "m.version <= 2"],
  ["(int, bool)?", "(n, true)", "(let (k, _) = m: k <= 2)"],
  ["Event?", "Changed(n)", "(match m { Changed(k): k <= 2, _: true })"],
  ["(set of int)?", "{n}", "max(m) <= 2"],
  ["(seq of int)?", "[n]", "m[1] <= 2"],
];

it.each(OPTIONS)("bounds a mailbox and a sequence of %s like written constraints", async (type, value, isSmall) => {
  const text = `spec Watch
    type Event = Changed(version: int) | Reset
    type Message = ${type}
    var n: int = 0
    var log: seq of Message = []
    channel watch of Message, fifo
    action Put { n += 1  send ${value} to watch }
    action Delete { send none to watch }
    action Inform { receive m from watch  log := append(log, m) }
    invariant Positive: n >= 0\n`;
  const constraints = `constraint Few: len(watch) <= 2 and len(log) <= 2
    constraint Small: n <= 2 and (forall m in range(watch) union range(log): m == none or ${isSmall})`;
  const written = await checkRealStates(modelOf(text + constraints), {});
  for (const engine of ["reference", "generated"] as const) {
    const bounded = await check(modelOf(text), { engine, bounded: { messages: 2, numbers: 2, lists: 2 } });
    expect(bounded.counts).toEqual(written.counts);
    expect(bounded.faults).toEqual([]);
  }
});

it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])("has equal counts in both engines for the random spec %i", async (seed) => {
  const model = modelOf(specOf("options", seed).text);
  const options = { bounded: { messages: 2, numbers: 2, lists: 1 }, continue: true };
  const interpreted = await check(model, { ...options, engine: "reference" });
  const compiled = await check(model, { ...options, engine: "generated" });
  expect(interpreted.counts.states).toBeGreaterThan(1);
  expect(compiled.counts).toEqual(interpreted.counts);
});
