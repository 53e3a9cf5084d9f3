---- MODULE Till ----
EXTENDS Naturals, Sequences, TLC
CONSTANT Least
(* --fair algorithm Till
variables total = 0, paid = {};
macro sign() begin paid := paid \cup {self} end macro;
procedure pay()
variable seen = 0;
begin
  load: seen := total;
  store: total := seen + 1;
         sign();
         return;
end procedure;
process Clerk \in {"ann", "bob"} begin
  start: call pay();
end process;
process Auditor = "eve" begin
  start: await paid = {"ann", "bob"};
         assert total >= Least;
  close: while total > 0 do
           await total = 2;
           either total := 0 or skip end either;
         end while;
         paid := {};
end process;
end algorithm *)
\* BEGIN TRANSLATION
VARIABLES pc, total, paid, stack, seen
vars == << pc, total, paid, stack, seen >>
ProcSet == ({"ann", "bob"}) \cup {"eve"}
Init == /\ total = 0
        /\ paid = {}
        /\ seen = [self \in ProcSet |-> 0]
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> CASE self \in {"ann", "bob"} -> "start_" [] self = "eve" -> "start"]
load(self) == /\ pc[self] = "load"
              /\ seen' = [seen EXCEPT ![self] = total]
              /\ pc' = [pc EXCEPT ![self] = "store"]
              /\ UNCHANGED << total, paid, stack >>
store(self) == /\ pc[self] = "store"
               /\ total' = seen[self] + 1
               /\ paid' = (paid \cup {self})
               /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
               /\ seen' = [seen EXCEPT ![self] = Head(stack[self]).seen]
               /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
pay(self) == load(self) \/ store(self)
start_(self) == /\ pc[self] = "start_"
                /\ stack' = [stack EXCEPT ![self] = << [procedure |-> "pay", pc |-> "Done", seen |-> seen[self]] >>
                                                    \o stack[self]]
                /\ seen' = [seen EXCEPT ![self] = 0]
                /\ pc' = [pc EXCEPT ![self] = "load"]
                /\ UNCHANGED << total, paid >>
Clerk(self) == start_(self)
start == /\ pc["eve"] = "start"
         /\ paid = {"ann", "bob"}
         /\ Assert(total >= Least, "Failure of assertion at line 20, column 10.")
         /\ pc' = [pc EXCEPT !["eve"] = "close"]
         /\ UNCHANGED << total, paid, stack, seen >>
close == /\ pc["eve"] = "close"
         /\ IF total > 0
               THEN /\ total = 2
                    /\ \/ /\ total' = 0
                       \/ /\ TRUE
                          /\ total' = total
                    /\ pc' = [pc EXCEPT !["eve"] = "close"]
                    /\ paid' = paid
               ELSE /\ paid' = {}
                    /\ pc' = [pc EXCEPT !["eve"] = "Done"]
                    /\ total' = total
         /\ UNCHANGED << stack, seen >>
Auditor == start \/ close
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars
Next == Auditor \/ (\E self \in ProcSet: pay(self)) \/ (\E self \in {"ann", "bob"}: Clerk(self)) \/ Terminating
Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)
Termination == <>(\A self \in ProcSet: pc[self] = "Done")
\* END TRANSLATION
====
