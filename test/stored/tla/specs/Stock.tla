---- MODULE Stock ----
EXTENDS Naturals
Sizes == {"small", "large"}
Item(owner, size) == [owner |-> owner, size |-> size]
====
