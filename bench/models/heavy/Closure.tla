---- MODULE Closure ----
\* Transitive closure by recursion.
EXTENDS Chain
Input(k) == {<<Mix(k, i) % 12, Mix(k, i + 40) % 12>> : i \in 1..16}
Join(R, S) == {<<p[1][1], p[2][2]>> : p \in {q \in R \X S : q[1][2] = q[2][1]}}
RECURSIVE Close(_)
Close(R) == LET more == R \cup Join(R, R) IN IF more = R THEN R ELSE Close(more)
Step == out' = Cardinality(Close(data))
Inv == out <= 144
Init == n = 1 /\ data = Input(1) /\ out = 0
Next == \/ n < N /\ n' = n + 1 /\ data' = Input(n + 1) /\ Step
        \/ n = N /\ UNCHANGED <<n, data, out>>
====
