import { wordsOf } from "../../doubts/words.js";
import { NO_PLACE } from "../../engine/note.js";
import { type Caveat, REMARKS, type Remark } from "../../engine/remark.js";
import type { Finding } from "../../engine/result.js";
import { describeCrashCaveat, describeUndecided } from "../advice/crashes.js";
import { toClause } from "./format.js";

/** Returns a remark on what would fail, and one on what is not known. `races`: the findings about the same failures. */
export function remarksOnCaveat(caveat: Caveat, races: readonly Finding[]): Remark[] {
  const isOfCall = caveat.code === "label at a call";
  const { claims, faults, undecided, repair } = caveat;
  const code = isOfCall ? "hidden race" : caveat.code;
  const { level } = REMARKS[caveat.code];
  const span = races[0]?.span ?? repair?.edits[0]?.span ?? claims[0]?.span ?? NO_PLACE;
  const remarks: Remark[] = [];
  if (claims.length + faults.length > 0) {
    const hidden = races.flatMap((each) => ("hiddenFrom" in each ? each.hiddenFrom : []));
    // `deadlock` also stands for assertions and errors.
    const broken = [...claims.map(({ name }) => name), ...faults.map(() => "deadlock")];
    remarks.push({
      code,
      level: races.length > 0 ? "doubt" : level,
      claims: [...new Set(races.length > 0 ? hidden : broken)],
      span,
      message: toClause(describeCrashCaveat(caveat)),
      evidence: {
        claims,
        faults,
        premise: wordsOf(caveat.code).caveat?.premise,
        ...(isOfCall && { isRepaired: true }),
      },
      repair,
    });
  }
  if (undecided !== undefined) {
    remarks.push({
      code: `${code} undecided`,
      level,
      claims: undecided.claims.length > 0 ? undecided.claims : ["deadlock"],
      span,
      message: toClause(describeUndecided(caveat).join("")),
      repair: remarks.length === 0 ? repair : undefined,
    });
  }
  return remarks;
}
