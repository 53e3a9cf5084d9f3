import { expect, it, onTestFinished, vi } from "vitest";
import { listUnmet } from "../../../../src/check/expectations.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { RisingLoops } from "../../../../src/features/hunt/hangs/rising-loops.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/* The bounds of a model do not hide a loop that begins inside them, and repeats for ever with rising numbers. */

useSmallBatches();

/** New requests overtake the job for ever, unless it is strongly fair. */
const starving = (fairness: string, guard = "true") => `spec Starvation
  var id: int = 0  var urgent: bool = false  var served: bool = false  var level: int = 0  channel noise of bool
  action Noise { send true to noise }
  action Hear { receive _ from noise }
  action Climb { when level < 9  level += 1 }
  action Request { when not urgent and ${guard}  urgent := true  id += 1 }
  action Idle { when served  id += 1 }
  fair action Handle { when urgent  urgent := false }
  ${fairness} action Job { when not urgent and not served  served := true }
  property Served: eventually served
`;

const finite = starving("fair", "id < 2").replace("when served  id += 1", "when served  skip");

async function test(spec: string, bounds: string, options: InternalOptions = {}) {
  const model = modelOf(`${spec}model m { bounded ${bounds}  holds Served }`);
  const result = await check(model, { continue: true, ...options });
  return { result, unmet: listUnmet(result, present(model.chosen)) };
}

it.each(["messages 1, numbers 3", "messages 1, numbers 1", "messages 1"])("`bounded %s` shows it", async (bounds) => {
  const { result, unmet } = await test(starving("fair"), bounds);
  expect(result.status).toBe("fails");
  expect(result.claims[1]?.trace?.loop?.rising?.rises).toEqual([{ variables: ["id"], by: 1 }]);
  expect(unmet).toContainEqual(expect.stringContaining("expected `holds Served`, but it fails"));
});

it("a bound that has room for only one round shows it, as that constraint does", async () => {
  const spec = `spec Starvation
    var id: int = 0  var last: int = 0  var urgent: bool = false  var served: bool = false
    action Request { when not urgent  urgent := true  id += 1 }
    fair action Handle { when urgent  urgent := false  last := id }
    fair action Job { when not urgent and not served  served := true }
    property Served: eventually served
  `;
  const constrained = await check(modelOf(`${spec}constraint Few: id <= 1`), { maySeekBugs: true });
  expect([constrained.status, (await test(spec, "numbers 1")).result.status]).toEqual(["fails", "fails"]);
});

it.each([
  ["fairness ends the loop", starving("strongly fair")],
  ["the loop only begins outside the bounds", starving("fair", "level == 9")],
])("a model passes if %s", async (_, spec) => {
  expect((await test(spec, "messages 1, numbers 3")).unmet).toEqual([]);
});

it.each([
  ["a variant has no lasso", starving("strongly fair"), "messages 1, numbers 3"],
  ["no bound on numbers cuts the rung", finite, "messages 1, numbers 9"],
  ["the rung ends without a bound on numbers", finite, "messages 1"],
])("no sample is taken if %s", async (_, spec, bounds) => {
  const seek = vi.spyOn(RisingLoops.prototype, "seek");
  onTestFinished(() => seek.mockRestore());
  expect((await test(spec, bounds)).unmet).toEqual([]);
  expect(seek).not.toHaveBeenCalled();
});

it("a variant rules out no loop of a number that it does not renumber", async () => {
  const other = "var tick: int = 0  action Tick { tick += 1 }\n";
  const { result } = await test(starving("fair", "id mod 2 < 2") + other, "messages 1, numbers 3");
  expect(result.claims[1]?.trace?.loop?.rising?.rises).toEqual([{ variables: ["id"], by: 2 }]);
});

it("a model does not pass if the check is stopped after its rung", async () => {
  const stop = new AbortController();
  const options = { signal: stop.signal, onRung: () => stop.abort() };
  const { result, unmet } = await test(starving("fair"), "messages 1, numbers 3", options);
  expect(result.cut).toEqual({ kind: "interrupted" });
  expect(unmet).toEqual([expect.stringContaining("expected `holds Served`, but it is undecided")]);
});
