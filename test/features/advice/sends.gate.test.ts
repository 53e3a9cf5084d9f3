import { describe, expect, test } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { check as checkModel } from "../../../src/features/assembly/check.js";
import { check, compile, remarksOf, simulate } from "../../../src/index.js";
import { formatCheck } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

const BROADCAST = "no crash within broadcast";
const FIFO = "shared fifo";

async function codesOf(text: string): Promise<string[]> {
  const model = await modelOf(`spec S\ntype Node = 1..3\n${text}\ndone when true`);
  const result = await check(model, { engine: "reference", maxStates: 5 });
  expect(result.status).not.toBe("fails");
  return remarksOf(result).flatMap(({ code }) => (code === BROADCAST || code === FIFO ? code : []));
}

describe("a broadcast", () => {
  const HEAD = "channel c: Node of Node  channel weak: Node of Node, lossy  var up: set of Node = {1, 2, 3}\n";
  const ALL = "for j in Node { send i to c[j] }";
  const CRASH = "action Crash(i in Node) { up := up \\ {i} }";
  const crashing = (body: string) => `process P(i in Node) { a: ${body}\n on crash { goto done } }`;

  test.each([
    crashing(ALL),
    crashing("send i to c[1]  send i to c[2]"),
    crashing("for j in up { if j != i { send i to c[j] } }"),
    crashing("for j in Node { either { send 1 to c[j] } or { send 2 to c[j] } }"),
    crashing(`either { ${ALL} } or { skip }`),
    crashing("send i to weak[1]  send i to c[2]"),
    `def Tell(i: Node) { ${ALL} }  ${crashing("Tell(i)")}`,
    `procedure tell(i: Node) { t: ${ALL} }  ${crashing("tell(i)")}`,
    `${CRASH}  action Tell(i in Node) { when i in up  ${ALL} }`,
    `process P(i in Node) { a: either { ${ALL} } or crash { skip } }`,
  ])("is named: %s", async (text) => {
    expect(await codesOf(HEAD + text)).toEqual([BROADCAST]);
  });

  test.each([
    `process P(i in Node) { a: ${ALL} }  process Q { b: skip  on crash { goto done } }`,
    crashing("for j in Node { b: send i to c[j] }"),
    crashing("if i in up { send i to c[1] } else { send i to c[2] }"),
    crashing("if i in up { send i to c[1]  goto done }  b: send i to c[2]"),
    crashing("for j in Node { if j == i { send i to c[j] } }"),
    crashing("for j in Node { send i to weak[j] }"),
    crashing("for j in Node { either { send i to c[j] } or { skip } }"),
    crashing("pick some in powerset(Node) { for j in some { send i to c[j] } }"),
    crashing("pick some in powerset(Node) { for j in Node { if j in some { send i to c[j] } } }"),
    `const Atomic = false  ${crashing(`if Atomic { ${ALL} }`)}`,
    `process P(i in Node) { a: skip  on crash { ${ALL}  goto done } }`,
    `action Tell(i in Node) { ${ALL} }
     action Crash(i in Node, some in powerset(Node)) { for j in some { send i to c[j] } }`,
  ])("is not named: %s", async (text) => {
    expect(await codesOf(HEAD + text)).toEqual([]);
  });

  test("is reported once, with its steps and its place", async () => {
    const actions = ["A", "B", "C"].map((name) => `action ${name}(i in Node) { ${ALL} }`).join("\n");
    const model = await modelOf(`spec S  type Node = 1..3  ${HEAD}${actions}\n${CRASH}`);
    const display = { style: plain, source: model.source };
    const options = { ...display, hasWitnesses: false, expectedToFail: new Set<string>(), isSelectedByName: false };
    const report = formatCheck(await checkModel(model, { maxStates: 5 }), options);
    expect(report.match(/crash can fall between the sends of [^:]*/g)).toEqual([
      "crash can fall between the sends of any of A, B and C",
    ]);
    expect(report).toMatch(/send one message a step \(\S+:2:39\)\./);
  });

  test("shows its bug with the advised label", async () => {
    const specWith = (label: string) =>
      modelOf(`spec S  type Node = symmetric 2  channel c: Node of bool
        process P { a: for j in Node { ${label} send true to c[j] }  on crash { goto done } }
        invariant Agree: P at done => forall i, j in Node: c[i] == c[j]`);
    const remark = { code: BROADCAST, level: "caveat", claims: ["deadlock", "Agree"] };
    expect(await check(await specWith(""))).toMatchObject({ status: "holds", remarks: [remark] });
    expect(await simulate(await specWith(""), { seed: 1 })).toMatchObject({ remarks: [{ code: BROADCAST }] });
    expect((await check(await specWith("b:"))).status).toBe("fails");
  });
});

describe("a `fifo` mailbox", () => {
  const HEAD = `channel c: Node of Node, fifo  channel q of 0..3, fifo  channel link: (Node, Node) of Node, fifo
    channel kinds: (Node, bool) of Node, fifo  var n: Node = 1\n`;

  test.each([
    "process A { a: send 1 to c[3] }  process B { b: send 2 to c[3] }",
    "process P(i in Node) { a: send i to q }",
    "process P(i in Node) { a: send i to c[n] }",
    "process P(i in Node) { a: send i to kinds[1, true] }",
    "process P(i in Node) { a: for j in Node \\ {i} { b: send i to c[j] } }",
    "procedure tell(j: Node) { t: send 1 to c[j] }  process P(i in Node) { a: tell(1) }",
    "action Send(i in Node, j in Node) { send i to c[j] }",
    "action Tell(i in Node) { for j in Node \\ {i} { send i to c[j] } }",
    "var own: Node -> 0..3 = [_: 0]  action Report(i in Node) { send own[i] to q }",
    "channel d of {from: Node}, fifo  action Hello(i in Node) { send {from: i} to d }",
    "type M = Hi(sender: Node) | Boss(b: Node)  channel d of M, fifo  action Hello(i in Node) { send Hi(i) to d }",
    "action Ask { send n to c[3]  send n to c[2] }  action Answer { receive m from c[2]  send m to c[3] }",
  ])("has several senders: %s", async (text) => {
    expect(await codesOf(HEAD + text)).toEqual([FIFO]);
  });

  test.each([
    "process A { a: send 1 to c[n]  b: send 2 to c[3] }",
    "process A { a: send 1 to c[2] }  process B { b: send 2 to c[1] }",
    "process P(i in Node) { a: send i to link[i, n] }  process Q(i in Node) { b: send i to link[i, n] }",
    "process P(i in Node) { a: send i to kinds[i, n == 1] }",
    "def right(i: Node) = i mod 3 + 1  process P(i in Node) { a: let j = right(i)  send i to c[j] }",
    "process P(i in Node) { var right: Node = i mod 3 + 1  a: send i to c[right] }",
    "process P(i in 1..2) { a: for j in 1..2 { if j != i { send i to c[j] } } }",
    "process P(i in Node) { a: if i == 1 { send i to q } }",
    "process P(i in Node) { a: if i == 1 { b: send i to q } }",
    "procedure tell(j: Node) { t: send 1 to c[j] }  process P(i in Node) { a: tell(i mod 3 + 1) }",
    "action Start(i in Node) { send i to c[i] }  action Pass(i in Node, m in Node) { send m to c[i] }",
    "action Appoint(b in Node) { for x in Node { send b to c[x] } }",
    "type M = Hi(sender: Node) | Boss(b: Node)  channel d of M, fifo  action Appoint(b in Node) { send Boss(b) to d }",
    "action Send(v in 0..1) { n := 2  send v to q }  action Resend { send n to q }",
  ])("has one sender: %s", async (text) => {
    expect(await codesOf(HEAD + text)).toEqual([]);
  });
});

test("the advised rendezvous deadlocks if both sides send first", async () => {
  const [refusal] = compile("spec S  channel c of bool max 0  action A { send true to c }").diagnostics;
  const code = refusal?.hint?.split("`").at(-2);
  const model = await modelOf(`spec S  const m = true  channel c: 1..2 of bool max 1
    process P(i in 1..2) { a: ${code}  b: receive _ from c[3 - i] }`);
  expect((await check(model)).claims[0]).toMatchObject({ name: "deadlock", status: "fails" });
});
