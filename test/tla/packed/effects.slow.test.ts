import { describe, expect, test } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import { subjectOf } from "../../../src/core/contracts/remark.js";
import { check } from "../../../src/features/assembly/check.js";
import { SpillFiles } from "../../../src/node/spill-files.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { checkSwitched } from "../../check/lowered/both.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { ReadyThreads } from "../../support/threads.js";
import { comparable, modelOf } from "./modules.js";

useSmallBatches();

interface Parts {
  readonly before?: string;
  readonly init?: string;
  readonly step?: string;
  readonly claim?: string;
  readonly config?: string;
  readonly size?: number;
}

/** The step and the claim read few variables, so a memo would skip most of their effects. */
function grid({ before = "", init = "TRUE", step = "TRUE", claim = "TRUE", config = "INVARIANT C", size = 5 }: Parts) {
  const lines: string[] = [];
  const body = `VARIABLES x, y, z
    ${before}
    Init == x = 0 /\\ y \\in {0, 1} /\\ z = 0 /\\ (${init})
    X == (${step}) /\\ x' = (x + 1) % ${size} /\\ UNCHANGED <<y, z>>
    Y == y' = (y + 1) % ${size} /\\ UNCHANGED <<x, z>>
    Z == z' = (z + 1) % ${size} /\\ UNCHANGED <<x, y>>
    Next == Y \\/ X \\/ Z
    C == ${claim}`;
  return { lines, model: modelOf(body, config, { onPrint: (line) => lines.push(line) }) };
}

async function run(parts: Parts, options: InternalOptions = {}, lowering: "OFF" | "FORCE" = "OFF") {
  const { lines, model } = grid(parts);
  const result = await checkSwitched(lowering, model, options);
  return { lines, result, seen: { lines, result: comparable(result) } };
}

async function expectAsInterpreted(parts: Parts, options: InternalOptions = {}, lowering?: "FORCE") {
  const found = await run(parts, options, lowering);
  expect(found.seen).toEqual((await run(parts, { continue: options.continue, engine: "reference" })).seen);
  return found;
}

const at = (x: number, effect: string) => `IF x = ${x} THEN ${effect} ELSE TRUE`;
const OTHERS = ['TLCGet("level") > 4', "TLCSet(1, x) /\\ TLCGet(1) = x", "RandomElement(1..2) = 1", "JavaTime > 0"];

test.each(["PrintT(x)", ...OTHERS])("%s is compiled and lowered if it never runs", async (effect) => {
  const never = at(7, effect);
  const claim = `x = 0 /\\ [](${never}) /\\ (WF_x(X) => []<>(x = 1))`;
  for (const lowering of [undefined, "FORCE"] as const) {
    const { result } = await expectAsInterpreted(
      { init: never, step: never, claim, config: "PROPERTY C" },
      {},
      lowering,
    );
    expect(result.engine).toEqual({ name: "generated", isLowered: lowering && true });
    expect(byGroup(result).notes.map(({ code }) => code)).not.toContain("search slowed");
  }
});

describe.each<[string, Parts]>([
  ["a step", { step: at(3, "PrintT(x)") }],
  ["a loop", { step: '\\A k \\in 1..3 : k # x \\/ Print("k", k > 0)' }],
  ["Init, a step and an invariant", { init: "PrintT(y)", step: "PrintT(x)", claim: "PrintT(<<x, y>>)" }],
  ["a false invariant", { claim: "x + y < 7 \\/ ~PrintT(<<x, y>>)" }],
  ["a step with an error", { step: at(4, 'PrintT(y) /\\ Assert(FALSE, "")') }],
  ["a claim about steps", { claim: "[][x + y < 4 \\/ ~PrintT(<<x', y'>>)]_<<x, y>>", config: "PROPERTY C" }],
  ["a constraint", { claim: "x < 3 \\/ ~PrintT(y)", config: "CONSTRAINT C" }],
  ["an action constraint", { claim: "x' < 3 \\/ ~PrintT(y')", config: "ACTION_CONSTRAINT C" }],
  ["a view", { claim: "<<Print(1, x), y, z>>", config: "VIEW C" }],
  ["a constant definition", { before: 'K == PrintT("once")', step: at(2, "K") }],
  ["an assumed definition", { before: 'K == PrintT("once") ASSUME K', step: at(2, "K") }],
  ["a fair step", { step: at(3, "PrintT(y)"), claim: "WF_x(X) => []<>(x = 1)", config: "PROPERTY C" }],
])("the compiled engine has the output of the interpreter for %s", (_, parts) => {
  test.each([false, true])("with continue: %s", async (goesOn) => {
    for (const lowering of [undefined, "FORCE"] as const) {
      const { lines, result } = await expectAsInterpreted(parts, { continue: goesOn }, lowering);
      expect(lines).not.toEqual([]);
      expect(result.engine.name).toBe("generated");
    }
  });
});

test.each<Parts>([
  ...OTHERS.map((effect) => ({ step: at(3, effect) })),
  { claim: at(4, 'PrintT(TLCGet("generated")) /\\ FALSE'), step: "PrintT(x)" },
  { init: "RandomElement({1, 2}) > 0", claim: "y = 0", config: "PROPERTY C" },
  { claim: "y = 0 \\/ ~PrintT(y)", config: "PROPERTY C" },
  { claim: '<>(TLCGet("level") > 0)', config: "PROPERTY C" },
  { claim: 'TLCGet("distinct") < 20', config: "CONSTRAINT C" },
])("the interpreter takes over for %j", async (parts) => {
  expect((await expectAsInterpreted(parts)).result.engine.name).toBe("reference");
});

test("the loss is reported before the interpreter searches, with the call that has run", async () => {
  const { lines, model } = grid({
    step: `(${at(7, "TLCSet(1, 0)")}) /\\ ${at(2, "TLCSet(2, x) /\\ PrintT(TLCGet(2))")}`,
  });
  const options: InternalOptions = { onSlowdown: ({ span }) => lines.push(model.source.slice(span)) };
  const { notes } = byGroup(await check(model, options));
  expect(lines.slice(0, 2)).toEqual(["TLCSet(2, x)", "2"]);
  expect(notes?.at(-1)).toMatchObject({ code: "search slowed", message: expect.stringContaining("`TLCSet(2, x)`") });
});

test("names the effect that keeps compiled code from printing", async () => {
  const { engine } = await check(grid({ step: "PrintT(x)", claim: at(4, 'TLCGet("queue") >= 0') }).model);
  expect(engine.refused).toBe("`PrintT` together with `TLCGet` during the search");
});

test("two workers print each line once, in order", async () => {
  const threads = new ReadyThreads();
  const step = "IF x = 20 /\\ y = 20 THEN K /\\ PrintT(z) ELSE TRUE";
  const parts = { size: 30, before: 'K == PrintT("once")', step, claim: "x + z < 58 \\/ PrintT(y)" };
  await expectAsInterpreted(parts, { workers: 2, threads }).finally(() => threads.end());
  expect(threads.started).toBeGreaterThan(0);
});

test.each([
  ["x", "39", "OFF"],
  ['TLCGet("level")', "117", "OFF"],
  ['TLCGet("level")', "117", "FORCE"],
] as const)("a resumed search that prints %s = %s as it fails keeps its verdict", async (shown, line, lowering) => {
  const parts = { size: 40, claim: `x + y + z < 117 \\/ ~PrintT(${shown})` };
  const stop = new AbortController();
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  stop.abort();
  await run(parts, { signal: stop.signal, keeper: { due: () => false, keep } }, "OFF");
  const { lines, result } = await run(parts, { from: restored(present(saved)) }, lowering);
  expect(result).toMatchObject({ status: "fails", counts: { states: 64_000 }, engine: { name: "generated" } });
  expect(lines).toEqual([line]);
});

test.each([
  ["generated", 40, "OFF"],
  ["queue", 9, "FORCE"],
  ["stats", 9, "FORCE"],
] as const)("an invariant never reads a value of %s that lags behind", async (key, size, lowering) => {
  const shown = `TLCGet("${key}")${key === "stats" ? ".generated" : ""}`;
  const parts = { size, claim: `x + y < ${2 * size - 2} \\/ z < 5 \\/ ~PrintT(${shown})` };
  await expectAsInterpreted(parts, {}, lowering === "FORCE" ? lowering : undefined);
});

test("frequent output is announced without a note", async () => {
  const names: string[] = [];
  await expectAsInterpreted({ step: "PrintT(x)" }, { onSlowdown: (note) => names.push(subjectOf(note)) });
  expect(names).toEqual(["printing"]);
});

test.each([
  ["never", at(7, "PrintT(x)"), false],
  ["in few walks", at(4, "PrintT(y)"), false],
  ["in few walks, with a register", at(4, "TLCSet(1, TLCGet(1) + 1) /\\ PrintT(TLCGet(1))"), false],
  ["in most walks", at(1, "PrintT(y)"), true],
])("a simulation that prints %s has the output of the interpreter", async (_, step, isSlowed) => {
  for (const picksActionFirst of [false, true]) {
    const [fast, slow] = [0, 1].map(() => grid({ before: "ASSUME TLCSet(1, 0)", step }));
    const causes: string[] = [];
    const options = { runs: 100, steps: 7, picksActionFirst };
    const result = await simulate(present(fast).model, {
      ...options,
      onSlowdown: (note) => causes.push(subjectOf(note)),
    });
    expect(result).toEqual(await simulate(present(slow).model, { ...options, engine: "reference" }));
    expect([fast?.lines, causes]).toEqual([slow?.lines, isSlowed ? ["interpreter"] : []]);
  }
});

test("a long search says at once that it lacks symmetry and workers, but not the disk", async () => {
  const body = `CONSTANT P VARIABLE c
    Init == c = [p \\in P |-> 0]
    Next == \\E p \\in P : c' = [c EXCEPT ![p] = (@ + 1) % 30]
    Perms == Permutations(P)
    Stays == <>[](\\A p \\in P : c[p] < 30)`;
  const seen: string[] = [];
  const disk = new SpillFiles(undefined);
  const options: InternalOptions = {
    wantedWorkers: 2,
    disk,
    memory: 2 ** 30,
    resident: () => 0.6 * 2 ** 30,
    onSlowdown: (note) => seen.push(subjectOf(note)),
    onDecided: () => seen.push("end"),
  };
  const model = modelOf(body, "CONSTANT P = {a, b, d} SYMMETRY Perms PROPERTY Stays");
  await checkSwitched("OFF", model, options).finally(() => disk.close());
  expect(seen).toEqual(["symmetry", "workers", "end"]);
});
