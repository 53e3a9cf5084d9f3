---- MODULE dij ----
\* specs/conformance/dij.steps. A note is a tag and a set of processes.
EXTENDS Integers
CONSTANT N
VARIABLES b, c, k, note, pc
Proc == 1..N
Init == /\ b = [i \in Proc |-> TRUE]
        /\ c = [i \in Proc |-> TRUE]
        /\ k \in Proc
        /\ note = [i \in Proc |-> <<"nothing", {}>>]
        /\ pc = [i \in Proc |-> "Li0"]
Go(i, to) == pc' = [pc EXCEPT ![i] = to]
Jump(i, to) == Go(i, to) /\ UNCHANGED <<b, c, k, note>>
SetB(i, value, to) == b' = [b EXCEPT ![i] = value] /\ Go(i, to) /\ UNCHANGED <<c, k, note>>
SetC(i, to) == c' = [c EXCEPT ![i] = TRUE] /\ Go(i, to) /\ UNCHANGED <<b, k, note>>
Note(i, tag, ones, to) == note' = [note EXCEPT ![i] = <<tag, ones>>] /\ Go(i, to) /\ UNCHANGED <<b, k>>
P(i) == \/ pc[i] = "Li0" /\ SetB(i, FALSE, "Li1")
        \/ pc[i] = "Li1" /\ Jump(i, IF k # i THEN "Li2" ELSE "Li4a")
        \/ pc[i] = "Li2" /\ SetC(i, "Li3a")
        \/ pc[i] = "Li3a" /\ Note(i, "owner", {k}, "Li3b") /\ UNCHANGED c
        \/ pc[i] = "Li3b" /\ \E p \in note[i][2] : Jump(i, IF b[p] THEN "Li3c" ELSE "Li3d")
        \/ pc[i] = "Li3c" /\ k' = i /\ Go(i, "Li3d") /\ UNCHANGED <<b, c, note>>
        \/ pc[i] = "Li3d" /\ Jump(i, "Li1")
        \/ pc[i] = "Li4a" /\ c' = [c EXCEPT ![i] = FALSE] /\ Note(i, "unchecked", Proc \ {i}, "Li4b")
        \/ pc[i] = "Li4b" /\ note[i][2] = {} /\ Jump(i, "cs")
        \/ /\ pc[i] = "Li4b"
           /\ \E j \in note[i][2] : Note(i, "unchecked", note[i][2] \ {j}, IF c[j] THEN "Li4b" ELSE "Li1")
           /\ UNCHANGED c
        \/ pc[i] = "cs" /\ Jump(i, "Li5")
        \/ pc[i] = "Li5" /\ SetC(i, "Li6")
        \/ pc[i] = "Li6" /\ SetB(i, TRUE, "ncs")
        \/ pc[i] = "ncs" /\ Jump(i, "Li0")
Next == \E i \in Proc : P(i)
Spec == Init /\ [][Next]_<<b, c, k, note, pc>>
Mutex == \A i, j \in Proc : i # j => ~(pc[i] = "cs" /\ pc[j] = "cs")
====
