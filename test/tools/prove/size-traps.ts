/** A spec that is right for N = 2, 3 and 4, and wrong for N = 7. Its `twin` is right for every N. */
export interface SizeTrap {
  readonly title: string;
  readonly text: string;
  /** The declarations of a.steps. */
  readonly other?: string;
  /** A part of the text, and what replaces it. */
  readonly twin?: readonly [string, string];
  /** True if a proof for every N refuses the spec. */
  readonly isRefused?: true;
}

const ANY = "invariant I: true";
const COUNT = "var x: 0..N = 0  action Up { when x < N  x := x + 1 }";
const REFINES = 'step refines A from "a.steps"';

export const sizeTraps: readonly SizeTrap[] = [
  { title: "a literal below a bound", text: `var x: (N..) = N  action A { x := 6 }  ${ANY}`, twin: ["6", "N + 6"] },
  { title: "an initial literal", text: `var x: (N..)? = 6  ${ANY}`, twin: ["6", "N"] },
  {
    title: "a literal in a variant",
    text: `type M = No | Is(n: (N..))  var m: M = No  action A { m := Is(6) }  ${ANY}`,
    twin: ["6", "N"],
  },
  {
    title: "a range that fits another",
    text: `var x: 1..N = any  var y: 1..4 = 1  action A { y := x }  ${ANY}`,
    twin: ["4", "N"],
  },
  {
    title: "a fixed key type",
    text: `var f: 1..4 -> bool = [_: true]  action A(i in 1..N) { f[i] := false }  ${ANY}`,
    twin: ["4", "N"],
  },
  {
    title: "a derived constant",
    text: "const M = 2 * N  var x: 0..M = any  invariant I: x < 13",
    twin: ["13", "M + 1"],
  },
  {
    title: "a definition as a bound",
    text: "def top = max(N, 4)  var x: 0..top = any  invariant I: x < 5",
    twin: ["5", "N + 5"],
  },
  {
    title: "a constant that the model derives",
    text: "const M = 1  var x: 0..M = any  invariant I: x < 6  model m with M = N {}",
    twin: ["M = N", "M = 5"],
  },
  {
    title: "a constant that the model fixes",
    text: `const M = N  ${COUNT}  invariant I: x <= M  model m with M = 4 {}`,
    twin: ["4", "N + 1"],
  },
  { title: "a constant set", text: "const U = 1..N  var x: int in U  invariant I: x < 6", twin: ["6", "N + 1"] },
  { title: "a constant outside its type", text: `const K: 0..6 = N  var x: int = K  ${ANY}`, twin: ["6", "N"] },
  { title: "an error in an unused constant", text: `const K = 9 div (7 - N)  var x: int = 0  ${ANY}` },
  {
    title: "an interpreted bound",
    isRefused: true,
    text: "type P = 1..N  var x: 0..size(P) = any  invariant I: x < 6",
  },
  {
    title: "the size of a type",
    twin: ["x < 6", "x == N"],
    text: "type P = symmetric N  var x: int = size(P)  invariant I: x < 6",
  },
  {
    title: "symmetric values",
    text: "type P = symmetric N  var s: set of P = {}  var n: int = 0  action A(p in P \\ s) { s := s union {p}  n := n + 1 }  invariant I: n < 6",
    twin: ["n < 6", "n >= 0"],
  },
  {
    title: "the length of a sequence",
    isRefused: true,
    text: "var s: seq of bool max N = any  invariant I: len(s) < 6",
  },
  {
    title: "the capacity of a channel",
    text: "channel c of bool max N  action A { send true to c }  invariant I: len(c) < 6",
  },
  {
    title: "a loop",
    isRefused: true,
    text: "var x: int = 0  action A { x := 0  for i in 1..N { x := x + 1 } }  invariant I: x < 6",
  },
  {
    title: "a definition at two types",
    text: "var x: int = 6  def has(s, e) = e in s  invariant I: not has(1..3, x) and not has(1..N, x)",
    twin: ["6", "0"],
  },
  {
    title: "a join of ranges",
    text: "var b: bool = any  invariant I: forall i in (if b then 1..3 else 1..N): i < 6",
    twin: ["6", "N + 6"],
  },
  { title: "an empty sparse map", text: `var f: -300..6 -> bool? = [i in 1..N: none]  ${ANY}` },
  {
    title: "the keys of a compared function",
    text: "var f: 1..N -> bool = [_: true]  invariant I: f != [i in 1..7: true]",
  },
  {
    title: "the keys of a stored function",
    text: `type K = 1..min(N, 6)  var f: 1..N -> bool = [i in K: true]  ${ANY}`,
    twin: ["min(N, 6)", "N"],
  },
  { title: "the members of a process", text: `process P(i in 1..N) { a: assert i < 6 }  ${ANY}`, twin: ["6", "N + 1"] },
  {
    title: "an imported type",
    text: 'import "a.steps" as Q  var x: Q.T = any  invariant I: x < 6  model m with Q.K = N {}',
    other: "const K = 2  type T = 1..K",
    twin: ["6", "N + 1"],
  },
  {
    title: "an abstract range",
    text: `${COUNT}  ${REFINES}`,
    other: "var x: 0..4 = 0  action Up { x := x + 1 }",
    twin: ["x < N", "x < min(N, 4)"],
  },
  {
    title: "an abstract bound",
    text: `const M = N  var x: int = 6  ${REFINES}`,
    other: "const M = 1  var x: M..M + 9 = any",
    twin: ["6", "N"],
  },
  {
    title: "an abstract constant",
    text: `var x: int = 6  ${REFINES}`,
    other: "const N = 1  var x: int = max(N, 6)",
    twin: ["6", "max(6, N)"],
  },
  {
    title: "an abstract assumption",
    text: `var x: int = 0  ${REFINES}`,
    other: "const N = 1  assume N < 7  var x: int = 0",
  },
  {
    title: "a missing process",
    text: `process P(i in 1..6) { a: goto a }  ${REFINES}`,
    other: "const N = 1  process P(i in 1..N) { a: goto a }",
  },
];
