/* Runs the prover. Z3 blocks its thread, so proof-supervisor.ts makes these calls in a worker of their own. */

import { Source } from "../../src/base/source.js";
import type { ProofOptions } from "../../src/prove/options.js";
import { type ProofInput, ProofRefused } from "../../src/prove/problem.js";
import { prove } from "../../src/prove/prove.js";
import type { ProofProgress } from "../../src/prove/result.js";
import type { Solver } from "../../src/prove/solver/session.js";
import { hint } from "../../src/prove/table/hint.js";
import { proofTable } from "../../src/prove/table/proof-table.js";
import type { HintOptions, ProofTable, TableOptions } from "../../src/prove/table/result.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import type { SpecError } from "./check.js";
import { specError } from "./compile.js";
import type { NoSolver } from "./no-solver.js";
import { proofInputOf } from "./proof-input.js";
import { type Download, loadSolver } from "./solver.js";

/** The time limit counts from when Z3 has loaded. */
export type ProofRequest<Options = ProofOptions> = { readonly spec: SpecInput } & Omit<Options, "onProgress">;

export type ProverAnswer<Result> =
  | { readonly kind: "result"; readonly result: Result }
  | { readonly kind: "refused"; readonly errors: readonly SpecError[] }
  | NoSolver;

export async function startSolver(module: WebAssembly.Module | undefined, { progress }: Context<Download>) {
  const loaded = await loadSolver(progress, module);
  return loaded.kind === "solver" ? { kind: loaded.kind, module: loaded.module } : loaded;
}

export function proveSpec({ spec, ...options }: ProofRequest, { progress }: Context<ProofProgress>) {
  return answer(spec, (input, solver) => prove(input, solver, { ...options, onProgress: progress }));
}

export function fillTable({ spec, ...options }: ProofRequest<TableOptions>, { progress }: Context<ProofTable>) {
  return answer(spec, (input, solver) => proofTable(input, solver, { ...options, onProgress: progress }));
}

export function findHint({ spec, ...options }: ProofRequest<HintOptions>, { progress }: Context<string>) {
  return answer(spec, (input, solver) => hint(input, solver, { ...options, onProgress: progress }));
}

async function answer<Result>(
  spec: SpecInput,
  run: (input: ProofInput, solver: Solver) => Result | Promise<Result>,
): Promise<ProverAnswer<Result>> {
  const loaded = await loadSolver();
  if (loaded.kind === "no solver") return loaded;
  try {
    return { kind: "result", result: await run(await proofInputOf(spec), loaded.solver) };
  } catch (error) {
    if (!(error instanceof ProofRefused)) throw error;
    const own = new Source(spec.file, spec.text);
    const errors = error.diagnostics.map((each) =>
      specError(each, each.source?.name === own.name ? each.source : own, spec),
    );
    return { kind: "refused", errors };
  }
}
