import { describe, expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { causality, compile, formatReport } from "../../../../src/index.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";

async function failureOf(compiled: { readonly model: Outline | undefined }) {
  const model = present(compiled.model);
  const result = await check(model, { engine: "reference" });
  const figure = present(figureOf(result));
  const { causality: drawn, bands = [], facts = [] } = storyOf(figure.trace, model, figure);
  return {
    full: formatReport(result, { model, full: true }),
    text: formatReport(result, { model }),
    plainColumns: causality(figure.trace, model).columns,
    columns: drawn.columns,
    red: bands.flatMap(({ column, isFault }) => (isFault ? present(drawn.columns[column]) : [])),
    labels: bands.flatMap(({ labels, isFault }) => (isFault ? labels : [])),
    waits: drawn.waits?.flat() ?? [],
    rows: facts.map((row) => row.flatMap(({ kind, text }) => (kind === "change" ? text : [])).join("; ")),
  };
}

const steps = (text: string) => failureOf(compile(`spec S\n${text}`));

function tla(body: string, claims: string) {
  const text = `---- MODULE M ----\nEXTENDS Naturals\n${body}\n====`;
  return failureOf(
    compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `SPECIFICATION Spec ${claims}` } }),
  );
}

const gossip = (rest: string) =>
  steps(`type Person = Ann | Bob | Eve
var knows: Person -> bool = [Ann: true, _: false]
var ended: bool = false
channel ear: Person of bool max 1
action Tell(p in {Ann}) { when not knows[Bob] and ear[Bob] == []  send true to ear[Bob] }
action Hear(p in Person) { receive _ from ear[p]  knows[p] := true  ended := true }
fairness weak(p in Person): Hear(p)
fairness weak: Tell(Ann)
show news(p in Person) says "knows" if knows[p] else "has not heard"
${rest}`);

const TLA_GOSSIP = `VARIABLES knows, ended
Init == knows = [p \\in 1..3 |-> FALSE] /\\ ended = FALSE
Hear(p) == p < 3 /\\ ~knows[p] /\\ knows' = [knows EXCEPT ![p] = TRUE] /\\ ended' = (\\E q \\in 1..3 : knows[q])
Knows(q) == knows[q]
Told == ended => \\A p \\in 1..3 : Knows(p)
All == \\A p \\in 1..3 : <>knows[p]
Next == (\\E p \\in 1..3 : Hear(p)) \\/ END
Spec == Init /\\ [][Next]_<<knows, ended>> /\\ WF_<<knows, ended>>(Next)`;
const tlaGossip = (end: string, claims: string) =>
  tla(
    TLA_GOSSIP.replace(" \\/ END", end && " \\/ End").replace("Next ==", `End == ${end || "FALSE"}\nNext ==`),
    claims,
  );

describe("the witnesses of a claim", () => {
  it("are red instead of the last writer, also behind a definition", async () => {
    const { red } = await steps(`var order: 0..2 -> 0..2 = [_: 0]
var sent: bool = false
process G(i in 0..2) { a: when i == 0  order := [j in 0..2: j]  sent := true }
def obeys(g: 0..2) = G(g) at a and order[g] == 1
invariant Agree: sent => forall i, j in 1..2: obeys(i) == obeys(j)
done when sent`);
    expect(red).toEqual(["G(1)", "G(2)"]);
  });

  it("get a column without a step, in the picture and the terminal, but not in `causality`", async () => {
    const found = await gossip("invariant Told: ended => forall p in Person: knows[p]");
    expect(found).toMatchObject({ columns: ["Ann", "Bob", "Eve"], red: ["Eve"], labels: ["has not heard"] });
    expect(found.text).toMatch(/Ann +Bob +Eve\n/);
    expect(found.plainColumns).toEqual(["Ann", "Bob"]);
  });

  it("get one in TLA+", async () => {
    expect(await tlaGossip("", "INVARIANT Told")).toMatchObject({ columns: ["1", "2", "3"], red: ["3"] });
  });

  it.each(["log[k] == 0", "isEmpty(k)"])("are no participants if they are the slots of %s", async (claim) => {
    const found = await steps(`type Node = 1..2
type Slot = 1..3
var log: Slot -> 0..1 = [_: 0]
process P(i in Node) { a: when i == 2  log[1] := 1 }
def isEmpty(s: Slot) = log[s] == 0
invariant Empty: forall k in Slot: ${claim}`);
    expect(found).toMatchObject({ columns: ["P(2)"], red: ["P(2)"] });
  });

  it("are no participants if they are events", async () => {
    const { columns } = await steps(`var time: (1..2, 1..1) -> 0..1 = [_: 0]
process P(i in 1..2) { a: time[i, 1] := 1 }
invariant Early: forall e in domain(time): time[e] == 0`);
    expect(columns).toEqual(["P(1)"]);
  });
});

describe("the changes beside a sentence", () => {
  it.each([
    ["x := 1  y := 0", "x: 0 → 1"],
    ["y := x  x := 1", "x: 0 → 1; y: stays 0"],
    ["for i in 1..3 { f[i][2] := 1 }", "f[…][2]: 0 → 1"],
    ["for i in 1..2 { f[i][1] := 1  f[i][2] := 1 }", "f[…][…]: 0 → 1"],
    ["for i in 1..2 { f[i][2] := 1 }", "f[1][2], f[2][2]: 0 → 1"],
    ["for i in 1..4 { f[i][2] := if i == 2 then 2 else 1 }", "f[1, 3 and 4][2]: 0 → 1; f[2][2]: 0 → 2"],
  ])("are brief for `%s`", async (body, row) => {
    const { rows, text } = await steps(`var x: 0..1 = 0  var y: 0..1 = 0
var f: 1..4 -> 1..2 -> 0..2 = [_: [_: 0]]
process P { a: ${body} }
invariant Busy: not P at done
narration { P.a says "goes" }`);
    expect(rows[0]?.replace(" (from x)", "")).toBe(row);
    expect(text).toContain(`       ${row}\n`);
  });
});

describe("an intended stop", () => {
  const claim = "property All: forall p in Person: eventually knows[p]";

  it("lists no blocked guards, but for `--full`", async () => {
    const { waits, red, text, full } = await gossip(`done when ended\n${claim}`);
    expect([waits, red]).toEqual([[], ["Eve"]]);
    expect(text).toContain("Fair: no step is left in state 2, where the spec may end\n");
    expect(text).not.toContain("blocked");
    expect(full).toContain("these steps are blocked");
  });

  it("lists none in TLA+", async () => {
    const { waits, text } = await tlaGossip("ended /\\ UNCHANGED <<knows, ended>>", "PROPERTY All");
    expect(waits.join()).not.toContain("needs");
    expect(text).toContain("where the spec may end");
  });

  it("is none if the spec only turns off the check for deadlocks", async () => {
    const both = [await gossip(`done when true\n${claim}`), await tlaGossip("", "PROPERTY All CHECK_DEADLOCK FALSE")];
    for (const { waits, text } of both) {
      expect(waits.join()).toContain("needs");
      expect(text).toContain("these steps are blocked");
    }
  });

  it("still says what a process waits for in the middle of its work", async () => {
    const { waits, text } = await steps(`var x: 0..3 = 0
fair process Client { ask: x := 1  wait: when x == 2 }
fair process Server { serve: when x == 3 }
done when x == 1
property Served: eventually Client at done`);
    expect(waits).toEqual(["waits at wait: needs x == 2, but x = 1"]);
    expect([text.includes("x == 2"), text.includes("x == 3")]).toEqual([true, false]);
  });
});
