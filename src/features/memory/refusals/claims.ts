/* Refuses the claims and the fairness that are about whole steps. */

import type { Diagnostic } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import { ownLevelOf } from "../../../core/model/analysis/levels.js";
import { type LabelPlace, labelAt, type MemorySettings } from "../../../core/model/analysis/settings.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import type { Claim, Expr, Model, Statement } from "../../../core/model/ir.js";
import { allParts, statementsIn } from "../../../core/model/visit.js";
import { fairnessOfSplitStep, linearizableWhenSafe, primeWithProcessState, usesSteps } from "./errors.js";
import { stepNameOf } from "./steps.js";

function findPart(expr: Expr | undefined, model: Model, isSought: (part: Expr) => boolean): Expr | undefined {
  return expr && allParts(expr, model.definitions).find(isSought);
}

function refusalOfSteps(expr: Expr | undefined, user: string, model: Model): Diagnostic | undefined {
  const use = findPart(expr, model, ({ kind }) => kind === "enabled" || kind === "taken");
  return use && usesSteps(use.span, user, use.kind);
}

export function refusalOfClaim(claim: Claim, { level }: MemorySettings, model: Model): Diagnostic | undefined {
  const { name, predicate, refinement, span } = claim;
  if (claim.linearizable && level === "safe") return linearizableWhenSafe(span, name);
  const exprs = refinement?.parts.map(({ value }) => value) ?? [predicate];
  const [ofSteps] = exprs.flatMap((expr) => refusalOfSteps(expr, name, model) ?? []);
  if (ofSteps || level === "sequential" || !findPart(predicate, model, ({ kind }) => kind === "prime")) return ofSteps;
  const isOfProcess = (part: Expr): boolean =>
    part.kind === "at" || (part.kind === "variable" && "process" in present(model.variables[part.slot]).role);
  const use = findPart(predicate, model, isOfProcess);
  return use && primeWithProcessState(use.span, name, level);
}

/** Covers the claims that the model checks by default. `ClaimOutline.refusal` guards the others. */
export function findRefusedPredicates(model: Model, settings: MemorySettings): readonly Diagnostic[] {
  const expected = [...(model.chosen?.expectations ?? []), ...(model.chosen?.proofs ?? [])];
  const isChecked = ({ name }: Claim): boolean =>
    expected.length === 0 || expected.some((each) => "claim" in each && each.claim === name);
  const inFairness = model.fairness.map(({ writtenCondition }) =>
    findPart(writtenCondition, model, ({ kind }) => kind === "enabled"),
  );
  return [
    ...model.claims.filter(isChecked).map((claim) => refusalOfClaim(claim, settings, model)),
    ...model.constraints.map(({ name, predicate }) => refusalOfSteps(predicate, name, model)),
    ...inFairness.map((use) => refusalOfSteps(use, "fairness", model)),
    refusalOfSteps(model.done, "`done when`", model),
  ].flatMap((each) => each ?? []);
}

/** @param isSplit false for a whole step whose write reaches memory in a later step */
export function findRefusedFairness(step: LabelPlace, isSplit: boolean, model: Model): readonly Diagnostic[] {
  const has = (isSought: (statement: Statement) => boolean): boolean =>
    statementsIn(withoutCrash(labelAt(step, model).body)).some(isSought);
  const hasBranch = (path: string): boolean =>
    has((each) => each.kind === "either" && (each.names ?? []).some((branch) => branch?.path === path));
  const hasWait = isSplit && has(({ kind }) => kind === "when");
  const name = stepNameOf(step, model);

  const process = present(model.processes[step.process]);
  if (process.fairness === "strong" && hasWait) return [fairnessOfSplitStep(process.span, "strong", name, step.span)];
  return model.fairness.flatMap(({ strength, group, writtenCondition, span }) => {
    const parts = group
      .filter(({ kind, index }) => kind === "process" && index === step.process)
      .map(({ part }) => part);
    const isOfBranch = parts.some((part) => part?.branches.some(hasBranch));
    if (isOfBranch && isSplit) return fairnessOfSplitStep(span, "branch", name, step.span);
    if (!isOfBranch && !parts.some((part) => part?.labels.includes(step.label) ?? true)) return [];
    if (findPart(writtenCondition, model, (part) => ownLevelOf(part) === "step"))
      return fairnessOfSplitStep(span, "outcome", name, step.span);
    return strength === "strong" && hasWait ? fairnessOfSplitStep(span, "strong", name, step.span) : [];
  });
}
