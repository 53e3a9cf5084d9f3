import { describe, expect, test, vi } from "vitest";
import { Expander } from "../../../src/features/cluster/expander.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { checkSwitched } from "../../check/lowered/both.js";
import { moduleOf, notesIn } from "../../support/branch-notes.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { useCountingClock } from "../../support/clock.js";
import { checkOnLocalCluster } from "../../support/local-cluster.js";
import { modelOf } from "../../support/spec.js";
import { ReadyThreads } from "../../support/threads.js";

/* Each branch or premise is taken in one state: the first early, the others on wide levels, and the last never. */

const SETS = [
  "{}",
  "{1, 2, 3, 4, 5, 6}",
  "{1, 3, 5, 7, 9, 11}",
  "{2, 4, 6, 8, 10, 12}",
  "{7, 8, 9, 10, 11, 12}",
  "{0}",
];

/** With this many elements, the search is long enough to start threads. */
const LARGE = 16;

const steps = (size = 12) =>
  modelOf(`spec S  var s: set of 0..16 = {}  action Add(n in 1..${size}) { s := s union {n} }
    action A { ${SETS.map((set) => `if s == ${set} { s := {1} }`).join("\n")} }`);
const tla = (size = 12) =>
  moduleOf(
    String.raw`VARIABLE s  Init == s = {}
    A == CASE ${SETS.map((set) => `s = ${set} -> s' = {1}`).join("\n[] ")} [] OTHER -> s' = s
    Next == A \/ \E n \in 1..${size} : s' = s \cup {n}
    ${SETS.map((set, at) => `P${at} == s = ${set} => 17 \\notin s`).join(" ")}
    C == ${SETS.map((_, at) => `P${at}`).join(" /\\ ")}
    D == [][(s = {} => s' # {17}) /\ (s = ${SETS[4]} => s' # {}) /\ (s' = {0} => s # {})]_s`,
    "INVARIANT C PROPERTY D",
  );
const BRANCH = expect.stringMatching(/^7: A never takes .*\{0\}/);
const PREMISES = ["in C, `s = {0}` is never", "in D, `s' = {0}` is never"].map((text) => expect.stringContaining(text));
const lastOf = (make: typeof tla) => (make === tla ? [...PREMISES, BRANCH] : [BRANCH]);

describe.each([
  [".steps", steps, "OFF"],
  ["evaluated TLA+", tla, "OFF"],
  ["lowered TLA+", tla, "FORCE"],
] as const)("the branches of %s", (_, make, how) => {
  test("are joined over workers", async () => {
    const forked = new ReadyThreads();
    const threads = Object.assign(new ReadyThreads(), { fork: () => forked });
    const result = await checkSwitched(how, make(LARGE), { workers: 2, threads }).finally(() => {
      threads.end();
      forked.end();
    });
    expect((how === "FORCE" ? forked : threads).started).toBeGreaterThan(0);
    expect(result.engine.isLowered === true).toBe(how === "FORCE");
    expect(notesIn(result, make(LARGE))).toEqual(lastOf(make));
  });

  test("are in a checkpoint, and get no note if it lacks them", async () => {
    useCountingClock(5);
    const all: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) =>
      all.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
    const { engine } = await checkSwitched(how, make(), { keeper: { due: () => true, keep } });
    expect(engine.isLowered === true).toBe(how === "FORCE");
    const saved = all.find(({ head }) => head.search.counts.expanded > 1) as Saved;
    const resume = async (from: Saved) => notesIn(await checkSwitched(how, make(), { from: restored(from) }), make());
    expect(await resume(saved)).toEqual(lastOf(make));
    const head = { ...saved.head, sum: undefined, search: { ...saved.head.search, arms: undefined } };
    expect(await resume({ head, bytes: saved.bytes.subarray(0, -8) })).toEqual([]);
  });
});

test.each([steps, tla])("a cluster names a branch unless some job did not count them", async (make) => {
  expect(notesIn(await checkOnLocalCluster(() => make(), {}, { partitions: 3 }), make())).toEqual(lastOf(make));
  const flagsOf = Object.getOwnPropertyDescriptor(Expander.prototype, "flags")?.get;
  const spy = vi.spyOn(Expander.prototype, "flags", "get").mockImplementationOnce(function (this: Expander) {
    return { ...flagsOf?.call(this), arms: undefined };
  });
  const result = await checkOnLocalCluster(() => make(), {}, { partitions: 3 }).finally(() => spy.mockRestore());
  expect(result.exact).toBe(true);
  expect(notesIn(result, make())).toEqual([]);
});
