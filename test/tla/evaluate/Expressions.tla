---- MODULE Expressions ----
(* Each assumption breaks an evaluator that is too eager, or that keeps a value for too long. TLC accepts them all. *)
EXTENDS Integers, Sequences, FiniteSets, TLC

Unless(c, a, b) == IF c THEN a ELSE b
Twice(F(_), a) == F(F(a))
ASSUME Unless(TRUE, 1, Head(<<>>)) = 1
ASSUME \A i \in 1..3 : LET d == 2 * i IN \A j \in 1..2 : d + d = 4 * i
ASSUME \A i \in 1..3 : Twice(LAMBDA a : Twice(LAMBDA b : a + b + i, a), 1) = 9 + 8 * i

RECURSIVE Fib(_), Even(_), Odd(_), Fold(_, _, _), Skip(_, _), Wrap(_, _), Sum(_), Pairs(_)
Fib(n) == IF n < 2 THEN n ELSE LET a == Fib(n - 1) b == Fib(n - 2) IN a + b + a - a
Even(n) == n = 0 \/ Odd(n - 1)
Odd(n) == n # 0 /\ Even(n - 1)
Skip(s, h) == IF s = <<>> THEN 0 ELSE h + Skip(Tail(s), Head(Tail(s)))
Sum(n) == IF n = 0 THEN 0 ELSE Sum(n - 1) + n
Pairs(S) == IF S = {} THEN {{}} ELSE UNION {{T \cup {e} : T \in Pairs(S \ {e})} \cup {{e}} : e \in S}
Fold(s, a, k) == IF s = <<>> THEN a ELSE Fold(Tail(s), k * a + Head(s), k)
Wrap(n, m) == IF n = 0 THEN m ELSE Twice(LAMBDA a : Wrap(n - 1, a) + n, m)
ASSUME Fib(12) = 144
ASSUME \A n \in 0..9 : Even(n) = (n % 2 = 0)
ASSUME Skip(<<1, 2, 3>>, 1) = 6
ASSUME Sum(100) = 5050
ASSUME Pairs(1..3) = SUBSET (1..3) \ {{}}
ASSUME Fold(<<1, 2, 3>>, 0, 10) = 123
ASSUME Wrap(3, 0) = 22

Reduce(Op(_, _), s, base) ==
  LET RECURSIVE From(_)
      From(i) == IF i > Len(s) THEN base ELSE Op(s[i], From(i + 1))
  IN From(1)
ASSUME Reduce(LAMBDA row, all : Reduce(+, row, 0) * all, <<<<1, 2>>, <<3, 4>>>>, 1) = 21

fact[n \in Nat] == IF n = 0 THEN 1 ELSE n * fact[n - 1]
table[i \in 0..3] == [j \in 0..3 |-> IF j = 0 THEN i ELSE table[i][j - 1] + 10]
Power(b, e) == LET p[n \in 0..e] == IF n = 0 THEN 1 ELSE b * p[n - 1] IN p[e]
RECURSIVE Nested(_)
Nested(k) == LET g[n \in 0..2] == IF n = 0 THEN k ELSE g[n - 1] + (IF k > 0 THEN Nested(k - 1) ELSE 1) IN g[2]
ASSUME fact[10] = 3628800
ASSUME table[2][3] = 32
ASSUME \A b \in 2..4 : Power(b, 3) = b * b * b
ASSUME Nested(2) = 12
ASSUME [n \in Nat |-> 6 \div n][2] = 3
ASSUME LET RECURSIVE Again(_, _, _)
           Again(f, times, v) == IF times = 0 THEN v ELSE Again(f, times - 1, f[v])
           Plus(d) == [v \in 0..5000000 |-> v + d]
       IN \A d \in 1..2 : Again(Plus(d), 3, 1) = 1 + 3 * d /\ Again([Plus(d) EXCEPT ![1] = 7], 2, 1) = 7 + d
ASSUME [n \in 0..2 |-> 6 \div n][2] = 3
ASSUME \A k \in 1..2 : [[n \in Nat |-> n + k] EXCEPT ![1] = @ * 10][1] = 10 + 10 * k
ASSUME [a \in 1..2, <<b, c>> \in {<<3, 4>>} |-> a + b + c][2, <<3, 4>>] = 9
ASSUME [<<<<1, 2>>, 3>> EXCEPT ![1][2] = [<<@>> EXCEPT ![1] = @ + 1], ![2] = @ + 1] = <<<<1, <<3>>>>, 4>>
ASSUME DOMAIN [n \in 1..2 |-> n] = {1, 2}

ASSUME \A k \in 1..3 : <<k>> \in [{1} -> {n \in Nat : n >= k}] /\ <<k - 1>> \notin [{1} -> {n \in Nat : n >= k}]
ASSUME [i \in 1..30 |-> i] \in {f \in [1..30 -> 1..30] : f[2] = 2}
ASSUME <<1, 2>> \in UNION {[1..n -> 1..100] : n \in 0..2}
ASSUME <<1, 2>> \in {s \in UNION {[1..n -> 1..2] : n \in 0..2} : s[2] = 2}
ASSUME {1, 40} \in SUBSET (1..40) \ {{}}
ASSUME [a |-> <<1>>] \in [a : Seq(Nat \ {0})] \cup [b : Int]
ASSUME \A k \in 1..2 : {k, k + 5} \subseteq {n \in Nat : n >= k}
ASSUME \E s \in SUBSET (1..12) : Cardinality(s) = 1
ASSUME (CHOOSE s \in SUBSET (1..4) : 4 \in s \/ Cardinality(s) = 2) = {4}
ASSUME (CHOOSE <<a, b>> \in (1..3) \X (1..3) : a + b = 5) = <<2, 3>>
ASSUME 1073741823 + 1 - 1 = 1073741823 /\ -1073741824 - 1 < -1073741824 /\ 2147483647 > 1
====
