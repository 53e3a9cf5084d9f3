import { describe, expect, test } from "vitest";
import { check } from "../../../src/index.js";
import { moduleOf, notesOf } from "../../support/branch-notes.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

useSmallBatches();

const { raw } = String;

describe(".steps", () => {
  const specOf = (text: string) => () =>
    modelOf(
      `spec S  const On = false  const None: set of 0..9 = {}  var x: 0..9 = 0  action Go { x := (x + 1) mod 3 }  ${text}`,
    );
  const SEVEN = "1: A never takes the branch `if x == 7`";

  test.each([
    ["if", "action A { if x == 7 { x := 9 } }", [SEVEN]],
    ["else", "action A { if x < 7 { x := 0 }\nelse { skip } }", ["2: A never takes the branch `else { skip }`"]],
    ["else if", "action A { if x == 0 { x := 1 } else if x == 7 { x := 9 } else { x := 0 } }", [SEVEN]],
    ["a missing else", "action A { if x < 7 { x := 0 } }", []],
    ["match", "action A { match x { 7: { x := 9 }, _: { x := 0 } } }", ["1: A never takes the arm `7` of a `match`"]],
    [
      "a later guard",
      "action A { either { x := 9 } or { x := 0 }  when x < 9 }",
      ["1: A never takes the branch `{ x := 9 }` of an `either`"],
    ],
    [
      "receive",
      "channel c of 0..1 max 1  action A { either { send 0 to c } or { receive 0 from c } or { receive 1 from c } }",
      ["1: A never takes the branch `{ receive 1 from c }` of an `either`"],
    ],
    ["while", "process P { a: while x == 7 { x := 9 } }", ["1: P.a never takes the body of `while x == 7`"]],
    [
      "a loop with choices",
      "action A { for i in 0..2 { either { when i == 0 } or { when i > 0  if x == 7 { x := 9 } } } }",
      [SEVEN],
    ],
    ["a nested branch", "action A { if x == 7 { if x == 8 { x := 9 } else { x := 8 } } }", [SEVEN]],
    ["a step that has a finding", "action A { when x == 7  if x == 7 { x := 9 } }", []],
    ["a label that has a finding", "process P { a: if x == 7 { b: x := 9 } }", []],
    [
      "a constant",
      "action A { if On and x == 1 { x := 9 }  either { when On } or { pick i in None { x := i } } or { x := 0 } }",
      [],
    ],
    [
      "a constant that turns nothing off",
      "action A { if On or x == 7 { x := 9 } }",
      ["1: A never takes the branch `if On or x == 7`"],
    ],
    ["the impossible", "action A { if x == 7 { assert false } }", []],
    ["a macro that one use takes", "def M(n: 0..9) { if x == n { x := 0 } }  action A { M(7) }  action B { M(1) }", []],
    ["a macro that no use takes", "def M { if x == 7 { x := 0 } }  action A { M }  action B { M }", [SEVEN]],
    [
      "a constant parameter",
      "action A(i in 0..2) { if i > 2 { x := 9 }  if i == 2 { if x == 7 { x := 9 } } }",
      [SEVEN],
    ],
    ["a constant member", "process P(i in 1..2) { a: if i == 3 { x := 9 } }", []],
    ["a constant argument", "def M(on: bool) { if on { x := 0 } }  action A { M(false) }", []],
    ["an inductive step", "action A { if x == 7 { x := 8 } }  inductive invariant I: x < 9", [SEVEN]],
    [
      "a constraint",
      "fair action A { if x == 2 { x := 0 } }  constraint C: x < 2  property L: always eventually x == 0",
      ["1: A never takes the branch `if x == 2` within the constraints"],
    ],
    [
      "symmetry",
      "type P = symmetric 3  var s: set of P = {}  action A(p in P) { if p in s { s := {} } else if x == 7 { skip } else { s := {p} } }",
      [SEVEN],
    ],
  ])("%s", async (_, text, notes) => {
    expect(await notesOf(specOf(text))).toEqual(notes);
  });

  test("a step with join points and several words of arms", async () => {
    const choices = "either { when x == 0 } or { when x > 0 }  ".repeat(60);
    expect(await notesOf(specOf(`action A { ${choices} if x == 7 { x := 9 } }`))).toEqual([SEVEN]);
  });

  test.each([
    ["is cut short", "action A { if x == 2 { x := 0 } }", { maxDepth: 1 }],
    ["finds an error", "action A { if x == 2 { assert x == 0 } }", { continue: true }],
  ])("a search that %s has no note", async (_, text, options) => {
    expect(byGroup(await check(specOf(text)(), options)).notes).toEqual([]);
  });
});

describe("TLA+", () => {
  const withAction =
    (text: string, config = "", countsWitnesses = false) =>
    () =>
      moduleOf(
        raw`CONSTANT On, None, P VARIABLE x ${text}
Init == x = 0  Go == x' = (x + 1) % 3  Next == Go \/ A  Spec == Init /\ [][Next]_x /\ WF_x(A)`,
        `CONSTANT On = FALSE None = {} P = {p, q} ${config}`,
        countsWitnesses,
      );
  const IF = "IF x = 7 THEN x' = 9 ELSE x' = 0";
  const SEVEN = "1: A never takes the `THEN` of `IF x = 7`";

  test.each([
    ["THEN", `A == ${IF}`, [SEVEN]],
    ["ELSE", "A == IF x < 7 THEN x' = 0\nELSE x' = 9", ["2: A never takes the `ELSE` of `IF x < 7`"]],
    [
      "CASE",
      "A == CASE x = 7 -> x' = 9 [] x < 7 -> x' = 0 [] OTHER -> x' = 8",
      ["1: A never takes the arm `x = 7` of a `CASE`", "1: A never takes the arm `OTHER` of a `CASE`"],
    ],
    [
      "a disjunct of a whole action",
      raw`B(n) == x = n /\ x' = 0  A == B(1) \/ B(7)`,
      ["1: A never takes the disjunct `B(7)`"],
    ],
    ["a later guard", raw`A == (x' = 9 \/ x' = 0) /\ x' < 9`, ["1: A never takes the disjunct `x' = 9`"]],
    [
      "a name that depends on the state",
      raw`A == \E m \in {x} : IF m = 7 THEN x' = 9 ELSE x' = 0`,
      ["1: A never takes the `THEN` of `IF m = 7`"],
    ],
    [
      "a definition that is also a guard",
      raw`G(v) == IF v = 1 THEN v > 0 ELSE v < 5  A == G(x) /\ x' = 1 /\ G(x')`,
      [],
    ],
    ["a guard", raw`A == (x < 7 \/ x = 1) /\ x' = 0`, []],
    ["a disjunction that only tests", raw`A == x' \in 0..1 /\ (x' < 2 \/ (IF x = 0 THEN x' = 1 ELSE x' = 0))`, []],
    ["an action as an argument", raw`Both(a, b) == a /\ (b \/ x' = 2)  A == Both(x' \in 0..1, x' = 0 \/ x' = 1)`, []],
    ["a nested branch", raw`A == IF x = 7 THEN x' = 9 \/ x' = 8 ELSE x' = 0`, [SEVEN]],
    ["a step that has a finding", raw`A == x = 7 /\ ${IF}`, []],
    [
      "a constant",
      raw`A == IF On /\ x = 1 THEN x' = 9 ELSE (On /\ x' = 9) \/ (\E n \in None : x' = n) \/ x' \in None \/ x' = 0`,
      [],
    ],
    [
      "a constant that turns nothing off",
      raw`A == IF ~On /\ x = 7 THEN x' = 9 ELSE x' = 0`,
      ["1: A never takes the `THEN` of `IF ~On /\\ x = 7`"],
    ],
    ["the impossible", `A == CASE x < 7 -> x' = 0 [] x = 7 -> FALSE [] OTHER -> Assert(FALSE, x)`, []],
    ["a definition that one use takes", raw`B(n) == IF x = n THEN x' = 1 ELSE x' = 0  A == B(7) \/ B(1)`, []],
    ["recursion", `RECURSIVE R(_)  R(n) == IF n > 0 THEN R(n - 1) ELSE ${IF}  A == R(x)`, [SEVEN.replace("A", "R")]],
    [
      "a huge constant that is never evaluated",
      raw`A == x' = 0 \/ (x = 7 /\ (\A s \in SUBSET (1..40) : 0 \notin s) /\ x' = 9)`,
      [],
    ],
  ])("%s", async (_, text, notes) => {
    expect(await notesOf(withAction(text))).toEqual(notes);
    expect(await notesOf(withAction(text, "", true))).toEqual(notes);
  });

  test("symmetry", async () => {
    const text = raw`CONSTANT P VARIABLE s  Init == s = {}  Perms == Permutations(P)
      Next == \E p \in P : IF p \in s THEN s' = {} ELSE IF s = P THEN s' = P ELSE s' = s \cup {p}`;
    const notes = await notesOf(() => moduleOf(text, "CONSTANT P = {a, b, c} SYMMETRY Perms"));
    expect(notes).toEqual(["2: Next never takes the `THEN` of `IF s = P`"]);
  });

  test("liveness takes no branch outside a constraint", async () => {
    const text = "A == IF x = 2 THEN x' = 1 ELSE x' = 0  C == x < 2  L == []<>(x = 0)";
    const notes = await notesOf(withAction(text, "SPECIFICATION Spec CONSTRAINT C PROPERTY L"));
    expect(notes).toEqual(["1: A never takes the `THEN` of `IF x = 2` within the constraints"]);
  });

  test("a constant in a dead branch causes no finding", async () => {
    const model = withAction(raw`A == x' = 0 \/ (x = 7 /\ [<<1>> EXCEPT ![2] = 0] = <<1>> /\ x' = 9)`)();
    expect((await check(model)).remarks).toMatchObject([{ level: "note", details: { name: "A" } }]);
  });
});

describe("PlusCal", () => {
  const withBody = (body: string) => () =>
    moduleOf(raw`(* --algorithm A { variable x \in 0..2;
      macro M(n) { if (x = n) { x := 0 } }
      process (P = 1) variable t = 0; {
        ${body}
      } } *)`);

  test.each([
    ["if", "a: if (x = 7) { x := 9 }", ["4: a never takes the branch `if (x = 7)`"]],
    ["else", "a: if (x < 7) { x := 0 }\nelse { x := 9 }", ["5: a never takes the `else` of `if (x < 7)`"]],
    ["a missing else", "a: if (x < 7) { x := 0; goto b }; b: skip", []],
    ["either", "a: either { x := 0 }\nor { await x = 7; x := 9 }", ["5: a never takes branch 2 of an `either`"]],
    ["goto", "a: if (x = 7) { goto a }", ["4: a never takes the branch `if (x = 7)`"]],
    ["while", "a: while (x = 7) { x := 9 }", ["4: a never takes the body of `while (x = 7)`"]],
    ["a label that has a finding", "a: if (x = 7) { b: x := 9 }", []],
    ["the impossible", "a: if (x < 7) { x := 0 } else { assert FALSE }", []],
    ["a macro that one use takes", "a: M(7); b: M(1)", []],
    ["a macro that no use takes", "a: M(7); b: M(8)", ["2: a never takes the branch `if (x = n)`"]],
    [
      "a local that is reset",
      "a: t := x; b: if (t < 7) { x := t }\nelse { t := 9 }; c: skip",
      ["5: b never takes the `else` of `if (t < 7)`"],
    ],
    ["a branch that only tests", "a: if (x = 1) { assert x > 0 }", []],
    ["an assertion that never runs", "a: if (x = 7) { assert x > 0 }", ["4: a never takes the branch `if (x = 7)`"]],
    [
      "nested tests",
      "a: with (y = x) { if (y > 0) { if (y = 7) { await x > 0 } else { assert x > 0 } } }",
      ["4: a never takes the branch `if (y = 7)`"],
    ],
    ["a test in a choice", "a: with (y \\in {1, 2}) { if (x = y) { assert x > 0 } }", []],
    ["tests of constants", "a: with (y = 1) { if (y = 1) { skip } else { skip } }", []],
  ])("%s", async (_, body, notes) => {
    expect(await notesOf(withBody(body))).toEqual(notes);
    expect(await notesOf(withBody(body), { reduce: true })).toEqual(notes);
  });
});
