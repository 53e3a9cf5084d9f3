---- MODULE BoundedEtcd ----
\* Bounds the network of etcd's Raft, which has no bound of its own.
EXTENDS MCetcdraft
CONSTANT MessageLimit
FewMessages == BagCardinality(messages) + BagCardinality(pendingMessages) <= MessageLimit
====
