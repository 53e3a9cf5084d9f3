---- MODULE Enabling ----
\* ENABLED for each pair of accounts.
EXTENDS Chain
Input(k) == [i \in 1..12 |-> Mix(k, i)]
Pay(a, b) == \E sum \in {100, 1000, 3000, 6000} :
               /\ a # b /\ data[a] >= sum
               /\ data' = [data EXCEPT ![a] = @ - sum, ![b] = @ + sum]
               /\ data'[b] > 2 * data'[a] /\ UNCHANGED <<n, out>>
Step == out' = 0
Inv == Cardinality({p \in (1..12) \X (1..12) : ENABLED Pay(p[1], p[2])}) < 144
Init == n = 1 /\ data = Input(1) /\ out = 0
Next == \/ n < N /\ n' = n + 1 /\ data' = Input(n + 1) /\ Step
        \/ n = N /\ UNCHANGED <<n, data, out>>
====
