import { type ClaimKind, faultPlace, isFaultOf } from "../../core/base/claims.js";
import type { AlwaysInvariants } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { HasRemarks } from "../../core/contracts/remark.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { languageOf } from "../../speed/language.js";
import { type Failures, monitor, restateFailures } from "../monitor/monitored.js";

/* Walks check `always p` as an invariant, and report it as the property that it is. */

export function withAlwaysInvariants(model: Outline, selected: readonly number[]): AlwaysInvariants {
  return languageOf(model).rewriting?.alwaysInvariants(model, selected) ?? { model, partial: [] };
}

export function restateProperties({ claims, faults }: Failures, original: Outline, walked: Outline): Failures {
  const names = original.claims.filter(({ kind }, at) => kind !== walked.claims[at]?.kind).map(({ name }) => name);
  return {
    claims: claims.map((claim) => (names.includes(claim.name) ? { ...claim, kind: "property" } : claim)),
    faults: faults.map((fault) => {
      const name = names.find((each) => isFaultOf(fault, { kind: "invariant", name: each }));
      return name === undefined ? fault : { ...fault, ...faultPlace({ kind: "property", name }) };
    }),
  };
}

/**
 * Returns the model that a search for bugs runs on: with `always p` as an invariant, and with the monitors.
 *
 * @param kinds of the claims that stay beside a monitor
 */
export function walkedModelOf(given: Outline, names: readonly string[] | undefined, kinds: ReadonlySet<ClaimKind>) {
  const { model: walked, partial } = withAlwaysInvariants(given, selectClaims(given, names));
  const monitored = monitor(walked, names, kinds);
  /** Returns what was found in terms of the given model. */
  const restate = (found: Failures): Failures & HasRemarks => {
    const ofGiven = restateProperties(found, given, walked);
    const remarks = found.claims.flatMap(({ name }) => monitored?.remarksOn(name, true) ?? []);
    return { ...(monitored ? restateFailures(ofGiven, monitored) : ofGiven), remarks };
  };
  return { model: monitored?.model ?? walked, partial, restate };
}
