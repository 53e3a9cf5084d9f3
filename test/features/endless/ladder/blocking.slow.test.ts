import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { type Axis, type Bounds, boundOf } from "../../../../src/core/base/bounds.js";
import { present } from "../../../../src/core/base/present.js";
import type { Bounded, Rung } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { Rising } from "../../../../src/features/endless/bounded/rising-bounds.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

/** Each bound cuts each rung, and no rung is tiny. */
const BUSY = `spec S  channel wire of bool  var a: int = 0  var b: int = 0  var log: seq of bool = []
  action Ping { send true to wire }  action Hear { receive _ from wire }
  action UpA { a += 1 }  action UpB { b += 1 }  action Note { log := append(log, true) }
  var noise: 0..3 = 0  action Stir { noise := (noise + 1) mod 4 }
`;

const FLOOD = "for _ in 1..4 { send true to wire }";

async function climb(text: string, count: number): Promise<Rung[]> {
  const [stop, rungs] = [new AbortController(), [] as Rung[]];
  const onRung = ({ rung }: Bounded) => rungs.push(present(rung)) === count && stop.abort();
  const options: InternalOptions = { bounded: true, signal: stop.signal, onRung };
  await check(modelOf(text), options);
  return rungs;
}

const AXES: readonly Axis[] = ["messages", "numbers.a", "numbers.b", "lists"];
const valuesOf = ({ bounds }: { bounds: Bounds }): string => AXES.map((axis) => boundOf(bounds, axis)).join(" ");

describe("a bound that keeps a step from ending inside", () => {
  it.each([
    ["messages", `action Far { ${FLOOD} }`, ["2 1 1 1", "3 1 1 1", "4 1 1 1"]],
    ["a label", `process P { Far: ${FLOOD}  on crash { goto done } }`, ["2 1 1 1", "3 1 1 1", "4 1 1 1"]],
    ["one counter", "action Far { b += 2 }", ["1 1 2 1"]],
    ["lists", "action Far { log := [true, true, true] }", ["1 1 1 2", "1 1 1 3"]],
    ["two bounds", "action Far { log := [true, true]  send true to wire  send true to wire }", ["2 1 1 1", "2 1 1 2"]],
  ])("rises alone until the step fits: %s", async (_, step, later) => {
    const rungs = await climb(BUSY + step, 1 + later.length);
    expect(rungs.map(valuesOf)).toEqual(["1 1 1 1", ...later]);
    expect(rungs.map(({ untaken }) => untaken.length)).toEqual([...later.map(() => 1), 0]);
  });

  it("leads to the bug behind a broadcast in the third rung", async () => {
    const messages: unknown[] = [];
    const options: InternalOptions = { bounded: true, onRung: ({ rung }) => messages.push(rung?.bounds.messages) };
    const result = await check(modelOf(readFileSync("bench/models/endless/truncation.steps", "utf8")), options);
    expect([result.status, messages]).toEqual(["fails", [1, 2]]);
  });

  it.each([
    ["is never enabled", `action Far { when a < 0  ${FLOOD} }`],
    ["fits in one of its branches", `action Far { either { log := [true, true] } or { log := [] } }`],
  ])("is not sought for a step that %s", async (_, step) => {
    const rungs = await climb(BUSY + step, 4);
    expect(rungs.map(valuesOf)).toEqual(["1 1 1 1", "2 1 1 1", "2 2 1 1", "2 2 2 1"]);
  });

  it("lets the others rise if the step needs far more", async () => {
    const rungs = await climb(`${BUSY}action Far { for _ in 1..1000 { send true to wire } }`, 8);
    expect(rungs.slice(4).map(valuesOf)).toEqual(["5 1 1 1", "5 2 1 1", "5 2 2 1", "5 2 2 2"]);
  });

  it("rises by 1 if the step needs a huge number", async () => {
    const rungs = await climb(`${BUSY}action Far { b := 1000000 }`, 6);
    expect(rungs.slice(4).map(valuesOf)).toEqual(["1 1 5 1", "2 1 5 1"]);
  });

  it("is found one rung later if the first would need too many marks", async () => {
    const idle = Array.from(
      { length: 45 },
      (_, at) => `var x${at}: int = 0  action Keep${at} { x${at} := 2 * x${at} }`,
    );
    const rungs = await climb(`${BUSY}${idle.join("\n")}  action Far { log := [true, true] }`, 3);
    expect(rungs.map(valuesOf)).toEqual(["1 1 1 1", "2 1 1 1", "2 1 1 2"]);
    expect(rungs.map(({ untaken }) => untaken)).toEqual([["Far"], ["Far"], []]);
  });

  it("loses its precedence after one costly rise", () => {
    const rising = new Rising({ messages: 1, numbers: 1, lists: 1 }, []);
    for (const states of [100, 5000]) rising.raise(AXES, states, undefined, ["numbers.b"]);
    expect(valuesOf(rising)).toBe("2 1 2 1");
  });

  it("stays as the user has written it", async () => {
    const { bounded } = await check(modelOf(`${BUSY}action Far { ${FLOOD} }`), {
      bounded: { messages: 2, numbers: 1, lists: 1 },
    });
    expect(bounded?.rung).toMatchObject({ bounds: { messages: 2, numbers: 1, lists: 1 }, untaken: ["Far"] });
  });
});
