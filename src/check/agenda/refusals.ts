import { type Bounds, INVALID_BOUNDS } from "../../core/base/bounds.js";
import { CallError, callError } from "../../core/base/call-error.js";
import { joinList } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Outline } from "../../core/contracts/outline.js";
import { languageOf } from "../../speed/language.js";

/* What a check refuses before its first search, because no search could give it a verdict. */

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
