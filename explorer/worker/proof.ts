/* Runs the prover. Z3 blocks its thread, so proof-supervisor.ts makes these calls in a worker of their own. */

import { Source } from "../../src/base/source.js";
import type { ProverOptions } from "../../src/prove/options.js";
import { type ProofInput, ProofRefused } from "../../src/prove/problem.js";
import { prove } from "../../src/prove/prove.js";
import type { ProofProgress } from "../../src/prove/result.js";
import type { Solver } from "../../src/prove/solver/session.js";
import { hint } from "../../src/prove/table/hint.js";
import { proofTable } from "../../src/prove/table/proof-table.js";
import type { HintOptions, ProofTable, TableOptions } from "../../src/prove/table/result.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import type { SpecError } from "./check.js";
import { specError } from "./compile.js";
import type { NoSolver } from "./no-solver.js";
import { proofInputOf } from "./proof-input.js";
import { type Download, loadSolver } from "./solver.js";

/** The time limit counts from when Z3 has loaded. */
export type ProofRequest<Options = ProverOptions> = { readonly spec: SpecInput } & Omit<Options, "onProgress">;

export type ProverAnswer<Result> =
  | { readonly kind: "result"; readonly result: Result }
  | { readonly kind: "refused"; readonly errors: readonly SpecError[] }
  | NoSolver;

export async function startSolver(module: WebAssembly.Module | undefined, { progress }: Context<Download>) {
  const loaded = await loadSolver(progress, module);
  return loaded.kind === "solver" ? { kind: loaded.kind, module: loaded.module } : loaded;
}

export function proveSpec({ spec, ...options }: ProofRequest, { progress }: Context<ProofProgress>) {
  return answer(spec, { ...options, onProgress: progress }, prove, (tla) => tla.proveRows);
}

export function fillTable({ spec, ...options }: ProofRequest<TableOptions>, { progress }: Context<ProofTable>) {
  return answer(spec, { ...options, onProgress: progress }, proofTable, (tla) => tla.tlaTable);
}

export function findHint({ spec, ...options }: ProofRequest<HintOptions>, { progress }: Context<string>) {
  return answer(spec, { ...options, onProgress: progress }, hint, (tla) => tla.tlaHint);
}

type Tla = typeof import("./proof-tla.js");
type Run<Input, Options, Result> = (input: Input, solver: Solver, options: Options) => Promise<Result>;

async function answer<Options, Result>(
  spec: SpecInput,
  options: Options,
  forSteps: Run<ProofInput, Options, Result>,
  forTla: (tla: Tla) => Run<Awaited<ReturnType<Tla["inputOf"]>>, Options, Result>,
): Promise<ProverAnswer<Result>> {
  const loaded = await loadSolver();
  if (loaded.kind === "no solver") return loaded;
  try {
    const tla = isTla(spec) && (await import("./proof-tla.js"));
    const result = tla
      ? await forTla(tla)(await tla.inputOf(spec), loaded.solver, options)
      : await forSteps(await proofInputOf(spec), loaded.solver, options);
    return { kind: "result", result };
  } catch (error) {
    if (!(error instanceof ProofRefused)) throw error;
    const own = new Source(spec.file, spec.text);
    const errors = error.diagnostics.map((each) =>
      specError(each, each.source?.name === own.name ? each.source : own, spec),
    );
    return { kind: "refused", errors };
  }
}
