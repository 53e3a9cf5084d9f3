---- MODULE Post ----
EXTENDS Naturals, Bags, TLC
CONSTANT Office
VARIABLES letters, open, round, last

Init == letters = EmptyBag /\ open = {} /\ round = 0 /\ last = {}
Letter(p, q) == SetToBag({[from |-> p, to |-> q]})
Send(p, q) == letters' = letters (+) Letter(p, q) /\ UNCHANGED <<open, round>>
Lose(p, q) == letters' = letters (-) Letter(p, q) /\ UNCHANGED <<open, round>>
Turn(p) == open' = {p} \ open /\ round' = (round + 1) % 3 /\ UNCHANGED letters
Next == \E p \in Office : last' = {p} /\ (Turn(p) \/ \E q \in Office \ {p} : Send(p, q) \/ Lose(p, q))

Few == \A letter \in DOMAIN letters : letters[letter] <= 2
Seen == <<letters, <<open, <<round>>>>>>
Swaps == Permutations(Office)
====
