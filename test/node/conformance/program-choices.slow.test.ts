import { describe, expect, it } from "vitest";
import { textOf } from "../../support/models.js";
import { violations } from "../../support/schema.js";
import { modelOf } from "../../support/spec.js";
import { LOCK_PROGRAM, moduleOf, reportOn } from "./support.js";

const lock = modelOf(textOf("examples/lock.steps"));

it("refuses a program that does not start or answer, and a replay that is no path", async () => {
  expect(await reportOn(lock, [], { command: ["no such program"] })).toMatch(/^error E0796: .*no such program\nhint/);
  expect(await reportOn(lock, [], { command: [`${LOCK_PROGRAM}/x`] })).toMatch(/^error E0796: .*cannot be started/);
  expect(await reportOn(lock, ["-e", "throw 'oh'"])).toMatch(/^error E0796: .*status 1 before.*standard error: oh/s);
  expect(await reportOn(lock, [LOCK_PROGRAM], { replay: ["Release"] })).toMatch(/^error E0798: .*not enabled/);
});

it("is undecided if `maxStates` leaves out states", async () => {
  expect(await reportOn(lock, [LOCK_PROGRAM], { maxStates: 2 })).toMatch(/^undecided/);
});

/** `answer`: an expression over the request `r`. */
const answering = (answer: string): string[] => [
  "-e",
  `require("readline").createInterface(process.stdin).on("line", (line) => {
    const r = JSON.parse(line);
    console.log(JSON.stringify({ id: r.id, ...(${answer}) }));
  })`,
];

describe.each([
  [".steps", modelOf("spec M  var x: 0..2 = 0  def isSet = x > 0  action Roll { pick n in 1..2 { x := n } }")],
  ["TLA+", moduleOf("VARIABLE x\nisSet == x > 0\nInit == x = 0\nRoll == \\E n \\in 1..2 : x' = n\nNext == Roll")],
])("choices in %s", (_, model) => {
  const x = "(r.start ? 0 : r.choices.n)";

  it.each([
    [`{ state: { x: ${x} }, follows: ["n"] }`, /^matches\n.*on the tested paths, which took each step at least once/],
    ["{ state: { x: r.start ? 0 : 1 } }", /^matches\n.*did not take all.*chose other outcomes/s],
    ['{ state: { x: r.start ? 0 : 1 }, follows: ["n"] }', /^fails\n.*--replay 'Roll with n = 2'/s],
    [`${x} === 2 ? process.exit(1) : { state: { x: ${x} } }`, /^fails\n.*last request.*--replay 'Roll with n = 2'/s],
    ["{ state: { isSet: !r.start } }", /^undecided\n/],
  ])("%s", async (answer, report) => {
    expect(await reportOn(model, answering(answer))).toMatch(report);
  });
});

it.each([
  ["its initial state", "{ cap: (globalThis.cap = r.start?.cap ?? cap) }"],
  ["the order of its names", "r.id % 2 ? { cap: 1, all: [1, 2] } : { all: [1, 2], cap: 1 }"],
  ["the order of a set", "{ all: r.id % 2 ? [1, 2] : [2, 1], cap: 1 }"],
])("is undecided about a stub that varies only %s", async (_, state) => {
  const model = modelOf(`spec M  var cap: 1..2 = 1  var n: 0..2 = 0  var all: set of 1..2 = {1, 2}
    init { pick c in 1..2 { cap := c } }  action Inc { when n < cap  n := n + 1 }`);
  expect(await reportOn(model, answering(`{ state: ${state} }`))).toMatch(/^undecided\n.*never changed/);
});

it("is undecided if the program's choices keep an action from being called", async () => {
  const model = modelOf(`spec M  var n: 0..2 = 0
    action Try { either ok { n := 2 } or busy { n := 1 } }  action Free { when n == 2  n := 0 }`);
  const report = await reportOn(model, answering("{ state: { n: r.start ? 0 : 1 } }"));
  expect(report).toMatch(/^undecided\n.*never called `Free`.*`follows`/s);
});

it.each([
  ["process.exit(1)", /^undecided\n.*may have used `m`.*The program ended.*\| corrupt/s],
  ['{ error: "no" }', /^undecided\n.*may have used `m`.*The program reported an error/s],
  ['{ error: "no", follows: ["m"] }', /^undecided\n.*has failed after it read `m`/],
])("answers a choice that the hidden state may not allow with %s", async (failure, report) => {
  const model = modelOf(`spec M  var sent: set of 1..2 = {}  var n: 0..1 = 0
    action Add { when n == 0  pick m in 1..2 { sent := {m}  n := 1 } }
    action Take { pick m in sent { sent := {}  n := 0 } }`);
  const answer = `r.action === "Take" ? (console.error("corrupt"), ${failure}) : { state: { n: r.start ? 0 : 1 } }`;
  expect(await reportOn(model, answering(answer))).toMatch(report);
});

it("fails a program that crashes in an action whose answers have never followed a choice", async () => {
  const model = modelOf(`spec M  var sent: set of 1..2 = {}  var n: 0..1 = 0
    action Add { when n == 0  pick m in 1..2 { sent := {m}  n := 1 } }
    action Take { pick m in sent { sent := {}  n := 0 } }`);
  const answer = `(globalThis.calls = r.start ? 0 : calls + 1) === 4 ? process.exit(1) : { state: { n: calls % 2 } }`;
  expect(await reportOn(model, answering(answer))).toMatch(/^fails\n.*after 4 steps.*At Take, the program ended/s);
});

it.each(['{"id":1}', '{"id":1,"state":{}}', '{"id":1,"state":null,"error":null}'])("the schema refuses %s", (line) => {
  expect(violations("protocol", JSON.parse(line))).not.toEqual([]);
});

it("writes requests without spaces, in a fixed order, and as the schema says", async () => {
  const model = modelOf(`spec M
    var f: 1..2 -> bool = [_: false]
    var s: set of 1..2 = {2}
    action start(z in 1..1, a in {true}) { let r = {y: z, b: a}  either lost { s := {} } or kept { skip } }`);
  const report = await reportOn(model, answering("(console.error(line), { state: { s: [2] }, follows: ['either'] })"));
  const requests = report.match(/(?<=^ {2}\| )\{"id".*/gm) ?? [];
  expect(requests).toEqual([
    '{"id":1,"start":{"f":{"#map":[[1,false],[2,false]]},"s":[2]}}',
    '{"id":2,"action":"start","args":{"z":1,"a":true},"choices":{"r":{"y":1,"b":true},"either":["lost"]}}',
  ]);
  const lines = [...requests, '{"id":1,"state":{"x":1},"follows":["m"]}', '{"id":1,"error":"no"}'];
  expect(lines.flatMap((line) => violations("protocol", JSON.parse(line)))).toEqual([]);
});
