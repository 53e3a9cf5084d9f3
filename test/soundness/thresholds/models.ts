import type { Files } from "./checker.js";

/* Each model has at most a few hundred states, and claims that hold beside claims that fail late. */

export function moduleOf(body: string, config: string): Files {
  const header = "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, Bags, TLC";
  return { "M.tla": `${header}\n${body}\n====`, "M.cfg": config };
}

/** Sets, bags and sequences of records, both kinds of constraint, a refinement, and many forms of fairness. */
const mail = {
  ...moduleOf(
    String.raw`VARIABLES pc, sent, acks, log
vars == <<pc, sent, acks, log>>
P == 1..3
Letter(p, k) == [from |-> p, kind |-> k]
Init == pc = [p \in P |-> "idle"] /\ sent = {} /\ acks = EmptyBag /\ log \in {<<>>, <<2>>, <<3>>}
Ask(p) == /\ pc[p] = "idle" /\ Letter(p, "ask") \notin sent /\ pc' = [pc EXCEPT ![p] = "waiting"]
          /\ sent' = sent \cup {Letter(p, "ask"), Letter(p, "copy")} /\ UNCHANGED <<acks, log>>
Answer(p) == \E m \in sent :
  /\ m.kind = "ask" /\ m.from = p /\ sent' = sent \ {m} /\ acks' = acks (+) SetToBag({p}) /\ UNCHANGED <<pc, log>>
Finish == \E p \in DOMAIN acks :
  /\ pc[p] = "waiting" /\ acks' = acks (-) SetToBag({p}) /\ sent' = {m \in sent : m.from # p}
  /\ pc' = [pc EXCEPT ![p] = "idle"] /\ log' = Append(log, p)
Trim == log # <<>> /\ log' = Tail(log) /\ UNCHANGED <<pc, sent, acks>>
Clear == log' = <<>> /\ UNCHANGED <<pc, sent, acks>>
Next == (\E p \in P : Ask(p) \/ Answer(p)) \/ Finish \/ Trim \/ Clear
Spec == /\ Init /\ [][Next]_vars /\ SF_vars(Finish) /\ WF_vars(Trim) /\ WF_vars(Clear)
        /\ \A p \in P : WF_vars(Answer(p)) /\ WF_vars(pc[p] = "waiting" /\ Finish /\ pc'[p] = "idle")
        /\ WF_vars(IF log = <<>> THEN Ask(1) ELSE Trim)
        /\ WF_vars(CASE sent = {} -> Ask(2) [] log = <<>> -> \E m \in sent : Answer(m.from) [] OTHER -> Clear)
Short == Len(log) < 2
Orderly == ~(log = <<3>> /\ Ask(1))
Waiting == {p \in P : pc[p] = "waiting"}
Typed == sent \subseteq [from : P, kind : {"ask", "copy"}] /\ log \in Seq(P) /\ {m.from : m \in sent} = Waiting
Answered == \A p \in P : p \in Waiting <=> (Letter(p, "ask") \in sent \/ BagIn(p, acks))
Calm == log = <<1>> => BagCardinality(acks) < 3
Varied == log \in {<<>>} \cup [{1} -> P] \cup [1..2 -> 1..2] \cup [1..2 -> 2..3]
Gentle == [][\A m \in sent : m \in sent' \/ BagIn(m.from, acks (+) acks')]_vars
Patient == [][Finish => BagCardinality(acks) < 3]_vars
Served == \A p \in P : p \in Waiting ~> BagIn(p, acks)
Asks == []<>(\E p \in Waiting : Letter(p, "ask") \in sent /\ log = <<p>>)
Rests == <>[][Trim]_log
Free == INSTANCE Gauge WITH n <- Cardinality(Waiting), most <- 3
Tight == INSTANCE Gauge WITH n <- BagCardinality(acks), most <- 2
Refines == Free!Spec
Exceeds == Tight!Spec`,
    `SPECIFICATION Spec CONSTRAINT Short ACTION_CONSTRAINT Orderly INVARIANT Typed Answered Calm Varied
     PROPERTY Gentle Patient Served Asks Rests Refines Exceeds`,
  ),
  "Gauge.tla": String.raw`---- MODULE Gauge ----
EXTENDS Integers
CONSTANT most VARIABLE n
Spec == n = 0 /\ [][\E d \in {-1, 1} : n' = n + d /\ n' <= most]_n
====`,
};

const PADDING = Array.from({ length: 33 }, (_, at) => `v${at}`);

/** More variables, actions, fair groups and atoms than a word has bits, and more branches than a byte counts. */
const wide = moduleOf(
  String.raw`VARIABLES ${PADDING}, x, y
rest == <<${PADDING}>>
Init == ${PADDING.map((name, at) => `${name} = ${at}`).join(" /\\ ")} /\ x \in 0..9 /\ y = 0
Hop(k) == x = k /\ x' = (k + 1) % 34 /\ y' = (IF k = 33 THEN 0 ELSE y) /\ UNCHANGED rest
Fan == x = 20 /\ \E k \in 1..300 : x' = 30 + (k % 4) /\ y' = k \div 140 /\ UNCHANGED rest
Next == (\E k \in 0..33 : Hop(k)) \/ Fan
Spec == Init /\ [][Next]_<<rest, x, y>> /\ \A k \in 0..33 : WF_x(Hop(k))
Kept == rest = [k \in 1..33 |-> k - 1]
Low == y < 2
Returns == []<>(x = 0)
Hops == \A k \in 0..33 : []<><<x = k /\ x' # k>>_x`,
  "SPECIFICATION Spec INVARIANT Kept Low PROPERTY Returns Hops",
);

/** Each step stores the value of an operator that has a threshold. There are also errors and a deadlock. */
const values = moduleOf(
  String.raw`VARIABLES n, out
Fib[k \in Nat] == IF k < 2 THEN k ELSE Fib[k - 1] + Fib[k - 2]
Odd == {(7 * k) % 41 : k \in 1..3 * n}
Init == n \in 0..12 /\ out = <<0>>
Put(k, value) == out' = <<k, value>> /\ n' = n
Next == /\ out = <<0>>
        /\ \/ Put(1, {k \div 3 : k \in 0..n})
           \/ Put(2, <<Odd \cup 3..n, Odd \ 5..20, Odd \cap n..30, {k \in 0..41 : k \in Odd}, Odd \cup {14}>>)
           \/ Put(3, {k \in 0..20 : <<k>> \in [{1} -> 0..1] \cup [{1} -> n..n + 3] \cup Seq({9}) \cup Seq({17})})
           \/ Put(4, <<Fib[n], ToString(Odd) \o "!", -2000000000 + n, [k \in Odd |-> -k][14]>>)
           \/ Put(5, {s \in SUBSET (1..3) \ {{}} : s \subseteq 1..n})
           \/ n = 7 /\ \E f \in [1..2 -> 1..3] \cup [{1} -> 1..5] : Put(6, f)
           \/ Put(7, {w \in {"one", "two", "three", ToString(n)} : w \in {"three", "5", "one", "11"}})
Starts == n < 9
Defined == out[1] = 7 => 10 \div (11 - n) # 20`,
  "INIT Init NEXT Next PROPERTY Starts INVARIANT Defined",
);

/** Memoised terms that read two and three variables, and actions that begin with the same guard. */
const grid = moduleOf(
  String.raw`VARIABLES a, b, c, keys
Init == a = 0 /\ b = 0 /\ c = 0 /\ keys = {1, 2}
OfTwo == Cardinality({k \in 0..9 : k < a + 2 * b})
OfThree == Cardinality({k \in 0..20 : k < a + 2 * b + 3 * c})
Next == \/ a' \in {(a + 1) % 4, OfThree % 4} /\ UNCHANGED <<b, c, keys>>
        \/ b' \in {(b + 1) % 4, OfTwo % 4} /\ UNCHANGED <<a, c, keys>>
        \/ \E k \in keys : a = k /\ c' = k /\ UNCHANGED <<a, b, keys>>
        \/ \E k \in keys : a = k /\ c' = 3 /\ UNCHANGED <<a, b, keys>>
Sums == [][OfTwo' = a' + 2 * b' /\ OfThree' = a' + 2 * b' + 3 * c']_<<a, b, c>>
Even == []<>(OfTwo % 2 = 0) \/ []<>(OfThree % 2 = 0)`,
  "INIT Init NEXT Next PROPERTY Sums Even",
);

const LINKS = String.raw`CONSTANT P VARIABLES links, rank, last
Perms == Permutations(P)
Init == links = {} /\ rank \in {[p \in P |-> IF p = q THEN 1 ELSE 0] : q \in P} /\ last = {}
Link == \E p, q \in P : /\ p # q /\ rank[q] = 0 /\ Cardinality(links) < 3 /\ last' = {p}
                        /\ links' = links \cup {[from |-> p, to |-> q]} /\ UNCHANGED rank
Next == Link \/ (links' = {} /\ last' = {} /\ UNCHANGED rank)
Seen == <<links, rank>>
Proper == \A l \in links : l.from # l.to
Spread == \A p \in P : Cardinality({l \in links : l.to = p}) < 3`;
const LINKS_CONFIG = "INIT Init NEXT Next CONSTANT P = {a, b, c, d} SYMMETRY Perms INVARIANT Proper Spread";

/** States of one word, with a constraint. */
const dials = {
  "m.steps": `spec Dials
var left: 0..6 = 0
var right: 0..6 = 0
var laps: 0..6 = 0
init { pick n in 0..5 { left := n } }
fair action Left { left := (left + 1) mod 7 }
action Right { right := (right + 1) mod 7 }
action Lap { when left == right  laps := laps + 1 }
action Fan { when left == 6 and right == 1 and laps == 0  pick n in 1..300 { laps := n div 140 } }
fairness strong: Right when laps == 2
constraint Few: laps < 5 and (left != 2 or right < 4)
invariant Apart: left + right + laps < 16
reachable Fanned: laps == 2 and right == 1
property Round: left == 0 ~> left == 6
property Moves: always eventually left' > left
property Other: (laps == 4 and right == 3) ~> right == 4
always possible Home: left == 0 or laps == 5`,
};

/** Independent steps with small footprints, for sleep sets and caches. Only the code of the graph interns values. */
const gears = {
  "m.steps": `spec Gears
var a: 0..5 = 0
var b: 0..5 = 0
var c: 0..4 = 0
fair action A { a := (a + 1) mod 6 }
action B { pick n in 1..2 { b := (b + n) mod 6 } }
action C { when a >= 2  c := c + 1 }
constraint Slow: c < 4
invariant Loose: a + c < 9
property Turns: a == 1 ~> a == 0
property Meets: size({1000 * a, 1000 * b}) == 2 ~> size({1000 * a', 1000 * a}) == 2
property Follows: b == 5 ~> b == 0`,
};

const POOL = `spec Pool
var held: set of seq of int = {}
action Put(n in 1..4) { held := held union {[n, 1000 * n]} }
fair action Take(m in held) { held := held \\ {m} }`;

/** Interned values in states, actors and mapped states. */
const pool = {
  "m.steps": `spec Network
var msgs: set of seq of int = {}
var last: seq of int = []
action Send(n in 1..4) { msgs := msgs union {[n, 1000 * n]} }
fair action Handle(m in msgs) { msgs := msgs \\ {m}  last := m }
invariant Roomy: size(msgs) < 4 or last != [4, 4000]
step invariant Slow: size(msgs') < 4 or last == []
property Handled: [4, 4000] in msgs ~> last == [4, 4000]
property Rests: eventually always last' == last
refines Pool from "pool.steps" with { held = msgs }
refines Eager from "eager.steps" with { held = msgs }`,
  "pool.steps": POOL,
  "eager.steps": `${POOL.replace("Pool", "Eager")}\nfairness weak: Put(4)`,
};

/**
 * States of six full words. Each has twins that differ in one bit: the lowest or highest of a word, among them the very
 * first and last. The claims that fail and the fair groups that matter come after the 32nd. There are over 300 actors.
 */
const twins = {
  "m.steps": `spec Twins
${Array.from({ length: 6 }, (_, at) => `var low${at}: 0..65535 = 0\nvar high${at}: 0..65535 = 0`).join("\n")}
action First { low0 := 1 - low0 }
action Second { high0 := 32768 - high0 }
action Outer { low5 := 1 - low5 }
action Fan(n in 1..300) { when low0 + high0 + low5 + high5 == 0  low4 := n div 290 }
fair action Last(n in 0..33) { when n == 32 + low0  high5 := 32768 - high5 }
${Array.from({ length: 32 }, (_, at) => `invariant Not${at}: low0 != ${at + 2}`).join("\n")}
invariant Partial: low0 + low4 + low5 < 3 or high0 + high5 < 2 * 32768
step invariant Stays: high5' >= high5 or low4 == 0
property Flips: always eventually (low0 == 0 or high5' > high5)
property Rises: low4 == 1 ~> high5 > 0`,
};

const BITS = ["v0", "v31", "v32", "v33", "v34"];
const UNUSED = PADDING.slice(1, 31);

function flip(bit: string): string {
  return `(${bit}' = 3 - ${bit} /\\ UNCHANGED <<rest, ${BITS.filter((other) => other !== bit)}>>)`;
}

/**
 * An odd number of words, more than a mask has bits. Twins differ in one word, at an end of the state or of a mask.
 * All flat forms have the same length.
 */
const long = moduleOf(
  String.raw`VARIABLES ${PADDING}, v33, v34
rest == <<${UNUSED}>>
Init == ${[...BITS, ...UNUSED].map((name) => `${name} = 1`).join(" /\\ ")}
Next == ${BITS.map(flip).join(" \\/ ")}
Spec == Init /\ [][Next]_<<rest, ${BITS}>> /\ WF_v34${flip("v34")}
Partial == 1 \in {${BITS}}
Stays == [][v34' >= v34 \/ v0 = 1]_v34
Flips == []<>(v34 = 2)
Rises == v0 = 2 ~> v32 = 2`,
  "SPECIFICATION Spec INVARIANT Partial PROPERTY Stays Flips Rises",
);

/** Labels, choices in sequence, calls, loops, literals and wide values, for the thresholds of the compiler. */
const relay = {
  "m.steps": `spec Relay
var slots: 0..2 -> int = [k in 0..2: 0]
var seen: set of int = {}
def weight(k) = sum(slots[j] * (j + k) for j in 0..2)
def isLow(k) = forall e in seen: e <= 1000 * k
fair process P(i in 0..1) {
  choose: let old = slots[i]
          either { slots[i] := 1 } or { when i == 1  slots[2] := 1 }
          either { when old == 0 } or { when isLow(i)  slots[2] := 0 }
          pick pair in {(0, true), (1, false), (1, true)} { when pair != (i, true) }
          either { when weight(i) > old } or { when weight(1) == 0 }
  note: seen := {1000 * ((n * n + i + slots[2]) mod 3) for n in 0..6 + slots[0]}
  add: pick n in 0..2 + slots[0] { seen := seen union {1000 * n}  when n == i }
  clear: slots := [k in 0..2: 0]
}
fair action Forget(e in seen) { seen := seen \\ {e} }
done when true
invariant Light: weight(2) < 9 and isLow(2)
invariant Few: size(seen) < 3 or slots[1] == 0 or isLow(1)
property Empties: eventually always seen == {}
property Fills: eventually size(seen) == 3`,
};

export const MODELS = {
  mail,
  wide,
  values,
  grid,
  orbits: moduleOf(LINKS, LINKS_CONFIG),
  view: moduleOf(LINKS, `${LINKS_CONFIG} VIEW Seen`),
  dials,
  gears,
  pool,
  twins,
  long,
  relay,
};
