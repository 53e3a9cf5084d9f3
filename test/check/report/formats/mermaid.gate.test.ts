import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { formatMermaid } from "../../../../src/check/report/formats/mermaid.js";
import { listTraces } from "../../../../src/check/report/titled-traces.js";
import type { MessageEvent, Trace } from "../../../../src/core/contracts/result.js";
import { check, compile, Source } from "../../../../src/index.js";
import { root } from "../../../support/command.js";
import { generalsResult, generalsTrace, mutexTrace, seq, state, step, variant } from "../../../support/results.js";

/*
 * What Mermaid 11 reads of a sequence diagram is a grammar of lines. This is the part of it that is written here: stricter than
 * Mermaid's own, so that no text can be taken for anything else. A text has its signs only as entity codes.
 */
const text = '(?:[^#;<>%&"`\\\\$@\\n\\r]|#[0-9]+;|<br/>)+';
const participant = new RegExp(`^participant (p[0-9]+) as ${text}$`);
const note = new RegExp(`^Note over (p[0-9]+)(?:,(p[0-9]+))?: ${text}$`);
const message = new RegExp(`^(p[0-9]+)(?:->>|-x|--\\))(p[0-9]+): ${text}$`);

/** @throws Error at the first line that is not of the grammar, or names somebody before it is declared */
function refuseMalformed(diagram: string): void {
  const [first, ...lines] = diagram.replace(/\n$/, "").split("\n");
  if (first !== "sequenceDiagram") throw new Error(`it begins with ${first}`);
  const known = new Set<string>();
  let open = 0;
  for (const line of lines.map((each) => each.replace(/^ {4}/, ""))) {
    const declared = participant.exec(line)?.[1];
    const used = (note.exec(line) ?? message.exec(line))?.slice(1).filter((name) => name !== undefined);
    if (/(^|: )\s*(no)?wrap:/.test(line)) throw new Error(`a directive: ${line}`);
    if (declared !== undefined) known.add(declared);
    else if (used?.every((name) => known.has(name))) continue;
    else if (line === "loop infinitely often") open += 1;
    else if (line === "end" && open > 0) open -= 1;
    else throw new Error(`it is not of the grammar: ${line}`);
  }
  if (open > 0) throw new Error("a loop does not end");
}

const diagramOf = async (source: Source, claims: readonly string[]): Promise<string> => {
  const { model } = compile(source.text, { name: source.name });
  if (model === undefined) throw new Error("the spec is wrong");
  const [behaviour] = listTraces(await check(model, { claims, engine: "reference" }));
  if (behaviour === undefined) throw new Error("there is no behaviour");
  return formatMermaid(behaviour);
};

describe("Mermaid", () => {
  it("draws messages when they are received, lost ones with a cross", () => {
    const [behaviour] = listTraces(generalsResult);
    expect(behaviour && formatMermaid(behaviour)).toBe(`sequenceDiagram
    participant p1 as Michael
    participant p2 as John
    participant p3 as system
    p3->>p2: Plan(1)
    Note over p2: 1. John reads letter 1 —<br/>written[John]: 0 → 2,<br/>read[John]: 0 → 1
    p2-xp1: Plan(2)
    Note over p1,p3: Together fails
`);
  });

  it("draws what is in transit at the end, and says when what comes late was sent", async () => {
    const letters = new Source(
      "letters.steps",
      `spec Letters
type Node = 1..3
channel net: (Node, Node) of 1..9, fifo
var got: set of 1..9 = {}
init { send 7 to net[3, 1] }
process P(i in Node) {
  ask: when i == 1
       send 1 to net[1, 2]
       send 2 to net[1, 3]
  end: goto done
}
action Hear(i in Node, j in Node) { receive n from net[j, i]  got := got union {n} }
done when true
reachable First: 1 in got and P(1) at done`,
    );
    expect(await diagramOf(letters, ["First"])).toBe(`sequenceDiagram
    participant p1 as P(1)
    participant p2 as P(2)
    participant p3 as P(3)
    Note over p1: 1. ask → end
    Note over p1: 2. end → done
    p1->>p2: 1, sent at 1
    Note over p2: 3. Hear(2, 1) — got: {} → {1}
    p3--)p1: 7, there from the start
    p1--)p3: 2, sent at 1, still in transit
    Note over p1,p3: First is reached
`);
  });

  it("puts the cycle of a lasso into a loop", () => {
    const [first, second] = mutexTrace.states;
    if (first === undefined || second?.step === undefined) throw new Error("the trace has a step");
    const back = { ...second.step, from: "a", to: "b" };
    const trace = { ...mutexTrace, states: [first, second], loop: { start: 0, back, fairness: [] } };
    const diagram = formatMermaid({ title: "F fails", trace });
    refuseMalformed(diagram);
    expect(diagram.split("\n").map((line) => line.trim())).toContain("loop infinitely often");
    expect(diagram.split("\n").slice(-4, -2)).toEqual(["    Note over p1: a → b — b[1]: false → true", "    end"]);
  });

  it("says of a behaviour that stays where it is that it does", () => {
    const trace = { ...generalsTrace, loop: { start: 2, back: undefined, fairness: [] } };
    expect(formatMermaid({ title: "F fails", trace }).split("\n").slice(-3)).toEqual([
      "    Note over p1,p3: stays in state 2 for ever",
      "    Note over p1,p3: F fails",
      "",
    ]);
  });

  it("escapes what would be read as its own signs", () => {
    const trace = {
      ...generalsTrace,
      states: [state(undefined, []), state(step("A", [], { says: "a;b #1: <i>\n%%x nowrap: $$x$$" }), [])],
    };
    expect(formatMermaid({ title: "x", trace })).toContain(
      "Note over p1: 1. a#59;b #35;1: #60;i#62;␊#37;#37;x nowrap#58; #36;#36;x#36;#36;\n",
    );
  });

  it("keeps to the grammar whatever the names are", () => {
    const evil = 'end\n%%{init}%% <img src=x> #quot; ;"`\\ $$x$$ wrap: p1->>p2: loop@{}\u202e\u2028```';
    const sent: MessageEvent = { kind: "send", channel: evil, key: variant(evil), message: variant(evil) };
    const taken = step(evil, [variant(evil)], { says: evil, messages: [sent, { ...sent, kind: "lose" }, sent] });
    const trace: Trace = {
      variables: [{ name: evil, role: "channel", process: undefined }],
      states: [state(undefined, [seq(variant(evil))]), state(taken, [seq()])],
      loop: { start: 0, back: taken, fairness: [] },
    };
    refuseMalformed(formatMermaid({ title: evil, trace }));
    refuseMalformed(formatMermaid({ title: evil, trace: { ...trace, loop: undefined } }));
  });

  it("breaks labels into lines and cuts off what is very long", () => {
    const says = `shows ${"a long story ".repeat(40)}`;
    const trace = { ...generalsTrace, states: [state(undefined, []), state(step("A", [], { says }), [])] };
    const [described = ""] = /Note over p1: (.*)/.exec(formatMermaid({ title: "x", trace })) ?? [];
    const lines = described.replace("Note over p1: ", "").split("<br/>");
    expect(lines.slice(0, 2)).toEqual(["1. shows a long story a long", "story a long story a long story"]);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(32);
    expect(lines.join(" ")).toHaveLength(301);
    expect(lines.at(-1)).toMatch(/…$/);
  });

  it("leaves out the middle of a trace that Mermaid would not draw, and says so", () => {
    const taken = (count: number) => state(step("A", [count % 7], { says: `step ${count} & more` }), []);
    const states = [state(undefined, []), ...Array.from({ length: 5000 }, (_, index) => taken(index))];
    const diagram = formatMermaid({ title: "x", trace: { variables: [], states } });
    refuseMalformed(diagram);
    expect(diagram.length).toBeLessThanOrEqual(50_000);
    expect(diagram.length).toBeGreaterThan(49_800);
    const [, from = "", to = ""] = /: states ([0-9,]+) to ([0-9,]+) are left out/.exec(diagram) ?? [];
    const [first, last] = [from, to].map((number) => Number(number.replace(",", "")));
    expect(diagram).toContain(`: ${Number(first) - 1}. step`);
    expect(diagram).not.toContain(`: ${first}. step`);
    expect(diagram).not.toContain(`: ${last}. step`);
    expect(diagram).toContain(`: ${Number(last) + 1}. step`);
    expect(diagram).toContain(": 5000. step 4999 #38; more");
  });

  it.each([
    ["two_generals", "Together"],
    ["clocks_as_told", "ClockCondition"],
    ["broken/vector_clocks_no_merge", "TellsOrder"],
    ["store_buffers", "BothRead"],
  ])("keeps to the grammar for a behaviour of %s", async (name, claim) => {
    const path = join(root, "specs", `${name}.steps`);
    refuseMalformed(await diagramOf(new Source(path, readFileSync(path, "utf8")), [claim]));
  });

  it.each([
    ["sequenceDiagram\n    participant p1 as a;b\n", "not of the grammar"],
    ["sequenceDiagram\n    participant p1 as a\n    p1->>p2: x\n", "not of the grammar"],
    ["sequenceDiagram\n    participant p1 as a\n    loop infinitely often\n", "does not end"],
    ["graph TD\n", "begins with graph TD"],
  ])("is refused when it is not of the grammar: %j", (diagram, reason) => {
    expect(() => refuseMalformed(diagram)).toThrow(reason);
  });
});
