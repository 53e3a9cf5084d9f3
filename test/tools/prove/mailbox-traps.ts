export const HEAD = `spec S  const N = 3  assume N >= 2  type P = 1..N  done when true
  type M = Ask(p: P) | Ok(p: P, isFine: bool) | Stop\n`;

const X = "var x: P -> 0..1 = [_: 0]";
const ONCE = "var isNew: bool = true  action A { when isNew  isNew := false";

/** The spec is wrong for N = 5. If the first part of its text is replaced by the second, it is right for every N. */
type Trap = readonly [title: string, text: string, wrong: string, right: string];

export const traps: readonly Trap[] = [
  [
    "a second copy",
    "channel c of M  action A { send Stop to c  send Stop to c  receive Stop from c }  invariant I: c == []",
    "send Stop to c",
    "",
  ],
  [
    "a duplicate",
    "channel c of M, duplicating  action A(p in P) { send Ask(p) to c  receive _ from c }  invariant I: len(c) == 0",
    ", duplicating",
    "",
  ],
  [
    "a loss",
    "channel c: P of M, lossy  init { for q in P { send Stop to c[q] } }  invariant I: forall q in P: Stop in range(c[q])",
    ", lossy",
    "",
  ],
  [
    "a sorted mailbox",
    "channel c of P  init { send 2 to c  send 1 to c }  invariant I: c == [2, 1]",
    "[2, 1]",
    "[1, 2]",
  ],
  [
    "equal mailboxes",
    "channel c of P  channel d of P  action A(p in P) { send p to c  send p to d  send p to d }  invariant I: c == d",
    "send p to d",
    "",
  ],
  [
    "two sends that meet",
    "channel c: P of P  init { for q in P { send 1 to c[q]  send q to c[1] } }  invariant I: sum(1 for 1 in c[1]) == 1",
    "== 1",
    "== 2",
  ],
  [
    "the length of a broadcast",
    "channel c of M  init { for q in 2..N { send Ask(q) to c } }  invariant I: len(c) <= 3",
    "<= 3",
    ">= 1",
  ],
  [
    "a count of a value outside the type",
    "channel c of (P, 0..1)  init { send (1, 1) to c }  invariant I: sum(1 for (1, == N) in c) == 1",
    ") == 1",
    ") == 0",
  ],
  [
    "a pick in each iteration",
    `${X}  action A { pick w in 0..1 { for q in P { pick v in 0..1 { x[q] := v } } } }  invariant I: x[1] == x[2]`,
    ":= v",
    ":= w",
  ],
  [
    "an either in nested loops",
    "var m: (P, P) -> bool = [_: false]  action A { for a, b in P when a <= 2 and b == 1 { either { m[a, b] := true } or { m[a, b] := false } } }  invariant I: m[1, 1] == m[2, 1]",
    ":= false",
    ":= true",
  ],
  ["an error in a late iteration", "var y: P -> 0..4 = [_: 0]  action A { for q in P { y[q] := q } }", "0..4", "0..N"],
  ["an error before a blocked iteration", "action A { for q in P { when q != N  assert q != 4 } }", "!= N", "!= 3"],
  ["a key outside the channel", "channel c: 1..4 of M  init { for q in P { send Stop to c[q] } }", "1..4", "P"],
  [
    "an element outside a set's type",
    "var s: set of 1..4 = {}  action A { for q in P { s := s union {q} } }",
    "1..4",
    "P",
  ],
  ["a blocked iteration", `${ONCE}  for q in P { when q <= N } }  invariant I: isNew`, "<=", "<"],
  ["a loop without iterations", `${ONCE}  for q in N..4 { when false } }  invariant I: isNew`, "N..4", "P"],
  [
    "a condition around an inner loop",
    "var s: set of (P, P) = {}  action A { for a in P { if a != 2 { for b in P { s := s union {(a, b)} } } } }  invariant I: (1, 2) not in s",
    "!= 2",
    "!= 1",
  ],
  [
    "a removal",
    "var s: P -> set of P = [_: P]  action A(p in P) { for q in P { s[p] := s[p] \\ {q} } }  invariant I: forall p in P: p in s[p]",
    "q in P",
    "q in P when q != p",
  ],
  [
    "a full mailbox",
    `channel c: P of bool max 2, fifo  ${ONCE}  for q in P { send true to c[q]  send true to c[q] } }  invariant I: isNew`,
    "max 2",
    "max 1",
  ],
  [
    "a symmetric type",
    "type S = symmetric N  var up: S -> bool = [_: false]  action A(p in S) { for q in S \\ {p} { up[q] := true } }  invariant I: forall a, b in S: up[a] == up[b]",
    " \\ {p}",
    "",
  ],
  [
    "a field beside the owned one",
    "var r: P -> {n: 0..1, seen: P -> 0..1} = [_: {n: 1, seen: [_: 0]}]  action A(p in P) { for q in P { r[p].seen[q] := r[p].n } }  invariant I: r[1].seen[2] == r[2].seen[1]",
    "r[2]",
    "r[1]",
  ],
  [
    "the locals of a process",
    "process W(p in P) { var s: set of P = {}  var f: P -> bool = [_: false]  a: for q in P { s := s union {q}  f[q] := q != p } }  invariant I: forall p in P, q in W(p).s: W(p).f[q]",
    "q != p",
    "true",
  ],
  [
    "a receive of one of two copies",
    "channel c of M  init { for q in P { send Ask(q) to c }  send Ask(N) to c  for q in P { receive Ask(== q) from c } }  invariant I: c == []",
    "send Ask(N) to c",
    "",
  ],
  [
    "a duplicate in one iteration",
    "channel c of P, duplicating  init { for q in P { send q to c }  for q in P { receive == q from c } }  invariant I: 1 in range(c) => 2 in range(c)",
    ", duplicating",
    "",
  ],
  [
    "a missing reply",
    `channel c: P of M  ${ONCE}  for q in P { receive Ask(== q) from c[1] } }  init { for q in 1..N { send Ask(q) to c[1] } }  invariant I: isNew and Ask(1) not in range(c[1])`,
    "1..N",
    "2..N",
  ],
  [
    "replies that differ",
    "channel c of M  var s: set of bool = {}  init { for q in P { send Ok(q, q < 5) to c }  for q in P { receive Ok(== q, b) from c  s := s union {b} } }  invariant I: s == {true}",
    "< 5",
    "<= N",
  ],
  [
    "a maximum in each iteration",
    "var s: set of P = {}  action A { for q in P { s := s union {max({p in P: p < 6})} } }  invariant I: 5 not in s",
    "< 6",
    "< 5",
  ],
  [
    "the maximum of nothing",
    "channel c: P of P  action A { for q in P { send max({p in P: p > 5}) to c[q] } }",
    "q in P",
    "q in 6..N",
  ],
  [
    "equal messages of an inner loop",
    "channel c of M  init { for q in P { for _ in [1, 1] { send Ask(q) to c } } }  invariant I: sum(1 for Ask(1) in c) == 1",
    "== 1",
    "== 2",
  ],
  [
    "a loop that shrinks its own set",
    `${X}  var s: set of P = P  init { for q in s { s := s \\ {q + 1}  x[q] := 1 } }  invariant I: x[2] == 0`,
    "== 0",
    "== 1",
  ],
];

/** Loops whose iterations depend on each other. */
export const dependentLoops: readonly string[] = [
  "var n: int = 0  action A { for q in P { n := n + 1 } }",
  "var n: int = 0  action A { for q in P { n := q } }",
  `${X}  action A { for q in 2..N { x[q] := x[q - 1] } }`,
  `${X}  action A { for q in P { x[q] := 1 - x[1] } }`,
  `${X}  def get(p: P) = x[p]  action A { for q in P { x[q] := get(q) * get(1) } }`,
  `${X}  def Flip(p: P) { x[p] := 1 - x[p] }  action A { for q in P { Flip(q)  Flip(1) } }`,
  `${X}  action A { for q in P { if exists p in P: x[p] == 1 { x[q] := 0 } } }`,
  `${X}  action A { for q in P, v in {1 - x[1]} { x[q] := v } }`,
  `${X}  action A { for a, b in P { x[a] := 1 - x[a] } }`,
  "var m: (P, P) -> bool = any  action A { for a, b in P { m[a, b] := m[b, a] } }",
  "var m: P -> P -> bool = any  action A { for q in P { m[q][1] := true  m[2][q] := false } }",
  "var s: set of P = {}  action A { for q in P { if s == {} { s := s union {q} } } }",
  "var s: set of P = {}  action A { for q in P { s := s union {q}  s := s \\ {q - 1} } }",
  "var s: set of int = {1}  action A { for q in P { s := s union {v + 1 for v in s} } }",
  "var s: P -> set of P = any  action A { for q in P { s[1] := s[q] union {q} } }",
  "channel c of M  action A { for q in P { send Stop to c } }",
  "channel c of int  action A { for q in P { send q div 2 to c } }",
  "channel c of M  action A { for q in P { send (if q == 1 then Ask(q) else Stop) to c } }",
  "channel c of M  action A { for a, b in P { send Ask(a) to c } }",
  "channel c of M  action A { for q in P { if c == [] { send Ask(q) to c } } }",
  "channel c of M  action A { for q in P { receive _ from c } }",
  "channel c of M  action A { for q in P { receive Ask(== q) from c  receive Ask(== q) from c } }",
  "channel c of M  action A { for q in P, _ in 1..2 { receive Ask(== q) from c } }",
  "channel c of M  action A { for a, b in P { receive Ask(== b) from c } }",
  "channel c of M  action A { for a, b in P { receive Ask(== a) from c } }",
  "channel c of M  action A { for q in P { receive Ask(p) from c  when p == q or p == 1 } }",
  "channel c of M  action A { for q in P { receive Ask(p) from c  if q > 2 { when p == q } } }",
  "channel c of M  action A { for q in 2..N { receive Ask(== q - 1) from c  send Ask(q) to c } }",
  "channel c of M, fifo  action A { for q in P { receive Ask(== q) from c } }",
  `${X}  def Set(var a) { a := 1 - a }  action A { for q in P { Set(x[q])  Set(x[1]) } }`,
  "channel c of M, fifo  action A { for q in P { send Ask(q) to c } }",
  "channel c of M max 4  action A { for q in P { send Ask(q) to c } }",
];

/** Conditions that read the order of `channel c of P`. */
export const readsOfOrder: readonly string[] = [
  "c[1] == 1",
  "head(c) == 1",
  "tail(c) == []",
  "c ++ [1] == [1]",
  "[m for m in c] == [1]",
  "(fold a = 0 for m in c: m) == 1",
  "(fold a = 0 for i in domain(c): fold b = a for m in {m in {c[i]}: m == i}: 1 + b) == 1",
];
