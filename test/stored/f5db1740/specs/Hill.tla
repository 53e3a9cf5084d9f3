---- MODULE Hill ----
(* A walker climbs a hill, and can slip on its last step. *)
EXTENDS Naturals
VARIABLES height, hasHat
vars == <<height, hasHat>>
Climb == height < 6 /\ height' = height + 1 /\ UNCHANGED hasHat
Slip == height = 5 /\ height' = 3 /\ UNCHANGED hasHat
Doff == hasHat' = ~hasHat /\ UNCHANGED height
Spec == height = 0 /\ hasHat = TRUE /\ [][Climb \/ Slip \/ Doff]_vars /\ WF_vars(Climb)
Halfway == <>[](height >= 3)
Arrives == <>(height = 6)
====
