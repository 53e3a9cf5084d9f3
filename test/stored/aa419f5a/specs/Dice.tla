---- MODULE Dice ----
(* A check tries only one value of each throw. *)
EXTENDS Naturals, TLC
VARIABLE face
Init == face = 1
Next == face' = RandomElement(1..6)
OnDie == face \in 1..6
====
