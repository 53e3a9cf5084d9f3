import { describe, expect, it } from "vitest";
import { listUnmet } from "../../src/check/expectations.js";
import type { CheckOptions } from "../../src/check/options.js";
import { listAdvice } from "../../src/check/report/advice/after-check.js";
import { applyRepair } from "../../src/check/report/advice/suggestion.js";
import { selectionOf } from "../../src/check/report/formats/format-result.js";
import { strictStatusOfCheck } from "../../src/check/report/strict.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { type CompileTlaOptions, compileTla } from "../../src/features/assembly/tla/index.js";
import { formatCheck } from "../support/reports.js";
import { modelOf } from "../support/spec.js";

async function run(model: Outline, options: CheckOptions = { engine: "reference" }) {
  const result = await check(model, options);
  const advice = listAdvice(result, model);
  const lines = [
    formatCheck(result, { style: plain, source: model.source, ...selectionOf(model, undefined) }),
    ...advice.map(({ text }) => text),
  ];
  return { result, report: lines.join(" ").replace(/\s+/g, " "), repair: advice.find((each) => each.repair)?.repair };
}

function tla(body: string, entries: string, options: Pick<CompileTlaOptions, "staysInConstraints"> = {}) {
  const config = { name: "M.cfg", text: `SPECIFICATION Spec ${entries}` };
  const { model, diagnostics } = compileTla(`---- MODULE M ----\n${body}\n====`, { name: "M.tla", config, ...options });
  expect(diagnostics).toEqual([]);
  return present(model);
}

describe("steps that violate a property by themselves", () => {
  const ring = (fair: string, property: string): string =>
    `spec S\nvar x: 0..3 = 0\n${fair} action Turn { x := (x + 1) mod 4 }\nproperty P: ${property}`;

  it.each([
    ["", "always (x == 1 => always x == 1)", 2],
    ["fair", "always (x == 1 => always x == 1)", 2],
    ["fair", "always (x == 3 => always (x == 2 => always x != 1))", 9],
    ["fair", "always (x == 1 => always x' > x)", 4],
    ["fair", "x < 2 until x == 3", 2],
    ["fair", "(always x != 2) or always x != 3", 3],
    ["fair", "(eventually always x == 0) and always x != 2", 2],
  ])("%s %s", async (fair, property, steps) => {
    for (const engine of ["reference", "generated"] as const) {
      const { report } = await run(modelOf(ring(fair, property)), { engine });
      expect(report).toContain(`P fails after ${steps} steps`);
      expect(report).not.toMatch(/fair|for ever/i);
    }
  });

  it.each(["x < 3 until x == 3", "(always x != 0) or eventually x == 1"])("%s needs the stop", async (property) => {
    expect((await run(modelOf(ring("", property)))).report).toMatch(/P fails by stopping.*Fair:/);
  });

  it.each([
    [2, 0],
    [3, 1],
    [4, 0],
  ])("a model expects the length of the prefix or of the lasso: %i", async (steps, unmet) => {
    const model = modelOf(`${ring("fair", "always x != 2")}\nmodel m { fails P in ${steps} steps }`, "m");
    expect(listUnmet((await run(model)).result, present(model.chosen))).toHaveLength(unmet);
  });

  it.each(["TRUE", "WF_x(x' = ~x)"])("in TLA+ with %s, only the report of TLC has a loop", async (fair) => {
    const body = `VARIABLE x\nSpec == x = FALSE /\\ [][x' = ~x]_x /\\ ${fair}\nP == [](x => [](~x => []~x))`;
    const { report } = await run(tla(body, "PROPERTY P"), {});
    expect(report).toContain("P fails after 3 steps");
    expect(report).not.toMatch(/fair/i);
    const { result } = await run(tla(body, "PROPERTY P", { staysInConstraints: true }));
    expect(result.claims.at(-1)?.trace?.loop).toBeDefined();
  });
});

describe("a replaced set", () => {
  const SMALL = "VARIABLES x, y\nSmall == 0..2\nShort(S) == UNION {[1..n -> S] : n \\in 0..2}";
  const CAUSE = "This replacement may be the cause";
  const reportsOf = async (take: string, entry: string, head = "EXTENDS Integers, Sequences") => {
    const body = (next: string): string => `${head}\n${SMALL}
Above(k) == {n \\in Nat : n > k}
Draw(n) == n > x /\\ y' = n /\\ x' = x
Take == ${take}
Flip == x' = 2 - x /\\ y' = y
Spec == x = 2 /\\ y = 0 /\\ [][${next}]_<<x, y>> /\\ WF_y(Take) /\\ WF_x(Flip)
P == <>(y > 0)`;
    const starved = await run(tla(body("Take \\/ Flip"), `PROPERTY P CONSTANT ${entry}`));
    const stuck = await run(tla(body("Take"), `CONSTANT ${entry}`));
    return { starved: starved.report, stuck: stuck.report };
  };

  it.each<[string, string, string?]>([
    ["y' \\in Above(x) /\\ x' = x", "Nat <- Small"],
    ["y' \\in Above(x) /\\ x' = x", "Nat <- [Naturals]Small"],
    ["y' \\in Above(x) /\\ x' = x", "Nat <- Small", "INSTANCE Naturals"],
    ["\\E n \\in Nat : Draw(n)", "Nat = {0, 1, 2}"],
    ["\\E n \\in Above(x) : Draw(n)", "Nat <- Small"],
    ["y' \\in Int /\\ y' > x /\\ x' = x", "Int <- Small"],
    ["x + 1 \\in Nat /\\ y' = 1 /\\ x' = x", "Nat <- Small"],
    ["\\E s \\in Seq({0}) : Len(s) > x /\\ y' = 1 /\\ x' = x", "Seq <- Short"],
  ])("may block %s with %s", async (take, entry, head) => {
    const { starved, stuck } = await reportsOf(take, entry, head);
    expect(stuck).toContain(CAUSE);
    expect(starved).toContain(CAUSE);
    expect(starved).not.toMatch(/bug of the design|SF_/);
  });

  it.each([
    ["\\E n \\in Nat : x = 0 /\\ y' = n /\\ x' = x", "Nat <- Small"],
    ["(x \\in Nat /\\ x = 0) /\\ y' = 1 /\\ x' = x", "Nat <- Small"],
    ["1 - x \\in Nat /\\ y' = 1 /\\ x' = x", "Int <- Small"],
  ])("does not excuse %s with %s", async (take, entry) => {
    const { starved, stuck } = await reportsOf(take, entry);
    expect(starved + stuck).not.toContain(CAUSE);
    expect(starved).toContain("bug of the design");
  });
});

describe("a property that repeats the fairness of its specification", () => {
  const modelWith = (property: string) =>
    tla(
      `VARIABLE x
vars == <<x>>
Set(i) == LET v == i IN x' = v
Back == Set(0)
Fair == (\\A i \\in {1, 2} : WF_vars(Set(i))) /\\ SF_vars(Back)
Spec == x = 0 /\\ [][\\E i \\in {0, 1, 2, 3} : Set(i)]_vars /\\ Fair
P == ${property}`,
      "PROPERTY P",
    );

  it.each(["Fair", "\\A k \\in {2} : WF_vars(Set(k))", "WF_<<x>>(Set(1))", "SF_vars(Set(0))"])("%s", async (text) => {
    const { result, report } = await run(modelWith(text));
    expect(report).toContain("P is assumed");
    expect([result.status, strictStatusOfCheck(result, [])]).toEqual(["holds", "fails"]);
  });

  it.each(["WF_vars(Back)", "SF_vars(Set(1))", "WF_vars(Set(3))", "Fair /\\ <>(x = 1)", "Fair /\\ [](x # 4)"])(
    "%s is a real claim",
    async (text) => expect((await run(modelWith(text))).report).not.toContain("is assumed"),
  );
});

describe("nodes that end by waiting at several labels", () => {
  const nodes = (reply: string, property = "eventually forall p in 0..1: seen[p]"): string => `spec S
channel inbox: 0..1 of bool
var seen: 0..1 -> bool = [_: false]
fair process P(p in 0..1) {
  start: send true to inbox[1 - p]
  either { a: while true { receive _ from inbox[p]  seen[p] := true } }
  or { pause: skip  b: while true { receive _ from inbox[p]  ${reply} } }
}
property All: ${property}`;

  it.each([
    [nodes("seen[p] := true"), "holds"],
    [nodes("seen[p] := true", "forall p in 0..1: eventually always seen[p]"), "holds"],
    [nodes("skip"), "fails"],
  ])("get their goal as `done when`, which hides no bug: %#", async (text, status) => {
    const repair = present((await run(modelOf(text))).repair);
    expect(repair.text.trim()).toBe("done when forall p in 0..1: seen[p]");
    expect((await run(modelOf(applyRepair(text, repair)))).result.status).toBe(status);
  });
});

it.each(["auto", "algorithm"] as const)("a translation above its module is named as the cause: %s", async (pluscal) => {
  const text = `(* --algorithm M { variable n = 0; { up: n := 2 } } *)
\\* BEGIN TRANSLATION
VARIABLES n, pc
\\* END TRANSLATION
---- MODULE M ----
VARIABLE n
Spec == n = 0 /\\ [][n' = 1]_n
====`;
  const config = { name: "M.cfg", text: "SPECIFICATION Spec" };
  const { model, diagnostics } = compileTla(text, { name: "M.tla", config, pluscal });
  expect(diagnostics).toMatchObject([{ code: "W0201", message: expect.stringContaining("outside the module") }]);
  expect((await run(present(model))).report).toMatch(/was not checked: .* outside the module/);
});
