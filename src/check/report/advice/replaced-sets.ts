import type { Wait } from "../../../core/contracts/result.js";
import { quote } from "../explain-violation.js";
import type { Suggestion } from "./suggestion.js";

/** Names a replaced `Nat`, `Int` or `Seq` that may block a step, before the advice on other causes. */
export function withReplacedSet(waits: readonly Wait[], others: readonly Suggestion[]): readonly Suggestion[] {
  const wait = waits.find(({ replaced }) => replaced);
  if (wait?.replaced === undefined) return others;
  const set = quote(wait.replaced);
  const text =
    `The configuration replaces ${set}, on which ${quote(wait.text)} depends. This replacement may be the cause. ` +
    `Check whether the real ${set} would enable that step.`;
  return [{ text: others.length === 0 ? text : `${text} If that does not explain the failure:` }, ...others];
}
