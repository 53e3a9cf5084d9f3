import { assumedBy } from "../../src/core/contracts/assumed.js";
import { emptiedClaimOf } from "../../src/core/contracts/finding.js";
import { type HasRemarks, listRemarks, type Remark, subjectOf } from "../../src/core/contracts/remark.js";
import { listFindings } from "../../src/core/contracts/remarks/caveat.js";

/** Adds a member for each group of remarks, so that a test can say that one is empty: `byGroup(result).findings`. */
export function byGroup<R extends HasRemarks>(result: R) {
  return {
    ...result,
    findings: listFindings(result),
    notes: listRemarks("note", result),
    caveats: listRemarks("caveat", result),
    general: listRemarks("general", result),
    assumed: assumedBy(result),
  };
}

/** Returns the code and the subject of a finding. One on a claim also quotes its part of the spec: `I: x > 3`. */
export function nameFinding(finding: Remark, spec: string): [string, string] {
  const part = emptiedClaimOf(finding) ? `: ${spec.slice(finding.span.start, finding.span.end)}` : "";
  return [finding.code, subjectOf(finding) + part];
}
