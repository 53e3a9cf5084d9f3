---- MODULE Lift ----
(* A lift takes calls. No step reads `trips`, and the button reads `pressed`. *)
EXTENDS Naturals
CONSTANT Top
VARIABLES floor, calls, trips, pressed
Init == floor = 1 /\ calls = {} /\ trips = 0 /\ pressed = 0
Call(f) == f \notin calls /\ calls' = calls \cup {f} /\ UNCHANGED <<floor, trips, pressed>>
Move(f) == f \in {floor - 1, floor + 1} /\ floor' = f /\ calls' = calls \ {f} /\ trips' = (trips + 1) % 3 /\ UNCHANGED pressed
Press == pressed < 2 /\ pressed' = pressed + 1 /\ UNCHANGED <<floor, calls, trips>>
Next == Press \/ \E f \in 1..Top: Call(f) \/ Move(f)
InShaft == floor \in 1..Top
SomeoneRests == calls # 1..Top
WithoutTrips == <<floor, calls, pressed>>
WithoutPressed == <<floor, calls>>
====
