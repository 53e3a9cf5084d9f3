---- MODULE paxos ----
\* bench/models/paxos.steps, with three acceptors and quorums of two.
EXTENDS Integers, FiniteSets
CONSTANTS Ballots, Values
VARIABLES acceptors, sent
Acceptor(a, b, l, v) == [who |-> a, ballot |-> b, last |-> l, value |-> v]
Message(k, a, b, l, v) == [kind |-> k, who |-> a, ballot |-> b, last |-> l, value |-> v]
Init == acceptors = {Acceptor(a, 0, 0, 0) : a \in 1..3} /\ sent = {}
Sent(k, b) == {m \in sent : m.kind = k /\ m.ballot = b}
Send(m) == sent' = sent \union {m}
Free(q, v) == (\A m \in q : m.last = 0) \/ (\E m \in q : m.value = v /\ \A n \in q : n.last <= m.last)
Prepare(b) == Sent("prepare", b) = {} /\ Send(Message("prepare", 0, b, 0, 0)) /\ UNCHANGED acceptors
Promise(a, m) == /\ m.kind = "prepare" /\ m.ballot > a.ballot
                 /\ acceptors' = (acceptors \ {a}) \union {[a EXCEPT !.ballot = m.ballot]}
                 /\ Send(Message("promise", a.who, m.ballot, a.last, a.value))
Ask(b, v) == /\ Sent("accept", b) = {}
             /\ (\E q \in SUBSET Sent("promise", b) : Cardinality(q) = 2 /\ Free(q, v)) = TRUE
             /\ Send(Message("accept", 0, b, 0, v))
             /\ UNCHANGED acceptors
Accept(a, m) == /\ m.kind = "accept" /\ m.ballot >= a.ballot /\ m.ballot # a.last
                /\ acceptors' = (acceptors \ {a}) \union {Acceptor(a.who, m.ballot, m.ballot, m.value)}
                /\ Send(Message("accepted", a.who, m.ballot, 0, m.value))
Next == \/ \E b \in 1..Ballots : Prepare(b) \/ \E v \in 1..Values : Ask(b, v)
        \/ \E a \in acceptors, m \in sent : Promise(a, m) \/ Accept(a, m)
Spec == Init /\ [][Next]_<<acceptors, sent>>
IsChosen(m) == m.kind = "accepted" /\ Cardinality({n \in Sent("accepted", m.ballot) : n.value = m.value}) >= 2
Agreement == Cardinality({n.value : n \in {m \in sent : IsChosen(m)}}) <= 1
====
