import type { ArmSet } from "../../core/contracts/arms.js";
import { type AssumedFairness, remarksOnAssumed } from "../../core/contracts/assumed.js";
import type { Engine } from "../../core/contracts/engine.js";
import { hasAbstractFairness, type Outline } from "../../core/contracts/outline.js";
import { withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { demandsProgress } from "../liveness/vacuity.js";

/** Adds the fairness and the mailboxes that a result assumes. `arms`: those of its search. */
export function withAssumed<S>(result: CheckResult, engine: Engine<S>, arms: ArmSet): CheckResult {
  const declared = result.claims.slice(1);
  const written = declared.filter((_, claim) => !engine.model.claims[claim]?.isProviso);
  const needsAllStates = result.status === "holds" || written.some(isAboutAllStates);
  const isRecorded = result.exact && !written.some((claim) => isGranted(claim) && claim.induction !== undefined);
  const mailboxes = needsAllStates ? (engine.fullMailboxes?.(isRecorded ? arms : []) ?? []) : [];
  const hasLiveness = declared.some((each, claim) => isGranted(each) && mayNeedFairness(claim, engine));
  const fairness = hasLiveness ? listFairness(engine) : [];
  const fairLoss = hasLiveness ? engine.temporal().fairness.loss?.channels : undefined;
  return withRemarks(result, remarksOnAssumed({ fairness, fairLoss, mailboxes }));
}

/** Names the verdicts that further behaviours could change. Beside a failure, only the decided ones count. */
export function listStanding({ status, claims }: CheckResult, model: Outline): string[] {
  const written = claims.slice(1).filter((_, claim) => !model.claims[claim]?.isProviso);
  if (status === "fails") return written.filter(isAboutAllStates).map(({ name }) => name);
  const open = written.filter((claim) => isAboutAllStates(claim) || claim.status === "undecided");
  // `deadlock` also stands for assertions.
  return ["deadlock", ...open.map(({ name }) => name)];
}

/** Names the claims that hold in all states. */
export function listHolding({ claims }: CheckResult): string[] {
  return claims.filter((each) => isGranted(each) && each.kind !== "reachable").map(({ name }) => name);
}

/** True for a verdict that has no trace as its evidence. */
function isAboutAllStates(claim: ClaimResult): boolean {
  return claim.kind === "reachable" ? claim.status === "fails" : isGranted(claim);
}

function mayNeedFairness<S>(claim: number, engine: Engine<S>): boolean {
  const { model } = engine;
  const kind = model.claims[claim]?.kind;
  if (kind === "refines") return hasAbstractFairness(claim, model);
  if (kind !== "property") return false;
  const { assumptions, conjuncts, formulas } = engine.temporal().property(claim);
  // Formulas need not be machine closed, so they can also rule out a violation of safety.
  return assumptions !== undefined || conjuncts.some(({ formula }) => demandsProgress(formula, formulas));
}

/** Adds the fairness of the spec to the loop of a counterexample. */
export function withFairness<S>(claim: ClaimResult, engine: Engine<S>): ClaimResult {
  const [{ trace }, assumed] = [claim, listFairness(engine)];
  return trace?.loop && assumed.length > 0
    ? { ...claim, trace: { ...trace, loop: { ...trace.loop, assumed } } }
    : claim;
}

function listFairness<S>(engine: Engine<S>): AssumedFairness[] {
  const all = engine.temporal().declaredFairness();
  return [...new Map(all.map((each) => [`${each.strength} ${each.name}`, each])).values()];
}
