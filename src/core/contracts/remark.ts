import type { Span } from "../base/source.js";
import type { Assumed } from "./assumed.js";
import type { CrashRepair } from "./crash-caveat.js";
import type { Cut } from "./cut.js";
import type { ClaimResult, FaultResult } from "./result.js";

/*
 * A result has one list of remarks, all of one form. The code of each has a row in `REMARKS`:
 *
 *     remarkOn("busy wait", { claims: ["deadlock"], span, message: "P waits for ever at `spin`" })
 */

export interface HasRemarks {
  /** All that qualifies the verdicts. */
  readonly remarks: readonly Remark[];
}

/** Something that a verdict rests on, or that puts it in doubt. Later releases may add codes and levels. */
export interface Remark {
  readonly code: string;
  /** `doubt`, `open`, `caveat`, `assumption` or `note`. Any other level counts as `caveat`. */
  readonly level: string;
  /** The names of the claims that it qualifies. Empty if it is about the spec alone. */
  readonly claims: readonly string[];
  readonly span: Span;
  /** A clause without a full stop, with code in backquotes. */
  readonly message: string;
  readonly evidence?: RemarkEvidence | undefined;
  readonly repair?: CrashRepair | undefined;
  readonly details?: RemarkDetails | undefined;
}

/** The facts of a message on which code decides. */
export interface RemarkDetails extends Assumed {
  /** The step, label, variable, constraint, view or claim that the remark is about. */
  readonly name?: string | undefined;
  /** `depends on atomicity`: the model of the spec that equals the one of the repair. */
  readonly twin?: string | undefined;
  /** The code of the failure that an unfinished search has sought, such as `crash at done`. */
  readonly caveat?: string | undefined;
  /** The limit that has ended that search. */
  readonly cut?: Cut | undefined;
  /** True if that search never returned. */
  readonly isStopped?: boolean | undefined;
  /** `hidden race`: the assignments that have no step of their own. */
  readonly assignments?: readonly { readonly span: Span; readonly message: string }[] | undefined;
  /** `variable grows`: the field that grows, like `node[n].term`. Omitted if the whole variable does. */
  readonly part?: string | undefined;
  /** `variable grows`: true if it has grown only a few times, as it does in a finite model too. */
  readonly isEarly?: boolean | undefined;
  /** `variable grows`: false if only its numbers or strings grow. */
  readonly gainsElements?: boolean | undefined;
  /** `variable grows`: the greatest absolute value, if a number grows. */
  readonly reached?: number | undefined;
  /** `variable grows`: its size in words, like `12 elements`. */
  readonly amount?: string | undefined;
  /** `predicate not checked`: the line of a configuration that checks it. */
  readonly entry?: string | undefined;
  /** `branch never taken`: the message without its mention of the constraints. */
  readonly unscoped?: string | undefined;
  /** `step never taken`: true if it is taken, but never ends inside a rung. Only the search of that rung has this. */
  readonly isOfRung?: boolean | undefined;
  /** `step never taken`, `step changes nothing`: true if the message names a part of a PlusCal algorithm. */
  readonly isOfAlgorithm?: boolean | undefined;
  /** `fair action omits variables`: the variables of its subscript to which it gives no value. */
  readonly unassigned?: readonly string[] | undefined;
  /** `view assumed`: true if the message does not say what the view hides. Only stored files have this. */
  readonly isUnexplained?: boolean | undefined;
  /** `view exact`: the name of the view. */
  readonly view?: string | undefined;
}

/** The failures that a remark is about, with their traces. */
export interface RemarkEvidence {
  readonly claims: readonly ClaimResult[];
  readonly faults: readonly FaultResult[];
  /** Present if the traces are those of an edited copy of the spec: "with a label after the call". */
  readonly premise?: string | undefined;
  /** True if that copy is the spec with the repair of the remark. */
  readonly isRepaired?: boolean | undefined;
  /** Present if the repair adds a model, and the traces are of that model: its name. */
  readonly model?: string | undefined;
}

export type RemarkLevel = "doubt" | "open" | "caveat" | "assumption" | "note";

/** What shows a remark. Only `all states` needs a complete search. */
export type RemarkBasis = "text" | "witness" | "all states";

export const REMARKS = {
  "atomic registers assumed": { level: "assumption", basis: "text" },
  "atomic steps assumed": { level: "assumption", basis: "text" },
  "atomicity undecided": { level: "note", basis: "witness" },
  "bound raised": { level: "note", basis: "text" },
  "busy wait": { level: "doubt", basis: "witness" },
  "busy wait may be meant": { level: "caveat", basis: "witness" },
  "busy wait undecided": { level: "note", basis: "witness" },
  "call seen before its first step": { level: "note", basis: "text" },
  "call without an arm": { level: "caveat", basis: "text" },
  "change never visible": { level: "doubt", basis: "all states" },
  "change not visible so far": { level: "caveat", basis: "witness" },
  "checked only if named": { level: "note", basis: "text" },
  "community module": { level: "assumption", basis: "text" },
  "continuous time": { level: "note", basis: "witness" },
  "depends on atomicity": { level: "caveat", basis: "witness" },
  "disjunct may be swallowed": { level: "note", basis: "text" },
  "doubts unexamined": { level: "caveat", basis: "text" },
  "end undecided": { level: "note", basis: "witness" },
  "ends while done when is false": { level: "caveat", basis: "witness" },
  "fails between ticks": { level: "note", basis: "witness" },
  "fails within a step": { level: "caveat", basis: "witness" },
  "finding in other version": { level: "doubt", basis: "all states" },
  "forced branch undecided": { level: "caveat", basis: "witness" },
  "ghosts assumed": { level: "assumption", basis: "text" },
  "half ticks": { level: "note", basis: "witness" },
  "half ticks undecided": { level: "note", basis: "witness" },
  "one clock": { level: "note", basis: "witness" },
  "only the initial state": { level: "doubt", basis: "text" },
  "local joins an access": { level: "caveat", basis: "witness" },
  "local undecided": { level: "caveat", basis: "witness" },
  "loop may hang": { level: "caveat", basis: "witness" },
  "no crash within broadcast": { level: "caveat", basis: "text" },
  "no overflow assumed": { level: "assumption", basis: "text" },
  "order of accesses assumed": { level: "assumption", basis: "text" },
  "own module": { level: "assumption", basis: "text" },
  "possible busy wait": { level: "open", basis: "witness" },
  "property assumed": { level: "doubt", basis: "text" },
  "program reads a ghost": { level: "caveat", basis: "text" },
  "random constant": { level: "caveat", basis: "text" },
  "random sample": { level: "doubt", basis: "witness" },
  "record not matched": { level: "caveat", basis: "witness" },
  "search without view": { level: "note", basis: "witness" },
  "shared fifo": { level: "assumption", basis: "text" },
  "stack too small": { level: "caveat", basis: "text" },
  "swallowed disjunct": { level: "doubt", basis: "witness" },
  "variant unfinished": { level: "open", basis: "witness" },
  "view exact": { level: "note", basis: "text" },
  "wait after write": { level: "doubt", basis: "witness" },
  "wait after write may matter": { level: "note", basis: "witness" },
  "wait after write undecided": { level: "caveat", basis: "text" },
  "whole ticks": { level: "assumption", basis: "text" },

  "always over an empty set": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "arm never used": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "calls never overlap": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "fair action omits variables": { group: "finding", level: "doubt", basis: "all states", about: "liveness" },
  "fair to nothing": { group: "finding", level: "doubt", basis: "all states", about: "liveness" },
  "label never reached": { group: "finding", level: "doubt", basis: "all states" },
  "leads from nowhere": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "left side never true": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "needs no step": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "no claim depends on": { group: "finding", level: "doubt", basis: "all states" },
  "no fair behaviour": { group: "finding", level: "doubt", basis: "all states", about: "liveness" },
  "object never read": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "result never checked": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "step changes nothing": { group: "finding", level: "doubt", basis: "all states", about: "deadlock" },
  "step never taken": { group: "finding", level: "doubt", basis: "all states" },
  "true of every behaviour": { group: "finding", level: "doubt", basis: "all states", about: "one claim" },
  "fair branch only stutters": { group: "finding", level: "doubt", basis: "witness", about: "liveness" },
  "symmetry broken": { group: "finding", level: "doubt", basis: "witness" },
  "update outside domain": { group: "finding", level: "doubt", basis: "witness", about: "all" },
  "class not used": { group: "finding", level: "doubt", basis: "text", about: "all" },
  "equal values add once": { group: "finding", level: "doubt", basis: "text", about: "all" },
  "model checks no claim": { group: "finding", level: "doubt", basis: "text" },
  "no model checks": { group: "finding", level: "doubt", basis: "text" },
  "procedure never called": { group: "finding", level: "doubt", basis: "text" },
  "view assumed": { group: "finding", level: "doubt", basis: "text", about: "all" },
  // A constraint is the scope of the verdict, which then says *holds within*.
  "cut off by a constraint": { group: "finding", level: "note", basis: "witness" },

  "beyond pending undecided": { group: "note", level: "note", basis: "all states", about: "one claim" },
  "branch never taken": { group: "note", level: "note", basis: "all states" },
  "idle part": { group: "note", level: "note", basis: "all states", about: "one claim" },
  "unchanged variables": { group: "note", level: "note", basis: "all states", about: "one claim" },
  "orders of calls grow": { group: "note", level: "note", basis: "witness", about: "one claim" },
  "possible hidden race": { group: "note", level: "note", basis: "witness", about: "one claim" },
  "search slowed": { group: "note", level: "note", basis: "witness" },
  "variable grows": { group: "note", level: "note", basis: "witness" },
  "definition reads old value": { group: "note", level: "note", basis: "text" },
  "one element guessed": { group: "note", level: "note", basis: "text" },
  "predicate not checked": { group: "note", level: "note", basis: "text" },

  "crash at done": { group: "caveat", level: "caveat", basis: "witness" },
  "crash at done undecided": { group: "caveat", level: "caveat", basis: "witness" },
  "hidden race": { group: "caveat", level: "doubt", basis: "witness" },
  "hidden race undecided": { group: "caveat", level: "caveat", basis: "witness" },
  "possible only by crash": { group: "caveat", level: "caveat", basis: "witness" },
  "possible only by crash undecided": { group: "caveat", level: "caveat", basis: "witness" },
  // A `reachable` is often meant to need a crash.
  "reachable only by crash": { group: "caveat", level: "note", basis: "witness" },
  "reachable only by crash undecided": { group: "caveat", level: "note", basis: "witness" },

  "fairness assumed": { group: "assumption", level: "assumption", basis: "text", about: "liveness" },
  "senders wait": { group: "assumption", level: "assumption", basis: "text", about: "all" },
  "translation not current": { group: "translation", level: "caveat", basis: "text" },
} as const satisfies Record<string, Row>;

/** Remarks that a report lays out together, and that are joined by one rule. A new one is `general`. */
export type RemarkGroup = "general" | "finding" | "note" | "caveat" | "assumption" | "translation";

interface Row {
  readonly group?: RemarkGroup;
  readonly level: RemarkLevel;
  readonly basis: RemarkBasis;
  /** Apart from `one claim`, a later search can still refute these claims. So `remarksOf` names them at the end. */
  readonly about?: "one claim" | "all" | "liveness" | "deadlock";
}

export type RemarkCode = keyof typeof REMARKS;

export type CodeOf<Group> = { [C in RemarkCode]: (typeof REMARKS)[C] extends { group: Group } ? C : never }[RemarkCode];

/** A saved run can have the code of a later release. */
export function rowOf({ code }: Pick<Remark, "code">): Row | undefined {
  return REMARKS[code as RemarkCode];
}

export function isInGroup(group: RemarkGroup, remark: Remark): boolean {
  const own = rowOf(remark)?.group ?? "general";
  // A list of notes has no room for a trace.
  return group === (own === "note" && remark.evidence !== undefined ? "general" : own);
}

export function listRemarks(group: RemarkGroup, { remarks }: HasRemarks): Remark[] {
  return remarks.filter((each) => isInGroup(group, each));
}

export function hasRemark({ remarks }: HasRemarks, ...codes: RemarkCode[]): boolean {
  return remarks.some((each) => codes.some((code) => code === each.code));
}

/** Returns the name of what a finding or a note is about. Other remarks have an empty one. */
export function subjectOf({ details }: Remark): string {
  return details?.name ?? "";
}

export function needsAllStates(remark: Remark): boolean {
  return rowOf(remark)?.basis === "all states";
}

export function remarkOn(code: RemarkCode, content: Omit<Remark, "code" | "level">): Remark {
  return { code, level: REMARKS[code].level, ...content };
}

export function withRemarks<R extends HasRemarks>(result: R, remarks: readonly Remark[]): R {
  return remarks.length === 0 ? result : { ...result, remarks: [...result.remarks, ...remarks] };
}

export function withoutRemarks<R extends HasRemarks>(result: R, isDropped: (remark: Remark) => boolean): R {
  return { ...result, remarks: result.remarks.filter((each) => !isDropped(each)) };
}

/** Puts `remarks` in the place of all of this group. */
export function replaceRemarks<R extends HasRemarks>(group: RemarkGroup, result: R, remarks: readonly Remark[]): R {
  return { ...result, remarks: [...result.remarks.filter((each) => !isInGroup(group, each)), ...remarks] };
}
