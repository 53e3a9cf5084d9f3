---- MODULE Start ----
\* Nothing clears the register x at the start.
EXTENDS Naturals
VARIABLES x, y
Init == y = 0
Next == y' = x /\ UNCHANGED x
Low == y = 0
====
