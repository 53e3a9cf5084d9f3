---- MODULE Sorting ----
\* Insertion sort by recursion, and SortSeq.
EXTENDS Chain
Input(k) == [i \in 1..40 |-> Mix(k, i)]
RECURSIVE Insert(_, _), Sort(_)
Insert(e, s) == IF s = <<>> THEN <<e>> ELSE IF e <= Head(s) THEN <<e>> \o s ELSE <<Head(s)>> \o Insert(e, Tail(s))
Sort(s) == IF s = <<>> THEN <<>> ELSE Insert(Head(s), Sort(Tail(s)))
Step == out' = IF Sort(data) = SortSeq(data, <) THEN 0 ELSE 1
Inv == out = 0
Init == n = 1 /\ data = Input(1) /\ out = 0
Next == \/ n < N /\ n' = n + 1 /\ data' = Input(n + 1) /\ Step
        \/ n = N /\ UNCHANGED <<n, data, out>>
====
