import { describe, expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile } from "../../../../src/index.js";
import { layOut, layOutInWindow, type Story } from "../../../../src/tools/pictures/space-time/layout.js";
import { layoutUntil } from "../../../../src/tools/pictures/space-time/moment.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { withValues } from "../../../../src/tools/stepping/causality/claim-reason.js";
import { compileSpec } from "../../../support/models.js";
import { textOfRow } from "./inspect-layout.js";

async function failureOf({ model }: { readonly model: Outline | undefined }, seed?: number): Promise<Story> {
  const figure = present(figureOf(await check(present(model), { engine: "reference", seed })));
  return storyOf(figure.trace, present(model), figure);
}

function bandsOf({ bands = [], causality }: Story): readonly string[] {
  return bands.map(({ column, from, to = "", labels, isFault }) =>
    `${isFault ? "red " : ""}${causality.columns[column]} ${from}..${to} ${labels.join()}`.trim(),
  );
}

const door = (claim: string, guard = "") =>
  compile(`spec Door
var inside: set of 1..2 = {}
process P(i in 1..2) {
  out: inside := inside union {i}
  cs: ${guard} inside := inside \\ {i}
}
${claim}`);
const bakery = await failureOf(compileSpec("specs/broken/bakery_no_choosing.steps", "two"));
const generals = await failureOf(compileSpec("specs/byzantine.steps", "three"));

describe("the bands of a diagram", () => {
  it("last as long as a `show`, and are red where they break the claim", () => {
    expect(bandsOf(bakery)).toEqual([
      "P(1) 10..15 number 1",
      "red P(1) 15.. in critical section",
      "P(2) 7..18 number 1",
      "red P(2) 18.. in critical section",
    ]);
    expect(bakery.reason).toBe("P(1) at cs and P(2) at cs");
    expect(generals.reason).toBe("obeys(Zoe) = retreat and wanted = attack");
    expect(bandsOf(generals)).toEqual(["red Zoe 4.. no majority: retreats"]);
  });

  it.each([
    ["size({i in 1..2: P(i) at cs}) <= 1", ["red P(1) 1.. at cs", "red P(2) 2.. at cs"]],
    ["size(inside) <= 1", ["red P(1) 1.. in inside", "red P(2) 2.. in inside"]],
    ["not P(2) at cs", ["red P(2) 1.. at cs"]],
  ])("need no `show` for %s", async (claim, bands) => {
    expect(bandsOf(await failureOf(door(`invariant Alone: ${claim}`)))).toEqual(bands);
  });

  it("end at the step that closes a loop, if that changes the `show`", async () => {
    const bands = bandsOf(await failureOf(compileSpec("examples/partial_cut.steps", "cut"), 1));
    expect(bands.findLast((band) => band.startsWith("West"))).toBe("West 7..11 leader");
  });

  it("follow a function of TLA+", async () => {
    const text = `---- MODULE Vote ----
VARIABLE role
Init == role = [s \\in {1, 2} |-> "idle"]
Rise(s) == role' = [role EXCEPT ![s] = IF @ = "idle" THEN "running" ELSE "leader"]
Next == \\E s \\in {1, 2} : Rise(s)
One == role[1] = "leader" => role[2] # "leader"
====`;
    const config = { name: "Vote.cfg", text: "INIT Init NEXT Next INVARIANT One" };
    const story = await failureOf(compileTla(text, { name: "Vote.tla", config }));
    expect(bandsOf(story)).toEqual([
      '1 1..2 role = "running"',
      'red 1 2.. role = "leader"',
      '2 3..4 role = "running"',
      'red 2 4.. role = "leader"',
    ]);
  });

  it("show the processes that wait in a deadlock, and the one that starves", async () => {
    expect(bandsOf(await failureOf(door("", "when size(inside) == 1")))).toEqual(["red P(1) 2..", "red P(2) 2.."]);
    expect(bandsOf(await failureOf(door("", "when size(inside) == 0")))).toEqual(["red P(1) 1..", "red P(2) 2.."]);
    expect(bandsOf(await failureOf(compileSpec("specs/dijkstra.steps", "two")))).toContain(
      "red P(1) 0.. never: P(1) at cs",
    );
  });
});

describe("the lanes of a diagram", () => {
  const storyFor = (text: string) => failureOf(compile(`spec S var x: 0..2 = 0 ${text}`));

  it.each([
    [
      "0",
      "W at a ~> W at done",
      "never: W at done",
      "at a is enabled in state 0 but not in state 1, so weak fairness does not force it: needs x == 0, but x = 1",
    ],
    ["2", "eventually W at done", "never: W at done", "waits at a for ever, as in state 0: needs x == 2, but x = 0"],
  ])("include a process that starves for x == %s", async (value, claim, label, wait) => {
    const story = await storyFor(`fair process W { a: when x == ${value} }
      fair process R { b: x := 1 - x  goto b }  property Served: ${claim}`);
    expect(bandsOf(story)).toEqual([`red W 0.. ${label}`]);
    expect(story.causality.waits).toEqual([[], [wait]]);
  });

  it("include deadlocked processes that are renamed or take no step", async () => {
    const story = await storyFor(`process A { a: x := 1  b: when x == 2 }  process B { c: when x == 2 }
      narration { A.a by "one" }`);
    expect(bandsOf(story)).toEqual(["red one 1..", "red B 0.."]);
    expect(story.causality.waits?.[1]).toEqual(["waits at c: needs x == 2, but x = 1"]);
  });

  it("include a participant with the name of a mailbox", async () => {
    const story = await storyFor(`channel q of bool max 1  action Put { send true to q }
      process R { a: receive _ from q  x := 1 }  invariant I: x == 0  narration { Put by "q" }`);
    expect(story.causality.columns).toEqual(["q", "R"]);
  });
});

describe("the reason in the last row", () => {
  it("has values for bound names, but not for fields or in strings", () => {
    expect(withValues('f[i].i = "i" /\\ ii \\in 1..i', [{ name: "i", value: 2 }])).toBe(
      'f[2].i = "i" /\\ ii \\in 1..2',
    );
  });

  it("keeps a name that its own quantifier binds", () => {
    expect(withValues("forall j, i in S: j <= i", [{ name: "i", value: 2 }])).toBe("forall j, i in S: j <= i");
  });

  it.each([
    "{vote[i] for i in Node}",
    "[f[i] for k in S, i in T]",
    "{i in Node: vote[i] > 0}",
    "[i in Node: vote[i]]",
    "{k + i for (k, i) in Pairs}",
    "exists k in S, Put(i) in box: i > k",
    "the i in S: f[i]",
    "let i = x: f[i]",
    "fold i = 0 for k in S: i + k",
    "match m { Put(i): f[i], _: 0 }",
    "{i: 1, j: 2} == Put(i: 3)",
    "{vote[i] : i \\in Node}",
    "{i \\in Node : vote[i] > 0}",
    "[i \\in Node |-> vote[i]]",
    "\\E k \\in S, <<j, i>> \\in T : i > k",
    "CHOOSE i \\in S : f[i]",
    "LET F(i) == f[i] IN F(1)",
    "SelectSeq(s, LAMBDA i : i > 0)",
    "[i|->1] \\in [i : S]",
  ])("keeps the bound name or field of %s", (text) => {
    expect(withValues(text, [{ name: "i", value: 2 }])).toBe(text);
  });

  it.each(["(i in S) and {f[k] + i for k in 1..i}", "\\A k \\in S : i \\in f[k]", "{i: i}.i"])("fills %s", (text) => {
    expect(withValues(text, [{ name: "i", value: 2 }])).toBe(text.replace(/(?<!\.)\bi\b(?!:)|(?<=\.\.)i/g, "2"));
  });

  it("keeps its conclusion if it is long", async () => {
    const { reason } = await failureOf(door("invariant Alone: size({each in 1..2: each in inside}) <= 1"));
    expect(reason).toMatch(/, so 2 <= 1 is false$/);
  });

  it("quotes a failing assertion", async () => {
    const { reason } = await failureOf(door("", "assert size(inside) == 1"));
    expect(reason).toContain("size(inside) == 1");
    expect(reason).toContain("inside = {1, 2}");
  });
});

describe("the rows and arrows of a diagram", () => {
  const room = { width: 880, height: 520 };

  it.each(["byzantine", "broken/dijkstra_no_question", "broken/bakery_no_choosing", "broken/clocks_same_time"])(
    "of %s have the wide form in the explorer at 1280 × 720 and 1366 × 650, also above the next steps",
    async (name) => {
      const story = await failureOf(compileSpec(`specs/${name}.steps`));
      for (const height of [489, 513]) expect(layOut(story, { width: 716, height }).form).toBe("wide");
      for (const height of [288, 331, 354, 443])
        for (const width of [716, 766]) expect(layOutInWindow(story, { width, height }).form).toBe("wide");
      const { headerHeight, height } = layOutInWindow(story, { width: 766, height: 443 });
      expect(headerHeight + height).toBeLessThanOrEqual(443);
    },
  );

  it("scroll in the wide form with up to four columns, however crowded, except on a phone", async () => {
    const fence = await failureOf(compileSpec("specs/bakery_memory.steps", "one_fence"));
    for (const story of [bakery, fence]) {
      for (const height of [200, 860]) expect(layOutInWindow(story, { ...room, height }).form).toBe("wide");
      expect(layOutInWindow(story, { width: 389, height: 200 }).form).toBe("narrow");
    }
  });

  it("do not repeat a sentence on a phone, but keep the write of a race", async () => {
    const dijkstra = await failureOf(compileSpec("specs/broken/dijkstra_no_question.steps"));
    const rowOf = (story: Story, row: number): string => textOfRow(layOut(story, { width: 389 }), row);
    expect(rowOf(dijkstra, 1)).toBe("P(2) wants to enter trying");
    expect(rowOf(dijkstra, 3)).toBe("P(2) lowers its flag c[2]");
    expect(rowOf(dijkstra, 6)).toContain("b[1]: true → false");
    expect(rowOf(generals, 3)).toContain("sends retreat to Zoe");
  });

  it("keep only the races in the narrow form", () => {
    const { form, arrows } = layOut(bakery, { ...room, height: 300 });
    expect([form, ...arrows.map(({ style }) => style)]).toEqual(["narrow", "read-write", "read-write"]);
  });

  it("name the reader and the writer of a variable", () => {
    expect(bakery.causality.arrows.map(({ label }) => label)).toEqual([
      "P(1) reads number[2] = 0 before P(2) writes",
      "P(2) reads number[1] = 0 before P(1) writes",
      "P(1) reads number[2] = 1 from\u00a0P(2)",
    ]);
  });

  it("keep each label off the other arrows", () => {
    const { arrows } = layOut(bakery, { width: 863, height: 563 });
    expect(arrows.map(({ pieces }) => pieces.length)).toEqual([2, 2, 2]);
  });

  it("set the lie apart", () => {
    const { events, arrows } = layOut(generals, room);
    expect(events.map(({ kind }) => kind)).toEqual(["step", "step", "marked", "fault"]);
    expect(events[2]?.text.lines).toEqual(["lie"]);
    expect(arrows.map(({ label, tone }) => `${label.text.lines} ${tone}`)).toEqual([
      "attack 0",
      "attack 0",
      "retreat 1",
      "attack 0",
    ]);
  });

  it("end at the present while a run plays", () => {
    const layout = layOut(generals, room);
    const now = present(layout.rows[1]).y + 10;
    const { events, bands, arrows } = layoutUntil(layout, now);
    expect([events.length, bands.length]).toEqual([1, 0]);
    expect(arrows.map(({ pieces }) => pieces.at(-1)?.at(-1)?.y)).toEqual([
      expect.closeTo(now),
      expect.closeTo(now),
      undefined,
      undefined,
    ]);
  });
});

describe("the words of a diagram", () => {
  const storyFor = (text: string) => failureOf(compile(`spec S ${text}`));

  it("name the field that a step has read, with its value at that time", async () => {
    const story = await storyFor(`var jobs: 1..1 -> {owner: 0..2, tries: 0..1} = [_: {owner: 0, tries: 0}]
process W { look: when jobs[1].owner == 0  count: jobs[1].tries := 1  claim: assert jobs[1].owner == 0 }
process T { steal: when W at claim  jobs[1].owner := 2 }  done when true`);
    const labels = story.causality.arrows.map(({ label }) => label);
    expect(labels).toContain("W reads jobs[1].owner = 0 before T writes");
    expect(labels).toContain("W reads jobs[1].owner = 2 from\u00a0T");
  });

  it("put a shared value at no later step of its writer", async () => {
    const story = await storyFor(`var x: 0..1 = 0  process P { a: x := 1  b: skip  c: skip }
invariant I: P at c => x == 0`);
    expect(bandsOf(story)).toEqual(["red P 2.. at c"]);
  });

  it.each([1, 12])("keep a false quantifier with %i conditions in the reason", async (count) => {
    const { reason } = await storyFor(`var s: set of 1..2 = {}  var x: 0..1 = 0  action A { s := {1}  x := 1 }
invariant I: (exists d in s: ${Array(count).fill("d > x").join(" and ")}) or x == 0`);
    expect(reason).toMatch(/^“exists d in s: d > x.*” is false; .*x = 1/);
  });
});
