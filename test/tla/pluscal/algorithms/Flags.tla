---- MODULE Flags ----
EXTENDS Naturals
(* --algorithm Flags {
  variable flag = [i \in 1..2 |-> FALSE];
  process (P \in 1..2) {
    look: if (flag[3 - self]) goto look;
          else skip;
    raise: flag[self] := TRUE;
    cs: skip;
    lower: flag[self] := FALSE;
           goto look;
  }
} *)
\* BEGIN TRANSLATION
VARIABLES pc, flag
vars == << pc, flag >>
ProcSet == (1..2)
Init == /\ flag = [i \in 1..2 |-> FALSE]
        /\ pc = [self \in ProcSet |-> "look"]
look(self) == /\ pc[self] = "look"
              /\ IF flag[3 - self]
                    THEN /\ pc' = [pc EXCEPT ![self] = "look"]
                    ELSE /\ TRUE
                         /\ pc' = [pc EXCEPT ![self] = "raise"]
              /\ flag' = flag
raise(self) == /\ pc[self] = "raise"
               /\ flag' = [flag EXCEPT ![self] = TRUE]
               /\ pc' = [pc EXCEPT ![self] = "cs"]
cs(self) == /\ pc[self] = "cs"
            /\ TRUE
            /\ pc' = [pc EXCEPT ![self] = "lower"]
            /\ flag' = flag
lower(self) == /\ pc[self] = "lower"
               /\ flag' = [flag EXCEPT ![self] = FALSE]
               /\ pc' = [pc EXCEPT ![self] = "look"]
P(self) == look(self) \/ raise(self) \/ cs(self) \/ lower(self)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars
Next == (\E self \in 1..2: P(self)) \/ Terminating
Spec == Init /\ [][Next]_vars
Termination == <>(\A self \in ProcSet: pc[self] = "Done")
\* END TRANSLATION

\* At most one process is in its critical section.
Mutex == \A i, j \in 1..2 : i # j => ~(pc[i] = "cs" /\ pc[j] = "cs")
====
