import { expect, test } from "vitest";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import { monitoredModel } from "../../../../src/check/monitor/monitored.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../../src/core/language/model.js";
import type { Program } from "../../../../src/core/model/program/program.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import type { Layout } from "../../../../src/speed/compiler/layout/state-layout.js";
import * as stateLayout from "../../../../src/speed/compiler/layout/state-layout.js";
import type { Checkpoint, Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { checkWith } from "../../../support/check-with.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { projectFiles } from "../../../support/files.js";
import { compileSpec } from "../../../support/models.js";
import { replaceableIn } from "../../../support/replaceable.js";
import { Shelf } from "../../../support/shelf.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/* A checkpoint written with another layout of states resumes with the current one, and ends with the same result. */

useSmallBatches();

const layouts = { other: false };
const { isScratch } = stateLayout;
const { layoutOf } = replaceableIn(stateLayout);
// A spy would keep each program, which slows all garbage collections.
Object.assign(replaceableIn(stateLayout), {
  layoutOf: (program: Program) => (layouts.other ? spread(layoutOf(program)) : layoutOf(program)),
});

/** Puts each variable into a word of its own, in reverse order after an empty word, and more into chunks. */
function spread(layout: Layout): Layout {
  const { slots, words } = layout;
  const stored = slots.map((place, slot) => ({ ...place, slot })).filter((place) => !isScratch(place, layout));
  const order = stored.sort((one, other) => other.bit - one.bit);
  const ends = [...new Set(slots.map(({ bit }) => bit)), words * 32].sort((one, other) => one - other);
  const spread = [...slots];
  let end = 32;
  for (const { bit, slot } of order) {
    const { type } = slots[slot] ?? { type: { kind: "bool" } };
    spread[slot] = { type, bit: end };
    const width = (ends.find((each) => each > bit) ?? bit + 32) - bit;
    end += 32 * Math.ceil(width / 32);
  }
  const all = end / 32;
  const chunks = all > 3 ? [{ first: 0, words: all - 2 }] : [];
  const added = all - words;
  for (const [slot, place] of slots.entries())
    if (isScratch(place, layout)) spread[slot] = { ...place, bit: place.bit + 32 * added };
  const scratch = layout.scratch && { ...layout.scratch, first: layout.scratch.first + added };
  return { words: all, chunks, packed: Math.min(all, 3), slots: spread, scratch };
}

async function run(
  model: Model,
  options: CheckOptions,
  batches = Number.POSITIVE_INFINITY,
): Promise<{ readonly result: CheckResult; readonly saved: Saved | undefined }> {
  let saved: Saved | undefined;
  let [asked, spills] = [0, 0];
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  const keeper = { due: () => false, keep };
  const result = await checkWith(interpret, model, { ...options, keeper }, (engine, limits, claims, reduces) => {
    const generated = compileModel(programOf(engine.model as Model), claims, { isReduced: reduces });
    const stop = (): boolean => asked++ >= batches;
    const batch = { wave: 40, records: 4000 };
    const { from, memory, disk } = options;
    const retainStates = engine.model.claims.some(({ kind }) => kind === "property" || kind === "always possible");
    const spillNow = (): boolean => disk !== undefined && spills++ % 400 === 399;
    const bounds = { from, memory, disk, retainStates, spillNow };
    const search = new CompiledSearch(engine, generated, { ...limits, ...bounds, stop, sizes: batch, shards: 3 });
    return { search, engine: { name: "generated", refused: undefined } };
  });
  return { result: { ...result, standstill: undefined, seconds: 0, spilled: 0 }, saved };
}

/** Returns whether the search was interrupted. Fails unless it resumes to the same result. */
async function survives(model: Model, options: CheckOptions, batches: number): Promise<boolean> {
  const resumed: CheckResult[] = [];
  const codes = new Set<string | undefined>();
  for (const other of [true, false]) {
    layouts.other = other;
    const { saved } = await run(model, options, batches);
    layouts.other = !other;
    if (saved === undefined) return false;
    codes.add(saved.head.search.code);
    const { result } = await run(model, { ...options, from: restored(saved) });
    resumed.push(result);
  }
  layouts.other = false;
  const { result: whole } = await run(model, options);
  expect(resumed).toEqual([whole, whole]);
  expect(codes.size).toBe(2);
  return true;
}

const files = projectFiles().filter((path) => /^(specs|examples|test\/specs|test\/stored)\/.*\.steps$/.test(path));

test("every spec", { timeout: 600_000 }, async () => {
  let survived = 0;
  for (const [at, file] of files.entries()) {
    const { model } = compileSpec(file);
    if (model === undefined) continue;
    const options = { continue: at % 3 !== 0, maxStates: 900 };
    if (await survives(monitoredModel(model, undefined) as Model, options, 2 + (at % 7))) survived += 1;
  }
  expect(survived).toBeGreaterThan(30);
});

/** 46,656 states, a constraint, an error, a temporal claim, and interned values. */
const digits = modelOf(`spec Digits
type Place = 1..6
var digits: Place -> 0..5 = [i in Place: 0]
var seen: set of (0..99) = {}
action Count(i in Place) { when digits[i] < 5  digits[i] := digits[i] + 1 }
action Note { when digits[1] == 5 and digits[2] == 5 and seen == {}  seen := {digits[3], 99} }
action Wrong { when digits[6] == 5 and digits[5] == 4 and digits[1] == 0  digits[1] := 6 div (digits[5] - 4) }
constraint Small: digits[1] + digits[6] < 9
done when true
invariant Full: not (forall i in 1..4: digits[i] == 4)
reachable Even: forall i in Place: digits[i] == 4
`);

test("a search that is on disk", async () => {
  const disk = new Shelf();
  expect(await survives(digits, { continue: true, disk }, 300)).toBe(true);
  expect(disk.written).toBeGreaterThan(100_000);
});

test("a search that other code goes on with twice reports each error once", async () => {
  const { result: whole } = await run(digits, { continue: true });
  let from: Checkpoint | undefined;
  for (const batches of [100, 300, 500, Number.POSITIVE_INFINITY]) {
    layouts.other = !layouts.other;
    const { result, saved } = await run(digits, { continue: true, from }, batches);
    if (saved === undefined) expect(result).toEqual(whole);
    else from = restored(saved);
  }
  expect([whole.faults.length, layouts.other]).toEqual([1, false]);
});

test("a snapshot with any wrong byte is refused", async () => {
  const { saved } = await run(digits, { continue: true }, 300);
  if (saved === undefined) throw new Error("it has come to its end");
  for (const part of [0, 0.01, 0.2, 0.5, 0.8, 0.999]) {
    const bytes = Uint8Array.from(saved.bytes);
    const at = Math.floor(part * bytes.length);
    bytes[at] = (bytes[at] ?? 0) ^ 1;
    await expect(run(digits, { continue: true, from: restored({ ...saved, bytes }) })).rejects.toThrow("damaged: ");
  }
  const { search } = saved.head;
  const counts = { ...search.counts, states: search.counts.states + 1 };
  const head = { ...saved.head, search: { ...search, counts } };
  const changed = run(digits, { continue: true, from: restored({ ...saved, head }) });
  await expect(changed).rejects.toThrow("damaged: its head is not the one that was saved");
});

test("a snapshot in which steps have another order is refused", async () => {
  const { saved } = await run(digits, { continue: true }, 100);
  if (saved === undefined) throw new Error("it has come to its end");
  const { names, sum, ...head } = saved.head;
  const { code, ...search } = head.search;
  const bytes = saved.bytes.slice(0, -8);
  const [states = [0, 0], , predecessors = [0, 0]] = search.lists;
  const at = (states[1] - states[0]) * (search.state + 1);
  for (let row = 1; row < predecessors[1]; row++) bytes[at + 5 * row + 4] = (bytes[at + 5 * row + 4] ?? 0) ^ 1;
  const turned = restored({ head: { ...head, search }, bytes });
  await expect(run(digits, { continue: true, from: turned })).rejects.toThrow(
    "foreign: it takes steps in another order",
  );
});
