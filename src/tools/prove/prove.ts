import { withRemarks } from "../../core/contracts/remark.js";
import { remarksOnCaveat } from "../../core/contracts/remarks/caveat.js";
import { SECOND_PROOFS } from "../../features/assembly/doubts-of-proofs.js";
import { withCheapCompiling } from "../../speed/wasm/size-limits.js";
import { Checker } from "./check/checker.js";
import { sizesOf } from "./check/every.js";
import { Deadline, OutOfTime } from "./deadline.js";
import { Unencodable } from "./encode/system.js";
import { refusedVerdict } from "./explain-undecided.js";
import { findingsStage } from "./findings-stage.js";
import { LONG } from "./finite/budget.js";
import { withFindings } from "./finite/small-search.js";
import { coverTime, withTimeCovered } from "./half-ticks.js";
import { DEFAULT_PROOF_SECONDS, type ProverOptions } from "./options.js";
import { Problem, type ProofInput, ProofRefused } from "./problem.js";
import { ProgressStage } from "./progress/progress-stage.js";
import { LassoStage } from "./progress/search/lasso-stage.js";
import { arguedClaims } from "./progress/select.js";
import { isOpen, type ProofState, resultOf, smtOf } from "./proof-state.js";
import { type ProofProgress, type ProofResult, provedIn } from "./result.js";
import { Schedule, type Stage } from "./schedule.js";
import { type ModuleSearch, SearchStage } from "./search-stage.js";
import { proverOfEdits, SPARE_WORK } from "./second-proof.js";
import type { Solver } from "./solver/session.js";
import { stagesOf } from "./stages.js";
import { Verdicts } from "./verdicts.js";
import { ViolationStage } from "./violation-stage.js";
import { SECOND, workDone } from "./work.js";

/**
 * Proves claims by induction or by a complete search, or finds violations. It blocks its thread while the solver works.
 *
 * @param spentSeconds the part of the time limit that has passed before the call
 * @param workSeconds stops the proof like the time limit, but after this much counted work
 * @throws ProofRefused if the spec has errors, or if its steps cannot be encoded
 * @throws RangeError if the spec has no claim with one of the names
 */
export async function prove(
  input: ProofInput,
  solver: Solver,
  options: ProverOptions = {},
  spentSeconds = 0,
  workSeconds = Number.POSITIVE_INFINITY,
  module?: ModuleSearch,
): Promise<ProofResult> {
  const [start, startWork] = [performance.now(), workDone()];
  const elapsed = (): number => (performance.now() - start) / 1000;
  const prepared = Problem.forEvery(input, options.every);
  const pending = SECOND_PROOFS.filter((each) => each.appliesTo(prepared.model));
  const withPending = (known: ProofResult, from = 0): ProofResult => {
    const open = pending.slice(from).map((each) => each.leaveOpen({ ...prepared, claims: provedIn(known) }));
    return withRemarks(known, open.flatMap(remarksOnCaveat));
  };
  const { every, seconds = DEFAULT_PROOF_SECONDS, isInductionOnly } = options;
  const deadline = new Deadline(Number.POSITIVE_INFINITY, start + 1000 * (seconds - spentSeconds));
  const time = await coverTime(prepared.problem, prepared.model, deadline);
  // After a complete search, an interrupt makes a report of progress the result.
  const onProgress = ({ result: found, ...now }: ProofProgress): void => {
    const known = withTimeCovered(found, time);
    options.onProgress?.({ ...now, result: known.status === "proved" ? withPending(known) : known });
  };
  const first = { ...options, onProgress };
  let result = await proveClaims(prepared, solver, first, spentSeconds + elapsed(), workSeconds, module);
  result = withTimeCovered(result, time);
  const claims = provedIn(result);
  const hasProof = result.status === "proved" || claims.length > 0;
  if (!hasProof || pending.length === 0) return result;

  const proved = { model: prepared.model, problem: new Problem(input).withText(result.lemmas?.text ?? ""), claims };
  const work = Math.min(workSeconds, (workDone() - startWork) / SECOND + SPARE_WORK);
  const again = { claims, every, seconds, isInductionOnly, spareSeconds: 0 };
  const proveEdited = proverOfEdits(proved.problem, (repaired) =>
    proveClaims(Problem.forEvery(repaired, options.every), solver, again, spentSeconds + elapsed(), work),
  );
  for (const [at, { activity, answer }] of pending.entries()) {
    options.onProgress?.({ activity, result: withPending(result, at) });
    const caveat = await answer(proved, proveEdited);
    if (caveat !== undefined) result = withRemarks(result, remarksOnCaveat(caveat));
  }
  return { ...result, seconds: elapsed() };
}

/** Like `prove`, but without the second proofs. */
export async function proveClaims(
  written: ReturnType<typeof Problem.forEvery>,
  solver: Solver,
  options: ProverOptions,
  spentSeconds: number,
  workSeconds: number,
  module?: ModuleSearch,
): Promise<ProofResult> {
  const { smt, seconds = DEFAULT_PROOF_SECONDS } = options;
  const stopTime = performance.now() + 1000 * (seconds - spentSeconds);
  const deadline = new Deadline(Number.POSITIVE_INFINITY, stopTime, workDone() + SECOND * workSeconds);
  const { integers } = written;
  const argued = arguedClaims(written.model, options.claims);
  const problem = written.problem.withPremises(argued);
  const model = argued.length === 0 ? written.model : problem.modelForEvery(integers);
  const verdicts = new Verdicts(model, options.claims, argued);
  const progress = new ProgressStage(argued, problem, model, verdicts);
  let state: ProofState | undefined;
  let search: SearchStage | undefined;
  let lassos: LassoStage | undefined;
  const settled = (result: ProofResult): ProofResult =>
    withFindings(progress.settle(search?.settle(result) ?? result), state?.smallSearch ?? state?.partialSearch);
  try {
    const sizes = integers.length === 0 ? undefined : sizesOf(problem, integers, solver, deadline);
    const checker = new Checker(problem, solver, { sizes, smt, isScreening: true });
    state = {
      problem,
      solver,
      options: { ...options, onProgress: (each) => options.onProgress?.({ ...each, result: settled(each.result) }) },
      deadline,
      schedule: new Schedule(),
      verdicts,
      sizes,
      checker,
      suspectSizes: new Set(),
      openQueries: new Set(),
    };
    search = new SearchStage(state, module);
    lassos = new LassoStage(state, progress);
    await runStages(state, search, lassos, findingsStage(state, written.problem, settled));
  } catch (error) {
    if (error instanceof OutOfTime) {
      const cut = { kind: "time", seconds } as const;
      if (state === undefined) return settled(verdicts.result({ lemmas: undefined, cut }));
      if (lassos?.isCut) return { ...settled(finalResultOf(state)), cut };
      // Unlike `isOpen`, this includes the claims of a proof whose verdicts the limit has kept from being recorded.
      const isCut =
        verdicts.of("errors").status !== "fails" && verdicts.open.some((each) => !verdicts.of(each).refusal);
      return settled({ ...finalResultOf(state), cut: isCut ? cut : undefined });
    }
    if (!(error instanceof Unencodable)) throw error;
    // A complete search may have proved the claims before any step was encoded.
    if (state === undefined || (!state.isSearched && progress.settle(resultOf(state)).status !== "fails"))
      throw new ProofRefused([{ source: model.source, ...error.diagnostic }]);
    for (const subject of verdicts.open) verdicts.set(subject, refusedVerdict(error.diagnostic, model.source));
  }
  return settled(finalResultOf(state));
}

function finalResultOf(state: ProofState): ProofResult {
  return { ...resultOf(state), ...(state.options.smt && { smt: smtOf(state) }) };
}

async function runStages(state: ProofState, search: SearchStage, lassos: LassoStage, findings: Stage): Promise<void> {
  const violations = new ViolationStage(state);
  try {
    await withCheapCompiling(async () => {
      // Any stage can break an argument.
      const stages = stagesOf(state, violations, search, lassos).flatMap((stage) => [stage, lassos.unargued, findings]);
      await state.schedule.run(stages, () => isOpen(state));
      // A refused claim keeps no other stage running.
      await state.schedule.run(
        [lassos.unargued, search.stage(LONG), findings],
        () => state.verdicts.of("errors").status !== "fails",
      );
    });
  } finally {
    violations.close();
  }
}
