import { describe, expect, it } from "vitest";
import { formatMermaid } from "../../../../src/check/report/formats/mermaid.js";
import { tagsOf } from "../../../../src/check/report/messages/step-tags.js";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile } from "../../../../src/index.js";
import { layOut, type Story } from "../../../../src/tools/pictures/space-time/layout.js";
import { drawLegend } from "../../../../src/tools/pictures/space-time/shapes.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { PALETTE } from "../../../../src/tools/pictures/svg-file.js";
import { textOfRow } from "./inspect-layout.js";

async function draw({ model }: { readonly model: Outline | undefined }) {
  const figure = present(figureOf(await check(present(model), { engine: "reference" })));
  const story = storyOf(figure.trace, present(model), figure);
  return { trace: figure.trace, story, layout: layOut(story, { width: 900 }) };
}

const retry = await draw(
  compile(`spec Retry
var charges: 0..2 = 0
channel requests of 1..1
process Client {
  ask: send 1 to requests
  wait: either reply { when charges > 0 } or timeout { goto ask }
}
process Server {
  var seen: set of 1..1 = {}
  idle: receive k from requests
        if not (k in seen) { charges := charges + 1  seen := {k} }
        goto idle
  on crash says "the power fails" { seen := {}  goto idle }
}
invariant Once: charges <= 1
done when true`),
);

describe("crashes and named branches in a diagram", () => {
  it("have a box and a row of their own, which says what is forgotten", () => {
    const { events } = retry.layout;
    const boxes = events.flatMap(({ kind, text }) => text.lines.map((line) => `${kind}: ${line}`));
    expect(boxes).toEqual(["marked: timeout", "crash: crash", "fault: charges = 2"]);
    expect(textOfRow(retry.layout, 5)).toBe("the power fails seen: {1} → {}");
    expect(formatMermaid({ title: "", trace: retry.trace })).toMatch(/timeout.*← crash/s);
  });

  it.each(["wide", "narrow"] as const)("break the line until the next step, in the %s form", (form) => {
    const { columns, rows, events } = layOut(retry.story, { width: 900 }, form);
    expect(events[4]?.kind).toBe("crash");
    const hasLine = (y: number) => columns[1]?.pieces.some(({ top, bottom }) => top <= y && y <= bottom);
    expect(rows.slice(4).map(({ y }) => hasLine(y))).toEqual([true, false, true]);
  });

  it.each([
    ["done", 1],
    ["a", 2],
  ])("leave, after `goto %s`, %i pieces of the line", async (label, pieces) => {
    const { layout } = await draw(
      compile(`spec S var x: 0..2 = 0  process P { a: goto a  on crash { x := 1  goto ${label} } }
        process Q { b: when x == 1  x := 2 }  invariant I: x < 2`),
    );
    expect(layout.columns[0]?.pieces).toHaveLength(pieces);
  });

  it("are in the legend, beside arrows that name their channel", () => {
    expect(retry.story.causality.arrows.map(({ label }) => label)).toEqual(["requests 1", "requests 1"]);
    expect(
      drawLegend(retry.story, "wide", PALETTE)
        .map(({ text }) => text)
        .join(),
    ).toBe("message,crash,named step,part of claim changes,cause of failure");
  });

  it("follow from the name of an action only if that is plain", () => {
    const step = present(retry.trace.states[1]?.step);
    const tags = (names: string) => names.split(" ").flatMap((name) => tagsOf({ ...step, kind: "action", name }));
    expect(tags("CrashAndRecover LeaderCrashes reboot_node ElectionTimeout ExpireLease").join()).toBe(
      "crash,crash,reboot,timeout,expire",
    );
    expect(tags("DetectCrash AfterCrash CrashReport RestartTimer RestartElection ResetTimeout")).toEqual([]);
  });
});

describe("the changes of a claim", () => {
  const changesOf = ({ facts = [], changes = [] }: Story) =>
    facts.map((own, at) => [...own.flatMap(({ text, isOfClaim }) => (isOfClaim ? text : [])), ...present(changes[at])]);

  it("follow a number", () => {
    expect(changesOf(retry.story)).toEqual([[], [], [], ["charges: 0 → 1"], [], ["charges: 1 → 2"]]);
  });

  it("follow the witnesses of a quantifier, also where a part has no value yet", async () => {
    const { story } = await draw(
      compile(`spec S var log: seq of 1..2 = []  action Add { log := append(log, 2 - len(log)) }
        invariant I: forall i, j in 1..len(log): i < j => log[i] <= log[j]`),
    );
    expect(story.changes).toEqual([["log[1] = 2"], ["log[2] = 1"]]);
  });

  it("follow the variables if a witness cannot be written", async () => {
    const { story } = await draw(
      compile(`spec S type N = symmetric 2  var x: N -> 0..2 = [n in N: 0]  action Up(n in N) { x[n] := x[n] + 1 }
        invariant I: forall n in N: x[n] < 2`),
    );
    expect(changesOf(story)).toEqual([["x[N#1]: 0 → 1"], ["x[N#1]: 1 → 2"]]);
  });

  it("follow TLA+, where a restart ends a crash", async () => {
    const text = `---- MODULE M ----
VARIABLE s
Init == s = [i \\in {1, 2} |-> 0]
Crash(i) == s[i] = 0 /\\ s' = [s EXCEPT ![i] = 1]
Restart(i) == s[i] = 1 /\\ s' = [s EXCEPT ![i] = 2]
Next == \\E i \\in {1, 2} : Crash(i) \\/ Restart(i)
I == \\A i \\in {1, 2} : s[i] # 2
====`;
    const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT I" };
    const { story } = await draw(compileTla(text, { name: "M.tla", config }));
    expect(story).toMatchObject({
      marks: ["crash", "restart"],
      crashes: ["stops", undefined],
    });
    expect(changesOf(story)).toEqual([["s[1]: 0 → 1"], ["s[1]: 1 → 2"]]);
  });
});
