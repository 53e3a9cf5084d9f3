import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { State } from "../../../src/core/interpreter/semantics/frame.js";
import { valuesOf } from "../../../src/core/model/values/domain.js";
import type { Value } from "../../../src/core/model/values/value.js";
import { isInvariant } from "../../../src/tools/prove/check/obligations.js";
import { Runner, statesOf } from "../../../src/tools/prove/concrete/runner.js";
import { conjunctsOf } from "../../../src/tools/prove/find/format-invariant.js";
import { Problem, ProofRefused } from "../../../src/tools/prove/problem.js";
import { splitByLabels } from "../../../src/tools/prove/table/by-labels.js";
import { everyChoices } from "../../../src/tools/prove/table/every-choices.js";
import { hint } from "../../../src/tools/prove/table/hint.js";
import { proofTable } from "../../../src/tools/prove/table/proof-table.js";
import type { ProofTable, TableOptions } from "../../../src/tools/prove/table/result.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { AMPLE_SECONDS as seconds, testSolver } from "./support.js";

useSmallBatches();

const solver = await testSolver();
const inputOf = (body: string) => ({ text: `spec S\n${body}\n` });
const tableOf = (body: string, options?: TableOptions) => proofTable(inputOf(body), solver, { seconds, ...options });
const SIGNS = { kept: ".", broken: "X", undecided: "?", working: "_" };
const signsOf = ({ rows }: ProofTable) => rows.map(({ cells }) => cells.map(({ status }) => SIGNS[status]).join(""));

const PETERSON = `var flag: 0..1 -> bool = [_: false]  var turn: 0..1 = 0
process P(i in 0..1) {
  raise: flag[i] := true
  give: turn := 1 - i
  wait: when not flag[1 - i] or turn == i
  cs: flag[i] := false  goto raise
}
invariant Mutex: not (P(0) at cs and P(1) at cs)`;
const LOCK = `const N = 2  var lock: bool = false
process P(i in 1..N) {
  take: when not lock  lock := true
  cs: lock := false  goto take
}
invariant Mutex: forall i, j in 1..N: i != j => not (P(i) at cs and P(j) at cs)`;
const COUNTERS = `var x: 0..3 = 0  var y: 0..3 = 0  var z: bool = false
action Up { when x < 3  x := x + 1  y := y + 1 }
action Flip { z := not z }
action Copy { when z  x := y }`;

describe("a table agrees with an enumeration of all states", () => {
  it.each([
    ["a weak invariant", PETERSON, "not-inductive"],
    ["a wrong algorithm", PETERSON.replace("turn := 1 - i", "turn := i"), "fails"],
    ["an error that only its own row shows", `${COUNTERS} invariant A: y <= 3`, "not-inductive"],
    ["a step invariant", `${COUNTERS} step invariant A: x' >= x  invariant B: x == 3 => y > 1`, "not-inductive"],
    ["false rows", `${COUNTERS} invariant A: x < 2  invariant B: z or y == 1`, "fails"],
    ["an error in a row", `${COUNTERS} invariant A: 3 div (3 + x - y) >= 0`, "not-inductive"],
    ["a reachable error", COUNTERS.replace("x < 3", "z"), "fails"],
    ["a proof", `${COUNTERS} invariant A: x == y  step invariant B: x' >= x`, "proved"],
  ])("for %s", async (_, body, status) => {
    const table = await tableOf(body);
    expect(table.status).toBe(status);
    const { model } = new Problem(inputOf(body));
    const runner = new Runner(model);
    const all = model.variables
      .reduce<Value[][]>((heads, { type }) => heads.flatMap((head) => valuesOf(type).map((v) => [...head, v])), [[]])
      .map((values) => new State(values));
    const holds = (claim: number, state: State, from?: State) => runner.truthOf(claim, from, state) === true;
    const given = all.filter((state) => model.claims.every((_, at) => !isInvariant(at, model) || holds(at, state)));
    const isIn = (states: readonly State[], state: State) => states.some((each) => each.equals(state));
    const reachable = statesOf(runner.expand(undefined));
    for (const state of reachable)
      for (const actor of runner.actors)
        for (const next of statesOf(runner.expand(state, actor))) if (!isIn(reachable, next)) reachable.push(next);

    for (const [claim, { kind, cells, violation, searches = [] }] of table.rows.entries()) {
      const breaks = (from: State | undefined, step?: number, actors = runner.actors) =>
        (from ? actors.flatMap((actor) => runner.expand(from, actor).ends) : runner.expand(undefined).ends)
          .filter(({ transition }) => transition === (step ?? transition))
          .some(({ result }) =>
            result instanceof State ? kind !== "errors" && !holds(claim, result, from) : kind === "errors",
          );
      expect(violation !== undefined).toBe([undefined, ...reachable].some((state) => breaks(state)));
      for (const { states, isComplete } of searches) if (isComplete) expect(states).toBe(reachable.length);
      expect(cells[0]?.status).toBe(breaks(undefined) ? "broken" : "kept");
      for (const [step, cell] of cells.slice(1).entries()) {
        expect(cell.status).toBe(given.some((state) => breaks(state, step)) ? "broken" : "kept");
        if (cell.status === "kept") continue;
        const { trace, relevant } = present(cell.counterexample);
        const first = runner.engine.stateOf(present(trace.states[0]).values);
        expect(isIn(given, first)).toBe(true);
        expect(cell.firstState).toBe(isIn(reachable, first) ? "reachable" : "unreachable");
        const actor = present(runner.actors.find((each) => breaks(first, step, [each])));
        const isForcedBy = (slots: readonly number[]) =>
          all.every(({ values }) => {
            const mixed = values.map((value, slot) => (slots.includes(slot) ? present(first.values[slot]) : value));
            const state = new State(mixed);
            // A variable that can only turn the step into an error does not matter to an invariant.
            const hasError = runner.expand(state, actor).ends.some(({ result }) => !(result instanceof State));
            return hasError || breaks(state, step, [actor]);
          });
        expect(isForcedBy(relevant)).toBe(true);
        for (const slot of relevant) expect(isForcedBy(relevant.filter((each) => each !== slot))).toBe(false);
      }
    }
  });
});

describe("a table", () => {
  it("shows the real step of a false row, and not a smaller one that is unreachable", async () => {
    const { rows } = await tableOf(`${COUNTERS} invariant A: x < 3`);
    expect(rows[0]?.violation?.trace?.states).toHaveLength(4);
    expect(rows[0]?.cells[1]?.firstState).toBe("reachable");
  });

  it("keeps no step for rows that contradict each other", async () => {
    const table = await tableOf(`${COUNTERS} invariant A: z  invariant B: not z`);
    expect([table.status, ...signsOf(table)]).toEqual(["fails", "X???", ".???", ".???"]);
  });

  it("calls no state unreachable after a search that was cut", async () => {
    const { status, rows } = await tableOf("var x: int = 0  action A { x := x + 1 }  invariant I: x != 90000000");
    expect(status).toBe("not-inductive");
    expect(rows[0]).toMatchObject({ searches: [{ isComplete: false }], cells: [{}, { firstState: "unknown" }] });
  });

  it.each([
    ["x < 7", 7],
    ["N > 1", 1],
  ])("finds the size at which `%s` is false", async (formula, N) => {
    const body = `const N = 2  var x: 0..N = 0  action Up { when x < N  x := x + 1 }  invariant I: ${formula}`;
    expect(await tableOf(body, { every: "N" })).toMatchObject({ status: "fails", rows: [{ violatedAt: { N } }, {}] });
  });

  it("finds a bug that needs more processes than any counterexample", async () => {
    const table = await tableOf(LOCK.replace("when not lock", "when not lock or i == 4"), { every: "N" });
    expect(table).toMatchObject({ status: "fails", rows: [{ violatedAt: { N: 4 } }, {}] });
  });

  it("proves nothing about a sequence that outgrows its room", async () => {
    const grow = (old: string) =>
      tableOf(`var s: seq of bool = []  action A { s := append(${old}, true) }  invariant I: len(s) >= 0`);
    expect(await grow("s")).toMatchObject({ status: "proved", room: undefined });
    const table = await grow("[b for b in s when b]");
    expect(table).toMatchObject({ status: "undecided", room: 4, reason: expect.stringContaining("no bound") });
  });

  it("proves nothing with a row that cannot be encoded, and refuses such a step", async () => {
    const body = "const N = 2  var x: int = 0  def total = (fold a = 1 for i in 1..N: a * i)";
    const table = await tableOf(`${body}  action A { skip }  invariant I: total > x`, { every: "N" });
    expect([table.status, ...signsOf(table)]).toEqual(["undecided", "??", ".."]);
    await expect(tableOf(`${body}  action A { x := total }`, { every: "N" })).rejects.toThrow(ProofRefused);
  });

  it("is undecided at its time limit", async () => {
    const table = await tableOf(LOCK, { seconds: 0 });
    expect([table.status, ...signsOf(table)]).toEqual(["undecided", "???", "???"]);
  });

  it("has a row for a claim that no model names, and none for one that only fails in another model", async () => {
    const body = `${COUNTERS} invariant A: x >= y  invariant New: x <= y  invariant Never: x < 3  invariant Off: z
      model m { holds A }  model other { fails Never }`;
    const table = await tableOf(body, { without: ["Off"] });
    expect(table).toMatchObject({ status: "proved", leftOut: ["Never", "Off"] });
  });

  it("gives each found lemma a row, and reports the cells before the verdict", async () => {
    const reports: ProofTable[] = [];
    const lemmas = "invariant Reason:\n  forall p in 1..N:\n    (P(p) at cs => lock)\n    and not P(p) at done";
    const table = await tableOf(LOCK, { every: "N", lemmas, onProgress: (each) => reports.push(each) });
    expect(table.status).toBe("proved");
    expect(table.rows.map(({ kind }) => kind)).toEqual(["written", "found", "found", "errors"]);
    expect(reports.at(-1)).toMatchObject({ status: "working", rows: table.rows });
    expect(structuredClone(table)).toEqual(table);
  });
});

describe("hints", () => {
  it.each([
    ["Peterson's lock", PETERSON, {}],
    ["a lock for every N", LOCK.replace("invariant", "inductive invariant"), { every: "N" }],
    ["a spec whose lemma has no row", `${COUNTERS} invariant A: x <= y  invariant B: x == y`, { without: ["B"] }],
  ])("lead to the proof of %s, with one search for lemmas", async (_, start, options) => {
    let [body, table] = [start, await tableOf(start, options)];
    const searching = new Set<number>();
    for (let round = 0; round < 6 && table.status === "not-inductive"; round++) {
      const next = await hint(inputOf(body), solver, {
        ...options,
        seconds,
        table,
        onProgress: () => searching.add(round),
      });
      if (next.kind === "lemma") body += `\ninvariant ${next.name}: ${next.formula}`;
      table = await tableOf(body, options);
    }
    expect([table.status, ...searching]).toEqual(["proved", 0]);
    expect(await hint(inputOf(body), solver, { table })).toEqual({ kind: "none", reason: "the proof is complete" });
  });

  it("are not kept for another algorithm", async () => {
    const body = `${COUNTERS} invariant A: x <= y  invariant B: x == y`;
    const options = { seconds, without: ["B"] };
    expect(await hint(inputOf(body), solver, options)).toMatchObject({ formula: "x == y" });
    const changed = body.replace("y: 0..3 = 0", "y: 0..4 = 1").replace("x := y }", "skip }");
    expect(await hint(inputOf(changed), solver, options)).not.toMatchObject({ formula: "x == y" });
  });

  it("do not help a false row", async () => {
    const answer = await hint(inputOf(`${COUNTERS} invariant A: x < 3`), solver, { seconds });
    expect(answer).toMatchObject({ kind: "none", reason: "`A` is false, so no lemma can help" });
  });
});

it.each([
  ["(a or b) and (c => d)", ["a or b", "c => d"]],
  ["a and b => c and d", ["a and b => c and d"]],
  ["a and exists i in S: b and c", ["a", "exists i in S: b and c"]],
  ["forall i in {j in S: p}: b and c", ["forall i in {j in S: p}: b", "forall i in {j in S: p}: c"]],
  ["not forall i in S: b and c", ["not forall i in S: b and c"]],
])("splits `%s` into its conjuncts", (formula, parts) => {
  expect(conjunctsOf(formula)).toEqual(parts);
});

it.each([
  [
    "forall p in S: <P(p) at a> + <P(p) at b> == x[p]",
    ["forall p in S: P(p) at {a, b} => x[p] == 1", "forall p in S: not P(p) at {a, b} => x[p] == 0"],
  ],
  [
    "3 * <W at a> + y == x + <W at b> + 1",
    ["W at a => y + 2 == x", "W at b => y == x + 2", "not W at {a, b} => y == x + 1"],
  ],
  ["<P at a> + <Q at a> == x", undefined],
  ["z => y + <P at a> == x", undefined],
  ["2 * (y + <P at a> + 1) == x", undefined],
])("words `%s` by labels, if that is exact", (short, cases) => {
  const formula = short.replace(/<(.*?)>/g, "(if $1 then 1 else 0)");
  expect(splitByLabels(formula)).toEqual(cases ?? [formula]);
});

it("offers the integers for a proof for every value, and prefers N", () => {
  const choices = everyChoices(inputOf(`const Fast = true  const Max = 3  var x: 0..Max = 0  ${LOCK}`));
  expect(choices).toEqual({ names: ["Max", "N"], preferred: ["N"] });
});
