import { DIMENSIONS } from "../../base/bounds.js";
import type { ChosenModel } from "../../base/claims.js";
import type { Outline } from "../../engine/outline.js";
import { listRemarks } from "../../engine/remark.js";
import type { CheckResult, ClaimResult } from "../../engine/result.js";
import { languageOf } from "../../languages.js";
import { joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";
import { listFaults } from "../runtime-errors.js";

/** Returns clauses on what the search of a test has found, what it still searches for, and how to give it an end. */
export function describeUnfinishedTest(result: CheckResult, model: Outline, tested: ChosenModel | undefined): string[] {
  const { claims, faults } = result;
  const found = [...claims.filter(({ trace }) => trace !== undefined).map(formatTarget), ...listFaults(faults)];
  const isSought = (kind: string): boolean => kind !== "deadlock" || languageOf(model).mayDeadlock?.(model) !== false;
  const open = claims.filter(({ kind, status }) => status === "undecided" && isSought(kind)).map(formatTarget);
  const counts = tested?.expectations.some((each) => "count" in each) ? ["the counts"] : [];
  const sought = [...new Set([...open, ...counts])];
  const growing = listRemarks("note", result).flatMap(({ code, isEarly, name }) =>
    code === "variable grows" && !isEarly ? `\`${name}\`` : [],
  );
  const cause = `the search may have no end, because of ${joinWords([...new Set(growing)])}`;
  return [
    ...(found.length > 0 ? [`found so far: ${joinWords([...new Set(found)])}`] : []),
    `still searching for ${joinWords(sought.length > 0 ? sought : ["an error of the spec"])}`,
    ...(sought.length === 0 && found.length > 0 ? ["`everystep check` ends at the first violation"] : []),
    ...(growing.length > 0 ? [`${cause}. To check a part, give the model ${describeBound(model)}`] : []),
  ].map(sanitize);
}

function describeBound(model: Outline): string {
  // A bound on messages that is too small for one broadcast would leave no run.
  if (languageOf(model).hasChannels?.(model)) return "a line such as `bounded events 4, late 1`";
  const lowest = languageOf(model).rungs?.(model).lowest ?? {};
  const bounds = DIMENSIONS.flatMap((name) => (lowest[name] === undefined ? [] : `${name} ${lowest[name] + 1}`));
  return bounds.length === 0 ? "a constraint" : `a line such as \`bounded ${bounds.join(", ")}\``;
}

function formatTarget({ kind, name }: ClaimResult): string {
  if (kind === "deadlock") return "a deadlock";
  return `${kind === "reachable" ? "a witness" : "a violation"} of ${name}`;
}
