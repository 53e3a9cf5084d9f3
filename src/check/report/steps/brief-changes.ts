import { formatSelector } from "../../../core/report/differences.js";
import { joinWords } from "../../../core/report/phrases.js";
import { groupBy, hasForm, isEqual } from "../../../core/report/plain-data.js";
import { formatKey } from "../../../core/report/values.js";
import type { StepAccount, StepChange } from "./step-account.js";

/* Shortens the changes that stand beside a sentence, or in a long trace. */

/** Fewer equal writes keep their places. */
const MIN_FOLDED = 3;

/** Omits the writes that change nothing, and folds equal ones. A copy stays, because it may be a lost update. */
export function withBriefChanges(account: StepAccount): StepAccount {
  if (account.sentence === undefined) return account;
  const news = account.changes.filter(({ isIdle, source }) => !isIdle || source !== undefined);
  const equal = groupBy(news, (change) => JSON.stringify([shapeOf(change), change.before, change.after]));
  const changes = [...equal.values()].flatMap((own) => {
    const isAlone = news.every((other) => own.includes(other) || shapeOf(other) !== shapeOf(own[0]));
    return own.length < MIN_FOLDED ? own : fold(own, isAlone);
  });
  return { ...account, changes };
}

/** Leaves the messages and the differences of the two states. A step that ends in an error has only its effects. */
export function withChangesOnly(account: StepAccount): StepAccount {
  if (account.isFailing) return account;
  const changes = account.changes.filter(({ isIdle }) => !isIdle);
  return { ...account, step: { ...account.step, effects: undefined }, changes, effects: [], races: [] };
}

/** Is equal for the same field of all elements of a variable. */
function shapeOf({ slot, keys, isLocal }: StepChange): string {
  return JSON.stringify([slot, isLocal, keys.map((key) => (hasForm(key, "string") ? key : null))]);
}

/** `heard[…][2]`, or `heard[1, 3 and 4][2]` unless these are the only elements that the step writes. */
function fold(equal: readonly [StepChange, ...StepChange[]], isAlone: boolean): readonly StepChange[] {
  const [first] = equal;
  const varying = [...first.keys.keys()].filter((at) => equal.some(({ keys }) => !isEqual(keys[at], first.keys[at])));
  const [start = 0] = varying;
  const end = first.keys.slice(start).map(formatSelector).join("");
  // The key of a process stands in its name: `P(1).x`.
  if (!first.place.endsWith(end) || !first.path.endsWith(end)) return equal;
  if (!isAlone && varying.length > 1) return equal;
  const listed = isAlone ? "…" : joinWords(equal.map(({ keys }) => formatKey(keys[start] ?? null)));
  const selectors = first.keys.map((key, at) => (varying.includes(at) ? `[${listed}]` : formatSelector(key)));
  const rename = (name: string): string => name.slice(0, -end.length) + selectors.slice(start).join("");
  return [{ ...first, place: rename(first.place), path: rename(first.path) }];
}
