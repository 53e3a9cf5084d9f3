import { describe, test } from "vitest";
import { expectOutcome } from "../support/outcome.js";

/* `S` and `R` are interned and never change, so each loop over them has entries before another input changes. */

const declared = `type Item = {a: int, b: int, c: int}
  var S: set of int = {1, 2, 300}
  var R: set of Item = {{a: 1, b: 2, c: 3}, {a: 1, b: 2, c: 4}}
  var x: int = 0
  var y: int = 0
  var r: Item = {a: 0, b: 0, c: 0}
  var f: 0..1 -> bool = [k in 0..1: false]
  action X { when x > -3  x := x - 1 }
  action Y { when y < 3  y := y + 1 }
  action Z { when r.c < 4  r.c := r.c + 1 }
  action F { when y == 3  f[1] := true }
  def isLast = y == 3
  def above(n: int) = {s in S: s > n}
  def hasC(item: Item) = exists m in R: m.c == item.c`;

describe("the result of a loop is used again only where all of its inputs are equal", () => {
  test.each([
    ["invariant I: forall s in S: s != y", "fails"],
    ["invariant I: forall s in S: s > x", "holds"],
    ["invariant I: forall s in S: not (x == -1 and y == s)", "fails"],
    ["invariant I: forall s in S: not (x == -3 and y == 3 and r.c == 4)", "fails"],
    ["invariant I: forall s in S: not isLast", "fails"],
    ["invariant I: forall s in S: not f[1]", "fails"],
    ["invariant I: forall s in S: enabled Y", "fails"],
    ["invariant I: forall m in R: m.c != r.c", "fails"],
    ["invariant I: forall m in R: m != (r with {a: 1, b: 2})", "fails"],
    ["invariant I: not hasC(r)", "fails"],
    ["invariant I: forall m in R: exists n in R: n.c > m.c", "fails"],
    ["invariant I: forall n in 0..y: forall s in S, t in 0..n: s + t != 303", "fails"],
    ["invariant I: forall q in powerset(above(y)): size(q) <= size(above(y))", "holds"],
    ["invariant I: exists q in powerset(above(y)): size(q) == 2", "fails"],
    ["invariant I: size(above(y)) == (if y < 2 then 3 - y else 1)", "holds"],
    ["invariant I: {s + x for s in S} == {1 + x, 2 + x, 300 + x}", "holds"],
    ["invariant I: (the s in {t + x for t in S}: s == x + 1) == x + 1", "holds"],
    ["step invariant I: forall s in S: y' != s + 2", "fails"],
    ["step invariant I: y' > y => ((exists s in S: s == y)' <=> y < 2)", "holds"],
    ["action A { y := 2  when not (exists s in S: s == y)  x := 9 }  invariant I: x != 9", "holds"],
    ["invariant I: size({s in S: s div (y - 3) > 0}) < 9", "division error"],
    ["invariant I: x < -1 => (forall s in S: s div (y - 3) < 9)", "division error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));

  test("also while its cache is bypassed", () =>
    expectOutcome(
      `var S: set of int = {1, 300}
      var n: int = 0
      action Count { when n < 5000  n := n + 1 }
      invariant I: size({s in S: (n + s) mod 7 == 0}) == (if n mod 7 in {1, 6} then 1 else 0)`,
      "holds",
    ));
});
