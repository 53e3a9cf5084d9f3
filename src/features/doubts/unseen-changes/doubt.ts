/* A claim cannot fail by a variable that only changes within steps. Two searches of variants show that it does. */

import { withUnfinished } from "../../../check/outcome/unfinished.js";
import { excerptOf, type Outline } from "../../../core/contracts/outline.js";
import { type Remark, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type {
  Amendment,
  CheckVariant,
  Doubt,
  Question,
  QuestionContext,
} from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { findUndoneChanges, type UndoneChange } from "./undone-changes.js";

const UNCHANGED: Amendment = (result) => result;

/** No spec can give a claim this name. */
const KEPT = "keeps its value";

/** From this many variables on, one search with this budget of states clears most of them. */
const MIN_SCREENED = 3;
const SCREENED_STATES = { generated: 10_000, reference: 200 };

export const unseenChanges: Doubt<Model> = {
  questions: listChangeQuestions,
  sought: "changes that no state shows",
  inProof: { needsCheck: (model, proved) => proved.some(({ name }) => listUndoneChanges(model, [name]).length > 0) },
};

/** Returns the changes that bear on some of the claims. Assertions are checked whatever the claims are. */
function listUndoneChanges(model: Model, names: readonly string[]): UndoneChange[] {
  return findUndoneChanges(model)
    .map((each) => ({ ...each, claims: each.claims.filter((name) => name === "deadlock" || names.includes(name)) }))
    .filter(({ claims }) => claims.length > 0);
}

function listChangeQuestions(first: CheckResult, model: Model, context: QuestionContext): Question[] {
  if (first.faults.length > 0) return [];
  const names = first.claims.flatMap(({ name, status }) => (["fails", "not selected"].includes(status) ? [] : name));
  const changes = listUndoneChanges(model, names);
  const visible = new Set<UndoneChange>();
  const screening: Question = {
    name: "changes",
    leaveOpen: () => UNCHANGED,
    async answer(check) {
      for (const change of await findVisible(changes, first, model, check)) visible.add(change);
      return UNCHANGED;
    },
  };
  const questions = changes.map((change): Question => {
    const search = `the search for a change of \`${change.variable}\``;
    const unfinished: Amendment = (result) => (first.exact ? withUnfinished(result, search, change.claims) : result);
    return {
      name: `changes of ${change.variable}`,
      leaveOpen: (_, isStopped) => (isStopped ? unfinished : UNCHANGED),
      async answer(check) {
        if (visible.has(change)) return UNCHANGED;
        const between = await check(change.betweenSteps(KEPT, model), [KEPT], { continue: false });
        if (between.status === "fails") return UNCHANGED;
        const within = await check(change.withinSteps(), [], { continue: false });
        const pair = change.pairs.find((each) => each.first.start === within.faults[0]?.fault.span.start);
        const remarks = pair === undefined ? [] : [remarkOnChange(change, pair, model, between.exact)];
        const isOpen = [between, within].some(({ cut }) => context.isCutByCaller(cut));
        return (result) => withRemarks(isOpen ? unfinished(result) : result, remarks);
      },
    };
  });
  return first.exact && changes.length >= MIN_SCREENED ? [screening, ...questions] : questions;
}

/** Returns the changes that a whole step shows in one short search. The others may show later. */
async function findVisible(
  changes: readonly UndoneChange[],
  { engine }: CheckResult,
  model: Outline,
  check: CheckVariant,
): Promise<UndoneChange[]> {
  const claimOf = (change: UndoneChange): string => `${changes.indexOf(change)} ${KEPT}`;
  const variant = changes.reduce((base, change) => change.betweenSteps(claimOf(change), base), model);
  const options = { maxStates: SCREENED_STATES[engine.name], workers: 1, log: undefined };
  const { claims } = await check(variant, changes.map(claimOf), options);
  const failed = claims.filter(({ status }) => status === "fails").map(({ name }) => name);
  return changes.filter((change) => failed.includes(claimOf(change)));
}

function remarkOnChange(
  { variable, claims, isChangedElsewhere }: UndoneChange,
  { first, second, isInAction }: UndoneChange["pairs"][number],
  model: Outline,
  isExact: boolean,
): Remark {
  const reader = claims.find((name) => name !== "deadlock");
  const effect = reader === undefined ? "no `assert` of another step sees it" : `${reader} cannot see it`;
  const change = isChangedElsewhere ? "this change" : "a change";
  const message =
    `no ${isExact ? "state" : "visited state"} shows ${change} of \`${variable}\`, so ${effect}: ` +
    `\`${excerptOf(first, model)}\` and \`${excerptOf(second, model)}\` are in one atomic step. ` +
    (isInAction ? "Put them into two actions" : "Put a label between them");
  return remarkOn(isExact ? "change never visible" : "change not visible so far", { claims, span: second, message });
}
