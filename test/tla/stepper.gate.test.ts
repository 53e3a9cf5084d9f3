import { describe, expect, it } from "vitest";
import { StateTables } from "../../src/check/report/state-tables/state-tables.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { plain } from "../../src/core/report/style.js";
import { inLanguage } from "../../src/core/report/values.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { causality } from "../../src/tools/stepping/causality/causality.js";
import { executedText } from "../../src/tools/stepping/executed-text.js";
import { replay } from "../../src/tools/stepping/replay.js";
import { graphPlaces, stateGraph } from "../../src/tools/stepping/state-graph.js";
import { createStepper } from "../../src/tools/stepping/stepper.js";
import { Walk } from "../../src/tools/stepping/walk.js";

const DOORS = `---- MODULE Doors ----
EXTENDS Naturals
CONSTANT Most
VARIABLES door, moves
Init == door = [d \\in 1..2 |-> "shut"] /\\ moves = 0
Count == moves < Most /\\ moves' = moves + 1
Open(d) == /\\ door[d] = "shut"
           /\\ door' = [door EXCEPT ![d] = "open"] /\\ Count
Shut(d) == door[d] = "open" /\\ door' = [door EXCEPT ![d] = "shut"] /\\ Count
Next == \\E d \\in 1..2 : Open(d) \\/ Shut(d)
====`;

const ROOT = `---- MODULE Hall ----
EXTENDS Doors
NoDraught == \\E d \\in 1..2 : door[d] = "shut"
FirstDoorFirst == moves = 0 => door'[2] = "shut"
Moves == moves
Safe == Init /\\ [][moves' > moves]_moves
====`;

function modelOf(settings = "", doors = DOORS): Outline {
  const config = { name: "Hall.cfg", text: `INIT Init NEXT Next CONSTANT Most = 2 CHECK_DEADLOCK FALSE ${settings}` };
  const findModule = (name: string) => (name === "Doors" ? { name: "Doors.tla", text: doors } : undefined);
  const { model, diagnostics } = compileTla(ROOT, { name: "Hall.tla", config, findModule });
  expect(diagnostics).toEqual([]);
  return present(model);
}

describe("the stepper on TLA+", () => {
  const model = modelOf("INVARIANT NoDraught PROPERTY Safe");
  const stepper = createStepper(model);
  const start = present(stepper.initialStates()[0]);
  const first = present(stepper.steps(start)[0]);

  it("describes steps in the notation of TLA+, also from a state that was stored", () => {
    const steps = stepper.steps(JSON.parse(JSON.stringify(first.state)));
    expect(steps.map(({ description, changes, breaks }) => [description, changes[0], breaks])).toEqual([
      ["Shut(1)", 'door[1]: "open" → "shut"', []],
      ["Open(2)", 'door[2]: "shut" → "open"', ["NoDraught"]],
    ]);
  });

  it("does not call a property true because its initial predicate is", () => {
    expect(stepper.claims(start).map(({ name }) => name)).toEqual(["NoDraught"]);
  });

  it("finds the definition of a step in another module", () => {
    const texts = executedText(model, start, first).map((span) => model.source.slice(span));
    expect(texts).toEqual([DOORS.split("\n").slice(6, 8).join("\n")]);
  });

  it("answers the commands of a walk", async () => {
    const walk = new Walk(stepper, { style: plain });
    expect((await walk.answer("until ~NoDraught")).text).toContain("NoDraught is false here");
    expect((await walk.answer("print <<door, moves > 1>>")).text).toContain('is <<<<"open", "open">>, TRUE>>');
    expect((await walk.answer("code")).text).toContain(" 9  Shut(d) == door[d]");
    expect(await walk.answer("print moves'")).toMatchObject({ isError: true });
  });

  it("replays a trace, and names the guard that blocks it in a repaired module", async () => {
    const trace = present((await check(model)).claims.find(({ status }) => status === "fails")?.trace);
    const options = { claim: "NoDraught", of: model };
    expect(replay(stepper, trace, options)).toMatchObject({ isIdentical: true, claim: { status: "violated" } });
    const repaired = modelOf("INVARIANT NoDraught", DOORS.replace('/\\ door[d] = "shut"', '/\\ door[3 - d] = "shut"'));
    const { stop, claim } = present(replay(createStepper(repaired), trace, options));
    expect([stop?.kind, stop?.original, claim?.status]).toEqual(["blocked", 2, "not violated"]);
    expect(stop?.reasons[0]).toContain('door[3 - d] = "shut"');
  });

  it("shows a function on 1..n by its keys", () => {
    const layOut = () => new StateTables(stepper.variables).layOut(present(first.state), start, { room: 44 });
    const table = inLanguage("tla", layOut).blocks.find((block) => block.kind === "table");
    expect(table?.rows.map(({ text, cells }) => [text, cells[0]?.text, cells[0]?.old])).toEqual([
      ["1", '"open"', '"shut"'],
      ["2", '"shut"', undefined],
    ]);
  });

  it("shows records with the same fields in one table", () => {
    const variables = ["pc", "count"].map((name) => ({ name, role: "variable", process: undefined }) as const);
    const state = { values: [1, 2].map((value) => ({ record: [["a", value] as const] })), shows: [] };
    const [table] = inLanguage("tla", () => new StateTables(variables).layOut(state, state, { room: 44 })).blocks;
    expect(table).toMatchObject({ rows: [{ text: '"a"', cells: [{ text: "1" }, { text: "2" }] }] });
  });

  it("orders the steps of a walk", () => {
    expect(causality(stepper.trace(start, [first]), model).events).toMatchObject([{ state: 1, column: 0, after: [] }]);
  });
});

describe("the state graph of TLA+", () => {
  it.each(["", "ACTION_CONSTRAINT FirstDoorFirst", "CONSTRAINT NoDraught", "VIEW Moves"])(
    "has the states of a check with `%s`",
    async (settings) => {
      const model = modelOf(settings);
      const { nodes } = present((await stateGraph(model)).graph);
      expect(nodes.filter(({ outside }) => outside.length === 0)).toHaveLength((await check(model)).counts.states);
    },
  );

  it("groups states by expressions, and finds a path to a group", async () => {
    const model = modelOf();
    const graph = present((await stateGraph(model, { by: ["NoDraught"] })).graph);
    expect(graph.nodes.map(({ label, states }) => [label, states])).toEqual([
      [["NoDraught = TRUE"], 4],
      [["NoDraught = FALSE"], 1],
    ]);
    expect(await graphPlaces(model, graph).pathTo(1)).toHaveLength(3);
    expect((await stateGraph(model, { by: ["window"] })).diagnostics[0]?.message).toContain("`window`");
  });
});
