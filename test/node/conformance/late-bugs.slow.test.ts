import { describe, expect, it } from "vitest";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";
import { failureOf, moduleOf } from "./support.js";

const FAST = { timeout: Infinity };
/** Shrinking gets 2.5 times as long, so only its limit of work ends it. */
const PATIENT = { timeout: 600_000 };

/** `Close` has no way back, and `Flush` clears the hidden count. */
const cache = modelOf(`spec Cache  var isOpen: bool = true
  action Put { when isOpen }  action Get(k in 1..5) { skip }  action Flush { skip }  action Close { isOpen := false }`);

type Cache = { isOpen: boolean; puts: number };

function cacheWith(room: number, calls: string[] = []): Driver<Cache> {
  return {
    start: () => ({ isOpen: true, puts: 0 }),
    actions: {
      Put(system) {
        if (++system.puts > room) throw new RangeError(`no room after ${calls.length} calls`);
      },
      Get: (_, { k }) => calls.push(`Get(${k})`),
      Flush: (system) => Object.assign(system, { puts: 0 }),
      Close: (system) => Object.assign(system, { isOpen: false }),
    },
    observe: ({ isOpen }) => ({ isOpen }),
  };
}

describe("long paths", () => {
  it("find a count that another action clears, and shorten it", async () => {
    expect((await testProgram(cache, cacheWith(30), { ...FAST, pairs: false })).isComplete).toBe(true);
    expect((await failureOf(testProgram(cache, cacheWith(30), PATIENT))).replay).toEqual(Array(31).fill("Put"));
  });

  it("depend only on the seed", async () => {
    const callsWith = async (seed?: number) => {
      const calls: string[] = [];
      await testProgram(cache, cacheWith(Infinity, calls), { ...FAST, seed });
      return calls;
    };
    expect(await callsWith()).toEqual(await callsWith(1));
    expect(await callsWith(0)).not.toEqual(await callsWith(1));
    await expect(callsWith(-1)).rejects.toThrow("`seed` must be a whole number");
  });

  it("stay within `maxSteps`, which does not prolong them", async () => {
    const lengthWith = async (maxSteps?: number) =>
      (await testProgram(cache, cacheWith(Infinity), { ...FAST, maxSteps })).length;
    expect(await lengthWith(500)).toBeLessThanOrEqual(500);
    expect(await lengthWith(1e9)).toBe(await lengthWith());
  });

  it("also follow pairs that have used all their steps", async () => {
    const model = modelOf("spec S  var n: 0..1 = 0  action Set(k in 1..60) { skip }");
    const driver: Driver<{ calls: number }> = {
      start: () => ({ calls: 0 }),
      actions: { Set: (system) => system.calls++ },
      observe: ({ calls }) => ({ n: Number(calls >= 200) }),
    };
    const { replay, message } = await failureOf(testProgram(model, driver, FAST));
    expect(replay).toHaveLength(200);
    expect(message).toMatch(/… \d+ more lines/);
  });

  it("end in a model without steps", async () => {
    const model = modelOf("spec S  var n: 0..1 = 0  action Never { when n == 1 }");
    const driver = { start() {}, actions: { Never() {} }, observe: () => ({ n: 0 }) };
    expect(await testProgram(model, driver)).toMatchObject({ paths: 1, length: 0 });
  });
});

describe("shortening", () => {
  const model = modelOf("spec S  var a: 0..1 = 0  var b: 0..1 = 0  action A { skip }  action B { skip }");
  type System = { a: number; b: number; calls: number };
  const crash = (text: string) => () => Promise.reject(new Error(text));
  const wrong = (name: string) => (system: System) => Object.assign(system, { [name]: 1 });

  it.each([
    ["start", crash("the bug"), crash("the bug"), /A threw.*the bug/],
    ["B", crash("the bug"), crash("the bug"), /A threw.*the bug/],
    ["A", crash("the bug"), crash("a lock"), /A threw.*the bug/],
    ["B", wrong("a"), wrong("b"), /a +0 +1 +←/],
  ])("accepts no other failure in %s, which the first one has caused", async (where, bug, sequel, message) => {
    let isSpoilt = false;
    const enter = (name: string, system: System) => {
      if (isSpoilt) return name === where ? sequel(system) : system;
      isSpoilt = name === "A" && ++system.calls === 20;
      return isSpoilt ? bug(system) : system;
    };
    const driver: Driver<System> = {
      start: () => enter("start", { a: 0, b: 0, calls: 0 }),
      actions: { A: (system) => enter("A", system), B: (system) => enter("B", system) },
      observe: ({ a, b }) => ({ a, b }),
    };
    const error = await failureOf(testProgram(model, driver, { timeout: 500 }));
    expect(error.message).toMatch(message);
    expect(error.replay.filter((call) => call === "A")).toHaveLength(20);
  });
});

it("a replay ignores spaces, except in a string", async () => {
  const model = modelOf("spec S  var n: 0..2 = 0  action Put(a in 1..1, b in 3..3) { pick v in 1..2 { n := v } }");
  const driver: Driver<{ n: unknown }> = {
    start: () => ({ n: 0 }),
    actions: { Put: (system, _, { v }) => Object.assign(system, { n: v }) },
    observe: (system) => system,
  };
  const replay = ["Put(1,3)", " Put ( 1 , 3 )  with v=2 "];
  expect(await testProgram(model, driver, { replay })).toMatchObject({ length: 2 });
  const strings = moduleOf('VARIABLE n\nInit == n = 0\nPut(s) == n\' = n\nNext == \\E s \\in {"a b"} : Put(s)');
  const idle = { ...driver, actions: { Put() {} } };
  expect(await testProgram(strings, idle, { replay: ['Put( "a b" )'] })).toMatchObject({ length: 1 });
  await expect(testProgram(strings, idle, { replay: ['Put("ab")'] })).rejects.toThrow("is not enabled");
});
