import { expect, it } from "vitest";
import { formatMermaid } from "../../../../src/check/report/formats/mermaid.js";
import { formatTraceLines } from "../../../../src/check/report/trace.js";
import { present } from "../../../../src/core/base/present.js";
import { plain } from "../../../../src/core/report/style.js";
import { createStepper } from "../../../../src/index.js";
import { sceneOf } from "../../../../src/tools/pictures/scene/scene.js";
import { formatSpaceTimeSvg } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { modelOf } from "../../../support/spec.js";

async function follow(text: string, lines: string) {
  const stepper = createStepper(modelOf(`spec S\n${text}`));
  const followed = await stepper.follow({ lines });
  if (followed.kind === "invalid") throw new Error(JSON.stringify(followed.diagnostics));
  const trace = stepper.trace(present(followed.start), followed.steps);
  const refused = trace.states.flatMap((state, at) => (state.refused ?? []).map((each) => `${at} ${each}`));
  return { kind: followed.kind, trace, model: stepper.model, refused };
}

const FLAGS = `var flag: 1..2 -> bool = [_: false]
process P(i in 1..2) { var j: 1..2 = 3 - i
  up: flag[i] := true
  wait: when not flag[j]
  down: flag[i] := false }`;

const POST = `type Node = 1..2
var got: Node -> int = [_: 0]
channel inbox: Node of Node, duplicating
action Send(n in Node) { send n to inbox[3 - n] }
action Take(n in Node) { receive _ from inbox[n]  got[n] += 1 }
action Win(n in Node) { when got[n] > 50  got[n] := 0 }`;

it("a refused line belongs to its state, with the values that block the step", async () => {
  const { trace, refused } = await follow(FLAGS, "P(1)\nP(2)\nrefused P(2)\nrefused P(1): down");
  expect(trace.states).toHaveLength(3);
  expect(refused).toEqual(["2 P(2) waits because flag[1] is true", "2 P(1): down cannot be taken here"]);
});

const OBSTACLES = `const On = false
const Max = 2
type N = 1..3
type M = A | B
var up: N -> bool = [_: false]
var n: int = 2
var jobs: set of N = {}
channel c: N of M max 1
def peers(i: N) = N \\ {i}
def isUp(i: N) = not On and up[i]
action Put { send A to c[1] }`;

it.each([
  ["when exists i in N: up[i]", "up[1] is false, up[2] is false, up[3] is false"],
  ["when not On => exists i in peers(1): isUp(i)", "isUp(2) is false, isUp(3) is false"],
  ["when isUp(3)", "up[3] is false"],
  ["when n < Max or (n, 1) == (7, 1)", "n is 2"],
  ["when On", "On is false"],
  ["pick j in jobs { n := j }", "jobs is empty"],
  ["send B to c[1]", "c[1] is full"],
  ["receive B from c[1]", "c[1] is [A]"],
  ["receive B from c[2]", "c[2] is empty"],
])("a refusal at `%s` has values, and no formula", async (body, values) => {
  const { refused } = await follow(`${OBSTACLES}\naction Go { ${body} }`, "Put\nrefused Go");
  expect(refused).toEqual([`1 Go waits because ${values}`]);
});

it("a run that fails later keeps its earlier refusals, and not the line that fails", async () => {
  const { kind, refused } = await follow(POST, "refused Win(1)\nSend(1)\nrefused Take(2)");
  expect([kind, refused]).toEqual(["fails", ["0 Win(1) waits because got[1] is 0"]]);
});

it("a refusal keeps its place if the report drops copies of messages", async () => {
  const takes = "Send(1)\nTake(2)\n".repeat(10);
  const { kind, refused } = await follow(POST, `${takes}refused Win(2)\n${takes}`);
  expect([kind, refused]).toEqual(["fits", ["20 Win(2) waits because got[2] is 10"]]);
});

it("the text, the diagrams and the scene show a refusal", async () => {
  const { trace, model } = await follow(POST, "Send(1)\nrefused Win(2)\nTake(2)");
  const words = "Win(2) waits";
  const marked = formatTraceLines(trace, { style: plain }).flatMap((line) => /^ {2}([\d⊘]) /.exec(line)?.[1] ?? []);
  expect(marked).toEqual(["0", "1", "⊘", "2"]);
  expect(formatSpaceTimeSvg(trace, model)).toContain(words);
  expect(formatMermaid({ title: "run", trace })).toContain(words);
  const { frames, ending } = present(sceneOf(trace, model));
  expect(frames.map(({ refused }) => refused.includes(words))).toEqual([false, true, false]);
  expect(ending.steps).toContain(words);
});
