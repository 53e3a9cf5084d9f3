import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { check, formatReport } from "../../../../src/index.js";

/* The forms are those of Apalache's ADR-015, for the types of its ADR-002. */

const [one, two] = [{ "#bigint": "1" }, { "#bigint": "2" }];

async function itfOf(declaration: string, value: string) {
  const text = String.raw`---- MODULE M ----
\* @typeAlias: pair = <<Int, $flag>>;
(* @typeAlias: flag = Bool; @typeAlias: ENTRY = [at: Int, by: Str]; *)
Quoted == "(* @type: Str;"
${declaration}
Init == x = ${value} /\ y = 1
Next == UNCHANGED <<x, y>>
Never == y = 0
====`;
  const { model } = compileTla(text, { name: "M.tla", claims: ["Never"] });
  const itf = JSON.parse(present(formatReport(await check(present(model)), { format: "itf" })));
  return { types: itf["#meta"].varTypes, x: itf.states[0].x };
}

test.each([
  ["Int -> Int", "<<2>>", { "#map": [[one, two]] }],
  ["Str -> Set(Int)", "[a |-> {}]", { "#map": [["a", { "#set": [] }]] }],
  ["NODE -> Seq(Str)", "<<>>", { "#map": [] }],
  ["Set(<<Int, Str>>)", '{<<1, "a">>}', { "#set": [{ "#tup": [one, "a"] }] }],
  ["{ Set: Int -> Bool, n: Int }", "[Set |-> <<TRUE>>, n |-> 2]", { Set: { "#map": [[one, true]] }, n: two }],
  ["None(UNIT) | Some(Int -> Int)", '[tag |-> "Some", value |-> <<>>]', { tag: "Some", value: { "#map": [] } }],
])("a variable of the type %s has its form", async (type, value, x) => {
  expect(await itfOf(`VARIABLES\n\\* @type: ${type};\nx, y`, value)).toEqual({ types: { x: type, y: "Int" }, x });
});

test.each([
  ["VARIABLE y,\n(*\n @type: Seq($pair); *)\n\\* more\nx", "<<>>", "Seq(<<Int, Bool>>)"],
  ["\\* @type: Set(ENTRY);\nVARIABLE x\nVARIABLE y", "{[at |-> 1]}", "Set([at: Int, by: Str])"],
  ["VARIABLES\n\\* @type: Int -> // the key\n\\*   Str;\nx, y", "<<>>", "Int -> Str"],
  ["VARIABLES\n\\* @type: Int -> Int;\ny, x", "<<1>>", "Seq(Int)"],
  ["VARIABLES y,\n\\* @type: Int -> Str;\nx", "<<1>>", "Seq(Int)"],
  ["VARIABLES y,\n\\* @type: Set(Int;\nx", "{1}", "Set(Int)"],
  ["VARIABLES y,\n\\* @type: $unknown;\nx", "TRUE", "Bool"],
])("%j with the value %s has the type %s", async (declaration, value, x) => {
  expect((await itfOf(declaration, value)).types).toEqual({ x, y: "Int" });
});
