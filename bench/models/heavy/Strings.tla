---- MODULE Strings ----
\* Concatenation of strings.
EXTENDS Chain
Input(k) == [i \in 1..20 |-> Mix(k, i)]
RECURSIVE Path(_)
Path(s) == IF s = <<>> THEN "" ELSE "/" \o ToString(Head(s)) \o Path(Tail(s))
Step == out' = Cardinality({Path(SubSeq(data, 1, i)) : i \in 1..20})
Inv == out <= 20
Init == n = 1 /\ data = Input(1) /\ out = 0
Next == \/ n < N /\ n' = n + 1 /\ data' = Input(n + 1) /\ Step
        \/ n = N /\ UNCHANGED <<n, data, out>>
====
