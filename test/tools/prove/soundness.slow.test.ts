import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { createCompiler } from "../../../src/features/assembly/steps/compile.js";
import { applyMutant, mutantsOf } from "../../../src/tools/mutate/mutants.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { readerFor, specsIn, textOf } from "../../support/models.js";
import { comparisonOf, dischargedIn, provableClaims, randomModel, refutedIn } from "./oracles.js";
import { AMPLE_SECONDS, lacksZ3, testSolver } from "./support.js";

const solver = await testSolver();
const LONG = { timeout: 600_000 };

const TICKET_LOCK = `spec Lock
const N = 2
assume N >= 2
var next: 0.. = 0
var serving: 0.. = 0
process P(i in 1..N) {
  var mine: 0.. = 0
  draw: mine := next  next := next + 1
  wait: when serving == mine
  cs:   serving := serving + 1  goto draw
}
invariant Alone: forall i, j in 1..N: i != j => not (P(i) at cs and P(j) at cs)
invariant Drawn: forall i in 1..N: not P(i) at draw => P(i).mine < next
invariant Served: forall i in 1..N: P(i) at cs => P(i).mine == serving
invariant Distinct: forall i, j in 1..N: i == j or P(i) at draw or P(j) at draw or P(i).mine != P(j).mine
step invariant Grows: next' >= next`;

it("encodes random specs as the interpreter runs them, and proves only what `check` confirms", LONG, async () => {
  const counts = { encoded: 0, proved: 0, refuted: 0 };
  for (let seed = 1; seed <= 40; seed++) {
    const model = randomModel(seed);
    const comparison = model && comparisonOf(model, solver);
    if (model === undefined || comparison === undefined) continue;
    expect.soft(comparison.difference, `seed ${seed}`).toBeUndefined();
    const [proved, refuted] = [dischargedIn(model, solver), await refutedIn(model, 200)];
    for (const name of refuted) expect.soft(proved, `seed ${seed}`).not.toContain(name);
    counts.encoded += 1;
    counts.proved += proved.length;
    counts.refuted += refuted.length;
  }
  for (const [name, count] of Object.entries(counts)) expect(count, name).toBeGreaterThanOrEqual(10);
});

it("proves no expected failure", LONG, () => {
  let count = 0;
  for (const file of specsIn("specs").filter((each) => /\bfails\b/.test(textOf(each)))) {
    const compile = createCompiler(textOf(file), { name: file, read: readerFor(file) });
    for (const name of compile({}).models) {
      const compiled = compile({ model: name, every: [] });
      // A proof refuses a model with `memory`.
      if (compiled.diagnostics.some(({ code }) => code === "E0621")) continue;
      const model = present(compiled.model);
      const failing = present(model.chosen).expectations.flatMap((each) => (each.kind === "fails" ? [each.claim] : []));
      const claims = provableClaims(model).filter((claim) => failing.includes(present(model.claims[claim]).name));
      if (claims.length === 0) continue;
      expect.soft(dischargedIn(model, solver, claims).slice(1), `${file}, ${name}`).toEqual([]);
      count += claims.length;
    }
  }
  expect(count).toBeGreaterThan(30);
});

it("proves no mutant that `check` refutes", LONG, async () => {
  const { model } = new Problem({ text: TICKET_LOCK });
  expect(dischargedIn(model, solver)).toEqual(["errors", "Alone", "Drawn", "Served", "Distinct", "Grows"]);
  let count = 0;
  for (const mutant of mutantsOf(model.tree.spec, model.source)) {
    const changed = new Problem({ text: applyMutant(TICKET_LOCK, mutant) }).compilation.model;
    const refuted = changed === undefined ? [] : await refutedIn(changed, 200);
    if (changed === undefined || refuted.length === 0) continue;
    const proved = dischargedIn(changed, solver);
    for (const name of refuted) expect.soft(proved, mutant.description).not.toContain(name);
    count += 1;
  }
  expect(count).toBeGreaterThanOrEqual(10);
});

it.skipIf(lacksZ3).each([undefined, "N"])("has its obligations confirmed by another Z3 (every: %s)", async (every) => {
  const { status, smt = "" } = await prove({ text: TICKET_LOCK }, solver, {
    every,
    smt: true,
    seconds: AMPLE_SECONDS,
    isInductionOnly: true,
  });
  const queries = smt.match(/\(check-sat/g) ?? [];
  const { stdout, error } = spawnSync("z3", ["-in"], { input: smt, encoding: "utf8", ...LONG });
  expect([status, error]).toEqual(["proved", undefined]);
  expect(queries.length).toBeGreaterThan(2);
  expect(stdout.trim().split("\n")).toEqual(queries.map(() => "unsat"));
});
