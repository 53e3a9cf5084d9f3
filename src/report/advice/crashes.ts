import { present } from "../../base/present.js";
import { cover, type Source } from "../../base/source.js";
import { applyEdits, type CrashRepair } from "../../engine/crash-caveat.js";
import { type Caveat, REMARKS } from "../../engine/remark.js";
import { formatCutReason, joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";
import { listFaults } from "../runtime-errors.js";
import type { Suggestion } from "./suggestion.js";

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
  switch (code) {
    case "label at a call":
      return `One more label at a call would ${describeHarm(caveat, names)}${where}.`;
    case "crash at done":
      return `A crash after the last statement would ${describeHarm(caveat, names)}${where}.`;
    case "possible only by crash":
      return `From some state, only a crash leads to ${joinWords(names)}.`;
    case "reachable only by crash":
      return `Every path to ${joinWords(names)} has a crash.`;
  }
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
  const change = code === "label at a call" ? "one more label at a call" : "a crash after the last statement";
  const question =
    code === "label at a call" || code === "crash at done"
      ? `${change} would ${harm}`
      : `only a crash leads to ${names}`;
  const cause = cut ? `that search was ${formatCutReason(cut)}` : sanitize(reason).replace(/\.$/, "");
  return [`It is not known whether ${question}: ${cause}.`];
}

/** Returns the repair as one edit. */
export function adviseOnCrashes({ code, repair }: Caveat, source: Source): Suggestion[] {
  const ofCrash = code === "crash at done" ? "Check that crash" : "Let crashes stop";
  return offerRepair(repair, code === "label at a call" ? "Add the label" : ofCrash, source);
}

/** @param label the text of the button */
export function offerRepair(repair: CrashRepair | undefined, label: string, source: Source): Suggestion[] {
  if (!repair?.edits.length) return [];
  const { advice, edits } = repair;
  const span = cover(present(edits[0]).span, present(edits.at(-1)).span);
  // The edits of an imported file get no button.
  if (span.end > source.text.length) return [{ text: sanitize(advice) }];
  const text = applyEdits(source.text.slice(0, span.end), edits).slice(span.start);
  return [{ text: sanitize(advice), repair: { label, span, text } }];
}
