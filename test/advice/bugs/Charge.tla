---- MODULE Charge ----
\* The retry charges again.
EXTENDS Naturals, Sequences
(* --algorithm Charge {
variable paid = 0;
procedure Pay() { pay: paid := paid + 1 }
process (Shop = 1) { try: call Pay(); retry: call Pay() }
} *)
Once == paid <= 1
====
