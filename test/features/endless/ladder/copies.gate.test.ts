import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/* `numbers` bounds only the variables in which a step stores a sum, and that keeps each rung finite. */

useSmallBatches();

const within = (text: string, bounded: InternalOptions["bounded"]) =>
  check(modelOf(text), { bounded, maxStates: 5000, engine: "reference" } as InternalOptions);

describe("a variable that only copies", () => {
  /** Only a second step after `seen` has got 24 breaks the invariant. */
  const copying = (steps: string) => `spec S
    var count: int = 0  var word: 0..31 = 24  var seen: int = 0  var isBroken: bool = false
    action Bump { count += 1 }
    action Use { isBroken := seen == 24 }
    invariant Safe: not isBroken
    ${steps}`;

  it.each([
    ["a counter or a word", "action Read { either { seen := count } or { seen := word } }"],
    ["a sum of bounded numbers", "action Read { either { seen := count } or { seen := word div 2 + 12 } }"],
    ["a remainder", "action Read { seen := count mod 2 + 23 }"],
    ["a counter in the step that raises it", "action Read { count += 1  seen := max(count, word) }"],
    [
      "a counter that another branch resets",
      "action A { either { count += 1  seen := max(count, 24) } or { count := 0 } }",
    ],
    [
      "through a definition that a sum also passes",
      "def id(n: int) = n  action A { count := id(count + 1)  seen := id(24) }",
    ],
    ["an element at a computed position", "var s: seq of int = [24]  action Read { seen := s[len(s)] }"],
    [
      "from a channel with a delay",
      "channel c of int, max 1, delay 1  action T { send 24 to c }  action H { receive n from c  seen := n }",
    ],
    [
      "from a channel",
      "channel c of int, max 1  action Tell { send max(count, word) to c }  action Hear { receive n from c  seen := n }",
    ],
    [
      "a field, between two writes to its record",
      "var r: {n: int, up: bool} = {n: 0, up: false}  action A { r.n += 1  seen := max(r.n, 24)  r.up := true }",
    ],
    [
      "through a parameter",
      "procedure put(n: int) { p: seen := n }  process P { a: either { put(count) } or { put(word) } }",
    ],
  ])("has no bound: %s", async (_, steps) => {
    const { claims } = await within(copying(steps), { numbers: 2 });
    expect(claims.find(({ name }) => name === "Safe")?.status).toBe("fails");
  });

  it("has no bound under a memory model", async () => {
    const text = `spec S  var count: int = 0  var seen: int = 0
      process P { a: count += 1  b: seen := count  c: seen := 24  goto a }
      model m { memory tso max 1 }`;
    expect((await within(text, { numbers: 2 })).bounded?.rung?.conditions).toEqual(["`count` at most 2"]);
  });

  it("is not named in the report", async () => {
    const { bounded } = await within(copying("action Read { seen := count }"), { numbers: 2 });
    expect(bounded?.rung?.conditions).toEqual(["`count` at most 2"]);
  });
});

it.each([
  ["a name", "action A { let n = x + 1  x := n }"],
  ["a definition", "def next(n: int) = n + 1  action A { x := next(x) }"],
  ["a parameter of an action", "action A(n in {x + 1}) { x := n }"],
  ["a range", "action A { pick n in 0..x + 1 { x := n } }"],
  ["a comprehension", "action A { x := max({n + 1 for n in {x}}) }"],
  ["a pattern", "type M = Up(n: int) | Down  action A { match Up(x + 1) { Up(n): { x := n }, Down: { skip } } }"],
  ["the size of a set", "var s: set of int = {}  action A { s += {x}  x := size(s) }"],
  ["the length of a list", "var s: seq of bool = []  action A { s := append(s, true)  x := len(s) }"],
  ["a recursion", "def up(n: int): int = if n > x then n else up(n + 1)  action A { x := up(0) }"],
  [
    "the result of a procedure",
    "procedure next(): int { n: return x + 1 }  process P { var y: int = 0  a: y := next()  b: x := y  goto a }",
  ],
  ["a variable that the step resets", "var y: int = 0  action A { y := x + 1  x := y  y := 0 }"],
  [
    "a variable that a loop resets",
    "var y: int = 0  action A { for i in 0..1 { x := max(x, y)  y := (x + 1) * (1 - i) } }",
  ],
  ["a message that the step receives", "channel c of int  action A { send x + 1 to c  receive n from c  x := n }"],
])("a rung is finite if a sum passes through %s", async (_, steps) => {
  const { cut, bounded } = await within(`spec S  var x: int = 0  done when true  ${steps}`, { numbers: 2 });
  expect(cut).toBeUndefined();
  expect(present(bounded?.rung).bounds).toEqual({ numbers: 2 });
});
