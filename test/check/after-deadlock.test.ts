import { describe, expect, it } from "vitest";
import type { CheckOptions } from "../../src/check/options.js";
import { listAdvice } from "../../src/check/report/advice/after-check.js";
import { applyRepair } from "../../src/check/report/advice/suggestion.js";
import { failsAsExpected } from "../../src/check/report/expected-result.js";
import { selectionOf } from "../../src/check/report/formats/format-result.js";
import { firstTraceOf } from "../../src/check/report/titled-traces.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { byGroup } from "../support/remarks.js";
import { formatCheck } from "../support/reports.js";
import { modelOf } from "../support/spec.js";

const flood = (forwards: boolean): string => `spec Flood
type Node = 1..4
channel inbox: Node of bool
var informed: set of Node = {}
init { send true to inbox[1] }
fair action Receive(i in Node) {
  receive _ from inbox[i]
  if i not in informed {
    informed := informed union {i}
    if ${forwards} or i == 1 { for j in {i - 1, i + 1} intersect Node { send true to inbox[j] } }
  }
}
property AllInformed: eventually informed == Node`;

const election = (loop: string): string => `spec Election
type Node = 1..3
channel inbox: Node of Node, fifo
var leaders: set of Node = {}
def next(i) = i mod 3 + 1
process P(i in Node) {
  start: send i to inbox[next(i)]
  ${loop}
}
invariant One: size(leaders) <= 1`;

const HANDLE = "if m > i { send m to inbox[next(i)] } else if m == i { leaders := leaders union {i} }";

/** It can stop at once, or count up to `top`. */
const counter = (top: number, claims: string): string => `spec Counter
var n: 0..${top} = 0
var isOff: bool = false
action Stop { when n == 0 and not isOff  isOff := true }
action Count { when not isOff and n < ${top}  n += 1 }
${claims}`;

const statusesOf = ({ claims }: CheckResult): string[] => claims.map(({ status }) => status);

async function run(model: Outline, options: CheckOptions = {}) {
  const result = await check(model, options);
  const report = formatCheck(result, { style: plain, source: model.source, ...selectionOf(model, undefined) });
  return { result, report: report.replace(/\s+/g, " "), advice: listAdvice(result, model) };
}

describe.each(["generated", "reference"] as const)("after a deadlock, with the %s engine", (engine) => {
  it("decides the other claims, and keeps the counts", async () => {
    const { result, report, advice } = await run(modelOf(flood(true)), { engine });
    expect(result).toMatchObject({ status: "fails", exact: false, counts: { states: 16, steps: 25, depth: 8 } });
    expect(statusesOf(result)).toEqual(["fails", "holds"]);
    expect(advice[0]?.text).toMatch(
      /^The system stops here, and all other claims hold\..*`done when informed == Node`/,
    );
    expect(report).toContain("Fails: deadlock. All other claims hold.");
    expect(report).toContain(`depth 8 up to the deadlock, and ${result.countsAfterDeadlock?.states} states in all`);
    expect(report).not.toContain("--continue");
  });

  it("shows a failure first", async () => {
    const { result, report } = await run(modelOf(flood(false)), { engine });
    expect(statusesOf(result)).toEqual(["fails", "fails"]);
    expect(firstTraceOf(result)?.violated).toBe("AllInformed");
    expect(report).toMatch(/AllInformed fails by stopping.*Deadlock after 2 steps.*Fails: AllInformed and deadlock\./);
    expect(report).not.toContain("claims hold");
  });

  it("keeps a trace, but grants nothing, if the budget ends the search", async () => {
    const claims = "invariant Near: n != 50\ninvariant Far: n != 150000";
    const { result, report } = await run(modelOf(counter(200_000, claims)), { engine });
    expect(statusesOf(result)).toEqual(["fails", "fails", "undecided"]);
    expect(result.cut).toBeUndefined();
    expect(report).toContain("With --continue");
  });

  it("does not say that all holds if an error lies behind the deadlock", async () => {
    const claims = "action Break { when n == 9  assert false }\ninvariant Small: n <= 9";
    const { result, report } = await run(modelOf(counter(9, claims)), { engine });
    expect(result.faults).toHaveLength(1);
    expect(report).not.toContain("claims hold");
  });
});

it("keeps the doubts and bounds of a claim that holds after a deadlock", async () => {
  const claims = "constraint Few: n < 6\ninvariant Empty: n > 9 => isOff";
  const { result } = await run(modelOf(counter(9, claims)));
  expect(result.claims[1]).toMatchObject({ status: "holds within", within: ["Few"] });
  expect(byGroup(result).findings.map(({ code }) => code)).toContain("cut off by a constraint");
});

it("decides only the selected claims after a deadlock", async () => {
  const claims = "invariant Small: n <= 9\ninvariant Other: n != 5";
  const { result } = await run(modelOf(counter(9, claims)), { claims: ["deadlock", "Small"] });
  expect(statusesOf(result)).toEqual(["fails", "holds", "not selected"]);
});

it("searches no further for a model that only expects the deadlock", async () => {
  const claims = "action Break { when n == 9  assert false }\ninvariant Small: n < 5\nmodel m { deadlock }";
  const model = modelOf(counter(9, claims), "m");
  const { result } = await run(model);
  expect(result.countsAfterDeadlock).toBeUndefined();
  expect(failsAsExpected(result, model.chosen)).toBe(true);
});

describe("the `done when` for processes", () => {
  it.each([
    `loop: while i not in leaders { receive m from inbox[i]  ${HANDLE} }`,
    `loop: while i not in leaders { take: receive m from inbox[i]  ${HANDLE} }`,
    `loop: while true { take: receive m from inbox[i]  ${HANDLE} }`,
    `loop: receive m from inbox[i]  ${HANDLE}  if m != i { goto loop }`,
  ])("lets `%s` hold", async (loop) => {
    const text = election(loop);
    const [first] = (await run(modelOf(text))).advice;
    expect(first?.text).toMatch(/^The system stops here.*If one of them still needs a message, that is a bug/);
    const repaired = applyRepair(text, present(first?.repair));
    expect((await check(modelOf(repaired))).status).toBe("holds");
  });

  it.each([
    ["wait for each other", "wait: receive _ from inbox[i]  again: receive _ from inbox[i]"],
    [
      "await an answer",
      "ask: send i to inbox[i]  wait: receive m from inbox[i]  more: receive _ from inbox[i]  last: receive _ from inbox[i]  goto ask",
    ],
  ])("is not offered to processes that %s", async (_, loop) => {
    const { advice } = await run(modelOf(election(loop)));
    expect(advice.filter(({ repair }) => repair)).toEqual([]);
  });
});

describe("after a deadlock of TLA+", () => {
  const moduleWith = (effect: string): Outline => {
    const text = `---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == (x = 0 /\\ x' = 99) \\/ (x < 9 /\\ ${effect} /\\ x' = x + 1)
Small == x # 9
====`;
    const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Small" };
    return present(compileTla(text, { name: "M.tla", config }).model);
  };

  it("decides the other claims", async () => {
    expect(statusesOf(await check(moduleWith("TRUE")))).toEqual(["fails", "fails"]);
  });

  it.each(["PrintT(x)", "TLCSet(1, x)"])("does not repeat %s", async (effect) => {
    expect(statusesOf(await check(moduleWith(effect)))).toEqual(["fails", "undecided"]);
  });
});
