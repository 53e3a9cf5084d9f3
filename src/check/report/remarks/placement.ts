/* Where a text report shows the general remarks. Findings, notes and caveats have layouts of their own. */

import type { Source } from "../../../core/base/source.js";
import { assumedBy, describeAssumed } from "../../../core/contracts/assumed.js";
import { type HasRemarks, listRemarks, type Remark, type RemarkLevel } from "../../../core/contracts/remark.js";
import { listLeadingCaveats } from "../../../core/contracts/remarks/caveat.js";
import { isTimeScope } from "../../../core/contracts/remarks/time-scope.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { plain } from "../../../core/report/style.js";
import { formatPlace } from "../findings.js";
import type { SourceDisplay } from "../trace.js";
import { formatRemarkLine, formatRemarkSentence } from "./format.js";
import { levelOf } from "./levels.js";
import { type RemarkedResult, standingOf } from "./remarks.js";

function ofLevels(result: RemarkedResult, ...levels: RemarkLevel[]): Remark[] {
  return listRemarks("general", result).filter((each) => levels.includes(levelOf(each)));
}

/** Returns the doubts on claims that have not failed. Without such claims, any doubt is one on the verdict. */
export function listDoubtsOnVerdict(result: RemarkedResult): Remark[] {
  const { all } = standingOf(result);
  const hasFailure = result.claims.some(({ status }) => status === "fails");
  return ofLevels(result, "doubt").filter(({ claims }) =>
    hasFailure ? claims.some((name) => all.includes(name)) : claims.length > 0 || all.length === 0,
  );
}

/**
 * One doubt of each code is enough, because the findings list them all. No section lists a caveat, so with `source` it
 * has its place here.
 */
export function listHeadlineSentences(result: RemarkedResult, source?: Source): string[] {
  const doubts = listDoubtsOnVerdict(result);
  const first = doubts.filter((doubt) => doubts.find(({ code }) => code === doubt.code) === doubt);
  const limits = ofLevels(result, "open", "caveat").filter((each) => !repeatsCaveat(each, result));
  const format = (remark: Remark): string => {
    const isPlaced = levelOf(remark) === "caveat" && remark.evidence?.model === undefined;
    const place = isPlaced ? formatPlace(remark.span, source, plain).trim() : "";
    return formatRemarkSentence({ ...remark, message: `${remark.message} ${place}`.trimEnd() });
  };
  return [...new Set([...first, ...limits].map(format))];
}

/** The sentence of a caveat without failures already says why its search ended. */
function repeatsCaveat({ details }: Remark, result: RemarkedResult): boolean {
  return listLeadingCaveats(result).some((each) => details?.caveat && each.details?.caveat === details.caveat);
}

/** Returns at most three lines, on fairness and mailboxes. `isFull`: the fairness is not shortened. */
export function formatAssumedLines(result: HasRemarks, { isFull = false } = {}): string[] {
  return describeAssumed(assumedBy(result), { isFull }).map((sentences) => sanitize(sentences.join(" ")));
}

export function listAssumptionLines(result: RemarkedResult): string[] {
  return ofLevels(result, "assumption").map(formatRemarkSentence);
}

/** Returns the lines for two sections. */
export function formatRemarkSections(result: RemarkedResult, { source, style }: SourceDisplay) {
  const format = (remark: Remark): string => `  ${formatRemarkLine(remark, source, style)}`;
  return {
    // The lines of the claims say which instants they cover.
    notes: ofLevels(result, "note")
      .filter((each) => !isTimeScope(each))
      .map(format),
    findings: ofLevels(result, "doubt").map(format),
  };
}
