import { describe, expect, test } from "vitest";
import type { Profile } from "../../../src/check/outcome/profile.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { check } from "../../../src/features/assembly/check.js";
import { languageOf } from "../../../src/speed/language.js";
import { CompiledWalker } from "../../../src/speed/search/walk/compiled-walker.js";
import { walkCode } from "../../../src/speed/search/walk/walk-code.js";
import { restored } from "../../support/checkpoints.js";
import { byGroup } from "../../support/remarks.js";
import { Shelf } from "../../support/shelf.js";
import { skipTo } from "../far-heap.js";
import { checkPacked, type Prepare, savedAfter } from "./check-packed.js";
import { checkBoth, comparable, LAMPS, modelOf, statuses } from "./modules.js";

const COUNTER = `
VARIABLES x, y
Init == x \\in 0..1 /\\ y = <<1, 2>>
Up == x < 6 /\\ x' = x + 1 /\\ UNCHANGED y
Jump == x' = x + 2 /\\ x < 5 /\\ y' = [y EXCEPT ![3] = 0]
Fail == x = 3 /\\ x' = y[x] /\\ UNCHANGED y
Next == Up \\/ Jump \\/ Fail
Small == x < 5
Wrong == x = 4 => y[x] = 0
Slow == [][x' = x + 1]_x
Near == x < 4`;

describe("the packed search of a TLA+ model", () => {
  test.each([false, true])("reports what the reference search does; continue: %s", async (goesOn) => {
    const result = await checkBoth(modelOf(COUNTER, "INVARIANT Small Wrong PROPERTY Slow"), { continue: goesOn });
    expect(statuses(result).Slow).toBe("fails");
    expect(result.faults).toHaveLength(goesOn ? 2 : 0);
    expect(byGroup(result).findings.map(({ code }) => code)).toContain("update outside domain");
  });

  test("checks a state outside a constraint, and does not expand it", async () => {
    const result = await checkBoth(modelOf(COUNTER, "INVARIANT Small CONSTRAINT Near"), { continue: true });
    expect(result.counts.states).toBe(4);
    expect(statuses(result).Small).toBe("fails");
  });

  test("streams more initial states and successors than a batch holds", async () => {
    const body = `VARIABLES x, y
      Init == x \\in 1..50 /\\ y \\in {{n} : n \\in 1..6}
      Next == x = 7 /\\ y = {2} /\\ x' \\in 40..400 /\\ y' = {x', 100 \\div (x' - 390)}
      Small == x < 380 /\\ Cardinality(y) > 0`;
    const model = modelOf(body, "INVARIANT Small CHECK_DEADLOCK FALSE");
    const result = await checkPacked(model, { sizes: { wave: 8, records: 32 } }, { continue: true });
    expect(result.counts).toMatchObject({ initial: 300, states: 650 });
    expect(comparable(result)).toEqual(comparable(await check(model, { continue: true, engine: "reference" })));
  });

  describe.each([
    ["without a view", "", 193],
    ["with a view", "VIEW Seen", 64],
  ])("%s", (_, view, states) => {
    const config = `CONSTANT N = 6 INVARIANT Few NotAll ${view}`;
    const options = { continue: true };

    test("gives the same result if the visited set is on disk", async () => {
      const model = modelOf(LAMPS, config);
      const expected = await checkBoth(model, options);
      expect(expected.counts.states).toBe(states);
      const disk = new Shelf();
      let batches = 0;
      const spillNow = (): boolean => batches++ % 5 === 4;
      const packed = { disk, spillNow, shards: 2, sizes: { wave: 4, records: 64 } };
      const result = await checkPacked(model, packed, options);
      expect(result.spilled).toBeGreaterThan(0);
      expect(comparable(result)).toEqual(comparable(expected));
    });

    test("resumes a checkpoint, also with code for other claims", async () => {
      const saved = await savedAfter(3, modelOf(LAMPS, config));
      for (const claims of [undefined, ["NotAll"]]) {
        const resumed = await check(modelOf(LAMPS, config), { ...options, claims, from: restored(saved) });
        expect(comparable(resumed)).toEqual(comparable(await check(modelOf(LAMPS, config), { ...options, claims })));
      }
    });
  });

  test("refuses a checkpoint of another module, configuration, constant or kind of keys", async () => {
    const config = "CONSTANT N = 6 INVARIANT Few";
    const saved = await savedAfter(2, modelOf(LAMPS, config));
    const others = [
      modelOf(LAMPS.replace("<= N", "<= N + 1"), config),
      modelOf(LAMPS, config.replace("6", "7")),
      modelOf(LAMPS, config, { constants: { N: "5" } }),
      modelOf(LAMPS, config, { hasFlatKeys: true }),
    ];
    for (const other of others) await expect(check(other, { from: restored(saved) })).rejects.toThrow("another text");
    const moved = await check(modelOf(LAMPS, config, { name: "elsewhere/M.tla" }), { from: restored(saved) });
    expect(moved.status).toBe("holds");
  });

  test("ends with a cut if the heap is full", async () => {
    const fill: Prepare = (store) => {
      store.limit = store.words.length / 4;
      skipTo(store.words.byteLength, store);
    };
    const bounds = { memory: 2 ** 30 };
    const result = await checkPacked(modelOf(LAMPS, "CONSTANT N = 6 INVARIANT Few"), bounds, bounds, fill);
    // More memory would not help, so the cut names no limit.
    expect([result.status, result.cut]).toEqual(["incomplete", { kind: "memory" }]);
  });

  test("counts the heap as memory", async () => {
    const model = modelOf("VARIABLE x Init == x = {} Next == x' = x \\cup {Cardinality(x)}", "");
    const result = await checkPacked(model, { memory: 2 ** 23 });
    expect([result.status, result.cut?.kind]).toEqual(["incomplete", "memory"]);
    expect(result.counts.states).toBeGreaterThan(1000);
  });

  test("counts the tries and steps of each action for a profile", async () => {
    let profile: Profile | undefined;
    const onProfile = (measured: Profile): void => {
      profile = measured;
    };
    const { counts } = await check(modelOf(LAMPS, "CONSTANT N = 6"), { onProfile });
    expect(profile?.steps).toMatchObject([{ name: "Next", tried: counts.steps, taken: counts.steps }]);
  });
});

describe("a simulation", () => {
  test("takes the same runs with both engines", async () => {
    const model = modelOf(LAMPS, "CONSTANT N = 6 INVARIANT NotAll");
    const result = await simulate(model, { engine: "generated", mix: true, runs: 20, steps: 12 });
    expect(result.status).toBe("fails");
    expect(result).toEqual(await simulate(model, { engine: "reference", mix: true, runs: 20, steps: 12 }));
  });

  test("keeps its state when the heap is cleared", () => {
    const model = modelOf(LAMPS, "CONSTANT N = 3 INVARIANT NotAll");
    const walker = new CompiledWalker(walkCode(languageOf(model).compile(model, [0])));
    const violations = [0, 0, 1, 2].map((branch) => {
      walker.expand();
      walker.check(branch);
      walker.move(branch);
      walker.collectGarbage();
      return walker.violations.length;
    });
    expect(violations).toEqual([0, 0, 0, 1]);
  });
});
