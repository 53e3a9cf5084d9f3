import { expect, test } from "vitest";
import { parseConfig } from "../../../src/tla/syntax/config.js";
import { parseModules } from "../../../src/tla/syntax/parse.js";
import { inModule, marked } from "./outline.js";

const files = [
  "Init == x = 0",
  "-- MODULE M --\n====",
  "---- MODULE M\nA == 1\n====",
  "---- MODULE M ----\nA == 1",
  "---- MODULE M ----\nA == 1\n===",
];

const bodies = [
  "A == a /\\ b \\/ c",
  "A == x = 1 = 2",
  "A == []x = 1",
  "A == 6 \\div -2 * 3",
  "A == x = 1 && y = 2",
  "A == /\\ a\n      \\/ b\n      /\\ c",
  "A == /\\ IF a\n     THEN b ELSE c",
  "A == /\\ (a\n     /\\ b)",
  "Init = x = 0",
  "A == 1\nInit = x = 0",
  "F(a) = a",
  "Init == x == 0",
  "Init == /\\ x = 0\n        /\\ y == 0",
  "Init == x = 0 /\\ y == 0",
  "A == LET b = 1 IN b",
  "A == x != 0",
  "A == f[x] != 0",
  "A == !x",
  "A == x' := 1 + y = 2",
  "A == IF a THEN b\nB == 1",
  "A == IF a then b ELSE c",
  "A == if a THEN b ELSE c",
  "A == a and b",
  "A == LET b == 1\nB == 2",
  "A == [x \\in S -> 0]",
  "A == [a -> 1, b -> 2]",
  "A == [a |-> 1, b = 2]",
  "A == [a = 1]",
  "A == a -> b",
  "A == [f EXCEPT [1] = 2]",
  "A == [][Next]",
  "A == WF(Next) /\\ WF_vars",
  "A == \\E x in S : x",
  "A == \\E x \\in S x",
  "A == (1 + {2\nB == 1",
  "A == (1 + 2))",
  "A == 1 +\nB == 2",
  "A == /\\ a\n     /\\\nB == 2",
  "A == /\\ x = 1\n        y = 2",
  "A == {1, 2,}",
  "A == x<-1",
  "A == S \\subseteg T",
  "A == F()",
  "A == 'text'",
  'A == "text',
  'A == "a\\d"',
  "A == 1;",
  "A == 1_000",
  "A ==\u00a01",
  "größe == 1",
  "A == 1 (* a (* b *)",
  "A == 1 *)",
  "// comment",
  "VARIABLES x y\nA == 1",
  "VARIABLES x,\nInit == 1",
  "VARIABLE STATE",
  "variables x",
  "VARAIBLES x",
  "VARIABLE x\nEXTENDS Naturals",
  "INSTANCE N WITH a = 1",
];

const configurations = [
  "INVARIANTS A, B",
  "INIT Init; NEXT Next",
  "SPECIFICATON Spec",
  "invariant A",
  "TYPE A",
  "_RL_REWARD A",
  "SPECIFICATION: Spec",
  "INIT NEXT Next",
  "INIT A INIT B",
  "N = 3",
  "CONSTANT N = 3 INVARIENT A",
  "CONSTANT N == 3",
  "CONSTANT N = 1..3",
  "CONSTANT N = <<1>>",
  "CONSTANT N <- 3",
  "CONSTANT N = {a b}",
  "CONSTANT N =\nINIT Init",
  "CHECK_DEADLOCK false",
  "INVARIANT x > 0",
  inModule(""),
];

test("each typical mistake has its place, a message and mostly a hint", async () => {
  const results = [
    ...[...files, ...bodies.map(inModule)].map((text) => ({ text, ...parseModules(text, 0) })),
    ...configurations.map((text) => ({ text, ...parseConfig(text, 0) })),
  ];
  expect(results.filter(({ diagnostics }) => diagnostics.length !== 1)).toEqual([]);
  const printed = results.flatMap(({ text, diagnostics }) => diagnostics.map((each) => marked(text, each)));
  await expect(`${printed.join("\n")}\n`).toMatchFileSnapshot("mistakes.txt");
});
