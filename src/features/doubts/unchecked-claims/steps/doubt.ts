import { findingOn } from "../../../../core/contracts/finding.js";
import type { Outline } from "../../../../core/contracts/outline.js";
import type { Remark } from "../../../../core/contracts/remark.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";

export const uncheckedClaims: Doubt = {
  find: (_, { model, hasNamedClaims }) => (hasNamedClaims ? [] : findUncheckedClaims(model)),
};

/** Returns the claims that no model checks. If the chosen model checks none, only this is reported. */
function findUncheckedClaims({ chosen, claims }: Outline): Remark[] {
  const counts = ["states", "steps", "depth"];
  const expected = chosen?.expectations ?? [];
  if (
    chosen !== undefined &&
    !chosen.proofs &&
    expected.length > 0 &&
    expected.every(({ kind }) => counts.includes(kind))
  ) {
    return claims.length === 0 ? [] : [findingOn("model checks no claim", { name: chosen.name, span: chosen.span })];
  }
  return claims.flatMap(({ name, span, unnamed }) => (unnamed ? [findingOn("no model checks", { name, span })] : []));
}
