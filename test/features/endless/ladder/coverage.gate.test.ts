import { describe, expect, it } from "vitest";
import { listUnmet, unreducedOptions } from "../../../../src/check/expectations.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { acceptBounds } from "../../../../src/check/outcome/accept-bounds.js";
import { present } from "../../../../src/core/base/present.js";
import type { Bounded, CheckResult, Cut } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { useCountingClock } from "../../../support/clock.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/* A model with `bounded` passes only if a search has covered the bounds that it names. */

useSmallBatches();

/** `NoWrap` is false after 131,070 steps, with one message in flight. Renumbering refuses it. */
const TICKETS = `spec Tickets  type Client = 1..3
  var ticket: Client -> int = [_: 0]  var served: Client -> int = [_: 0]  channel req: Client of int
  action Ask(c in Client) { when ticket[c] == served[c]  ticket[c] += 1  send ticket[c] to req[c] }
  action Serve(c in Client) { receive t from req[c]  served[c] := t }
  invariant Order: forall c in Client: served[c] <= ticket[c]
  invariant NoWrap: forall c in Client: served[c] mod 65536 != 65535
`;

async function test(text: string, options: InternalOptions = {}) {
  const model = modelOf(text);
  const result = await check(model, { continue: true, ...options });
  const unmetBy = (each: CheckResult) => listUnmet(each, present(model.chosen));
  return { model, result, unmetBy, unmet: unmetBy(result) };
}

const cutOff = (expected: string) => expect.stringMatching(`^expected \`${expected}\`, but .*covered the bounds`);

describe("a limit within the bounds", () => {
  const LIMITS: [Cut["kind"], InternalOptions][] = [
    ["max-states", { maxStates: 50 }],
    ["time", { seconds: 0.1 }],
    ["interrupted", { signal: AbortSignal.abort() }],
    ["memory", { memory: 2 ** 26, resident: () => 2 ** 27 }],
  ];

  describe.each(["messages 2, numbers 4000", "events 4000, late 1"])("`bounded %s`", (bounds) => {
    it.each(LIMITS)("is not met after a cut by %s", async (kind, options) => {
      if (kind === "time") useCountingClock(5);
      const { result, unmet } = await test(`${TICKETS}model m { bounded ${bounds}  holds Order }`, options);
      expect(result.cut?.kind).toBe(kind);
      expect(unmet).toEqual([cutOff("holds Order"), cutOff("no deadlock")]);
    });
  });

  it.each([{ maxStates: 5 }, { maxDepth: 2 }])("ends a renumbered rung too: %o", async (options) => {
    const { unmet } = await test(`${TICKETS}model m { bounded messages 2  holds Order }`, options);
    expect(unmet).toContainEqual(cutOff("holds Order"));
  });

  it("may hide an assertion from a model that expects a deadlock", async () => {
    const text = `spec S  var n: int = 0  var isOff: bool = false
      action Up { when not isOff  n += 1  assert n != 900 }  action Off { when not isOff  isOff := true }`;
    const cut = await test(`${text} model m { bounded numbers 1000  deadlock }`, { maxStates: 50 });
    expect(cut.unmet).toEqual([cutOff("no error of the spec")]);
    expect((await test(`${text} model m { bounded numbers 9  deadlock }`)).unmet).toEqual([]);
  });
});

describe("bounds that cut nothing, so that the usual check climbs its own ladder,", () => {
  it("are not covered by a lower rung or by few events, whatever has ended the check", async () => {
    const stop = new AbortController();
    const onRung = ({ rung }: Bounded) => rung && stop.abort();
    const text = `${TICKETS}model m { bounded messages 3  holds Order, NoWrap }`;
    const { result, unmetBy } = await test(text, { seed: 1, signal: stop.signal, onRung });
    expect(result.bounded?.rung?.claims).toContain("NoWrap");
    const cuts: Cut[] = [
      { kind: "interrupted" },
      { kind: "time", seconds: 1 },
      { kind: "memory", limit: 1 },
      { kind: "disk", reason: "ENOSPC" },
      { kind: "max-states", limit: 1 },
    ];
    for (const cut of cuts) expect(unmetBy({ ...result, cut })).toContainEqual(cutOff("holds NoWrap"));
  });

  it("are covered by a higher rung, but its counts are not those of the model", async () => {
    const lines = "bounded messages 1, numbers 1  holds Order";
    const { result } = await test(`${TICKETS}model m { holds Order }`, { bounded: { messages: 2, numbers: 2 } });
    const beside = { ...result, cut: { kind: "memory" }, bounded: { rung: result.bounded?.rung } } as const;
    const unmetBy = (text: string): string[] => {
      const chosen = present(modelOf(`${TICKETS}model m { ${text} }`).chosen);
      return listUnmet(acceptBounds(beside, present(chosen.bounds)), chosen);
    };
    expect(unmetBy(lines)).toEqual([]);
    expect(unmetBy(`${lines}  states ${result.counts.states}`)).toEqual([expect.stringContaining("cut off")]);
    for (const other of ["messages 3, numbers 2", "messages 2, numbers 3", "messages 2", "events 9"])
      expect(unmetBy(`bounded ${other}  holds Order`)).toContainEqual(cutOff("holds Order"));
  });
});

it.each(["messages 1, numbers 3", "messages 1", "events 5, late 1"])(
  "a constraint that cuts states within `bounded %s` has to be named",
  async (bounds) => {
    const text = `${TICKETS}constraint Quiet: req[3] == []  model m { bounded ${bounds}  holds Order`;
    expect((await test(`${text} }`)).unmet).toEqual([expect.stringContaining("write `holds Order within Quiet`")]);
    expect((await test(`${text} within Quiet }`)).unmet).toEqual([]);
  },
);

it("a resumed check whose bounds cut nothing passes only at its end", async () => {
  const text = `spec S  var n: int = 0  var k: 0..99 = 0  action Up { when n < 99  n += 1 }  action Turn { k := (k + 1) mod 100 }
    invariant Low: n < 100  model m { bounded numbers 200  holds Low }`;
  const stop = new AbortController();
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  const onRung = ({ idle }: Bounded) => idle && stop.abort();
  const first = await test(text, { keeper: { due: () => false, keep }, signal: stop.signal, onRung });
  expect(first.unmet).toContainEqual(cutOff("holds Low"));
  const resume = (options: InternalOptions) => test(text, { ...options, from: restored(present(saved)) });
  expect((await resume({ signal: AbortSignal.abort() })).unmet).toContainEqual(cutOff("holds Low"));
  expect((await resume({})).unmet).toEqual([]);
});

it("a claim that the renumbered rung leaves out is not met", async () => {
  const { unmet } = await test(`${TICKETS}model m { bounded messages 1  holds Order, NoWrap }`);
  expect(unmet).toEqual([expect.stringMatching("`holds NoWrap`.*bound `numbers` too")]);
});

it("a count that may be that of a search without symmetry needs that search", async () => {
  const text = `spec S  type Node = symmetric 2  var n: Node -> int = [_: 0]  action Up(p in Node) { n[p] += 1 }
    step invariant Rises: forall p in Node: n'[p] >= n[p]`;
  for (const states of [9, 10]) {
    const { model, result } = await test(`${text} model m { bounded numbers 2  holds Rises  states ${states} }`);
    const chosen = present(model.chosen);
    const unreduced = await check(model, present(unreducedOptions(result, chosen)));
    expect(listUnmet(result, chosen, unreduced)).toHaveLength(states - 9);
  }
});
