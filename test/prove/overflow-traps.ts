export const HEAD = `spec S  const N = 2  const K = 1103515245  type Word = 0..4294967295
  var x: Word = 4000000000  var n: int = 0  done when true\n`;

/** Each has bounded operands, and a result beyond 2^53. */
export const overflows = [
  "action A { x := (x * K + 12345) mod 4294967296 }",
  "action A { when x * x > 0 }",
  "action A { when 1 < 9007199254740000 + x }",
  "action A { let low = -9007199254740000 - x  x := low mod 2 }",
  "def times(a, b) = a * b  action A { x := times(x, K) mod 7 }",
  "def power(b, e) = if e == 0 then 1 else b * power(b, e - 1)  action A { x := power(x, 2) mod 7 }",
  "action A { x := (fold p = 1 for _ in 1..3: p * (x div 1000)) mod 7 }",
  "action A { x := sum({x * 2000000, x * 2000001}) mod 7 }",
  "action A { x := sum(x * 2000000 for _ in 1..2) mod 7 }",
  "action A(v in {x}) { x := (v div (1 + x mod 2) * K) mod 7 }",
  "action A { x := ((n - 1) mod 4294967296 * K) mod 7 }",
  "var r: {count: int, seed: Word} = {count: 0, seed: K}  action A { x := (r.seed * K) mod 7 }",
  "type M = No(i: int) | Is(w: Word)  channel c of M max 1  action A { send Is(x) to c  receive Is(w) from c  x := (w * K) mod 7 }",
  "process P(i in 1..2) { var own: Word = K  a: own := (own * K + i) mod 7 }",
  "init { x := (x * K) mod 7 }",
  "invariant I: x * K >= 0",
  "var f: bool -> Word = [_: K]  action A { x := (f[true] * K) mod 7 }",
  "var q: seq of Word max 1 = [K]  action A { when q != []  x := (q[1] * head(q)) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := (len(q) * 4503599627370496) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := (len(q) + 9007199254740990) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := (sum(len(q) for _ in 1..N) * 2251799813685248) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := (fold p = len(q) for _ in 1..60: p + p) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := sum(len(q) + 4000000000000000 for _ in 1..3) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := sum(len(q) + 4000000000000000 for _ in {n, n + 1, n + 2}) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := sum(len(q) + 3000000000000000 for a in bool, b in bool) mod 7 }",
  "var q: seq of bool = [true, true]  action A { x := (fold p = 0 for _ in 1..60: max(p * 2, len(q))) mod 7 }",
  "channel c of bool  action A { send true to c  send true to c  x := (len(c) * 4503599627370496) mod 7 }",
  "action A { x := (max(x, 1) * -(if n > 0 then 1 else K)) mod 7 }",
];
