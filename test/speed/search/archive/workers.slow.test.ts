import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { SpillFiles } from "../../../../src/node/spill-files.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { archiveKinds } from "../../../../src/speed/search/packed/worker/archive-errands.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { ReadyThreads } from "../../../support/threads.js";
import { comparable, modelOf, TRUSTED_VIEW } from "../../../tla/packed/modules.js";
import { checkArchived, POST, POST_CONFIG, WORDS } from "./archived.js";

test.each([
  ["TLA+", () => modelOf(POST, `${POST_CONFIG} VIEW Seen`, TRUSTED_VIEW)],
  [".steps", () => present(compile(WORDS, { name: "words.steps" }).model)],
])("two workers that drop their values give the result of one: %s", async (_, model) => {
  const threads = new ReadyThreads();
  const packed = { workers: 2, threads, sizes: { wave: 64, records: 4096, wide: 8 } };
  const result = await checkArchived(model(), [5, 6], packed, { continue: true }).finally(() => threads.end());
  expect(threads.started).toBe(1);
  expect(comparable(result)).toEqual(comparable(await check(model(), { continue: true })));
});

class CountingThreads extends ReadyThreads {
  readonly kinds = new Set<string>();

  override post(index: number, message: { readonly kind: string }): void {
    this.kinds.add(message.kind);
    super.post(index, message);
  }
}

/** From the third level on, states are larger than a worker's part of the exchange. */
const SWELLING = `VARIABLES x, f
  Init == x = <<>> /\\ f = <<>>
  Next == \\/ Len(x) < 4 /\\ \\E k \\in 1..5 :
               x' = Append(x, k) /\\ f' = IF Len(x) > 1 /\\ k = 1 THEN [i \\in 1..300 |-> <<x, x, x, x, x, x>>] ELSE <<>>
          \\/ x # <<>> /\\ x' = Tail(x) /\\ f' = <<>>
  Rare == x # <<5, 5, 1, 2>>`;

test.each([
  ["TLA+", () => modelOf(POST, `${POST_CONFIG} VIEW Seen`, TRUSTED_VIEW), 3],
  ["states that swell", () => modelOf(SWELLING, "INVARIANT Rare"), 2],
  [".steps", () => present(compile(WORDS, { name: "words.steps" }).model), 3],
])("three workers share the work on an archive: %s", async (_, model, first) => {
  const [threads, disk] = [new CountingThreads(), new SpillFiles()];
  const packed = { workers: 3, threads, disk, memory: 2 ** 24, sizes: { wave: 64, records: 4096, wide: 2 } };
  const result = await checkArchived(model(), [first, 5], packed, { continue: true }).finally(() => {
    threads.end();
    disk.close();
  });
  expect([...threads.kinds]).toEqual(expect.arrayContaining([...archiveKinds]));
  expect(comparable(result)).toEqual(comparable(await check(model(), { continue: true })));
});

test("three workers that enlarge the table of values find each value again", async () => {
  const threads = new CountingThreads();
  const body = "VARIABLE f\nInit == f = <<0, 0, 0>>\nNext == \\E k \\in 1..3 : f' = [f EXCEPT ![k] = (@ + 1) % 24]";
  const packed = { workers: 3, threads, disk: undefined, sizes: { wave: 512, records: 4096, wide: 1 } };
  const result = await checkArchived(modelOf(body, ""), [1, 1], packed, {}).finally(() => threads.end());
  expect([...threads.kinds]).toContain("link");
  expect(result.counts.states).toBe(24 ** 3);
});

test("TLA+ resumes with the workers that it is given, not with those of its checkpoint", async () => {
  const model = () => modelOf(POST, `${POST_CONFIG} VIEW Seen SYMMETRY Perms`, TRUSTED_VIEW);
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  for (const workers of [3, 1, 2]) {
    const options = { continue: true, keeper: { due: () => false, keep }, from: saved && restored(saved) };
    await checkArchived(model(), [100, 1], { workers, stop: () => true }, options);
    expect(saved?.head.search.workers).toBe(workers);
  }
  const resumed = await check(model(), { continue: true, from: restored(present(saved)) });
  expect(comparable(resumed)).toEqual(comparable(await check(model(), { continue: true })));
});
