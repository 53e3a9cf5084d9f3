import { joinList } from "../../base/diagnostic.js";
import type { CrashRepair } from "../crash-caveat.js";
import type { Cut } from "../cut.js";
import { NO_PLACE } from "../note.js";
import { type HasRemarks, listRemarks, type Remark, type RemarkDetails, remarkOn } from "../remark.js";
import type { ClaimResult, FaultResult } from "../result.js";
import { describeCut, nameFaults } from "./phrases.js";

/*
 * Makes the remarks of the group `caveat`: claims hold, but fail in a variant with another rule for crashes or calls.
 * One search of a variant gives up to two remarks:
 *
 *     crash at done             a crash after the last statement would break Mutex
 *     crash at done undecided   it is not known whether a crash after the last statement would break Fair: …
 */

/**
 * - `crash at done`: a crash after the last statement of a process would break a claim.
 * - `possible only by crash`: from some state, only a crash leads to the goal of an `always possible`.
 * - `reachable only by crash`: every path to the goal of a `reachable` has a crash.
 */
export type CrashCaveatCode = "crash at done" | "possible only by crash" | "reachable only by crash";

/** `hidden race`: a claim holds only because a call or a return ends no step. */
type CaveatCode = CrashCaveatCode | "hidden race";

/** What the search of a variant has shown. */
export interface Caveat extends Pick<RemarkDetails, "isStopped"> {
  readonly code: CaveatCode;
  /** The claims that fail there, with their counterexamples. */
  readonly claims: readonly ClaimResult[];
  /** Its new failed assertions and errors. */
  readonly faults: readonly FaultResult[];
  /** In a proof for many values of constants, those of the first counterexample: `N = 3`. */
  readonly size?: string | undefined;
  /** The claims for which this is not known, with the limit that ended the search or with another reason. */
  readonly undecided?:
    | { readonly claims: readonly string[]; readonly cut?: Cut | undefined; readonly reason?: string | undefined }
    | undefined;
  readonly repair?: CrashRepair | undefined;
  /** For a hidden race: the claims that fail or end in an error, and the assignments that hide it. */
  readonly race?: (Pick<RemarkDetails, "assignments"> & Pick<Remark, "claims">) | undefined;
}

/** `harm` is like "break Mutex", and `names` lists claims. */
interface Wording {
  /** See `RemarkEvidence`. */
  readonly premise: string;
  message(harm: string, names: string): string;
  /** Follows "it is not known whether", if `message` does not fit there. */
  question?(names: string): string;
}

const WORDS: Readonly<Record<CaveatCode, Wording>> = {
  "hidden race": {
    premise: "with one more label at a call",
    message: (harm) => `one more label at a call would ${harm}`,
  },
  "crash at done": {
    premise: "with a crash after the last statement",
    message: (harm) => `a crash after the last statement would ${harm}`,
  },
  "possible only by crash": {
    premise: "without further crashes",
    message: (_, names) => `from some state, only a crash leads to ${names}`,
    question: (names) => `only a crash leads to ${names}`,
  },
  "reachable only by crash": {
    premise: "without crashes",
    message: (_, names) => `every path to ${names} has a crash`,
    question: (names) => `only a crash leads to ${names}`,
  },
};

/** Returns a remark on what would fail, and one on what is not known. The first of them has the repair. */
export function remarksOnCaveat(caveat: Caveat): Remark[] {
  const { code, claims, faults, undecided, repair, race, isStopped } = caveat;
  const span = race?.assignments?.[0]?.span ?? repair?.edits[0]?.span ?? claims[0]?.span ?? NO_PLACE;
  const remarks: Remark[] = [];
  if (claims.length + faults.length > 0) {
    // `deadlock` also stands for assertions and errors.
    const broken = race?.claims ?? [...claims.map(({ name }) => name), ...faults.map(() => "deadlock")];
    const evidence = { claims, faults, premise: WORDS[code].premise, ...(race && { isRepaired: true }) };
    const details = race && { details: { assignments: race.assignments } };
    const message = describeFailure(caveat);
    remarks.push(remarkOn(code, { claims: [...new Set(broken)], span, message, evidence, repair, ...details }));
  }
  if (undecided !== undefined) {
    remarks.push(
      remarkOn(`${code} undecided`, {
        claims: undecided.claims.length > 0 ? undecided.claims : ["deadlock"],
        span,
        message: describeUndecided(WORDS[code], undecided),
        repair: remarks.length === 0 ? repair : undefined,
        details: { caveat: code, cut: undecided.cut, isStopped },
      }),
    );
  }
  return remarks;
}

function describeFailure({ code, claims, faults, size }: Caveat): string {
  const names = claims.filter(({ kind }) => kind !== "deadlock").map(({ name }) => name);
  const assertions = faults.filter(({ fault }) => fault.kind === "assert");
  const errors = faults.filter((each) => !assertions.includes(each));
  const placeOf = ({ during }: FaultResult): string => during;
  const broken = [...names, ...nameFaults(assertions, placeOf)];
  const caused = [...(claims.length > names.length ? ["a deadlock"] : []), ...nameFaults(errors, placeOf)];
  const harm = [
    ...(broken.length === 0 ? [] : [`break ${joinList(broken)}`]),
    ...(caused.length === 0 ? [] : [`cause ${joinList(caused)}`]),
  ].join(", and ");
  return WORDS[code].message(size === undefined ? harm : `${harm}, for ${size}`, joinList(names));
}

function describeUndecided(words: Wording, { claims, cut, reason = "" }: NonNullable<Caveat["undecided"]>): string {
  const names = joinList(
    claims.filter((name) => name !== "deadlock"),
    "or",
  );
  const harm = names === "" ? `cause ${claims.length === 0 ? "" : "a deadlock or "}an error` : `break ${names}`;
  const cause = cut ? `that search was ${describeCut(cut)}` : reason.replace(/\.$/, "");
  return `it is not known whether ${words.question?.(names) ?? words.message(harm, names)}: ${cause}`;
}

/** Returns `crash at done` for both remarks of that search. */
export function caveatCodeOf({ code, details }: Remark): string {
  return details?.caveat ?? code;
}

/** Returns one remark for each search of a variant: that on its failures, or else that on what is not known. */
export function listLeadingCaveats(result: HasRemarks): Remark[] {
  const all = listRemarks("caveat", result);
  return all.filter(({ details }) => !all.some(({ code }) => code === details?.caveat));
}

export function undecidedCaveatOf(code: string, result: HasRemarks): Remark | undefined {
  return listRemarks("caveat", result).find(({ details }) => details?.caveat === code);
}

/** Returns the findings as a report lists them: a hidden race has a line for each assignment. */
export function listFindings(result: HasRemarks): Remark[] {
  const races = result.remarks.flatMap(({ claims, details }) =>
    (details?.assignments ?? []).map((each) => remarkOn("hidden race", { claims, ...each })),
  );
  return [...listRemarks("finding", result), ...races];
}
