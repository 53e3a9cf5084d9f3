import { describe, expect, it } from "vitest";
import { fencesOf } from "../../../scripts/manual/blocks.mjs";
import { adviseOnFairness } from "../../../src/check/report/advice/fairness.js";
import { formatFairnessLines } from "../../../src/check/report/loop-fairness.js";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/index.js";
import { textOf } from "../../support/models.js";
import { EVERY_SET, edited, modelWith, shipped, statusOf } from "./edit.js";

/* What docs/traitors.md says in words. */

const [echo, bracha, king] = [shipped("echo"), shipped("bracha"), shipped("phase_king")];

function recipeWith(words: string): string {
  const blocks = fencesOf(textOf("docs/traitors.md")).map(({ lines }) => lines.join("\n"));
  return present(blocks.find((block) => block.includes(words)));
}

const voting = (decide: string): string => `
  spec Voting
  const N = 4
  const F = 1
  type Node = symmetric N
  type Value = red | blue
  type Msg = Vote(v: Value) | Other
  var traitors: set of Node in ${EVERY_SET}
  def loyal = Node \\ traitors
  var input: Node -> Value = any
  var delivered: Node -> Value? = []
  def heard(m: Msg, liars: set of Node) = {q in loyal: m == Vote(input[q])} union liars
  def Decide(p: Node, liars: set of Node) { ${decide} }
  fair action Step(p in loyal) { Decide(p, {}) }
  action Misled(p in loyal) { Decide(p, traitors) }
  done when true
  invariant Agreement: size(range(delivered)) <= 1
  invariant Validity: range(delivered) subset of {input[p] for p in loyal}
  property Ends: eventually domain(delivered) == loyal`;

describe("a broken algorithm fails, but holds with", () => {
  it.each([
    ["ChecksSource", false],
    ["CountsRepeats", true],
  ])("a traitor who only changes values, if %s is %s", async (name, value) => {
    const runsCode = edited(edited(echo, /^action Lie.*/m, ""), "p, q in loyal", "p, q in Node");
    const weak = edited(
      runsCode,
      "link[q, p]  Handle(p, q, m)",
      `link[q, p]
      pick w in Value when w == m.v or q in traitors { Handle(p, q, match m { Send(_): Send(w), Echo(_): Echo(w) }) }`,
    );
    const getsMail = edited(weak, "for q in loyal", "for q in Node");
    const constants = { N: 3, Quorum: 2, [name]: value };
    const claim = "invariant Genuine: source in loyal => forall p in loyal: delivered[p] in {none, input}";
    expect(await statusOf(echo + claim, constants, "Genuine")).toBe("fails");
    expect(await statusOf(getsMail + claim, constants, "Genuine")).toBe("holds");
    // He does lie.
    expect(await statusOf(getsMail + claim, { ...constants, Quorum: 1 }, "Genuine")).toBe("fails");
  });

  it("a lie in a fair step", async () => {
    const helpful = edited(bracha, "action Misled", "fair action Misled");
    expect(await statusOf(bracha, { Enough: 2 }, "Totality")).toBe("fails");
    expect(await statusOf(helpful, { Enough: 2 }, "Totality")).toBe("holds");
  });

  it("only invariants and the check for deadlock", async () => {
    const mustEnd = edited(echo, "done when true", "done when source in traitors or domain(delivered) == loyal");
    const silent = edited(mustEnd, /^action Lie.*/m, "");
    expect(await statusOf(mustEnd, { N: 3 }, "Validity")).toBe("fails");
    expect(await statusOf(silent, { N: 3 }, "Agreement", "Integrity")).toBe("fails");
    expect(await statusOf(mustEnd, { N: 3 }, "Agreement", "Integrity")).toBe("holds");
  });

  it("one fixed traitor", async () => {
    expect(await statusOf(king, { Phases: 1 }, "Agreement")).toBe("fails");
    expect(await statusOf(edited(king, EVERY_SET, "{{N}}"), { Phases: 1 }, "Agreement")).toBe("holds");
  });

  it("one fixed input", async () => {
    const alwaysRed = edited(bracha, "delivered[p] := v", "delivered[p] := red");
    const fixed = edited(alwaysRed, "input: Value = any", "input: Value = red");
    expect(await statusOf(alwaysRed, {}, "Integrity")).toBe("fails");
    expect(await statusOf(fixed, {}, "Agreement", "Integrity", "Validity", "Totality")).toBe("holds");
  });

  it("progress only with a loyal source", async () => {
    const neverJoins = { Join: 5 };
    expect(await statusOf(bracha, neverJoins, "Totality")).toBe("fails");
    expect(await statusOf(bracha, neverJoins, "Agreement", "Integrity", "Validity")).toBe("holds");
  });

  it("the receiver's check in `canShow`", async () => {
    const careless = `
      spec Signed
      const F = 1
      type Node = symmetric 3
      type Value = red | blue
      var traitors: set of Node in ${EVERY_SET}
      def loyal = Node \\ traitors
      var input: Value = any
      var delivered: Node -> Value? = []
      ${recipeWith("def canShow")}
      action Sign(p in loyal) { signed[p] := {input} }
      def Handle(p: Node, q: Node, m: Msg) { if m.signers != {} { delivered[p] := m.v } }
      invariant Integrity: range(delivered) subset of {input}`;
    const enough = "size(m.signers) > F";
    expect(await statusOf(edited(careless, "m.signers != {}", enough), {}, "Integrity")).toBe("holds");
    expect(await statusOf(careless, {}, "Integrity")).toBe("fails");
    expect(await statusOf(edited(careless, "= forall", `= ${enough} and forall`), {}, "Integrity")).toBe("holds");
  });

  it("a second `when` on the first N - F votes", async () => {
    // A node looks at the votes once, and decides only if they are unanimous. One false vote prevents that.
    const rule = `when p not in looked  looked := looked union {p}  ${recipeWith("pick reds")}`;
    const looksOnce = (body: string): string => `
      ${voting(edited(rule, /delivered\[p\] := .*/, body))}
      var looked: set of Node = {}
      property Fast: size(range(input)) == 1 ~> domain(delivered) == loyal`;
    const unanimous = "reds == {} or blues == {}";
    expect(await statusOf(looksOnce(`if ${unanimous} { $& }`), {}, "Fast")).toBe("fails");
    expect(await statusOf(looksOnce(`when ${unanimous}  $&`), {}, "Fast")).toBe("holds");
  });

  it("narrow types", async () => {
    const narrow = edited(bracha, "type Value = red | blue", "type Value = 0..0");
    expect(await statusOf(bracha, { Join: 1 }, "Integrity")).toBe("fails");
    expect(await statusOf(narrow, { Join: 1 }, "Integrity")).toBe("holds");
  });

  it("one size", async () => {
    const majority = edited(bracha, "(N + F) div 2 + 1", "N div 2 + 1");
    expect(await statusOf(majority, { N: 5 }, "Agreement")).toBe("fails");
    expect(await statusOf(majority, { N: 4 }, "Agreement")).toBe("holds");
  });

  it("a `when` that discards a traitor's silence in a round", async () => {
    const panics = edited(king, "if not firm[p] {", "if not firm[p] or got[king] == none {");
    const deaf = edited(panics, "// A silent king counts as red.", "when got[king] != none");
    expect(await statusOf(panics, {}, "Validity")).toBe("fails");
    expect(await statusOf(deaf, {}, "Validity")).toBe("holds");
  });
});

it("the sample of thresholds completes the first one, and lacks only `Totality`", async () => {
  const whole = `spec Echo\n${recipeWith("var source").replaceAll("…", "")}\n${recipeWith("def Apply")}`;
  expect(await statusOf(whole, {}, "Agreement", "Validity")).toBe("holds");
  expect(await statusOf(whole, {}, "Totality")).toBe("fails");
});

it("the rule on the first N - F votes sees each majority, which a count of all votes misses", async () => {
  const first = voting(recipeWith("pick reds"));
  const all = voting(
    `when delivered[p] == none
    delivered[p] := if size(heard(Vote(red), liars)) > size(heard(Vote(blue), liars)) then red else blue`,
  );
  expect(await statusOf(first, {}, "Validity", "Ends")).toBe("holds");
  expect(await statusOf(first, {}, "Agreement")).toBe("fails");
  expect(await statusOf(all, {}, "Agreement")).toBe("holds");
});

it("a trace of lies alone is not blamed on a spec without fairness", async () => {
  const { claims } = await check(modelWith(bracha, { Enough: 2 }), { claims: ["Totality"] });
  const trace = present(claims.find(({ name }) => name === "Totality")?.trace);
  const loop = present(trace.loop);
  expect(loop).toMatchObject({ fairness: [], idleWithoutFairness: ["Misled"] });
  expect(formatFairnessLines(trace, plain).join("\n")).not.toContain("is declared `fair`");
  expect(adviseOnFairness(trace, loop)[0]?.text).toMatch(/^This may be a bug of the design/);
});
