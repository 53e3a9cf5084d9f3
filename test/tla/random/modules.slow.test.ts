import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { useSmallBatches } from "../../support/small-batches.js";
import type { RandomModel } from "../temporal/random-temporal.js";
import { randomTwins } from "./modules.js";
import { FORMS } from "./terms.js";

/* scripts/compare-with-tlc.mjs runs TLC on any seeds. */

useSmallBatches();

/** The later seeds add forms, and combinations of forms, that are rare. */
const SEEDS = [...Array(24).keys(), 33, 34, 44, 48, 54, 59, 62, 65, 67];

interface Outcome {
  readonly status: string;
  readonly states?: number;
  /** The claims that do not hold. */
  readonly claims: readonly string[];
}

async function outcomeOf(files: RandomModel, engine: "reference" | "generated"): Promise<Outcome> {
  const file = (name: string) => (files[name] === undefined ? undefined : { name, text: files[name] });
  const options = { name: "M.tla", config: present(file("M.cfg")), findModule: (name: string) => file(`${name}.tla`) };
  const { model, diagnostics } = compileTla(present(files["M.tla"]), options);
  if (model === undefined) return { status: `refused: ${diagnostics[0]?.message}`, claims: [] };
  const { faults, counts, claims, gaps, engine: used } = await check(model, { engine, continue: true });
  expect(used.name).toBe(engine);
  if (faults.length > 0) return { status: `${faults[0]?.fault.kind} error`, claims: [] };
  // Some random modules have no fair behaviour. Nothing violates their liveness, but it gets no verdict.
  const vacuous = gaps?.find(({ code }) => code === "no fair behaviour")?.claims ?? [];
  const open = claims.filter(
    ({ name, status }) => status !== "holds" && !(status === "undecided" && vacuous.includes(name)),
  );
  const violated = open.filter(({ kind }) => kind !== "deadlock");
  const isUndecided = open.some(({ status }) => status !== "not selected");
  const status = open.some((claim) => claim.status === "fails") ? "fails" : isUndecided ? "incomplete" : "holds";
  return { status, states: Number(counts.states), claims: violated.map(({ name }) => name) };
}

const ofTwins = new Map<number, Promise<Outcome>>();

function outcomeOfTwin(seed: number): Promise<Outcome> {
  if (!ofTwins.has(seed)) ofTwins.set(seed, outcomeOf(randomTwins(seed).twin, "reference"));
  return present(ofTwins.get(seed));
}

test.each(SEEDS)("the module of seed %i has the verdicts and states of its twin, in both engines", async (seed) => {
  const { model, twin } = randomTwins(seed);
  const expected = await outcomeOfTwin(seed);
  const texts = [...Object.values(model), ...Object.values(twin)].join("\n");
  expect(expected.claims.join(), texts).not.toContain("Same");
  expect(await outcomeOf(model, "reference"), texts).toEqual(expected);
  expect(await outcomeOf(model, "generated"), texts).toEqual(expected);
  expect(await outcomeOf(twin, "generated"), texts).toEqual(expected);
});

test("each form occurs in several modules, and no twin has an instance or a definition to expand", () => {
  const all = SEEDS.map(randomTwins);
  expect(FORMS.filter((form) => all.filter(({ forms }) => forms.has(form)).length < 3)).toEqual([]);
  for (const { twin } of all)
    expect(Object.values(twin).join()).not.toMatch(/INSTANCE|LET|LAMBDA|RECURSIVE|<-|\b[A-Z]\d/);
});

test("each kind of claim holds and fails, most modules have many states, and few end in an error", async () => {
  const found: (Outcome & { readonly config: string })[] = [];
  for (const seed of SEEDS)
    found.push({ ...(await outcomeOfTwin(seed)), config: present(randomTwins(seed).twin["M.cfg"]) });
  const checked = found.filter(({ status }) => status === "holds" || status === "fails");
  for (const name of ["Inv", "Step", "Live"]) {
    const verdicts = checked.filter(({ config }) => config.includes(` ${name}\n`)).map(({ status }) => status);
    expect(new Set(verdicts), name).toEqual(new Set(["holds", "fails"]));
  }
  expect(checked.length).toBeGreaterThan(0.85 * SEEDS.length);
  expect(checked.filter(({ states = 0 }) => states >= 8).length).toBeGreaterThan(0.5 * SEEDS.length);
});
