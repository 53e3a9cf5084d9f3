import { describe, expect, it } from "vitest";
import { type Block, type Graph, sum, type Table } from "../../../../src/check/report/state-tables/blocks.js";
import { type Cell, markElements } from "../../../../src/check/report/state-tables/cell.js";
import { type Choices, StateTables } from "../../../../src/check/report/state-tables/state-tables.js";
import { present } from "../../../../src/core/base/present.js";
import { formatFixedLines } from "../../../../src/core/report/state.js";
import { createStepper } from "../../../../src/index.js";
import { type Dagre, layOutGraph } from "../../../../src/tools/pictures/pointer-graph.js";
import { sampleStates } from "../../../../src/tools/stepping/sample-states.js";
import { modelOf } from "../../../support/spec.js";

/** Takes the steps whose descriptions begin with these texts, and returns a function that lays out any of the states. */
function run(declarations: string, ...steps: readonly string[]) {
  const model = modelOf(`spec Test\n${declarations}`);
  const stepper = createStepper(model);
  const path = [present(stepper.initialStates()[0])];
  for (const step of steps) {
    const next = stepper.steps(present(path.at(-1))).find(({ description }) => description.startsWith(step));
    path.push(present(next?.state));
  }
  // The layout must not depend on declared types.
  const tables = new StateTables(stepper.variables.map(({ type, ...untyped }) => untyped));
  tables.learn([...sampleStates(model)]);
  tables.learn(path);
  const layOut = (choices: Partial<Choices> = {}, at = steps.length) =>
    tables.layOut(present(path[at]), present(path[Math.max(0, at - 1)]), { room: 50, ...choices });
  const lines = (at: number) =>
    formatFixedLines(stepper.trace(present(path[0]), []), present(path[at]).values, path[at - 1]?.values);
  return { layOut, lines, text: (choices?: Partial<Choices>) => layOut(choices).blocks.flatMap(textOf) };
}

const signs = { added: "+", removed: "−", false: "!", none: "" };

function cellText({ text, old, elements }: Cell): string {
  if (elements !== undefined) return elements.shown.map((each) => signs[each.mark ?? "none"] + each.text).join(" ");
  return old === undefined ? text : `${old}→${text}`;
}

function textOf(block: Block): string[] {
  if (block.kind === "scalars")
    return [block.values.map((each) => each.text + each.sign + cellText(each.cell)).join("; ")];
  if (block.kind === "graph")
    return [
      `graph ${block.name}: ${block.edges.map(({ from, to, isAdded }) => `${isAdded ? "+" : ""}${from}>${to}`).join(" ")}`,
    ];
  const rows = block.rows.map(({ mark, text, cells, rest = [] }) => {
    const others = rest.map(({ name, cell }) => `${name} ${cellText(cell)}`);
    return [signs[mark ?? "none"] + text, ...cells.map(cellText), ...others].join("|");
  });
  return [(block.title ?? "") + block.columns.map(({ text }) => text).join("|"), ...rows];
}

const tablesIn = (blocks: readonly Block[]): Table[] => blocks.filter((block) => block.kind === "table");

describe("the tables of a state", () => {
  const processes = `
    var turn: 1..2 = 1
    var flag: 1..2 -> bool = [i in 1..2: false]
    process P(i in 1..2) { var tries: 0..1 = 0  ask: flag[i] := true  wait: tries := 1 }
    show wants(i in 1..2) = flag[i]`;

  it("share one table among shows, labels, variables and locals, and mark only the changed cells", () => {
    expect(run(processes, "P(2)").text()).toEqual([
      "|wants|P at|flag|tries",
      "1|false|ask|false|0",
      "2|false→true|ask→wait|false→true|0",
      "turn = 1",
    ]);
  });

  it("make the keys the columns if the table is too wide, and split it if that is too wide too", () => {
    const { text, layOut } = run(processes, "P(2)");
    expect(text({ room: 22 }).slice(0, 3)).toEqual(["|1|2", "wants|false|false→true", "P at|ask|ask→wait"]);
    const narrow = tablesIn(layOut({ room: 17 }).blocks);
    expect(narrow.map(({ name }) => name)).toEqual(["wants, P at", "flag, P.tries"]);
    for (const { columns } of narrow) expect(sum(columns.map(({ width }) => width))).toBeLessThanOrEqual(17);
  });

  it("leave out hidden parts, but still list them", () => {
    const { blocks, parts } = run(processes).layOut({ hidden: new Set(["flag", "turn", "show wants"]) });
    expect(blocks.map(({ name }) => name)).toEqual(["P at, P.tries"]);
    expect(parts.map(({ name }) => name)).toEqual(["wants", "P at", "turn", "flag", "P.tries"]);
  });

  const slots = `
    var slots: 1..3 -> {owner: 1..3, locked: bool} = [s in 1..3: {owner: s, locked: false}]
    action Give(s in 1..3) { slots[s].owner := 2 }`;

  it("have a column for each field", () => {
    expect(run(slots, "Give(3)").text()).toEqual(["slots|owner|locked", "1|1|false", "2|2|false", "3|3→2|false"]);
  });

  it("have a line for each key and each process on a terminal", () => {
    expect(run(slots, "Give(3)").lines(1)).toEqual([
      { text: "slots[1] = {owner: 1, locked: false}", changed: false },
      { text: "slots[2] = {owner: 2, locked: false}", changed: false },
      { text: "slots[3] = {owner: 2, locked: false}", changed: true },
    ]);
    expect(run(processes, "P(2)", "P(2)").lines(2).slice(2)).toEqual([
      { text: "P(1) at ask, tries = 0", changed: false },
      { text: "P(2) at done, tries = 1", changed: true },
    ]);
  });

  const generals = `
    type G = A | B | C | Absent
    var heard: G -> G -> bool? = [g in G: [h in G: none]]
    action Hear(g in {B, C}, h in {A, B, C} \\ {g}) { heard[g][h] := true }`;

  it("leave out the rows of a matrix that stay empty", () => {
    const { text, layOut } = run(generals, "Hear(B, A)");
    expect(text()).toEqual(["heard|A|B|C", "B|none→true|none|none", "C|none|none|none"]);
    expect(tablesIn(layOut().blocks)[0]?.idle).toEqual(["Absent"]);
    expect(text({ hasIdleKeys: true })).toHaveLength(5);
  });

  it("name every empty row, also if a column has its number", () => {
    const { layOut } = run(
      `var child: 1..3 -> 1..2 -> bool? = [n in 1..3: [i in 1..2: none]]
      action Link(i in 1..2) { child[3][i] := true }`,
      "Link(1)",
    );
    expect(tablesIn(layOut().blocks)[0]?.idle).toEqual(["1", "2"]);
  });

  const logs = `
    var log: 1..2 -> seq of {term: 1..2, value: bool} max 2 = [s in 1..2: []]
    action Add(s in 1..2, t in 1..2) { when len(log[s]) < 2  log[s] := append(log[s], {term: t, value: true}) }`;

  it("show logs with a column for each index", () => {
    const { text, layOut } = run(logs, "Add(1, 1)", "Add(1, 2)");
    expect(text()).toEqual(["log|1|2", "1|1·true|→2·true", "2||"]);
    expect(tablesIn(layOut().blocks)[0]?.legend).toBe("term·value");
  });

  it("keep the row of a log that is always empty", () => {
    const { text } = run(logs.replace("Add(s in 1..2,", "Add(s in {1},"), "Add(1, 1)");
    expect(text().at(-1)).toBe("2||");
  });

  it.each([
    [logs, ["Add(1, 1)", "Add(2, 2)", "Add(1, 2)"]],
    [generals, ["Hear(B, A)", "Hear(C, B)"]],
    [processes, ["P(1)", "P(1)", "P(2)"]],
  ])("have the same rows, columns and widths from the initial state on (%#)", (spec, steps) => {
    const frame = (blocks: readonly Block[]) =>
      tablesIn(blocks).map(({ id, columns, rows }) => [id, columns, rows.map(({ text }) => text)]);
    expect(frame(run(spec).layOut().blocks)).toEqual(frame(run(spec, ...steps).layOut().blocks));
  });

  const messages = `
    type M = Ask(src: 1..2, urgent: bool) | Grant(src: 1..2, until_when: 0..9)
    var sent: set of M = {Ask(1, true), Ask(2, false)}
    action Reply { when Ask(1, true) in sent  sent := (sent \\ {Ask(1, true)}) union {Grant(2, 9)} }`;

  it("list a set of messages with its added and removed rows", () => {
    const { text } = run(messages, "Reply");
    expect(text()).toEqual(["sent||src|", "−|Ask|1|urgent true", "|Ask|2|urgent false", "+|Grant|2|until_when 9"]);
    expect(text({ room: 24 })).toEqual([
      "sent||src",
      "−|Ask|1|urgent true",
      "|Ask|2|urgent false",
      "+|Grant|2|until_when 9",
    ]);
  });

  it("show only its own fields for each variant", () => {
    const { text } = run(`
      type Role = Follower(votedFor: 1..2?) | Candidate(votes: set of 1..2, round: 0..9)
      var role: 1..2 -> Role = [1: Follower(none), 2: Candidate({2}, 1)]
      var seen: set of Role = {Follower(none), Candidate({2}, 1)}`);
    expect(text()).toEqual([
      "|role",
      "1|Follower(none)",
      "2|Candidate(votes: {2}, round: 1)",
      "seen||",
      "|Follower|votedFor none",
      "|Candidate|votes 2|round 1",
    ]);
  });

  it("count the elements of a bag and equal messages of a channel", () => {
    const spec = `
      type M = {n: 1..2}
      var bag: M -> 0..2 = [m in M: 0]
      channel road: 1..2 of M
      action Send { when bag[{n: 2}] < 2  bag[{n: 2}] := bag[{n: 2}] + 1  send {n: 2} to road[1] }`;
    expect(run(spec, "Send", "Send").text()).toEqual(["road|n|", "[1]|2|×1→×2", "bag|n|count", "|2|1→2"]);
  });

  it("mark the changed field in a sequence of records", () => {
    const spec = "var q: seq of {a: int, b: int} = [{a: 1, b: 1}, {a: 2, b: 2}]  action Set { q[1].b := 5 }";
    expect(run(spec, "Set").text()).toEqual(["q|a|b", "[1]|1|1→5", "[2]|2|2"]);
  });

  it.each([
    [[1, 2, 3], [2, 3, 4], "−1 2 3 +4"],
    [[1, 1], [1, 1, 1], "1 1 +1"],
    [[1, 2, 1], [2, 1], "−1 2 1"],
    [[2, 1], [1, 2, 1], "+1 2 1"],
    [[1, 2], [2, 1], "−1 2 +1"],
    [[1, 2, 3], [1, 9, 3], "1 −2 +9 3"],
  ])("align the sequences %j and %j", (before, after, text) => {
    const marked = markElements({ seq: after }, { seq: before });
    expect(marked.map(({ value, mark }) => `${signs[mark ?? "none"]}${value}`).join(" ")).toBe(text);
  });

  it("cut large values, keep their changes, and count the rest", () => {
    const spec = `
      var many: set of 1..3000 = 1..3000
      var big: 1..3000 -> bool = [i in 1..3000: false]
      action Go { when not big[2500]  big[2500] := true  many := many \\ {2000} }`;
    const [scalars, table] = run(spec, "Go").layOut().blocks;
    const elements = scalars?.kind === "scalars" ? scalars.values[0]?.cell.elements : undefined;
    expect([elements?.shown.at(-1), elements?.omitted]).toEqual([{ text: "2000", mark: "removed" }, 2970]);
    expect(table).toMatchObject({ omittedRows: 2950 });
    expect(textOf(present(table)).at(-1)).toBe("2500|false→true");
  });
});

describe("the graph of a state", () => {
  const graphsOf = (spec: string, ...steps: string[]) =>
    run(spec, ...steps)
      .text()
      .filter((line) => line.startsWith("graph"));
  const clocks = `
    var ticks: 1..3 -> 0..3 = [p in 1..3: 0]
    action Tick(p in 1..3) { when ticks[p] < 3  ticks[p] := ticks[p] + 1 }`;
  const tree = `
    type Page = {keys: seq of 1..4, children: seq of 1..4, parent: (1..4)?}
    var nodes: 1..4 -> Page = [n in 1..4: {keys: [], children: [], parent: none}]
    action Split {
      nodes[1] := {keys: [3], children: [3, 2], parent: none}
      nodes[3] := {keys: [1, 2], children: [], parent: 1}
      nodes[2] := {keys: [4], children: [], parent: 1}
    }`;

  it("shows a linked list, a tree and a relation", () => {
    const list = "var next: 1..3 -> (1..3)? = [n in 1..3: if n == 1 then 2 else none]  action Link { next[2] := 3 }";
    expect(graphsOf(list, "Link")).toEqual(["graph next: 1>2 +2>3"]);
    expect(graphsOf(tree, "Split")).toEqual(["graph nodes.children: +1>3 +1>2"]);
    const relation =
      "type T = a | b  var waits: set of (T, T) = {(a, b)}  action Wait { waits := waits union {(b, a)} }";
    expect(graphsOf(relation, "Wait")).toEqual(["graph waits: a>b +b>a"]);
  });

  it.each([
    ["a counter", clocks],
    ["votes", "var voted: 1..3 -> (1..3)? = [p in 1..3: none]  action Vote(p, q in 1..3) { voted[p] := q }"],
    ["an order", "var before: 1..3 -> set of 1..3 = [p in 1..3: {q in 1..3: q < p}]"],
    ["pairs from two sets", "var owns: set of (1..2, 5..6) = {(1, 5), (2, 6)}"],
  ])("is not drawn for %s", (_, spec) => {
    expect(graphsOf(spec)).toEqual([]);
  });

  it("is the user's choice", () => {
    const graphs = new Map([["ticks", true]]);
    expect(run(clocks, "Tick(2)").text({ graphs }).at(-1)).toBe("graph ticks: +2>1");
    const { blocks } = run(tree, "Split").layOut({ graphs: new Map([["nodes.children", false]]) });
    expect(blocks.map(({ kind }) => kind)).toEqual(["table"]);
  });

  it("puts children below their parent, in their order, with their keys", async () => {
    const dagre = (await import("@dagrejs/dagre")).default as unknown as Dagre;
    const { nodes } = layOutGraph(run(tree, "Split").layOut().blocks[0] as Graph, dagre);
    const read = nodes.toSorted((one, other) => one.y - other.y || one.x - other.x);
    expect(read.map(({ lines }) => lines.map(({ text }) => text).join(": "))).toEqual(["1: 3", "3: 1, 2", "2: 4"]);
  });
});
