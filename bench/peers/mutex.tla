---- MODULE mutex ----
\* bench/models/mutex.steps
EXTENDS Integers
CONSTANT N
VARIABLE inside
Enter(p) == inside = {} /\ inside' = {p}
Leave(p) == p \in inside /\ inside' = inside \ {p}
Next == \E p \in 1..N : Enter(p) \/ Leave(p)
Spec == inside = {} /\ [][Next]_inside /\ \A p \in 1..N : WF_inside(Leave(p))
====
