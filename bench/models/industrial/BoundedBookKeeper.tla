---- MODULE BoundedBookKeeper ----
\* Bounds the distinct messages that were ever sent, because the constants of the protocol give no search of a middle size.
EXTENDS BookKeeperProtocol
CONSTANT MessageLimit
FewMessages == Cardinality(DOMAIN messages) <= MessageLimit
====
