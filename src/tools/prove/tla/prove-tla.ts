import { causeOf } from "../../../core/base/cause.js";
import { present } from "../../../core/base/present.js";
import type { SpecInput } from "../../../tla/core.js";
import type { TlaModel } from "../../../tla/engine/model.js";
import { Deadline, OutOfTime } from "../deadline.js";
import { BRIEF, LONG } from "../finite/budget.js";
import { CompleteSearch, ERRORS } from "../finite/complete-search.js";
import { hasOpenVerdict, settle } from "../finite/settle.js";
import { withFindings } from "../finite/small-search.js";
import { DEFAULT_PROOF_SECONDS, type ProverOptions } from "../options.js";
import { ProofRefused, unlessProofRefused } from "../problem.js";
import { prove } from "../prove.js";
import {
  type ClaimProof,
  type FoundInvariant,
  type ProofProgress,
  type ProofResult,
  type ProofVerdict,
  type SmallSearch,
  worstOf,
} from "../result.js";
import { maySearch } from "../search-stage.js";
import type { Solver } from "../solver/session.js";
import { SECOND, workDone } from "../work.js";
import { searchModule } from "./empty-claims.js";
import { cannotTake, deadlockClaim, noClaim, temporalClaim } from "./errors.js";
import { type Attempt, hasSeveral, proveForEveryChoice } from "./every-choice.js";
import { tlaLemmas, withLemmas } from "./lemmas/lemmas.js";
import type { Choices, TranslateOptions } from "./translate/translation.js";
import { compileInput, refusalOf, refusedVerdict, TranslatedProof } from "./translated-proof.js";
import { unboundedModule } from "./unbounded-module.js";

/** Limits the work on the printed lemmas, which should need no search. */
const LEMMA_SECONDS = 60;

/**
 * Proves claims of a TLA+ model, like `prove`. All that it returns, reports or throws is in the terms of the module.
 *
 * @throws ProofRefused if the model has errors, or if its steps or all selected claims have no translation
 */
export async function proveTla(
  input: SpecInput,
  solver: Solver,
  options: ProverOptions = {},
  spentSeconds = 0,
  workSeconds = Number.POSITIVE_INFINITY,
): Promise<ProofResult> {
  const [start, startWork] = [performance.now(), workDone()];
  const elapsed = (): number => (performance.now() - start) / 1000;
  const workLeft = (): number => workSeconds - (workDone() - startWork) / SECOND;
  const prepare = (choices: Choices, claims?: readonly string[]): Attempt => {
    const task = taskOf(input, options, choices, claims);
    return {
      proof: task.proof,
      run: (onProgress) => proveTask(task, solver, { ...options, onProgress }, spentSeconds + elapsed(), workLeft()),
    };
  };
  return { ...(await proveForEveryChoice(prepare, options.onProgress)), seconds: elapsed() };
}

async function proveTask(
  task: Task,
  solver: Solver,
  options: ProverOptions,
  spentSeconds: number,
  workSeconds: number,
): Promise<ProofResult> {
  const [start, lastWork] = [performance.now(), workDone() + SECOND * workSeconds];
  const elapsed = (): number => (performance.now() - start) / 1000;
  const run = async (task: Task, given: ProverOptions, maxSeconds: number) => {
    const { proof, ids, search } = task;
    const onProgress = ({ activity, isInduction, result }: ProofProgress): void =>
      given.onProgress?.({ activity: proof.text(activity), isInduction, result: resultOf(result, task) });
    const translated = { ...given, claims: ids, every: proof.every, onProgress, isInductionOnly: !search };
    const module = search && { search, nameOf: (id: string) => claimOf(id, proof) };
    const work = Math.min(maxSeconds, (lastWork - workDone()) / SECOND);
    return prove(proof.input, proof.solverFrom(solver), translated, spentSeconds + elapsed(), work, module).catch(
      (error) => {
        throw proof.error(error);
      },
    );
  };
  const withSmallSearch = async (restated: ProofResult, small: SmallSearch | undefined): Promise<ProofResult> => {
    const states = task.search?.verdicts.get(ERRORS)?.states;
    const searched = small ?? (states === undefined ? undefined : { constants: [], states });
    const isKnown = restated.smallSearch !== undefined && refusalsOf(task.selected, task.proof).length === 0;
    if (searched === undefined || isKnown) return restated;
    options.onProgress?.({ activity: "searching for empty claims", result: restated });
    const smallSearch = await searchModule(task.proof, searched, {
      claims: restated.claims.flatMap(({ name, status, refusal }) => (status === "fails" || refusal ? [] : name)),
      every: [options.every ?? []].flat(),
      seconds: (options.seconds ?? DEFAULT_PROOF_SECONDS) - spentSeconds - elapsed(),
    });
    return withFindings(restated, smallSearch);
  };
  const { every, seconds = DEFAULT_PROOF_SECONDS } = options;
  /** The prover knows neither of the claims without a translation, nor of the verdicts that the guard withholds. */
  const searchFurther = async (known: ProofResult): Promise<ProofResult> => {
    const deadline = new Deadline(Number.POSITIVE_INFINITY, start + 1000 * (seconds - spentSeconds), lastWork);
    task.search?.add(task.selected);
    try {
      for (const turn of [BRIEF, LONG]) {
        const result = resultOf(known, task);
        if (!task.search?.isDue(turn) || !hasOpenVerdict(result)) continue;
        // The attempt for every choice has these searches. It may not run for claims without a translation.
        const isPostponed = result.claims.some(hasSeveral) && refusalsOf(task.selected, task.proof).length === 0;
        if (task.proof.choices === "first" || (turn === LONG && isPostponed)) continue;
        options.onProgress?.({ activity: "searching all states", result });
        await task.search.run(turn, deadline);
      }
      if (task.search) deadline.throwIfOutOfTime();
      // The end of `spareSeconds` is no time limit.
      return task.search ? { ...known, cut: undefined } : known;
    } catch (error) {
      if (!(error instanceof OutOfTime)) throw error;
      return { ...known, cut: { kind: "time", seconds } };
    }
  };
  const found = await searchFurther(await run(task, options, workSeconds));
  const result = await withSmallSearch(resultOf(found, task), found.smallSearch);
  const lemmas = result.conjectures;
  if (lemmas === undefined || result.errors.status !== "proved" || result.cut !== undefined) return result;

  options.onProgress?.({ activity: "checking the lemmas as printed", isInduction: true, result });
  const proved = result.claims.flatMap(({ name, status, method }) =>
    status === "proved" && method !== "search" ? name : [],
  );
  const again = { claims: [...proved, lemmas.name], every, seconds, isInductionOnly: true };
  const verdict = await unlessProofRefused(async () => {
    const extended = taskOf(withLemmas(task.proof.model.spec.input, lemmas), again, task.proof.choices);
    extended.proof.comparesParts = false;
    const pasted = resultOf(await run(extended, again, LEMMA_SECONDS), extended);
    return pasted.claims.find(({ name }) => name === lemmas.name);
  });
  return {
    ...result,
    lemmas: verdict?.status === "proved" ? lemmas : undefined,
    conjectures: verdict?.status === "undecided" ? lemmas : undefined,
  };
}

interface Task {
  readonly proof: TranslatedProof;
  /** The names of the claims that get a verdict, and the ids of their parts. */
  readonly selected: readonly string[];
  readonly ids: readonly string[];
  readonly printed: Map<FoundInvariant, FoundInvariant | undefined>;
  readonly search: CompleteSearch | undefined;
}

/** If `only` has names, the other claims get no verdict. They are still translated, as they can narrow the scope. */
function taskOf(input: SpecInput, options: ProverOptions, choices: Choices, only: readonly string[] = []): Task {
  const { claims: named = [], every = [] } = options;
  const model = compileInput({ ...input, claims: [...new Set([...input.claims, ...named])] });
  const all = [...new Set(model.claims.map(({ name }) => name))];
  if (named.includes("deadlock") && !all.includes("deadlock")) throw refusalOf(model, [deadlockClaim()]);
  const isSafety = (name: string) => !model.claims.some((each) => each.name === name && each.kind === "property");
  const refuse = (name: string) => refusalOf(model, [temporalClaim(name, model.spec.names.get(name)?.span)]);
  // Any refusal of the steps would hide this one.
  const property = named.find((name) => !isSafety(name));
  if (property !== undefined) throw refuse(property);
  const wanted = all.filter((name) => isSafety(name) && (named.length === 0 || named.includes(name)));
  const proof = translateWithHints(model, wanted, { every: [...new Set([every].flat())], choices });
  const { claims, refusedClaims } = proof.translation;
  const provable = wanted.filter((name) => !refusedClaims.some((each) => each.name === name && each.isTemporal));
  const other = named.find((name) => !provable.includes(name));
  if (other !== undefined) throw refuse(other);
  const selected = only.length === 0 ? provable : provable.filter((name) => only.includes(name));
  const ids = claims.flatMap(({ name, id }) => (selected.includes(name) ? id : []));
  if (ids.length === 0 && selected.length > 0) throw refusalOf(model, refusalsOf(selected, proof));
  if (ids.length === 0 && ![input, ...input.modules].some(({ text }) => /\bAssert\(|\bassert\b.*;/.test(text)))
    throw refusalOf(model, [noClaim()]);
  // A refused claim can be costly in a single state, so it waits until induction has had its time.
  const translated = ids.map((id) => claimOf(id, proof));
  const search = new CompleteSearch(translated, (names) => unboundedModule(model.spec, names));
  return { proof, selected, ids, printed: new Map(), search: maySearch(options) ? search : undefined };
}

function claimOf(id: string, { translation }: TranslatedProof): string {
  return present(translation.claims.find((each) => each.id === id)).name;
}

/** The other invariants of the model serve as lemmas, unless they prevent a translation. */
function translateWithHints(model: TlaModel, wanted: readonly string[], options: TranslateOptions): TranslatedProof {
  const hints = model.spec.invariants.map(({ name }) => name).filter((name) => !wanted.includes(name));
  try {
    return new TranslatedProof(model, { ...options, claims: [...wanted, ...hints] });
  } catch (error) {
    if (hints.length === 0 || !(error instanceof ProofRefused)) throw error;
    return new TranslatedProof(model, { ...options, claims: wanted });
  }
}

function refusalsOf(names: readonly string[], { translation }: TranslatedProof) {
  return translation.refusedClaims.flatMap(({ name, what, span, help }) =>
    names.includes(name) ? cannotTake(what, span, help) : [],
  );
}

function resultOf(found: ProofResult, task: Task): ProofResult {
  const { proof, search } = task;
  const restated = restate(found, task);
  if (search === undefined) return restated;
  const isAtChoice = ({ refusal }: ProofVerdict): boolean =>
    causeOf(refusal) === "open choice" || causeOf(refusal) === "other choice";
  // The search covers every choice.
  const choosing = [...restated.claims, { ...restated.errors, name: ERRORS }]
    .filter(isAtChoice)
    .map(({ name }) => name);
  // Any other error of the translation may be in an operand that the evaluator skips, but TLC does not.
  const failed = found.claims.flatMap(({ name, status }) => (status === "fails" ? claimOf(name, proof) : []));
  if (found.errors.status === "fails") failed.push(ERRORS);
  const isDisputed = (name: string): boolean =>
    [name, ERRORS].some((each) => failed.includes(each) && !choosing.includes(each));
  const searched = [...search.verdicts].filter(([name, { status }]) => status === "fails" || !isDisputed(name));
  const settled = withFindings(settle(restated, new Map(searched)), search.smallSearch);
  if (!search.isFinished || !search.hasTooManyCases) return settled;
  return { ...settled, claims: settled.claims.map(withTooManyCases), errors: withTooManyCases(settled.errors) };
}

function withTooManyCases<Verdict extends ProofVerdict>(verdict: Verdict): Verdict {
  if (verdict.status !== "undecided" || verdict.reason === undefined) return verdict;
  return { ...verdict, reason: `${verdict.reason}; the search stopped at a \`CHOOSE\` with too many cases` };
}

/** Restates a result. Its lemmas become conjectures, because no proof has read their new text. */
function restate(found: ProofResult, { proof, selected, printed, search }: Task): ProofResult {
  const { model, translation } = proof;
  const confirm = (verdict: ProofVerdict, id?: string): ProofVerdict => {
    const searched = search?.verdicts.get(id === undefined ? ERRORS : claimOf(id, proof));
    if (searched?.status === "fails") return searched;
    const confirmed = proof.verdict(verdict, id, found.every);
    const { method, states } = verdict;
    return confirmed.status === "proved" && method === "search" ? { ...confirmed, method, states } : confirmed;
  };
  const errors = confirm(found.errors);
  const verdictOn = (id: string): ProofVerdict => {
    const verdict = present(found.claims.find(({ name }) => name === id));
    // The prover stops at an error, even at one that only the translation has.
    const isStopped = verdict.status === "undecided" && found.errors.status === "fails" && errors.status !== "fails";
    return isStopped ? errors : confirm(verdict, id);
  };
  const claims = selected.map((name): ClaimProof => {
    const { kind, doc, span } = present(model.claims.findLast((each) => each.name === name));
    const parts = translation.claims.flatMap((each) => (each.name === name ? verdictOn(each.id) : []));
    return { ...worstOf([...refusalsOf([name], proof).map(refusedVerdict), ...parts]), kind, name, doc, span };
  });
  const openLemmas = found.openLemmas?.map((verdict): ClaimProof => {
    const { kind, name, span } = present(translation.claims.find(({ id }) => id === verdict.name));
    return { ...proof.verdict(verdict, verdict.name, found.every), kind, name, doc: undefined, span };
  });
  const lemmas = found.lemmas ?? found.conjectures;
  const used = [...selected, ...[...claims, errors].flatMap(({ uses = [] }) => uses)];
  const [invariants = [], properties = []] = [model.spec.invariants, model.spec.properties].map((all) =>
    all.map(({ name }) => name).filter((name) => !used.includes(name)),
  );
  return {
    spec: model.name,
    file: model.source.name,
    remarks: model.tla?.moduleRemarks,
    language: "tla",
    model: undefined,
    pluscal: model.tla?.pluscal,
    ...proof.scope(found),
    status: worstOf([...claims, errors]).status,
    claims,
    errors,
    ...(openLemmas && { openLemmas }),
    lemmas: undefined,
    conjectures: lemmas && printed.getOrInsertComputed(lemmas, () => tlaLemmas(lemmas, model.spec, translation)),
    notProved: [
      { kind: "deadlock", name: "deadlock" },
      ...invariants.map((name) => ({ kind: "invariant" as const, name })),
      ...properties.map((name) => ({ kind: "property" as const, name })),
    ],
    ignoredConstraints: model.constraints.map(({ name }) => name),
    cut: found.cut,
    seconds: found.seconds,
    stages: found.stages,
    smt: found.smt?.replace(found.spec, model.name),
  };
}
