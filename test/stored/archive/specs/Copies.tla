------------------------------- MODULE Copies -------------------------------
(* A sender numbers its messages from 1 to N. The network may skip any, and *)
(* may copy the latest one or lose a copy of it. The view hides a counter.  *)
(* Each bag with up to K copies of each message is in exactly one view, so  *)
(* there are (K + 1)^N states.                                              *)
EXTENDS Naturals, TLC
CONSTANTS N, K
VARIABLES bag, last, faults

Message(n) == [type |-> "data", number |-> n]

Init == bag = <<>> /\ last = 0 /\ faults = 0

Send(n) == n > last /\ bag' = bag @@ (Message(n) :> 1) /\ last' = n /\ UNCHANGED faults

Fault(count) ==
  /\ count \in 1..K
  /\ bag' = [bag EXCEPT ![Message(last)] = count]
  /\ faults' = faults + 1
  /\ UNCHANGED last

Next == \/ \E n \in 1..N : Send(n)
        \/ last > 0 /\ (Fault(bag[Message(last)] + 1) \/ Fault(bag[Message(last)] - 1))

Seen == <<bag, last>>

LastArrived == last > 0 => Message(last) \in DOMAIN bag
=============================================================================
