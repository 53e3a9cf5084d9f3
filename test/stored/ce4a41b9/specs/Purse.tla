---- MODULE Purse ----
EXTENDS Naturals
(* --algorithm Purse {
  variables coins = 0, paid = 0;
  process (Payer \in {1, 2})
    variables seen = 0;
  { read: seen := coins;
    write: coins := seen + 1; paid := paid + 1 }
} *)
NoneLost == coins = paid
====
