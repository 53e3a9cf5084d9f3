import { expect, test } from "vitest";
import { compare } from "./memo-support.js";

/** Each action reads x in a way that is easy to miss. y makes the same values of x recur, and other values of y too. */
test.each([
  ["a LET around branches", "LET d == x[1] IN (d = 0 \\/ d = 1) /\\ (y' = 0 \\/ y' = d + 1) /\\ Flip"],
  ["a LET that a later conjunct uses", "LET d == x[2] IN d < 2 /\\ (y' = 0 \\/ y' = 1) /\\ x' = [x EXCEPT ![1] = d]"],
  ["a changed part", "Flip /\\ y' = x'[1] + x'[2]"],
  ["a changed whole", "Flip /\\ y' = IF x' = <<1, 1>> THEN 1 ELSE 0"],
  ["a second assignment", "Flip /\\ y' = 1 /\\ x' = <<1, 0>>"],
  ["UNCHANGED after a change", "x' = [x EXCEPT ![1] = 1] /\\ y' = 1 /\\ UNCHANGED x"],
  [
    "an infinite function",
    "Flip /\\ \\E g \\in {[k \\in Nat |-> x[1]]} : y' = IF \\E k \\in 0..1 : g[k] = 1 THEN 1 ELSE 0",
  ],
  [
    "a recursive function",
    "Flip /\\ LET g[k \\in 0..3] == IF k = 0 THEN x[1] ELSE Cardinality({j \\in 0..k - 1 : g[j] = 1}) IN y' = g[3]",
  ],
  ["ENABLED", "Flip /\\ y' = IF ENABLED <<x' = [x EXCEPT ![2] = 1]>>_x THEN 1 ELSE 0"],
  ["ENABLED after a change", "Flip /\\ y' = IF (ENABLED (UNCHANGED x /\\ x' = <<0, 1>>))' THEN 1 ELSE 0"],
  ["composed actions", "(Flip /\\ y' = x[1]) \\cdot (UNCHANGED x /\\ y' = y + x[2])"],
  ["a name that UNCHANGED has used", "Flip /\\ y' = LET v == Same IN IF UNCHANGED v \\/ v = <<1, 1>> THEN 1 ELSE 0"],
  ["composed actions as a test", "Flip /\\ y' = IF (x' = 0 /\\ y' = 0) \\cdot (x' = <<0, 0>>) THEN 1 ELSE 0"],
  ["a key that only some values have", "y' = 0 /\\ (x' = [x EXCEPT ![3] = 1] \\/ (Len(x) = 2 /\\ x' = Append(x, 0)))"],
  ["a change that fails in a dead branch", "(y' = 0 /\\ x' = {}) \\/ (x' = Append(x, 0) /\\ y' = 0 /\\ y = 7)"],
])("%s is read again", (_, action) => {
  const body = `VARIABLES x, y
Init == x \\in {0, 1} \\X {0, 1} /\\ y \\in 0..2
Flip == \\E i \\in 1..2 : x' = [x EXCEPT ![i] = 1 - @]
Same == x
Next == ${action}`;
  expect(compare(body, "")).toBeGreaterThanOrEqual(12);
});

test("a selection by an infinite set reads its variable", () => {
  const body = `VARIABLES s, y
Init == s \\in SUBSET (0..3) /\\ y = 0
Next == UNCHANGED s /\\ \\E T \\in {Nat \\ {0}} : \\E m \\in s : m \\in T /\\ y' = m`;
  expect(compare(body, "")).toBeGreaterThan(16);
});

test.each([
  [
    "a kept name inside a short loop",
    "INVARIANT Claim",
    `\\A i \\in 0..1 : LET a == x + 1  b == \\E j \\in 0..1 : i + j = a
                     IN a > 0 /\\ {k \\in 0..1 : b} = (IF x < 1 + i THEN 0..1 ELSE {})`,
  ],
  [
    "a kept name behind an operator",
    "INVARIANT Claim",
    `LET a == {j \\in 0..3 : j < x}  b == Id(a) IN a # {7} /\\ \\A k \\in {2} : Cardinality(b) < k`,
  ],
  ["the end of composed actions", "PROPERTY Claim", `[][\\A k \\in {1} : (x' = x + k) \\cdot (x' = x + k)]_x`],
])("a claim reads %s", (_, config, claim) => {
  const body = `VARIABLE x
Init == x = 0
Next == x' = (x + 2) % 6 \\/ x' = (x + 3) % 6
Id(v) == v
Claim == ${claim}`;
  expect(compare(body, config)).toBe(6);
});

test.each([
  ["a change that is only read can fail", "([b EXCEPT ![2] = 5])[1] = 1 /\\ UNCHANGED b /\\ y' = 1"],
  ["the keys of a difference depend on counts", "b' = b (-) (1 :> 1) /\\ y' = Cardinality(DOMAIN b')"],
  ["a key of a longer sequence depends on others", "b' = Append(b, 1) /\\ y' = IF 3 \\in DOMAIN b' THEN 1 ELSE 0"],
  ["a key cannot be compared with some domains", `"a" \\notin DOMAIN b /\\ UNCHANGED b /\\ y' = 1`],
  ["a sum needs positive counts", "b' = b (+) (1 :> 1) /\\ y' = 1"],
])("%s", (_, action) => {
  const body = `VARIABLES b, y
Init == y = 0 /\\ (b = <<1, 1>> \\/ b = <<>> \\/ b = <<1>> \\/ b = <<2>> \\/ b = <<1, 0>>)
Next == y = 0 /\\ ${action}`;
  expect(compare(body, "")).toBeGreaterThan(5);
});

test.each([
  "(b (-) <<1, 1>>) \\o <<7, 8>>",
  "[k \\in DOMAIN b \\ {2} |-> b[k]] \\o <<7, 8>>",
  "Append(Append(b (-) <<1, 1>>, 7), 8)",
])("other keys decide which item takes a removed key in %s", (changed) => {
  const body = `VARIABLES b, y
Init == y = 0 /\\ b \\in {<<1, 1>>, <<2, 1>>, 2 :> 1}
Next == \\/ y = 0 /\\ b' = ${changed} /\\ y' = b'[2]
        \\/ y = 0 /\\ b' = b /\\ y' = (${changed})[2]
        \\/ y = 0 /\\ b' = [${changed} EXCEPT ![2] = @ + 1] /\\ y' = 1`;
  expect(compare(body, "")).toBeGreaterThan(6);
});

test("each read of two changes in a row has its own result", () => {
  const changes = ["[$ EXCEPT ![1] = 2]", "(3 :> 1) @@ $", "$ (-) (2 :> 1)", "$ (+) (2 :> 1)", "BagRemove($, 1)"];
  const reads = [
    "Cardinality(DOMAIN b')",
    "IF 2 \\in DOMAIN b' THEN 1 ELSE 0",
    "IF 3 \\in DOMAIN b' THEN b'[3] ELSE 0",
  ];
  const values = changes.flatMap((outer) => changes.map((inner) => outer.replace("$", `(${inner.replace("$", "b")})`)));
  const actions = values.flatMap((value) => reads.map((read) => `  \\/ y = -1 /\\ b' = ${value} /\\ y' = ${read}`));
  const body = `VARIABLES b, y
Init == y = -1 /\\ b \\in UNION {[S -> 1..2] : S \\in SUBSET (1..3)}
Next ==\n${actions.join("\n")}`;
  expect(compare(body, "")).toBeGreaterThan(100);
});
