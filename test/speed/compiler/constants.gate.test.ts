import { describe, expect, it, vi } from "vitest";
import { Code } from "../../../src/speed/wasm/function-builder.js";
import { agree, compiled } from "../../support/compiled.js";
import { modelOf } from "../../support/spec.js";

const rows = (count: number, row: string): string =>
  Array.from({ length: count }, (_, at) => row.replaceAll("#", String(at + 1))).join(", ");

/** Copies rows of the table `T` into the state, where both engines are compared. */
const readerOf = (table: string, row: string, read = "T[n]") =>
  modelOf(`spec Tables
    var n: 1..300 = 1
    var row: (${row})? = none
    ${table}
    action Read { row := ${read}  n := (n + 32) mod 99 + 1 }`);

function sizesOf(model: ReturnType<typeof modelOf>) {
  const encode = vi.spyOn(Code.prototype, "encode");
  try {
    compiled(model, [], 1024);
    const all = encode.mock.contexts as Code[];
    const bytes = all.reduce((sum, { size }) => sum + size, 0);
    return { bytes, locals: Math.max(...all.map(({ localCount }) => localCount)) };
  } finally {
    encode.mockRestore();
  }
}

describe("a table has its values, and little code", () => {
  it.each([
    ["sequences", "seq of int", "const T = [[i, -i] for i in 1..300]"],
    ["sets by key", "set of int", "const T = [i in 1..300: {j in 30..40: j < i}]"],
    ["wide tuples", "(int, int, int)", "const T = [(i, -i, 7) for i in 1..300]"],
    ["nodes across words", "(bool, seq of int, bool)", "const T = [(true, [i], i > 1) for i in 1..300]"],
    [
      "records",
      "{a: int, b: set of seq of int, c: int}",
      "const T = [{a: i, b: {[i], [], [9, 9]}, c: -1} for i in 1..300]",
    ],
    ["one row", "seq of int", "const Row = [1, 2]  const T = [Row for i in 1..300]"],
    ["a sparse map", "seq of int", "const T = [i in 1..300: if i mod 2 == 0 then none else [i]]"],
    ["a definition", "set of int", `def T = [${rows(100, "{#, # + 100}")}]`],
    ["an initial value", "seq of int", `var T: seq of seq of int = [${rows(100, "[#, -1]")}]`],
    ["entries", "seq of int", `var T: 1..300 -> (seq of int)? = [${rows(100, "#: [#]")}]`],
  ])("of %s", (_, row, table) => {
    const model = readerOf(table, row);
    expect(agree(model, 10)).toBe(4);
    expect(sizesOf(model).bytes).toBeLessThan(5000);
  });
});

it.each([
  ["a row that reads the state", `def T = [${rows(400, "{#, 900}")}, {n}]`, "T[402 - n]"],
  ["rows that all read the state", `def T = [${rows(100, "{#, n}")}]`, "T[n]"],
  ["the arms of a match", `def T(k: int) = match k { ${rows(400, "#: {#, 900}")}, _: {} }`, "T(402 - n)"],
])("a table with %s reuses its locals", (_, table, read) => {
  const model = readerOf(table, "set of int", read);
  expect(agree(model, 10)).toBe(4);
  expect(sizesOf(model).locals).toBeLessThan(150);
});

it.each([
  ["an error fails where it is reached", "1 div 0", "if n == 67 then T[n] else 0", 3],
  [
    "a costly row is not evaluated ahead",
    "size({i in 1..99999: forall j in 1..99999: i + j > 0})",
    "if n == 2 then T[n] else 0",
    4,
  ],
  ["a number beyond the stored ones keeps it", "5000000000", "T[201] div 1000", 4],
])("a long literal with %s", (_, last, read, states) => {
  expect(agree(readerOf(`def T = [${rows(200, "#")}, ${last}]`, "int", read), 10)).toBe(states);
});

it("a long literal counts the implications of a claim", () => {
  const claim = `invariant I: [${rows(200, "true")}, 1 < 2 => 2 < 3][n]`;
  expect(agree(readerOf(claim, "int", "n"), 10)).toBe(4);
});
