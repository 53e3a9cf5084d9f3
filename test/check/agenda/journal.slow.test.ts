import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { setDefaultSizes } from "../../../src/speed/search/packed/worker/memory-map.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { InlineThreads } from "../../support/inline-threads.js";
import { compileSpec } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { journalOf } from "./journal.js";
import { ROUNDS } from "./journal-specs.js";

/* Holds all that some checks do. After a change of the schedule, accept the new journals with `-u`, and read them. */

const spec = (file: string, model?: string): Outline => present(compileSpec(file, model).model);

/** Only a random run gets deep enough to break the claim. */
const FLOOD = `spec Flood  channel link of 1..8, fifo  var age: 0..30 = 0
  action Send(m in 1..8) { send m to link  age := min(age + 1, 30) }
  invariant Young: age < 30 or len(link) < 30`;

/** The bug is deep, and needs an empty network at each step. So no random run finds it. */
const CALM = `spec Calm  channel link of 1..8, fifo  var calm: 0..40 = 0  var sent: 0..2 = 0
  action Send(m in 1..8) { send m to link  sent := min(sent + 1, 2) }
  action Take { receive m from link  if sent == 1 and m == 1 + calm mod 8 { sent := 0  calm := min(calm + 1, 40) } }
  invariant Busy: calm < 40`;

function tla(): Outline {
  const text = `---- MODULE M ----\nEXTENDS Integers\nVARIABLES noise, n\nInit == noise = 0 /\\ n = 0
Next == \\E k \\in 0..7 : noise' = (8 * noise + k) % 1000003 /\\ n' = n + 1\nLow == n < 60\n====`;
  const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Low" };
  return present(compileTla(text, { name: "M.tla", config }).model);
}

const CASES: readonly (readonly [string, () => Outline, number, InternalOptions?])[] = [
  ["an endless protocol", () => spec("bench/models/endless/paxos.steps"), 100_000],
  ["a spec that keeps growing", () => modelOf(ROUNDS), 200_000],
  ["a bug that a random run finds", () => modelOf(FLOOD), Infinity],
  ["a bug that a search within bounds finds", () => modelOf(CALM), 2_000_000],
  ["a verdict by sets", () => spec("bench/models/renumbering/lossy_blowup.steps"), Infinity],
  ["a verdict beyond a constraint", () => spec("specs/bakery.steps"), Infinity],
  ["a search past a deadlock", () => spec("specs/replicas.steps", "waits"), Infinity],
  ["a limit on states", () => modelOf(ROUNDS), Infinity, { maxStates: 120_000 }],
  ["a time limit", () => modelOf(ROUNDS), Infinity, { seconds: 0.5 }],
  [
    "linearizable, with a time limit",
    () => spec("specs/applied_twice.steps", "remembered"),
    Infinity,
    { seconds: 0.05 },
  ],
  ["TLA+", tla, Infinity, { maxStates: 110_000 }],
];

describe("the journal of", () => {
  for (const [title, model, states, options] of CASES)
    it(title, async () => expect(await journalOf(model(), states, options)).toMatchSnapshot());

  it("several workers", async () => {
    const threads = new InlineThreads();
    const journal = await journalOf(modelOf(FLOOD), Infinity, { workers: 2, threads }).finally(() => threads.end());
    expect(journal).toMatchSnapshot();
  });

  it("a check that is interrupted and resumed", async () => {
    const saved: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) =>
      saved.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
    const first = await journalOf(modelOf(FLOOD), 30_000, { keeper: { due: () => false, keep } });
    const second = await journalOf(modelOf(FLOOD), Infinity, { from: restored(present(saved.at(-1))) });
    expect({ first, second }).toMatchSnapshot();
  });
});

it("a finite search keeps its counts and its trace, although it grows and a random run fails first", async () => {
  const model = modelOf(`spec Wide  var n: int = 0  var noise: 0..39999 = 0
    action Up(k in 0..7) { n := (n + 1) mod (2000 * 2000)  noise := (8 * noise + k) mod 40000 }
    invariant Low: n < 70`);
  const journal = await journalOf(model, Infinity);
  expect(journal.join()).toMatch(/interim: fails.*going on: fails/);
  expect(journal.at(-1)).toBe(`result: fails with ${(await check(model)).counts.states} states, Low after 70`);
});

it("a journal does not depend on the size of batches", async () => {
  const usual = await journalOf(modelOf(FLOOD), Infinity);
  setDefaultSizes({ wave: 1 << 9, records: 1 << 14 });
  const small = await journalOf(modelOf(FLOOD), Infinity).finally(() => setDefaultSizes(undefined));
  expect(small).toEqual(usual);
});
