import { expect, test } from "vitest";
import { assumedBy } from "../../../src/core/contracts/assumed.js";
import { type CheckOptions, check, compile, format, formatReport } from "../../../src/index.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../support/statuses.js";
import { compareWithOracle, revealingSeeds } from "./fair-loss-compare.js";

useSmallBatches();

async function arrives(text: string, options: CheckOptions = {}): Promise<string | undefined> {
  return statusesOf(await checkWithBoth(text, "", options)).Arrives;
}

function frames(kinds: number): string {
  return `spec Frames
    channel wire of 1..${kinds} max ${kinds}, fifo, fair lossy
    var got: set of 1..${kinds} = {}
    var stopped: bool = false
    fair action Send { when wire == [] and not stopped  for n in 1..${kinds} { send n to wire } }
    fair action Receive { receive n from wire  got += {n} }
    done when true
    property Arrives: eventually got == 1..${kinds}`;
}

const FRAMES = frames(2);

test.each(revealingSeeds(0, 2, 70))("a random spec has the verdicts of the oracle: seed %i", (seed) =>
  compareWithOracle(seed),
);

test("each of six kinds of message arrives", async () => {
  const result = await check(modelOf(frames(6)));
  expect(statusesOf(result).Arrives).toBe("holds");
  expect(assumedBy(result).fairLoss).toEqual(["wire"]);
  expect(formatReport(result)).toContain("Liveness assumes fair loss in wire.");
});

test.each([
  ["the channel is only lossy", "fair lossy", "lossy"],
  ["the sender stops resending", "done when", "action Stop { stopped := true }  done when"],
  ["the sender has no fairness", "fair action Send", "action Send"],
  ["the receiver has no fairness", "fair action Receive", "action Receive"],
  ["another step may take the message", "done when", "action Drop { receive _ from wire }  done when"],
])("the property fails if %s", async (_, before, after) => {
  expect(await arrives(FRAMES.replace(before, after))).toBe("fails");
});

test("only the channel with the option is fair", async () => {
  const relay = (second: string) => `spec Relay
    channel first of bool max 1, fair lossy
    channel second of bool max 1, ${second}
    var got: bool = false
    fair action Send { send true to first }
    fair action Pass { receive m from first  send m to second }
    fair action Receive { receive _ from second  got := true }
    property Arrives: eventually got`;
  expect(await arrives(relay("lossy"))).toBe("fails");
  expect(await arrives(relay("fair lossy"))).toBe("holds");
});

test("a loop receives what it loses, and the report says so", async () => {
  const result = await checkWithBoth(`${FRAMES}
    property Never: eventually always wire != [1]`);
  const loop = result.claims.at(-1)?.trace?.loop;
  expect(loop?.fairLoss).toEqual([{ channel: "wire", lost: ["2 in wire"] }]);
  expect(formatReport(result)).toContain("wire is fair lossy, and the loop also receives what it loses: 2 in wire");
});

test.each([
  ["sets", "set of 0..99", "{7, 99}", "{7}"],
  ["sequences", "(seq of int)", "[1, 2]", "[1]"],
  ["wide values", "(0..1 -> (0..2000000000, 0..2000000000))", "[k in 0..1: (1, k)]", "[k in 0..1: (1, 0)]"],
  ["options", "int?", "none", "0"],
])("messages that are %s are told apart", async (_, type, wanted, other) => {
  const text = `spec Kinds
    channel wire of ${type} max 2, fair lossy
    var got: bool = false
    fair process Sender { loop: when wire == []  send ${wanted} to wire  send ${other} to wire  goto loop }
    fair process Receiver { loop: receive m from wire  got := got or m == ${wanted}  goto loop }
    property Arrives: eventually got`;
  expect(await arrives(text)).toBe("holds");
  expect(await arrives(text, { reduce: true })).toBe("holds");
  expect(await arrives(text.replace("fair lossy", "lossy"))).toBe("fails");
});

test("a step counts for each mailbox from which it receives, also under conditions of fairness", async () => {
  const text = `spec Gather
    channel wire: 1..2 of bool max 1, fifo, fair lossy
    var got: bool = false
    fair action Send(k in 1..2) { send true to wire[k] }
    action Gather { for k in 1..2 { if wire[k] != [] { receive _ from wire[k]  got := got or k == 2 } } }
    fairness weak: Gather when not got
    property Arrives: eventually got
    property Rests: eventually always wire[1] != []
    property Full: always eventually wire[2] != []`;
  expect(statusesOf(await checkWithBoth(text))).toMatchObject({ Arrives: "holds", Rests: "fails", Full: "holds" });
});

test("mailboxes with repeats keep the assumption", async () => {
  const text = `spec Retry
    channel wire of 1..2, fair lossy
    var got: set of 1..2 = {}
    fair action Send(n in 1..2) { send n to wire }
    fair action Receive(n in 1..2) { receive == n from wire  got += {n} }
    property Arrives: eventually got == {1, 2}`;
  const statusOf = async (spec: string) => statusesOf(await check(modelOf(spec))).Arrives;
  expect(await statusOf(text)).toBe("holds");
  expect(await statusOf(text.replace("fair lossy", "lossy"))).toBe("fails");
});

test("renumbering does not take retries with new numbers for one message", async () => {
  const text = `spec Numbered
    channel wire of int max 1, fair lossy
    var next: int = 0
    var got: bool = false
    fair action Send { send next to wire  next += 1 }
    fair action Receive { receive _ from wire  got := true }
    property Arrives: eventually got`;
  const result = await check(modelOf(text), { maxStates: 1000 });
  expect(statusesOf(result).Arrives).toBe("undecided");
  expect(result.renumberingAttempt).toMatchObject({ outcome: "refused", obstacle: { line: 2 } });
});

test("`fmt` keeps the option", () => {
  const { source } = modelOf("spec S\nchannel c of bool,  fair   lossy, fifo max 2\n");
  expect(format(source)).toEqual({ text: expect.stringContaining("channel c of bool max 2, fifo, fair lossy\n") });
});

test("`fair` after a channel begins the next declaration", () => {
  const { model } = compile("spec S  channel c of bool, lossy fair action A { send true to c }");
  expect(model?.channels[0]).not.toHaveProperty("hasFairLoss");
  expect(model?.actions[0]?.fairness).toBe("weak");
});
