import { editsOf, type JoinedCode, placeOf } from "../../../core/base/joined-code.js";
import { present } from "../../../core/base/present.js";
import { noteOn } from "../../../core/contracts/note.js";
import { hasRemark, type Remark, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import { remarksOnCaveat } from "../../../core/contracts/remarks/caveat.js";
import type { Amendment, CheckVariant, Doubt, Question } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { DEADLOCK, listAskedClaims, withoutOpenRemarks } from "../../shared/doubts/claims.js";
import { type FailsWith, withoutNeedlessLabels } from "../../shared/doubts/needed-labels.js";
import { openTrial, type Trial, tryLabels } from "../../shared/doubts/steps/label-trial.js";

/*
 * A claim can hold only because the code after a call, or before a procedure's first label, has no step of its own. So
 * the claims that read what this code assigns are checked again, with labels before it.
 */

interface CallQuestion {
  readonly model: Model;
  /** The names of claims that hold in the model itself. */
  readonly claims: readonly string[];
  readonly joined: readonly JoinedCode[];
}

/** What a result gains. It is empty if the claims also hold with the labels. */
type CallAnswer = readonly Remark[];

export const calls: Doubt<Model> = {
  questions: listCallQuestions,
  sought: "races at calls",
  inProof: {
    needsCheck: (model, proved) => callQuestionOf(model, [...proved.map(({ name }) => name), DEADLOCK]) !== undefined,
    afterCheck(result, model, unrefuted) {
      if (hasRemark(result, "hidden race undecided")) return withoutOpenRemarks(result);
      if (hasRemark(result, "hidden race")) return result;
      const question = result.exact ? undefined : callQuestionOf(model, unrefuted);
      return question ? withRemarks(result, unanswered(question, "that search was cut off")) : result;
    },
  },
};

function listCallQuestions(first: CheckResult, model: Model): Question[] {
  const question = callQuestionOf(model, listAskedClaims(first));
  if (question === undefined) return [];
  const add =
    (answer: CallAnswer): Amendment =>
    (result) =>
      withRemarks(result, first.exact ? answer : answer.filter(({ code }) => code !== "hidden race undecided"));
  return [
    {
      name: "labels",
      doubt: {
        search: "the search for races at calls",
        claims: question.claims,
        details: { caveat: "hidden race" },
      },
      leaveOpen: (reason) => add(unanswered(question, reason)),
      answer: async (check) => add(await findCallCaveat(question, check)),
    },
  ];
}

/** Returns undefined if none of the claims reads what such code assigns. */
function callQuestionOf(model: Model, holding: readonly string[]): CallQuestion | undefined {
  const all = model.tree.joined ?? [];
  const claims = holding.filter((name) => all.some(({ readers }) => readers.includes(name)));
  const joined = all.filter(({ readers }) => readers.some((name) => claims.includes(name)));
  return claims.length === 0 ? undefined : { model, claims, joined };
}

function unanswered(question: CallQuestion, reason: string): CallAnswer {
  return answerOf(question, openTrial(question.claims, reason));
}

/** The repair leaves out the labels that its failures do not need. */
async function findCallCaveat(question: CallQuestion, check: CheckVariant): Promise<CallAnswer> {
  const { model, joined } = question;
  const first = await tryLabels(question, { labels: joined, edits: editsOf(joined) }, check);
  const { broken } = first;
  let trial = first;
  const failsWith: FailsWith<JoinedCode> = async (labels, checkFewer) => {
    const found = await tryLabels({ model, claims: broken }, { labels, edits: editsOf(labels) }, checkFewer);
    if (found.broken.length < broken.length) return false;
    trial = { ...first, claims: found.claims, faults: found.faults };
    return true;
  };
  const needed = broken.length === 0 ? joined : await withoutNeedlessLabels(joined, Infinity, check, failsWith);
  const untraced = first.outdated.filter((name) => !first.suspected.some((claim) => claim.name === name));
  const notes = untraced.map((name) => noteOnOutdated(name, question));
  const suspected = first.suspected.map((claim) => remarkOnSuspected(claim, question));
  return [...answerOf({ ...question, joined: needed }, trial), ...notes, ...suspected];
}

function answerOf({ model, joined }: CallQuestion, { claims, faults, broken, undecided }: Trial): CallAnswer {
  if (broken.length === 0 && undecided === undefined) return [];
  const changes = joined.map((each) => `${placeOf(each.place, model.source)}: ${each.advice}.`);
  const repair = { advice: `To check that, change the spec ${changes.join(" Also ")}`, edits: editsOf(joined) };
  const named = broken.filter((name) => name !== DEADLOCK).join(" and ");
  const harm = `which hides ${named === "" ? "a failure" : `a violation of ${named}`}`;
  const assignments = joined.map(({ variable, span }) => {
    const message = `this assignment to \`${variable}\` has no step of its own, ${harm}`;
    return { span, message };
  });
  const race = broken.length === 0 ? undefined : { claims: broken, assignments };
  return remarksOnCaveat({ code: "hidden race", claims, faults, undecided, repair, race });
}

function noteOnOutdated(name: string, { model, joined }: CallQuestion): Remark {
  const places = joined
    .filter(({ readers }) => readers.includes(name))
    .map((each) => placeOf(each.place, model.source));
  const subject = name === DEADLOCK ? "the check" : name;
  const excuse = "perhaps only because an `at` or the fairness does not provide for that step";
  const message = `${subject} would fail with a label ${places.join(" and ")}, ${excuse}`;
  const { span } = model.claims.find((each) => each.name === name) ?? present(joined[0]);
  return noteOn("possible hidden race", { name, message, span });
}

function remarkOnSuspected(claim: ClaimResult, question: CallQuestion): Remark {
  const { span, message } = noteOnOutdated(claim.name, question);
  const evidence = { claims: [claim], faults: [], premise: "with one more label at a call" };
  return remarkOn("possible hidden race", { claims: [claim.name], span, message, evidence });
}
