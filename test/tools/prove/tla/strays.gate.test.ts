import { expect, test } from "vitest";
import { tlaTable } from "../../../../src/tools/prove/tla/table/tla-table.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { smallInput } from "./traps.js";

const solver = await testSolver();

test.each([
  ['"normal"', 'y = "service"'],
  ['"normal"', 'y # "normal"'],
  ["A", "y = B"],
  ['[p \\in 1..2 |-> "normal"]', 'y[2] \\in {"service", "test"}'],
  ['[mode |-> "normal", log |-> <<>>, by |-> A]', 'y.mode = "service"'],
  ['{"normal"}', '"service" \\in y'],
  ['<<"normal">>', 'y = <<"service">>'],
  ["{}", "y # {}"],
  ["<<>>", "Len(y) > 0"],
])("the table has a counterexample to induction if y stays %s, and a step needs %s", async (first, guard) => {
  const input = smallInput({
    declarations: "CONSTANTS A, B VARIABLE y",
    config: "CONSTANTS A = A B = B",
    init: `x = 0 /\\ y = ${first}`,
    next: `${guard} /\\ x' = 1 /\\ y' = y`,
    inv: "x = 0",
  });
  const { status, reason, rows } = await tlaTable(input, solver, { seconds: AMPLE_SECONDS });
  expect(status, reason).toBe("not-inductive");
  expect(rows[0]?.cells[1]?.counterexample).toBeDefined();
});
