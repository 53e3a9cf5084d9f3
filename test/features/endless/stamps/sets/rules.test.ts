import { describe, expect, test } from "vitest";
import { setVariantWith } from "../../../../../src/features/endless/stamps/sets.js";
import { obstacleToSet } from "../../../../../src/features/shared/set-reads.js";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { failuresOf, modelOf, search, variantOf } from "./compare.js";

useSmallBatches();

const BOTH = ", lossy, duplicating";
const specOf = (options: string, text: string) =>
  modelOf(`spec T\nchannel c of 0..3${options}\nvar x: 0..3 = 0\nvar y: bool = false\n${text}`);
const POST = "action Post { when x == 0  x := 1  send 1 to c }\n";

describe("a channel is no set", () => {
  test.each([
    ["with an order", ", lossy, fifo", ""],
    ["with a bound", " max 2, lossy", ""],
    ["if a guard reads it", BOTH, "def isSilent = c == []\naction A { when isSilent  y := true }"],
    ["if a process reads it", BOTH, "process P { a: y := c == [] }"],
    ["if a parameter reads it", BOTH, "action A(n in len(c)..1) { y := true }"],
    ["if a constraint reads it", BOTH, "constraint C: c != [] or x == 0"],
    ["if `done when` reads what is never lost", ", duplicating", "done when c == []"],
    ["if `done when` has `enabled`", BOTH, "done when enabled Post"],
  ])("%s", (_, options, text) => expect(obstacleToSet(0, specOf(options, POST + text))).toBeDefined());
});

describe("a claim", () => {
  const isAccepted = (claim: string) => variantOf(specOf(BOTH, POST + claim)).claims.length === 1;

  test.each([
    "invariant I: c != [] => y",
    "invariant I: y => c == []",
    "invariant I: c == [] or y",
    "invariant I: not (2 in range(c) and y)",
    "invariant I: forall m in range(c): m <= x and 3 not in range(c)",
    "invariant I: not (exists m in range(c): m > x)",
    "def isSent(n: 0..3) = n in range(c)\ninvariant I: forall n in 0..3: not isSent(n)",
  ])("is accepted: %s", (claim) => expect(isAccepted(claim)).toBe(true));

  test.each([
    "invariant I: c == [] => y",
    "invariant I: y => c != []",
    "invariant I: y => 1 in range(c)",
    "invariant I: not (c == [])",
    "invariant I: c != [] and y",
    "invariant I: len(c) < 2",
    "invariant I: c != [1, 1] and c == [1]",
    "invariant I: c == [1]",
    "invariant I: len(c) not in range(c)",
    "invariant I: exists m in range(c): m == x",
    "invariant I: forall n in 0..3 \\ range(c): n > x",
    "invariant I: forall n in 0..3: n in range(c)",
    "invariant I: (c == [] and 1 div x == 1) or true",
    "def same(b: bool) = b\ninvariant I: same(c != [])",
    "def isSent = c != []\ninvariant I: isSent",
    "invariant I: not enabled Post",
    "step invariant I: c' == []",
    "property I: eventually y",
    "reachable I: y",
    "always possible I: y",
  ])("is refused: %s", (claim) => expect(isAccepted(claim)).toBe(false));
});

describe("the sets keep", () => {
  const GET = "action Get { when not y  receive _ from c  y := true }\n";
  const TWICE = "send 1 to c  receive 1 from c  receive 1 from c  y := true";

  test.each([
    ["a deadlock that a loss causes", BOTH, `${POST}${GET}done when y`, "deadlock"],
    [
      "a deadlock of a step that needs its own message twice",
      ", lossy",
      `action A { ${TWICE} }\ndone when y`,
      "deadlock",
    ],
    ["a deadlock of such a process", ", lossy", `process P { a: ${TWICE} }`, "deadlock"],
    [
      "a deadlock in which only a crash is enabled",
      BOTH,
      "process P { a: send 1 to c\nb: receive _ from c\non crash { goto a } }",
      "deadlock",
    ],
    [
      "a loss that breaks a step invariant",
      BOTH,
      `${POST}action Get { when x == 1  receive _ from c  x := 2 }\ndone when true\nstep invariant I: x == 1 => x' == 2`,
      "I",
    ],
    [
      "a second copy of a message",
      "",
      "action A { when x == 0  x := 1  send 1 to c  send 1 to c }\n" +
        "action B { receive _ from c  receive _ from c  y := true }\ndone when true\ninvariant I: not y",
      "I",
    ],
    [
      "an error in a step that only adds a message",
      ", lossy",
      `${POST}action Echo { receive n from c  assert n < 3  send n + 1 to c }\ndone when true`,
      "error",
    ],
    [
      "an error in a guard",
      BOTH,
      `${POST}action A { receive n from c  when 1 div (n - 1) == 0 }\ndone when true`,
      "error",
    ],
  ])("%s", async (_, options, text, failure) => {
    const model = specOf(options, text);
    const variant = variantOf(model);
    expect([variant.channels, variant.refused]).toEqual([["c"], []]);
    if (!text.includes("on crash"))
      expect(failuresOf(await search(model, variant.names, "generated"))).toEqual([failure]);
    for (const engine of ["reference", "generated"] as const)
      expect(failuresOf(await search(variant.model, variant.names, engine))).toEqual([failure]);
    expect(failuresOf(await search(variantOf(model, true).model, variant.names, "generated"))).toEqual([failure]);
  });
});

test("a sender that tries again has no deadlock, and a quiet state for each value of the rest", async () => {
  const text =
    "action Ask { when not y  send 1 to c }\naction Get { receive _ from c  y := true }\ndone when y and c == []";
  const { model } = variantOf(specOf(BOTH, text));
  for (const engine of ["reference", "generated"] as const) {
    const { status, counts } = await search(model, [], engine);
    expect([status, counts.states]).toEqual(["holds", 5]);
  }
});

test("the finer variant leaves a channel alone that neither fills nor duplicates", async () => {
  const text = `channel noise of bool${BOTH}\n${POST}action Pay { when x < 3  receive _ from c  x += 1 }`;
  const variant = setVariantWith([1], specOf(", lossy", `${text}\ndone when true\ninvariant Once: x <= 2`), [0]);
  if (!("model" in variant)) throw new Error(variant.reason);
  expect(failuresOf(await search(variant.model, ["Once"], "reference"))).toEqual(["Once"]);
  expect(failuresOf(await search(variant.finerModel(), ["Once"], "reference"))).toEqual([]);
});
