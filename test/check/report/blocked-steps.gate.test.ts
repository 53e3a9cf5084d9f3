import { describe, expect, it } from "vitest";
import { formatBlocked, formatBlockedLines } from "../../../src/check/report/blocked-steps.js";
import { formatJson } from "../../../src/check/report/formats/json.js";
import { formatMermaid } from "../../../src/check/report/formats/mermaid.js";
import { listTraces } from "../../../src/check/report/titled-traces.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/index.js";
import { formatVerdictLines } from "../../support/reports.js";

const resultOf = (text: string, engine: "reference" | "generated") => {
  const { model } = compile(text, { name: "waits.steps" });
  if (model === undefined) throw new Error("it does not compile");
  return check(model, { engine });
};

const stuck = `spec Stuck
type P = 1..2
type Letter = Ask(p: P) | Ack
var x: 0..5 = 0
var idle: set of P = {}
channel road: P of Letter max 1
channel post of Letter
init { send Ack to road[1]  send Ack to road[2] }
action Empty(p in idle) { x := 1 }
action Second(p in P, q in idle \\ {p}) { x := 1 }
action Full(p in P) { send Ack to road[p] }
action Other(p in P) { receive Ask(r) from road[p]  x := r }
action Picks { x := 2  pick y in idle { x := y } }
action Many(p in 1..9) { when x > p }
process Q(i in P) {
  first: either { when x > 2 or i == 3 } or { pick j in P { when forall k in P: x >= j + k } }
  third: receive Ack from post
}
process R { only: when x == 0 and
                       idle != {} }
invariant Bound: x < 9
`;

describe.each(["reference", "generated"] as const)("by the %s engine", (engine) => {
  it("shows what everybody waits for in a deadlock", async () => {
    const result = await resultOf(stuck, engine);
    const [deadlock] = result.claims;
    expect(formatBlockedLines(deadlock?.waits ?? [], plain)).toEqual([
      "     Many(1), Many(2) and Many(3), line 14: when x > p — x is 0",
      "     6 more branches of Many, line 14",
      "     R at only, line 19: when x == 0 and idle != {} — idle != {} is false, idle is {}",
      "     Q(1) and Q(2) at first, line 16: when x > 2 or i == 3 — x > 2 is false, x is 0, i == 3 is false",
      "     Q(1) and Q(2) at first, line 16: when forall k in P: x >= j + k — j is 1, k is 1, x >= j + k is false, x is 0",
      "     Q(1) and Q(2) at first, line 16: when forall k in P: x >= j + k — j is 2, k is 1, x >= j + k is false, x is 0",
      "     Empty, line 9: p in idle — idle is {}",
      "     Second, line 10: q in idle \\ {p} — idle is {}",
      "     Full(1), line 11: send Ack to road[p] — road[1] is [Ack], which is full",
      "     Full(2), line 11: send Ack to road[p] — road[2] is [Ack], which is full",
      "     Other(1), line 12: receive Ask(r) from road[p] — road[1] is [Ack]",
      "     Other(2), line 12: receive Ask(r) from road[p] — road[2] is [Ack]",
      "     Picks, line 13: pick y in idle — idle is {}",
    ]);
    const rank = expect.any(Number);
    expect(JSON.parse(formatJson(result, undefined)).claims[0].waits[2]).toEqual({
      kind: "action",
      name: "Full",
      reason: "full",
      line: 11,
      text: "send Ack to road[p]",
      ways: [
        { arguments: [1], bindings: [], parts: [{ text: "road[1]", value: { seq: [{ variant: "Ack" }] } }], rank },
        { arguments: [2], bindings: [], parts: [{ text: "road[2]", value: { seq: [{ variant: "Ack" }] } }], rank },
      ],
      untold: 0,
    });
    const [behaviour] = listTraces(result);
    expect(behaviour && formatMermaid(behaviour).replaceAll("<br/>", " ")).toContain(
      "Note over p1,p3: R at only, line 19: when x == 0 and idle != {} — idle != {} is false, idle is {}\n",
    );
  });

  it("does not speak of those who are done", async () => {
    const text =
      "spec Half var x: bool = false process P { a: skip } process Q { b: when x c: x := true } invariant I: true";
    const [deadlock] = (await resultOf(text, engine)).claims;
    expect(formatBlockedLines(deadlock?.waits ?? [], plain)).toEqual(["     Q at b, line 1: when x — x is false"]);
  });

  it("shows what leaves no initial state: the last that leaves nothing", async () => {
    const printedFor = async (declarations: string): Promise<string[]> => {
      const text = `spec None type P = 1..3\n${declarations} action A { x := 1 } invariant I: x < 4`;
      return formatVerdictLines(await resultOf(text, engine), plain).slice(0, -1);
    };
    expect(await printedFor("var x: P = any var y: P in {z in P: z > x} \\ {2, 3}")).toEqual([
      "Incomplete: there is no initial state.",
      "     y, line 2: var y: P in {z in P: z > x} \\ {2, 3} — {z in P: z > x} is {2, 3}",
      "     y, line 2: var y: P in {z in P: z > x} \\ {2, 3} — {z in P: z > x} is {3}",
      "     y, line 2: var y: P in {z in P: z > x} \\ {2, 3} — {z in P: z > x} is {}",
    ]);
    expect(await printedFor("var x: P = any init { when x > 1 pick q in P { when q > x + 1 } }")).toEqual([
      "Incomplete: there is no initial state.",
      "     init, line 2: when x > 1 — x is 1",
      "     init, line 2: when q > x + 1 — q is 1, x is 2",
      "     init, line 2: when q > x + 1 — q is 2, x is 2",
      "     init, line 2: when q > x + 1 — q is 3, x is 2",
      "     other initial values, line 2",
    ]);
    expect(await printedFor("var x: P = any constraint K: x > 3")).toEqual([
      "Incomplete: there is no initial state inside K.",
    ]);
  });
});

it("a deadlock of PlusCal omits the labels at which no process is, unless nothing else is blocked", () => {
  const ways = [{ arguments: [1], bindings: [], parts: [] }];
  const wait = { kind: "action", from: undefined, reason: "false", line: 5, ways, untold: 0 } as const;
  const elsewhere = { ...wait, name: "cs", text: 'pc[self] = "cs"' };
  expect(formatBlocked([elsewhere, { ...wait, name: "try", text: "free" }])).toEqual(["try(1), line 5: free"]);
  expect(formatBlocked([elsewhere])).toEqual(['cs(1), line 5: pc[self] = "cs"']);
});

it("a long list has one line for each action and condition, unless it is shown in full", async () => {
  const actions = [1, 2, 3, 4, 5, 6, 7].map((n) => `action A${n}(j in 1..4) { when phase[j] == 4 + ${n} }`);
  const text = `spec Jobs var phase: 1..4 -> int = [j in 1..4: j] var now: int = 2
    ${actions.join(" ")} action Tick { when now < 2 }`;
  const waits = (await resultOf(text, "reference")).claims[0]?.waits ?? [];
  const lines = formatBlocked(waits);
  expect(lines[0]).toBe("A1(1), line 2: when phase[j] == 4 + 1 — phase[j] is 1; this condition blocks 3 more");
  expect(lines.slice(7)).toEqual(["Tick, line 2: when now < 2 — now is 2"]);
  expect(formatBlockedLines(waits, plain, true)).toHaveLength(29);
});

it("a wait in a second call names the lock, and not the number of the call", async () => {
  const text = `spec Locks var disk: bool = false var net: bool = true
    procedure acquire(var busy: bool) { take: when not busy  busy := true }
    process P { go: acquire(disk)  acquire(net) }`;
  const [deadlock] = (await resultOf(text, "reference")).claims;
  expect(formatBlocked(deadlock?.waits ?? [])).toEqual(["P at acquire.take, line 2: when not net — net is true"]);
});
