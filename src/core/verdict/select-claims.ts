import { CallError } from "../base/call-error.js";
import type { ClaimKind } from "../base/claims.js";
import type { Outline } from "../contracts/outline.js";
import { claimOf } from "./claim-outcome.js";

const SEARCHED: ReadonlySet<ClaimKind> = new Set(["invariant", "inductive invariant", "reachable", "step invariant"]);

/**
 * Selects the claims to check, as indices into `Outline.claims`: those that the caller names; else those that the
 * chosen model names; else all. Deadlock and postconditions are always checked and may be named.
 *
 * @throws RangeError if the caller names a claim that the spec does not have
 * @throws CallError if the caller names a claim that the model refuses
 */
export function selectClaims(model: Outline, names: readonly string[] | undefined): number[] {
  const wanted = names ?? namesOf(model);
  for (const name of wanted ?? []) {
    if (name === "deadlock" || model.tla?.postconditions?.includes(name)) continue;
    if (!model.claims.some((claim) => claim.name === name))
      throw new RangeError(`the spec ${model.name} has no claim named ${name}`);
    const refusal = model.claims.find((claim) => claim.name === name)?.refusal;
    if (refusal !== undefined) throw new CallError(refusal);
  }
  const isWanted = (name: string): boolean => wanted?.includes(name) ?? true;
  return model.claims.flatMap(({ name, isProviso, isLeftOut }, index) =>
    isProviso || (isWanted(name) && !isLeftOut) ? [index] : [],
  );
}

/** Returns those of the selected claims that a search decides: single states and steps suffice. */
export function searchedClaims(model: Outline, selected: readonly number[]): number[] {
  return selected.filter((claim) => SEARCHED.has(claimOf(claim, model).kind));
}

function namesOf({ chosen }: Outline): string[] | undefined {
  if (chosen === undefined) return undefined;
  const { expectations, proofs = [] } = chosen;
  if (expectations.length + proofs.length === 0) return undefined;
  const checked = expectations.flatMap((expected) =>
    expected.kind === "holds" || expected.kind === "fails" ? [expected.claim] : [],
  );
  return [...checked, ...proofs.map(({ claim }) => claim)];
}
