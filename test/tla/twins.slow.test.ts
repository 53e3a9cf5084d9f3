import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { type CheckResult, check, compile } from "../../src/index.js";
import { useSmallBatches } from "../support/small-batches.js";

/* Each module in bench/peers is the twin of a `.steps` spec. The two front ends share no evaluator. */

useSmallBatches();

const root = new URL("../../", import.meta.url);
const read = (path: string | URL): string => readFileSync(new URL(path, root), "utf8");

type Twin = readonly [spec: string, constants: Record<string, number | boolean>, claims: readonly string[]];

const twins: readonly Twin[] = [
  ["specs/bakery_clocks.steps", { N: 2, Top: 2 }, ["MutualExclusion", "BakeryDistributed"]],
  ["specs/bakery_deconstructed.steps", { N: 2, Top: 2 }, []],
  ["specs/bakery_distributed.steps", { N: 2, Top: 2 }, ["MutualExclusion", "BakeryDeconstructed"]],
  ["specs/conformance/bakery_slide.steps", { N: 2, MaxTicket: 4 }, ["Mutex"]],
  ["bench/models/bakery_waits.steps", { N: 2, Large: 4 }, ["MutualExclusion", "Served"]],
  ["bench/models/counters.steps", { N: 3 }, ["Digits"]],
  ["specs/conformance/dij.steps", { N: 2 }, ["Mutex"]],
  ["bench/models/dij_wide.steps", { N: 2 }, ["Mutex"]],
  ["bench/models/mutex.steps", { N: 3 }, []],
  ["bench/models/narrow.steps", { Depth: 200 }, ["Bounded"]],
  ["bench/models/paxos.steps", { Ballots: 2, Values: 2 }, ["Agreement"]],
  ["specs/conformance/request.steps", { N: 2, MaxClock: 5 }, ["Mutex"]],
  [
    "test/core/language/procedures/pairs/saga.steps",
    { Orders: 1, MaxTries: 1, Tombstones: true },
    ["NoChargeIfCancelled"],
  ],
  ["specs/teaching.steps", { N: 3 }, ["Kept"]],
  ["bench/models/ticket.steps", { N: 3 }, ["Exclusive", "InTurn", "Served", "Mutex"]],
  ["specs/conformance/twophase.steps", { M: 3 }, ["Consistent"]],
];

const moduleOf = (spec: string): string => basename(spec, ".steps");

test("every module has a twin", () => {
  const modules = readdirSync(new URL("bench/peers", root)).filter((file) => file.endsWith(".tla"));
  expect(twins.map(([spec]) => `${moduleOf(spec)}.tla`)).toEqual(modules.sort());
});

test.each(twins)("%s has the states and verdicts of its module", async (spec, constants, claims) => {
  const given = Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, String(value)]));
  const steps = compile(read(spec), { constants: given, read: (path) => read(new URL(path, new URL(spec, root))) });
  const findModule = (name: string) => ({ name: `${name}.tla`, text: read(`bench/peers/${name}.tla`) });
  const { name, text } = findModule(moduleOf(spec));
  const bound = /^Bound ==/m.test(text) ? "CONSTRAINT Bound" : "";
  const config = { name: "twin.cfg", text: `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${bound}` };
  const inTla = Object.fromEntries(Object.entries(given).map(([constant, value]) => [constant, value.toUpperCase()]));
  const tla = compileTla(text, { name, config, constants: inTla, claims, findModule });
  if (steps.model === undefined || tla.model === undefined) {
    throw new Error([...steps.diagnostics, ...tla.diagnostics].map(({ message }) => message).join("\n"));
  }
  const [ofSteps, ofTla] = [await check(steps.model, { claims, symmetry: false }), await check(tla.model)];
  const verdicts = (result: CheckResult) =>
    claims.map((claim) => [
      ...new Set(result.claims.filter((each) => each.name === claim).map(({ status }) => status)),
    ]);
  expect(verdicts(ofTla)).toEqual(verdicts(ofSteps));
  // The module of an inductive step starts in every state that satisfies the invariant.
  const satisfying = ofSteps.claims.find((each) => each.name === claims[0])?.induction?.satisfying;
  expect(ofTla.counts.states).toBe(satisfying ?? ofSteps.counts.states);
  expect(ofTla.exact).toBe(true);
});
