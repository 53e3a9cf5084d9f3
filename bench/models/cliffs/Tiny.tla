---- MODULE Tiny ----
\* A small check, for comparison.
VARIABLE x
Init == x = 0
Next == UNCHANGED x
====
