import { describe, expect, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import { present } from "../../src/base/present.js";
import { tryFiniteEdits } from "../../src/report/advice/finite-edits.js";
import { adviseOnSize } from "../../src/report/advice/large-search.js";
import { modelOf } from "../support/spec.js";

/** Returns the first advice after a cut-off, and the spec of a user who follows its words. */
async function obey(text: string, maxStates = 200) {
  const model = modelOf(text);
  const result = await check(model, { maxStates });
  const tried = await tryFiniteEdits(result, model);
  const [, advice = ""] = /^1\. (.*(?:\n {3}.*)*)/m.exec(adviseOnSize(result, model, { tried }).join("\n")) ?? [];
  const lines = text.split("\n");
  const change = (line: string | undefined, edit: (old: string) => string): void => {
    lines[Number(line) - 1] = edit(present(lines[Number(line) - 1]));
  };
  for (const [, line, guard, old = ""] of advice.matchAll(/In line (\d+), put `(.*?)` before `(.*?)`/g))
    change(line, (each) => each.replace(old, `${guard}  ${old}`));
  for (const [, line, old = "", written = ""] of advice.matchAll(/In line (\d+), replace `(.*?)` by `(.*?)`/g))
    change(line, (each) => each.replace(old, written));
  const added = [...advice.matchAll(/`((?:const|done when) .+?)`/g)].map(([, declaration]) => declaration);
  const kept = lines.filter((line) => added.length === 0 || !line.startsWith("done when"));
  return { tried, advice, edited: [...kept, ...added].join("\n") };
}

async function failuresOf(text: string, claims?: readonly string[]): Promise<readonly string[]> {
  const result = await check(modelOf(text), { claims, maxStates: 100_000 });
  expect(result.status).not.toBe("incomplete");
  return result.claims.flatMap(({ name, status }) => (status === "fails" ? name : []));
}

describe("a limit on the step that starts a round", () => {
  const election = (onAsk: string, rest = "") => `spec Terms  type Node = 1..2  channel inbox: Node of int
var term: Node -> int = [_: 0]  var up: set of Node = Node
action Timeout(n in Node) { when n in up  term[n] += 1  send term[n] to inbox[3 - n] }
action OnAsk(n in Node) { when n in up  receive t from inbox[n]  ${onAsk} }
action Crash(n in Node) { when up == Node  up -= {n} }
${rest}`;
  const RIGHT = "if t > term[n] { term[n] := t }";

  it("gives a verdict, with an end that excuses only the mail of a crashed node", async () => {
    const { advice, edited } = await obey(election(RIGHT));
    expect(advice).toMatch(/^Limit Timeout\. That hides a bug that needs more\./);
    expect(advice).toContain("(forall n in Node: inbox[n] == [] or n not in up)");
    expect(await failuresOf(edited)).toEqual([]);
    expect(await failuresOf(edited.replace(RIGHT, "when t > term[n]  term[n] := t"))).toEqual(["deadlock"]);
  });

  it("announces the deadlock if mail stays unread", async () => {
    const { advice, edited } = await obey(election("when t > term[n]  term[n] := t"));
    expect(advice).toContain("a deadlock with unread mail");
    expect(await failuresOf(edited)).toEqual(["deadlock"]);
  });

  it("is high enough for each `reachable`, or is not offered", async () => {
    const { advice, edited } = await obey(election(RIGHT, "reachable Third: term[1] == 3"));
    expect(advice).toMatch(/`const Last = ([3-9]|10)`/);
    expect(await failuresOf(edited)).toEqual([]);
    expect((await obey(election(RIGHT, "reachable Far: term[1] * term[1] == 8100"))).tried).toBeUndefined();
  });

  it("shows a bug that the check was too short for", async () => {
    const { advice, edited } = await obey(election("term[n] := t", "step invariant Rises: term'[1] >= term[1]"), 8);
    expect(advice).toContain("failed: Rises");
    expect(await failuresOf(edited)).toEqual(["Rises"]);
  });

  it("leaves out liveness, and keeps the end that the spec has", async () => {
    const rest = "invariant Some: up != {}  property Far: eventually up != {}\ndone when up == {}";
    const { tried, advice, edited } = await obey(election(RIGHT, rest));
    expect(advice).toContain("`everystep check test.steps --claim Some`");
    expect(edited).toContain("done when (up == {}) or");
    expect(await failuresOf(edited, tried?.claims)).toEqual([]);
  });

  it("is not offered if a mailbox still fills, or after a verdict", async () => {
    const flood = "action Flood { when len(inbox[1]) * 2 != 9001  send 0 to inbox[1] }";
    expect((await obey(election(RIGHT, flood))).tried).toBeUndefined();
    const failing = modelOf(election(RIGHT, "invariant Low: term[1] < 2"));
    expect(await tryFiniteEdits(await check(failing), failing)).toBeUndefined();
  });

  it.each([
    ["a local", "process P(i in 1..2) { var r: int = 7  a: r += 1  goto a }", "`when r < Last`"],
    ["a log", "var log: seq of bool = []  action A { log := append(log, true) }", "`when len(log) < Last`"],
    ["a macro", "var c: 1..2 -> int = [_: 0]  def Up(p: 1..2) { c[p] := c[p] + 1 }  action A { Up(1) }", "Limit Up"],
    ["a field", "var s: {n: int, b: bool} = {n: 0, b: true}  action A { s.n += 2 }", "`when s.n < Last`"],
    [
      "a number that comes back by mail",
      "channel c of int  var n: int = 0  process P { a: send n + 1 to c  b: receive m from c  n := m  goto a }",
      "before `send n + 1 to c`",
    ],
  ])("works for %s", async (_, body, words) => {
    const { advice, edited } = await obey(`spec S\n${body}`);
    expect(advice).toContain(words);
    expect(await failuresOf(edited)).toEqual([]);
  });

  it("lies above the constant of a claim", async () => {
    const { edited } = await obey("spec S  var n: int = 0  action Up { n += 1 }  invariant Low: n <= 500");
    expect(await failuresOf(edited)).toEqual(["Low"]);
  });

  it("leaves a count alone that a step resets", async () => {
    const { advice } = await obey(`spec S  var round: int = 0  var acks: int = 0
action Ack { acks += 1  if acks == 3 { acks := 0  round += 1 } }`);
    expect(advice).toContain("`when round < Last`");
    expect(advice).not.toContain("acks");
  });
});

describe("a counter of which only a remainder is read", () => {
  const slots = (rest = "", type = "int") => `spec Slots  const N = 2  var next: ${type} = 2  var open: 0..N - 1 = 0
process T(i in 1..N) { var slot: 0..N - 1 = 0
  take: slot := next mod N  next += 1
  wait: when open == slot
  cs: open := (slot + 1) mod N  goto take }
invariant Alone: not (T(1) at cs and T(2) at cs)  ${rest}`;

  it("is wrapped, which keeps a bug", async () => {
    const { advice, edited } = await obey(slots());
    expect(advice).toContain("`next := (next + 1) mod N`");
    expect(await failuresOf(edited)).toEqual([]);
    expect(await failuresOf(edited.replace("when open == slot", "skip"))).toEqual(["Alone"]);
  });

  it.each([
    ["invariant Low: next < 9000", "int"],
    ["invariant Third: next mod 3 < 3", "int"],
    ["invariant Half: (next div 2) mod N < N", "int"],
    ["var copy: int = 0  action Copy { copy := next }", "int"],
    ["", "1.."],
  ])("is not wrapped with `%s` and the type %s", async (rest, type) => {
    expect((await obey(slots(rest, type))).advice).not.toContain("Wrap");
  });
});
