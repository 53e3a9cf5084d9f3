/*
 * Calls of a costly operator whose argument has to stay lazy. Each row has the body of `Op(a, k)`, the argument `a`,
 * and the outcomes for `k = x` in 0..2. `N(x)` computes `x`. Warnings and a broken symmetry follow the outcomes.
 */

function rows(text: string): [body: string, argument: string, outcomes: string][] {
  return text
    .trim()
    .split(/\n {4}(?! )/)
    .map((row) => row.split(/\s+;\s+/) as [string, string, string]);
}

export const LAZY_ARGUMENTS = {
  fails: rows(String.raw`
    k ; 6 \div N(x) ; 0, 1, 2
    a ; 6 \div N(x) ; division at 6 \div N(x), 6, 3
    IF k > 0 /\ a > 3 THEN 1 ELSE 0 ; 6 \div N(x) ; 0, 1, 0
    <<1, 2>>[k] + a ; 6 \div N(x) ; key at <<1, 2>>[k], 7, 5
    CASE k > 0 -> a ; 6 \div N(x) ; match at CASE k > 0 -> a, 6, 3
    Cardinality({a : j \in 1..k}) ; 6 \div N(x) ; 0, 1, 1
    <<1, 2>>[k] + a ; 2 ^ (70 - 34 * N(x)) % 5 ; key at <<1, 2>>[k], overflow at 2 ^ (70 - 34 * N(x)), 6
    IF Assert(k > 0, "body") = a THEN 1 ELSE 0 ; Assert(N(x) > 1, "a") ;
      assert at Assert(k > 0, "body"), assert at Assert(N(x) > 1, "a"), 1
    IF a THEN 1 ELSE 0 ; <<"s", 1, 2>>[N(x) + 1] = 1 ; type at <<"s", 1, 2>>[N(x) + 1] = 1, 1, 0
    a[1] ; <<N(x), 6 \div x>> ; division at 6 \div x, 1, 2`),
  "makes the body fail": rows(String.raw`
    Has(a, "s") ; {j \in 0..2 : j > x + 5} ; type at e \in S, type at e \in S, type at e \in S
    Has(a, "s") ; (0..x) \ {0, 1, 2} ; type at e \in S, type at e \in S, type at e \in S
    6 \div a ; N(x) ; division at 6 \div a, 6, 3
    a[k] ; [j \in 1..2 |-> j + N(x)] ; key at a[k], 2, 4
    a.b ; IF N(x) = 0 THEN [c |-> 1] ELSE [b |-> x] ; key at a.b, 1, 2
    IF a THEN 1 ELSE 0 ; IF N(x) = 0 THEN 7 ELSE TRUE ; type at a, 1, 1
    Cardinality({j \in a : j > 0}) ; IF N(x) = 0 THEN 7 ELSE {x} ; type at {j \in a : j > 0}, 1, 1`),
  warns: rows(String.raw`
    k ; Changed(N(x)) ; 0, 1, 2
    Len(a) ; Changed(N(x)) ; 2, 2, 2, warning at key
    IF k = 0 THEN 0 ELSE Len(a) ; Changed(N(x)) ; 0, 2, 2
    (6 \div k) + Len(a) ; Changed(N(x)) ; division at 6 \div k, 8, 5
    CASE k > 0 -> Len(a) ; Changed(N(x)) ; match at CASE k > 0 -> Len(a), 2, 2
    Len(a[1]) ; [j \in 0..1 |-> Changed(j * (1 + (N(x) % 2)))] ; 2, 2, 2
    Len([<<1>> EXCEPT ![2] = a]) ; Changed(N(x)) ; 1, 1, 1, warning at 2
    Len(SelectSeq(<<>>, LAMBDA j : j = a)) ; Changed(N(x)) ; 0, 0, 0
    Len(Changed(7 + k)) + Len(a) ; Changed(N(x)) ; 4, 4, 4, warning at key
    Cardinality(a) ; {j \in 0..2 : j > x /\ [<<1, 2>> EXCEPT ![j] = 0] # <<>>} ; 2, 1, 0
    Len(a[1]) ; [j \in 0..1 |-> [<<x>> EXCEPT ![j] = 0]] ; 1, 1, 1
    Len(a[0]) ; [j \in 0..1 |-> [<<x>> EXCEPT ![j] = 0]] ; 1, 1, 1, warning at j
    Len(a[0]) ; [j \in 0..1 |-> [<<7>> EXCEPT ![1 + j * x] = 0]] ; 1, 1, 1
    LET b == a IN k ; Changed(N(x)) ; 0, 1, 2
    IF a THEN 1 ELSE 0 ; ENABLED <<x' = N(x) + 1>>_<<x, y>> ; 1, 1, 1, warning at x' = N(x) + 1
    IF k < 3 \/ a THEN 1 ELSE 0 ; ENABLED <<x' = N(x) + 1>>_<<x, y>> ; 1, 1, 1`),
  "is infinite or huge": rows(String.raw`
    Has(a, 1) ; Nat \ {N(x)} ; 1, 0, 1
    Has(a, 1) ; {j \in Nat : j > N(x)} ; 1, 0, 0
    Has(a, 1) ; IF N(x) = 0 THEN {} ELSE Nat ; 0, 1, 1
    Has(a, <<1>>) ; Seq({N(x)}) ; 0, 1, 0
    Has(a, {1}) ; SUBSET (N(x)..16) ; 1, 1, 0
    Has(a, {1}) ; Either(N(x) = 0, {}, SUBSET (x..16)) ; 0, 1, 0
    Has(a.s, {1}) ; [s |-> SUBSET (N(x)..40)] ;
      limit at SUBSET (N(x)..40), limit at SUBSET (N(x)..40), limit at SUBSET (N(x)..40)
    Len(ToString(a)) ; 0..(1 + N(x)) ; 4, 4, 4
    Len(ToString(a)) ; IF x < 3 THEN 0..(1 + N(x)) ELSE {} ; 4, 4, 4
    Len(ToString(DOMAIN a)) ; [j \in 0..1 |-> x] ; 6, 6, 6
    Has(a, 1) ; N(x)..100000 ; 1, 1, 0
    Has(a, <<1, 1>>) ; [1..2 -> N(x)..300] ; 1, 1, 0
    IF k < 3 THEN 0 ELSE Has(a, <<>>) ; [Nat -> {N(x)}] ; 0, 0, 0
    a[1] ; [j \in Nat |-> j + N(x)] ; 1, 2, 3
    a.f[1] ; [f |-> [j \in Nat |-> j + N(x)]] ; 1, 2, 3
    a[1][1] ; <<[j \in Nat |-> j + x], N(x - x)>> ; 1, 2, 3
    a[1] ; Either(N(x) = 0, <<7>>, [j \in Nat |-> j + x]) ; 7, 2, 3
    a[1][1] ; [h \in 1..2 |-> [j \in Nat |-> h + j + x]] ; 2, 3, 4
    a[1] ; [j \in 1..100000 |-> j + N(x)] ; 1, 2, 3`),
  "has a point that fails": rows(String.raw`
    a[3] ; Quotients(N(x)) ; 2, 3, 6
    a[1] ; Quotients(N(x)) ; 6, division at 6 \div (j - n), -6
    Cardinality(DOMAIN a) ; Quotients(N(x)) ; 3, 3, 3
    a[3] ; IF N(x) = 0 THEN <<1, 2, 3>> ELSE Quotients(x) ;
      3, division at 6 \div (j - n), division at 6 \div (j - n)
    a.f[3] ; [f |-> Quotients(N(x))] ; 2, division at 6 \div (j - n), division at 6 \div (j - n)
    a[1][3] ; <<Quotients(N(x))>> ; 2, division at 6 \div (j - n), division at 6 \div (j - n)
    Has(a, 3) ; {j \in 1..3 : 6 \div (j - N(x)) > 2} ;
      0, division at 6 \div (j - N(x)), division at 6 \div (j - N(x))`),
  "is endless or costly": rows(String.raw`
    k ; Endless(N(x)) ; 0, 1, 2
    IF k < 3 THEN k ELSE a ; Endless(N(x)) ; 0, 1, 2
    IF k < 3 THEN k ELSE a ; Costly(x) ; 0, 1, 2
    Either(k < 3, k, a) ; Costly(x) ; 0, 1, 2
    IF k > 2 => a > 0 THEN 1 ELSE 0 ; Costly(x) ; 1, 1, 1
    Cardinality({j \in 3..k : j = a}) ; Costly(x) ; 0, 0, 0
    Cardinality(DOMAIN [j \in 3..k |-> a]) ; Costly(x) ; 0, 0, 0
    a[1] ; [j \in 1..2 |-> IF j = 1 THEN x ELSE Costly(x)] ; 0, 1, 2
    a[1] ; [j \in 1..2 |-> IF j = 1 THEN x ELSE Endless(x)] ; 0, 1, 2`),
  "breaks symmetry": rows(String.raw`
    k ; CHOOSE p \in P : N(x) >= 0 ; 0, 1, 2
    Has(P, a) ; CHOOSE p \in P : N(x) >= 0 ; 1, 1, 1, asymmetric
    IF k < 3 THEN 0 ELSE Has(P, a) ; CHOOSE p \in P : N(x) >= 0 ; 0, 0, 0
    a[1] ; [j \in 1..2 |-> IF j = 1 THEN x ELSE CHOOSE p \in P : x >= 0] ; 0, 1, 2
    a[1] ; [j \in 1..2 |-> IF j = 1 \/ x = 0 THEN x ELSE CHOOSE p \in P : x >= 0] ; 0, 1, 2
    Has(P, CHOOSE p \in a : TRUE) ; {p \in P : N(x) >= 0} ; 1, 1, 1, asymmetric`),
  "is primed": rows(String.raw`
    a' - a ; N(x) ; 1, 1, 1
    a'[1] ; [j \in 1..2 |-> j + N(x)] ; 2, 3, 4
    a ; N(x') ; 1, 2, 3
    IF k < 3 THEN 0 ELSE a ; N(y') ; 0, 0, 0
    IF UNCHANGED a THEN 1 ELSE 0 ; N(x) \div 2 ; 1, 0, 1
    IF ENABLED a THEN 1 ELSE 0 ; \E j \in 1..N(x) : x' = j + 7 ; 0, 1, 1
    IF ENABLED (a > 0 /\ k' = 7 /\ a' = 4) THEN 1 ELSE 0 ; N(x) ; 0, 1, 1`),
};
