import { fill, list, Space } from "./tla-space.js";

/* Actions over x and y. None gives a variable a value outside 0..2, or reads one before it has a value. */

export const DEFINITIONS = String.raw`
  vars == <<x, y>>
  Sum == x + y
  Succ(n) == (n + 1) % 3
  Set(v, e) == v' = e
  Equal(l, e) == l = e
  Keep(v) == UNCHANGED v
  Grows(e) == e' > e
  Id(A) == A
  Either(A, B) == A \/ B
  Some(Op(_)) == \E n \in 0..1 : Op(n)
  Free == x' \in 0..2 /\ y' \in 0..2
  Smaller(m) == {n \in 0..m : n < x}
  Moved == x' # x
  RECURSIVE Below(_, _)
  Below(v, n) == IF n = 0 THEN v = 0 ELSE v = n \/ Below(v, n - 1)
  RECURSIVE Times(_, _)
  Times(A, n) == IF n = 0 THEN TRUE ELSE A /\ Times(A, n - 1)
  RECURSIVE Gain(_, _)
  Gain(e, n) == IF n = 0 THEN x' + y' - e ELSE Gain(e + y, n - 1)
  RECURSIVE Total(_, _)
  Total(Op(_), n) == IF n < 0 THEN 0 ELSE Op(n + x) + Total(Op, n - 1)`;

export const GRID = new Space({ variables: { x: "0..2", y: "0..2" }, definitions: DEFINITIONS });

/** One action for each way to give a variable a value. */
export const BASIC = list`
  x' = 1; x' = y; x' = x; y' = Succ(x); x' \in {0, y}; y' \in 1..x; Free; x < 2; x = 1 \/ y > 0;
  UNCHANGED x; UNCHANGED <<x, y>>; UNCHANGED <<y, x>>; x' = 2 \/ y' = x; x' = IF y = 0 THEN x ELSE 2`;

/** Predicates that need the values of both variables. */
const TESTS = list`
  x' < y; Smaller(2)' # Smaller(2); x' # y'; 1 = x'; Sum' = Sum; Sum' # 2; UNCHANGED Sum; UNCHANGED <<x % 2, y>>;
  ~UNCHANGED vars; ~(x' = y); (x' = 1) <=> (y = 1); x' = 1 => y' = y; x' \notin {y, y'}; <<x, y>>' = <<y, x>>;
  vars'[2] = vars[1]; Grows(x + y); IF x' > x THEN y = 1 ELSE y = 2;
  (CASE x' = 0 -> x = 0 [] y = 1 -> y' = 0 [] OTHER -> y = 2); x' > 0 \/ x' > x; \E i \in {x', y} : i = y';
  \A i \in 1..x' : i # y; \E i \in 0..1 : (x + i)' = y + i; \E i \in 0..2 : x' + i = y';
  \E i \in 0..1 : UNCHANGED (i * x + y); \A i \in 0..1 : [x' = i]_<<i * x, y>>; LET d == x + y IN d' = d + 1;
  \A i \in 0..2 : IF i = x THEN x' # 0 ELSE i # y; \E i \in 0..2 : IF i = x THEN x' = 0 ELSE i < y;
  Gain(x, 2) > 0; Total(LAMBDA i : y' - i, 1) > 0; Total(LAMBDA i : i, 1)' > Total(LAMBDA i : i * y, 1);
  (ENABLED (x > y /\ x' = 0))'; Moved /\ ENABLED (x' = 1 /\ ~Moved);
  LET d == x' + 1 IN d > 1 /\ ENABLED (x' = y /\ d = 1); Cardinality({i \in 0..2 : i > x' /\ i # y}) = 1;
  y \in {i \in Nat : i > x'}; (x < y)' /\ x >= y`;

export const ACTIONS = [
  ...BASIC,
  ...list`
    TRUE; FALSE; \A i \in 0..1 : \A j \in 0..(1 - i) : x' \in 0..(2 - j);
    \E i \in 0..2, j \in 0..1 : i # y /\ x' = i /\ y' = j; \E <<i, j>> \in (0..1) \X (0..1) : j = y /\ x' = i;
    x' \in {}; UNCHANGED <<>>; UNCHANGED vars; UNCHANGED <<x, <<y, x>>>>; Set(x, y); Equal(y', x); Keep(y);
    Below(x', y); x' = y /\ y' = Succ(x'); UNCHANGED x /\ y' = x'; x' = y /\ UNCHANGED <<x % 2, y>>;
    LET v == x IN v' = 2; LET d == Succ(y) IN x' = d /\ y' = d; Some(LAMBDA i : x' = i /\ i # y);
    LET d == Succ(x) IN d > 0 /\ (x' = d \/ y' = d); LET d == Succ(x') IN x' \in 0..1 /\ y' = d;
    \E i \in 0..x : y' = i; \E i \in 0..x, j \in y..2 : x' = j /\ y' = i; \E i \in 0..2 : i >= x;
    \A i \in 1..x : i = y \/ y > 0; \E <<i, j>> \in {<<x, 0>>, <<1, y>>} : x' = j /\ y' = i;
    \E <<i>> \in {<<x>>, <<2>>} : y' = i; \E i \in 0..x : \E j \in i..2 : i # y /\ x' = j /\ y' = i;
    \E i \in 0..2 : LET d == Succ(i + x) e == Succ(i) IN x' = d /\ y' = e; \E S \in SUBSET {x, y} : x' \in S;
    \E i \in 0..2 : y > 0 /\ x' = i; \E i \in 0..2 : i # y /\ x > 0 /\ x' = i;
    \A i \in {x, y} : x' = i \/ y' = i; \A i \in 1..x : \E j \in 0..2 : i # y /\ x' = j /\ j # i;
    \A i \in 0..1 : \E j \in i..2 : (x' = j \/ y' = i) /\ j # x; \A i \in 0..1, j \in {x, 2} : x' \in i..j;
    \A i \in 0..1 : \A j \in {i, y} : x' = j \/ y' = i;
    \A i \in 0..1 : \E j \in 0..2 : i <= y /\ (x' = j \/ y' = j);
    x' \in 0..1 /\ (\E i \in 0..2 : x' = 1 /\ y' = i); \E i \in 0..2 : y' = y /\ x' = i;
    \E i \in 0..2 : y = 0 \/ x' = i; LET g[i \in 0..2] == IF i = 0 THEN x' = 0 ELSE y' = i \/ g[i - 1] IN g[y];
    x' = y /\ y' = x /\ (\E i \in 0..2 : x' <= i); y' = x /\ (y' > 0 \/ y' > y); x' = y /\ (x' > 0 \/ x' > x)`,
];

/** Each construct that can contain an action. */
export const CONTEXTS = list`
  ? \/ y' = 0; x = 1 \/ ?; y > 0 /\ ?; y' \in {x, 1} /\ ?; Free /\ ?; y > 0 => ?; IF x = y THEN ? ELSE x' = 0;
  IF x = y THEN FALSE ELSE ?; CASE x = 0 -> y' = 2 [] x <= y -> ? [] OTHER -> x' = 0;
  CASE x > 0 -> ? [] x < 2 -> y' = 1; \E k_ \in 0..y : k_ # x /\ ?; \E k_ \in 0..1 : ? /\ y' = k_;
  \A k_ \in 1..x : ? \/ y' = k_; LET A_ == ? IN A_ /\ A_; Either(?, UNCHANGED y); Some(LAMBDA k_ : ? /\ x' = k_);
  Times(? /\ y' \in 0..1, x); [k_ \in 0..2 |-> ? /\ y' = k_][x]; [?]_x; [?]_vars; Free /\ [?]_Sum;
  <<? /\ Free>>_y; <<? /\ Free>>_vars; <<? /\ Free>>_Sum; Free /\ ~?; ENABLED ?;
  y' = x /\ ~ENABLED <<? /\ Free>>_x; (? /\ Free) \cdot (x' = y /\ UNCHANGED y);
  (x' \in {y, 0} /\ y' = x) \cdot ?; Id(Id(Id(Id(Id(?)))))`;

export const PAIRS = fill(fill(["? /\\ $"], BASIC), BASIC, "$");
export const NESTED = fill(
  CONTEXTS,
  list`
  UNCHANGED <<x, y>>; x' = 2 \/ y' = x; x = 1 \/ y > 0`,
);
export const TESTED = fill(["Free /\\ ?"], TESTS);
export const ALL = [...ACTIONS, ...TESTED, ...NESTED];

/** Lets the variables that an action leaves open take any value. */
export const completed = (actions: readonly string[]): string[] => fill(["? /\\ Free"], actions);
