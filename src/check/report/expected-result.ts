import type { ChosenModel, Expectation } from "../../core/base/claims.js";
import type { Source } from "../../core/base/source.js";
import type { Outline } from "../../core/contracts/outline.js";
import { listRemarks, subjectOf } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { compareExpectations } from "../expectations.js";
import { adviseOnModel } from "./advice/after-check.js";
import { listFailures } from "./verdict/headline.js";

/* Compares the result of one check with what its model expects. Unlike a test, the check may have stopped early. */

/** The differences between a result and its model, one sentence each. */
export interface Surprises {
  /** Failures that the model expects, and that do not come. */
  readonly missing: readonly string[];
  /** Failures that the model does not expect. */
  readonly unexpected: readonly string[];
  /** Other numbers of states or steps, and claims that hold only within a constraint. */
  readonly others: readonly string[];
}

/** Returns undefined if the check has no model, or one without expectations. Undecided claims are no surprise. */
export function findSurprises(result: CheckResult, { chosen }: Pick<Outline, "chosen">): Surprises | undefined {
  if (chosen === undefined || chosen.expectations.length === 0) return undefined;
  const expects = `Model ${sanitize(chosen.name)} expects`;
  const failing = chosen.expectations.filter(({ kind }) => kind === "fails" || kind === "deadlock");
  const missing = failing.flatMap((expected) => {
    const claim = claimOf(expected, result);
    if (claim?.status !== "holds" && claim?.status !== "holds within") return [];
    const within = claim.status === "holds" ? "" : ` within ${joinWords(claim.within.map(sanitize))}`;
    return claim.kind === "deadlock"
      ? [`${expects} a deadlock, but there is none${within}.`]
      : [`${expects} ${sanitize(claim.name)} to fail, but it holds${within}.`];
  });
  const claims = result.claims.filter((claim) => !failing.some((expected) => claimOf(expected, result) === claim));
  const failures = listFailures({ claims, faults: result.faults });
  const expectations = chosen.expectations.filter((expected) => isComparable(expected, result));
  return {
    missing,
    unexpected: failures.length === 0 ? [] : [`${expects} no such failure: ${joinWords(failures)}.`],
    others: compareExpectations(result, { ...chosen, expectations })
      .filter(({ span, passed }) => span !== undefined && !passed)
      .map(({ text, message }) => sanitize(`${expects} \`${text}\`, but ${message}.`)),
  };
}

export function failsAsExpected(result: CheckResult, chosen: ChosenModel | undefined): boolean {
  const surprises = result.status === "fails" ? findSurprises(result, { chosen }) : undefined;
  return surprises !== undefined && Object.values(surprises).flat().length === 0;
}

/** True if the caller has set constants. The value of each is a text without a path. */
export function hasOtherConstants(source: Source | undefined): boolean {
  return source?.others.some(({ path }) => path === undefined) ?? false;
}

/** Returns the sentence after an expected failure. It gives no verdict, because this check has not run that model. */
export function formatHoldingModel(chosen: ChosenModel | undefined): string[] {
  if (chosen?.holding === undefined) return [];
  const { name, omitted } = chosen.holding;
  const without = omitted.length === 0 ? "" : ` without ${joinWords(omitted)}`;
  return [sanitize(`For a model that should hold${without}, use --model ${name}.`)];
}

/** Returns the constraints that cut states off, and that the model names after `within` or `CONSTRAINT`. */
export function listExpectedBounds(result: CheckResult, chosen: ChosenModel | undefined): string[] {
  const { language, constraints } = result;
  // The configuration asks for them, and each verdict that they limit names them.
  if (language === "tla") return constraints.map(({ name }) => name);
  const named = chosen?.expectations.flatMap((each) => (each.kind === "holds" ? each.within : [])) ?? [];
  return listRemarks("finding", result).flatMap((each) =>
    each.code === "cut off by a constraint" && named.includes(subjectOf(each)) ? [subjectOf(each)] : [],
  );
}

/** Returns the claims about which the model expects something, and which this check has not decided. */
export function listUnconfirmed(result: CheckResult, { chosen }: Outline): readonly string[] {
  const claims = (chosen?.expectations ?? []).flatMap((expected) => claimOf(expected, result) ?? []);
  const open = claims.filter(({ status }) => status !== "holds" && status !== "holds within" && status !== "fails");
  return [...new Set(open.map(({ name }) => sanitize(name)))];
}

/** Returns the last lines of a report if a failure is missing, or if the model's comment may explain a failure. */
export function formatSurprises(result: CheckResult, model: Outline, style: Style): string {
  const { missing = [], unexpected = [] } = findSurprises(result, model) ?? {};
  const comment = model.chosen?.doc?.split("\n") ?? [];
  const sentences = comment.length === 0 ? missing : [...missing, ...unexpected];
  if (sentences.length === 0) return "";
  const title = style.caution(style.strong("Not as expected"));
  const lines = [`${title}: ${sentences.join(" ")}`, ...comment.map((line) => `  ${sanitize(line)}`.trimEnd())];
  lines.push(...adviseOnModel(result, model).map(({ text }) => text));
  return `${lines.join("\n")}\n`;
}

function claimOf(expected: Expectation, { claims }: CheckResult): ClaimResult | undefined {
  if (expected.kind === "deadlock") return claims.find(({ kind }) => kind === "deadlock");
  return "claim" in expected
    ? claims.find(({ kind, name }) => kind !== "deadlock" && name === expected.claim)
    : undefined;
}

/** True if the result decides the details of an expectation. With symmetry, a model may have the unreduced numbers. */
function isComparable(expected: Expectation, result: CheckResult): boolean {
  const status = claimOf(expected, result)?.status;
  if (expected.kind === "holds") return status === "holds within";
  if (result.symmetry !== undefined || result.walks !== undefined) return false;
  return "count" in expected ? result.exact : status === "fails";
}
