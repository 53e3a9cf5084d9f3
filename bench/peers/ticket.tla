---- MODULE ticket ----
\* bench/models/ticket.steps, with the claims that TLC can check.
EXTENDS Integers
CONSTANT N
VARIABLES dispenser, serving, drawn, pc
vars == <<dispenser, serving, drawn, pc>>
Proc == 1..N
Init == dispenser = 0 /\ serving = 0 /\ drawn = [i \in Proc |-> 0] /\ pc = [i \in Proc |-> "draw"]
Go(i, from, to) == pc[i] = from /\ pc' = [pc EXCEPT ![i] = to]
P(i) == \/ /\ Go(i, "draw", "wait")
           /\ drawn' = [drawn EXCEPT ![i] = dispenser]
           /\ dispenser' = (dispenser + 1) % N
           /\ UNCHANGED serving
        \/ /\ drawn[i] = serving
           /\ Go(i, "wait", "cs")
           /\ UNCHANGED <<dispenser, serving, drawn>>
        \/ /\ Go(i, "cs", "draw")
           /\ serving' = (serving + 1) % N
           /\ drawn' = [drawn EXCEPT ![i] = 0]
           /\ UNCHANGED dispenser
Next == \E i \in Proc : P(i)
Spec == Init /\ [][Next]_vars /\ \A i \in Proc : WF_vars(P(i))
Exclusive == \A i, j \in Proc : (pc[i] = "cs" /\ pc[j] = "cs") => i = j
InTurn == [][serving' = (serving + 1) % N]_serving
Served == (pc[1] = "wait") ~> (pc[1] = "cs")
Abstract == INSTANCE mutex WITH inside <- {i \in Proc : pc[i] = "cs"}
Mutex == Abstract!Spec
====
