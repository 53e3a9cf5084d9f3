import { type Bounds, INVALID_BOUNDS } from "../base/bounds.js";
import { CallError, callError } from "../base/call-error.js";
import { joinList } from "../base/diagnostic.js";
import { present } from "../base/present.js";
import { claimOf } from "../check/outcome/claim-outcome.js";
import { selectClaims } from "../check/select-claims.js";
import type { Outline } from "../engine/outline.js";
import { TooManyCases } from "../engine/temporal.js";
import { EvaluationFault } from "../engine/transition-system.js";
import { languageOf } from "../languages.js";

/* What a check refuses before its first search, because no search could give it a verdict. */

const FEWER_CASES =
  "let it range over a few constant values, as in `forall id in 1..3: id in sent ~> id in seen`. " +
  "A bug that needs another value then stays hidden";

/** @throws CallError E0754 if a selected property of a `.steps` spec has too many cases */
export function refuseUncheckable(model: Outline, claims: readonly string[] | undefined): void {
  const language = languageOf(model);
  if (language.evaluating !== undefined) return;
  const properties = selectClaims(model, claims).filter((claim) => claimOf(claim, model).kind === "property");
  const semantics = properties.length > 0 ? language.engine(model, []).temporal() : undefined;
  for (const claim of properties) {
    try {
      semantics?.property(claim);
    } catch (error) {
      // The search reports that error with a trace.
      if (error instanceof EvaluationFault) continue;
      if (!(error instanceof TooManyCases)) throw error;
      const { name, span } = claimOf(claim, model);
      const { diagnostic } = callError("E0754", `\`${name}\` cannot be checked: ${error.message}`, FEWER_CASES);
      throw new CallError({ ...diagnostic, source: model.source, span });
    }
  }
}

/** @throws CallError E0655 if the line `bounded` of the model names a counter that the spec lacks */
export function refuseUnknownCounters(model: Outline, { counters = {} }: Bounds): void {
  const names = Object.keys(counters);
  const known = names.length > 0 ? Object.keys(languageOf(model).bounding?.rungs(model).lowest.counters ?? {}) : [];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const hint = known.length > 0 ? `it has ${joinList(known.map((name) => `\`${name}\``))}` : undefined;
  const { diagnostic } = callError(INVALID_BOUNDS, `the spec has no counter \`${unknown}\``, hint);
  throw new CallError({ ...diagnostic, source: model.source, span: present(model.chosen?.boundsSpan) });
}
