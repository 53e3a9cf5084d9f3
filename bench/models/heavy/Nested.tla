---- MODULE Nested ----
\* Nested EXCEPT.
EXTENDS Chain
Input(k) == [p \in 1..6 |-> [q \in 1..6 |-> [sent |-> Mix(k, p * 6 + q), acked |-> 0]]]
Ack(t, p, q) == [t EXCEPT ![p][q].acked = t[q][p].sent, ![q][p].sent = @ + 1]
Relay(t, p, q, r) == Ack(Ack(t, p, q), q, r)
Step == out' = Cardinality({Relay(data, p, q, r)[q][r].acked : p, q, r \in 1..6})
Inv == out <= 216
Init == n = 1 /\ data = Input(1) /\ out = 0
Next == \/ n < N /\ n' = n + 1 /\ data' = Input(n + 1) /\ Step
        \/ n = N /\ UNCHANGED <<n, data, out>>
====
