import { describe, expect, it } from "vitest";
import { recall } from "../../../src/check/decide/recall.js";
import { strictStatusOfCheck } from "../../../src/check/report/strict.js";
import { formatCombinationLine } from "../../../src/check/report/verdict/combinations.js";
import { present } from "../../../src/core/base/present.js";
import { NO_PLACE } from "../../../src/core/contracts/note.js";
import { remarkOn, withRemarks } from "../../../src/core/contracts/remark.js";
import { plain } from "../../../src/core/report/style.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { check, compile, formatReport } from "../../../src/index.js";

/* What limits a verdict has to reach the report, in each format. */

async function checked(text: string) {
  const { model, diagnostics: warnings } = compile(`spec S\n${text}`);
  const result = await check(present(model), { engine: "reference" });
  return {
    result,
    report: (format: "text" | "json" | "itf" | "csv" = "text") => formatReport(result, { model, warnings, format }),
  };
}

const CYCLE = "var n: 0..3 = 0  fair action Up { n := (n + 1) mod 3 }\n";
const BOUNDED = `${CYCLE}constraint Low: n < 2  invariant Small: n < 3`;

describe("a headline", () => {
  it("names a warning that puts the verdict in doubt", async () => {
    const { report } = await checked(`${CYCLE}def stays(c) = always (c => n < 3)  property Stays: stays(n == 0)`);
    expect(report()).toContain("The verdict is in doubt because of the warning W0104.");
  });

  it("does not claim every state beside a doubt", async () => {
    const { report } = await checked(`var up: 0..1 -> bool = [_: false]
      process P(i in 0..1) { ask: up[i] := true  when not up[1 - i]  cs: up[i] := false }
      invariant Mutex: not (P(0) at cs and P(1) at cs)`);
    expect(report()).toContain("Holds, but in doubt.");
  });

  it.each([
    ["n < 3", true],
    ["n < 2", false],
  ])("after a deadlock says whether all other claims hold, with `%s`: %s", async (claim, isSaid) => {
    const { report } = await checked(`var n: 0..3 = 0  var stuck: bool = false
      action Stop { when n == 0 and not stuck  stuck := true }
      action Up { when not stuck  n := if n == 3 then 0 else (n + 1) mod 3 }
      invariant Typed: n != 3  invariant Other: ${claim}`);
    expect(report()).toMatch(/^Fails: .*deadlock/m);
    expect(report().includes("All other claims hold.")).toBe(isSaid);
  });
});

it("the line of a value has its constraint", async () => {
  const result = recall((await checked(BOUNDED)).result);
  const line = formatCombinationLine({ constants: { N: "2" }, status: "holds", seconds: 0, result }, 5, plain);
  expect(line).toMatch(/^N = 2 +✓ holds within Low +2 states$/);
});

it("a property is undecided if one of its parts is", async () => {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE n
Spec == n = 0 /\\ [][n' = (n + 1) % 9]_n
Both == [](n < 9) /\\ <>(6 \\div n = 7)
====`;
  const { model } = compileTla(text, {
    name: "M.tla",
    config: { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY Both" },
  });
  const result = await check(present(model), { engine: "reference" });
  expect(result.claims.filter(({ name }) => name === "Both").map(({ status }) => status)).toEqual([
    "holds",
    "undecided",
  ]);
  expect(formatReport(result, { full: true })).toMatch(/undecided: .*Both|Both +undecided/);
});

describe("`--strict`", () => {
  async function strictWith(code: "busy wait" | "possible busy wait", accepting = "") {
    const { result } = await checked(`${CYCLE}invariant Small: n < 3  invariant Typed: n != 3`);
    const remark = remarkOn(code, { claims: ["Small", "Typed"], span: NO_PLACE, message: "a process spins" });
    return strictStatusOfCheck(withRemarks(result, [remark]), [], accepting);
  }

  it("is incomplete if one claim holds only within a constraint", async () => {
    const { result } = await checked(`${BOUNDED}  reachable One: n == 1`);
    expect([result.status, strictStatusOfCheck(result, [])]).toEqual(["holds", "incomplete"]);
  });

  it("is incomplete if a finding is undecided", async () => {
    expect(await strictWith("possible busy wait")).toBe("incomplete");
  });

  it.each([
    ["Small, Typed", "holds"],
    ["Small", "fails"],
  ])("with a finding on two claims that is accepted for `%s` %s", async (names, status) => {
    expect(await strictWith("busy wait", `// @accept busy wait: ${names}`)).toBe(status);
  });
});

describe("the loop of a trace", () => {
  const NEVER = "property Ends: eventually n == 3";

  it("is in JSON, also if it only stutters", async () => {
    const { report } = await checked(CYCLE.replace("fair ", "") + NEVER);
    expect(JSON.parse(report("json")).claims[1].trace.loop).toMatchObject({ start: 0 });
  });

  it("is in ITF and in a table, also if it returns to the initial state", async () => {
    const { report } = await checked(CYCLE + NEVER);
    expect(JSON.parse(report("itf")).loop).toBe(0);
    expect(report("csv").match(/^[^,]*,[^,]*,[^,]*/gm)).toEqual([
      "state,step,n",
      "0,initial state,0",
      "1,Up,1",
      "2,Up,2",
      "0,Up,0",
    ]);
  });
});
