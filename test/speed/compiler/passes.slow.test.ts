import { afterEach, expect, test, vi } from "vitest";
import { CompiledSearch } from "../../../src/check/compiled-search.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import { compileModel } from "../../../src/speed/compiler/compile.js";
import { run } from "../../core/language/random/run.js";
import { checkWith } from "../../support/check-with.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { ReadyThreads } from "../../support/threads.js";

useSmallBatches();

afterEach(() => vi.unstubAllEnvs());

const MIB = 2 ** 20;

/** Each spec below builds more than 60 MiB of sequences or sets in one batch. */
function checked(text: string, workers = 1) {
  const model = modelOf(`spec T\nvar s: seq of int = [${Array(60).fill(1).join(", ")}]\naction Stay { skip }\n${text}`);
  const sizes = { wave: 40, records: 4000, wide: 12 };
  return checkWith(interpret, model, {}, (engine, limits, claims) => {
    const options = { ...limits, workers, threads: new ReadyThreads(), sizes, memory: 24 * MIB };
    const search = new CompiledSearch(engine, compileModel(programOf(model), claims), options);
    return { search, engine: { name: "generated", refused: undefined } };
  });
}

test.each([
  ["init { pick a in 1..500, b in 1..500 { s := s ++ [a, b] when a == b } }", 500],
  ["action A(a in 1..250000) { when len(s) == 60 s := append(s, a) when a mod 100000 == 0 }", 3],
  ["invariant I: forall a in 1..500: not exists b in 1..500: s ++ [a, b] == s", 1],
  ["invariant I: size({a in 1..250000: last(append(s, a)) < 3}) == 2", 1],
  ["invariant I: forall v in powerset({k * head(s) for k in 1..21}): size(v) <= 21", 1],
  ["var n: 1..500 = any\ninvariant I: forall a in 1..500: s ++ [a, n] != s", 500],
])("%s needs little memory", async (text, states) => {
  expect(await checked(text)).toMatchObject({ status: "holds", counts: { states } });
});

test("workers free in turns", async () => {
  const text = `var n: 1..40 = any
    action A { when n mod 10 == 0 and len(s) == 60 pick a in 1..200000 { s := s ++ [n, a] when a mod 50000 == 0 } }`;
  expect(await checked(text, 3)).toMatchObject({ status: "holds", counts: { states: 56 } });
});

test("an evaluation whose values do not fit ends the check", async () => {
  const { status } = await checked("invariant I: size({append(s, a) for a in 1..250000}) > 0");
  expect(status).toBe("incomplete");
});

test("random specs come out the same from both engines if every pass is freed", { timeout: 600_000 }, async () => {
  vi.stubEnv("EVERYSTEP_FORCE", "passes");
  const { disagreements } = await run({
    seed: Number(process.env.SEED ?? 1),
    mayContinue: (specs) => specs < Number(process.env.SPECS ?? 25),
    threads: () => new ReadyThreads(),
    maxDisagreements: 1,
  });
  expect(disagreements).toEqual([]);
});
