import type { AddedLabels } from "../../../../core/base/joined-code.js";
import type { Outline } from "../../../../core/contracts/outline.js";
import type { Caveat } from "../../../../core/contracts/remarks/caveat.js";
import type { CheckVariant } from "../../../../core/contracts/remarks/doubt.js";
import type { ClaimResult } from "../../../../core/contracts/result.js";
import type { Model } from "../../../../core/language/model.js";
import { DEADLOCK, failuresBefore, faultsOf, hasPassed, isUnrefuted, undecidedIn } from "../claims.js";
import { labelVariant } from "./joined-steps.js";

/** The outcome of the claims with some labels. */
export interface Trial extends Pick<Caveat, "claims" | "faults" | "undecided"> {
  /** The names of the claims that would fail, or end in an error. */
  readonly broken: readonly string[];
  /** Those that would do so perhaps only because an `at` or the fairness lacks the new label. */
  readonly outdated: readonly string[];
  /** The failures of those that hold only if a process counts as `at` its next label before it has run the code. */
  readonly suspected: readonly ClaimResult[];
}

export const NEEDS_CHANGES = "the spec needs further changes with that label";

export function openTrial(claims: readonly string[], reason: string): Trial {
  const undecided = claims.length === 0 ? undefined : { claims, reason };
  return { claims: [], faults: [], broken: [], outdated: [], suspected: [], undecided };
}

export async function tryLabels(
  question: { readonly model: Model; readonly claims: readonly string[] },
  added: AddedLabels,
  check: CheckVariant,
): Promise<Trial> {
  const variant = labelVariant(question.model, added, question.claims.includes(DEADLOCK));
  if (variant === undefined) return openTrial(question.claims, NEEDS_CHANGES);
  const missing = question.claims.filter(
    (name) => name !== DEADLOCK && !variant.model.claims.some((each) => each.name === name),
  );
  const asked = question.claims.filter((name) => !missing.includes(name));
  if (asked.length === 0) return openTrial(missing, NEEDS_CHANGES);
  const search = (model: Outline, names: readonly string[]) => check(model, names, { continue: names.length > 1 });
  const found = await search(variant.model, asked);
  const lost = found.claims.filter((claim) => asked.includes(claim.name) && !hasPassed(claim, found));
  const failed = lost.filter((claim) => claim.status === "fails" || faultsOf(claim, found).length > 0);
  let broken = failed.filter((claim) => !variant.mayBeUnfair(claim));
  const unconfirmed: ClaimResult[] = [];
  let suspected: readonly ClaimResult[] = [];
  let unfinished = found;
  for (const model of variant.widened) {
    if (broken.length === 0) break;
    const again = await search(model, namesOf(broken));
    const holding = namesOf(again.claims.filter((claim) => hasPassed(claim, again)));
    const isCut = again.cut !== undefined || again.status === "incomplete";
    const standing = namesOf(again.claims.filter((claim) => isCut && isUnrefuted(claim, again)));
    const unknown = broken.filter(({ name }) => standing.includes(name) && !holding.includes(name));
    if (unknown.length > 0) unfinished = again;
    if (model === variant.ahead) suspected = broken.filter(({ name }) => holding.includes(name));
    unconfirmed.push(...unknown);
    broken = broken.filter((claim) => !holding.includes(claim.name) && !unknown.includes(claim));
  }
  const open = [
    ...lost.filter((claim) => !failed.includes(claim)),
    ...unconfirmed,
    ...missing.map((name) => ({ name })),
  ];
  const failuresOf = (claims: readonly ClaimResult[]) =>
    failuresBefore(added.edits, {
      claims: claims.filter(({ status }) => status === "fails"),
      faults: claims.flatMap((claim) => faultsOf(claim, found)),
    });
  return {
    ...failuresOf(broken),
    suspected: failuresOf(suspected).claims,
    broken: namesOf(broken),
    outdated: namesOf(failed.filter((claim) => !broken.includes(claim))),
    undecided: undecidedIn(unfinished, open, missing.length > 0 ? NEEDS_CHANGES : "that search ended in an error"),
  };
}

function namesOf(claims: readonly ClaimResult[]): string[] {
  return claims.map(({ name }) => name);
}
