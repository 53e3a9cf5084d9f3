import { expect, it } from "vitest";
import { type Driver, testProgram } from "../../src/conformance/index.js";
import { modelOf } from "../support/spec.js";
import { failureOf } from "./support.js";

const SEEDS = [1, 2, 3];
/** Shrinking gets 2.5 times as long, so only its limit of work ends it. */
const PATIENT = { timeout: 600_000 };

const lease = modelOf(`spec Lease
  type Client = 1..3  var holder: 0..3 = 0  var ttl: 0..2 = 0  var value: 0..2 = 0
  action Acquire(c in Client) { if holder == 0 { holder := c  ttl := 2 } }
  action Renew(c in Client) { if holder == c { ttl := 2 } }
  action Release(c in Client) { if holder == c { holder := 0  ttl := 0 } }
  action Transfer(c in Client, d in Client) { if holder == c { holder := d  ttl := 2 } }
  action Write(c in Client, v in 0..2) { if holder == c { value := v } }
  action Read(c in Client) { skip }
  action Tick { if ttl > 0 { ttl -= 1 }  if ttl == 0 { holder := 0 } }`);

type Event = "renewal" | "change" | "expiry" | "read after a tick";
type Lease = { holder: unknown; ttl: number; value: unknown; count: number; hasTicked: boolean };

/** Breaks at the `limit`-th event of one lease. Expiries count end a lease ends in another way. */
function leaseWith(event: Event, limit: number): Driver<Lease> {
  const note = (system: Lease, each: Event): void => {
    if (each === event && ++system.count >= limit) throw new Error("the lease is broken");
  };
  const grant = (system: Lease, holder: unknown) => Object.assign(system, { holder, ttl: holder ? 2 : 0, count: 0 });
  return {
    start: () => ({ holder: 0, ttl: 0, value: 0, count: 0, hasTicked: false }),
    actions: {
      Acquire: (system, { c }) => system.holder === 0 && Object.assign(system, { holder: c, ttl: 2 }),
      Renew(system, { c }) {
        if (system.holder !== c) return;
        if (system.ttl < 2) note(system, "renewal");
        system.ttl = 2;
      },
      Release: (system, { c }) => system.holder === c && grant(system, 0),
      Transfer: (system, { c, d }) => system.holder === c && grant(system, d),
      Write(system, { c, v }) {
        if (system.holder !== c) return;
        if (system.value !== v) note(system, "change");
        system.value = v;
      },
      Read(system) {
        if (system.hasTicked) note(system, "read after a tick");
        system.hasTicked = false;
      },
      Tick(system) {
        system.hasTicked = system.ttl === 2;
        if (system.ttl === 0 || --system.ttl > 0) return;
        if (event === "expiry") system.holder = 0;
        else grant(system, 0);
        note(system, "expiry");
      },
    },
    observe: ({ holder, ttl, value }) => ({ holder, ttl, value }),
  };
}

const namesOf = (replay: readonly string[]): string => replay.map((call) => call.replace(/\(.*/, "")).join(" ");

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

it("a call that the spec does not need comes between the others", async () => {
  // About one seed in five draws such a path.
  let failure = "";
  for (let seed = 1; seed <= 20 && failure === ""; seed++)
    failure = await testProgram(lease, leaseWith("read after a tick", 3), { timeout: Infinity, seed }).then(
      () => "",
      String,
    );
  expect(failure).toContain("the lease is broken");
});

it("a path goes on to its goal in a spec without cycles", async () => {
  const model = modelOf(`spec Clock  var now: 0..9 = 0  var end: 0..11 = 2
    action Tick { when now < 9  now += 1 }  action Renew { when now < end  end := now + 2 }
    action Reset(k in 1..4) { skip }`);
  const driver: Driver<{ now: number; end: number; count: number }> = {
    start: () => ({ now: 0, end: 2, count: 0 }),
    actions: {
      Tick: (system) => system.now++,
      Renew(system) {
        system.count = system.end === system.now + 1 ? system.count + 1 : 0;
        system.end = system.count === 6 ? 0 : system.now + 2;
      },
      Reset: (system) => Object.assign(system, { count: 0 }),
    },
    observe: ({ now, end }) => ({ now, end }),
  };
  const { replay } = await failureOf(testProgram(model, driver, PATIENT));
  expect(namesOf(replay)).toMatch(/^(Tick Renew ?){6}$/);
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
