import { listHolding } from "../../../check/outcome/assumed.js";
import { listUnrefuted, withUnfinished } from "../../../check/outcome/unfinished.js";
import { joinList } from "../../../core/base/diagnostic.js";
import { hasRemark, type Remark, remarkOn, withoutRemarks, withRemarks } from "../../../core/contracts/remark.js";
import type { Question, QuestionContext } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { splitVariants } from "./split-variants.js";

const MAX_NAMED_STEPS = 3;

/** After an interrupt the checkpoint stays, so that a resumed check can still find the race. */
export function resumable(question: Question, { signal }: QuestionContext): Question {
  const answer: Question["answer"] = async (check) => {
    const amend = await question.answer(check);
    const isStopped = signal?.aborted && signal.reason !== "memory";
    return (result) => {
      const answered = amend(result);
      const open = isStopped && !hasRemark(answered, "depends on atomicity") ? listUnrefuted(answered) : [];
      return withUnfinished(answered, "the search for races within steps", open);
    };
  };
  return { ...question, answer };
}

/** The search for races never finishes in an endless spec. So an assumption replaces its note. */
export function withAtomicityAssumed(answered: CheckResult, real: Model, first: CheckResult): CheckResult {
  const hasRace = [first, answered].some((each) => hasRemark(each, "depends on atomicity"));
  const result = withoutRemarks(answered, ({ code }) => code === "atomicity undecided");
  return hasRace ? result : withRemarks(result, assumeAtomicity(real, listHolding(answered)));
}

function assumeAtomicity(real: Model, claims: readonly string[]): Remark[] {
  const steps = splitVariants(real, claims)?.steps ?? [];
  if (steps[0] === undefined) return [];
  const names = [...new Set(steps.map(({ name }) => name))];
  const named = names.length > MAX_NAMED_STEPS ? [...names.slice(0, MAX_NAMED_STEPS - 1), "other steps"] : names;
  const subject = `${joinList(named)} ${named.length === 1 ? "is" : "are"}`;
  const message = `assumes that ${subject} atomic: check with \`memory sequential\``;
  return [remarkOn("atomic steps assumed", { claims, span: steps[0].span, message })];
}
