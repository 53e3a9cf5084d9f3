---- MODULE Twins ----
VARIABLES on, seen
vars == <<on, seen>>
Flip == on' = ~on /\ UNCHANGED seen
Turn == on' = ~on /\ UNCHANGED seen
Look == seen' = TRUE /\ UNCHANGED on
Spec == on = FALSE /\ seen = FALSE /\ [][Flip \/ Turn \/ Look]_vars /\ WF_vars(Turn) /\ WF_vars(Look /\ on)
Fresh == ~seen
Settles == <>[]on
Turns == []<>on
Stays == [][seen => seen']_vars
====
