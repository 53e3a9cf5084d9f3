import type { FaultSubject } from "../../core/base/claims.js";
import type { Span } from "../../core/base/source.js";
import { type Assumed, remarksOnAssumed } from "../../core/contracts/assumed.js";
import type { Cut } from "../../core/contracts/cut.js";
import { type FindingFacts, findingOn } from "../../core/contracts/finding.js";
import { noteOn } from "../../core/contracts/note.js";
import { type CodeOf, type HasRemarks, type Remark, type RemarkDetails, rowOf } from "../../core/contracts/remark.js";
import { type Caveat, type CrashCaveatCode, remarksOnCaveat } from "../../core/contracts/remarks/caveat.js";
import type { CheckResult, ClaimResult, FaultResult } from "../../core/contracts/result.js";

/*
 * Reads the results in saved runs and checkpoints. Releases up to 0.13.0 stored six members in place of `remarks`, and
 * gave some cases the kind of another:
 *
 *     findings: [{ kind: "step never taken", code: "procedure never called", name: "send", … }]
 */

/** The result of a check, as any release has stored it. */
export interface StoredCheck extends Omit<CheckResult, "remarks" | "cut">, Partial<HasRemarks> {
  readonly cut: Cut | OldExit | undefined;
  readonly findings?: readonly OldFinding[] | undefined;
  readonly notes?: readonly OldNote[] | undefined;
  readonly assumes?: Assumed | undefined;
  readonly crashCaveats?: readonly (OldCaveat & { readonly kind: CrashCaveatCode })[] | undefined;
  readonly callCaveat?: OldCaveat | undefined;
  readonly ownRemarks?: readonly Remark[] | undefined;
}

interface OldExit {
  readonly kind: "interrupted";
  readonly isBySpec: true;
  readonly isAccepted?: boolean | undefined;
}

interface OldKind {
  readonly kind: string;
  /** Present if `kind` is that of another case. */
  readonly code?: string | undefined;
  readonly span: Span;
}

interface OldFinding extends OldKind, Partial<Omit<FindingFacts, "span" | "details">> {
  readonly claim?: string | undefined;
  /** Marks an assignment of a hidden race. */
  readonly hiddenFrom?: readonly string[] | undefined;
  /** Marks a fair action that omits variables. */
  readonly unassigned?: readonly string[] | undefined;
}

interface OldNote extends OldKind, Pick<RemarkDetails, "entry" | "part" | "isEarly"> {
  readonly name: string;
  readonly message: string;
  /** Like `code`. */
  readonly weakness?: string | undefined;
  readonly details?: RemarkDetails | undefined;
}

type OldCaveat = Omit<Caveat, "code" | "race" | "isStopped">;

export function migrateResult(stored: StoredCheck): CheckResult {
  const { findings = [], notes = [], assumes = {}, crashCaveats = [], callCaveat, ownRemarks = [], ...result } = stored;
  const assignments = findings.filter(({ hiddenFrom }) => hiddenFrom !== undefined);
  const remarks = result.remarks ?? [
    ...findings.filter((each) => !assignments.includes(each)).map((each) => migrateFinding(each, result.claims)),
    // A note with a trace was stored twice.
    ...notes.filter((note) => !ownRemarks.some(({ message }) => message === note.message)).map(migrateNote),
    ...(callCaveat ? migrateRace(callCaveat, assignments) : []),
    ...crashCaveats.flatMap((caveat) => remarksOnCaveat({ ...caveat, code: caveat.kind })),
    ...ownRemarks.map(withDetails),
    ...remarksOnAssumed(assumes),
  ];
  const claims = result.remarks ? result.claims : result.claims.map(migrateClaim);
  return { ...result, claims, faults: result.faults.map(migrateFault), cut: migrateCut(result.cut), remarks };
}

const OF_CLAIMS = "(?:inductive |step )?invariant|property|reachable|always possible|(?:step )?refines";
const SUBJECT = new RegExp(`^(${OF_CLAIMS}|constraint|postcondition|done when)(?: (.+))?$`);

/** The subject was stored only in `during`. */
function migrateFault(found: FaultResult): FaultResult {
  const [, kind, name = ""] = found.step || found.subject ? [] : (SUBJECT.exec(found.during) ?? []);
  return kind === undefined ? found : { ...found, subject: { kind: kind as FaultSubject["kind"], name } };
}

/** This fact was stored only in a sentence. */
function migrateClaim(claim: ClaimResult): ClaimResult {
  return claim.reason?.endsWith("first violation") ? { ...claim, isLeftAtViolation: true } : claim;
}

function migrateCut(cut: StoredCheck["cut"]): Cut | undefined {
  return cut && "isBySpec" in cut ? { kind: "exit", ...(cut.isAccepted && { isAccepted: true }) } : cut;
}

function migrateFinding(old: OldFinding, claims: readonly ClaimResult[]): Remark {
  const code = old.unassigned ? "fair action omits variables" : (old.code ?? old.kind);
  const details = {
    ...(old.message !== undefined &&
      ["step never taken", "step changes nothing"].includes(code) && { isOfAlgorithm: true }),
    ...(old.unassigned && { unassigned: old.unassigned }),
    ...(old.message === undefined && code === "view assumed" && { isUnexplained: true }),
  };
  const maxPending = claims.find(({ span }) => span?.start === old.span.start)?.linearizable?.maxPending;
  const facts = { ...old, name: old.claim ?? old.name ?? "", maxPending, details };
  if (rowOf({ code })?.group === "finding") return findingOn(code as CodeOf<"finding">, facts);
  return { code, level: "doubt", claims: old.claim ? [old.claim] : [], span: old.span, message: old.message ?? code };
}

function migrateNote({ kind, weakness = kind, code = weakness, details, ...note }: OldNote): Remark {
  const { name, span, message } = note;
  if (rowOf({ code })?.group !== "note") return { code, level: "note", claims: [name], span, message };
  return noteOn(code as CodeOf<"note">, { ...(code === "variable grows" && growthIn(message)), ...details, ...note });
}

/** These facts were stored only in sentences. */
function growthIn(message: string): RemarkDetails {
  const amount = /has reached (?:a size of )?(.+?)(?: in |[,.]|$)/.exec(message)?.[1];
  const size = /a size of (\d+)/.exec(message)?.[1];
  return { amount, gainsElements: / elements|nested values/.test(message), ...(size && { reached: Number(size) }) };
}

function migrateRace(caveat: OldCaveat, findings: readonly OldFinding[]): Remark[] {
  const claims = findings.flatMap(({ hiddenFrom = [] }) => hiddenFrom);
  const assignments = findings.map(({ span, message = "" }) => ({ span, message }));
  return remarksOnCaveat({ ...caveat, code: "hidden race", race: { claims, assignments } });
}

/** Releases up to 0.10.0 stored these details only in sentences. Later ones had another name for the caveat. */
function withDetails(remark: Remark): Remark {
  if (remark.message.startsWith("the search for races at calls"))
    return { ...remark, details: { caveat: "hidden race" } };
  const twin = /race, check with `--model ([^\s`]+)/.exec(remark.repair?.advice ?? "")?.[1];
  return twin === undefined || remark.details ? remark : { ...remark, details: { twin } };
}
