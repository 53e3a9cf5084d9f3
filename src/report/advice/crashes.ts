import { wordsOf } from "../../doubts/words.js";
import { type Caveat, REMARKS } from "../../engine/remark.js";
import { formatCutReason, joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";
import { listFaults } from "../runtime-errors.js";

/* The sentences of the caveats about crashes and calls. */

/** True if it belongs into the headline. */
export function isSerious({ code }: Caveat): boolean {
  return REMARKS[code].level === "caveat";
}

/** Returns the sentence for a verdict. */
export function describeCrashCaveat(caveat: Caveat): string {
  const { code, claims, faults, size } = caveat;
  if (claims.length + faults.length === 0) return describeUndecided(caveat).join("");
  const names = claims.filter((claim) => claim.kind !== "deadlock").map(({ name }) => sanitize(name));
  const where = size === undefined ? "" : `, for ${sanitize(size)}`;
  return wordsOf(code).caveat?.sentence(describeHarm(caveat, names) + where, joinWords(names)) ?? code;
}

function describeHarm({ claims, faults }: Caveat, names: readonly string[]): string {
  const assertions = faults.filter(({ fault }) => fault.kind === "assert");
  const errors = faults.filter((each) => !assertions.includes(each));
  const broken = [...names, ...listFaults(assertions)];
  const caused = [...(claims.length > names.length ? ["a deadlock"] : []), ...listFaults(errors)];
  return [
    ...(broken.length === 0 ? [] : [`break ${joinWords(broken)}`]),
    ...(caused.length === 0 ? [] : [`cause ${joinWords(caused)}`]),
  ].join(", and ");
}

/** Returns one sentence, or none if all claims are decided. */
export function describeUndecided({ code, undecided }: Caveat): string[] {
  if (undecided === undefined) return [];
  const { claims, cut, reason = "" } = undecided;
  const names = joinWords(claims.filter((name) => name !== "deadlock").map(sanitize), "or");
  const harm = names === "" ? `cause ${claims.length === 0 ? "" : "a deadlock or "}an error` : `break ${names}`;
  const question = wordsOf(code).caveat?.question(harm, names) ?? code;
  const cause = cut ? `that search was ${formatCutReason(cut)}` : sanitize(reason).replace(/\.$/, "");
  return [`It is not known whether ${question}: ${cause}.`];
}
