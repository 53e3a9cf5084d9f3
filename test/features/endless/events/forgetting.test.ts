import { describe, expect, it } from "vitest";
import { prepareEvents } from "../../../../src/features/endless/events/prepare.js";
import { modelOf } from "../../../support/spec.js";
import { expectPartition, expectTrueSentence } from "./oracle.js";

/* Each spec gets a false sentence or a false find if one rule is missing. planted-bugs.tsv removes them in turn. */

const HEAD = "spec S  var sent: bool = false  var bad: bool = false  var got: set of 1..3 = {}\n";
const SEND = "action Send { when not sent  sent := true  send 1 to wire  send 2 to wire }\n";
const SAFE = "invariant Safe: not bad";
const LOSSY = `channel wire of 1..3, lossy\n${SEND}`;

describe("no message is forgotten in a channel", () => {
  it.each([
    [
      "with `fifo`, where a loss lets the next one through",
      `channel wire of 1..3, fifo, lossy\n${SEND}
       action Take { receive m from wire  bad := m == 2 and got == {}  got += {m} }  ${SAFE}`,
    ],
    [
      "with a `max`, where a loss makes room",
      `channel wire of 1..3 max 2, lossy  channel go of 1..1
       action Fill { when not sent  sent := true  for i in 1..2 { send 1 to wire }  send 1 to go }
       action More { receive _ from go  send 3 to wire  bad := true }  ${SAFE}`,
    ],
    ["that a guard reads", `${LOSSY} action Look { when sent and len(wire) == 1  bad := true }  ${SAFE}`],
    [
      "that the set of a parameter reads",
      `${LOSSY} action Look(n in {len(wire)}) { when n == 1  bad := true }  ${SAFE}`,
    ],
    [
      "that a constraint reads",
      `${LOSSY} action Look { when sent  bad := true }  constraint Gone: not bad or len(wire) == 1
       action Then { when bad  got := {3} }  invariant Safe: got == {}`,
    ],
    ["whose loss breaks an invariant", `${LOSSY} invariant Safe: len(wire) != 1`],
    ["whose loss breaks an inductive invariant", `${LOSSY} inductive invariant Safe: len(wire) != 1`],
    [
      "whose loss makes `enabled` false",
      `${LOSSY} action Take { receive 1 from wire  got := {1} }  invariant Safe: enabled Take or not sent or got != {}`,
    ],
    ["that a step invariant reads", `${LOSSY} step invariant Safe: not (len(wire) == 1 and wire' == [])`],
  ])("%s", async (_, text) => {
    expect(await expectTrueSentence(modelOf(HEAD + text), { late: 2, events: 3 })).toBe("find");
  });
});

describe("forgetting", () => {
  const TICK = "action Tick { when sent  bad := true }\n";

  it("keeps each choice of messages", async () => {
    const text = `${HEAD} channel wire of 1..3
      action Send { when not sent  sent := true  for m in 1..3 { send m to wire } }  ${TICK}
      action Take { when bad  receive m from wire  got += {m} }  invariant Safe: got != {2, 3}`;
    expect(await expectTrueSentence(modelOf(text), { late: 2, events: 2 })).toBe("find");
    expect(await expectTrueSentence(modelOf(text), { late: 1, events: 2 })).toBe("covered");
  });

  it.each(["fifo", "max 2"])("counts the messages of a channel with `%s`", async (word) => {
    const text = `${HEAD} channel wire of 1..3${word === "fifo" ? "," : ""} ${word}\n${SEND}${TICK}${SAFE}`;
    expect(await expectTrueSentence(modelOf(text), { late: 1, events: 2 })).toMatch(/equal|covered/);
    expect(await expectTrueSentence(modelOf(text), { late: 2, events: 2 })).toBe("find");
  });

  it("shows a loss to a step invariant", async () => {
    const text = `${HEAD}${LOSSY} step invariant Moves: sent' != sent`;
    expect(await expectTrueSentence(modelOf(text), { late: 0, events: 1 })).toBe("find");
  });

  it("does not say that a `reachable` is missed which needs a loss", async () => {
    const model = modelOf(`${HEAD}${LOSSY} reachable Half: len(wire) == 1`);
    expect(await expectTrueSentence(model, { late: 0, events: 1 })).toMatch(/equal|covered/);
  });

  it("goes on with an inductive invariant that reads no channel", () => {
    const prepared = prepareEvents(modelOf(`${HEAD}${LOSSY} inductive ${SAFE}`), {});
    expect(typeof prepared !== "string" && prepared.module.split.channels[0]?.isForgettable).toBe(true);
  });
});

describe("each branch is a delivery or an event", () => {
  const TWICE = `channel wire of 1..3, duplicating  channel job of 1..1\n${SEND}`;
  it.each([
    [
      "a `goto` before a `receive`",
      `${LOSSY} process P { a: if sent { goto b }  receive _ from wire  b: bad := true }`,
    ],
    [
      "a copy and a removal",
      `${TWICE} init { send 1 to job }  action Work { receive _ from job  receive _ from wire }`,
    ],
    ["two receives from one channel", `${TWICE} action Work { receive _ from wire  receive _ from wire }`],
    ["a `receive` in a loop", `${TWICE} action Work { for i in 1..2 { receive _ from wire } }`],
    ["a `receive` in one arm", `${TWICE} action Work { either { receive _ from wire } or { bad := true } }`],
    ["a crash", `${LOSSY} process P { a: receive _ from wire  goto a  on crash { bad := true  goto a } }`],
  ])("with %s", (_, text) => expectPartition(modelOf(HEAD + text)));
});
