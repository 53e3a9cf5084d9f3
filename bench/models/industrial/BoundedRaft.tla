---- MODULE BoundedRaft ----
\* Bounds the distinct messages that were ever sent, because the constants of Raft give no search of a middle size.
EXTENDS Raft
CONSTANT MessageLimit
FewMessages == Cardinality(DOMAIN messages) <= MessageLimit
====
