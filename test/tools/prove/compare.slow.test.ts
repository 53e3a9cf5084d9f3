import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { createCompiler } from "../../../src/features/assembly/steps/compile.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import { readerFor, specsIn, textOf } from "../../support/models.js";
import { comparisonOf, provableClaims } from "./oracles.js";
import { testSolver } from "./support.js";

const solver = await testSolver();
const compilerOf = (file: string) => createCompiler(textOf(file), { name: file, read: readerFor(file) });

it("encodes the specs as the interpreter runs them", { timeout: 600_000 }, () => {
  const files = specsIn("specs").filter((file) => /^specs\/(proofs\/)?\w+\.steps$/.test(file));
  const refused = files.filter((file) => {
    const compile = compilerOf(file);
    const comparison = comparisonOf(present(compile({ model: compile({}).models[0], every: [] }).model), solver);
    if (comparison === undefined) return true;
    expect.soft(comparison.difference, file).toBeUndefined();
    expect.soft(comparison.agreements, file).toBeGreaterThan(5);
    return false;
  });
  expect(files.length).toBeGreaterThanOrEqual(39);
  expect(refused.length, refused.join()).toBeLessThanOrEqual(2);
});

it.each(["bakery", "dijkstra", "proofs/clocks"])("encodes %s for every N as it runs for N = 3", (name) => {
  const compile = compilerOf(`specs/${name}.steps`);
  const system = encode(present(compile({ every: ["N"], constants: { N: "2" } }).model), {});
  const model = present(compile({ every: [], constants: { N: "3" } }).model);
  const { difference, agreements } = compareEncoding(system, provableClaims(model), { solver, model });
  expect(difference).toBeUndefined();
  expect(agreements).toBeGreaterThan(20);
});
