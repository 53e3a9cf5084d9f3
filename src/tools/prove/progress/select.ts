import type { Model } from "../../../core/language/model.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { blockOf, DEADLOCK, meansDeadlock } from "./rule/rule.js";

export function checkedClaims(model: Model): readonly number[] {
  const { expectations = [], proofs = [] } = model.chosen ?? {};
  const names = [...expectations, ...proofs].flatMap((each) => ("claim" in each ? each.claim : []));
  return selectClaims(model, names.length > 0 ? names : undefined);
}

/**
 * Returns the properties that a proof tries, and then `DEADLOCK` if it tries that. Without names, these are the claims
 * that the model expects to be proved, and those with a block that it checks.
 */
export function arguedClaims(model: Model, names: readonly string[] = []): readonly string[] {
  // The rule knows neither that time goes on, nor that a tick which changes nothing hides no deadlock.
  if (model.proof?.deadlines) return [];
  const deadlock = meansDeadlock(DEADLOCK, model) ? [DEADLOCK] : [];
  const possible = [...model.claims.filter(({ kind }) => kind === "property").map(({ name }) => name), ...deadlock];
  if (names.length > 0) return possible.filter((name) => names.includes(name));
  const checked = [...checkedClaims(model).map((claim) => model.claims[claim]?.name), ...deadlock];
  const expected = model.chosen?.proofs?.map(({ claim }) => claim) ?? [];
  return possible.filter((name) => expected.includes(name) || (checked.includes(name) && blockOf(name, model)));
}
