---- MODULE ShallowTree ----
\* A constraint that reads the level, and excludes no state.
EXTENDS btree, TLC
IsShallow == TLCGet("level") < 1000
====
