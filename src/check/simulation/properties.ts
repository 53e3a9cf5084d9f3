import type { AlwaysInvariants } from "../../engine/language.js";
import type { Outline } from "../../engine/outline.js";
import { type Remark, remarkOn } from "../../engine/remark.js";
import { languageOf } from "../../languages.js";
import type { Failures } from "../monitor/monitored.js";

/* Walks check `always p` as an invariant, and report it as the property that it is. */

export function withAlwaysInvariants(model: Outline, selected: readonly number[]): AlwaysInvariants {
  return languageOf(model).alwaysInvariants?.(model, selected) ?? { model, partial: [] };
}

/** Returns a note on each property that a simulation would check if it were named. */
export function findUnnamedProperties(model: Outline, selected: readonly number[]): Remark[] {
  const walked = withAlwaysInvariants(model, selected).model;
  return model.claims
    .filter(({ kind }, at) => kind !== walked.claims[at]?.kind)
    .map(({ name, span }) => {
      const message = `random runs can refute ${name} if you pass \`--claim ${name}\``;
      return remarkOn("checked only if named", { claims: [name], span, message });
    });
}

export function restateProperties({ claims, faults }: Failures, original: Outline, walked: Outline): Failures {
  const names = original.claims.filter(({ kind }, at) => kind !== walked.claims[at]?.kind).map(({ name }) => name);
  return {
    claims: claims.map((claim) => (names.includes(claim.name) ? { ...claim, kind: "property" } : claim)),
    faults: faults.map((fault) => {
      const name = names.find((each) => fault.during === `invariant ${each}`);
      return name === undefined ? fault : { ...fault, during: `property ${name}` };
    }),
  };
}
