---- MODULE Once ----
EXTENDS Naturals
(* --algorithm Once {
  variable count = 0;
  fair process (P \in 1..2) {
    add: count := count + 1;
  }
} *)
Both == <>(count = 2)
Each == \A n \in 2..3 : <>(count = n)
====
