import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import type { Bounds } from "../../../../src/core/base/bounds.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { lengthOf } from "../../../../src/core/verdict/trace.js";
import { check } from "../../../../src/features/assembly/check.js";
import { modelOf } from "../../../support/spec.js";

/* The search by events has the duties of the usual search. */

/** `opened` becomes true after one event and two deliveries. */
const LOCK = `spec S  channel lock of 1..2  var begun: bool = false  var opened: bool = false  var bad: bool = false
  action Begin { when not begun  begun := true  send 1 to lock }
  action Turn { receive i from lock  if i == 2 { opened := true } else { send 2 to lock } }
  var ticks: int = 0  action Tick { when opened  ticks += 1 }
`;
const FIRE = "action Fire { when opened  bad := true }\n";
const SAFE = "invariant Safe: not bad\n";

function search(text: string, bounded: Bounds = { events: 4, late: 1 }, more?: InternalOptions): Promise<CheckResult> {
  const options: InternalOptions = { bounded, ...more };
  return check(modelOf(text), options);
}

const tracesOf = ({ claims }: CheckResult) =>
  claims.flatMap(({ name, status, trace }) => (trace ? `${name} ${status} after ${lengthOf(trace)}` : []));
const rungOf = ({ bounded }: CheckResult) => bounded?.byEvents?.[0];

describe("it finds", () => {
  it.each([
    [
      "a `goto` before a `receive`",
      `channel inbox of 1..1  process Server {
         serve: if opened { goto down }  receive _ from inbox  goto serve
         down: bad := true }  ${SAFE}`,
      "Safe fails after 5",
    ],
    ["an event that is enabled", `${FIRE} invariant Safe: not enabled Fire`, "Safe fails after 3"],
    [
      "an event while a delivery is enabled",
      `channel reply of 1..1  var asked: bool = false
       action Ask { when opened and not asked  asked := true  send 1 to reply }
       action Read { receive _ from reply }  action Timeout { when asked  bad := true }
       step invariant Patient: enabled Read => bad' == bad`,
      "Patient fails after 5",
    ],
    ["an event that is taken", `${FIRE} step invariant Calm: not taken Fire`, "Calm fails after 4"],
    ["no false alarm before it", `${FIRE} invariant CanBegin: begun or enabled Begin  ${SAFE}`, "Safe fails after 4"],
    [
      "a step that takes one message and copies another",
      `channel grant of 1..1, duplicating  channel job of 1..2  var used: 0..2 = 0
       action Start { when opened and not bad  bad := true  send 1 to grant  send 1 to job  send 2 to job }
       action Work { receive _ from job  receive _ from grant  used += 1 }  invariant Once: used <= 1`,
      "Once fails after 6",
    ],
    [
      "a loss that breaks a step invariant",
      `channel wire of 1..1, lossy  action Send { when opened  send 1 to wire  ticks += 1 }
       step invariant Ticks: opened => ticks' != ticks`,
      "Ticks fails after 5",
    ],
    ["the failure of `always`", `${FIRE} property Never: always not bad`, "Never fails after 4"],
  ])("%s", async (_, text, trace) => {
    const result = await search(LOCK + text);
    expect([result.status, ...tracesOf(result)]).toEqual(["fails", trace]);
  });

  it("an error that only one order of symmetric values has", async () => {
    const result = await search(`${LOCK} type Server = symmetric 2  const Log = [7]
      var next: Server -> 1..2 = [_: 1]
      action Advance(s in Server) { when opened and not bad  next[s] := 2  bad := true }
      action Look { when bad  when exists s in Server: Log[next[s]] == 7 }`);
    expect(result.faults.map(({ during }) => during)).toEqual(["Look"]);
  });

  it("each failure if the check continues, and still covers the other claims", async () => {
    const text = `${LOCK}${FIRE}${SAFE} invariant Early: ticks < 2  invariant Begun: opened => begun`;
    const result = await search(text, undefined, { continue: true });
    expect(tracesOf(result)).toEqual(["Safe fails after 4", "Early fails after 5"]);
    expect(rungOf(result)?.claims).toEqual(["Begun"]);
  });

  it("a violation at the end of a long burst, unless the deliveries have a bound", async () => {
    const text = `spec S  channel ring of int  init { send 0 to ring }  var last: int = 0
      action Pass { receive n from ring  last := n  send n + 1 to ring }  invariant Low: last < 150`;
    expect(tracesOf(await search(text, { events: 1 }))).toEqual(["Low fails after 151"]);
  });

  it("a violation that needs the last of many messages", async () => {
    const text = `spec S  channel wire of 1..40  var phase: 0..2 = 0  var got: set of 1..40 = {}
      action Send { when phase == 0  phase := 1  for m in 1..40 { send m to wire } }
      action Tick { when phase == 1  phase := 2 }
      action Take { when phase == 2  receive m from wire  when m > 37  got += {m} }  invariant Few: size(got) < 3`;
    expect(tracesOf(await search(text, { events: 2, late: 3 }))).toEqual(["Few fails after 5"]);
  });

  it("a witness", async () => {
    const result = await search(`${LOCK} reachable Two: ticks == 2  reachable Nine: ticks == 9`);
    expect(tracesOf(result)).toEqual(["Two holds after 5"]);
    expect(rungOf(result)).toMatchObject({ reached: ["Two"], unreached: ["Nine"] });
  });
});

describe("it reports", () => {
  it("no failure beyond a constraint that reads `enabled`", async () => {
    const result = await search(
      `${LOCK}${FIRE}${SAFE} constraint Before: not enabled Fire  action Idle { send 1 to lock }`,
    );
    expect(tracesOf(result)).toEqual([]);
    expect(rungOf(result)).toMatchObject({ within: ["Before"], untaken: ["Tick", "Fire"] });
  });

  it("only the constraints that have cut this search", async () => {
    const text = `${LOCK} constraint Small: ticks < 2  constraint Large: ticks < 9  invariant Safe: ticks < 3
      action Flip { bad := not bad  send 1 to lock }`;
    expect(rungOf(await search(text, { events: 2, late: 0 }))?.within).toBeUndefined();
    expect(rungOf(await search(text, { events: 3, late: 0 }))).toMatchObject({ within: ["Small"], claims: ["Safe"] });
  });

  it("nothing of a `reachable` that has an error", async () => {
    const result = await search(`${LOCK} var queue: seq of 1..2 = []  reachable Served: opened and head(queue) == 1`);
    expect(rungOf(result)).toMatchObject({ claims: [], reached: [], unreached: [] });
  });

  it("no deadlock, although it forgets a message", async () => {
    const { status, claims } = await search(`spec S  channel wire of int  var n: int = 0
      action Send { when n < 9  n += 1  send n to wire }  action Take { receive m from wire  send m to wire }`);
    expect([status, claims[0]?.status]).toEqual(["incomplete", "undecided"]);
  });

  it("the events, with crashes and copies", async () => {
    const { bounded } = await search(`${LOCK} channel wire of 1..1, duplicating  init { send 1 to wire }
      process P { a: receive _ from wire  goto a  on crash { bad := true  goto a } }`);
    expect(bounded).toMatchObject({ events: ["Begin", "Tick", "a crash of P"], hasCopies: true });
  });

  it.each([
    ["either reply { receive _ from wire } or timeout { skip }", ["timeout"]],
    ["either a { either b { receive _ from wire } or c { skip } } or d { skip }", ["c", "d"]],
    ["either { receive _ from wire } or { skip }", ["if it receives nothing"]],
    ["if begun { either reply { receive _ from wire } or timeout { skip } }", ["if it receives nothing"]],
    ["either a { goto wait } or b { skip }  if begun { receive _ from wire }", ["if it receives nothing"]],
  ])("the branches that are events: %s", async (body, branches) => {
    const { bounded } = await search(`${LOCK} channel wire of 1..1
      process P { wait: ${body}  goto wait  on crash { goto done } }`);
    expect(bounded?.events).toEqual(["Begin", "Tick", ...branches.map((each) => `P.wait (${each})`), "a crash of P"]);
  });

  it("the limit on deliveries if handlers answer each other for ever", async () => {
    const ring = `spec S  channel ring of int, fifo  init { send 0 to ring }
      action Pass { receive n from ring  send n + 1 to ring }`;
    const result = await search(ring, { events: 4, deliveries: 32 });
    expect(rungOf(result)?.bounds).toEqual({ events: 4, deliveries: 32 });
    expect(rungOf(result)?.conditions).toEqual(["at most 4 events", "at most 32 deliveries in a row"]);
  });

  it("a verdict if the bounds cut nothing", async () => {
    const text = "spec S  channel ring of 0..39  init { send 0 to ring }";
    const result = await search(`${text} action Pass { receive n from ring  send (n + 1) mod 40 to ring }`);
    expect([result.status, result.counts.states]).toEqual(["holds", 40]);
  });
});

describe("it refuses", () => {
  it.each<InternalOptions>([{ engine: "reference" }, { maxDepth: 3 }])("an option without effect: %o", (options) =>
    expect(search(LOCK, undefined, options)).rejects.toThrow("cannot search by events"),
  );

  it.each(["fails Safe in 4 steps", "depth 3"])("a model that expects a length: %s", (line) => {
    expect(() => modelOf(`${LOCK}${FIRE}${SAFE} model m { bounded events 2  ${line} }`)).toThrow("E0655");
  });
});

it("ends at a full stack, and keeps its complete levels", async () => {
  const text = `${LOCK} action Fire { when opened  for j in 1..200000 { either { skip } or { when j < 0 } } }`;
  const { cut, status, bounded } = await search(text, { events: 5, late: 1 });
  expect([cut, status]).toEqual([{ kind: "memory" }, "incomplete"]);
  expect(bounded?.byEvents?.map(({ bounds }) => bounds.events)).toEqual([1]);
});
