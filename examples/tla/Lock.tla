\* TLA+: two processes find a lock free, and both take it.
---- MODULE Lock ----
CONSTANT Procs
VARIABLES pc, taken

Init == pc = [p \in Procs |-> "test"] /\ taken = FALSE
Go(p, from, to) == pc[p] = from /\ pc' = [pc EXCEPT ![p] = to]
Test(p) == ~taken /\ Go(p, "test", "set") /\ UNCHANGED taken
Set(p) == Go(p, "set", "inside") /\ taken' = TRUE
Leave(p) == Go(p, "inside", "test") /\ taken' = FALSE
Next == \E p \in Procs : Test(p) \/ Set(p) \/ Leave(p)
Spec == Init /\ [][Next]_<<pc, taken>>

Mutex == \A p, q \in Procs : pc[p] = "inside" /\ pc[q] = "inside" => p = q
====
