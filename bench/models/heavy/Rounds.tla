---- MODULE Rounds ----
\* A set of successors, through helpers that return functions.
EXTENDS Chain
Node == 1..3
Input(k) == [p \in Node |-> [bid |-> Mix(k, p), age |-> Mix(k, p + 9) % 7]]
Links == [Node -> (SUBSET Node) \ {{}}]
Lost == [bid |-> -1, age |-> -1]
Inboxes(s, link) == [p \in Node |-> [q \in Node |-> IF q \in link[p] THEN s[q] ELSE Lost]]
Arrived(box) == [q \in {r \in DOMAIN box : box[r] # Lost} |-> box[q]]
Column(f, field) == [q \in DOMAIN f |-> f[q][field]]
Top(f) == f[CHOOSE q \in DOMAIN f : \A r \in DOMAIN f : f[r] <= f[q]]
Update(box) == Top(Column(Arrived(box), "bid")) + Top(Column(Arrived(box), "age"))
After(s) == {LET boxes == Inboxes(s, link) IN [p \in Node |-> Update(boxes[p])] : link \in Links}
Step == out' \in {IF Cardinality(After(data)) > 0 THEN 0 ELSE 1}
Inv == out = 0
Init == n = 1 /\ data = Input(1) /\ out = 0
Next == \/ n < N /\ n' = n + 1 /\ data' = Input(n + 1) /\ Step
        \/ n = N /\ UNCHANGED <<n, data, out>>
====
