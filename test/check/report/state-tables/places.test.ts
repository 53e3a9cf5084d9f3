import { expect, test } from "vitest";
import { StateTables } from "../../../../src/check/report/state-tables/state-tables.js";
import { present } from "../../../../src/core/base/present.js";
import { inLanguage } from "../../../../src/core/report/values.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";

/** Returns the texts of the tables for the state in which an assertion fails. */
async function linesOf(algorithm: string): Promise<readonly string[]> {
  const text = `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC\n(* --algorithm A { ${algorithm} } *)\n====`;
  const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "SPECIFICATION Spec" } });
  const { variables, states } = present((await check(present(model), { engine: "reference" })).faults[0]).trace;
  const last = present(states.at(-1));
  const { blocks } = inLanguage("tla", () => {
    const tables = new StateTables(variables);
    tables.learn(states);
    return tables.layOut(last, last, { room: 80 });
  });
  return blocks.flatMap((block) => {
    if (block.kind === "scalars") return block.values.map(({ text, sign, cell }) => text + sign + cell.text);
    const rows = block.kind === "table" ? block.rows : [];
    return [block.name, ...rows.map((row) => [row, ...row.cells].map(({ text }) => text).join(" | "))];
  });
}

test.each([
  ["1", "2", "0"],
  ['"p"', '"q"', '"s"'],
])("the processes %s, %s and %s have places instead of `pc` and `stack`", async (first, second, single) => {
  const lines = await linesOf(`procedure Lock() { test: assert FALSE; return }
    process (P \\in {${first}, ${second}}) variables t = 7; { a: call Lock(); cs: skip }
    process (S = ${single}) { serve: skip }`);
  expect(lines).toEqual(["S at serve", "P at, t", `${first} | test in Lock, then at cs | 7`, `${second} | a | 7`]);
});

test("with recursion, the stack shows the values of outer calls", async () => {
  const lines = await linesOf(
    "procedure F(n = 0) { f: assert n < 2; call F(n + 1); g: return } { a: call F(1); b: skip }",
  );
  expect(lines.slice(0, 3)).toEqual(["A at f in F, then at g in F, then at b", "n = 2", "stack"]);
});
