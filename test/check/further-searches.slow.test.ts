import { describe, expect, it, onTestFinished, vi } from "vitest";
import { checkWithCaveats } from "../../src/check/caveats.js";
import { searchToEnd } from "../../src/check/check-claims.js";
import { type Check, splitOptions } from "../../src/check/options.js";
import { present } from "../../src/core/base/present.js";
import type { Model } from "../../src/core/language/model.js";
import { findUndoneChanges } from "../../src/features/doubts/unseen-changes/undone-changes.js";
import { withoutNeedlessLabels } from "../../src/features/shared/doubts/needed-labels.js";
import { compileSpec } from "../support/models.js";
import { byGroup } from "../support/remarks.js";
import { modelOf } from "../support/spec.js";

/* Counts the work of the searches that follow the first one. */

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);
const lines = (count: number, line: (at: number) => string) => upTo(count).map(line).join("\n");

async function checkAndCount(model: Model, onVariant = () => {}) {
  const searches: { name: string; states: number }[] = [];
  const checkVariant: Check = async (variant, options) => {
    onVariant();
    const found = await searchToEnd(variant, options);
    searches.push({ name: present(options.role.searchName), states: found.counts.states });
    return found;
  };
  const result = await checkWithCaveats(
    model,
    splitOptions({}),
    (options) => searchToEnd(model, options),
    checkVariant,
  );
  return {
    named: (start: string) => searches.filter(({ name }) => name.startsWith(start)),
    messages: (code: string) => byGroup(result).general.flatMap((each) => (each.code === code ? each.message : [])),
  };
}

it("the variants of a small lock visit few states, and reserve little memory", async () => {
  const { Memory } = WebAssembly;
  const memories: WebAssembly.Memory[] = [];
  const spy = vi.spyOn(WebAssembly, "Memory");
  onTestFinished(() => spy.mockRestore());
  let isVariant = false;
  function create(limits: WebAssembly.MemoryDescriptor) {
    const memory = new Memory(limits);
    if (isVariant) memories.push(memory);
    return memory;
  }
  spy.mockImplementation(create);
  const { named, messages } = await checkAndCount(present(compileSpec("bench/models/ticket.steps").model), () => {
    isVariant = true;
  });
  expect(messages("depends on atomicity")).toEqual(["Exclusive depends on P.draw being atomic"]);
  expect(named("").reduce((sum, { states }) => sum + states, 0)).toBeLessThan(10_000);
  expect(memories).not.toEqual([]);
  expect(memories.reduce((sum, { buffer }) => sum + buffer.byteLength, 0)).toBeLessThan(64 * 2 ** 20);
});

it.each([0, 9, 15])("four trials find that wait %i of 16 hides a deadlock", async (harmful) => {
  const gate = (at: number) =>
    `ask${at}: up[i] := ${at + 1}  when up[1 - i] != ${at === harmful ? at + 1 : 17}  in${at}: up[i] := 0`;
  const text = `spec Gates\nvar up: 0..1 -> 0..17 = [_: 0]\nprocess P(i in 0..1) {\n${lines(16, gate)}\n}`;
  const { named, messages } = await checkAndCount(modelOf(text));
  expect(messages("wait after write")).toEqual([expect.stringContaining(`\`up[i] := ${harmful + 1}\``)]);
  // Checkpoints hold results by these names. Without a purpose, they mean trials that leave out one label each.
  const trials = [1, 2, 3, 4].map((count) => `waits ${count} for deadlock: bisection`);
  expect(named("waits").map(({ name }) => name)).toEqual(["waits 0 for deadlock", ...trials]);
});

describe("the bisection", () => {
  const bisect = (labels: number[], fails: (some: readonly number[]) => boolean) =>
    withoutNeedlessLabels(labels, Infinity, vi.fn(), async (some) => fails(some));

  it("keeps the labels that remain if each is left out in turn, for any two causes among six labels", async () => {
    const all = upTo(6);
    const causes = upTo(63).map((bits) => all.filter((label) => (bits + 1) & (1 << label)));
    for (const pair of causes.flatMap((one) => causes.map((other) => [one, other]))) {
      const fails = (some: readonly number[]) => pair.some((cause) => cause.every((label) => some.includes(label)));
      let inTurn = all;
      for (const label of all) {
        const fewer = inTurn.filter((each) => each !== label);
        if (fails(fewer)) inTurn = fewer;
      }
      expect(await bisect(all, fails)).toEqual(inTurn);
    }
  });

  it("ends with its budget, and keeps all labels that are needed", async () => {
    const needed = upTo(50).map((at) => 2 * at);
    const fails = vi.fn((some: readonly number[]) => needed.every((label) => some.includes(label)));
    expect(await bisect(upTo(100), fails)).toEqual(expect.arrayContaining(needed));
    expect(fails).toHaveBeenCalledTimes(20);
  });
});

it("one search clears the variables whose changes are visible, and no other", async () => {
  const step = (at: number) => `l${at}: v${at} += 1  if v${at} > ${at === 5 ? 0 : 1} { v${at} := 0 }`;
  const { named, messages } = await checkAndCount(
    modelOf(`spec Counters
      ${lines(8, (at) => `var v${at}: 0..2 = 0  invariant I${at}: v${at} < 2`)}
      process P { ${lines(8, step)} }`),
  );
  expect(messages("change never visible")).toEqual([expect.stringContaining("`v5`")]);
  expect(named("changes")).toHaveLength(3);
});

it("that search clears no variable by being cut off", async () => {
  const { named, messages } = await checkAndCount(
    modelOf(`spec Counters
      ${lines(3, (at) => `var v${at}: 0..2 = 0  invariant I${at}: v${at} < 2`)}
      var a: 0..119 = 0  action A { a := (a + 1) mod 120 }
      var b: 0..119 = 0  action B { b := (b + 1) mod 120 }
      action Undo { ${lines(3, (at) => `v${at} += 1  v${at} -= 1`)} }`),
  );
  expect(named("changes")[0]?.states).toBe(10_000);
  expect(messages("change never visible")).toHaveLength(3);
});

it.each(["n -= 1  goto cs", "n := 0", "n += 0"])("forty `if`s with `%s` hide no use of a counter", async (body) => {
  const { messages } = await checkAndCount(
    modelOf(`spec S  var n: int = 0  var never: bool = false  var clash: bool = false
      process P(i in 1..2) { cs: n += 1  ${lines(40, () => `if never { ${body} }`)}  if n > 1 { clash := true }  n -= 1 }
      invariant Mutex: not clash`),
  );
  expect(messages("change never visible")).toHaveLength(1);
});

it("the pairs of assignments grow with a step, and not with its square", () => {
  const pairsOf = (count: number) => {
    const body = lines(count, () => "if n < 3 { n := n * 1 }");
    const [change] = findUndoneChanges(modelOf(`spec S\nvar n: 0..3 = 0\naction A { ${body} }\ninvariant I: n < 1`));
    return present(change).pairs.length;
  };
  expect(pairsOf(120) - pairsOf(80)).toBe(pairsOf(80) - pairsOf(40));
});
