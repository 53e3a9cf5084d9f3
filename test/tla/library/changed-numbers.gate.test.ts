import { expect, test } from "vitest";
import { compileTla } from "../../../src/features/assembly/tla/index.js";

const record = (at: number) => `{"op": "get", "time": ${2 ** 40 + at}, "args": [1, 0.5], "in": {"n": 1, "ms": 1.5}}`;
const files = [
  { path: "log", text: Array.from({ length: 20 }, (_, at) => record(at)).join("\n") },
  { path: "late", text: `${'{"time": 1}\n\n'.repeat(20)}{"time": 2.5}` },
  { path: "wide", text: `{${Array.from({ length: 300 }, (_, at) => `"k${at}": 3.5`)}}` },
];
const TIME = String(2 ** 40);
const INNER = "---- MODULE Inner ----\nCONSTANTS C, F(_)\nResult == F(C)\n====";

/** Returns the numbers that the warnings name. */
function doubted(formula: string, section = ""): string[] {
  const text = String.raw`---- MODULE M ----
EXTENDS Json, Naturals, Sequences, FiniteSets, TLC, SequencesExt
VARIABLE x
Log == ndJsonDeserialize("log")
e == Log[x]
With(F(_), v) == F(v)
RECURSIVE Final(_)
Final(s) == IF Len(s) = 1 THEN Head(s) ELSE Final(Tail(s))
I == INSTANCE Inner WITH C <- e, F <- LAMBDA r : r.in
Init == x = 1
Next == x' = x /\ ${formula}
====`;
  const { diagnostics } = compileTla(text, {
    name: "M.tla",
    config: { name: "M.cfg", text: `INIT Init NEXT Next ${section}` },
    data: { files, strings: [] },
    findModule: (name) => (name === "Inner" ? { name: "Inner.tla", text: INNER } : undefined),
  });
  return diagnostics.map(({ message }) => /has the number (.*),/.exec(message)?.[1] ?? message);
}

/** `FIELD` stands for a field of a record of the log. */
const SELECTIONS = String.raw`e'.FIELD = 1
(IF x = 1 THEN <<>> ELSE CASE x = 2 -> e).FIELD = 1
LET r == [a |-> <<1, e>>] IN r.a[2]["FIELD"] = 1
With(LAMBDA r : r.FIELD, e) = 1
LET Get(k) == e[k] IN Get("op") = Get(IF x = 1 THEN "op" ELSE "FIELD")
LET Keys == {"op", "FIELD"} IN [k \in Keys |-> e[k]] = x
Final(SubSeq(Append(<<>>, e) \o <<>>, 1, 1)).FIELD = 1
Len(SelectSeq(Log, LAMBDA r : r.FIELD = 1)) = 1
SortSeq(Log, LAMBDA a, b : b.FIELD = 1) # <<>>
SelectInSeq(Reverse(Log), LAMBDA r : r.FIELD = 1) = 1
FoldLeft(LAMBDA last, r : IF last.FIELD = 1 THEN r ELSE last, <<>>, Log) # <<>>
FoldRight(LAMBDA r, sum : r.FIELD + sum, Log, 0) = 1
FoldSeq(LAMBDA r, last : r, 0, Log).FIELD = 1
\A r \in ToSet(Log) \cup {} : r.FIELD = 1
\E <<i, r>> \in {<<j, Log[j]>> : j \in DOMAIN Log} : r.FIELD = i
{r \in {e} : r.FIELD = 1} = {}
[Log EXCEPT ![x].FIELD = @ + 1] # <<>>
Print(e, TLCEval([a |-> 1] @@ e)).FIELD = 1`.split("\n");

test("numbers that are only passed on are no doubt", () => {
  const others = ['"time" \\in DOMAIN e', "e.args[1] = I!Result.n", 'ndJsonDeserialize("late")[20].time = 1'];
  const all = [...SELECTIONS, ...others].map((each) => `(${each.replace("FIELD", "op")})`);
  expect(doubted(all.join(" /\\ "), "ALIAS e")).toEqual([]);
});

test.each([
  ...SELECTIONS.map((each) => each.replace("FIELD", "time")),
  "x' = e",
  "x' \\in ToSet(Log)",
  "Log[1] # Log[2]",
  "Cardinality(ToSet(Log)) = 1",
  "(CHOOSE r \\in ToSet(Log) : TRUE).op = 1",
  "DOMAIN [r \\in {e} |-> 1] = x",
  "x[e] = 1",
  'LET Get(k) == e[k] IN Get("op") = With(Get, "time")',
  '\\E k \\in {"op", x} : e[k] = 1',
  "x' = [x EXCEPT ![1] = e]",
  "ToString(<<e>>) = x",
  "\\E key \\in DOMAIN e : e[key] = 1",
])("%s reads a changed number", (formula) => expect(doubted(formula)).toEqual([TIME]));

test.each([
  ["e.args[2] = 1", "0.5"],
  ["Tail(e.args)[1] = 1", "0.5"],
  ["I!Result.ms = 1", "1.5"],
  ["Log[20].in = x", "1.5"],
  ['ndJsonDeserialize("la" \\o "te")[21].time = 1', "2.5"],
  ['JsonDeserialize("wide").k299 = 1', "3.5"],
])("%s reads %s", (formula, number) => expect(doubted(formula)).toEqual([number]));

test("a view reads its whole value", () => expect(doubted("TRUE", "VIEW e")).toEqual([TIME]));
