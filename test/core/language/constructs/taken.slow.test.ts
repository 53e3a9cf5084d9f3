import { describe, expect, it } from "vitest";
import { compile, format, Source, simulate } from "../../../../src/index.js";
import { graph } from "../../../support/meaning.js";
import { byGroup } from "../../../support/remarks.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";

/* `taken A` is <<A>>_vars of TLA+. */

useSmallBatches();

type Row = readonly [claim: string, status: "holds" | "fails"];

/** Checks all claims in one search. A claim starts with `step` if it is a step invariant. */
async function expectStatuses(spec: string, rows: readonly Row[]) {
  const claims = rows.map(([claim], at) =>
    claim.startsWith("step ") ? `step invariant C${at}: ${claim.slice(5)}` : `property C${at}: ${claim}`,
  );
  const result = await checkWithBoth(`${spec}\n${claims.join("\n")}\n`);
  expect(rows.map(([claim], at) => [claim, statusesOf(result)[`C${at}`]])).toEqual(rows);
  return result;
}

const clock = "spec Clock\nvar on: bool = false\naction Tick { on := not on }\n";

const counter = `spec Counter
var x: 0..2 = 0
action Up(n in 1..2) { when x + n <= 2  x := x + n }
action Fill { x := 2 }
action Reset { x := 0 }
def By(n) = taken Up(n)
def Both(m, n) = By(m) or By(n)
def often(p) = always eventually p`;

describe("taken", () => {
  it("is what the hint for an action in a property suggests", async () => {
    const hint = compile(`${clock}property Ticks: always eventually Tick`).diagnostics[0]?.hint ?? "";
    const [, taken, enabled] = /`(taken \w+)`.*`(enabled \w+)`/.exec(hint) ?? [];
    expect(await graph(`${clock}property Ticks: always eventually ${taken}`)).toBe("2 2 2 Ticks");
    expect(await graph(`${clock}property Ticks: always eventually ${enabled}`)).toBe("2 2 2");
    expect(await graph(`${clock}fairness weak: Tick property Ticks: always eventually ${taken}`)).toBe("2 2 2");
    expect(compile(`${counter}\nproperty F: eventually Up(1)`).diagnostics[0]?.hint).toContain("`taken Up(_)`");
  });

  it("depends only on the two states", () =>
    expectStatuses(counter, [
      ["step taken Up(2) => taken Fill", "holds"],
      ["step taken Fill => taken Up(2)", "fails"],
      ["step taken Fill => taken Up(2 - x)", "holds"],
      ["step x' > x <=> taken Up(x' - x)", "holds"],
      ["step x' == x => not taken Reset and not taken Fill", "holds"],
      ["step taken Up(_) or taken Reset", "fails"],
      ["step forall n in 1..2: By(n) => x' == x + n", "holds"],
      ["step not taken Up(3)", "holds"],
      ["always (taken Up(2) => taken Fill)", "holds"],
      ["always (taken Fill => taken Up(2))", "fails"],
    ]));

  it("is false after a stop", () =>
    expectStatuses(counter, [
      ["always (taken Up(_) or taken Reset)", "fails"],
      ["eventually not taken Up(2)", "holds"],
      ["often(not taken Reset)", "holds"],
      ["often(taken Reset)", "fails"],
      ["always (x == 0 => Both(1, 2))", "fails"],
      ["always (x == 2 => not Both(1, 2))", "holds"],
      ["eventually (x == 0 and not taken Up(_) or taken Up(_))", "holds"],
      ["eventually size({n in 1..2: By(n)}) == 0", "holds"],
      ["always (x' > x or taken Reset)", "fails"],
      ["always (x' != x => x' > x or taken Reset)", "holds"],
      ["always (x' != x and (taken Up(_) or taken Reset))", "fails"],
      ["eventually (taken Up(_) and x' > x)", "fails"],
    ]));

  const stopping = `spec Stopping
    var x: 0..2 = 0
    fair action Inc { when x < 2  x := x + 1 }
    done when x == 2
    def both(a, b) = a and b
    def rises(n) = x' == x + n
    def then2(a, b) = a and b and eventually x == 2`;

  it.each([
    "taken Inc and x' > x",
    "both(taken Inc, x' > x)",
    "both(both(rises(1), true), both(true, taken Inc))",
    "let t = taken Inc: t and x' > x",
    "(taken Inc) == true and x' > x",
    "(taken Inc <=> true) and x' > x",
    "if x' > x then taken Inc else taken Inc",
    "match x { 0: taken Inc, _: taken Inc and x' > x }",
    "exists n in {x' - x}: n > 0 and taken Inc",
    "x' > x or taken Inc",
    "x' > x or (taken Inc or always x == 5)",
    "then2(taken Inc, x' > x)",
    "let n = x' - x: (n > 0 or taken Inc) and eventually x == 2",
    "exists n in {x'} \\ {x}: taken Inc or eventually x == n",
    "if x' == x then taken Inc else eventually x == 2",
  ])("makes `%s` false exactly after the stop", async (p) => {
    await expectStatuses(stopping, [
      [`always (${p})`, "fails"],
      [`always eventually (${p})`, "fails"],
      [`eventually always not (${p})`, "holds"],
      [`(${p}) until x == 2`, "holds"],
    ]);
  });

  it("leaves the rule for primes to the operands without it", () =>
    expectStatuses(stopping, [
      ["(always x' > x) and eventually taken Inc", "holds"],
      ["always (x' > x or eventually taken Inc)", "holds"],
      ["taken Inc ~> x' == x", "fails"],
      ["(x' == x and not taken Inc) ~> x == 0", "fails"],
      ["taken Inc ~> (x' == x and not taken Inc)", "holds"],
      ["let t = taken Inc: always (t and x' > x)", "holds"],
    ]));

  it("divides an operand outside all temporal operators without changing it", () =>
    expectStatuses(counter, [
      ["x' > x and (taken Fill => x' == 2)", "fails"],
      ["forall n in 1..2: x' > x and (By(n) => x' == n)", "fails"],
      ["x' >= x and (taken Fill => x' == 2)", "holds"],
    ]));

  it("has the errors of a stuttering step only if the behaviour can stop", async () => {
    const claim = "property F: always (taken Tick or 1 div (if on' == on then 0 else 1) == 1)";
    expect((await checkWithBoth(`${clock}fairness weak: Tick\n${claim}`)).status).toBe("holds");
    expect((await checkWithBoth(`${clock}${claim}`)).status).toBe("fails");
  });

  it("is not false between the steps of a behaviour that cannot stop", () =>
    expectStatuses(`${counter}\nfairness weak: Up(_) or Reset`, [
      ["always (taken Up(_) or taken Reset)", "holds"],
      ["always (x == 0 => Both(1, 2))", "holds"],
      ["taken Up(_) ~> taken Reset", "holds"],
      ["taken Up(_) until taken Reset", "holds"],
      ["often(taken Fill)", "fails"],
    ]));

  it("is about processes and channels, but not about losses", () =>
    expectStatuses(
      `spec Post
      channel post of 1..2 max 2, lossy
      var got: set of int = {}
      fair process P(i in 1..2) { write: send i to post }
      action Read { receive m from post  got := got union {m} }
      done when true`,
      [
        ["step forall i in 1..2: taken P(i) <=> P(i) at write and (P(i) at done)'", "holds"],
        ["step len(post') < len(post) => taken Read", "fails"],
        ["step got' != got <=> taken Read", "holds"],
        ["forall i in 1..2: eventually taken P(i)", "holds"],
        ["always eventually taken P(_)", "fails"],
      ],
    ));

  it("names the member of the real step under symmetry", async () => {
    const result = await expectStatuses(
      `spec Lock
      type P = symmetric 3
      var owner: P? = none
      fair action Take(p in P) { when owner == none  owner := p }
      fair action Give(p in P) { when owner == p  owner := none }`,
      [
        ["step forall p in P: taken Take(p) <=> owner == none and owner' == p", "holds"],
        ["forall p in P: taken Take(p) ~> taken Give(p)", "holds"],
        ["forall p in P: always eventually taken Take(p)", "fails"],
        ["exists p in P: always eventually taken Take(p)", "holds"],
        ["forall p in P: always (owner == p => taken Give(p))", "holds"],
      ],
    );
    expect(result.counts.states).toBe(2);
  });

  it("is evaluated on the stuttering step for each member under symmetry", () =>
    expectStatuses(
      `spec Once
      type P = symmetric 3
      var owner: P? = none
      fair action Take(p in P) { when owner == none  owner := p }
      done when owner != none`,
      [
        ["forall p in P: always (owner' == p => taken Take(p))", "fails"],
        ["forall p in P: always (owner' == p => taken Take(p) or owner == p)", "holds"],
        ["exists p in P: eventually always (owner' == p and not taken Take(p))", "holds"],
        ["forall p in P: eventually (owner' == p and not taken Take(p))", "fails"],
      ],
    ));

  it("has the errors of a stuttering step under symmetry", async () => {
    const result = await checkWithBoth(`spec Once
      type P = symmetric 2
      var owner: P? = none
      fair action Take(p in P) { when owner == none  owner := p }
      done when true
      property F: always (taken Take(_) or 1 div (if owner' == owner then 0 else 1) == 1)`);
    expect([result.status, statusesOf(result).F]).toEqual(["fails", "undecided"]);
  });

  it("sees each order of independent steps, and those that leave a constraint", async () => {
    const spec = `spec Two
      var a: 0..3 = 0
      var b: 0..3 = 0
      action A { a := a + 1 }
      action B { b := b + 1 }
      constraint Low: a < 2 and b < 2
      step invariant AFirst: taken A => b == 0
      step invariant BFirst: taken B => a == 0
      step invariant Inside: taken A => a' < 2`;
    expect(statusesOf(await checkWithBoth(spec))).toMatchObject({ AFirst: "fails", BFirst: "fails", Inside: "fails" });
  });

  it("is explained with its arguments", async () => {
    const { claims } = await checkWithBoth(`${counter}\nstep invariant S: forall n in 1..2: taken Up(n) => x' == 1`);
    const why = claims.find(({ name }) => name === "S")?.why;
    expect(why?.bindings.map(({ name }) => name)).toEqual(["n"]);
    expect(why?.parts[0]).toEqual({ text: "taken Up(n)", value: true });
  });

  it("has the findings of other predicates", async () => {
    const findings = async (claim: string) =>
      byGroup(await checkWithBoth(`${counter}\n${claim}`)).findings.map(({ code }) => code);
    expect(await findings("step invariant S: taken Up(3) => x == 0")).toEqual(["left side never true"]);
    expect(await findings("property F: always (taken Fill or not taken Fill)")).toEqual(["true of every behaviour"]);
    expect(await findings("property F: always (taken Fill => x' == 2)")).toEqual([]);
  });

  it.each(["reference", "generated"] as const)("is checked on the random walks of the %s engine", async (engine) => {
    const status = async (claim: string) =>
      (await simulate(modelOf(`${counter}\nstep invariant S: ${claim}`), { engine, runs: 5, seed: 1 })).status;
    expect(await status("taken Up(2) => taken Fill")).toBe("no violation found");
    expect(await status("taken Fill => taken Up(2)")).toBe("fails");
  });
});

describe("a wrong use of taken", () => {
  it.each([
    ["invariant I: taken Fill", "E0606", "`step invariant`"],
    ["invariant I: By(1)", "E0606", "`step invariant`"],
    ["reachable R: taken Fill", "E0606", "not taken A"],
    ["action B { when taken Fill  x := 1 }", "E0606", "set a variable"],
    ["action B { if taken Up(1) { x := 1 } }", "E0606", "set a variable"],
    ["constraint C: not taken Fill", "E0606", "set a variable"],
    ["step invariant S: (taken Fill)'", "E0609", "taken A and x' > 0"],
    ["step invariant S: By(1)'", "E0609", "taken A and x' > 0"],
    ["def R(n: int): bool = n > 0 and (By(n) or R(n - 1))", "E0226", "as an argument"],
    ["step invariant S: taken Fil", "E0218", "`Fill`"],
    ["step invariant S: taken Up", "E0220", "`Up(n)`, or `Up(_)`"],
    ["step invariant S: taken(Fill)", "E0203", "without parentheses"],
    ["step invariant S: taken", "E0203", "needs an action"],
  ])("%s", (text, code, hint) => {
    const found = compile(`${counter}\n${text}`).diagnostics.find((each) => each.code === code);
    expect(found?.hint).toContain(hint);
  });

  it("is repaired by its hint", async () => {
    expect(await graph(`${clock}step invariant Never: not taken Tick`)).toBe("2 2 2 Never");
    const sum = "def Sum(s: set of int): int = if s == {} then 0 else min(s) + Sum(s \\ {min(s)})";
    const claim = "property F: always (x' > x => x' == x + Sum({n in 1..2: taken Up(n)}))";
    expect(await graph(`${counter}\n${sum}\n${claim}`)).toBe("3 9 2");
    expect(await graph(`${clock}step invariant S: taken Tick and on' != on`)).toBe("2 2 2");
  });
});

describe("taken as a name", () => {
  const spec = (text: string) => `spec T\nvar taken: 0..1 = 0\nvar y: 0..1 = 0\n${text}\n`;

  it.each([
    "def D = y == taken\ninvariant I: D",
    "def D = y == taken step invariant I: D",
    "def D = taken\nassume (true)",
    "def D = taken\ninit { y := D }",
    "def D = taken\nstrongly fair action A { y := D }",
    "def Clear { y := 0 }\naction A { y := taken\n  Clear }",
    "def Set(v) { y := v }\naction A { y := taken Set(1) }",
    "var m: bool -> 0..1 = [b in bool: 0]\naction A { y := taken  m[true] := taken  y := 1 }",
    'process P { var v: 0..1 = taken\n  a: y := taken\n  b says "b": v := taken\n  c: skip }',
    "channel c of 0..1 max 1\naction A { send taken to c  receive == taken from c }",
    "action A { y := 1 }\nproperty F: always (taken A => taken' == taken)",
    "action A { y := 1 }\nproperty F: always let b = taken A: b => y == 0",
    "action step(n in 0..1) { y := n }\nproperty F: always (taken step(1) => y == 0)",
  ])("%s", (text) => {
    expect(compile(spec(text)).diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    const formatted = format(new Source("t.steps", spec(text)));
    expect("text" in formatted && formatted.text.match(/\w+/g)).toEqual(spec(text).match(/\w+/g));
  });

  it.each([
    "def taken(n) = n == 1\ninvariant I: taken(1)",
    "var x: bool = true\ndef taken { x := false }\naction A { taken\n  x := true }",
    "process P { taken: skip\n  a: goto taken }\ninvariant I: P at taken\ninvariant J: true",
    "process taken { a: skip }\ninvariant I: taken at a or taken at done\nstep invariant S: taken taken",
  ])("%s", (text) => {
    expect(compile(`spec T\n${text}`).diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  });
});
