---- MODULE Dice ----
(* A step draws one of several values, so a search sees only a sample. *)
EXTENDS Naturals, TLC
VARIABLES throws, eyes
Init == throws = 0 /\ eyes = 1
Next == throws < 2 /\ throws' = throws + 1 /\ eyes' = RandomElement(1..6)
OnTheDie == eyes \in 1..6
====
