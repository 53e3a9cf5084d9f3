---- MODULE bakery_waits ----
\* bench/models/bakery_waits.steps
EXTENDS Integers
CONSTANTS N, Large
VARIABLES choosing, number, ticket, j, pc
vars == <<choosing, number, ticket, j, pc>>
Proc == 1..N
All(value) == [i \in Proc |-> value]
Init == choosing = All(FALSE) /\ number = All(0) /\ ticket = All(0) /\ j = All(1) /\ pc = All("L1")
Go(i, from, to) == pc[i] = from /\ pc' = [pc EXCEPT ![i] = to]
Choose(i, value) == choosing' = [choosing EXCEPT ![i] = value] /\ UNCHANGED <<number, ticket, j>>
Point(i, value) == j' = [j EXCEPT ![i] = value] /\ UNCHANGED <<choosing, number>>
Publish(i, value) == /\ ticket' = [ticket EXCEPT ![i] = value]
                     /\ number' = [number EXCEPT ![i] = value]
                     /\ UNCHANGED <<choosing, j>>
IsFirst(i, other) == other = 0 \/ ticket[i] < other \/ (ticket[i] = other /\ i <= j[i])
P(i) == \/ Go(i, "L1", "M") /\ (\A p \in Proc : number[p] < Large) /\ Choose(i, TRUE)
        \/ /\ Go(i, "M", "M") /\ j[i] <= N /\ Point(i, j[i] + 1)
           /\ ticket' = [ticket EXCEPT ![i] = IF number[j[i]] > @ THEN number[j[i]] ELSE @]
        \/ Go(i, "M", "M2") /\ j[i] > N /\ Point(i, 1) /\ UNCHANGED ticket
        \/ Go(i, "M2", "M3") /\ Publish(i, ticket[i] + 1)
        \/ Go(i, "M3", "L2") /\ Choose(i, FALSE)
        \/ Go(i, "L2", "L3") /\ j[i] <= N /\ ~choosing[j[i]] /\ UNCHANGED <<choosing, number, ticket, j>>
        \/ Go(i, "L3", "L2") /\ IsFirst(i, number[j[i]]) /\ Point(i, j[i] + 1) /\ UNCHANGED ticket
        \/ Go(i, "L2", "cs") /\ j[i] > N /\ Point(i, 1) /\ UNCHANGED ticket
        \/ Go(i, "cs", "out") /\ UNCHANGED <<choosing, number, ticket, j>>
        \/ Go(i, "out", "L1") /\ Publish(i, 0)
Next == \E i \in Proc : P(i)
Spec == Init /\ [][Next]_vars /\ \A i \in Proc : WF_vars(P(i))
MutualExclusion == \A p, q \in Proc : p # q => ~(pc[p] = "cs" /\ pc[q] = "cs")
Served == (pc[1] = "M") ~> (pc[1] = "cs")
====
