import { expect, test } from "vitest";
import { outcomesOf } from "./both-sides.js";
import { rowsOf } from "./operands.js";

/* The translation of each operator has the values and errors of the evaluator, in 15 states. */

const definitions = String.raw`EXTENDS Integers, Sequences, FiniteSets, TLC, FiniteSetsExt, SequencesExt, Bags, Functions
CONSTANTS N, P, Nil
VARIABLES a, b, S, T, q, f, r, o, m, num, set, seq
---- MODULE Inner ----
EXTENDS Sequences
CONSTANT c
Less(k) == k - c
====
I(d) == INSTANCE Inner WITH c <- d
Twice(Op(_), k) == Op(Op(k))
RECURSIVE Sum(_), Alternate(_), Count(_)
Sum(U) == IF U = {} THEN 1 ELSE LET e == CHOOSE e \in U : TRUE IN e + Sum(U \ {e})
Alternate(s) == IF s = <<>> THEN 1 ELSE Head(s) - Alternate(Tail(s))
Count(k) == IF k = 0 THEN <<>> ELSE Append(Count(k - 1), k)
Start == /\ a \in -1..3 /\ b \in 1..3 /\ S = 1..a /\ T = {b, 2} /\ q = [i \in 1..a |-> (i * b) % 4]
         /\ f = [i \in 1..N |-> i % b] /\ r = [u |-> a, v |-> b] /\ o = (IF a > 1 THEN Nil ELSE b)
         /\ m = {[t |-> "ask", k |-> b]} \cup (IF a > 0 THEN {[t |-> "ack"]} ELSE {})
         /\ num = 0 /\ set = {} /\ seq = <<>>`;

const VARIABLES = ["a", "b", "S", "T", "q", "f", "r", "o", "m", "num", "set", "seq"];
const formulasOf = (text: string): string[] => rowsOf(text).flatMap((row) => row.split("; "));

const NUMBERS = formulasOf(String.raw`
a + b; a - b; -a; a * b; 2 * a; a * (-2); a \div b; (-7) \div 2; (-7) % 3; a % b; a % N; (b + 1) % N; (3 * a) % N
2^b; 2^3 - 2 * 3 + 1; 2 * N - 1; o + 1; Cardinality(S \cup T); Cardinality({1, 1, 2}); Cardinality({a, b})
Cardinality(0..N); Cardinality(5..N); Cardinality(P); Cardinality(SUBSET T); Cardinality(kSubset(2, S))
Cardinality([T -> {0, 2}]); Cardinality([1..2 -> T]); Cardinality(SeqOf(T, 2)); Cardinality(S \X T)
Max(T); Min(S); SumSet(T); Sum(S); Alternate(q); FoldLeft(LAMBDA s, e : 2 * s - e, 1, q)
CHOOSE k \in T : \A j \in T : j <= k; CHOOSE k \in T : \A j \in T \ {k} : j > k; CHOOSE k \in S : k = b
CHOOSE k \in {b} : \A j \in S : j <= k; LET g[k \in 1..9] == IF k = 1 THEN a ELSE k + g[k - 1] IN g[3 * b]
IF a > 0 THEN 0 ELSE CHOOSE k \in T : \A j \in T : j < k; (b + 2 * N) % N
LET s == SelectSeq(q, LAMBDA e : e > 0) IN Cardinality({s[1] : k \in DOMAIN s})
(IF a > 0 THEN 2 * N ELSE 0) % N; (IF a > 0 THEN -N - 1 ELSE 0) % N
Len(q); Len(<<a, b>>); Head(q); q[b]; f[a]; r.v; <<a, b>>[2]; <<a, 7>>[b]; [k \in S |-> k + 1][b]
(a :> 7 @@ f)[b]; Len(SelectSeq(q, LAMBDA e : e > 1)); I(b)!Less(a); I(<<>>)!Len(q); Twice(LAMBDA k : k - b, a)
IF a < b THEN a ELSE 5; CASE a = 1 -> 4 [] a = 2 -> 5; CASE a > b -> 1 [] OTHER -> 2
BagCardinality((SetToBag(S) (+) SetToBag(T)) (-) SetToBag({2}))`);

const SETS = formulasOf(String.raw`
S \cup T; S \cap T; S \ T; a..b; (0..N) \ {0}; (0..N) \ {1}; {1, 2} \ {2}; {a} \cap Nat; {k \in S : k # b}
{j - k : j \in S, k \in T}; {j - k : <<j, k>> \in S \X T}; UNION {k..b : k \in S}; UNION {S, {7}}; DOMAIN q; DOMAIN f
Range(q); {k + 0 : k \in (0..1) \cup (3..4)}; {k + 0 : k \in {1, 3}}; {e.k : e \in {d \in m : d.t = "ask"}}`);

const SEQUENCES = formulasOf(String.raw`
Append(q, a); q \o <<a, b>>; Tail(q); SubSeq(q, 2, b); SelectSeq(q, LAMBDA e : e # 2); Count(b); f
[q EXCEPT ![b] = @ + 1]; [<<a, b>> EXCEPT ![b] = 0]`);

const ACTIONS = formulasOf(String.raw`
num' \in T; set' \subseteq T; num' = a /\ num' = b; num' \in S /\ num' \in T; num' = 1 \/ (a > 0 /\ num' = 2)
\E k \in S : k > b /\ num' = k; \E k \in S : b > 1 /\ k > b /\ num' = 1; IF a > b THEN num' = 1 ELSE num' = 2
CASE a = 1 -> num' = 1 [] a = 2 -> num' = 2 [] OTHER -> num' = 3; [num' = a]_num; <<num' = a>>_num
S' = T /\ T' = S; set' = S /\ S' = {}; S' = {} /\ set' = S'; f' = [f EXCEPT ![a] = 0]; f' \in [1..N -> {0, b % 2}]
r' = [r EXCEPT !.u = b]; o' \in {Nil, 1}; m' = m \ {[t |-> "ack"]}; Assert(a < 3, "large") /\ num' = 1`);

const claims = formulasOf(String.raw`
a < b; a <= b; a > b; a >= b; a \leq b; a \geq b; a = b; a # b; 1 < 1 \/ 1 > 1; 1 <= 1 /\ 1 >= 1
a > 0 /\ b > 1; a > 0 \/ b > 1; a > 0 => b > 1; a > 0 <=> b > 1; ~(a > 0); FALSE => a > 0; TRUE => a > 0
a \in T; a \notin T; a \in Nat; a \in Int \ T; a \in Nat \cap T; a \in S \cup {0}; a \in {k \in T : k > 1}
a \in {k - 1 : k \in T}; a \in UNION {{k} : k \in T}; S \subseteq T; {a, b} \subseteq Nat; S \in SUBSET T; S = T
{k \in S : k > b} = {}; o = Nil; o \in Nat; o \in {Nil, 1}; q \in Seq(T); q \in [1..2 -> Nat]; f \in [1..N -> 0..1]
r \in [v : T, u : S]; r \in [u : S]; <<a, b>> \in S \X {1}; <<a, b>> = <<1, 2>>; <<a, b>> = <<a, b, 1>>; q = <<b>>
r = [u |-> b, v |-> a]; [t |-> "ack"] \in m; \A e \in m : e.t = "ask"; \E e \in m : "k" \notin DOMAIN e
\A k \in S : k < b; \E k \in S : k > b; \A j \in S, k \in T : j # k; \A k \in {j \in S : j > 1} : k = b
\E k \in S : TRUE; \A k \in S : FALSE; \E p, s \in P : p # s; IsPrefix(<<b>>, q); Contains(q, 2); IsInjective(q)
f \in [1..2 -> 0..2]; f \in [0..N -> 0..2]
IsABag(q); IsFiniteSet(S); ENABLED (num' \in S /\ num' > b); ENABLED (a > 2 \/ (b > 2 /\ num' = 1))`);

/** The type of this choice has to contain the number, since the candidates come from it. */
const BOUNDED = formulasOf(String.raw`a + b; a - b; 2 * a; b \div 1; a % b; IF a > 0 THEN N ELSE 2`);

function withUnchanged(action: string): string {
  const others = VARIABLES.filter((name) => !new RegExp(`\\b${name}'`).test(action));
  return `(${action}) /\\ UNCHANGED <<${others}>>`;
}

const actions = [
  ...NUMBERS.map((value) => `num' = ${value}`),
  ...SETS.map((value) => `set' = ${value}`),
  ...SEQUENCES.map((value) => `seq' = ${value}`),
  ...BOUNDED.map((value) => `\\E g \\in [1..1 -> {1, ${value}}] : num' = g[1]`),
  ...ACTIONS,
];
const constants = "N = 3 P = {p1, p2} Nil = Nil";
const outcomes = outcomesOf({ definitions, constants, every: ["N", "P"], claims, steps: actions.map(withUnchanged) });

test.each([...claims, ...actions])("%s", (formula) => {
  const { evaluator, translation } = outcomes(claims.includes(formula) ? formula : withUnchanged(formula));
  expect(evaluator).toHaveLength(15);
  expect(evaluator.some((each) => each !== "error" && each !== "")).toBe(true);
  expect(translation).toEqual(evaluator);
});
