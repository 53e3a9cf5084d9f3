import { expect, onTestFinished, test, vi } from "vitest";
import { startSearch } from "../../src/check/choose-engine.js";
import { type CheckOptions, splitOptions } from "../../src/check/options.js";
import { present } from "../../src/core/base/present.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import type { CompileOptions } from "../../src/core/language/compilation.js";
import type { Model } from "../../src/core/language/model.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import type { SearchHead, Snapshot } from "../../src/speed/search/packed/checkpoint.js";
import { SavedNodes } from "../../src/speed/search/packed/interned-nodes.js";
import { checkWith } from "../support/check-with.js";
import { restored, type Saved } from "../support/checkpoints.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

const modelOf = (text: string, options?: CompileOptions): Model => present(compile(text, options).model);

/** Checks a model, and stops once it has expanded this many states. */
async function run(model: Model, options: CheckOptions, expanded = Infinity) {
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  const all = { ...options, keeper: { due: () => false, keep } };
  const result = await checkWith(interpret, model, all, (engine, limits, ...rest) => {
    const stop = (): boolean => started.search.counters.expanded >= expanded;
    const started = startSearch(splitOptions(all), engine, { ...limits, stop }, ...rest);
    return started;
  });
  return { ...result, saved, statuses: Object.fromEntries(result.claims.map(({ name, status }) => [name, status])) };
}

const save = async (model: Model, options: CheckOptions = {}, expanded = 5): Promise<Saved> =>
  present((await run(model, options, expanded)).saved);

/** Returns a checkpoint as other code would have saved it. It has no checksums. */
function ofOtherCode({ head, bytes }: Saved, changed: Partial<SearchHead> = {}) {
  const search = { ...head.search, code: "other" };
  return restored({ head: { ...head, sum: undefined, search, ...changed }, bytes: bytes.subarray(0, -8) });
}

const line = (claims: string): string => `spec Line
const Bad = 99
var x: 0..20 = 0
action Up { when x < 20  x := x + 1 }
done when true
${claims}`;

const refining = (guard: string): Model =>
  modelOf(line('refines A from "a.steps"'), {
    read: () => `spec A\nvar x: 0..20 = 0\naction Up { when ${guard}  x := x + 1 }\ninvariant I: x >= 0`,
  });

const plain = line("invariant I: x != Bad");

test.each([
  ["claim", modelOf(plain), modelOf(line("invariant I: x != 2"))],
  ["constant", modelOf(plain), modelOf(plain, { constants: { Bad: "2" } })],
  ["step", modelOf(plain), modelOf(plain.replace("x := x", "assert x != 2  x := x"))],
  ["abstract spec", refining("x < 20"), refining("x < 20 and x != 2")],
])("a checkpoint of a spec with another %s is refused", async (_, holding, failing) => {
  await expect(run(failing, { from: restored(await save(holding)) })).rejects.toThrow("foreign: ");
});

test("a checkpoint in which a crash has read blanks starts again", async () => {
  const model = modelOf("spec S  process P { a: for k in 1..20 { b: skip }  on crash { when P.k > 1  goto a } }");
  const from = ofOtherCode(await save({ ...model, readsLostFrames: false }));
  const onRestart = vi.fn();
  const [resumed, fresh] = [await run(model, { from, onRestart }), await run(model, {})];
  expect(onRestart).toHaveBeenCalledWith(expect.stringContaining("`on crash`"));
  expect(resumed.counts).toEqual(fresh.counts);
});

test("the order of constants from outside does not make another spec", async () => {
  const text = `${plain}\nconst Other = 1`;
  const from = ofOtherCode(await save(modelOf(text, { constants: { Bad: "50", Other: "2" } })));
  expect((await run(modelOf(text, { constants: { Other: "2", Bad: "50" } }), { from })).status).toBe("holds");
});

const words = modelOf(`spec Words
var s: seq of int = []
action Add(n in 1..2) { when len(s) < 6  s := s ++ [n] }
action Drop { when s != []  s := tail(s) }`);

test.each([
  ["less memory below the heap", 0.9, false],
  ["more memory below the heap", 1.05, false],
  ["too much memory below the heap", 2, true],
])("other code with %s resumes a checkpoint", async (_, factor, isInternedAgain) => {
  const saved = await save(words);
  const { search } = saved.head;
  const sizes = { ...search.sizes, records: Math.ceil(factor * search.sizes.records) };
  const read = vi.spyOn(SavedNodes.prototype, "words");
  onTestFinished(() => read.mockRestore());
  const { counts } = await run(words, { from: ofOtherCode(saved, { search: { ...search, code: "other", sizes } }) });
  expect([counts.states, read.mock.calls.length > 0]).toEqual([127, isInternedAgain]);
});

test("a checkpoint with reset locals is refused without `reduce`", async () => {
  const model = modelOf(line("process P { var t: 0..20 = 0  A: t := x }"));
  await expect(run(model, { from: restored(await save(model, { reduce: true })) })).rejects.toThrow("foreign: ");
});

test("a comment does not make another spec", async () => {
  const from = restored(await save(modelOf(plain)));
  expect((await run(modelOf(`// A comment.\n${plain}`), { from })).status).toBe("holds");
});

test.each([
  "reachable Dropped: x == 1",
  "invariant Dropped: x != 1",
  "invariant Dropped: 1 div (x - 1) < 9",
  "step invariant Dropped: x != 1",
])("a saved verdict of `%s` does not affect a search without that claim", async (claim) => {
  const model = modelOf(line(`${claim}\ninvariant Late: x != 15`));
  const from = restored(await save(model, { continue: true }));
  const { statuses, faults } = await run(model, { from, claims: ["Late"] });
  expect([statuses.Late, faults]).toEqual(["fails", []]);
});

test.each(["invariant Added: x != 1", "step invariant Added: x != 1", "property Added: always x != 1"])(
  "a checkpoint that lacks the states to check `%s` is refused",
  async (claim) => {
    const model = modelOf(`${plain}\n${claim}`);
    const from = restored(await save(model, { claims: ["I"] }));
    await expect(run(model, { from })).rejects.toThrow(/^(foreign|damaged): /);
  },
);

test.each(["invariant", "step invariant"])("a checkpoint of one %s does not serve another", async (kind) => {
  const model = modelOf(line(`${kind} Saved: x != Bad\n${kind} Other: x != 1`));
  const from = restored(await save(model, { claims: ["Saved"] }));
  await expect(run(model, { from, claims: ["Other"] })).rejects.toThrow(/^(foreign|damaged): /);
});

test("violations and states outside a constraint survive a checkpoint", async () => {
  const model = modelOf(`${plain}\nvar y: bool = any\nconstraint C: y\ninvariant J: x != 1\nstep invariant S: x != 1`);
  const saved = await save(model, { continue: true });
  for (const from of [restored(saved), ofOtherCode(saved)]) {
    const { statuses } = await run(model, { from, continue: true });
    expect(statuses).toMatchObject({ I: "holds within", J: "fails", S: "fails" });
  }
});

test.each([{ maxStates: 2 }, { maxDepth: 2 }])("a limit below the saved search ends it: %o", async (limit) => {
  const from = restored(await save(modelOf(plain)));
  expect((await run(modelOf(plain), { from, ...limit })).status).toBe("incomplete");
});

test("the steps that release 0.2.0 accepted for a refinement with records are checked again", async () => {
  const withRecord = (guard: string): Model =>
    modelOf(line('refines A from "a.steps" with { r = {n: x} }'), {
      read: () => `spec A\nvar r: {n: 0..20} = {n: 0}\naction Up { when ${guard}  r.n := r.n + 1 }`,
    });
  const from = ofOtherCode(await save(withRecord("r.n < 20")), { spec: undefined });
  const reasons: string[] = [];
  const { status } = await run(withRecord("r.n < 20 and r.n != 2"), { from, onRestart: (why) => reasons.push(why) });
  expect([status, reasons]).toEqual(["fails", [expect.stringContaining("0.2.0")]]);
});
