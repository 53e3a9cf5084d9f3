import { describe, expect, it } from "vitest";
import { listUnmet } from "../../../src/check/expectations.js";
import { acceptBounds } from "../../../src/check/outcome/accept-bounds.js";
import { findDescribed } from "../../../src/check/report/remarks/described-search.js";
import { describeRungs } from "../../../src/check/report/remarks/ladder.js";
import { undecidedResult } from "../../../src/check/undecided-result.js";
import { parseBounds } from "../../../src/cli/option-values.js";
import type { Bounds } from "../../../src/core/base/bounds.js";
import { present } from "../../../src/core/base/present.js";
import { listRemarks } from "../../../src/core/contracts/remark.js";
import type { Bounded, CheckResult, Rung } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { modelOf } from "../../support/spec.js";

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

const shownOf = (bounded: Bounded) => findDescribed(resultOf(bounded))?.conditions.join();

it("the statement about a search by events names the events, its lacks, and the claims that it leaves out", () => {
  const own = { within: ["Small"], untaken: ["Stop"], unreached: ["Far"], reached: ["Near"] };
  const bounded = { byEvents: [searchOf("events=7,late=0", 500, own)], events: ["Try", "Tick"], hasCopies: true };
  expect(describeRungs(resultOf(bounded))).toEqual([
    "No violation of Behind in any run",
    "  inside Small with <events=7,late=0>.",
    "  The runs that were searched reach Near.",
    "  In these runs, Stop is never taken, and Far is never reached.",
    "  That search is complete: 500 states, with `--bounded=events=7,late=0`.",
    "Events: Try, Tick and a `receive` that leaves a copy.",
    "Other runs may have a bug. Deadlock and Heard are not covered.",
  ]);
});

describe("the search of a report", () => {
  it("is the one that lacks the least, and then has the most states", () => {
    const rung = searchOf("messages=2,numbers=3", 900);
    expect(shownOf({ rung, renumbered: searchOf("messages=2", 90) })).toBe("<messages=2,numbers=3>");
    expect(shownOf({ rung, renumbered: searchOf("messages=2", 90, { loops: ["Heard"] }) })).toBe("<messages=2>");
    expect(shownOf({ rung, renumbered: searchOf("messages=2", 9000) })).toBe("<messages=2>");
    const lacking = searchOf("messages=2", 9000, { untaken: ["Try"] });
    expect(shownOf({ rung, renumbered: lacking })).toBe("<messages=2,numbers=3>");
  });

  it("is no renumbered one if a `reachable` needs a witness", () => {
    const open = undecidedResult(modelOf(`${SPEC}reachable Far: heard == 2`), undefined, { kind: "interrupted" }, 1);
    const claims = open.claims.map((each) => (each.name === "Far" ? { ...each, status: "holds" as const } : each));
    const renumbered = searchOf("messages=2", 9000, { renumbered: ["round"] });
    const rung = searchOf("messages=3,numbers=3", 900, { reached: ["Far"] });
    expect(findDescribed({ ...open, claims, bounded: { rung, renumbered } })).toBe(rung);
  });

  it("is none that receives nothing, unless the user has named it", () => {
    const deaf = { rung: searchOf("messages=1", 5000, { untaken: ["Hear"] }), handlers: ["Hear"] };
    expect(describeRungs(resultOf(deaf))).toEqual([]);
    expect(describeRungs(resultOf({ ...deaf, isAlone: true })).join()).toContain("far enough to receive a message");
    const named = resultOf({ ...deaf, isAlone: true }, { cut: undefined });
    expect(describeRungs(named).join()).toContain("Hear is never taken");
  });
});

describe("a model with bounds on events", () => {
  const unmetBy = (lines: string, more: Partial<CheckResult>, covered = "events=7,late=0"): string[] => {
    const { model } = compile(`${SPEC}model m { bounded events 7, late 0  ${lines} }`, { model: "m" });
    const result = resultOf({ byEvents: [searchOf(covered, 500)], isAlone: true }, more);
    return listUnmet(acceptBounds(result, present(model?.chosen?.bounds)), present(model?.chosen));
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
