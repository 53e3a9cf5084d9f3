---- MODULE counters ----
\* bench/models/counters.steps
EXTENDS Integers
CONSTANT N
VARIABLE digit
Init == digit = [p \in 1..N |-> 0]
Next == \E p \in 1..N : digit' = [digit EXCEPT ![p] = (@ + 1) % 10]
Spec == Init /\ [][Next]_digit
Digits == \A p \in 1..N : digit[p] <= 9
====
