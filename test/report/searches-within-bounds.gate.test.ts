import { describe, expect, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import type { Bounds } from "../../src/base/bounds.js";
import { present } from "../../src/base/present.js";
import { listUnmet } from "../../src/check/expectations.js";
import { undecidedResult } from "../../src/check/undecided-result.js";
import { parseBounds } from "../../src/cli/option-values.js";
import { listRemarks } from "../../src/engine/remark.js";
import type { Bounded, CheckResult, Rung } from "../../src/engine/result.js";
import { describeNewRungs, describeRungs } from "../../src/report/remarks/ladder.js";
import { listStrongest } from "../../src/report/remarks/strongest-searches.js";
import { compile } from "../../src/steps/compile.js";
import { modelOf } from "../support/spec.js";

const SPEC = `spec Rounds  channel wire of int  var round: int = 0  var heard: int = 0
  action Try { round += 1  send round to wire }
  fair action Hear { receive r from wire  heard := max(heard, r) }
  invariant Behind: heard <= round
  property Heard: round == 1 ~> heard >= 1
`;

function searchOf(text: string, states: number, more: Partial<Rung> = {}): Rung {
  const bounds: Bounds = parseBounds(text);
  const counts = { states, initial: 1, steps: states, depth: 9, outside: 0 };
  const claims = /events|late/.test(text) ? ["Behind"] : ["deadlock", "Behind"];
  const lacks = { untaken: [], branches: [], unreached: [] };
  return { bounds, conditions: [`<${text}>`], counts, claims, loops: [], reached: [], ...lacks, ...more };
}

function resultOf(bounded: Bounded, more: Partial<CheckResult> = {}): CheckResult {
  return { ...undecidedResult(modelOf(SPEC), undefined, { kind: "interrupted" }, 1), bounded, ...more };
}

const shownOf = (bounded: Bounded): string[] => listStrongest(bounded).flatMap(({ conditions }) => conditions);

describe("the sentence about a search by events", () => {
  it("names the events, its own constraints and lacks, and the claims that it leaves out", () => {
    const own = { within: ["Small"], untaken: ["Stop"], unreached: ["Far"], reached: ["Near"] };
    const bounded = { byEvents: [searchOf("events=7,late=0", 500, own)], events: ["Try", "Tick"], hasCopies: true };
    expect(describeRungs(resultOf(bounded))).toEqual([
      "There is no violation of Behind and no step with an error in any run inside Small with <events=7,late=0>.",
      "  That search is complete: 500 states, with `--bounded=events=7,late=0`.",
      "  It has found a trace to Near.",
      "  Within these bounds, no run takes Stop; no run reaches Far.",
      "Each step that takes no message out of a channel is an event, even a local one: Try and Tick. " +
        "So is a `receive` that leaves a copy.",
      "This says nothing about deadlock and Heard.",
      "A bug that needs more is not ruled out.",
    ]);
  });

  it("takes no word from a rung beside it", () => {
    const rung = searchOf("messages=2", 100, { within: ["Small"], loops: ["Heard"] });
    const lines = describeRungs(resultOf({ rung, byEvents: [searchOf("late=0", 500)], events: ["Try"] }));
    expect(lines.slice(0, 3)).toEqual([
      "There is no violation of Behind and no step with an error in any run with <late=0>.",
      "  That search is complete: 500 states, with `--bounded=late=0`. It leaves out deadlock and Heard.",
      "There is no violation of Behind, no deadlock and no error in any run inside Small with <messages=2>.",
    ]);
  });

  it("is a progress line once, and only for a large search", () => {
    const bounded = { byEvents: [searchOf("events=7,late=0", 50_000), searchOf("events=2,late=1", 900)] };
    expect(describeNewRungs(bounded)).toEqual(["no violation in any run with <events=7,late=0>: 50,000 states."]);
    expect(describeNewRungs(bounded, bounded)).toEqual([]);
  });
});

describe("the searches of a report", () => {
  it("are at most three, by what they lack and then by their states", () => {
    const byEvents = [
      searchOf("events=7,late=0", 800),
      searchOf("events=4,late=1", 9000, { untaken: ["Stop"] }),
      searchOf("events=3,late=2", 100, { untaken: ["Stop"] }),
    ];
    const shown = shownOf({ rung: searchOf("messages=2", 300), byEvents });
    expect(shown).toEqual(["<events=7,late=0>", "<messages=2>", "<events=4,late=1>"]);
  });

  it("lack one that another covers, but not one with a further claim", () => {
    const byEvents = [searchOf("events=4,late=0", 900), searchOf("late=1", 800), searchOf("late=1", 800)];
    expect(shownOf({ byEvents })).toEqual(["<late=1>"]);
    const cutBursts = searchOf("events=9,late=1,deliveries=32", 999);
    expect(shownOf({ byEvents: [cutBursts, searchOf("events=4,late=0", 900)] })).toContain("<events=4,late=0>");
    const rung = searchOf("messages=2,numbers=3", 900);
    expect(shownOf({ rung, renumbered: searchOf("messages=2", 90) })).toEqual(["<messages=2>"]);
    expect(shownOf({ rung, renumbered: searchOf("messages=2", 90, { claims: ["deadlock"] }) })).toHaveLength(2);
    expect(shownOf({ rung, renumbered: searchOf("messages=1", 90) })).toHaveLength(2);
  });

  it("lack one that receives nothing or does nearly nothing, unless the user has named it", () => {
    const deaf = { rung: searchOf("messages=1", 5000, { untaken: ["Hear"] }), handlers: ["Hear"] };
    expect(describeRungs(resultOf(deaf))).toEqual([]);
    expect(describeRungs(resultOf({ ...deaf, isAlone: true })).join()).toContain("far enough to receive a message");
    expect(describeRungs(resultOf({ ...deaf, isAlone: true }, { cut: undefined })).join()).toContain("takes Hear");
    const tiny = searchOf("late=0", 12, { unreached: ["Far"] });
    expect(shownOf({ rung: searchOf("messages=3", 5000), byEvents: [tiny] })).toEqual(["<messages=3>"]);
  });
});

describe("a model with bounds on events", () => {
  const unmetBy = (lines: string, more: Partial<CheckResult>, covered = "events=7,late=0"): string[] => {
    const { model } = compile(`${SPEC}model m { bounded events 7, late 0  ${lines} }`, { model: "m" });
    const result = resultOf({ byEvents: [searchOf(covered, 500)], isAlone: true }, more);
    return listUnmet(result, present(model?.chosen));
  };

  it("can expect only the claims that its complete search has checked", () => {
    expect(unmetBy("holds Behind", { cut: undefined })).toEqual([]);
    expect(unmetBy("holds Heard", { cut: undefined })).toHaveLength(1);
    expect(unmetBy("deadlock", { cut: undefined })).toHaveLength(1);
    expect(unmetBy("holds Behind", {}, "events=6,late=0")).toHaveLength(2);
    expect(unmetBy("holds Behind", { cut: undefined }, "events=6,late=0")).toHaveLength(1);
    expect(unmetBy("holds Behind", { cut: undefined }, "events=7,late=0,deliveries=32")).toHaveLength(1);
  });

  it("passes after a real search, which has a finding if it is empty", async () => {
    const model = present(compile(`${SPEC}model m { bounded events 0  holds Behind }`, { model: "m" }).model);
    const result = await check(model);
    expect(listUnmet(result, present(model.chosen))).toEqual([]);
    expect(listRemarks("finding", result)).toMatchObject([{ details: { name: "Try" } }, { details: { name: "Hear" } }]);
  });

  it.each([
    [`${SPEC}model m { bounded events 7, messages 2 }`, "one search cannot bound both `events` and `messages`"],
    [`${SPEC}model a { bounded lists 2 }  model m like a { bounded late 0 }`, "bound both `late` and `lists`"],
    ["spec S  var n: int = 0  invariant I: n >= 0  model m { bounded events 7 }", "this spec has none"],
  ])("is refused if no search has its bounds: %#", (text, message) => {
    expect(compile(text).diagnostics).toMatchObject([{ code: "E0655", message: expect.stringContaining(message) }]);
  });
});
