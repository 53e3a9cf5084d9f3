import type { LateWait } from "../../../core/base/late-wait.js";
import { present } from "../../../core/base/present.js";
import { hasRemark, type Remark, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type { Amendment, CheckVariant, Doubt, Question } from "../../../core/contracts/remarks/doubt.js";
import type { Wait } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { isFromLasso } from "../../../core/verdict/trace.js";
import { listAskedClaims, withoutOpenRemarks } from "../../shared/doubts/claims.js";
import { withoutNeedlessLabels } from "../../shared/doubts/needed-labels.js";
import { NEEDS_CHANGES, type Trial, tryLabels } from "../../shared/doubts/steps/label-trial.js";
import { lateWaitsOf, repairWaits, type WaitRepair } from "./wait-repairs.js";

/*
 * A step that cannot pass its wait has no effect, whereas a program has done all that precedes the wait. So the claims
 * are checked again, with a label between each write and the wait after it.
 */

interface Attempt extends Trial {
  readonly waits: readonly LateWait[];
  readonly repair: WaitRepair;
}

const PREMISE = "with a label before the wait";
const ALTERNATIVE = "Only if the real system tests and writes atomically, move the wait before the write instead.";

export const lateWaits: Doubt<Model> = {
  questions: (first, model) => listWaitQuestions(model, listAskedClaims(first), first.exact),
  sought: "waits that hide a write",
  adviseOnWaits,
  inProof: {
    needsCheck: (model) => lateWaitsOf(model).length > 0,
    afterCheck(found, model, unrefuted) {
      const result = hasRemark(found, "wait after write undecided") ? withoutOpenRemarks(found) : found;
      if (result.exact || hasRemark(result, "wait after write")) return result;
      return withRemarks(result, remarksOnUndecidedWaits(lateWaitsOf(model), unrefuted, "that search was cut off"));
    },
  },
};

/** @param isExact false if the search of the model was cut off. Its result then gains only failures */
function listWaitQuestions(model: Model, holding: readonly string[], isExact: boolean): Question[] {
  const waits = lateWaitsOf(model);
  // More states cannot break a `reachable`.
  const claims = holding.filter(
    (name) => !model.claims.some((each) => each.name === name && each.kind === "reachable"),
  );
  if (waits.length === 0 || claims.length === 0) return [];
  const add = (remarks: readonly Remark[]): Amendment => {
    const kept = remarks.filter(({ level }) => isExact || level === "doubt");
    return (result) => withRemarks(result, kept);
  };
  return [
    {
      name: "waits",
      doubt: { search: `the search ${PREMISE}`, claims },
      leaveOpen: (reason) => add(remarksOnUndecidedWaits(waits, claims, reason)),
      answer: async (check) => add(await examineWaits(model, claims, check)),
    },
  ];
}

function remarksOnUndecidedWaits(waits: readonly LateWait[], claims: readonly string[], reason: string): Remark[] {
  const [first] = waits;
  if (first === undefined || claims.length === 0) return [];
  const message = `${first.cause}. It is not known whether a label between them would change the verdict: ${reason}`;
  return [remarkOn("wait after write undecided", { claims, span: first.span, message })];
}

async function examineWaits(model: Model, claims: readonly string[], check: CheckVariant): Promise<Remark[]> {
  const repairOf = (waits: readonly LateWait[]) => repairWaits(model, waits);
  const attempt = async (waits: readonly LateWait[], names: readonly string[], search = check) => {
    const repair = waits.length === 0 ? undefined : repairOf(waits);
    return repair && { ...withStarvation(await tryLabels({ model, claims: names }, repair, search)), waits, repair };
  };
  const all = lateWaitsOf(model);
  const isRepairable = (wait: LateWait): boolean => repairOf([wait]) !== undefined;
  const first = (await attempt(all, claims)) ?? (await attempt(all.filter(isRepairable), claims));
  const untried = all.filter((wait) => !first?.waits.includes(wait));
  const open = remarksOnUndecidedWaits(untried, claims, NEEDS_CHANGES);
  if (first === undefined) return open;
  const { broken, undecided } = first;
  if (broken.length === 0) {
    const reason = undecided?.reason ?? "that search was cut off";
    return [...open, ...remarksOnUndecidedWaits(first.waits, undecided?.claims ?? [], reason), ...notesOn(first)];
  }
  // The first label that is needed is the cause. Without the others, the spec could deadlock at their waits.
  const [cause] = await withoutNeedlessLabels(first.waits, 1, check, async (waits, checkFewer) => {
    const found = await attempt(waits, broken, checkFewer);
    return found?.broken.length === broken.length;
  });
  return [doubtOn(first, present(cause)), ...open];
}

/** A process that waits for ever never reaches its next label, so no wider `at` excuses a loop. */
function withStarvation(trial: Trial): Trial {
  const starved = trial.suspected.filter(({ trace }) => isFromLasso(trace));
  const broken = [...trial.broken, ...starved.map(({ name }) => name)];
  return { ...trial, claims: [...trial.claims, ...starved], broken };
}

function doubtOn({ claims, faults, broken, repair }: Attempt, { span, cause }: LateWait): Remark {
  const harms = new Set([
    ...claims.map(({ kind, name }) => (kind === "deadlock" ? "a deadlock" : `a violation of ${name}`)),
    ...faults.map(({ fault }) => (fault.kind === "assert" ? "a failed assertion" : "an error")),
  ]);
  return remarkOn("wait after write", {
    claims: broken,
    span,
    message: `${cause}. A label between them shows ${[...harms].join(" and ")}`,
    evidence: { claims, faults, premise: PREMISE, isRepaired: true },
    repair: { advice: `${repair.advice} ${ALTERNATIVE}`, edits: repair.edits },
  });
}

function notesOn({ outdated, waits }: Attempt): Remark[] {
  if (outdated.length === 0) return [];
  const { span, cause } = present(waits[0]);
  const subject = outdated.map((name) => (name === "deadlock" ? "the check" : name)).join(" and ");
  const excuse = "perhaps only because an `at` or the fairness lacks that label";
  const message = `${cause}. With a label before each such wait, ${subject} would fail, ${excuse}`;
  return [remarkOn("wait after write may matter", { claims: outdated, span, message })];
}

/** Proposes the labels of all late waits, because the next check would stop at the others. */
function adviseOnWaits(model: Model, waits: readonly Wait[]): Remark[] {
  const blocked = lateWaitsOf(model, waits);
  const [first] = blocked;
  if (first === undefined) return [];
  const rewrite = { advice: "Rewrite the step so that a label can stand between them.", edits: [] };
  const repair = repairWaits(model, lateWaitsOf(model)) ?? repairWaits(model, blocked) ?? rewrite;
  return [remarkOn("wait after write", { claims: [], span: first.span, message: first.cause, repair })];
}
