/* Runs the prover. Z3 blocks its thread, so proof-supervisor.ts makes these calls in a worker of their own. */

import { decide, type Visit } from "../../src/check/decide/decide.js";
import type { Decided } from "../../src/check/decide/decision.js";
import type { Joining, Result, Way } from "../../src/check/decide/way.js";
import { CallError } from "../../src/core/base/call-error.js";
import { present } from "../../src/core/base/present.js";
import { Source } from "../../src/core/base/source.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { Gap } from "../../src/core/contracts/remarks/gap.js";
import type { ProverOptions } from "../../src/tools/prove/options.js";
import { type ProofInput, ProofRefused } from "../../src/tools/prove/problem.js";
import { prove } from "../../src/tools/prove/prove.js";
import type { ProofProgress } from "../../src/tools/prove/result.js";
import type { Solver } from "../../src/tools/prove/solver/session.js";
import { hint } from "../../src/tools/prove/table/hint.js";
import { proofTable } from "../../src/tools/prove/table/proof-table.js";
import type { HintOptions, ProofTable, TableOptions } from "../../src/tools/prove/table/result.js";
import type { TlaModel } from "../../src/tools/prove/tla/lemmas/written.js";
import { PROOFS, TABLES } from "../../src/tools/prove/ways.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import type { SpecError } from "./check.js";
import { type Compilation, compileSpec, compileValues, specError } from "./compile.js";
import type { NoSolver } from "./no-solver.js";
import { proofInputOf } from "./proof-input.js";
import { type Download, loadSolver } from "./solver.js";

/** The time limit counts from when Z3 has loaded. */
export type ProofRequest<Options = ProverOptions> = { readonly spec: SpecInput } & Omit<Options, "onProgress">;

export type ProverAnswer<R> =
  | { readonly kind: "result"; readonly result: R }
  | { readonly kind: "refused"; readonly errors: readonly SpecError[] }
  | NoSolver;

export async function startSolver(module: WebAssembly.Module | undefined, { progress }: Context<Download>) {
  const loaded = await loadSolver(progress, module);
  return loaded.kind === "solver" ? { kind: loaded.kind, module: loaded.module } : loaded;
}

export function proveSpec({ spec, ...options }: ProofRequest, { progress }: Context<ProofProgress>) {
  return answer(spec, (solver) =>
    decideProof(spec, PROOFS, options, (model, isShown) => {
      const own = { ...options, onProgress: isShown ? progress : undefined };
      return runOn(spec, model, solver, own, prove, (tla) => tla.proveRows);
    }),
  );
}

export function fillTable(
  { spec, ...options }: ProofRequest<TableOptions>,
  { progress }: Context<Decided<ProofTable>>,
) {
  return answer(spec, (solver) =>
    decideProof(spec, TABLES, options, (model, isShown, conclude) => {
      const own = { ...options, onProgress: (table: ProofTable) => isShown && progress(conclude(table).result) };
      return runOn(spec, model, solver, own, proofTable, (tla) => tla.tlaTable);
    }),
  );
}

export function findHint({ spec, ...options }: ProofRequest<HintOptions>, { progress }: Context<string>) {
  return answer(spec, async (solver) => {
    const model = present((await compileOrRefuse(spec)).model);
    return runOn(spec, model, solver, { ...options, onProgress: progress }, hint, (tla) => tla.tlaHint);
  });
}

const OTHER_VERSION: Gap = {
  code: "other version not proved",
  reason: "the algorithm and its translation differ, and only the one that is shown has this proof",
  repair: "Translate the algorithm again.",
};

/** Both versions of PlusCal need a proof, but the result has the states of the one that the page shows. */
async function decideProof<R extends Result>(
  spec: SpecInput,
  way: Way<R>,
  { every = [] }: Pick<ProverOptions, "every">,
  run: (model: Outline, isShown: boolean, conclude: Visit<Compilation, R>["conclude"]) => Promise<R>,
): Promise<Decided<R>> {
  const compiled = await compileForProof({ ...spec, isRenewed: false });
  const showsAlgorithm = spec.isRenewed === true;
  const join = (worse: R, other: R, { isRenewed }: Joining): R => {
    if (isRenewed === showsAlgorithm) return worse;
    return way.withhold(other, way.statusOf(worse) === way.statusOf(other) ? [] : [OTHER_VERSION]);
  };
  const versions = { mayGoOn: () => true, listErrors: () => [], join };
  const { result } = await decide(
    compiled,
    { ...way, versions },
    {
      varying: [every].flat(),
      run: (model, { hasOtherVersion, ofFile, conclude }) =>
        run(model, !hasOtherVersion || (ofFile !== undefined) === showsAlgorithm, conclude),
    },
  );
  return result;
}

/** The range of a proof for every value includes that of its model. So of several values, the model gets the least. */
async function compileForProof(spec: SpecInput): Promise<Compilation> {
  const shown = await compileOrRefuse(spec);
  const { combinations = [] } = shown;
  for (const values of combinations) {
    const least = await compileValues(spec, values);
    if (least.model !== undefined) return { ...least, combinations };
  }
  return shown;
}

async function compileOrRefuse(spec: SpecInput): Promise<Compilation> {
  const compiled = await compileSpec(spec);
  const { model, diagnostics, source } = compiled;
  if (model === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
  return compiled;
}

type Tla = typeof import("../../src/tools/prove/tla/table/tla-table.js");
type Run<Input, Options, R> = (input: Input, solver: Solver, options: Options) => Promise<R>;

async function runOn<Options, R>(
  spec: SpecInput,
  model: Outline,
  solver: Solver,
  options: Options,
  forSteps: Run<ProofInput, Options, R>,
  forTla: (tla: Tla) => Run<TlaModel["spec"]["input"], Options, R>,
): Promise<R> {
  if (!isTla(spec)) return forSteps(await proofInputOf(spec), solver, options);
  // A proof of a `.steps` spec never loads this.
  const tla = await import("../../src/tools/prove/tla/table/tla-table.js");
  return forTla(tla)((model as TlaModel).spec.input, solver, options);
}

const SEVERAL_VALUES = "Prove it for every value, or choose one value in the menu above the spec.";

async function answer<R>(spec: SpecInput, run: (solver: Solver) => Promise<R>): Promise<ProverAnswer<R>> {
  const loaded = await loadSolver();
  if (loaded.kind === "no solver") return loaded;
  try {
    return { kind: "result", result: await run(loaded.solver) };
  } catch (error) {
    if (error instanceof CallError && error.diagnostic.code === "E0769")
      return {
        kind: "refused",
        errors: [{ message: `${error.diagnostic.message}. ${SEVERAL_VALUES}`, line: undefined }],
      };
    if (!(error instanceof ProofRefused)) throw error;
    const own = new Source(spec.file, spec.text);
    const errors = error.diagnostics.map((each) =>
      specError(each, each.source?.name === own.name ? each.source : own, spec),
    );
    return { kind: "refused", errors };
  }
}
