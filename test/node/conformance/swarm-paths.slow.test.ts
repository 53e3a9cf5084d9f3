import { expect, it } from "vitest";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";
import { failureOf } from "./support.js";
import { lease, leaseWith, namesOf, PATIENT } from "./swarm-paths.js";

const SEEDS = [1, 2, 3];

it.each(SEEDS)("a lease that breaks at its fourth renewal is found with the seed %i", async (seed) => {
  const { replay } = await failureOf(testProgram(lease, leaseWith("renewal", 4), { ...PATIENT, seed }));
  expect(namesOf(replay)).toBe(`Acquire${" Tick Renew".repeat(4)}`);
});

it.each([
  ["renewal", 10, /^Acquire( Tick Renew){10}$/],
  ["change", 8, /^Acquire( Write){8}$/],
  ["expiry", 7, /^(Acquire Tick Tick ?){7}$/],
] as const)("a bug at a late %s is found", async (event, limit, path) => {
  const { replay } = await failureOf(testProgram(lease, leaseWith(event, limit), PATIENT));
  expect(namesOf(replay)).toMatch(path);
});

it("a right lease passes, also under a limit", async () => {
  const right = leaseWith("renewal", Infinity);
  expect((await testProgram(lease, right, PATIENT)).isComplete).toBe(true);
  expect((await testProgram(lease, right, { ...PATIENT, maxSteps: 3500 })).length).toBe(3500);
});

const login = modelOf(`spec Login
  type User = 1..2  var inside: set of User = {}  var isOpen: bool = true  var page: 0..2 = 0
  action Good(u in User) { when isOpen and u not in inside  inside := inside union {u} }
  action Bad(u in User) { when u not in inside  page := 0 }
  action Out(u in User) { when u in inside  inside := inside \\ {u} }
  action Go(p in 0..2) { page := p }
  action Restart { inside := {}  page := 0 }
  action Toggle { isOpen := not isOpen }`);

type Login = { inside: Set<unknown>; isOpen: boolean; page: unknown; bad: unknown[] };

/** Locks a user out after `limit` bad passwords. Only `Good` shows that. */
function loginWith(limit: number): Driver<Login> {
  return {
    start: () => ({ inside: new Set(), isOpen: true, page: 0, bad: [] }),
    actions: {
      Good(system, { u }) {
        if (system.bad.filter((each) => each === u).length < limit) system.inside.add(u);
        system.bad = system.bad.filter((each) => each !== u);
      },
      Bad: (system, { u }) => Object.assign(system, { page: 0, bad: [...system.bad, u] }),
      Out: (system, { u }) => system.inside.delete(u),
      Go: (system, { p }) => Object.assign(system, { page: p }),
      Restart: (system) => Object.assign(system, { inside: new Set(), page: 0, bad: [] }),
      Toggle: (system) => Object.assign(system, { isOpen: !system.isOpen, bad: [] }),
    },
    observe: ({ inside, isOpen, page }) => ({ inside, isOpen, page }),
  };
}

it.each(SEEDS)("a count that only another call shows is found with the seed %i", async (seed) => {
  const { replay } = await failureOf(testProgram(login, loginWith(5), { ...PATIENT, seed }));
  expect(namesOf(replay)).toBe(`${"Bad ".repeat(5)}Good`);
});

it("swarm paths lengthen a test by less than a tenth", async () => {
  const lengthWithoutSwarms = 3266;
  expect((await testProgram(login, loginWith(Infinity), PATIENT)).length).toBeLessThan(1.1 * lengthWithoutSwarms);
});
