import { NO_PLACE } from "../../../core/contracts/note.js";
import { type HasRemarks, listRemarks, type Remark, remarkOn, rowOf } from "../../../core/contracts/remark.js";
import { toClause } from "../../../core/contracts/remarks/phrases.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { listUncheckedAlgorithms } from "./of-pluscal.js";
import { atSearchedSize, type ProofAssumptions, remarksOnProof } from "./of-proofs.js";
import { remarksOnWarnings, type Warning } from "./of-warnings.js";

/*
 * Completes the remarks of a finished result, as users get them. A search cannot know which claims will stand in the
 * end, so `fair to nothing` gets its `claims` here: all liveness claims that have not failed.
 */

export interface RemarkedClaim {
  readonly kind: string;
  readonly name: string;
  readonly status?: string | undefined;
}

/** The names of the selected claims that have not failed. */
type Standing = Readonly<Record<"all" | "liveness" | "deadlock", readonly string[]>>;

/** The result of a check, a simulation or a proof. */
export interface RemarkedResult extends HasRemarks, ProofAssumptions, Pick<CheckResult, "pluscal"> {
  readonly checked?: readonly RemarkedClaim[] | undefined;
  readonly smallSearch?: (HasRemarks & Partial<Pick<CheckResult, "constants">>) | undefined;
}

/** Returns all remarks of a result, and the warnings that bear on a verdict. Messages are safe to print. */
export function remarksOf(result: RemarkedResult, warnings: readonly Warning[] = []): Remark[] {
  const standing = standingOf(result);
  const { smallSearch = { remarks: [] } } = result;
  return [
    ...remarksOnWarnings(warnings, standing.all),
    ...remarksIn(smallSearch, standing).map((remark) => atSearchedSize(remark, smallSearch.constants)),
    ...remarksIn(result, standing),
    ...remarksOnProof(result),
  ].map((remark) => ({ ...remark, message: sanitize(remark.message) }));
}

/** Returns a result as the library does. `remarksOf` finds the same remarks in that of a check or a simulation. */
export function withListedRemarks<R extends RemarkedResult>(result: R): R {
  return { ...result, remarks: remarksOf(result) };
}

/** Also omits what only the searches of one check tell each other. */
export function toListedCheck({ standstill, ...result }: CheckResult): CheckResult {
  return withListedRemarks(result);
}

export function standingOf({ claims, checked = [] }: RemarkedResult): Standing {
  const unviolated = checked.filter(({ name }) => !claims.some((each) => each.name === name));
  const all = [...claims, ...unviolated].filter(({ status }) => status !== "fails" && status !== "not selected");
  const namesOf = (some: readonly RemarkedClaim[]): string[] => [...new Set(some.map(({ name }) => name))];
  return {
    all: namesOf(all),
    liveness: namesOf(all.filter(({ kind }) => kind === "property" || kind === "refines")),
    deadlock: namesOf(all.filter(({ name }) => name === "deadlock")),
  };
}

function remarksIn(result: Pick<RemarkedResult, "remarks" | "pluscal">, standing: Standing): Remark[] {
  const message = toClause(listUncheckedAlgorithms(result.pluscal).join(" "));
  const all = [
    ...listRemarks("finding", result),
    ...listRemarks("caveat", result),
    ...(message === "" ? [] : [remarkOn("translation not current", { claims: [], span: NO_PLACE, message })]),
    ...listRemarks("general", result),
    ...listRemarks("assumption", result),
    ...listRemarks("note", result),
  ];
  return all.map((remark) => {
    const { about = "one claim" } = rowOf(remark) ?? {};
    return about === "one claim" || remark.claims.length > 0 ? remark : { ...remark, claims: standing[about] };
  });
}
