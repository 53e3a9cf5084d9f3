import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { REPEATED_ONCE, REPEATED_TWICE } from "../../../../src/features/endless/stamps/repeats.js";
import type { Rule } from "../../../../src/features/endless/stamps/rule.js";
import { listVariants } from "../../../../src/features/endless/stamps/variants.js";
import { obstacleIn } from "../../../../src/features/shared/mailbox-uses.js";
import { byGroup } from "../../../support/remarks.js";

function modelOf(text: string): Model {
  const { model, diagnostics } = compile(`spec T\n${text}`);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

/** Returns the reason and the text of what rules out the first channel. */
function refusalOf(text: string) {
  const model = modelOf(text);
  const obstacle = obstacleIn(0, model, [...model.claims.keys()]);
  return obstacle && [obstacle.reason, model.source.slice(obstacle.span)];
}

/** Searches the variant in which all channels are merged, with both engines. */
async function searchMerged(text: string, rule: Rule) {
  const model = modelOf(text);
  const given = { claims: [...model.claims.keys()], filling: [...model.channels.keys()] };
  for (const channel of given.filling) expect(obstacleIn(channel, model, given.claims)).toBeUndefined();
  const variant = rule.rewrite?.(model, given) ?? model;
  const options = { workers: 1, maxStates: 20_000, isVariant: true };
  const reference = await checkClaims(variant, { ...options, engine: "reference" });
  const generated = await checkClaims(variant, { ...options, engine: "generated" });
  expect([generated.engine.name, generated.status]).toEqual(["generated", reference.status]);
  if (reference.status === "holds") expect(generated.counts.states).toBe(reference.counts.states);
  return generated;
}

/** The search for a lasso is slow in long mailboxes, and these specs have a short one. */
function searchReal(text: string) {
  const maxStates = text.includes("property") ? 100 : 20_000;
  return checkClaims(modelOf(text), { engine: "generated", workers: 1, maxStates });
}

const RULES = [REPEATED_ONCE, REPEATED_TWICE];
const ONE = "channel c of bool\nvar x: bool = false\naction Post { send true to c }\n";
const KEYED = "channel c: 1..2 of bool\nvar x: bool = false\naction Post(k in 1..2) { send true to c[k] }\n";
const LENGTH = "it reads how many messages wait";
const TWICE = "it may be the second `receive` from the channel in one step";
const AFTER = "it reads the channel after a `receive` in the same step";
const OTHER = "it reads more than `range`, `head` or whether a mailbox is empty";

describe("a channel is refused", () => {
  test.each([
    ["in a guard", "action A { when len(c) > 40 }", LENGTH, "len(c)"],
    ["compared with 1", "action A { when len(c) > 1 }", LENGTH, "len(c)"],
    ["equal to 1", "action A { when len(c) == 1 }", LENGTH, "len(c)"],
    ["in a claim", "invariant I: len(c) < 40", LENGTH, "len(c)"],
    ["in a constraint", "constraint C: len(c) < 40", LENGTH, "len(c)"],
    ["in `done when`", "done when len(c) < 40", LENGTH, "len(c)"],
    ["in a parameter", "action A(n in 40..len(c)) { x := true }", LENGTH, "len(c)"],
    ["in a process", "process P { go: when len(c) > 40 }", LENGTH, "len(c)"],
    ["in fairness", "fairness weak: Post when len(c) < 40\nproperty P: eventually x", LENGTH, "len(c)"],
    ["in a definition", "def n = len(c)\ninvariant I: n < 40", LENGTH, "len(c)"],
    ["in a message", "action A { send (len(c) > 40) to c }", LENGTH, "len(c)"],
    ["by a position", "invariant I: c == [] or c[1]", OTHER, "c"],
    ["by a comparison", "invariant I: c != [true, true, true]", OTHER, "c"],
    ["by a loop", "action A { for m in c { x := not x } }", OTHER, "c"],
    ["by a copy", "var q: seq of bool max 40 = []\naction A { q := c }", OTHER, "c"],
    ["by `enabled`", "invariant I: enabled Post", "the spec uses `enabled`", "enabled Post"],
    ["by two receives", "action A { receive _ from c  receive m from c }", TWICE, "receive m from c"],
    ["by a loop that receives", "action A { for i in 1..2 { receive _ from c } }", TWICE, "receive _ from c"],
    ["by an arm", "action A { if x { receive _ from c }  receive m from c }", TWICE, "receive m from c"],
    ["by a call", "def Get { receive _ from c }\naction A { Get  Get }", TWICE, "receive _ from c"],
    ["by a later guard", "action A { receive _ from c  when c == [] }", AFTER, "c == []"],
    ["by a later call", "def idle = c == []\naction A { receive _ from c  x := idle }", AFTER, "idle"],
    ["by a nested read", "action A { receive _ from c  if x { when c == [] } }", AFTER, "c == []"],
  ])("%s", (_, text, reason, place) => expect(refusalOf(ONE + text)).toEqual([reason, place]));

  test.each([
    ["in a key", "def n = if len(c[1]) > 40 then 2 else 1\ninvariant I: c[1] != [] => c[n] != []", LENGTH, "len(c[1])"],
    ["in the key of a receive", "action A { receive _ from c[min(2, len(c[1]) + 1)] }", LENGTH, "len(c[1])"],
    ["by the set of its mailboxes", "invariant I: size(range(c)) == 1", OTHER, "c"],
    ["by two mailboxes", "invariant I: c[1] == c[2]", OTHER, "c"],
  ])("%s", (_, text, reason, place) => expect(refusalOf(KEYED + text)).toEqual([reason, place]));

  test("in a recursive definition", () => {
    const text = "def f(n: int): bool = if n == 0 then len(c) < 40 else f(n - 1)\ninvariant I: f(2)";
    expect(refusalOf(ONE + text)).toEqual([LENGTH, "len(c)"]);
  });

  test("with a `max`, or under `memory`", () => {
    expect(refusalOf(ONE.replace("of bool", "of bool max 40"))?.[0]).toBe("it has a `max`");
    const text = `channel c of bool
      var x: bool = false
      process P(i in 1..2) { go: x := not x  send true to c  goto go }
      model m { memory sequential }`;
    expect(refusalOf(text)?.[0]).toBe("`memory` splits the steps that use it");
  });

  test("no step can assign a channel, so the analysis does not look for that", () => {
    expect(compile(`spec T\n${ONE}action A { c := [] }`).model).toBeUndefined();
  });
});

describe("a channel is accepted", () => {
  test.each([
    "invariant I: c == [] or [] != c or len(c) > 0 or len(c) >= 1 or len(c) == 0 or true in range(c) or head(c)",
    "action A { when c != []  send false to c  receive m from c  send m to c }",
    "action A { either { receive true from c } or { receive false from c } or { when c == [] } }",
    "process P { go: if x { receive _ from c  goto go }\n when c == [] }",
    "invariant I: (forall m in c: m) and (exists m in c: m) and {not m for m in c} != {}",
    "show waiting = len(c)",
    "fairness weak: Post when len(c) < 40",
  ])("%s", (text) => expect(refusalOf(ONE + text)).toBeUndefined());
});

const TIME = "var time: 0..20 = 0\naction Wait { when time < 20  time += 1 }\n";

/** Returns a spec that sends 20 messages, and then counts those that it receives. */
function counting(options: string): string {
  return `channel c of bool${options}
    var sent: 0..20 = 0
    var got: 0..21 = 0
    action Post { when sent < 20  sent += 1  send true to c }
    action Take { when sent == 20  receive _ from c  got += 1 }
    done when true
    invariant Few: got < 20`;
}

describe("a failure far from the start is one of the variant", () => {
  test.each([
    ...["", ", fifo", ", lossy", ", fifo, lossy", ", duplicating"].map((each) => [`copies${each}`, counting(each)]),
    ["copies of `none`", counting("").replace("of bool", "of bool?").replace("send true", "send none")],
    [
      "a loss that makes neighbours",
      `channel c of bool, fifo, lossy
       var sent: 0..8 = 0
       var got: 0..4 = 0
       action Post { when sent < 8  sent += 1  send (sent mod 2 == 0) to c }
       action Take { when sent == 8  receive true from c  got += 1 }
       done when true
       invariant Few: got < 4`,
    ],
    [
      "an equal message that is no neighbour",
      `channel c of bool, fifo
       var got: 0..9 = 0
       action Post { when got == 0  send true to c  send true to c  send false to c  send true to c  got := 1 }
       action Take { receive m from c  if not m { got := 2 } else if got == 2 { got := 3 } }
       done when true
       invariant I: got != 3`,
    ],
    [
      "an equal message in another mailbox",
      `channel c: 1..2 of bool
       action Post { send true to c[1]  send true to c[1]  send true to c[2] }
       invariant I: c[2] == []`,
    ],
    [
      "a deadlock after the last copy",
      `${TIME}channel c of bool
       action Post { when time < 20  send true to c }
       action Take { receive _ from c }`,
    ],
    [
      "a receiver that starves a message",
      `channel c of bool
       var over: bool = false
       init { send true to c }
       action Post { send false to c }
       fair action Take { receive m from c  over := over or m }
       property P: eventually over`,
    ],
    [
      "a step that only puts a message back",
      `channel c of bool
       var over: bool = false
       action Post { send true to c }
       fair action Peek { receive m from c  send m to c }
       property P: c != [] ~> over`,
    ],
  ])("%s", async (_, text) => {
    expect((await searchReal(text)).status).toBe("fails");
    for (const rule of RULES) expect((await searchMerged(text, rule)).status).toBe("fails");
  });

  // The mailboxes grow for ever, so the spec itself has no lasso.
  test.each(["send true to c", "send true to c  send true to d"])("`%s` starves a branch", async (sends) => {
    const text = `channel c of bool
      channel d of bool
      var over: bool = false
      fair action A { either { when not over  ${sends} } or { over := true } }
      done when over
      property P: eventually over`;
    for (const rule of RULES) expect((await searchMerged(text, rule)).status).toBe("fails");
  });

  test("a crash is still no step of a fair process", async () => {
    const text = `channel c of bool
      var over: bool = false
      fair process P {
        wait: receive _ from c  goto wait
        on crash { over := true  send true to c  goto done }
      }
      done when true
      property Crashes: eventually over`;
    expect((await searchReal(text)).status).toBe("fails");
    for (const rule of RULES) expect((await searchMerged(text, rule)).status).toBe("fails");
  });
});

describe("no variant grants a false claim", () => {
  test.each([
    [
      "a message that is left over",
      `${TIME}channel parts of bool
       action Make { when time < 20  send true to parts }
       action Join { receive _ from parts  receive _ from parts }
       done when parts == []`,
    ],
    [
      "a step that needs the last message",
      `channel jobs of bool
       var time: 0..20 = 0
       var isOver: bool = false
       action Post { when time < 20  send true to jobs }
       fair action Wait { when time < 20  time += 1  send true to jobs }
       fair action Finish { when time == 20  receive _ from jobs  when jobs == []  isOver := true }
       done when true
       property Ends: eventually isOver`,
    ],
    [
      "a length in a key",
      `channel inbox: 1..2 of bool
       def target = if len(inbox[1]) > 40 then 2 else 1
       action Post { send true to inbox[1] }
       invariant Found: inbox[1] != [] => inbox[target] != []`,
    ],
    [
      "the loss of one copy among several",
      `channel road of bool, lossy
       var turn: bool = false
       def waiting = range(road)
       action Send { send true to road  turn := not turn }
       step invariant Moves: turn' != turn or waiting' != waiting`,
    ],
    [
      "fairness for an outcome",
      `channel jobs of bool
       def isEmpty = jobs == []
       action Post { send true to jobs }
       action Take { receive _ from jobs }
       fairness strong: Take when isEmpty'
       property Drains: always eventually isEmpty`,
    ],
    [
      "an `always possible`",
      `${TIME}channel coins of bool
       var phase: 0..2 = 0
       action Tip { when time < 20  send true to coins }
       action Take { when time == 20 and phase == 0  receive _ from coins  phase := 1 }
       action Refill { when time == 20 and phase < 2 and coins == []  send true to coins  phase := 0 }
       action Second { when phase == 1  receive _ from coins  phase := 2 }
       done when true
       always possible Paid: phase == 2`,
    ],
  ])("%s", (_, text) => {
    const model = modelOf(text);
    const row = listVariants(model, [...model.claims.keys()]).find(({ name }) => name === "repeats");
    const variant = row?.make(1);
    expect(variant).toBeDefined();
    const isRefused = variant && (!("model" in variant) || variant.refused.some(({ claim }) => claim === 0));
    expect(isRefused).toBe(true);
  });
});

describe("the variant decides", () => {
  test.each([
    [
      "retries to a keyed channel",
      `type Msg = ask(from: 1..2) | reply
       channel inbox: 0..2 of Msg
       var seen: set of 1..2 = {}
       process Client(c in 1..2) {
         start: send ask(c) to inbox[0]
         wait: either { receive reply from inbox[c] } or timeout { goto start }
       }
       action Serve { receive ask(c) from inbox[0]  seen := seen union {c}  send reply to inbox[c] }
       done when true
       invariant Served: forall c in 1..2: Client(c) at done => c in seen`,
    ],
    [
      "the alternating bit",
      `var bit: bool = false
       var wanted: bool = false
       channel data of bool, fifo, lossy
       channel acks of bool, fifo, lossy
       action Transmit { send bit to data }
       action Deliver { receive b from data  if b == wanted { assert b == bit  wanted := not wanted }  send b to acks }
       action Acked { receive b from acks  if b == bit { bit := not bit } }`,
    ],
    [
      "fair delivery of each message",
      `channel requests of 1..2, lossy
       var served: set of 1..2 = {}
       fair action Ask(j in 1..2) { when j not in served  send j to requests }
       action Serve(j in 1..2) { receive == j from requests  served := served union {j} }
       fairness strong(j in 1..2): Serve(j)
       done when true
       property All: eventually served == 1..2`,
    ],
    [
      "fairness for a branch",
      `channel c of bool?
       fair process Client { ask: either again { send none to c  goto ask } or stop { skip } }
       fairness weak: Client.stop
       property Ends: eventually Client at done`,
    ],
  ])("%s", async (_, text) => {
    for (const rule of RULES) expect((await searchMerged(text, rule)).status).toBe("holds");
  });

  test.each(["", ", fifo"])("a single token among pings, with the limit 2%s", async (options) => {
    const text = `channel c of bool${options}
      var holders: 0..2 = 1
      action Ping { send false to c }
      action Give { when holders > 0  holders -= 1  send true to c }
      action Get { receive m from c  if m { holders += 1 } }
      invariant One: holders <= 1`;
    expect((await searchMerged(text, REPEATED_ONCE)).status).toBe("fails");
    expect((await searchMerged(text, REPEATED_TWICE)).status).toBe("holds");
  });

  test("without a finding on a step that only sends again", async () => {
    const text = `${ONE}init { send true to c  send true to c }\naction Flip { when c != []  x := not x }
      invariant I: c != [] or x`;
    for (const rule of RULES) expect(byGroup(await searchMerged(text, rule)).findings).toEqual([]);
  });
});
