import { describe, expect, it } from "vitest";
import { withNewRuns } from "../../../../explorer/proof/settled-table.js";
import { prove } from "../../../../src/tools/prove/prove.js";
import { groupCalls } from "../../../../src/tools/prove/table/group-calls.js";
import { hint } from "../../../../src/tools/prove/table/hint.js";
import { proofTable } from "../../../../src/tools/prove/table/proof-table.js";
import type { ProofTable, TableOptions } from "../../../../src/tools/prove/table/result.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS as seconds, testSolver } from "../support.js";

useSmallBatches();

const solver = await testSolver();
const tableOf = (text: string, options?: TableOptions) => proofTable({ text }, solver, { seconds, ...options });
const SIGNS = { kept: ".", broken: "X", undecided: "?", working: "_" };
const linesOf = ({ rows }: ProofTable) =>
  rows.map(({ name, title = name, cells }) => `${cells.map(({ status }) => SIGNS[status]).join("")} ${title}`);
const rowOf = ({ rows }: ProofTable, kind: string) => rows.find((row) => (row.line ?? row).kind === kind);

const ALGORITHM = `spec Countdown
const N = 2  assume N >= 1
var x: 0.. = N  var isOpen: bool = true
fair action Down { when isOpen and x > 0  x := x - 1 }
done when x == 0
invariant Open: isOpen
property Ends: eventually x == 0
`;
const COUNTDOWN = `${ALGORITHM}progress Ends {
  while x > 0
  decreases: x
  least(k in 1..N): k
  helpful: Down
}`;

it("gives each line a row, and says proved only at the end", async () => {
  const reports: ProofTable[] = [];
  const table = await tableOf(COUNTDOWN, { every: "N", onProgress: (each) => reports.push(each) });
  expect(linesOf(groupCalls(table))).toEqual([
    ".. Open",
    ".. no errors",
    ". Ends",
    ". Ends, the wait begins",
    ".. Ends, while x > 0",
    ".. Ends, decreases: x",
    ". Ends, least(k in 1..N): k",
    ".. Ends, helpful: Down",
    ". Ends, some helpful step is enabled",
  ]);
  expect(table).toMatchObject({ status: "proved", untried: [{ name: "deadlock" }] });
  expect(rowOf(table, "property")?.fairness).toEqual(["weak fairness of `Down`"]);
  expect(new Set(reports.map((each) => linesOf(each)[2]))).toEqual(new Set(["_ Ends"]));
});

describe("a true property is neither proved nor refuted", () => {
  it("if a run breaks a line, which cannot be left out", async () => {
    const text = COUNTDOWN.replace("decreases: x", "decreases: N - x");
    const table = await tableOf(text, { without: ["Ends.1"] });
    expect(table.status).toBe("not-inductive");
    expect(table.rows.filter(({ violation, fairness }) => violation ?? fairness)).toEqual([]);
    const flaw = "`Down` raises this measure from 0 to 1";
    const cells = [{ status: "kept" }, { status: "broken", firstState: "reachable", flaw }];
    expect(rowOf(table, "decreases")).toMatchObject({ refutation: { flaw }, cells });
    const reason = "a run breaks the line `decreases: N - x`, so no lemma can help";
    expect(await hint({ text }, solver, { table })).toEqual({ kind: "none", reason });
  });

  it("if the invariants allow a state without a helpful step", async () => {
    const text = COUNTDOWN.replace("invariant Open: isOpen", "action Close { when x > N  isOpen := false  x := 1 }");
    const table = await tableOf(text);
    expect(table.status).toBe("not-inductive");
    const counterexample = { trace: { states: [{ values: [1, false] }] } };
    expect(rowOf(table, "end")?.cells).toMatchObject([{ firstState: "unreachable", counterexample }]);
    const excludes = [{ row: rowOf(table, "end")?.name }];
    expect(await hint({ text }, solver, { table, seconds })).toMatchObject({ kind: "lemma", excludes });
    expect((await tableOf(text, { lemmas: "invariant Reason: isOpen and x <= N" })).status).toBe("proved");
  });

  it("if a helpful step is not fair", async () => {
    const table = await tableOf(`${COUNTDOWN.replace("helpful: Down", "helpful: Drop")}\naction Drop { x := 0 }`);
    expect(table).toMatchObject({ status: "undecided", reason: expect.stringContaining("no fairness") });
    const refused = table.rows.filter(({ cells }) => cells[0]?.refusal);
    expect(refused.map(({ formula }) => formula)).toEqual(["eventually x == 0", "helpful: Drop"]);
  });

  it("if it has no block", async () => {
    const table = await tableOf(ALGORITHM, { also: ["Ends", "Unknown"] });
    expect(table).toMatchObject({ status: "undecided", reason: "`Ends` has no `progress` block" });
    expect(rowOf(table, "property")?.draft).toContain("helpful: Down");
  });
});

it("gives a run of the prover to its line", async () => {
  const text = `${COUNTDOWN.replace("helpful: Down", "$& when x > 1")}\nfairness weak: Down when x' < x`;
  const [table, result] = [await tableOf(text), await prove({ text }, solver, { seconds })];
  expect(result.status).toBe("undecided");
  expect(withNewRuns(table, result)).toBeUndefined();
  const merged = withNewRuns({ ...table, rows: table.rows.map((row) => ({ ...row, refutation: undefined })) }, result);
  expect(merged?.status).toBe("not-inductive");
  expect(merged?.rows.filter(({ refutation }) => refutation)).toMatchObject([{ line: { kind: "end" } }]);
});

it("does not prove a property from a false invariant", async () => {
  const table = await tableOf(`${COUNTDOWN}\naction Close { isOpen := false  x := x - min(x, 1) }`);
  expect(linesOf(table).filter((line) => !/^\.+ /.test(line))).toEqual(["..X Open", "? Ends"]);
});

it("shows a fair trace and a deadlock that need a larger size", async () => {
  const text = COUNTDOWN.replace("0.. =", "0..N =").replace("and x > 0", "$& and x != 9");
  const table = await tableOf(text, { every: "N", also: ["deadlock"] });
  expect(table.status).toBe("fails");
  expect(rowOf(table, "property")?.violation).toMatchObject({ size: 9, trace: { loop: { back: undefined } } });
  expect(rowOf(table, "deadlock")?.violation).toMatchObject({ size: 9, waits: [{}] });
});

it.each([
  ["nothing without a block", ALGORITHM, {}, ["Ends", "deadlock"]],
  ["nothing that is left out", COUNTDOWN, { without: ["Ends"], also: ["Ends"] }, ["Ends", "deadlock"]],
  ["what a model expects", `${COUNTDOWN}\nmodel m { proved no deadlock for every N }`, {}, ["Ends"]],
  ["no invariant named deadlock", `${ALGORITHM}invariant deadlock: x <= N`, { also: ["deadlock"] }, ["Ends"]],
])("argues %s", async (_, text, options, untried) => {
  const table = await tableOf(text, options);
  expect(table).toMatchObject({ status: "proved", untried: untried.map((name) => ({ name })) });
  expect(rowOf(table, "property")).toBeUndefined();
  expect(rowOf(table, "deadlock") !== undefined).toBe(text.includes("no deadlock"));
});
