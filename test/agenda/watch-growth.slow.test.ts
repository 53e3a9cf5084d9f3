import { afterEach, expect, it, vi } from "vitest";
import { Agenda } from "../../src/agenda/agenda.js";
import { check } from "../../src/agenda/check.js";
import { modelOf } from "../support/spec.js";

afterEach(() => vi.restoreAllMocks());

/** Each long run sets the fact. Only the first search and the task that watches it take turns. */
it.each([
  ["shrinks", "a", 1],
  ["stays as long", "990", 2],
])("the long run is repeated unless the queue has shrunk: it %s", async (_, end, looks) => {
  const set = vi.fn();
  const { schedule } = Agenda.prototype;
  vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    Object.defineProperty(this.facts, "seemsEndless", { get: () => false, set });
    return schedule.call(this, rows.slice(0, 2));
  });
  const model = modelOf(`spec Rounds  var a: int = 0  var b: int = 0
    action Pick(k in 1..1950) { when a == 0  a := k }
    action Count { when a > 0  b := if b < ${end} then b + 1 else 0 }`);
  await check(model, { seed: 0 });
  expect(set).toHaveBeenCalledTimes(looks);
});
