import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { OWNERS } from "../../../../src/features/endless/stamps/owners/owners.js";
import type { Rule } from "../../../../src/features/endless/stamps/rule.js";
import { DEAD_LOCALS, FLOATING, ORDER_ONLY } from "../../../../src/features/endless/stamps/small-rules.js";
import { type Stamps, stampVariant, USUAL } from "../../../../src/features/endless/stamps/stamps.js";

function variantOf(text: string, ...rules: Rule[]): Stamps {
  const { model, diagnostics } = compile(`spec T\n${text}`);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  const variant = stampVariant(model, [...model.claims.keys()], { ...USUAL, rules });
  if (variant === undefined || !("model" in variant)) throw new Error(`no variant: ${variant?.reason}`);
  expect(variant.refused).toEqual([]);
  return variant;
}

const search = (model: Model, engine: "reference" | "generated" = "reference") =>
  checkClaims(model, { engine, workers: 1, reduce: false, maxStates: 5000 });

/** Expects the same kind of failure in the spec and in its variant. */
async function expectFailure(text: string, ...rules: Rule[]): Promise<void> {
  const { model, real } = variantOf(text, ...rules);
  const [spec, variant] = [await search(real), await search(model)];
  expect([spec.status, variant.status]).toEqual(["fails", "fails"]);
  expect(variant.faults.length).toBe(spec.faults.length);
}

async function countStates(text: string, ...rules: Rule[]): Promise<number> {
  const { model } = variantOf(text, ...rules);
  const [reference, generated] = [await search(model), await search(model, "generated")];
  expect([reference.status, generated.status, generated.engine.name]).toEqual(["holds", "holds", "generated"]);
  expect(generated.counts.states).toBe(reference.counts.states);
  return reference.counts.states;
}

/** Only `a` rises, and it stops at `b`. */
const CHASE = "var a: int = 0\nvar b: int = 60\naction Up { when a < b  a += 1 }\naction Rest { skip }\n";

describe("order only finds a failure far from the start", () => {
  const near = (body: string) => `action A { when a < b  ${body} }`;

  test.each([
    ["two stamps that meet", "invariant I: a != b"],
    ["a stamp that falls to its anchor", "action Down { when b > 0  b -= 1 }\ninvariant I: b != 0"],
    ["a comparison", "invariant I: a + 1 != b"],
    ["a difference", "invariant I: b - a != 1"],
    ["a comparison after an assignment", near("a += 1  assert a != b")],
    ["a comparison in a definition", "def Next(x) = x + 1\ninvariant I: max(a, Next(a)) != b"],
    ["the size of a set", "invariant I: a == b or size({a + 1, b}) == 2"],
    ["a member", "invariant I: a + 1 not in {b}"],
    ["a subset", "invariant I: not ({a + 1} subset of {b})"],
    ["a set without an element", "invariant I: {a + 1} \\ {b} != {}"],
    [
      "the least pair",
      `var first: bool = true\n${near("let (_, f) = min({(a + 1, true), (b, false)})  first := f")}\ninvariant I: first`,
    ],
    [
      "the rounds of a loop",
      `var n: 0..2 = 0\n${near("n := 0  for x in {a + 1, b} { n := min(n + 1, 2) }")}\ninvariant I: n != 1`,
    ],
    ["a pattern", "action Down { when b > 1  b -= 1 }\ninvariant I: match b - 1 { 0: false, _: true }"],
    [
      "a copy of a sorted mailbox",
      `channel c of (int, bool)\nvar copy: seq of (int, bool) = []
      ${near("when c == []  send (a + 1, true) to c  send (b, false) to c  copy := c")}
      invariant I: copy == [] or (let (_, f) = head(copy): f)`,
    ],
    [
      "a mailbox whose stamps meet",
      `channel c: 1..2 of (int, bool), max 2
      ${near("when c[2] == []  send (a + 1, true) to c[2]  send (b, false) to c[2]")}
      invariant I: c[2] == [] or (let (_, f) = head(c[2]): f)`,
    ],
    [
      "a set whose records meet",
      `var s: set of {t: int} = {}\n${near("s := {{t: a + 1}, {t: b}}")}\ninvariant I: size(s) != 1`,
    ],
    [
      "a queue whose stamps meet",
      `channel c of int, fifo, lossy, max 2\n${near("when c == []  send a + 1 to c  send b to c")}
      invariant I: len(c) < 2 or c[1] != c[2]`,
    ],
  ])("%s", (_, text) => expectFailure(CHASE + text, FLOATING, ORDER_ONLY));

  test("a key is tested", () => {
    const text = "var f: 0..3 -> bool? = []\nvar seen: bool? = none\naction A { seen := f[b - 1] }";
    expect(variantOf(CHASE + text, ORDER_ONLY).families).toMatchObject([{ cap: 2 }]);
  });

  test("a step that only stutters is not forced", () => {
    const text = `var a: int = 0\nvar b: int = 1\nvar d: bool = false
      fair action Keep { b := a + 1 }\naction Finish { d := true }\nproperty P: eventually d`;
    return expectFailure(text, FLOATING, ORDER_ONLY);
  });

  test("a step that renumbering undoes can starve another", async () => {
    const text = "var a: int = 0\nvar d: bool = false\nfair action A { either { a += 1 } or { d := true } }";
    const { model } = variantOf(`${text}\nproperty P: eventually d`, FLOATING, ORDER_ONLY);
    expect((await search(model)).status).toBe("fails");
  });
});

describe("a family does not float if it meets", () => {
  const falling = (type: string) => `var a: ${type} = 60\naction Up { a += 1 }\n`;

  test.each([
    ["a literal", `${falling("int")}invariant I: a != 90`],
    ["a literal through a copy", `${falling("int")}var b: int = 0\naction A { assert b != 90 }\naction B { b := a }`],
    ["its lower bound", `${falling("0..")}action Down { a -= 1 }`],
    ["the lower bound of an option", `${falling("int")}var o: 0..? = none\naction Down { a -= 1  o := a  o := none }`],
    ["a higher lower bound", `${falling("0..")}var c: 70.. = 70\naction Copy { c := a }`],
    ["a stored literal", `${falling("int")}var b: int = 0\naction Set { b := 90 }\ninvariant I: a != b`],
    [
      "a literal after a crash",
      `${falling("int")}process P { var b: int = 0  l: assert a != b  goto l  on crash { b := 90  goto l } }`,
    ],
  ])("%s", async (_, text) => {
    expect(variantOf(text, DEAD_LOCALS, FLOATING).families.filter((each) => each.isFloating)).toEqual([]);
    await expectFailure(text, DEAD_LOCALS, FLOATING);
  });
});

describe("a family that floats", () => {
  test.each([
    ["starts below its anchor", "var a: int = -50\nvar b: int = -10\naction A { a += 1 }\ninvariant I: a != b"],
    ["falls", "var a: int = 50\nvar b: int = 10\naction A { a -= 1 }\naction B { b += 1 }\ninvariant I: a + 1 != b"],
    [
      "has owners that start apart",
      "var a: 1..2 -> int = [_: 0]\nvar b: 1..2 -> int = [k in 1..2: 100 * k - 150]\naction A(k in 1..2) { a[k] += 1 }\ninvariant I: a[2] != b[2]",
    ],
    [
      "has a dead local that starts between two stamps",
      `var a: int = 0\nvar b: int = 2\nvar start: 1500..1500 = 1500\nvar n: 0..3 = 0
      action Up { when n < 3  a += 1  n += 1 }\naction Rest { skip }\naction Look { b += 1  b -= 1  when false }
      process P { var got: int = start  get: got := a  use: when got <= b  goto get }
      invariant I: n < 3 or a <= b`,
    ],
    [
      "has a local that is live at the start",
      `${CHASE}process P { var got: int = 0  use: assert got != a - 30  get: got := a  last: assert got <= a  idle: skip }`,
    ],
    [
      "has a blank above its other numbers",
      `${CHASE}process P { var got: int = 30  get: got := a  use: when got <= b  goto get }\ninvariant I: a != b`,
    ],
  ])("%s", async (_, text) => {
    expect(variantOf(text, DEAD_LOCALS, FLOATING, OWNERS).families).toMatchObject([{ isFloating: true }]);
    await expectFailure(text, DEAD_LOCALS, FLOATING, OWNERS);
  });

  test("may not start near an overflow", async () => {
    const text = "var a: int = -2147483000\naction Up { a += 1 }\naction Down { a -= 1 }";
    expect((await search(variantOf(text, FLOATING).model)).faults).not.toEqual([]);
  });
});

describe("sizes", () => {
  const links = (type: string, stamp: string) => `type Link = ${type}
    var sent: Link -> ${stamp} = [_: 0]\nvar got: Link -> ${stamp} = [_: 0]
    action Send(k in Link) { when sent[k] == got[k]  sent[k] += 1 }
    action Get(k in Link) { when got[k] < sent[k]  got[k] += 1 }`;

  test.each([
    ["1..3", "int", 8],
    ["1..3", "0..", 8],
    ["symmetric 3", "int", 4],
  ])("the links %s with %s have two states each", async (type, stamp, states) => {
    expect(await countStates(links(type, stamp), FLOATING, OWNERS)).toBe(states);
  });

  test("order only keeps the order, and a dead local leaves no trace", async () => {
    const text = `var now: int = 0\naction Tick { now += 1 }
      process P { var got: int = 0  get: got := now  use: assert got <= now  goto get }`;
    // At `get`, and at `use` with an equal or a smaller copy. Only the first and the last can have a tick.
    expect(await countStates(text, DEAD_LOCALS, FLOATING, ORDER_ONLY)).toBe(5);
  });

  test("the mailbox of several owners has one order", async () => {
    const text = `var n: 1..2 -> int = [_: 0]\nchannel c of (int, 1..2), max 2
      action Put(k in 1..2) { n[k] += 1  send (n[k], k) to c }
      action Get { receive (t, k) from c  assert t <= n[k] }`;
    const { families } = variantOf(text, FLOATING, OWNERS);
    expect(families[0]?.owners).toBeDefined();
    expect(await countStates(text, FLOATING, OWNERS)).toBe(16);
  });

  test("the usual cap never closes a wide gap", async () => {
    expect(await countStates("var a: int = 998\naction Up { when a > 0  a += 1 }")).toBe(2);
  });

  test.each(["reference", "generated"] as const)(
    "the outcomes of all owners multiply, in the %s engine",
    async (engine) => {
      const text = `var a: 1..24 -> int = [_: 0]\nvar b: 1..24 -> int = [_: 50]
      action A { for k in 1..24 { if a[k] < b[k] { a[k] += 1 } } }`;
      const { model, families } = variantOf(text, FLOATING, OWNERS);
      expect(families[0]?.owners).toBeDefined();
      expect((await search(model, engine)).faults).toHaveLength(1);
    },
  );
});
