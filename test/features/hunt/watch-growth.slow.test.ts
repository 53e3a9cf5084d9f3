import { afterEach, expect, it, vi } from "vitest";
import { Agenda } from "../../../src/check/agenda/agenda.js";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../../support/spec.js";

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

it.each([
  ["has room", 2 ** 25, false, true],
  ["is nearly full", 15 * 2 ** 20, false, false],
  ["is nearly full, and the search is lasting", 15 * 2 ** 20, true, true],
])("a look does not take the last memory of a short search: the process %s", async (_, free, isLasting, hasLooked) => {
  const set = vi.fn();
  const { schedule } = Agenda.prototype;
  vi.spyOn(Agenda.prototype, "isLasting", "get").mockReturnValue(isLasting);
  vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    Object.defineProperty(this.facts, "seemsEndless", { get: () => false, set });
    return schedule.call(this, rows.slice(0, 2));
  });
  const model = modelOf(`spec Picks  var a: int = 0  var b: int = 0
    action Pick(k in 1..300) { a := k }
    action Count { when b < 40  b += 1 }`);
  const result = await check(model, { seed: 0, memory: 2 ** 26, resident: () => 2 ** 26 - free });
  expect([result.status, set.mock.calls.length > 0]).toEqual(["holds", hasLooked]);
});
