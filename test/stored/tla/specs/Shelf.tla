---- MODULE Shelf ----
EXTENDS Stock, Sequences, FiniteSets, TLC
CONSTANTS Owners, Room
VARIABLES shelf, served
vars == <<shelf, served>>

Init == shelf = <<>> /\ served = [o \in Owners |-> {}]
Put(o, size) == Len(shelf) < Room /\ shelf' = Append(shelf, Item(o, size)) /\ UNCHANGED served
Take == /\ shelf # <<>>
        /\ shelf' = Tail(shelf)
        /\ served' = [served EXCEPT ![Head(shelf).owner] = @ \cup {Head(shelf).size}]
Next == Take \/ \E o \in Owners, size \in Sizes : Put(o, size)
Spec == Init /\ [][Next]_vars /\ WF_vars(Take)

Alike == Permutations(Owners)
Fits == Len(shelf) <= Room
OneSize == \A o \in Owners : Cardinality(served[o]) < 2
Serves == <>(shelf = <<>> /\ \E o \in Owners : served[o] # {})
Moves == []<>(Len(shelf) < Room)
====
