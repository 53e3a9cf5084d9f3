---- MODULE Dial ----
(* The view takes a dial that only rises for one that turns. *)
EXTENDS Naturals
VARIABLE x
Rise == x' = x + 1
Spec == x = 0 /\ [][Rise]_x /\ WF_x(Rise)
Turned == x % 4
Arrives == <>(x = 6)
====
