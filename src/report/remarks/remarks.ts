import { type CheckNote, isRepeatedBy, NO_PLACE } from "../../engine/note.js";
import type { Remark } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import { describeAssumed } from "../advice/assumed.js";
import { caveatsOf } from "../advice/crashes.js";
import { sanitize } from "../printable-text.js";
import { toClause } from "./format.js";
import { remarksOnCaveat } from "./of-caveats.js";
import { isHiddenRace, type RemarkedClaim, remarkOnFinding, type Standing } from "./of-findings.js";
import { listUncheckedAlgorithms } from "./of-pluscal.js";
import { atSearchedSize, type ProofAssumptions, remarksOnProof } from "./of-proofs.js";
import { remarksOnWarnings, type Warning } from "./of-warnings.js";

type RemarkFields = Partial<
  Pick<CheckResult, "findings" | "notes" | "callCaveat" | "crashCaveats" | "assumes" | "pluscal" | "ownRemarks">
>;

/** The result of a check, a simulation or a proof. */
export interface RemarkedResult extends RemarkFields, ProofAssumptions {
  readonly checked?: readonly RemarkedClaim[] | undefined;
  readonly smallSearch?: (RemarkFields & Partial<Pick<CheckResult, "constants">>) | undefined;
}

/**
 * Returns all that qualifies the verdicts of a result. Messages are safe to print.
 *
 * @param warnings the diagnostics of the spec. Those that bear on a verdict become remarks, with their codes
 */
export function remarksOf(result: RemarkedResult, warnings: readonly Warning[] = []): Remark[] {
  const standing = standingOf(result);
  const { claims, smallSearch = {} } = result;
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

function remarksIn(fields: RemarkFields, claims: readonly RemarkedClaim[], standing: Standing): Remark[] {
  const { findings = [], notes = [], ownRemarks = [], assumes, pluscal } = fields;
  const races = fields.callCaveat === undefined ? [] : findings.filter(isHiddenRace);
  const unplaced = (code: string, level: string, names: readonly string[], sentences: readonly string[]): Remark[] =>
    sentences.length === 0
      ? []
      : [{ code, level, claims: names, span: NO_PLACE, message: toClause(sentences.join(" ")) }];
  const fairness = describeAssumed({ fairness: assumes?.fairness, fairLoss: assumes?.fairLoss }, true).flat();
  const mailboxes = describeAssumed({ mailboxes: assumes?.mailboxes }).flat();
  return [
    ...findings.filter((each) => !races.includes(each)).map((each) => remarkOnFinding(each, claims, standing)),
    ...caveatsOf(fields).flatMap((caveat) => remarksOnCaveat(caveat, caveat.kind === "call" ? races : [])),
    ...unplaced("translation not current", "caveat", [], listUncheckedAlgorithms(pluscal)),
    ...ownRemarks,
    ...unplaced("fairness assumed", "assumption", standing.liveness, fairness),
    ...unplaced("senders wait", "assumption", standing.all, mailboxes),
    ...notes.filter((note) => !isRepeatedBy(ownRemarks, note)).map(remarkOnNote),
  ];
}

function remarkOnNote({ kind, code, weakness, name, message, span }: CheckNote): Remark {
  const ofClaim = code ?? weakness;
  return { code: ofClaim ?? kind, level: "note", claims: ofClaim === undefined ? [] : [name], span, message };
}
