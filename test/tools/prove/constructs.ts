/* One use of each construct that the prover encodes, on variables with few values. */

export const DECLARATIONS = `spec Constructs
const N = 3
assume N >= 2
type P = 1..N
type Small = -1..3
type Levels = P -> 0..2
type M = Ping(at: 0..1) | Pong(who: P, ok: bool) | Stop
var x: Small = 0
var y: Small = 0
var n: int = 0
var p: P = 1
var b: bool = false
var o: (0..2)? = none
var k: M = Stop
var r: {at: 0..2, ok: bool} = {at: 0, ok: false}
var s: set of P = {}
var u: set of P = {}
var t: set of int = {}
var ms: set of M = {}
var f: P -> 0..2 = [_: 0]
var g: P -> set of P = [_: {}]
var m: int -> (0..2)? = []
var q: seq of 0..2 = []
var w: seq of 0..2 max 2 = []
channel bag of M
channel box: P of P
channel line of 0..2, fifo, lossy, max 2
channel echo of 0..2, duplicating, lossy
def twice(a) = 2 * a
def power(e: int): int = if e == 0 then 1 else x * power(e - 1)
def Swap(var a, var c) { let old = a  a := c  c := old }
action Raise(i in s) { when f[i] < x  f[i] := f[i] + 1 }
process Q(i in P \\ {2}) {
  var own: 0..2 = 0
  start: if b { own := x  goto done } else { when i != p }
  loop: while own < 2 { own := own + 1  if own == y { inner: x := 0 } }
  on crash { when o != none  own := o  goto start }
}
invariant Enabled: enabled Raise(_)
invariant EnabledFor: enabled Raise(p)
invariant EnabledProcess: enabled Q(1)
`;

const lines = (text: string): string[] => text.trim().split(/\s*\n\s*/);

export const CONDITIONS = lines(`
  x < y
  x <= y
  x > o
  (x, p) >= (y, 2)
  (o, 0) < (1, x)
  {at: o} < {at: 1}
  k < Pong(2, b)
  r <= {at: 1, ok: b}
  w < [1, x]
  q <= w
  s < u
  f < [i in P: 1]
  o == x
  o != none
  k == Pong(p, b) or k == Ping(1)
  r == {at: x, ok: b}
  q == w
  w == [1, 2] or w == [x]
  s == u
  f == f with {[p]: 1}
  m == m with {[x]: o}
  m == []
  b and 2 div x > 1
  b or q[1] == 1
  b => o > 0
  b <=> x > 0
  if b then f[x] > 0 else y > 0
  x in s
  o in t
  x not in y..2
  x in P
  x in {i in P: f[i] > 0}
  k in ms
  s subset of u
  t subset of 0..y
  t subset of P
  s in powerset(u)
  size(s) == 2
  size(t) <= 1
  2 * size(t) + 1 > 3
  2 * size(s union u) > N
  size(ms) >= 2
  size({i for Pong(i, true) in ms}) > x
  forall i in s: f[i] > 0
  exists i in P: f[i] == x
  forall i, j in s: i < j => f[i] <= f[j]
  forall i in s: exists j in g[i]: j > i
  exists i in t: 2 div (2 - i) > 0
  forall i in t: m[i] > 0
  exists i in {x, 2, y}: q[i] == 1
  forall i in x..y: i in t
  exists Pong(== p, ok) in ms: ok
  exists a in powerset(P): 2 * size(a) > N and forall i in a: f[i] > 0
  forall i in domain(q): q[i] <= i
  exists e in q: e == x
  match k { Ping(0): b, Pong(i, ok): ok or i == p, _: x > 0 }
  Q(p) at {start, inner}
  Q(1).own == x
  bag == []
  box[1] == box[p]
  Stop in range(bag)
  forall e in box[p]: e > 1
  len(box[p]) >= 2
  sum(1 for Pong(_, _) in bag) <= 1
`);

const NUMBERS = lines(`
  x * y - twice(-x) + power(2)
  (x - 2) div y
  (x - 2) mod y
  (x & 0b101) + 10 * (6 | y)
  ((n + 9) ^ 0b110) + 100 * ((x + 5) & ~3) + 1000 * (13 & ~y)
  (x << 3) + (y >> 1)
  (x - 2) div 2 + 10 * ((y - 3) mod 3)
  10 * min(x, y) + max(x, p)
  min(s)
  max(t)
  max(x..y)
  min({x, y, 2})
  max(f[i] for i in s)
  size(s)
  size({x, y, 1})
  size(x..y)
  size({i in P: i != p and f[i] > x})
  size(range(w))
  sum({x, y, 1})
  sum(f[i] for i in s)
  sum(if i == p then x else f[i] - 1 for i in P)
  sum(w)
  sum(1 for Stop in bag)
  len(echo)
  the i in s: f[i] > 0
  the i in {x, y}: i > 0
  fold a = 1 for i in {y, x, 1}: 2 * a + i
  fold a = 1 for e in w: 3 * a + e
  head(q) + 3 * last(q) + 9 * len(q)
  q[x]
  m[x]
  f[o]
  let (a, c) = (x, y): a - c
  let Ping(a) = k: a
`);

export const STATEMENTS = [
  ...CONDITIONS.map((condition) => `b := ${condition}`),
  ...NUMBERS.map((number) => `n := ${number}`),
  ...lines(String.raw`
    p := x + 1
    o := if b then none else x
    k := if b then Ping(x) else Pong(y, true)
    r := r with {at: x}
    r.at := y
    s := s union {x}
    s := s intersect u
    s := s \ u
    s := if b then u else x..y
    s := union(g[i] for i in u)
    t := {i + x for i in s}
    t := {i in t: 2 div i > 1}
    t := domain(m)
    t := range(m) union range(f)
    t := domain(q)
    ms := ms \ {k} union {Pong(p, b)}
    f[x] := y
    f := [i in P: if i in s then x else f[i]]
    f := [i in s: 0]
    f := if b then f else [p: 1, _: 2]
    g[p] := g[1] union {x}
    m[x] := o
    m := [i in s: f[i]]
    m := [x: 1, y: 2]
    q := append(q, x)
    q := tail(q)
    q := w ++ q
    q := q[x..y]
    q[x] := y
    q := if b then w else [2 - e for e in q]
    q := [f[i] for i in x..p]
    w := q
    w := [e for e in w when e != x]
    Swap(f[p], x)
    when x > 0  assert y > 0  x := y
    assert x > 0  when y > 0
    x := y  y := x + 1
    if x > 1 { y := 0 } else if b { when y > 0  x := 2 div y } else { b := true }
    match k { Ping(a): { x := a }, Pong(i, true): { p := i }, _: { when b } }
    either { x := 1 } or { when b  y := 1 } or { assert x != y }
    pick i in s when f[i] > 0 { p := i }
    pick i in x..y, j in {i, 9} { n := i + j }
    pick Pong(i, ok) in ms { p := i  b := ok }
    pick a in powerset(s) { u := a }
    for i in {x, 2, y} { n := 2 * n + i }
    for e in w { when e != x  n := 2 * n + e }
    for i in s { f[i] := f[i] + 1 }
    for i in P when i != p { when f[i] != x  assert f[i] != y }
    for i in s { if f[i] > 0 { u := u union {i} } }
    for i in s { u := u \ {i} }
    for i in s { either { f[i] := 0 } or { g[i] := {i} } }
    for i in s { send p to box[i] }
    for i in s { if f[i] > 0 { send Pong(i, b) to bag } }
    for i in s { receive == i from box[p] }
    send k to bag
    send x to box[y]
    send x to line
    receive Pong(i, == b) from bag  p := i
    receive e from box[x]  p := e
    receive == x from line
    receive e from echo  x := e
  `),
];

/** For every N, each has a function among its choices. */
export const CHOICES = lines(String.raw`
  for i in s { pick v in 0..2 when v >= f[i] { f[i] := v } }
  for i in s { pick v in x..y { f[i] := v } }
  for i in s { pick j in g[i] { f[i] := f[i] div j } }
  for i in s { either { when f[i] > 0  f[i] := 1 } or { assert i != p } }  f[p] := f[1] + 1
  if b { for i in s { pick v in 0..1 { f[i] := v } } }  x := f[p] + y
  for i in s { pick v in 0..1 { f[i] := v } }  for i in u { either { f[i] := f[i] + 1 } or { skip } }
  for i in s { pick j in u { g[i] := {j} } }
  for i in s { pick v in bool { for j in u { either { when v  g[i] := g[i] union {j} } or { skip } } } }
  for i in s { either { u := u union {i} } or { skip } }
  for i in s { either { u := u \ {i} } or { when f[i] > 0 } }
  pick a in powerset(s) when 2 * size(a) > N { u := a }
  pick a in powerset(P) when size(a) >= x and (forall i in a: f[i] > 0) { u := u union a }
  for i in s { pick ok in {b, true} { ms := ms union {Pong(i, ok)} } }
  for i in s { pick ok in bool { send Pong(i, ok) to bag } }
  for i in s { pick e in {Pong(i, b), Pong(i, true)} { when e in ms } }  b := true
  for i in s { receive Pong(== i, _) from bag }
  for i in P { either { send p to box[i] } or { skip } }
  pick a in powerset(P) when 2 * size(a) > N { for i in a { send p to box[i] } }
  receive e from box[p]  for i in s { pick j in {e, 1} { send j to box[i] } }
  for i in s { pick j in P { send j to box[i] } }  receive e from box[p]
  for i in s { receive e from box[i]  g[i] := {e} }
  pick h in Levels when forall i in P: h[i] <= f[i] { f := h }
`);

/** For every N, `enabled` or `taken` is refused for these. */
export const DEPENDENT_CHOICES = lines(`
  for i in s { pick j in g[i] { u := u union {j} } }
  for i in s { pick v in 0..2 { f[i] := v } }  when forall i, j in s: i < j => f[i] != f[j]
  pick a in powerset(s) when size(a) == p { u := a }
`);
