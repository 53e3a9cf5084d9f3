---- MODULE Spin ----
EXTENDS Naturals, TLC
(* --algorithm Spin {
  variable lock = 0;
  fair process (P \in 1..2) {
    take: await lock = 0; lock := self;
    give: assert lock = self; lock := 0; goto take;
  }
  fair process (Clock = 3) variable tick = FALSE; {
    beat: tick := ~tick; goto beat;
  }
} *)
Mutex == ~(pc[1] = "give" /\ pc[2] = "give")
Free == lock # 2
Served == []<>(lock = 2)
Used == []<>(lock # 0)
====
