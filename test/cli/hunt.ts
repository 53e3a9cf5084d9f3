export const ROUNDS = "examples/tla/large/Rounds.tla";

export const clock = (next: string, config = "") => ({
  "A.tla": `---- MODULE A ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == ${next}
Low == x < 9
Parity == x % 2
====`,
  "A.cfg": `INIT Init NEXT Next INVARIANT Low ${config}`,
});

export const files = {
  ...clock("x' = x + 1", "VIEW Parity"),
  "small.steps": "spec S  var x: 0..2 = 0  action Up { x := (x + 1) mod 3 }  property Never: eventually x != 3",
  "wide.steps": `spec S  var x: 0..999 = 0  var y: 0..999 = 0  var z: 0..999 = 0  var n: 0..9 = 0
    action Put(v in 0..999) { when n < 9  z := y  y := x  x := v  n := n + 1 }
    invariant Short: n < 5 or x mod 7 == 0 or y mod 7 != 3 or z mod 7 != 5  done when n == 9`,
  "endless.steps": "spec S  var x: 0.. = 0  action Up { x := x + 1 }  invariant Natural: x >= 0",
  "bounded.steps": `spec S  const Top = 3  var x: 0.. = 0  action Up { x := x + 1 }  invariant Low: x < Top
    model few with Top = 9 { bounded numbers 2 }`,
};
