---- MODULE Pool ----
(* Swimmers take lanes, and swim up to three laps. *)
EXTENDS Naturals, FiniteSets, TLC
CONSTANT Swimmers
VARIABLES inside, laps
Init == inside = {} /\ laps = [s \in Swimmers |-> 0]
Enter(s) == s \notin inside /\ Cardinality(inside) < 2 /\ inside' = inside \cup {s} /\ UNCHANGED laps
Swim(s) == s \in inside /\ laps[s] < 3 /\ laps' = [laps EXCEPT ![s] = @ + 1] /\ UNCHANGED inside
Leave(s) == s \in inside /\ inside' = inside \ {s} /\ UNCHANGED laps
Next == \E s \in Swimmers: Enter(s) \/ Swim(s) \/ Leave(s)
TwoLanes == Cardinality(inside) <= 2
SomeoneIsDry == \E s \in Swimmers: laps[s] = 0
Alike == Permutations(Swimmers)
====
