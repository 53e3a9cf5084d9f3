import { describe, expect, it } from "vitest";
import { listFindings } from "../../../src/core/contracts/remarks/caveat.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import type { State } from "../../../src/core/interpreter/semantics/frame.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../src/core/language/model.js";
import { BreadthFirst } from "../../../src/core/search/breadth-first.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { type CheckResult, check } from "../../../src/index.js";
import { OrbitSystem, type Representative } from "../../../src/speed/search/orbit-system.js";
import { representative } from "../../../src/speed/symmetry/canonicalize.js";
import { type StateSymmetry, stateSymmetryOf } from "../../../src/speed/symmetry/orbits.js";
import { byCompiled, byReference, difference, unusual } from "../../core/language/random/compare.js";
import { seeded } from "../../support/mutations.js";
import { haveSameRepresentatives, orbitOf } from "../../support/orbits.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { MANY_PERMUTATIONS, symmetricSpec, twoKeyLoopSpec } from "../../support/symmetric.js";

/*
 * Random specs with symmetric types, searched with and without reduction: each orbit is visited, and visited once; both engines
 * come to the same; and what is reported of claims is what a search of all states reports.
 */

useSmallBatches();

const SEED = Number(process.env.SEED ?? 20_261_122);
const SPECS = Number(process.env.SPECS ?? 24);
/** Specs with more states are left out. */
const MAX_STATES = 150;

interface Drawn {
  readonly seed: number;
  readonly text: string;
  readonly model: Model;
  readonly exchange: StateSymmetry;
  readonly states: readonly State[];
}

/** Drawn once for all tests. */
const specs: Drawn[] = [];

function draw(): readonly Drawn[] {
  for (let seed = SEED; specs.length < SPECS; seed++) {
    const text = symmetricSpec(seeded(seed));
    const { model, diagnostics } = compile(text, { name: "random.steps" });
    if (model === undefined) throw new Error(`seed ${seed}: ${diagnostics[0]?.message}\n${text}`);
    const exchange = stateSymmetryOf(programOf(model));
    const states = reached(model);
    if (exchange === undefined || states === undefined) continue;
    specs.push({ seed, text, model, exchange, states });
  }
  return specs;
}

/** All states that are found when each is led to what stands for it; undefined: too many. */
function reached(model: Model, standing?: Representative<State>): readonly State[] | undefined {
  const { system } = interpret(model, []);
  const searched = standing === undefined ? system : new OrbitSystem(system, standing);
  const search = new BreadthFirst(searched, { continueAfterViolation: true, maxStates: MAX_STATES });
  while (search.advance(1000));
  if (search.counters.end !== "exhausted") return undefined;
  return Array.from({ length: search.store.size }, (_, number) => search.store.state(number));
}

/** What is wrong with the states that were found with a representative of each orbit, if anything. */
function flaw({ model, exchange, states }: Drawn, standing: Representative<State>): string | undefined {
  const engine = interpret(model, []);
  const types = new Map(exchange.types.map(({ name, size }) => [name, size]));
  const orbits = (found: readonly State[]): readonly string[] => found.map((state) => orbitOf(state, engine, types));
  const visited = orbits(reached(model, standing) ?? []);
  if (new Set(visited).size < visited.length) return "an orbit was visited twice";
  const all = new Set(orbits(states));
  if (visited.some((orbit) => !all.has(orbit))) return "an orbit was visited that is not reachable";
  return all.size > visited.length ? "an orbit was not visited" : undefined;
}

/** What a search reports whether or not it is reduced. */
function verdict({ status, claims, counts, faults, remarks }: CheckResult) {
  return {
    status,
    claims: claims.map(({ name, status: became, trace }) => [name, became, trace?.states.length]),
    depth: counts.depth,
    faults: faults.length,
    findings: listFindings({ remarks }).map(({ code }) => code),
  };
}

describe(`${SPECS} random symmetric specs (seed ${SEED})`, () => {
  it("are visited orbit by orbit, each once", () => {
    for (const each of draw()) {
      const program = programOf(each.model);
      const found = flaw(each, (state) => representative(state, each.exchange, program));
      expect(found, `seed ${each.seed}\n${each.text}`).toBeUndefined();
    }
  });

  it("come out the same from both engines, and as without reduction", async () => {
    let reduced = 0;
    for (const [at, { seed, text, model }] of draw().entries()) {
      const reference = await byReference(model, true);
      for (const settings of [undefined, unusual(at)]) {
        const compiled = await byCompiled(model, true, settings);
        expect(difference(reference, compiled), `seed ${seed}\n${text}`).toBeUndefined();
      }
      const whole = await check(model, { continue: true, symmetry: false });
      const folded = await check(model, { continue: true });
      reduced += folded.counts.states < whole.counts.states ? 1 : 0;
      expect(verdict(folded), `seed ${seed}\n${text}`).toEqual(verdict(whole));
    }
    expect(reduced).toBeGreaterThan(SPECS / 2);
  });

  it("come out the same if the labelling search selects the representatives", async () => {
    for (const [at, { seed, text, model }] of draw().entries()) {
      const labelled = modelOf(text + MANY_PERMUTATIONS);
      const [found, tried] = [await check(labelled, { continue: true }), await check(model, { continue: true })];
      const summaryOf = (result: CheckResult) => [
        verdict({ ...result, remarks: [] }),
        result.counts,
        result.symmetry?.unreduced,
      ];
      expect(summaryOf(found), `seed ${seed}\n${text}`).toEqual(summaryOf(tried));
      expect(haveSameRepresentatives(labelled), `seed ${seed}\n${text}`).toBe(true);
      const [reference, compiled] = [await byReference(labelled, true), await byCompiled(labelled, true, unusual(at))];
      expect(difference(reference, compiled), `seed ${seed}\n${text}`).toBeUndefined();
    }
  });

  it.each<readonly [string, (exchange: StateSymmetry) => StateSymmetry, string]>([
    ["leaves ties as they are", (exchange) => ({ ...exchange, undetermined: [] }), "an orbit was visited twice"],
    ["leaves a variable as it is", (exchange) => ({ ...exchange, slots: exchange.slots.slice(1) }), "an orbit"],
    [
      "goes by no marks at all",
      (e) => ({ ...e, undetermined: [], marks: e.types.map(() => []) }),
      "an orbit was visited twice",
    ],
  ])("show a representative that %s", (_, broken, expected) => {
    const flaws: string[] = [];
    for (const each of draw()) {
      const program = programOf(each.model);
      const found = flaw(each, (state) => representative(state, broken(each.exchange), program));
      if (found !== undefined) flaws.push(found);
    }
    expect(flaws.join("; ")).toContain(expected);
  });
});

it(`random loops over two keys come out as without reduction (seed ${SEED})`, async () => {
  const reductions = new Set<boolean>();
  const random = seeded(SEED);
  for (let at = 0; at < 2 * SPECS + 12; at++) {
    const text = twoKeyLoopSpec(random);
    const model = modelOf(text);
    const options = { continue: true, engine: at % 2 === 0 ? "reference" : "generated" } as const;
    const [found, whole] = [await check(model, options), await check(model, { ...options, symmetry: false })];
    expect(verdict(found), text).toEqual(verdict(whole));
    // The static rule leaves nothing for the self-check to find.
    const obstacle = interpret(model, []).symmetry()?.obstacle;
    expect(found.symmetry?.unreduced, text).toBe(obstacle && `because ${obstacle}`);
    reductions.add(obstacle === undefined);
  }
  expect(reductions.size).toBe(2);
});
