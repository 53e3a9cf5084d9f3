---- MODULE Till ----
(* A till sells items. No step depends on the field `last`, and the view hides it. *)
EXTENDS Naturals
VARIABLE till
Items == 1..6
Init == till = [sold |-> {}, last |-> 0]
Sell(i) == i \notin till.sold /\ till' = [till EXCEPT !.sold = @ \cup {i}, !.last = i]
Refund(i) == i \in till.sold /\ till' = [till EXCEPT !.sold = @ \ {i}, !.last = i]
Next == \E i \in Items: Sell(i) \/ Refund(i)
OnlyItems == till.sold \subseteq Items
Sold == till.sold
====
