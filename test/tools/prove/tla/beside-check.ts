import { present } from "../../../../src/core/base/present.js";
import { notationOf } from "../../../../src/core/contracts/notation.js";
import { check } from "../../../../src/features/assembly/check.js";
import type { SpecInput } from "../../../../src/tla/core.js";
import { ProofRefused } from "../../../../src/tools/prove/problem.js";
import type { ProofResult } from "../../../../src/tools/prove/result.js";
import type { Solver } from "../../../../src/tools/prove/solver/session.js";
import { proveTla } from "../../../../src/tools/prove/tla/prove-tla.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { CANDIDATES, randomProvable } from "../../../tla/random/provable.js";

/* Compares `prove` with `check` on a random module, for a test and for bench/prove-random.mjs. */

const WORK_SECONDS = 3;
const MAX_STATES = 1000;

export interface Outcome {
  /** `unchecked`: a failure that `check` neither finds nor excludes within `MAX_STATES`. */
  readonly verdict: "proved" | "fails" | "undecided" | "refused" | "unchecked" | "wrong";
  /** True if the guard has withheld a verdict of the prover. */
  readonly isCaught: boolean;
  readonly detail: string;
}

export function inputOf(body: string, config: string): SpecInput {
  const text = `---- MODULE M ----\n${body}\n====\n`;
  return { name: "M.tla", text, config: { name: "M.cfg", text: config }, modules: [], constants: {}, claims: [] };
}

const checked = (input: SpecInput) =>
  check(compileInput(input), { engine: "reference", continue: true, maxStates: MAX_STATES });

/** Takes a true claim for an even seed, and otherwise the false one with the longest trace. */
async function claimFor(input: SpecInput, seed: number): Promise<string> {
  const { claims } = await checked({ ...input, claims: CANDIDATES });
  const sorted = claims
    .filter(({ name }) => CANDIDATES.includes(name))
    .sort((one, other) => (one.trace?.states.length ?? 0) - (other.trace?.states.length ?? 0));
  return present(sorted.at(seed % 2 === 0 ? 0 : -1)).name;
}

export async function proveBesideCheck(seed: number, solver: Solver): Promise<Outcome> {
  const config = "CONSTANTS N = 2 S = {s1, s2} Nil = Nil INIT Init NEXT Next CHECK_DEADLOCK FALSE";
  const plain = inputOf(randomProvable(seed), config);
  const input = { ...plain, claims: [await claimFor(plain, seed)] };
  const every = [["S"], ["N"]][seed % 7] ?? [];
  const task = [...input.claims, ...every].join(" for every ");
  let result: ProofResult;
  try {
    result = await proveTla(input, solver, { every, seconds: 3600, isInductionOnly: true }, 0, WORK_SECONDS);
  } catch (error) {
    if (!(error instanceof ProofRefused)) throw error;
    return { verdict: "refused", isCaught: false, detail: `${task}: ${error.message}` };
  }
  const claim = present(result.claims[0]);
  const { status, reason = "", constants = [], fault } = result.errors.status === "fails" ? result.errors : claim;
  const isCaught = /evaluator|has found a trace|has in some run/.test(reason);
  const outcome = (verdict: Outcome["verdict"]) => ({ verdict, isCaught, detail: `${task}: ${reason || status}` });
  if (status === "undecided") return outcome(status);
  if (status === "fails") {
    const values = Object.fromEntries(constants.map(({ name, value }) => [name, notationOf("tla").text(value)]));
    const found = await checked({ ...input, constants: values });
    if (found.faults.length > 0 || (!fault && found.status === "fails")) return outcome(status);
    return outcome(found.exact ? "wrong" : "unchecked");
  }
  const others = { S: ["{s1}", "{s1, s2, s3}"], N: ["1", "3"] };
  const sizes = Object.entries(others).flatMap(([name, values]) =>
    every.includes(name) ? values.map((value) => ({ [name]: value })) : [],
  );
  for (const size of [{}, ...sizes])
    if ((await checked({ ...input, constants: size })).status === "fails") return outcome("wrong");
  return outcome(status);
}
