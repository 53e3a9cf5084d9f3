import { joinList } from "../../base/diagnostic.js";
import { NO_PLACE } from "../note.js";
import { type HasRemarks, hasRemark, type Remark, remarkOn } from "../remark.js";

/* Which instants the verdicts on a timed spec cover. `deadlock` stands for the assertions. */

/** From the weakest to the strongest. */
const SCOPES = [
  { key: "discrete", code: "one clock", words: "within ticks" },
  { key: "halved", code: "half ticks", words: "in whole and half ticks" },
  { key: "continuous", code: "continuous time", words: "in continuous time" },
] as const;

export const IN_WHOLE_TICKS = "in whole ticks";

export function remarksOnTime(
  covered: { readonly [K in (typeof SCOPES)[number]["key"]]?: readonly string[] },
): Remark[] {
  return SCOPES.flatMap(({ key, code, words }) => {
    const claims = covered[key] ?? [];
    const names = joinList(claims.map((name) => (name === "deadlock" ? "assertions" : name)));
    const message = `the verdict on ${names} counts ${words}`;
    return claims.length === 0 ? [] : remarkOn(code, { claims, span: NO_PLACE, message });
  });
}

export function isTimeScope({ code }: Remark): boolean {
  return SCOPES.some((each) => each.code === code);
}

/** Returns words like `in continuous time`, for one claim or for all. Undefined if the spec has no time. */
export function formatTimeScope(result: HasRemarks, claim?: string): string | undefined {
  const isOfClaim = ({ claims }: Remark): boolean => claim === undefined || claims.includes(claim);
  const scope = SCOPES.find(({ code }) => result.remarks.some((each) => each.code === code && isOfClaim(each)));
  return scope?.words ?? (hasRemark(result, "whole ticks") ? IN_WHOLE_TICKS : undefined);
}
