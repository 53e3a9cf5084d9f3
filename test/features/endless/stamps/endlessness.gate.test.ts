import { describe, expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { findFillingChannels } from "../../../../src/features/endless/stamps/filling.js";
import { familiesOfSteps, stampVariant } from "../../../../src/features/endless/stamps/stamps.js";
import { VARIANTS } from "../../../../src/features/endless/stamps/variants.js";

/** The efforts of the first two stages. */
const SMALL = 0.4;
const SECOND = 1;

function modelOf(text: string): Model {
  const { model, diagnostics } = compile(`spec T\n${text}`);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

function fillingIn(text: string): readonly string[] {
  const model = modelOf(text);
  return findFillingChannels(model, SMALL, familiesOfSteps).map((at) => present(model.channels[at]).name);
}

function risingIn(text: string, row: string, effort = SMALL): readonly string[] | undefined {
  const model = modelOf(text);
  const variant = stampVariant(model, [...model.claims.keys()], present(VARIANTS.find(({ name }) => name === row)));
  if (variant === undefined || !("model" in variant)) throw new Error(`no variant: ${variant?.reason}`);
  return variant.proveEndless(effort);
}

const ONE = "channel c of bool\n";
const KEYED = "channel c: 1..2 of bool\n";
const SEND = "action Send { send true to c }\n";
const RELAY = "channel d of bool\naction Relay { receive m from c  send m to d }\n";

describe("no channel fills with equal messages", () => {
  test.each([
    ["a `max`", `channel c of bool max 30\n${SEND}`],
    ["a budget beside a retry", `${ONE}var left: 0..30 = 30\naction Send { when left > 0  left -= 1  send true to c }`],
    ["a count of tries", `${ONE}var n: int = 0\naction Send { when n < 30  n += 1  send true to c }`],
    ["a count with a constraint", `${ONE}var n: int = 0\naction Send { n += 1  send true to c }\nconstraint C: n < 30`],
    ["a guard on the length", `${ONE}action Send { when len(c) < 30  send true to c }`],
    ["a guard after the `send`", `${ONE}action Send { send true to c  when len(c) < 30 }`],
    ["a guard in a parameter", `${ONE}action Send(n in len(c)..5) { send true to c }`],
    ["a constraint on the length", `${ONE}${SEND}constraint C: len(c) < 30`],
    ["a constraint with a definition", `${ONE}${SEND}def Load = len(c)\nconstraint C: Load < 30`],
    [
      "a guard with a definition",
      `${KEYED}def Load(k) = len(c[k])\naction Send { when Load(2) < 30  send true to c[2] }`,
    ],
    ["a guard on all mailboxes", `${KEYED}action Send { when forall b in range(c): len(b) < 30  send true to c[2] }`],
    [
      "a length in a key",
      `${KEYED}action Send { when len(c[1]) < 3  send true to c[if len(c[2]) < 30 then 2 else 1] }`,
    ],
    ["a guard in another step", `${ONE}process P { a: send true to c  b: when len(c) < 30  goto a }`],
    ["a token that moves on", `${ONE}${RELAY}init { for _ in 1..30 { send true to c } }`],
    [
      "messages that turn into others",
      `${ONE}init { for _ in 1..9 { send true to c } }
      action Split { receive true from c  send false to c  send false to c }`,
    ],
    [
      "a queue that gets blocked",
      `channel c of bool, fifo\nprocess First { a: send true to c }
      action Split { receive true from c  send false to c  send true to c }`,
    ],
    [
      "a queue that changes its order",
      `channel c of bool, fifo\nchannel d of bool\ninit { send true to c  send true to c  send false to c }
      action Turn { receive true from c  send true to c  send true to d }`,
    ],
    [
      "a limit that travels in a message",
      `${ONE}channel limit of int\nvar n: int = 0\ninit { send 30 to limit }
      action Up { receive m from limit  when n < m  n += 1  send m to limit  send m to limit  send true to c }`,
    ],
    ["ever different stamps", "channel c of int\nvar n: int = 0\naction Send { n += 1  send n to c }"],
  ])("with %s", (_, text) => {
    expect(fillingIn(text)).toEqual([]);
  });
});

describe("the channels that fill", () => {
  test.each([
    [
      "a chain of three",
      `${ONE}${SEND}${RELAY}channel e of bool\naction On { receive m from d  send m to e }`,
      "c d e",
    ],
    ["a retry with a count", `${ONE}var n: int = 0\naction Send { n += 1  send true to c }`, "c"],
    [
      "a message that doubles",
      `${ONE}init { send true to c }\naction Twice { receive m from c  send m to c  send m to c }`,
      "c",
    ],
    [
      "a timeout that reads another mailbox",
      `${KEYED}process Client { ask: send true to c[1]  wait: either { receive _ from c[2] } or timeout { when c[2] == []  goto ask } }
      action Serve { receive m from c[1]  send m to c[2] }`,
      "c",
    ],
    ["a crash", `${ONE}process P { on crash { goto a }  a: send true to c  b: when false }`, "c"],
    [
      "a timer of 300 ticks",
      `${ONE}${RELAY}var t: 0..300 = 0\naction Tick { if t == 300 { t := 0  send true to c } else { t += 1 } }`,
      "c d",
    ],
    [
      "a timer without a closed range",
      `${ONE}var t: int = 0\naction Tick { if t == 10 { t := 0  send true to c } else { t += 1 } }`,
      "c",
    ],
    [
      "a late phase",
      `${ONE}${SEND}channel late of bool\nvar t: 0..200 = 0\naction Tick { when t < 200  t += 1 }
      action Late { when t == 200  send true to late }`,
      "c late",
    ],
    [
      "a start after a hundred steps",
      `${ONE}var t: 0..100 = 0\naction Tick { when t < 100  t += 1 }\naction Send { when t == 100  send true to c }`,
      "c",
    ],
    [
      "a server that answers once",
      `${ONE}${SEND}channel d of bool\nvar isNew: bool = true
      action Serve { receive m from c  if isNew { send m to d }  isNew := false }`,
      "c",
    ],
    [
      "heartbeats beside single requests",
      `${ONE}${SEND}channel d of bool\ninit { send false to c  send false to c }
      action Serve { receive m from c  if not m { send m to d } }`,
      "c",
    ],
    [
      "a token beside retries",
      `${ONE}${SEND}channel token: 1..2 of bool\ninit { send true to token[1] }
      action Pass(k in 1..2) { receive m from token[k]  send m to token[3 - k] }`,
      "c",
    ],
    [
      "numbered messages",
      `channel c of int, fifo, lossy\nchannel d of int, fifo, lossy\nvar next: int = 0\nvar expected: int = 0
      action Send { send next to c }
      action Deliver { receive n from c  if n == expected { expected += 1 }  send expected to d }
      action Acked { receive a from d  next := max(next, a) }`,
      "c d",
    ],
  ])("are found with %s", (_, text, names) => {
    expect(fillingIn(text).join(" ")).toBe(names);
  });
});

describe("with owners", () => {
  const LINKS = `var sent: 1..2 -> int = [_: 0]\nvar got: 1..2 -> int = [_: 0]
  invariant Behind: forall k in 1..2: got[k] <= sent[k]\n`;

  test("each rises by its own amount", () => {
    const text = `${LINKS}action Both { for k in 1..2 { sent[k] += k  got[k] += k } }`;
    expect(risingIn(text, "owners")).toEqual(["sent", "got"]);
  });

  test.each([
    [
      "one runs out",
      "init { sent[2] := 30 }\naction Both { when got[2] < sent[2]  sent[1] += 1  got[1] += 1  got[2] += 1 }",
    ],
    ["a literal ends them", "action Send(k in 1..2) { when sent[k] < 30  sent[k] += 1  got[k] += 1 }"],
    [
      "a budget ends them",
      "var left: 0..250 = 250\naction Send(k in 1..2) { when left > 0  left -= 1  sent[k] += 1  got[k] += 1 }",
    ],
  ])("there is no proof if %s", (_, text) => {
    expect(risingIn(LINKS + text, "owners")).toBeUndefined();
  });

  test("counts of coins rise, although most behaviours stop them", () => {
    const text = `type Node = 1..3
    var purse: Node -> 0..2 = [n in Node: if n == 1 then 2 else 0]
    var red: set of Node = {}
    var sent: (Node, Node) -> int = [_: 0]
    var got: (Node, Node) -> int = [_: 0]
    channel link: (Node, Node) of bool
    action Start(n in Node) { when n not in red  red := red union {n} }
    action Pay(n in Node, m in Node \\ {n}) {
      when purse[n] > 0  purse[n] -= 1  if n not in red { sent[n, m] += 1 }  send n in red to link[n, m]
    }
    action Take(m in Node, n in Node \\ {m}) {
      receive isRed from link[n, m]  if isRed { red := red union {m} } else { got[m, n] += 1 }  purse[m] += 1
    }
    invariant Behind: forall n, m in Node: got[m, n] <= sent[n, m]`;
    expect(risingIn(text, "owners")).toEqual(["sent", "got"]);
  });
});

describe("numbers that grow slowly", () => {
  const clock = (period: number, type: string, guard = "true") => `var second: ${type} = 0\nvar minute: int = 0
  action Tick { when ${guard}  if second == ${period - 1} { second := 0  minute += 1 } else { second += 1 } }`;

  test.each([200, 256, 1000])("rise once in %i steps", (period) => {
    expect(risingIn(clock(period, `0..${period - 1}`), "renumbering", SECOND)).toEqual(["minute"]);
  });

  test("rise after a counter without a closed range", () => {
    expect(risingIn(clock(300, "int"), "renumbering", SECOND)).toContain("minute");
  });

  test("rise after 300 labels", () => {
    const labels = Array.from({ length: 300 }, (_, at) => `c${at}: skip`).join("\n");
    const text = `var next: int = 0\nvar serving: int = 0
    process P(i in 1..3) {
      var mine: int = 0
      draw: mine := next  next += 1
      wait: when serving == mine
      ${labels}
      leave: serving += 1  goto draw
    }`;
    expect(risingIn(text, "renumbering", SECOND)).toEqual(["next", "serving", "P.mine"]);
  });

  test.each([
    ["a literal", clock(200, "0..199", "minute < 9")],
    [
      "a budget",
      `var left: 0..250 = 250\nvar a: int = 0\nvar b: int = 0
      action A { when left > 0  left -= 1  a += 1 }\naction B { when left > 0 and b < a  left -= 1  b += 1 }`,
    ],
  ])("have no proof if %s ends them", (_, text) => {
    expect(risingIn(text, "renumbering", SECOND)).toBeUndefined();
  });
});
