import { assumedBy } from "../../engine/assumed.js";
import type { Finding } from "../../engine/finding.js";
import { type CheckNote, NO_PLACE } from "../../engine/note.js";
import { type HasRemarks, hasRemark, listRemarks, type Remark } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import { describeAssumed } from "../advice/assumed.js";
import { sanitize } from "../printable-text.js";
import { toClause } from "./format.js";
import { remarksOnCaveat } from "./of-caveats.js";
import { type RemarkedClaim, remarkOnFinding, type Standing } from "./of-findings.js";
import { listUncheckedAlgorithms } from "./of-pluscal.js";
import { atSearchedSize, type ProofAssumptions, remarksOnProof } from "./of-proofs.js";
import { remarksOnWarnings, type Warning } from "./of-warnings.js";

/** The result of a check, a simulation or a proof. */
export interface RemarkedResult extends HasRemarks, ProofAssumptions, Pick<CheckResult, "pluscal"> {
  readonly checked?: readonly RemarkedClaim[] | undefined;
  readonly smallSearch?: (HasRemarks & Partial<Pick<CheckResult, "constants">>) | undefined;
}

/** Puts all remarks of a result into words, and the warnings that bear on a verdict. Messages are safe to print. */
export function remarksOf(result: RemarkedResult, warnings: readonly Warning[] = []): Remark[] {
  const standing = standingOf(result);
  const { claims, smallSearch = { remarks: [] } } = result;
  return [
    ...remarksOnWarnings(warnings, standing.all),
    ...remarksIn(smallSearch, claims, standing).map((remark) => atSearchedSize(remark, smallSearch.constants)),
    ...remarksIn(result, claims, standing),
    ...remarksOnProof(result),
  ].map((remark) => ({ ...remark, message: sanitize(remark.message) }));
}

export function standingOf({ claims, checked = [] }: RemarkedResult): Standing {
  const unviolated = checked.filter(({ name }) => !claims.some((each) => each.name === name));
  const all = [...claims, ...unviolated].filter(({ status }) => status !== "fails" && status !== "not selected");
  const namesOf = (some: readonly RemarkedClaim[]): string[] => [...new Set(some.map(({ name }) => name))];
  return { all: namesOf(all), liveness: namesOf(all.filter(({ kind }) => kind === "property" || kind === "refines")) };
}

function remarksIn(
  result: Pick<RemarkedResult, "remarks" | "pluscal">,
  claims: readonly RemarkedClaim[],
  standing: Standing,
): Remark[] {
  const findings = listRemarks("finding", result);
  const races: Finding[] = hasRemark(result, "label at a call")
    ? findings.filter(({ code }) => code === "hidden race")
    : [];
  const { mailboxes, ...fairness } = assumedBy(result) ?? {};
  const unplaced = (code: string, level: string, names: readonly string[], sentences: readonly string[]): Remark[] =>
    sentences.length === 0
      ? []
      : [{ code, level, claims: names, span: NO_PLACE, message: toClause(sentences.join(" ")) }];
  return [
    ...findings.filter((each) => !races.includes(each)).map((each) => remarkOnFinding(each, claims, standing)),
    ...listRemarks("caveat", result).flatMap((each) =>
      remarksOnCaveat(each, each.code === "label at a call" ? races : []),
    ),
    ...unplaced("translation not current", "caveat", [], listUncheckedAlgorithms(result.pluscal)),
    ...listRemarks("worded", result).map(({ details, ...remark }) => remark),
    ...unplaced("fairness assumed", "assumption", standing.liveness, describeAssumed(fairness, true).flat()),
    ...unplaced("senders wait", "assumption", standing.all, describeAssumed({ mailboxes }).flat()),
    ...listUnrepeatedNotes(result).map(remarkOnNote),
  ];
}

/** Omits a note if a remark says the same, and has the evidence too. */
export function listUnrepeatedNotes(result: HasRemarks): CheckNote[] {
  const worded = listRemarks("worded", result);
  return listRemarks("note", result).filter((note) => !worded.some(({ message }) => message === note.message));
}

/** The notes whose name is that of a claim. */
const ABOUT_CLAIMS: readonly CheckNote["code"][] = [
  "idle part",
  "unchanged variables",
  "possible hidden race",
  "beyond pending undecided",
  "orders of calls grow",
];

function remarkOnNote({ code, laterCode, name, message, span }: CheckNote): Remark {
  const claims = laterCode !== undefined || ABOUT_CLAIMS.includes(code) ? [name] : [];
  return { code: laterCode ?? code, level: "note", claims, span, message };
}
