import { test } from "vitest";
import { Patches } from "../../../src/tla/memo/patches.js";
import { Selection } from "../../../src/tla/memo/selection.js";
import {
  COUNTING,
  expectCall,
  MEMOISED,
  MOVING,
  PLAIN,
  RESTING,
  SCRATCH,
  sweepActions,
  sweepValues,
} from "./tla-engines.js";
import { fill, list, Space } from "./tla-space.js";

/*
 * Memoised code reads only parts of a variable, and changes it by patches. If it misses a read, it repeats a result in
 * a state that differs only in that part. So each family has pairs of values that differ in one part.
 */

const FAMILIES = [
  {
    name: "a set",
    values: "SUBSET (1..3)",
    updates: list`
      v; v \cup {x}; {x, 3} \cup v; v \ {x}; {x, 3} \ v; v \cap {x, 3}; (v \ {1}) \cup {x}; v \cup (2..x);
      v \ {n \in Nat : n > x}; IF 3 \in v THEN v \ {x} ELSE {x}; CASE x = 1 -> v \cup {2} [] OTHER -> {};
      v \cup {Cardinality(v)}`,
    reads: list`2 \in ?; ? = {1}; \E n \in ? : n > x`,
  },
  {
    name: "a sequence or bag",
    values: "{<<>>, <<1>>, <<2>>, <<1, 1>>, <<1, 2>>, <<2, 1>>, <<1, 1, 2>>, 2 :> 1}",
    updates: list`
      v; Append(v, x); v \o <<x>>; <<x>> \o v; v @@ (x :> 3); (x :> 3) @@ v; v (+) (x :> 1); (x :> 1) (+) v;
      v (-) (x :> 1); (x :> 2) (-) v; [v EXCEPT ![x] = 1]; [v EXCEPT ![1] = @ + 1, ![x] = @ * 2];
      [k \in DOMAIN v \ {x} |-> v[k]]; [k \in DOMAIN v \ {x} |-> v[CHOOSE j \in DOMAIN v : TRUE]];
      [k \in DOMAIN v \cap {x} |-> v[k]]; [k \in DOMAIN v \ {x} |-> Other[k]]; (v (-) <<1, 1>>) \o <<3, 4>>;
      [k \in DOMAIN Short \ {x} |-> v[k]]; [k \in DOMAIN v \ {2} |-> v[k]] \o <<3>>;
      [Append(v, 3) EXCEPT ![x] = @ + 1]; IF x = 1 THEN <<2>> ELSE (3 :> 1) @@ v`,
    reads: list`?[3 - x]; 2 \in DOMAIN ?; DOMAIN ?; Len(?)`,
  },
  {
    name: "a nested function",
    values: "[a : {<<{}, {}>>, <<{1}, {}>>, <<{}, {1}>>, <<{1}>>}, b : 1..2]",
    updates: list`
      v; [v EXCEPT !.a[x] = {1}]; [v EXCEPT !.a[x] = @ \cup {2}]; [v EXCEPT !.a[v.b] = {}, !.b = x];
      [v EXCEPT !.a = Append(@, {x})]; [v EXCEPT !.a = <<{x}>>, !.a[1] = @ \cup {v.b}]; [b |-> x] @@ v;
      [[v EXCEPT !.b = 3 - @] EXCEPT !.a[1] = v.a[x]]`,
    reads: list`1 \in ?.a[1]; ?.a[v.b]; Len(?.a); x \in DOMAIN ?.a`,
  },
];

test.each(FAMILIES)("each read of $name after each update", ({ values, updates, reads }) => {
  const space = new Space({
    variables: { v: values, x: "1..2" },
    definitions: "Other == <<7, 8, 9>>  Short == <<7>>",
    extended: "Bags",
  });
  const uses = [
    ...fill(list`v' = $ /\ x' = ?`, [...fill(reads, ["v'"]), "0", "UNCHANGED v"]),
    ...fill(list`x' = ? /\ v' = 0`, [...fill(reads, ["$"]), "ENABLED <<v' = $>>_v", "ENABLED (v' = $)"]),
    ...list`v' = $ /\ x = 1 /\ x' = 0; v' = $ /\ UNCHANGED <<x, v>>`,
  ];
  const actions = [...fill(uses, updates, "$"), ...fill(list`x' = 3 - x /\ UNCHANGED v /\ ?' = ?`, fill(reads, ["v"]))];
  expectCall(Patches.prototype, "noteTouched", () => sweepActions(space, actions, [MEMOISED]));
});

const MESSAGES = "{<<1, 1>>, <<1, 2>>, <<2, 1>>}";
const GUARDS = list`
  m[1] = 1; m[2] = k; m[1] = x; x = m[2] /\ m[1] = k; m[1] = k /\ m[2] = x; m[1] # x; m[1] = x /\ m[2] = x;
  m[1] = k \/ m[2] = 2; m[1] > x /\ 1 \div (m[1] - 1) = 1; m[1] + x = 2 * m[2]`;
const LOOPS = list`
  {m \in $ : ?}; \E m \in $ : ? /\ m[2] <= x; \A m \in $ : ? => m[2] > x; \A m \in $ : ~?; \A m \in $ : ?`;

test.each([
  {
    name: "set",
    values: `SUBSET ${MESSAGES}`,
    sets: list`
      v; {n \in v : n[2] = k}; {n \in v : n[1] = 1 /\ n[2] >= x}; {n \in v : n[2] = x}; {<<i, j>> \in v : i = j}`,
    guards: GUARDS,
  },
  {
    name: "bag",
    values: "UNION {[S -> 1..2] : S \\in SUBSET {<<1, 2>>, <<2, 1>>}}",
    sets: ["DOMAIN v"],
    guards: list`
      m[1] = k; v[m] = k; v[m] = x /\ m[1] = k; m[1] = v[m]; v[m] > 1 /\ m[2] = x; m[1] = v[<<1, 2>>];
      \E n \in DOMAIN v : v[n] > v[m]; \E n \in DOMAIN v : v[m] = k /\ n # m; Cardinality(DOMAIN v) = m[1]`,
  },
])("each guard of each loop over a $name of messages", ({ values, sets, guards }) => {
  const space = new Space({ variables: { v: values, x: "1..2" } });
  const loops = [
    ...fill(fill(LOOPS, guards), sets.slice(0, 1), "$"),
    ...fill(fill(LOOPS, guards.slice(0, 1)), sets.slice(1), "$"),
    ...fill(
      list`{m[1] = k : m \in ?}; \E <<c, d>> \in ? : d = k /\ c >= x; \E m \in ?, o \in ? : m[1] = k /\ o # m`,
      sets,
    ),
  ];
  expectCall(Selection.prototype, "of", () => sweepValues(space, fill(list`[k \in 1..2 |-> ?]`, loops), [MEMOISED]));
  const receivers = list`
    \E k \in 1..2 : \E m \in $ : ? /\ x' = <<k, m>> /\ UNCHANGED v;
    \E k \in 1..2 : \E m \in $ : m[2] <= x /\ ? /\ m[1] >= k /\ m[1] <= x /\ x' = <<k, m>> /\ UNCHANGED v;
    \E k \in {x, 1} : LET d == k IN \E m \in $ : m[2] * d <= x /\ ? /\ x' = m /\ UNCHANGED v`;
  sweepActions(space, fill(fill(receivers, guards), sets.slice(0, 1), "$"), [MEMOISED, RESTING, COUNTING]);
});

test("a guard compares an element with a part of another variable", () => {
  const space = new Space({ variables: { v: "SUBSET (1..2)", x: "{<<1>>, <<1, 1>>, <<1, 2>>, <<2, 1>>}" } });
  const guards = list`m = x[k]; x[2] = m; m = x[m]; k = x[m]; m = x[x[1]]; m = x[3 - m]; m = Len(x)`;
  const actions = list`
    \E k \in 1..2 : x' = {m \in v : ?} /\ v' = k;
    \E k \in 1..2 : LET d == Len(x) IN \E m \in v : m <= d /\ ? /\ x' = m /\ v' = k`;
  expectCall(Selection.prototype, "of", () => sweepActions(space, fill(actions, guards), [MEMOISED]));
});

test("instances of an action share a result only if their values agree", () => {
  const definitions = String.raw`Count(k) == Cardinality({n \in v : n > k})  Larger == {n \in v : n > x}`;
  const space = new Space({ variables: { v: "SUBSET (1..3)", x: "1..2" }, definitions });
  const actions = list`
    \E k \in 0..2 : x' = Count(k) /\ UNCHANGED v; v' = v \ {2} /\ x' = <<Count(1), Count(1)'>>;
    x' = 1 /\ v' = v /\ Larger' = Larger;
    LET d == Larger \cup {x} IN (2 \in d /\ x' = 0 /\ v' = {}) \/ (x' = d /\ v' = v);
    v' = v \cup {2} /\ v' = {x, 2} /\ x' = 0; v' = {1} /\ v' = v \ {x} /\ x' = 0;
    x' = 0 /\ (v' = v \cup {1} \/ v' = {} \/ UNCHANGED v \/ v' \in {{2}}); v' = x /\ x' = v;
    (v' = v \ {x} /\ UNCHANGED x) \cdot (v' = v \cup {3} /\ UNCHANGED x);
    (v' = v \ {x} /\ x' = 1) \cdot (UNCHANGED v /\ x' = Larger)`;
  sweepActions(space, actions, [MEMOISED, RESTING]);
});

test("large values pass to a scratch heap and back", () => {
  const space = new Space({ variables: { v: "{[n \\in 1..70 |-> n * k] : k \\in 1..2}", x: "1..2" } });
  const actions = list`x' \in 1..2 /\ v' = [v EXCEPT ![x'] = x]; x' = v[x] /\ UNCHANGED v`;
  sweepActions(space, actions, [SCRATCH, MOVING]);
});

test("an action that moves to a scratch heap has each successor once", () => {
  const space = new Space({ variables: { v: "SUBSET (1..2)", x: "1..2" } });
  const choices = list`
    v' \subseteq v \cup {3}; v' = {1} /\ v' \subseteq v; v' \in [v -> 0..x];
    \E S \in SUBSET v : v' = S \X (1..x); \A p \in v \X {x, 7} : v' \in {<<1, 7>>, <<2, 7>>, p};
    \E n \in 0..3 : v' = [i \in v |-> <<i, 6 \div (n + x - 5)>>];
    v' \in {0, x} /\ (\E S \in {{n \in Nat : n > x}} : x' = <<2 \in S, v'>>);
    x' = 2 /\ (\E S \in {{n \in Nat : n > x}} : v' = (2 \in S)')`;
  const actions = [
    ...fill(list`? /\ x' \in {<<v', x, i>> : i \in 0..2}`, choices.slice(0, -2)),
    ...choices.slice(-2),
    ...list`\E p \in {<<5, 6>>, <<7>>} : x' \in 0..2 /\ v' = [i \in 0..9 |-> <<p, i, x, x'>>]`,
  ];
  sweepActions(space, actions, [PLAIN, MOVING, { ...MOVING, memoises: true }, SCRATCH]);
});
