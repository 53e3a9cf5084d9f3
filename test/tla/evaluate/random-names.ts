import { present } from "../../../src/core/base/present.js";
import { oneOf, seeded } from "../../support/mutations.js";

/*
 * Random modules that derive a value from long variables, give it a name, and use the name in a loop. The variables are
 * new in each state. Each use is true and has to finish its loops.
 */

const rows = (text: string): string[] => text.trim().split(/\n */);

/** `$seq` stands for the variable of that sort, or for a value that is derived in turn. */
const DERIVED = {
  seq: rows(String.raw`
    SelectSeq($seq, LAMBDA e : e # 3)
    Tail($seq)
    <<1>> \o $seq
    SubSeq($seq, 2, 70)
    Append($seq, 1)
    [$seq EXCEPT ![2] = 1]
    [e \in DOMAIN log |-> log[e] + 1]
    IF n >= 0 THEN Tail($seq) ELSE log
    CASE n < 0 -> log [] OTHER -> Tail($seq)
    <<Tail($seq), n>>[1]
    Rest($seq)
    Shorter`),
  fun: rows(String.raw`
    (1 :> 1) @@ $fun
    $fun @@ $seq
    [$fun EXCEPT ![2] = @ + 1]
    [e \in $set |-> 1]
    $fun (+) SetToBag({2})
    $fun (-) SetToBag({2})
    SetToBag($set)`),
  set: rows(String.raw`
    DOMAIN $fun
    DOMAIN Tail($seq)
    $set \cup {1}
    $set \cap DOMAIN bag
    $set \ {2}
    UNION {$set, {1}}
    {e \in $set : e # 4}
    {e + 1 : e \in $set}
    1..Len($seq)
    IF n >= 0 THEN $set \cup {1} ELSE {}
    BagToSet($fun)`),
  pairs: rows(String.raw`
    $set \X {1}
    ($set \ {2}) \X {1}
    [{1} -> $set]`),
  subsets: [String.raw`SUBSET ($set \cap 1..8)`, String.raw`{$set \ {2}, {}}`],
  number: rows(String.raw`
    Cardinality($set \cup {1})
    Cardinality($set \cap DOMAIN bag)
    Cardinality($set \ {2})
    Len(Tail($seq))
    BagCardinality($fun)
    FoldSet(LAMBDA e, sum : e + sum, 0, $set)
    FoldFunction(LAMBDA e, sum : e + sum, 0, $seq)
    Len($text)`),
  truth: rows(String.raw`
    $set \subseteq Nat
    $set \in SUBSET Nat
    $seq \in Seq(Nat)
    bag \in [ids -> Nat]
    $set \ {2} # {}`),
  record: ["[s |-> Tail($seq), t |-> ids]", String.raw`[s |-> log, t |-> $set \ {2}]`],
  text: [String.raw`$text \o "b"`, "ToString($seq)"],
};

type Sort = keyof typeof DERIVED;

const VARIABLES: Partial<Record<Sort, string>> = { seq: "log", fun: "bag", set: "ids", text: "text" };

/** Tests of the name `$v` and the number `i`. */
const USES: Record<Sort, readonly string[]> = {
  seq: ["$v[i] > 0", "Len($v) >= i", "$v # <<i>>", String.raw`i \in DOMAIN $v`],
  fun: [String.raw`(i \in DOMAIN $v => $v[i] > 0)`, "$v # <<i>>"],
  set: [String.raw`-i \notin $v`, "$v # {i}", "Cardinality($v) > -i", String.raw`(\E m \in $v : m > -i)`],
  pairs: ["$v # {}", "Cardinality($v) > -i", String.raw`(\E m \in $v : m[1] > -i)`],
  subsets: [String.raw`{-i} \notin $v`, String.raw`(\E m \in $v : m # {i})`],
  number: ["$v + i > 0", String.raw`-i \notin 0..$v`],
  truth: [String.raw`($v \/ i < 0)`, "$v = (i > 0)"],
  record: ["$v.s[i] > 0", String.raw`-i \notin $v.t`],
  text: ['$v # (IF i > 1 THEN "c" ELSE "d")'],
};

const LOOPS = rows(String.raw`
  \A i \in 1..60 : $use
  \A i \in 1..30, j \in 1..4 : $use /\ j > 0
  \A j \in 1..60 : \E i \in {j, 1} : $use
  \A j \in 1..60 : {i \in {j} : $use} # {}
  ~\E i \in 1..60 : ~($use)
  Cardinality({i \in 1..60 : $use}) = 60
  {$use : i \in 1..60} = {TRUE}
  [i \in 1..60 |-> $use] # <<>>
  (CHOOSE i \in 1..60 : $use /\ i = 60) = 60
  SelectSeq(Indices, LAMBDA i : $use) = Indices
  LET f[i \in 0..60] == i = 0 \/ ($use /\ f[i - 1]) IN f[60]`);

const ACTION_LOOPS = rows(String.raw`
  \E i \in 1..60 : $use /\ i = 60 /\ n' = n + 1
  \E j \in 1..2 : \E i \in 1..60 : n' = n + 1 /\ $use /\ i + j = 62
  \E i \in 1..60 : IF $use /\ i < 60 THEN FALSE ELSE n' = n + 1
  n' = n + 1 /\ \A i \in 1..60 : $use`);

/** `$body` has the name `v`, and `$old` is the same with `@`. An action cannot stand in the last two. */
const NAMINGS = rows(String.raw`
  LET v == $value IN $body
  LET w == $value  v == w IN $body
  LET w == $value  v == IF n < 0 THEN w ELSE w IN $body
  \E k \in {n} : LET v == IF k < 0 THEN k ELSE $value IN $body
  Use($value)
  PassTwice($value)
  Call(LAMBDA v : $body, $value)
  Call(Use, $value)
  Down($value, 2)
  Fixed!Body
  Given($value)!Body
  [<<$value>> EXCEPT ![1] = $old][1]
  [[a |-> $value] EXCEPT !.a = Use(@)] = [a |-> TRUE]`);

/** Each place overrides one of `DEFAULTS`. */
const PLACES = rows(String.raw`
  Inv == Named
  Inv == ENABLED (Named /\ n' = 0)
  Step == Named /\ n' = n + 1
  Step == n' = IF Named THEN n + 1 ELSE n
  Step == \E c \in 1..2 : n' = n + c /\ c = 1 /\ Named
  Step == n' = n + 1 /\ Named'
  Start == Named
  Always == [][Named]_n
  Always == [][Named']_n`);
const ACTION_PLACES = ["Step == Named", "Step == Named", "Inv == ENABLED Named", "Always == [][Named]_n"];
const DEFAULTS = ["Inv == TRUE", "Step == n' = n + 1", "Start == TRUE", "Always == [][n' > n]_n"];

export const STATES = 4;

/** The seeds take these in turn. */
export const DERIVATIONS = (Object.keys(DERIVED) as Sort[]).flatMap((sort) =>
  DERIVED[sort].map((form) => ({ sort, form })),
);

export function randomNames(seed: number): { summary: string; files: Record<string, string> } {
  const random = seeded(seed);
  const derive = (form: string, mayNest: boolean): string =>
    form.replace(/\$(\w+)/g, (_, sort: Sort) =>
      mayNest && random(4) === 0 ? `(${derive(oneOf(random, DERIVED[sort]), false)})` : present(VARIABLES[sort]),
    );
  const { sort, form } = present(DERIVATIONS[seed % DERIVATIONS.length]);
  const value = `(${derive(form, true)})`;
  const isAction = random(4) === 0;
  const loop = oneOf(random, isAction ? ACTION_LOOPS : LOOPS).replace("$use", oneOf(random, USES[sort]));
  const body = `(${loop.replaceAll("$v", "v")})`;
  const naming = oneOf(random, isAction ? NAMINGS.slice(0, -2) : NAMINGS);
  const place = oneOf(random, isAction ? ACTION_PLACES : PLACES);
  const named = naming.replace("$value", value).replace("$body", body).replace("$old", loop.replaceAll("$v", "@"));
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, Functions, Bags, TLC
VARIABLES n, log, ids, bag, text
Indices == [e \in 1..60 |-> e]
Rest(s) == Tail(s)
Shorter == Tail(log)
Use(v) == ${body}
Pass(v) == n >= 0 /\ Use(v)
PassTwice(v) == Pass(v)
Call(Op(_), a) == Op(a)
RECURSIVE Down(_, _)
Down(v, depth) == IF depth = 0 THEN Use(v) ELSE Down(v, depth - 1)
Fixed == INSTANCE Inner WITH v <- ${value}
Given(a) == INSTANCE Inner WITH v <- a
Named == ${named}
${DEFAULTS.map((each) => (each.split(" ")[0] === place.split(" ")[0] ? place : each)).join("\n")}
Init == /\ n = 0 /\ log = [e \in 1..200 |-> e] /\ ids = {2 * e : e \in 1..200} /\ bag = [e \in ids |-> 2]
        /\ text = ToString(log) /\ Start
Next == /\ n < ${STATES - 1} /\ log' = <<n + 5>> \o log /\ ids' = ids \cup {2 * n + 3}
        /\ bag' = (2 * n + 3 :> 1) @@ bag /\ text' = text \o "a" /\ Step
====`;
  const inner = `---- MODULE Inner ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANT Indices
VARIABLES n, v
Body == ${body}
====`;
  return {
    summary: [value, naming, body, place].join("  ;  "),
    files: { "M.tla": text, "Inner.tla": inner, "M.cfg": "INIT Init NEXT Next INVARIANT Inv PROPERTY Always" },
  };
}
