---- MODULE Depot ----
EXTENDS Naturals, Sequences, TLC
(* --algorithm Depot {
  variables stock = [k \in 1..2 |-> 0], open \in BOOLEAN, last;
  define {
    Low == \/ stock[1] = 0

           \/ /\ stock[2] = 0 (* a comment (* in a comment *) *) /\ open
  }
  macro Add(cell, amount) { cell := cell + amount }
  macro When(condition, cell) {
    await condition /\ \/ open \* a comment
                       \/ cell > 0;
    Add(cell, 1 + 1);
  }
  procedure Log(entry) variables copy = entry; {
    write:+ if (copy > 1) { call Log(copy - 1); return } else { last := [entry |-> copy] || open := FALSE };
    done:   either { return } or { call Tidy(); goto done };
  }
  procedure Tidy() { write: if (open) { call Log(0); return } else { return } }
  fair+ process (Clerk \in 1..2) variables copy = 0; {
    start:- while (copy < 2 /\ open) {
      When(/\ copy = 0
           /\ ~Low, stock[self]);
      either { skip } or { inner: copy := copy + 1; if (Low) { goto start } };
      write: with (k \in 1..2, m = k) { if (m = copy) { call Log(k) } };
    };
  }
  process (Boss = 3) variables copy = "a\"b"; { start: print copy; assert \A i, j \in 1..2 : i = j \/ open }
} *)
====
