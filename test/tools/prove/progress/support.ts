import { checkClaims } from "../../../../src/check/check-claims.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import type { Model } from "../../../../src/core/language/model.js";
import { Checker } from "../../../../src/tools/prove/check/checker.js";
import { sizesOf } from "../../../../src/tools/prove/check/every.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import type { Solver } from "../../../../src/tools/prove/solver/session.js";
import { provableClaims } from "../oracles.js";
import { AMPLE_SECONDS, ample } from "../support.js";

/** Returns the claims and premises that a check refutes, with `deadlock`, and then the places of its errors. */
export async function refutedBySearch(model: Model, options: CheckOptions = {}): Promise<string[]> {
  const { claims, faults } = await checkClaims(model, { continue: true, engine: "reference", ...options });
  const failed = claims.filter(({ status }) => status === "fails").map(({ name }) => name);
  return [...failed, ...faults.map(({ during }) => `error: ${during}`)];
}

export function premisesOf({ claims }: Model, claim: string): string[] {
  return claims.filter(({ premiseOf }) => premiseOf === claim).map(({ name }) => name);
}

/** Tries the invariants and some premises by induction, without searches and guards. Returns the kinds of failure. */
export function failuresOfInduction(text: string, premises: readonly string[], solver: Solver, every = ["N"]) {
  const { problem: plain, integers } = Problem.forEvery({ text }, every);
  const problem = plain.withPremises([...new Set(premises.map((name) => name.replace(/\..*/, "")))]);
  const { model } = problem;
  const sizes = integers.length === 0 ? undefined : sizesOf(problem, integers, solver, ample());
  const effort = { deadline: ample(), querySeconds: AMPLE_SECONDS };
  const nameOf = (goal: number | string) => (typeof goal === "number" ? `${model.claims[goal]?.name}` : goal);
  const claims = provableClaims(model).filter((at) => !model.claims[at]?.premiseOf || premises.includes(nameOf(at)));
  const { failures } = new Checker(problem, solver, { sizes }).attempt(claims, effort);
  return Object.fromEntries([...failures].map(([goal, { kind }]) => [nameOf(goal), kind]));
}
