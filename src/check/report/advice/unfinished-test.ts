import { DIMENSIONS, formatBoundedLine } from "../../../core/base/bounds.js";
import type { ChosenModel } from "../../../core/base/claims.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { listRemarks } from "../../../core/contracts/remark.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { languageOf } from "../../../speed/language.js";
import { isFound } from "../../test-answer.js";
import { findDescribed } from "../remarks/described-search.js";
import { listFaults } from "../runtime-errors.js";

/** Returns clauses on what the search of a test has found, what it still searches for, and how to give it an end. */
export function describeUnfinishedTest(result: CheckResult, model: Outline, tested: ChosenModel | undefined): string[] {
  const { claims, faults } = result;
  const found = [...claims.filter(isFound).map(formatTarget), ...listFaults(faults)];
  const isSought = (kind: string): boolean =>
    kind !== "deadlock" || languageOf(model).advising?.mayDeadlock(model) !== false;
  const open = claims.filter(({ kind, status }) => status === "undecided" && isSought(kind)).map(formatTarget);
  const counts = tested?.expectations.some((each) => "count" in each) ? ["the counts"] : [];
  const sought = [...new Set([...open, ...counts])];
  const growing = listRemarks("note", result).flatMap(({ code, details }) =>
    code === "variable grows" && !details?.isEarly ? `\`${details?.name}\`` : [],
  );
  const cause = `the search may have no end, because of ${joinWords([...new Set(growing)])}`;
  return [
    ...(found.length > 0 ? [`found so far: ${joinWords([...new Set(found)])}`] : []),
    `still searching for ${joinWords(sought.length > 0 ? sought : ["an error of the spec"])}`,
    ...(sought.length === 0 && found.length > 0 ? ["`everystep check` ends at the first violation"] : []),
    ...(growing.length > 0 ? [`${cause}. To check a part, give the model ${describeBound(result, model)}`] : []),
  ].map(sanitize);
}

/** Names only the bounds of a search that has ended. */
function describeBound(result: CheckResult, model: Outline): string {
  const search = findDescribed(result);
  if (search !== undefined) return `the line \`${formatBoundedLine(search.bounds)}\`. Runs beyond it stay unchecked`;
  const lowest = languageOf(model).bounding?.rungs(model).lowest ?? {};
  const names = DIMENSIONS.filter((name) => lowest[name] !== undefined).map((name) => `${name} N`);
  return names.length === 0 ? "a constraint" : `a line \`bounded ${names.join(", ")}\`, with a number for each N`;
}

function formatTarget({ kind, name }: ClaimResult): string {
  if (kind === "deadlock") return "a deadlock";
  return `${kind === "reachable" ? "a witness" : "a violation"} of ${name}`;
}
