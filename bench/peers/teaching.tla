---- MODULE teaching ----
\* The inductive step of Kept in specs/teaching.steps: every type-correct state in which Kept is true is initial.
EXTENDS Integers
CONSTANT N
VARIABLES x, y, pc
Proc == 0..(N - 1)
Kept == /\ (\A i \in Proc : pc[i] = "done") => (\E i \in Proc : y[i] = 1)
        /\ \A i \in Proc : pc[i] # "write" => x[i] = 1
Init == /\ x \in [Proc -> 0..1]
        /\ pc \in [Proc -> {"write", "read", "done"}]
        /\ \A i \in Proc : pc[i] # "write" => x[i] = 1
        /\ y \in [Proc -> 0..1]
        /\ Kept = TRUE
Go(i, from, to) == pc[i] = from /\ pc' = [pc EXCEPT ![i] = to]
Write(i) == Go(i, "write", "read") /\ x' = [x EXCEPT ![i] = 1] /\ UNCHANGED y
Read(i) == Go(i, "read", "done") /\ y' = [y EXCEPT ![i] = x[(i - 1) % N]] /\ UNCHANGED x
Next == \E i \in Proc : Write(i) \/ Read(i)
Spec == Init /\ [][Next]_<<x, y, pc>>
====
