/* Expressions about x and y, with the names of the lists of their values. */

export const VALUES = {
  numbers: "-2, 0, 1, 2, 3",
  sets: "{}, {1}, {3}, {1, 2}, {0, 2, 3}",
  sequences: "<<>>, <<1>>, <<2, 1>>, <<1, 1>>, <<3, 1, 2>>",
  records: `m, [k |-> 1, v |-> "a"], [k |-> 2, v |-> 1], [k |-> 2, v |-> 2], [k |-> 1]`,
  logs: `<<>>, <<Entry(1, "a", 90)>>, <<Entry(2, "b", 0), Entry(1, "b", 7)>>, <<Entry(2, "a", 7), Entry(2, "a", 7)>>,
    <<Entry(1, "b", 7), Entry(1, "a", 90), Entry(1, "b", 0)>>, <<Entry(1, m, 7), Entry(1, "b", 7), Entry(2, "b", 0)>>`,
  anything: `0, 1, TRUE, FALSE, "a", m, P_1, Q_1, {}, {1}, {m, "a"}, {{1}}, {<<1, 1>>}, <<>>, <<1>>, <<"a">>, <<1, 0>>,
    [k |-> 1], 2 :> 1`,
};
export type List = keyof typeof VALUES;

export const DEFINITIONS = String.raw`
RECURSIVE Sum(_), Total(_), Down(_)
Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Sum(S \ {e})
Total(s) == IF s = <<>> THEN 0 ELSE Head(s) + Total(Tail(s))
Down(n) == IF n <= 0 THEN <<>> ELSE Append(Down(n - 1), n)
Entry(k, t, v) == [k |-> k, t |-> t, v |-> v]
Unless(c, e) == IF c THEN 0 ELSE e`;

export const CASES: readonly (readonly [List, List, string])[] = [
  [
    "numbers",
    "numbers",
    String.raw`x + y; x - y; x * y; x \div y; x % y; -x; x < y; x >= y + 1; x = y; x..y; {x, y};
    x \in 1..y; x \in Nat \ {y}; x \in {n \in Nat : n % 2 = 0}; x \in {n \in Int : 2 \div n > y}; Down(x);
    Unless(y = 0, x \div y); x > 0 => 1 % x = y; x = 0 \/ 1 \div x = y; CASE x > 1 -> m [] y > 1 -> "a";
    LET f[n \in 0..2] == IF n = 0 THEN y ELSE f[n - 1] + n IN f[x]; [a \in Nat |-> [b \in 0..a |-> a \div b]][x][y];
    \E a \in {x, y} : a > 1; \E a \in {x, y} : 1 \div a > 0; \A a \in {<<x, 1>>} : a[1] < a[2]; x \in {y + 1, 0};
    x :> y; (x :> 1) @@ (y :> 2); <<x, y>> \in Nat \X {1}; x \in IF y > 0 THEN Nat ELSE {-2}; x /\ y; x <=> y;
    Cardinality({10 * x + (k \div 2) * y : k \in 1..17})`,
  ],
  [
    "sets",
    "sets",
    String.raw`x \cup y; x \cap y; x \ y; x \subseteq y; x # y; x \X y; SUBSET x; UNION {x, y}; UNION x;
    x \in SUBSET y; (SUBSET x) \ {y}; (SUBSET x) \cap (SUBSET y); (SUBSET x) \cup {y}; [k : x, v : y]; Sum(x);
    Cardinality(x); Max(x); Min(x); SetToSeq(x); {a + b : a \in x, b \in y}; {a \in x : a \notin y}; x \cap Nat;
    \E a \in x, b \in y : a \div (b - 2) < 0; \A a \in x : 1 \div (a - 3) = 0; CHOOSE a \in x : a \in y;
    CHOOSE <<a, b>> \in x \X y : a > b; [a \in x, b \in y |-> a]; FoldSet(LAMBDA a, s : Append(s, a), <<>>, x);
    MapThenFoldSet(LAMBDA a, b : a - b, 0, LAMBDA a : 2 * a, Max, x); [x \cap {1, 2} -> y]; kSubset(2, x)`,
  ],
  [
    "sequences",
    "numbers",
    `x[y]; [x EXCEPT ![y] = @ + 1]; [<<x, x>> EXCEPT ![y][1] = m]; Append(x, y); Head(x);
    Tail(x); Len(x); DOMAIN x; Range(x); SubSeq(x, y, 2); SubSeq(x, 2, y); SelectSeq(x, LAMBDA e : e # y); Total(x);
    Contains(x, y); Reverse(x); RemoveAt(x, y); SelectLastInSeq(x, LAMBDA e : e = y); SortSeq(x, <); IsInjective(x);
    FoldLeft(-, y, x); FoldRight(-, x, y); FoldFunction(-, y, x); BagAdd(x, y); BagRemove(x, y); FoldBag(+, y, x)`,
  ],
  [
    "sequences",
    "sequences",
    String.raw`x \o y; Tail(x) = y; IsPrefix(x, y); x (+) y; x (-) y; x @@ y; IsABag(x);
    BagCardinality(x)`,
  ],
  [
    "logs",
    "logs",
    String.raw`Range(x) = Range(y); Range(x) \subseteq Range(y); Cardinality(Range(x) \cup Range(y));
    Range(x) \ Range(y); CHOOSE e \in Range(x) \cup Range(y) : TRUE; CHOOSE e \in Range(x) : e \notin Range(y);
    {e.k : e \in Range(x) \cap Range(y)}; {e \in Range(x) : 7 \div e.v = 1} = {Entry(1, "b", 7)};
    \A d \in Range(x), e \in Range(y) : d.k = e.k => d = e; Entry(2, "a", 7) \in Range(x)`,
  ],
  ["sequences", "sets", String.raw`x \in Seq(y); x \in [y -> Nat]; x \in y \X y; x \in Seq({1}); x \in [1..2 -> y]`],
  ["numbers", "sets", String.raw`x \in y; x \in y \cup {1}; x \in y \ {1}; y \subseteq 0..x`],
  ["records", "records", String.raw`x = y; x.v; [x EXCEPT !.v = y]; x \in [k : {2}, v : Nat] \cup {m}; x \in {y}`],
];
