import { compareExpectations } from "../../check/expectations.js";
import { isOverlapping, Source } from "../../core/base/source.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Compilation } from "../../core/language/compilation.js";
import type { Declaration } from "../../core/language/syntax/ast.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import { createTreeCompiler } from "../../features/assembly/steps/compile.js";
import { constantsOf } from "../lab/cases.js";
import { compareRuns } from "../lab/exact.js";
import { gradeAnswer } from "../lab/grade.js";
import { insertAnswer } from "../lab/insert-answer.js";
import type { Case, Lab } from "../lab/lab.js";
import { takeAnswer } from "../lab/take-answer.js";
import { type Baseline, checkMutant } from "./check-mutant.js";
import { applyMutant, type Mutant } from "./mutant.js";
import type { Outcome, Unnoticed } from "./outcome.js";
import { checkOriginals, type Limits, type Subject, skipped } from "./subject.js";
import { systemOf, withUsed } from "./targets.js";

/** Returns the marked declarations of a lab, and the hidden helpers that they use. */
export function solutionOf({ exercises, resolved, hidden }: Lab): readonly Declaration[] {
  const marked = exercises.map(({ declaration }) => declaration);
  return withUsed(marked, resolved, (declaration) => hidden.includes(declaration));
}

/** Returns the subject that takes each mutant of the solution as an answer, in all models. */
export function labSubject(lab: Lab): Subject {
  return {
    async checkOriginal(limits) {
      const compile = createTreeCompiler(lab.spec, lab.source, lab.read);
      const models = declarationsOf(lab.spec.declarations, "model").map(({ name }) => compile({ model: name.text }));
      const original = await checkOriginals(models, limits);
      if (original.status !== "checked") return original;
      const { status, cause } = await gradeAnswer(lab, lab.source, { ...limits, hint: false, remarks: false });
      if (status === "right" || status === "unproved") return original;
      return { status: status === "limit" ? status : "wrong", reason: cause };
    },
    checkMutant: (mutant, baselines, limits) => checkAnswer(lab, mutant, baselines, limits),
  };
}

/** A model that does not notice the mutant. */
interface Passed {
  readonly name: string;
  readonly values?: Case;
  readonly answer: Compilation;
  readonly result: CheckResult;
  readonly outcome: Unnoticed;
}

async function checkAnswer(
  given: Lab,
  mutant: Mutant,
  baselines: readonly Baseline[],
  limits: Limits,
): Promise<Outcome> {
  const file = new Source(given.source.name, applyMutant(given.source.text, mutant));
  const taken = takeAnswer(given, file);
  if ("diagnostics" in taken) return skipped(taken);
  const { lab, compile } = insertAnswer(given, taken);
  const passed: Passed[] = [];
  let undecided: Outcome | undefined;
  for (const baseline of baselines) {
    const name = baseline.model ?? "";
    const answer = compile(name);
    if (answer.model === undefined) return skipped(answer);
    const { outcome, result } = await checkMutant(answer.model, baseline, limits);
    if (outcome.status === "noticed") return outcome;
    if (outcome.status === "unnoticed") passed.push({ name, answer, result, outcome });
    else undecided ??= outcome;
  }
  let outcome = undecided ?? (await compareWithSolution(lab, passed, limits));
  if (outcome.status !== "unnoticed") return outcome;
  const isRejectedByCount = passed.some(
    ({ answer: { model }, result }) =>
      model?.chosen && compareExpectations(result, model.chosen).some((e) => !e.passed),
  );
  if (!isRejectedByCount) {
    const { status, model, cause } = await gradeAnswer(given, file, { ...limits, hint: false, remarks: false });
    if (status === "limit" || status === "unproved") return { status: "undecided", reason: cause };
    if (status !== "right") return { status: "noticed", by: { kind: "grade", model, message: cause } };
    const cases = passed.flatMap((each, at) =>
      (lab.cases[at] ?? []).filter((values) => values.length > 0).map((values) => ({ ...each, values })),
    );
    if (outcome.effect === "same runs" && cases.length > 0) {
      const compiled = cases.map((each) => ({ ...each, answer: compile(each.name, each.values) }));
      outcome = await compareWithSolution(lab, compiled, limits);
      if (outcome.status !== "unnoticed") return outcome;
    }
  }
  const isSame = outcome.effect === "same runs" || outcome.effect === "same counts";
  const other = mutant.isOfFairness ? "other fairness" : isOfClaim(given, mutant) ? "other claim" : undefined;
  // The grade has accepted the answer with its findings, so an empty claim excuses nothing.
  return { ...outcome, effect: (isSame && other) || outcome.effect, isRejectedByCount, emptied: undefined };
}

/** Compares the runs, first in the models in which a difference makes the answer wrong. */
async function compareWithSolution(lab: Lab, passed: readonly Passed[], options: Limits): Promise<Outcome> {
  const compile = createTreeCompiler(lab.spec, lab.source, lab.read);
  const ordered = passed.toSorted((a, b) => Number(lab.exact.has(b.name)) - Number(lab.exact.has(a.name)));
  let isCompared = true;
  for (const { name, values = [], answer, result, outcome } of ordered) {
    const solution = compile({ model: name, constants: constantsOf(values) });
    const runs = await compareRuns({ lab, answer, solution, result, options });
    if (runs.status === "differs" && lab.exact.has(name))
      return { status: "noticed", by: { kind: "exact", model: name, message: runs.cause } };
    if (runs.status === "differs")
      return { ...outcome, effect: runs.hint.kind === "allows" ? "allows other runs" : "forbids runs" };
    if (runs.status === "limit" && lab.exact.has(name))
      return { status: "undecided", reason: "the comparison of the runs reached a limit" };
    isCompared &&= runs.status === "same";
  }
  const shown = passed.find(({ outcome }) => outcome.effect !== "same counts") ?? passed[0];
  if (shown === undefined) throw new Error("internal error: a lab has no model");
  return isCompared ? { ...shown.outcome, effect: "same runs" } : shown.outcome;
}

/** True if a mutant changes a claim, or a definition that no step uses. */
function isOfClaim({ resolved, spec }: Lab, { focus }: Mutant): boolean {
  const changed = spec.declarations.find(({ span }) => isOverlapping(span, focus));
  return changed !== undefined && changed.kind !== "const" && !systemOf(resolved).includes(changed);
}
