import { isInGroup, type Remark } from "../../core/contracts/remark.js";
import { caveatCodeOf } from "../../core/contracts/remarks/caveat.js";

/**
 * Joins the remarks of two searches of one spec. The first list keeps its order, and gains what is new in the later
 * one. Remarks that differ only in their claims become one, with the claims of both.
 */
export function joinRemarks(first: readonly Remark[], later: readonly Remark[]): Remark[] {
  const merged = first.map((known) => {
    if (!isInGroup("general", known)) return known;
    const claims = later.flatMap((each) => (isInGroup("general", each) && isAlike(known, each) ? each.claims : []));
    return claims.length === 0 ? known : { ...known, claims: [...new Set([...known.claims, ...claims])] };
  });
  return [...merged, ...listNew(later, first)];
}

/** Returns the remarks that none of the known ones covers. */
export function listNew(remarks: readonly Remark[], known: readonly Remark[]): Remark[] {
  const topics = new Set(known.map(topicOf));
  const general = known.filter((each) => isInGroup("general", each));
  return remarks.filter((remark) =>
    isInGroup("general", remark) ? !general.some((each) => covers(each, remark)) : !topics.has(topicOf(remark)),
  );
}

function covers(known: Remark, remark: Remark): boolean {
  if (known.code !== remark.code || known.span.start !== remark.span.start) return false;
  return known.message === remark.message || remark.claims.every((name) => known.claims.includes(name));
}

function isAlike(one: Remark, other: Remark): boolean {
  return one.code === other.code && one.span.start === other.span.start && one.message === other.message;
}

function topicOf(remark: Remark): string {
  const { span, details } = remark;
  if (isInGroup("caveat", remark)) return caveatCodeOf(remark);
  // Under a constraint, a label that is never reached counts as a step that is never taken.
  const code = remark.code === "label never reached" ? "step never taken" : remark.code;
  if (details?.part !== undefined) return `${code} ${details.part}`;
  return details?.name === undefined ? code : `${code} ${span.start} ${details.name}`;
}
