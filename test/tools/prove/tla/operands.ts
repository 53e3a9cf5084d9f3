/* Formulas with an operand that a shortcut could skip. None has an error at n = 2. The lists say what TLC does at 3. */

export const rowsOf = (text: string): string[] => text.trim().split("\n");

export const DEFINITIONS = String.raw`EXTENDS Integers, Sequences, FiniteSets, TLC, FiniteSetsExt, SequencesExt, Bags, Functions
CONSTANT Nil
VARIABLES n, x
Ok(k) == Assert(k < 3, "too large")
At(k) == <<1, 2>>[k]
Bad == {At(n)}
Valid == {k \in 1..n : Ok(k)}
Image == {At(k) : k \in 1..n}
Tier(k) == CASE k > 2 -> 9 [] TRUE -> 0
Settled == At(1) = 1 \/ At(3) = 1
RECURSIVE HasEmpty(_, _), HasOne(_, _)
HasEmpty(S, d) == IF d = 0 THEN {} \in {s \in S : s = {} \/ Ok(n)} ELSE HasEmpty(S, d - 1)
HasOne(a, d) == IF d = 0 THEN 1 \in {k \in 1..2 : k = 1 \/ a > 0} ELSE HasOne(a, d - 1)
Start == n \in 2..3 /\ x = 0`;

/** Makes a body too long to be written twice. */
const LONG = `/\\ \\E ${"long".repeat(150)} \\in 1..n : n > 0`;

const STAY = "UNCHANGED <<n, x>>";

export const FAILING = rowsOf(String.raw`
0 \in {0} \cup Image
0 \in (0..1) \cup {5} \cup Bad
0 \in Nat \cup Bad
0 \notin {1} \cap Bad
0 \notin {1} \ Bad
0 \notin {} \ Bad
-1 \notin Nat \ Bad
{} \subseteq {0} \cup Image
{0} \subseteq Nat \cup Bad
~({-1, At(n)} \subseteq Nat)
0 \in UNION {{0}, Image}
1 \in UNION {{At(k)} : k \in 1..n}
1 \in Valid
1 \in (1..n) \cap {k \in Nat : Ok(k)}
1 \in {k \in Nat : Ok(k)} \cap UNION {{j} : j \in 1..n}
1 \notin {1, n} \ {k \in Nat : Ok(k)}
<<1>> \in {<<1>>, <<n>>} \cap Seq({k \in Nat : Ok(k)})
1 \in {k \in 1..3 : k > n \/ At(k) > 0}
1 \in {k \in {1, Nil} : n = 2 \/ k > 0}
1 \in {k \in 1..n : k \in {j \in Nat : Ok(j)}}
1 \in {k \in {1, n} : Ok(k)}
3 \notin {k \in 1..2 : k \div (3 - n) > 0}
1 \in {k \in UNION {{j} : j \in 1..n} : Ok(k)}
1 \in {k \in Nat \cap UNION {{j} : j \in 1..n} : Ok(k)}
{} \in UNION {{s \in SUBSET {n} : s = {} \/ Ok(n)}, {{}}}
{} \in UNION {{s \in SUBSET {k} : s = {} \/ Ok(k)} : k \in 1..n}
\A S \in {1..n} : 1 \in {k \in S : Ok(k)}
\A S \in SUBSET (1..n) : 0 \notin {k \in S : Ok(k)}
\A S \in {{{}, {n}}} : {} \in {s \in S : s = {} \/ Ok(n)}
HasOne(At(n), 1)
\A s \in {t \in SUBSET {n} : Ok(n)}, j \in {} : FALSE
~ENABLED (x' = 0 /\ (x' = 0 \/ At(n) > 0) /\ n < 0)
1 \in Image
Valid # {}
{} # Image
{s \in SUBSET {n} : s = {} \/ Ok(n)} # {}
0 \in {IF s = {} THEN 0 ELSE At(n) : s \in SUBSET {1}}
At(n) \notin {}
At(n) \notin {k + 1 : k \in 4..n}
{} \in SUBSET Image
<<>> \in Seq(Bad)
<<>> \in [4..n -> Bad]
<<>> \in [{} -> Bad]
Nil \in {Nil} \cup [a : Bad]
<<0, 0>> \notin {1} \X Bad
<<0, At(n)>> \notin {1} \X Nat
Cardinality((4..n) \X Bad) = 0
Cardinality({0 : k \in Image}) = 1
Cardinality({k \in Image : FALSE}) = 0
<<0, At(n)>> # <<1, 0>>
[a |-> 0, b |-> <<At(n)>>] # [a |-> 1, b |-> <<0>>]
[k \in 1..n |-> At(k)] # <<0>>
<<0, SUBSET Bad>>[1] = 0
[k \in Nat \cup Bad |-> 0][0] = 0
[<<>> EXCEPT ![At(n)] = 1] = <<>>
\E k \in Valid : k = 1
\A k \in Image : TRUE
\A j \in {}, k \in Bad : FALSE
\A j \in Bad, k \in {} : FALSE
\E r \in {"writer", "reader"} : r = "reader" \/ Ok(n)
~\A r \in {"writer", "reader"} : r = "writer" /\ At(n) > 0
(\A r \in {"writer", "reader"} : r = "writer" /\ Ok(n)) \/ n > 0
(\A r \in {"writer", "reader"} : r = "writer" /\ Ok(n)) => n > 0
\E r \in {"writer", "reader"} : r = "reader" \/ (Ok(n) ${LONG})
~\A r \in {"writer", "reader", Nil} : r # "reader" /\ Ok(n) ${LONG}
\E k \in {j \in Valid : j > 0} : k = 1
1 \in Range(SelectSeq(<<1, n>>, Ok))
\E j, k \in 1..2 : j < k \/ (k < j /\ Ok(n))
\E k \in {0 - j : j \in 1..2} : k = -1 \/ Ok(n)
\E k \in 1..2 : (IF k = 1 THEN 1 % (3 - n) ELSE 0) \in Int
\A s \in kSubset(At(n), {1, 2}) : TRUE
BagCardinality(<<3 - n>>) < 5
DOMAIN (<<1>> (+) <<3 - n>>) = {1}
DOMAIN (EmptyBag (-) SetToBag(Bad)) = {}
ENABLED (\E r \in {"writer", "reader"} : x' = (IF r = "reader" THEN 0 ELSE At(n)))`);

/** TLC does not reach the error. */
export const TRUE = rowsOf(String.raw`
1 \in {k \in Nat : k = 1 \/ Ok(n)}
{} \in {s \in SUBSET {n} : s = {} \/ Ok(n)}
<<1, 1>> \in {p \in (1..n) \X {1} : Ok(p[1])}
<<>> \in {s \in Seq(1..n) : s = <<>> \/ Ok(n)}
0 \in {0} \cup {k \in Nat : Ok(n)}
0 \in {0} \cup (IF n < 3 THEN Bad ELSE {})
\E k \in 1..n : Ok(k)
[k \in 1..n |-> At(k)][1] = 1
ENABLED (Settled /\ x' = 0)
{1} \in {s \in kSubset(1, 1..n) : s = {1} \/ Ok(n)}
<<>> \in {s \in SeqOf(1..n, 1) : s = <<>> \/ Ok(n)}
{} \in {s \in [a |-> SUBSET {n}].a : s = {} \/ Ok(n)}
{} \in {{}} \cap {s \in SUBSET {n} : s = {} \/ Ok(n)}
1 \in {k \in 0..(n + 100000000) : k \notin {n, x}}
ENABLED ((n > 0 \/ 1 = CHOOSE k \in 1..n : TRUE) /\ x' = 0)
1 \in {k \in 1..40 : k < n /\ \A s \in SUBSET (1..k) : 0 \notin s}
\A S \in {SUBSET {n}} : {} \in {s \in S : s = {} \/ Ok(n)}
\A S \in {SUBSET {k} : k \in 1..n} : {} \in {s \in S : s = {} \/ Ok(n)}
\A r \in {[a |-> SUBSET {n}]} : {} \in {s \in r.a : s = {} \/ Ok(n)}
HasEmpty(SUBSET {n}, 1)
~ENABLED (Settled /\ n < 0)
~ENABLED ((n > 0 \/ 1 = CHOOSE k \in 1..n : TRUE) /\ n < 0)
ENABLED ((n = 3 \/ At(n) > 0) /\ x' = 0)
ENABLED (x' = 0 /\ \E k \in 1..n : At(k) > 0)
LET unused == At(n) IN n = 3 \/ unused > 0`);

/** TLC does not reach the error, but the translation may. */
export const TRUE_IN_CHECK = rowsOf(String.raw`
{} \in {s \in Head(<<SUBSET {n}>>) : s = {} \/ Ok(n)}
{} \in {s \in DOMAIN [t \in SUBSET {n} |-> 0] : s = {} \/ Ok(n)}`);

export const FAILING_STEPS = rowsOf(String.raw`
\E k \in Image : ${STAY}
n > 0 /\ \E k \in Image : ${STAY}
\E k \in Valid : ${STAY}
\E j \in Bad, k \in {} : ${STAY}
\E j \in 4..n, k \in Bad : ${STAY}
\E k \in 1..n : At(k) > 0 /\ ${STAY}
\E k \in Bad : n < 3 /\ k > 0 /\ ${STAY}
x' = At(n) /\ n < 3 /\ n' = n
x' = x /\ (x' = 0 \/ At(n) > 0) /\ n' = n
x' = x /\ [At(n) > 0]_x /\ n' = n
x' \in Image /\ n < 3 /\ n' = n
\E f \in [1..2 -> (1..2) \cup Bad] : ${STAY}
PrintT(CHOOSE k \in 1..2 : k >= n) /\ ${STAY}
PrintT(<<CHOOSE k \in 1..2 : TRUE, CASE n = 2 -> "a" [] n < 3 -> "b">>) /\ ${STAY}
PrintT(IF n > 2 THEN ToString(At(n)) ELSE "a") /\ ${STAY}
PrintT([k \in 1..n |-> ToString(At(k))]) /\ ${STAY}
PrintT("at " \o ToString(At(n))) /\ ${STAY}`);

/** TLC has an error, which a check skips. */
export const SKIPPED_STEPS = rowsOf(String.raw`
(\E k \in 1..n : At(k) > 0) /\ ${STAY}
(n > 0 \/ At(n) > 0) /\ ${STAY}
(n > 0 \/ 2 = CHOOSE k \in 1..2 : k >= n) /\ ${STAY}
(TRUE \/ At(n) > 0) /\ ${STAY}
(IF x = 0 THEN \E k \in 1..n : At(k) > 0 ELSE TRUE) /\ ${STAY}
(CASE x = 0 -> n > 0 \/ At(n) > 0) /\ ${STAY}
[j \in 1..2 |-> \E k \in 1..n : Ok(k)][1] /\ ${STAY}
[j \in 1..2 |-> n > 0 \/ (Ok(n) /\ 1 = CHOOSE k \in {1} : TRUE)][1] /\ ${STAY}
Assert(TRUE, <<"at", At(n)>>) /\ ${STAY}`);

/** TLC has a step, with a value that the translation takes for an error. The type of a range lacks that value. */
export const OPEN_STEPS = rowsOf(String.raw`
x' = (CHOOSE k \in 2..n : TRUE) /\ n' = n
n' = n /\ x' = CASE n = 3 -> 1 [] x = 0 -> 0
n' = n /\ CASE n > 2 -> x' = 1 [] n > 1 -> x' = 0
\E f \in [1..2 -> {Tier(k) : k \in 1..n}] : ${STAY}
\E f \in [1..2 -> (0..1) \cup {1 \div (5 - 2 * n)}] : ${STAY}
\E f \in [1..2 -> UNION {{Tier(k)} : k \in 1..n}] : ${STAY}
\E f \in [1..2 -> SUBSET ((0..1) \cup {Tier(n)})] : ${STAY}
\E f \in [1..2 -> [a : {Tier(k) : k \in 1..n}]] : ${STAY}`);
