import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Agenda } from "../../../../../src/check/agenda/agenda.js";
import { checkUpTo, readSpec } from "./traps.js";

const BLOWUP = readSpec("../../../../../bench/models/renumbering/lossy_blowup");

describe("a check with sets of messages", { timeout: 120_000 }, () => {
  test("takes no verdict from a variant once another search has found a violation", async () => {
    const { schedule } = Agenda.prototype;
    const spy = vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
      this.facts.hasFailure = true;
      return schedule.call(this, rows);
    });
    onTestFinished(() => spy.mockRestore());
    const text = readSpec("../../../../../bench/models/renumbering/retries_until_answered");
    expect((await checkUpTo(text, 100_000)).status).toBe("incomplete");
  });

  test("keeps the counts of a real search that goes on, and refutes the property", async () => {
    const result = await checkUpTo(`${BLOWUP}property Slow: always size(started) < 3`, 5_000_000);
    expect([result.status, result.renumbering]).toEqual(["fails", undefined]);
  });
});
