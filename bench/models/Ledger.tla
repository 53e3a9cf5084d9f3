---- MODULE Ledger ----
\* The same as ledger.steps.
EXTENDS Naturals, FiniteSets
VARIABLES balance, pending, sent
Account == 1..4

Init == balance = [a \in Account |-> 1000] /\ pending = {} /\ sent = 0

Send(payer, payee, amount) ==
  /\ payer # payee /\ balance[payer] >= amount /\ Cardinality(pending) < 4
  /\ sent' = sent + 1
  /\ balance' = [balance EXCEPT ![payer] = @ - amount]
  /\ pending' = pending \cup {[id |-> sent + 1, payee |-> payee, amount |-> amount]}

Deliver(t) ==
  /\ balance' = [balance EXCEPT ![t.payee] = @ + t.amount]
  /\ pending' = pending \ {t}
  /\ UNCHANGED sent

Next ==
  \/ \E payer, payee \in Account, amount \in 1..20 : Send(payer, payee, amount)
  \/ \E t \in pending : Deliver(t)
====
