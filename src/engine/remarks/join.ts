import { type AnyRemark, isOfForm, type Remark } from "../remark.js";

/**
 * Joins the remarks of two searches of one spec. The first list keeps its order, and gains what is new in the later
 * one. Remarks that differ only in their claims become one, with the claims of both.
 */
export function joinRemarks(first: readonly AnyRemark[], later: readonly AnyRemark[]): AnyRemark[] {
  const merged = first.map((known) => {
    if (!isOfForm("worded", known)) return known;
    const claims = later.flatMap((each) => (isOfForm("worded", each) && isAlike(known, each) ? each.claims : []));
    return claims.length === 0 ? known : { ...known, claims: [...new Set([...known.claims, ...claims])] };
  });
  return [...merged, ...listNew(later, first)];
}

/** Returns the remarks that none of the known ones covers. */
export function listNew<R extends AnyRemark>(remarks: readonly R[], known: readonly AnyRemark[]): R[] {
  const topics = new Set(known.map(topicOf));
  const worded = known.filter((each) => isOfForm("worded", each));
  return remarks.filter((remark) =>
    isOfForm("worded", remark) ? !worded.some((each) => covers(each, remark)) : !topics.has(topicOf(remark)),
  );
}

function covers(known: Remark, remark: Remark): boolean {
  if (known.code !== remark.code || known.span.start !== remark.span.start) return false;
  return known.message === remark.message || remark.claims.every((name) => known.claims.includes(name));
}

function isAlike(one: Remark, other: Remark): boolean {
  return one.code === other.code && one.span.start === other.span.start && one.message === other.message;
}

function topicOf(remark: AnyRemark): string {
  // Under a constraint, a label that is never reached counts as a step that is never taken.
  const code = remark.code === "label never reached" ? "step never taken" : remark.code;
  if ("claim" in remark) return `${code} ${remark.span.start} ${remark.claim}`;
  if ("part" in remark) return `${code} ${remark.part}`;
  return "name" in remark ? `${code} ${remark.span.start} ${remark.name}` : code;
}
