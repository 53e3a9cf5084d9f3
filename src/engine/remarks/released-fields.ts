import type { Span } from "../../base/source.js";
import { type Assumed, assumedBy, remarksOnAssumed } from "../assumed.js";
import type { Finding, UnplacedFinding } from "../finding.js";
import type { CheckNote, UnplacedNote } from "../note.js";
import {
  type AnyRemark,
  type DetailedRemark,
  type HasRemarks,
  isOfForm,
  listRemarks,
  type RemarkCode,
} from "../remark.js";
import type { CallCaveat, CheckResult, CheckVerdicts, CrashCaveat } from "../result.js";
import type { SimulationResult } from "../simulation-result.js";

/*
 * The library, JSON, saved runs and checkpoints have six fields in place of `remarks`. This file makes them, and
 * reads them back. Their kinds are frozen, because a release refuses a saved run with an unknown one.
 */

export type ReleasedFinding = UnplacedFinding & { readonly span: Span };

/** A remark on a check. Unlike a finding, it changes no exit status, even with `--strict`. */
export type ReleasedNote = UnplacedNote & Pick<CheckNote, "span" | "details">;

export interface ReleasedFields {
  readonly findings: readonly ReleasedFinding[];
  /** Omitted if there are none. */
  readonly notes?: readonly ReleasedNote[] | undefined;
  /** Omitted if the verdicts assume neither fairness nor that a `send` waits. */
  readonly assumes?: Assumed | undefined;
  /** At most one of each kind. Omitted if there are none. */
  readonly crashCaveats?: readonly CrashCaveat[] | undefined;
  readonly callCaveat?: CallCaveat | undefined;
  /** The remarks that have no other field. `remarksOf` returns all. Omitted if there are none. */
  readonly ownRemarks?: readonly DetailedRemark[] | undefined;
}

export interface ReleasedCheck extends CheckVerdicts, ReleasedFields {}

export interface ReleasedSimulation
  extends Omit<SimulationResult, "remarks" | "earlierSamples">,
    Pick<ReleasedFields, "notes" | "ownRemarks"> {}

interface ReleasedSearch extends Pick<ReleasedFields, "findings" | "callCaveat" | "ownRemarks"> {
  readonly notes: readonly ReleasedNote[];
}

interface HasSearch extends HasRemarks {
  readonly smallSearch?: HasRemarks | undefined;
}

/** The caveat of a proof has the kind `crash at done`, and its traces have the label of the repair. */
export type WithReleasedSearch<Proof extends HasSearch> = Omit<Proof, keyof HasSearch> &
  Pick<ReleasedFields, "crashCaveats" | "ownRemarks"> & {
    readonly smallSearch?: (Omit<NonNullable<Proof["smallSearch"]>, "remarks"> & ReleasedSearch) | undefined;
  };

/** The codes that have no kind of their own, and what stands for each. `hiddenFrom` marks a hidden race. */
const BORROWED: Partial<Record<RemarkCode, Partial<UnplacedFinding | UnplacedNote>>> = {
  "hidden race": { kind: "step never taken" },
  "procedure never called": { kind: "step never taken", code: "procedure never called" },
  "calls never overlap": { kind: "always over an empty set", code: "calls never overlap" },
  "arm never used": { kind: "left side never true", code: "arm never used" },
  "result never checked": { kind: "true of every behaviour", code: "result never checked" },
  "object never read": { kind: "true of every behaviour", code: "object never read" },
  "idle part": { kind: "branch never taken", weakness: "idle part" },
  "unchanged variables": { kind: "branch never taken", weakness: "unchanged variables" },
  "possible hidden race": { kind: "branch never taken", code: "possible hidden race" },
  "beyond pending undecided": { kind: "branch never taken", code: "beyond pending undecided" },
  "orders of calls grow": { kind: "variable grows", code: "orders of calls grow" },
};

export function toReleasedCheck({ standstill, countsAfterDeadlock, ...result }: CheckResult): ReleasedCheck {
  const { findings, ...others } = toReleasedFields(result);
  return {
    ...replaceMember(result, "remarks", { findings }),
    ...others,
    ...(countsAfterDeadlock && { countsAfterDeadlock }),
  };
}

export function toReleasedSimulation(result: SimulationResult): ReleasedSimulation {
  const { findings, ...others } = toReleasedFields(result);
  return replaceMember(result, "remarks", others);
}

export function toReleasedProof<Proof extends HasSearch>({ remarks, ...result }: Proof): WithReleasedSearch<Proof> {
  const { findings, ...others } = toReleasedFields({ remarks });
  const search = result.smallSearch;
  const smallSearch =
    search && replaceMember(search, "remarks", { ...{ findings, notes: [] }, ...toReleasedFields(search) });
  return { ...result, ...(smallSearch && { smallSearch }), ...others } as WithReleasedSearch<Proof>;
}

/** Keeps the order of the members, which JSON shows. */
function replaceMember<T extends object, Name extends keyof T, New extends object>(whole: T, name: Name, by: New) {
  const members = Object.entries(whole).flatMap((each) => (each[0] === name ? Object.entries(by) : [each]));
  return Object.fromEntries(members) as Omit<T, Name> & New;
}

export function toReleasedFields(result: HasRemarks): ReleasedFields {
  const assumes = assumedBy(result);
  const notes = listRemarks("note", result).map((note) => withKind(note) as ReleasedNote);
  const ownRemarks = listRemarks("worded", result);
  const caveats = listRemarks("caveat", result).map(({ isStopped, ...caveat }) => caveat);
  const [callCaveat] = caveats.flatMap(({ code, ...rest }) => (code === "label at a call" ? rest : []));
  const crashCaveats = caveats.flatMap(({ code, ...rest }) =>
    code === "label at a call" ? [] : { kind: code, ...rest },
  );
  return {
    findings: listRemarks("finding", result).map((finding) => withKind(finding) as ReleasedFinding),
    ...(assumes && { assumes }),
    ...(notes.length > 0 && { notes }),
    ...(callCaveat && { callCaveat }),
    ...(crashCaveats.length > 0 && { crashCaveats }),
    ...(ownRemarks.length > 0 && { ownRemarks }),
  };
}

export function withKind({ code, laterCode, ...rest }: Finding | CheckNote): { readonly kind: string } {
  return { kind: code, ...BORROWED[code], ...(laterCode !== undefined && { code: laterCode }), ...rest };
}

/** Reads the result of a check, a simulation or a proof. */
export function fromReleased<R extends Partial<ReleasedFields>>(result: R): Omit<R, keyof ReleasedFields> & HasRemarks {
  const { findings = [], notes = [], assumes, crashCaveats = [], callCaveat, ownRemarks = [], ...rest } = result;
  const remarks: AnyRemark[] = [
    ...[...findings, ...notes].map(withCode),
    ...(callCaveat ? [{ ...callCaveat, code: "label at a call" } as const] : []),
    ...crashCaveats.map(({ kind, ...caveat }) => ({ ...caveat, code: kind })),
    ...ownRemarks,
    ...remarksOnAssumed(assumes ?? {}),
  ];
  // The remarks take the place of the first field in the order of the members.
  const order = Object.fromEntries(Object.keys(result).map((name) => [name in rest ? name : "remarks", undefined]));
  return { ...order, ...rest, remarks: remarks.map(withFormerDetails) };
}

function withCode(released: ReleasedFinding | ReleasedNote): Finding | CheckNote {
  const { kind, code, weakness, ...rest } = released as ReleasedNote;
  const isRace = "hiddenFrom" in released && released.hiddenFrom !== undefined;
  const own = (isRace ? "hidden race" : (code ?? weakness)) as RemarkCode;
  const isKnown = BORROWED[own]?.kind === kind && rest.message !== undefined;
  return { ...rest, code: isKnown ? own : kind, ...(!isKnown && own !== undefined && { laterCode: own }) } as CheckNote;
}

/** Releases up to 0.10.0 stored these details only in their sentences. A remark of this release has them already. */
function withFormerDetails(remark: AnyRemark): AnyRemark {
  if (!(isOfForm("worded", remark) || isOfForm("note", remark)) || remark.details) return remark;
  const { code, message } = remark;
  if (code === "variable grows") {
    const size = /a size of (\d+)/.exec(message)?.[1];
    const gainsElements = / elements|nested values/.test(message);
    return { ...remark, details: { gainsElements, ...(size && { reached: Number(size) }) } };
  }
  if (message.startsWith("the search for races at calls")) return { ...remark, details: { caveat: "label at a call" } };
  const twin =
    "repair" in remark ? /race, check with `--model ([^\s`]+)/.exec(remark.repair?.advice ?? "")?.[1] : undefined;
  return twin === undefined ? remark : { ...remark, details: { twin } };
}
