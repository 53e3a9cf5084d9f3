---- MODULE Votes ----
EXTENDS Naturals, TLC
CONSTANT Node
VARIABLES sent, term
Init == sent = {} /\ term = [n \in Node |-> 0]
Raise(n) == term[n] < 2 /\ term' = [term EXCEPT ![n] = @ + 1] /\ UNCHANGED sent
Vote(n, m) == n # m /\ term[n] > 0 /\ sent' = sent \cup {<<n, m, term[n]>>} /\ UNCHANGED term
Next == \E n \in Node : Raise(n) \/ \E m \in Node : Vote(n, m)
NoLaterVote == \A vote \in sent : vote[3] <= term[vote[1]]
Swaps == Permutations(Node)
====
