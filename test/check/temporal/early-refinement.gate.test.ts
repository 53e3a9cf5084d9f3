import { expect, test } from "vitest";
import { CompiledSearch } from "../../../src/check/compiled-search.js";
import { checkTemporalClaims } from "../../../src/check/temporal/check-temporal.js";
import { EarlyRefutation } from "../../../src/check/temporal/early-refutation.js";
import { present } from "../../../src/core/base/present.js";
import { inTimeSlices } from "../../../src/core/contracts/time-slices.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../src/core/language/model.js";
import { type CheckResult, check, compile } from "../../../src/index.js";
import { compileModel } from "../../../src/speed/compiler/compile.js";

/* The fairness of an abstract spec is checked while the search goes on. */

const ABSTRACT = `spec Counter
var n: int = 0
fair action Up { n := n + 1 }`;

/** An infinite spec, in which a fair behaviour can stay at `lazy` for ever. */
function counter(lazy: number, first = 0) {
  const text = `spec Lazy
var n: int = ${first}
var turn: 0..15 = 0
action Up { n := n + 1 }
fair action Pass { turn := (turn + 1) mod 16 }
fairness weak: Up when n != ${lazy}
refines Counter from "counter.steps"`;
  return present(compile(text, { name: "lazy.steps", read: () => ABSTRACT }).model);
}

const claimIn = ({ claims }: CheckResult) => claims.find(({ name }) => name === "Counter");

async function byInterpreter(lazy: number, first = 0) {
  const claim = claimIn(await check(counter(lazy, first), { engine: "reference", maxStates: 1000 }));
  expect(claim?.status).toBe("fails");
  return claim;
}

test("a violation ends an infinite search", async () => {
  const result = await check(counter(2));
  expect([result.engine.name, result.cut, claimIn(result)]).toEqual(["generated", undefined, await byInterpreter(2)]);
});

function startSearch(model: Model, stop?: () => boolean) {
  const engine = interpret(model, []);
  const compiled = compileModel(programOf(model), [], { refinements: [present(engine.temporal().refinement(0)).spec] });
  const options = { retainStates: true, continueAfterViolation: false, refinements: [0], stop };
  return { engine, search: new CompiledSearch(engine, compiled, options) };
}

test("a stopped check reports it", async () => {
  const { engine, search } = startSearch(counter(2), (): boolean => search.position > 500);
  while (search.advance(1));
  const { outcomes } = await checkTemporalClaims(engine, search, [0], { early: undefined, progress: () => {} });
  expect(search.counters.end).toBe("stopped");
  expect(await byInterpreter(2)).toMatchObject(present(outcomes.get(0)));
});

test.each([
  ["a violation after several examinations", 40, 0],
  ["a wrong initial state in place of a lasso", 2, 1],
])("it reports %s", async (_, lazy, first) => {
  const { engine, search } = startSearch(counter(lazy, first));
  const early = new EarlyRefutation(engine, search, [0], () => false, 4);
  await inTimeSlices(early, () => {});
  const { outcomes } = await checkTemporalClaims(engine, search, [0], { early, progress: () => {} });
  expect(early.refutation).toBeDefined();
  expect(await byInterpreter(lazy, first)).toMatchObject(present(outcomes.get(0)));
});
