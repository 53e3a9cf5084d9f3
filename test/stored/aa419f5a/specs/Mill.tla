---- MODULE Mill ----
(* A mill counts its turns for ever. Once it jams, it grinds no more. *)
EXTENDS Naturals
VARIABLES turns, isJammed, hasFlour
vars == <<turns, isJammed, hasFlour>>
Init == turns = 0 /\ isJammed = FALSE /\ hasFlour = FALSE
Turn == ~isJammed /\ turns' = turns + 1 /\ UNCHANGED <<isJammed, hasFlour>>
Jam == turns >= 4 /\ isJammed' = TRUE /\ UNCHANGED <<turns, hasFlour>>
Grind == ~isJammed /\ hasFlour' = TRUE /\ UNCHANGED <<turns, isJammed>>
Spec == Init /\ [][Turn \/ Jam \/ Grind]_vars /\ WF_vars(Grind)
Grinds == <>hasFlour
====
