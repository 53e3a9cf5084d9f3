import { Source } from "../../../src/core/base/source.js";
import type { Model } from "../../../src/core/language/model.js";
import { check } from "../../../src/features/assembly/check.js";
import { createTreeCompiler } from "../../../src/features/assembly/steps/compile.js";
import { Induction } from "../../../src/tools/prove/check/induction.js";
import { Obligations } from "../../../src/tools/prove/check/obligations.js";
import { encode, type System } from "../../../src/tools/prove/encode/encode.js";
import { Unencodable } from "../../../src/tools/prove/encode/system.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import type { Solver } from "../../../src/tools/prove/solver/session.js";
import { randomPiece } from "../../core/language/random/spec.js";
import { treeOf } from "../../core/language/random/template.js";
import { seeded } from "../../support/mutations.js";
import { ample } from "./support.js";

const PROVABLE = ["invariant", "inductive invariant", "step invariant", "step refines"];

export function provableClaims(model: Model): number[] {
  return model.claims.flatMap(({ kind, linearizable }, index) =>
    PROVABLE.includes(kind) && !linearizable ? [index] : [],
  );
}

export function unlessRefused<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof Unencodable) return undefined;
    throw error;
  }
}

export function randomModel(seed: number): Model | undefined {
  const piece = randomPiece(seeded(seed));
  return createTreeCompiler(treeOf(piece), new Source("random.steps", piece.text))({ every: [] }).model;
}

/** Compares the steps, and the claims that can be encoded. Undefined if the steps are refused. */
export function comparisonOf(model: Model, solver: Solver) {
  return unlessRefused(() => {
    const system = encode(model, { room: 4 });
    const isEncodable = (claim: number) => unlessRefused(() => encodeClaim(system, claim)) !== undefined;
    const claims = provableClaims(model).filter(isEncodable);
    return compareEncoding(system, claims, { solver });
  });
}

function encodeClaim(system: System, claim: number) {
  const state = system.freshState("now");
  if (system.model.claims[claim]?.kind === "step refines") system.claim(claim, state);
  return system.claim(claim, state, system.freshState("next"));
}

/**
 * Returns the names of the claims whose obligations the solver discharges, with `errors` for their absence. Neither
 * the search for counterexamples nor the comparison can hide a wrong answer here.
 */
export function dischargedIn(model: Model, solver: Solver, claims = provableClaims(model), room = 4): string[] {
  const names = unlessRefused(() => {
    const system = encode(model, { room });
    const induction = new Induction(new Obligations(system, system.assumptions), solver);
    const failures = induction.failuresAmong(claims, { deadline: ample(), querySeconds: 300 });
    const left = claims.filter((claim) => !failures.has(claim));
    return induction.isDischarged(left) ? ["errors", ...left.map((claim) => `${model.claims[claim]?.name}`)] : [];
  });
  return names ?? [];
}

/** Returns the names that a bounded `check` refutes, like `dischargedIn`. Overflows do not count. */
export async function refutedIn(model: Model, maxStates: number): Promise<string[]> {
  const claims = model.claims.map((claim) =>
    claim.kind === "inductive invariant" ? { ...claim, kind: "invariant" as const } : claim,
  );
  const names = provableClaims(model).map((claim) => `${claims[claim]?.name}`);
  const options = { claims: names, continue: true, engine: "reference", maxStates } as const;
  const result = await check({ ...model, claims, constraints: [] }, options);
  const faults = result.faults
    .filter(({ fault }) => !["overflow", "limit"].includes(fault.kind) && !fault.message.includes("..2147483647"))
    .map(({ step, trace, during }) => (step || trace.states.length === 0 ? "errors" : `${during.split(" ").at(-1)}`));
  const failed = result.claims.filter(({ status }) => status === "fails").map(({ name }) => name);
  return [...faults, ...failed].filter((name) => name === "errors" || names.includes(name));
}
