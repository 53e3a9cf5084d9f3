import type { CheckResult, Trace } from "../engine/result.js";
import { formatBlocked } from "./blocked-steps.js";
import { formatClaimName } from "./claims.js";
import { formatFaultTitle } from "./runtime-errors.js";

/** A trace of a result, with a title such as `Together fails`. */
export interface TitledTrace {
  readonly title: string;
  readonly trace: Trace;
  /** Further lines after the last state. */
  readonly notes?: readonly string[];
}

/**
 * Returns the traces of a result, the most important first: errors, failures, witnesses, states outside a constraint.
 */
export function listTraces(result: CheckResult): TitledTrace[] {
  return [
    ...result.faults.map((fault) => ({ title: formatFaultTitle(fault), trace: fault.trace })),
    ...listClaimTraces(result.claims, "fails", "fails"),
    ...listClaimTraces(result.claims, "holds", "is reached"),
    ...result.constraints.flatMap(({ name, example }) =>
      example === undefined ? [] : [{ title: `outside ${name}`, trace: example }],
    ),
  ];
}

function listClaimTraces(claims: CheckResult["claims"], status: "fails" | "holds", verb: string): TitledTrace[] {
  return claims.flatMap((claim) => {
    if (claim.status !== status || claim.trace === undefined) return [];
    const title = claim.trace.arbitrary
      ? `${formatClaimName(claim)} is not inductive`
      : `${formatClaimName(claim)} ${verb}`;
    if (claim.kind === "deadlock")
      return [{ title: "deadlock", trace: claim.trace, notes: formatBlocked(claim.waits ?? []) }];
    return [{ title, trace: claim.trace }];
  });
}
