import { test } from "vitest";
import { Memo } from "../../../src/tla/memo/memo.js";
import { expectCall, MEMOISED, MOVING, ON_LOG, PLAIN, SCRATCH, sweepValues } from "./tla-engines.js";
import { claimsOf, fill, list, Space } from "./tla-space.js";

const MODES = [PLAIN, MEMOISED, SCRATCH];

const definitions = String.raw`
  vars == <<x, s>>
  Evens == {n \in Nat : n % 2 = 0}
  Above(m) == {n \in Nat : n > m}
  Others == {n \in 0..2 : n # x}
  Parts == SUBSET s
  Twice(Op(_), e) == Op(Op(e))
  First(one, other) == one
  Between(low, high) == Cardinality({n \in s \cup {x} : low <= n /\ n < high})
  Span(low, high) == {<<n, low>> : n \in low..high}
  Tagged(tag) == {<<tag, n>> : n \in s}
  Inside(S) == {n \in 0..3 : n \in S /\ n # x}
  Square[n \in Nat] == n * n
  Shifted[n \in Nat] == n + x
  Fib[n \in Nat] == IF n < 2 THEN n ELSE Fib[n - 1] + Fib[n - 2]
  Path[n \in 0..4] == IF n = 0 THEN <<x>> ELSE Append(Path[n - 1], Len(Path[n - 1]) + n)
  Grid[m \in 0..3] == [n \in 0..3 |-> IF m * n = 0 THEN m + x ELSE Grid[m - 1][n] + 2 * Grid[m][n - 1]]
  Bound(k, S) == LET f[n \in 0..1] == IF n = 0 THEN k ELSE IF f[0] \in S THEN Above(f[0]) ELSE {} IN f[1]
  RECURSIVE Sum(_)
  Sum(S) == IF S = {} THEN 0 ELSE LET n == CHOOSE m \in S : TRUE IN n + Sum(S \ {n}) + n
  RECURSIVE Even(_) RECURSIVE Odd(_) RECURSIVE Third(_)
  Even(n) == IF n = 0 THEN x = 0 ELSE Odd(n - 1)
  Odd(n) == IF n = 0 THEN FALSE ELSE IF n = 3 THEN Third(n) ELSE Even(n - 1)
  Third(n) == Odd(n - 2) /\ 1 \in s
  RECURSIVE Rotate(_, _, _, _)
  Rotate(n, u, v, w) == IF n = 0 THEN u ELSE Rotate(n - 1, v, w, u)
  RECURSIVE Turns(_, _, _)
  Turns(F(_), G(_), n) == IF n = 0 THEN 1 ELSE F(Turns(G, F, n - 1))
  RECURSIVE Flip(_, _)
  Flip(Op(_, _), n) == IF n = 0 THEN Op(5, 1) ELSE Flip(LAMBDA u, v : Op(v, u), n - 1)
  RECURSIVE Tree(_)
  Tree(n) == {<<n, Tree(m), m>> : m \in 0..(n - 1)}
  RECURSIVE Sieve(_, _)
  Sieve(S, n) == IF n < 2 THEN S ELSE Sieve({m \in S : m % n # 0}, n - 1)
  RECURSIVE Weave(_, _, _)
  Weave(f, g, n) == IF n < 0 THEN <<>> ELSE Append(Weave(g, f, n - 1), f[n])`;

const space = new Space({
  variables: { x: "0..2", s: "{{}, {1}, {0, 2}}" },
  definitions,
  extended: "FiniteSetsExt, SequencesExt",
});

/** Each place where an expression can contain an integer. The analysis of each has to find what that integer reads. */
const PLACES = list`
  {?}; {0, ?}; {3, ?, 1}; <<?>>; <<0, ?>>; <<?, 1, ? + 1>>; [b |-> ?, a |-> 0]; [c |-> 5, a |-> ?, b |-> 4].a;
  {0} \X {?}; [b : {?}, a : {0, 1}]; [{?} -> {0}]; [{0, 1} -> {?}]; SUBSET {?}; UNION {{?}, 0..0}; 1..?; -?;
  3 - ?; ~(? = 1); TRUE /\ TRUE /\ ? = 1; FALSE \/ FALSE \/ ? = 1; ? = 1 => FALSE; FALSE <=> ? = 1;
  IF ? = 1 THEN 5 ELSE 6; IF TRUE THEN ? ELSE 0; IF FALSE THEN 0 ELSE ?;
  CASE ? = 1 -> 5 [] ? > 0 -> 6 [] OTHER -> 7; CASE FALSE -> 0 [] TRUE -> ?; CASE FALSE -> 0 [] OTHER -> ?;
  \A i \in 0..? : i < 1; \E i \in 0..1 : i = ?; \E i \in {1}, j \in {?} : i = j; CHOOSE i \in ?..3 : TRUE;
  CHOOSE i \in 0..3 : i > ?; {i \in 0..? : i # 1}; {i \in 0..2 : i # ?}; {2 - i : i \in 0..?};
  {i * ? - j : i \in 0..1, j \in 1..2}; [i \in 1..? |-> i]; [i \in 0..1 |-> ?]; [i \in 0..1 |-> i + ?][1];
  <<4, 5, 6>>[? + 1]; DOMAIN [i \in 1..? |-> 0]; [<<?, 1>> EXCEPT ![2] = 0]; [<<4, 5>> EXCEPT ![?] = 0];
  [<<4, 5>> EXCEPT ![1] = 0, ![2] = @ + ?]; LET d == ? + 1 e == d * 2 IN d + e; LET Op(n) == n + ? IN Op(Op(1));
  Twice(LAMBDA n : n + ?, 1); First(?, 1 \div 0); Fib[? + 3]; Sum(0..?); Rotate(2, 0, 0, ?); 1 \in Above(?);
  SubSeq(<<4, 5>>, 1, ?); SelectSeq(<<0, 1>>, LAMBDA n : n # ?);
  FoldLeft(LAMBDA r, n : <<r, n, ?>>, <<>>, <<1, 2>>);
  LET f[n \in 0..2] == IF n = 0 THEN ? ELSE f[n - 1] + f[n - 1] IN f[2];
  LET RECURSIVE Op(_) Op(n) == IF n = 0 THEN ? ELSE Op(n - 1) + n IN Op(2)`;

test("each place of an expression, with a variable or a bound name in it", () => {
  const bound = fill(list`[k \in s |-> ?]`, fill(PLACES, ["k"]));
  const both = fill(list`LET Own(p) == [k \in 0..1 |-> ?] IN Own(x + 1)`, fill(PLACES, ["(p + k) % 3"]));
  sweepValues(space, [...fill(PLACES, ["x"]), ...bound, ...both], MODES);
});

test("arithmetic and comparisons around the largest small integer and the largest integer", () => {
  const edges = "{-2147483647, -1073741825, -1073741824, -1, 0, 1, 1073741823, 1073741824, 2147483647}";
  const formulas = list`
    x + y; x - y; x < y; x <= y; x > y; x >= y; x = y; x # y; x = 1073741824; x # 1 \/ y = "a"; x # 1 \/ y < TRUE;
    x # 1 \/ y + {} = 0; x # 1 \/ y < 2147483648 MEANS x # 1 \/ Error`;
  sweepValues(new Space({ variables: { x: edges, y: edges } }), formulas, [PLAIN, ON_LOG]);
});

test("membership and inclusion for each operation on two sets", () => {
  const sets = list`s; 1..x; Others; {n \in s : n # x}; Above(x); Evens`;
  const operations = fill(fill(list`? \cup $; ? \cap $; ? \ $`, sets), list`s; Others; Above(x)`, "$");
  const uses = list`LET S == ? IN <<{k \in 0..3 : k \in ?}, {x, 2} \subseteq ?, 1 \notin S, s \subseteq S>>`;
  sweepValues(space, fill(uses, [...sets, ...operations]), [PLAIN, MEMOISED]);
});

test("each use of each set that is only described", () => {
  const sets = list`
    SUBSET s; Parts; Parts \ {{}}; {{x}} \cup Parts; Parts \cap SUBSET {x}; {T \in SUBSET (0..2) : 1 \in T};
    {T \in Parts : x \notin T}; UNION {SUBSET {n, x} : n \in s}; UNION {Parts, {{1}}, SUBSET {x}};
    UNION ({Parts} \cup {{{x}}}); IF x = 0 THEN {s} ELSE Parts; CASE x = 0 -> Parts [] OTHER -> {{x}};
    {1..n : n \in s}; DOMAIN [T \in Parts |-> x]; First(Parts, 0)`;
  const uses = list`
    ?; <<{x} \in ?, ? \subseteq SUBSET {0, 1}, Cardinality(?), ? = {{}}, \E U \in ? : 2 \in U>>;
    LET S == ? IN <<{} \in S, S, {S}>>`;
  sweepValues(space, fill(uses, sets), [...MODES, MOVING]);
});

test("a test of one element has the errors that TLC finds in the others", () => {
  const conditions = list`
    2 \div (n - x + 1) > 0; 3 % n >= 0; n = 2 \/ n % 0 = 0; n = 2 \/ <<4, 5>>[n + x] > 0;
    IF n = 0 THEN 5 ELSE x > 0; IF n > 0 THEN x > 0 ELSE n; IF 1 \div n = 0 THEN x > 0 ELSE TRUE; n = 2 \/ n + x;
    n = 2 \/ x \in n; n = 2 \/ Len(n) = x; n = 2 \/ x < "a"; n > x /\ 4 \div (n + 1) > 0; n % 2 = x`;
  const bases = list`
    s \cup {2}; Nat \cap (0..2); (0..2) \ {x}; {m \in 0..2 : m # x}; IF x = 0 THEN s ELSE {2}; UNION {s, {2}};
    UNION {{m, 2} : m \in s}; DOMAIN [m \in s |-> 0]; [a |-> s, b |-> Nat].a; [m \in {1} |-> s][1]; Nat;
    Nat \ {x}; s \cup Evens`;
  const unlisted = list`
    Parts; {{}} \cup Parts; [a |-> Parts].a; <<Parts>>[1]; Head(<<Parts>>); CHOOSE S \in {Parts} : TRUE;
    (1 :> Parts)[1]; UNION {Parts}; Append(<<>>, Parts)[1]; [<<{}>> EXCEPT ![1] = Parts][1];
    <<IF x > 0 THEN Parts \ {{1}} ELSE Parts>>[1]; {s, {}}; <<{s, {}}>>[1]; <<[m \in {1} |-> Parts]>>[1][1];
    <<{{}} \cup Parts>>[1]; <<LET S == Parts IN S>>[1]; Rotate(1, {}, Parts, {}); <<{U \in Parts : U # {2}}>>[1];
    Tail(<<{}, Parts>>)[1]; CHOOSE S \in {SUBSET U : U \in {s}} : TRUE`;
  const formulas = [
    ...fill(list`2 \in {n \in (0..2) \ s : ?}; x \in {n \in 0..2 : (?) /\ x < 3}`, conditions),
    ...fill(list`2 \in {n \in ? : 4 \div n > x}`, bases),
    ...fill(list`{} \in {T \in ? : T = {} \/ 1 \div x = 1}`, unlisted),
    ...fill(
      list`2 \in s \cap ?; 2 \in ? \cap s; 2 \in s \ ?; 2 \in s \cup ?; 2 \in s \ ({5} \cup ?)`,
      list`{n \in Nat : 4 \div n > x}`,
    ),
    ...list`
      1 \in s \cup {1 \div x}; 1 \in s \cap {1 \div x}; s \subseteq s \cup {1 \div x};
      <<x, 2>> \in {<<m, n>> \in Nat \X s : m < n}; \E S \in {Parts} : {} \in {T \in S : T = {} \/ 1 \div x = 1};
      \E <<S>> \in {<<Parts>>} : {} \in {T \in S : T = {} \/ 1 \div x = 1};
      x + 1 \in {n \in 0..70000 : 2 \div n > x} MEANS x = 0`,
  ];
  // Only the claims of the configuration are searched for the origins of a set.
  sweepValues(new Space({ ...space.options, config: claimsOf("INVARIANT", formulas) }), formulas, [PLAIN]);
});

test("functions, EXCEPT and patterns", () => {
  const functions = list`
    <<4, x>>; [n \in s |-> n + x]; [n \in Nat |-> n - x]; Square; Shifted; Fib; First([n \in 1..2 |-> x], 0);
    [Shifted EXCEPT ![1] = 9]`;
  const uses = list`
    ?[x]; 0 \in DOMAIN ?; [? EXCEPT ![x] = @ + 5, ![2] = @ * 2][2]; LET f == ? IN f[2] - f[1]; <<?>>[1][2]`;
  const others = list`
    [m \in s, n \in 0..1 |-> m - n]; [m \in Nat, n \in s |-> m - n][3, x];
    [<<m, n>> \in s \X {x}, k \in {5} |-> <<n, k, m>>]; [<<m, n>> \in Nat \X Nat |-> m - n][x, 1];
    DOMAIN [m \in s, n \in {x} |-> 0]; [n \in 0..2 |-> 2 \div n][x]; {m - n : <<m, n>> \in s \X {x}};
    {<<m, n>> \in s \X (0..1) : m + x > n}; Cardinality({<<m, n>> \in s \X (0..1) : m + x > n});
    CHOOSE <<m, n>> \in (0..2) \X s : m + n > x; \E <<m, n>> \in {[k \in 1..(x + 1) |-> k]} : m < n;
    Cardinality(Others); [<<<<1, 2>>, <<3>>>> EXCEPT ![1][x] = @ + 5];
    [[a |-> <<1, 2>>, b |-> s] EXCEPT !.a = [@ EXCEPT ![x] = @ * 3], !.b = @ \cup {x}];
    [[m \in 0..1, n \in 0..1 |-> m] EXCEPT ![x, 0] = 7]; [[n \in Nat |-> <<n, 0>>] EXCEPT ![x][1] = @ + 1][1];
    [Square EXCEPT ![x - 1] = 1 \div x][0]; [m \in 0..2 |-> [n \in s |-> m - n]][x][2];
    [m \in 0..2 |-> [n \in 0..2 |-> m - n]][x][1];
    [m \in 0..2 |-> IF m = 0 THEN <<<<7, 8>>>> ELSE LET d == m + x IN [n \in 1..2 |-> <<n, d>>]][x][1][2];
    [m \in 0..2 |-> CASE m = 1 -> [n \in s |-> n] [] OTHER -> Shifted][x][1]; vars[1]; vars[2]; vars[x];
    <<x, 1 \div x>>[1]; x \in {} \/ BOOLEAN = {x = 0, x > 0}`;
  sweepValues(space, [...fill(uses, functions), ...others], MODES);
});

test("recursion, and infinite values that outlive the names that they use", () => {
  const formulas = list`
    LET Make(k) == LET f[n \in 0..1] == IF n = 0 THEN k ELSE {m \in Nat : m > f[0]} IN f[1]
      IN \E all \in {[k \in 0..2 |-> Make(k)]} : {k \in 0..2 : x \in all[k]} = {0};
    x + 1 \in FoldSet(LAMBDA k, S : Bound(k, S), Nat, 1..2);
    LET f[n \in 0..2] == IF n = 0 THEN x ELSE f[n - 1] + Cardinality({k \in 0..3 : k < f[n - 1]}) IN f[2];
    Even(2); Odd(1); Third(3); Even(x + 2); Odd(x + 1); Sum(s) + Sum({x}); Sum({Sum(s), x}); Path; Path[3];
    Grid[2][x]; Grid[x]; Tree(x + 1); Rotate(x, -1, 1 \div 0, -2); Rotate(x, 1 \div 0, s, <<>>[1]);
    Rotate(x, x, s, vars); Rotate(2, 1 \div 0, 0, Rotate(x, 0, 1 \div 0, 5));
    Turns(LAMBDA n : n + x, LAMBDA n : n * 3, x + 1); Flip(LAMBDA m, n : m - n, x); Weave(Shifted, Square, 3);
    Weave(Path, Shifted, x); {k \in 1..7 : k \in Sieve(Nat, x + 1)}; Sieve(1..7, x + 1); Inside(Above(x));
    Inside({k \in Nat : k + 1 \in Inside(Above(k))});
    LET all == [k \in 0..2 |-> Above(k + x)] IN {<<k, 2 \in <<all>>[1][2 - k], k>> : k \in 0..2};
    \E f \in {[k \in 0..1 |-> [n \in Nat |-> n + k * x]]} : f[0][1] < f[1][1];
    LET Make(k) == LET f[n \in Nat] == IF n = 0 THEN k ELSE f[n - 1] + 1
      IN f all == <<[k \in s |-> Make(k + x)]>> IN {all[1][k][2] : k \in s};
    LET At(g, n) == g[n] f[n \in 0..3] == IF n = 0 THEN x
      ELSE At(f, n - 1) + [f EXCEPT ![0] = @ + 1][n - 1] + Cardinality(DOMAIN f) IN
     f;
    LET f[n \in 0..3] == IF n = 0 THEN x ELSE Weave(f, f, n - 1)[1] + n IN f[3];
    LET f[m \in 0..2, n \in 0..2] == IF m = 0 THEN <<n, x>> ELSE f[m - 1, n] \o f[m - 1, 2 - n] IN f[2, x];
    LET f[n \in 0..3] == IF n = 0 THEN {<<x>>} ELSE {Append(q, k) : q \in f[n - 1], k \in s} \cup f[n - 1] IN f[2];
    LET f[n \in 0..3] == {k \in 0..(n - 1) : x \notin f[k] /\ k # 1} IN f;
    LET d == <<x, s>> IN {<<k, d>> : k \in {<<n, n>> : n \in 0..2}};
    LET d == {<<x, 7>>} IN \A k \in 0..2 : <<k, 8>> \notin d /\ <<x, 7>> \in d;
    [k \in 0..2 |-> LET d == <<k, x>> IN [n \in 0..1 |-> <<n, n, 9>> \o d \o <<"a">>]];
    FoldSet(LAMBDA n, r : r \cup {<<n, Cardinality(r)>>}, {}, s \cup {x}); FoldSet(LAMBDA n, r : <<r>>, 1..x, s)`;
  sweepValues(space, formulas, [...MODES, MOVING]);
});

test("each call of one operator has the result for its own arguments", () => {
  const operands = list`i; j; 1; x; <<0, 2>>[i + 1]; j + 1`;
  const calls = fill(fill(list`<<Between(?, $), Span(?, $)>>`, operands), operands, "$");
  const tags = fill(
    ["Tagged(?)"],
    list`1; "1"; "a"; TRUE; FALSE; <<4, 5>>[1]; Square[1]; Square[2]; First(i, j); First(j, i)`,
  );
  const formulas = fill(list`[i \in 0..1 |-> [j \in 1..2 |-> ?]]`, [...calls, ...tags]);
  expectCall(Memo.prototype, "valueOf", () => sweepValues(space, formulas, [MEMOISED]));
});

test("an infinite set can enter the code that tests it", () => {
  const loops = list`
    k + 1 \in Inside(S); \E n \in s : n + k \in S /\ n # k /\ n >= x;
    Cardinality({n + k : n \in {m \in 0..2 : m + k \in S}}) > x`;
  const formulas = [
    ...fill(list`Inside(FoldSet(LAMBDA e, S : {k \in Nat : ? /\ k # e}, Above(x), 2..3))`, loops),
    ...list`\E S \in {{k \in Nat : \E T \in {Above(k)} : 2 \in Inside(T)}} : Inside(S) = {0, 1}`,
  ];
  sweepValues(space, formulas, MODES);
});

test("values and definitions that are large, long or infinite", () => {
  const chain = (start: string) => `${start}${" \\cup {5}".repeat(70)}`;
  const formulas = list`
    ${chain("(1..x)")}; x \in ${chain("Evens")}; "a" \in STRING \ {ToString(x)} MEANS TRUE;
    x > 0 \/ Cardinality(Above(x)) = 0; x > 0 \/ (\E n : n = 0) MEANS x > 0 \/ Error;
    \E S \in {Above(1)} : x \in S; [n \in 1..80 |-> <<n + x>>]; s \in Lazy; Lazy;
    Cardinality({Square[n + x] - n * n : n \in 1..4100}) MEANS IF x = 0 THEN 1 ELSE 4100;
    x \in {n \in 0..2 : Table[n] > x}; x \in {n \in 1..2 : Table[n] > x};
    x > 0 \/ <<x, 1>> \in {<<m, n>> \in {<<0, 1>>, <<x, 0>>} : 1 \div n = 1};
    2 \in s \cap (IF x = 0 THEN {n \in Nat : 4 \div n > x} ELSE Nat); <<x>> \in [{1} -> s];
    [a |-> x] \in [a : s];
    LET RECURSIVE Op(_, _) Op(e, k) == IF k = 0 THEN 2 \in {n \in s : n = 2 \/ e > 0} ELSE Op(e, 0)
      IN Op(1 \div x, 1)`;
  const more = String.raw`Lazy == SUBSET (0..1)  Table == [n \in 1..2 |-> 3 - n]`;
  const variables = { x: "0..1", s: "{{0, 2}}" };
  sweepValues(new Space({ variables, definitions: `${definitions} ${more}` }), formulas, MODES);
});

test("a constant has the meaning that the configuration gives it", () => {
  const units = "CONSTANTS Low, Op(_)  Two == 2  Down(n) == IF n = 0 THEN Low ELSE Op(n - 1) + n";
  const replaced = new Space({
    variables: { x: "0..2" },
    modelValues: ["none"],
    units,
    config: "CONSTANTS Low <- Two Op <- Down",
  });
  const formulas = list`
    Op(x) MEANS <<2, 3, 5>>[x + 1]; {Op(k) + x : k \in 1..Low} MEANS {3 + x, 5 + x}; x # none; {x, none}`;
  sweepValues(replaced, formulas, MODES);
});

test("an invariant is false if any one of its conjuncts is", () => {
  const conjuncts = list`x # 1; Cardinality(s) < 2; \A n \in s : n # x; LET d == x + 1 IN d < 3 /\ d > 0; 1 < 2`;
  sweepValues(space, fill(fill(list`? /\ (s # {1} /\ $)`, conjuncts), conjuncts, "$"), [MEMOISED, ON_LOG]);
});

test("a set that is collected from over 2^17 items keeps the first and the last", () => {
  const formulas = list`
    {IF n = 1 \/ n > 131070 THEN n ELSE x : n \in 1..131073} MEANS {0, 1, 131071, 131072, 131073};
    Cardinality({n + x : n \in 1..131073}) MEANS 131073`;
  sweepValues(new Space({ variables: { x: "{0}" } }), formulas, [PLAIN]);
});
