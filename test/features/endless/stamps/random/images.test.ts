import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../../../src/check/check-claims.js";
import { present } from "../../../../../src/core/base/present.js";
import { compareRandomWalks, compareWalk, variantOf } from "./compare.js";
import { randomSpec } from "./generator.js";

const RACE = `spec Race
var x: int = 0
var y: int = 0
action X { x += 1 }
action Y { y += 1 }
`;
const VOTES = "var votes: set of (1..2?) = {none, 1, 2}\n";

function times(count: number, transition: string): readonly string[] {
  return Array.from({ length: count }, () => transition);
}

/** x runs ahead, and y overtakes it. */
const OVERTAKING = [...times(9, "X"), ...times(14, "Y")];

describe("a walk has an image", () => {
  it.each([
    ["a gap that closes", "invariant I: x != y"],
    ["the greatest offset", "invariant I: x != y + 3"],
    ["offsets on both sides", "invariant I: x - 2 != y + 2"],
    ["a difference", "invariant I: x - y != 4"],
    ["a difference on the right", "invariant I: -4 != y - x"],
    ["a bounded offset", "var n: 0..2 = 2\ninvariant I: x != y + n * 2"],
    ["a remainder as offset", "var n: 0..9 = 9\ninvariant I: x != y + n mod 5"],
    ["an interval", "invariant I: x in y..y + 4"],
    ["a literal", "invariant I: x != 5"],
    ["the literal of a family that joins", "invariant I: y != 5 and x != y"],
    ["a pattern", "invariant I: match x { 5: false, _: true }"],
    ["a key", "var f: 0..5 -> bool = [_: true]\ninvariant I: f[x]"],
    ["the bound of a type", "def isLow(n: 0..5) = true\ninvariant I: isLow(x)"],
    ["a lower bound", "var z: 5.. = 5\naction Z { z := x }"],
    ["calls", "def up(n: int) = n + 2\ninvariant I: x != up(up(y))"],
    ["a let", "action Z { let l = y + 2  when x == l + 2 }"],
    ["a macro that assigns", "def Up(var n) { n += 2 }\naction Z { Up(y)  Up(y)  when x == y }"],
    ["a branch", "action Z { either { y += 2 } or { skip }  when x == y + 2 }"],
    ["a loop", "action Z { for i in 1..4 { y += 1 }  when x == y }"],
    ["a loop over options", `${VOTES}action Z { for v in votes { y += 1 }  when x == y }`],
    ["a fold over options", `${VOTES}invariant I: x != (fold t = y for v in votes: t + 1)`],
    ["a message", "channel c of int\naction Z { send y + 2 to c  receive m from c  when x == m + 2 }"],
    ["a size as offset", `${VOTES}invariant I: x != y + size(votes)`],
    ["a loop with two names", "action Z { for i, j in 1..2 { y += 1 }  when x == y }"],
    [
      "a variant without stamps",
      "type V = Stamp(n: int) | Plain(s: set of 0..9)\nvar v: V = Plain({5})\naction Z { v := Stamp(x) }",
    ],
    ["an assertion", "action Z { assert x != y + 4 }"],
    ["`done when`", "done when x == y + 4"],
    ["a property", "property P: eventually x == y + 4"],
    ["a primed predicate", "step invariant S: (x != y + 4)'"],
  ])("with %s", (_, text) => {
    const variant = present(variantOf(RACE + text));
    expect(variant.refused).toEqual([]);
    expect(variant.variables).toContain("x");
    expect(compareWalk(variant, OVERTAKING)).toBeGreaterThan(0);
  });

  it("in the finer model", () => {
    const variant = present(variantOf(`${RACE}invariant I: x != y + 2`));
    expect(compareWalk({ ...variant, model: variant.finerModel() }, OVERTAKING)).toBeGreaterThan(0);
  });

  it("from a large initial number", () => {
    expect(compareWalk(present(variantOf(RACE.replace("x: int = 0", "x: int = 7"))), [])).toEqual(1);
  });

  it("with a stuttering step after a loss", () => {
    const text = `${RACE}channel c of int max 1, lossy\naction Send { send x to c }\naction Stay { x := x }`;
    const walk = [...times(3, "X"), "Send", ...times(3, "X"), "lose c", "Stay", "X"];
    expect(compareWalk(present(variantOf(text)), walk)).toBeGreaterThan(0);
  });

  it.each([1, 2, 3, 7, 18, 19])("in the random spec %i", (seed) => {
    expect(compareRandomWalks(present(variantOf(randomSpec(seed))), seed, 1)).toBeGreaterThan(0);
  });
});

describe("true values are kept, or the claim is refused", () => {
  it.each([
    "action Z { when x mod 7 == 0 }",
    "action Z { when x * 2 == y }",
    "action Z { when x + y == 12 }",
    "action Z { when -x == -7 }",
    "action Z { when sum({x, 1}) == 7 }",
    "action Z { when size(1..x) == 7 }",
    "action Z { when y mod 7 == 0 and x > y }",
    "action Z { when [true, true, true, false][x] }",
    "var m: int -> bool? = [7: true]\naction Z { when m[x] != none }",
    "def isEven(n: int) = n == 0 or not isEven(n - 1)\naction Z { when isEven(x) }",
    "invariant I: x mod 7 != 6",
    "invariant I: x < y + 1000",
    "step invariant S: x' > x",
    "step invariant S: x' != 7",
    "step invariant S: let old = x: (x > old)'",
    "step invariant S: forall old in {x}: (x > old)'",
    "step invariant S: forall old in {x}, rises in {(x > old)'}: rises",
    "step invariant S: {rises for old in {x}, rises in {(x > old)'}} == {true}",
    "action Z(n in {x}) { skip }\ninvariant I: not enabled Z(7)",
    "action Z(n in {x}) { skip }\ndone when enabled Z(7)",
    "action Z(n in {x}) { skip }\nconstraint C: not enabled Z(7)",
  ])("%s", (text) => {
    const variant = variantOf(RACE + text);
    if (variant !== undefined) compareWalk(variant, OVERTAKING);
  });

  it("a number that may overflow", () => {
    expect(variantOf(RACE.replace("x: int = 0", "x: int = 2147000000"))).toBeUndefined();
  });

  it("a safe register", () => {
    const text = "spec Safe\nvar x: 0.. = 0\nprocess P { up: x += 1  goto up }\nmodel only { memory safe up to 2 }";
    expect(variantOf(text)).toBeUndefined();
  });

  it("a closed range", () => {
    expect(variantOf(RACE.replace("x: int", "x: 0..2147483647"))?.variables).toEqual(["y"]);
  });
});

describe("the inference reads each part of a step", () => {
  const PARTS = `${RACE}var f: bool -> bool = [_: false]
    var s: seq of bool = [true, true]
    channel c: bool of bool max 1
    def IsRound = x mod 7 == 0
  `;
  const renumbered = (text: string) => variantOf(PARTS + text)?.variables;

  it.each([
    "action Z { send true to c[IsRound] }",
    "action Z { send IsRound to c[true] }",
    "action Z { receive _ from c[IsRound] }",
    "action Z { receive == IsRound from c[true] }",
    "action Z { f[IsRound] := true }",
    "action Z { f[true] := IsRound }",
    "action Z { s[if IsRound then 1 else 2] := true }",
    "action Z { let l = IsRound  when l }",
    "action Z { if IsRound { skip } }",
    "action Z { if f[true] { when IsRound } }",
    "action Z { if f[true] { skip } else { when IsRound } }",
    "action Z { either { skip } or { when IsRound } }",
    "action Z { match IsRound { true: { skip }, false: { when false } } }",
    "action Z { match f[true] { true: { skip }, false: { when IsRound } } }",
    "action Z { pick k in {IsRound} { when k } }",
    "action Z { pick k in bool { when IsRound } }",
    "action Z { for k in {IsRound} { when k } }",
    "action Z { for k in bool { when IsRound } }",
    "action Z(k in {IsRound}) { when k }",
    "process P { a: skip  b: when IsRound }",
    "process P { a: skip  on crash { when IsRound  goto done } }",
  ])("%s", (text) => {
    expect(renumbered(text.replace("IsRound", "(x == 7)"))).toEqual(["x", "y"]);
    expect(renumbered(text)).toEqual(["y"]);
  });
});

describe("each branch of a step is renumbered, so the variant is finite", () => {
  it.each([
    "a: x += 1  goto a  on crash { x += 1  goto a }",
    "a: x += 1  goto a  on crash { either { goto a } or { x += 1  goto a } }",
    "a: either { x += 1  goto a } or { x += 2  goto a }",
    "a: if on { x += 1  goto a } else { x += 2  goto a }",
    "a: pick k in 1..2 { x += k  goto a }",
    "a: match on { true: { x += 1  goto a }, false: { x += 2  goto a } }",
    "a: x += 1  for k in bool { if k { goto a } }",
  ])("%s", async (body) => {
    const { model } = present(variantOf(`spec S\nvar x: int = 0\nvar on: bool = any\nprocess P { ${body} }`));
    const options = { engine: "reference", isVariant: true, maxStates: 100 } as const;
    expect((await checkClaims(model, options)).status).toBe("holds");
  });
});

describe("a claim is refused if images of behaviours do not decide it", () => {
  it.each([
    "reachable R: x > y",
    "always possible R: x == y",
    "inductive invariant I: x >= 0",
    "property P: always eventually taken X",
    "fair action Z(n in {x}) { y := n }\nproperty P: eventually y > 0",
    "fairness weak: X when x mod 7 != 0\nproperty P: eventually x > 0",
    "fairness weak: X when (x > y)'\nproperty P: eventually x > 0",
  ])("%s", (text) => {
    expect(variantOf(RACE + text)?.claims ?? []).toEqual([]);
  });
});

it("drops only the constraints that read a stamp", () => {
  const variant = variantOf(`${RACE}var n: 0..1 = 0\nconstraint Small: x < 7\nconstraint Zero: n == 0`);
  expect(variant?.model.constraints.map(({ name }) => name)).toEqual(["Zero"]);
});

describe("the proof of endlessness", () => {
  const proofOf = (text: string) => variantOf(`spec Count\nvar x: int = 0\n${text}`)?.proveEndless();

  it("names only what rises", () => {
    expect(proofOf("var y: int = 0\naction X { when x >= y  x += 1 }")).toEqual(["x"]);
  });

  it.each([
    ["a literal", "action X { when x < 20  x += 1 }"],
    ["a stored limit", "var y: int = 20\naction X { when x < y  x += 1 }"],
    ["a limit that rises more slowly", "var y: int = 20\naction X { when x < y  x += 2  y += 1 }"],
    ["a bounded counter", "var n: 0..20 = 0\naction X { when n < 20  n += 1  x += 1 }"],
    ["another family", "var y: int = 20\naction X { when y < 40  y += 1  x += 1 }"],
    ["an offset", "var y: int = 0\naction X { when x < y + 9  x += 1 }"],
    [
      "a limit that only the middle of a round has",
      `var y: int = 0
      var n: 0..8 = 0
      action Up { when n < 8  n += 1  y += 1 }
      action X { when n == 8 and x < y  x += 1  y := 0  n := 0 }`,
    ],
    ["a constraint that stays", "var n: 0..1 = 0\naction X { n := 1  x += 1 }\nconstraint C: n == 0"],
  ])("fails if the spec ends at %s", (_, text) => {
    expect(proofOf(text)).toBeUndefined();
  });
});
