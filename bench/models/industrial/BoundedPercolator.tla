---- MODULE BoundedPercolator ----
\* Bounds the requests of TiKV's transactions, because its smallest test has no search of a middle size.
EXTENDS Test1
CONSTANT MessageLimit
FewMessages == Cardinality(req_msgs) <= MessageLimit
====
