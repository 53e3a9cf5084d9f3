import { CYCLE, INV, LIVE, row, type VerdictCase } from "./cases.js";

const r = String.raw;
const DRAWS = r`A == x = 0 /\ x' = RandomElement(1..1000)
B == x = 0 /\ x' = RandomElement(2001..3000)
Back == x # 0 /\ x' = 0`;
const REGISTER = r`ASSUME TLCSet(1, 0)
Next == TLCGet(1) < 3 /\ x' = x + 1 /\ TLCSet(1, x')`;

function ofDraws(name: string, verdict: string, fairness: string, live: string): VerdictCase {
  return row(
    name,
    verdict,
    LIVE,
    r`${DRAWS}
Spec == x = 0 /\ [][A \/ B \/ Back]_x /\ ${fairness} /\ WF_x(Back)
Live == ${live}`,
  );
}

function ofQueue(name: string, verdict: string, last: number): VerdictCase {
  return row(
    name,
    verdict,
    LIVE,
    r`Spec == x = 1 /\ [][x < ${last} /\ x' = x + 1]_x
Live == [](x < 4 => [](x = 4 \/ TLCGet("queue") > 0))`,
    last,
  );
}

/** Each of the states 0, 1 and 2 has a step to 9, which is outside the constraint. */
function ofOutside(name: string, verdict: string, invariant: string, entry = "CONSTRAINT Small"): VerdictCase {
  return row(
    name,
    verdict,
    `${INV} ${entry}`,
    r`ASSUME TLCSet(1, 0)
Init == x = 0
Next == x' = 9 \/ (x < 2 /\ x' = x + 1)
Small == x < 9
Short == x' < 9
Inv == x = 9 => ${invariant}`,
  );
}

export const EFFECTS: readonly VerdictCase[] = [
  ofOutside("a later visit of a state outside is deeper", "fails", 'TLCGet("level") < 4'),
  ofOutside("no visit of a state outside is too deep", "holds", 'TLCGet("level") < 5'),
  ofOutside("a later excluded step is deeper", "fails", 'TLCGet("level") < 4', "ACTION_CONSTRAINT Short"),
  ofOutside("a later visit of a state outside has an error", "key", '<<1, 1, 1>>[TLCGet("level")] = 1'),
  ofOutside("an invariant counts the visits outside", "fails", r`TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) < 3`),
  ofOutside("a state outside is not distinct", "holds", 'TLCGet("distinct") = TLCGet("level") - 1'),
  ofOutside("the first visit outside sees one distinct state", "fails", 'TLCGet("distinct") > 1'),
  row(
    "a constraint counts states",
    "fails",
    `${LIVE} CONSTRAINT Small`,
    r`Spec == x = 0 /\ [][x' = x + 1]_x
Small == TLCGet("distinct") < 5
Live == <>(x = 100)`,
    5,
  ),
  row(
    "a step reads a register",
    "fails",
    LIVE,
    r`${REGISTER}
Spec == x = 0 /\ [][Next]_x
Live == <>[](x = 0)`,
    4,
  ),
  row(
    "a fair step reads a register",
    "fails",
    LIVE,
    r`${REGISTER}
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == <>(x = 4)`,
    4,
  ),
  row(
    "a fair step that reads a register is taken",
    "holds",
    LIVE,
    r`${REGISTER}
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == <>(x = 3)`,
    4,
  ),
  row(
    "Init reads a register that steps write",
    "fails",
    LIVE,
    r`ASSUME TLCSet(1, 0)
Spec == x = TLCGet(1) /\ [][x < 2 /\ x' = x + 1 /\ TLCSet(1, 2)]_x
Live == <>(x = 2)`,
    3,
  ),
  ofDraws("the second of two random actions is fair", "fails", "SF_x(B)", "<>(x = 5000)"),
  ofDraws("a fair random action is taken", "true of the sample", "SF_x(B)", "[]<>(x > 2000)"),
  ofDraws("the other random action need not be", "fails", "SF_x(B)", r`<>(x \in 1..1000)`),
  ofDraws("a fair random action has a further guard", "true of the sample", r`SF_x(x < 1 /\ B)`, "[]<>(x > 2000)"),
  ofDraws("fairness draws values of its own", "undecided", "SF_x(x' = RandomElement(2001..3000))", "<>(x = 5000)"),
  row(
    "each of several random instances is fair",
    "true of the sample",
    LIVE,
    r`Draw(k) == x = 0 /\ x' = RandomElement((100 * k)..(100 * k + 99))
Spec == x = 0 /\ [][(\E k \in 1..3 : Draw(k)) \/ (x # 0 /\ x' = 0)]_x /\ WF_x(x # 0 /\ x' = 0) /\ \A j \in 2..3 : SF_x(Draw(j))
Live == []<>(x \in 200..299) /\ []<>(x \in 300..399)`,
    4,
  ),
  ofQueue("a property reads the queue", "holds", 4),
  ofQueue("a property reads an empty queue", "fails", 2),
  row("an invariant counts its own state", "fails", INV, `${CYCLE}\nInv == TLCGet("distinct") < 6`),
  row(
    "an initial state has the level 1",
    "fails",
    LIVE,
    r`${CYCLE}
Spec == Init /\ [][Next]_x
Live == TLCGet("level") = x /\ [][x' # x]_x`,
  ),
  row(
    "later states may have other levels",
    "holds",
    LIVE,
    r`${CYCLE}
Spec == Init /\ [][Next]_x
Live == TLCGet("level") = 1 /\ [][x' # x]_x`,
    6,
  ),
  row(
    "TLCCache has a value for each key",
    "fails",
    INV,
    `${CYCLE}\nDepth == TLCCache(TLCGet("level"), x)\nInv == Depth < 4`,
    4,
  ),
  row(
    "TLCCache keeps the value of a key",
    "holds",
    INV,
    `${CYCLE}\nInv == TLCCache(TLCGet("level"), x % 2) = (x % 2) + 1`,
  ),
  row(
    "TLCCache draws for each key",
    "fails",
    INV,
    r`${CYCLE}
Drawn == TLCCache(RandomElement(1..1000000), x)
Inv == IF x = 0 THEN TLCSet(1, Drawn) ELSE TLCGet(1) = Drawn`,
    2,
  ),
  row("an invariant counts its own level", "fails", INV, `${CYCLE}\nInv == TLCGet("stats").diameter < 6`),
  row(
    "a constraint runs before an invariant",
    "fails",
    `${INV} CONSTRAINT Mark`,
    r`ASSUME TLCSet(1, 0)
${CYCLE}
Mark == TLCSet(1, IF x > TLCGet(1) THEN x ELSE TLCGet(1))
Inv == TLCGet(1) < 5`,
  ),
  row(
    "a successor is checked before the next branch",
    "fails",
    INV,
    r`ASSUME TLCSet(1, 0)
Init == x = 0
Next == x = 0 /\ \E n \in 1..2 : TLCSet(1, n) /\ x' = n
Inv == TLCGet(1) # 1`,
  ),
  row(
    "a state is outside a constraint only at first",
    "fails",
    `${INV} CONSTRAINT Narrow`,
    r`Init == x = 0
Next == (x = 0 /\ x' \in {1, 2}) \/ (x \in {1, 2} /\ x' = x + 1)
Narrow == TLCGet("queue") < 1
Inv == x # 3`,
  ),
  row(
    "a bound on the level excludes no state that is inside",
    "holds",
    `${LIVE} CONSTRAINT Low`,
    r`${CYCLE}
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Low == TLCGet("level") <= 6
Live == []<>(x = 0)`,
    6,
  ),
  row(
    "a constraint draws other values than Next",
    "fails",
    `${INV} ACTION_CONSTRAINT Half`,
    r`Init == x \in (1..40) \X {1}
Next == x' = <<x[1], x[2] + RandomElement(0..1)>>
Half == x' # x => RandomElement(0..1) = 0
Inv == x[2] < 3`,
  ),
  ofDraws("a random action is never to be taken", "fails", "TRUE", "[][~B]_x"),
  ofDraws("each step is one of the random actions", "true of the sample", "TRUE", r`[][Back \/ B \/ A]_x`),
  ofDraws("a random action is to stop", "fails", "SF_x(B)", "<>[][~B]_x"),
  row(
    "a step is described although its register has changed",
    "fails",
    LIVE,
    r`${REGISTER}
Spec == x = 0 /\ [][Next]_x
Live == [][x' < 3]_x`,
  ),
  row(
    "the states before an exit have a counterexample",
    "fails",
    `${LIVE} CONSTRAINT Stop`,
    r`Spec == x = 0 /\ [][x' = x + 1]_x
Stop == TLCSet("exit", TLCGet("level") > 10)
Live == <>(x = 5)`,
  ),
  row(
    "an exit waits for the other successors",
    "fails",
    INV,
    r`Init == x = 0
Next == x' \in {x + 1, x + 2} /\ TLCSet("exit", TRUE)
Inv == x # 2`,
  ),
  row(
    "a test of membership uses the drawn constant",
    "fails",
    INV,
    r`INSTANCE Randomization
Faulty == (1..20) \ RandomSubset(19, 1..20)
Init == x = 0
Next == x' \in Faulty
Inv == x \notin Faulty`,
  ),
  row(
    "and the drawn LET",
    "true of the sample",
    INV,
    r`INSTANCE Randomization
${CYCLE}
Inv == LET Up == (1..6) \ RandomSubset(3, 1..6) IN \A n \in Up : n \in Up`,
  ),
  row(
    "a drawn constant has one value in Next",
    "holds",
    INV,
    r`Lossy == RandomElement(BOOLEAN)
Init == x = 0
Next == x < 40 /\ (Lossy \/ ~Lossy) /\ x' = x + 1
Inv == TRUE`,
    41,
  ),
  row(
    "fairness ranges over a drawn constant",
    "holds",
    LIVE,
    r`N == RandomElement(2..3)
Set(p) == x < p /\ x' = p
Spec == x = 0 /\ [][\E p \in 1..N : Set(p)]_x /\ \A p \in 1..N : WF_x(Set(p))
Live == <>(x = N)`,
  ),
  row(
    "a kept level is another under a prime",
    "fails",
    INV,
    r`Init == x = 0
Next == LET depth == TLCGet("level") IN depth < 4 /\ x' = depth' - depth
Inv == x = 0`,
  ),
  row(
    "a constraint admits a state at a later level",
    "fails",
    `${INV} CONSTRAINT Late`,
    r`Init == x = 0
Next == (x < 9 /\ x' \in {1, 9}) \/ (x = 9 /\ x' = 10)
Late == x = 9 => TLCGet("level") > 2
Inv == x # 10`,
  ),
  row(
    "an action constraint runs only on steps to states inside",
    "holds",
    `${INV} CONSTRAINT Low ACTION_CONSTRAINT Mark POSTCONDITION Post`,
    r`ASSUME TLCSet(1, 0)
${CYCLE}
Low == x < 5
Mark == TLCSet(1, x')
Post == TLCGet(1) = 4
Inv == TRUE`,
  ),
  ...[
    ["fails", r`~(Reset /\ Timeout)`],
    ["holds", "x' < x => Reset"],
  ].map(([verdict = "", claim]) =>
    row(
      `two actions that count make the same step: ${claim}`,
      verdict,
      LIVE,
      r`ASSUME TLCSet(1, 0)
Count == TLCSet(1, TLCGet(1) + 1)
Reset == x = 1 /\ x' = 0 /\ Count
Timeout == x > 0 /\ x' = x - 1 /\ Count
Spec == x = 1 /\ [][Reset \/ Timeout]_x
Live == [][${claim}]_x`,
    ),
  ),
  row(
    "a huge set of a drawn size is not built",
    "holds",
    INV,
    r`N == RandomElement(8..9)
Tables == [1..N -> 0..9] \cup {<<>>}
Init == x = [k \in 1..N |-> 0]
Next == UNCHANGED x
Inv == x \in Tables`,
  ),
];
