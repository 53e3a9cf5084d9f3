---- MODULE BoundedSpinlock ----
\* Bounds the threads in the queue of the lock, because the constants of qspinlock give no search of a middle size.
EXTENDS qspinlock
CONSTANT QueueLimit
ShortQueue == Cardinality({t \in THREADS : mcs_lock[t].count > 0}) <= QueueLimit
====
