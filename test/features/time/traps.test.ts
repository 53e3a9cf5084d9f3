import { describe, expect, it } from "vitest";
import { hasRemark } from "../../../src/core/contracts/remark.js";
import { languageOf } from "../../../src/speed/language.js";
import { modelOf } from "../../support/spec.js";
import { checked, errorsOf, failing, trap } from "./support.js";

/* The comment of each spec in traps/ names the simpler rule that would give it a wrong verdict. */

describe("a trap of time", () => {
  it.each([
    ["timelock", "Fresh"],
    ["crashed_receiver", "NotServedLate"],
    ["hidden_deadlock", "deadlock"],
    ["tie", "Patient"],
    ["brief_disabling", "Served"],
    ["instant_network", "Patient"],
    ["local_step", "Early"],
    ["events", "Patient"],
  ])("%s breaks %s, also with --reduce", async (name, claim) => {
    for (const reduce of [false, true]) expect(failing(await checked(trap(name), { reduce }))).toEqual([claim]);
  });

  it.each([
    ["zeno", "E0544 Spin"],
    ["two_instants", "E0541 first == second"],
    ["set_of_instants", "E0542 var seen: set of time = {}"],
    ["falls_behind", "E0543 next + 2"],
  ])("%s is refused", (name, error) => {
    expect(errorsOf(trap(name))).toEqual([error]);
  });

  it("keeps its bug in the form that the hint gives", async () => {
    expect(failing(await checked(trap("zeno").replace("Spin = 0", "Spin = 1")))).toEqual(["Brief"]);
    const skipping = trap("falls_behind").replace("next := next + 2", "next := max(next, now - 2) + 2");
    expect(failing(await checked(skipping))).toEqual(["Spaced"]);
  });

  it("tick_fairness holds, but not without its bound", async () => {
    expect((await checked(trap("tick_fairness"))).status).toBe("holds");
    expect(failing(await checked(trap("tick_fairness").replace(" within 1", "")))).toEqual(["Rings"]);
  });

  it("split_step holds, and is refused with `memory`", async () => {
    expect((await checked(trap("split_step"))).status).toBe("holds");
    const split = trap("split_step").replace("m {}", "m { memory sequential }");
    expect(errorsOf(split)).toEqual(["E0546 memory sequential"]);
  });

  it("events has no search by events", () => {
    const model = modelOf(trap("events"));
    expect(languageOf(model).bounding?.hasChannels(model)).toBe(false);
    expect(errorsOf(trap("events").replace("m {}", "m { bounded events 20 }"))).toEqual(["E0655 bounded events 20"]);
  });

  it("between_ticks is undecided, with the trace in half ticks", async () => {
    const result = await checked(trap("between_ticks"));
    expect([result.status, result.claims.map(({ status }) => status)]).toEqual(["incomplete", ["holds", "undecided"]]);
    const { evidence } = result.remarks.find(({ code }) => code === "fails between ticks") ?? {};
    expect(evidence?.claims.map(({ name, trace }) => [name, trace?.states.length])).toEqual([["Mutex", 13]]);
  });

  it("between_ticks holds for a system that counts ticks", async () => {
    const result = await checked(trap("between_ticks").replace("m {}", "m { holds Mutex within ticks }"));
    expect([result.status, hasRemark(result, "whole ticks")]).toEqual(["holds", true]);
  });
});
