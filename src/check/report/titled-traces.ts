import { isRefinement } from "../../core/base/claims.js";
import type { CrashEdit } from "../../core/contracts/crash-caveat.js";
import type { History } from "../../core/contracts/history.js";
import type { Remark } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult, Explanation, Trace, TraceStep } from "../../core/contracts/result.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { isUntraced } from "../../core/verdict/untraced.js";
import { formatBlocked } from "./blocked-steps.js";
import { formatClaimName, inOrderOfTraces, isWalk } from "./claims.js";
import { formatWhen } from "./loop-fairness.js";
import { remarksOf } from "./remarks/remarks.js";
import { formatFaultTitle } from "./runtime-errors.js";

/** A trace of a result, with a title such as `Together fails`. */
export interface TitledTrace {
  readonly title: string;
  readonly trace: Trace;
  /** Further lines after the last state. */
  readonly notes?: readonly string[];
  /** A step that began in the last state and ended in an error. */
  readonly failing?: TraceStep | undefined;
  /** The name of the claim that the trace violates, or `deadlock`. */
  readonly violated?: string | undefined;
  /** Why the claim is false. Only a temporal claim needs it, because an invariant is evaluated again. */
  readonly why?: Explanation | undefined;
  /** The calls along the trace, if the claim is `linearizable`. */
  readonly history?: History | undefined;
  /** The error of the spec in which the trace ends. */
  readonly error?: string | undefined;
  /** Present if the trace is that of a variant of the spec. `edits` turn the spec into it. */
  readonly variant?: { readonly edits: readonly CrashEdit[] | undefined } | undefined;
}

/** A trace for a table or a picture. A walk or a random run has no title. */
export type Figure = Omit<TitledTrace, "title"> & { readonly title?: string | undefined };

/** Returns the most important trace. For a simulation without a failure, that is its last run. */
export function figureOf(result: CheckResult | SimulationResult): Figure | undefined {
  if (!("runs" in result)) return firstTraceOf(result);
  const { sample: trace } = result;
  return (
    listTraces({ ...result, ...result.shortened, constraints: [] })[0] ?? (trace?.states.length ? { trace } : undefined)
  );
}

/** Returns the most important trace of the verdicts, or else the first that is evidence for a remark. */
export function firstTraceOf(result: CheckResult): TitledTrace | undefined {
  return listTraces(result)[0] ?? remarksOf(result).flatMap(listEvidence)[0];
}

function listEvidence({ evidence, repair }: Remark): TitledTrace[] {
  if (evidence === undefined) return [];
  const traces = listTraces({ ...evidence, constraints: [] });
  const { premise, isRepaired } = evidence;
  if (premise === undefined) return traces;
  const variant = { edits: isRepaired ? repair?.edits : undefined };
  return traces.map((each) => ({ ...each, title: `${sanitize(premise)}, ${each.title}`, variant }));
}

/** Returns a line that names the trace of `figureOf`. It is empty if the verdict names that trace and no other. */
export function describeFigure(result: CheckResult): string {
  const first = result.run === undefined ? firstTraceOf(result) : undefined;
  const failures = result.faults.length + result.claims.filter(({ status }) => status === "fails").length;
  if (first === undefined || (failures === 1 && !first.variant && (first.violated ?? first.error) !== undefined))
    return "";
  const when = first.trace.arbitrary ? "" : ` ${formatWhen(first.trace)}`;
  return `The output shows one trace: ${sanitize(first.title)}${when}.\n`;
}

/**
 * Returns the traces of a result, the most important first: errors, failures, witnesses, states outside a constraint.
 */
export function listTraces(
  result: Pick<CheckResult, "faults" | "claims" | "constraints" | "countsAfterDeadlock" | "run">,
): TitledTrace[] {
  const others = result.claims.filter((claim) => !isWalk(claim));
  return [
    ...result.faults
      .filter((fault) => !isUntraced(fault))
      .map((fault) => ({
        title: formatFaultTitle(fault),
        trace: fault.trace,
        failing: fault.step,
        error: formatFaultTitle(fault),
      })),
    // The counterexamples of a walk are only parts of it.
    ...listClaimTraces(result.claims.filter(isWalk), "holds").map((each) =>
      result.run ? { ...each, title: `The run ${sanitize(result.run.name)}` } : each,
    ),
    ...listClaimTraces(inOrderOfTraces(result), "fails"),
    ...listClaimTraces(others, "holds"),
    ...result.constraints.flatMap(({ name, example }) =>
      example === undefined ? [] : [{ title: `outside ${name}`, trace: example }],
    ),
  ];
}

function listClaimTraces(claims: CheckResult["claims"], status: "fails" | "holds"): TitledTrace[] {
  return claims.flatMap((claim): TitledTrace[] => {
    if (claim.status !== status || claim.trace === undefined) return [];
    const verb = claim.trace.arbitrary ? "is not inductive" : status === "fails" ? "fails" : "is reached";
    const title = `${formatClaimName(claim)} ${verb}`;
    const violated = status === "fails" ? claim.name : undefined;
    if (claim.kind === "deadlock")
      return [{ title: "deadlock", trace: claim.trace, violated, notes: formatBlocked(claim.waits ?? []) }];
    if (claim.history !== undefined) return [{ title, trace: claim.trace, violated, history: claim.history }];
    return [{ title, trace: claim.trace, violated, why: violated === undefined ? undefined : claim.why }];
  });
}

/** Groups the claims that one printed counterexample can serve. */
export function groupByTrace(claims: readonly ClaimResult[]): readonly (readonly ClaimResult[])[] {
  const groups: [ClaimResult, ...ClaimResult[]][] = [];
  for (const claim of claims) {
    const group = groups.find(([first]) => isSameTrace(plainTraceOf(first), plainTraceOf(claim)));
    if (group === undefined) groups.push([claim]);
    else group.push(claim);
  }
  return groups;
}

/** Returns a counterexample, unless its rows show something that belongs to this claim alone. */
function plainTraceOf({ status, kind, trace, choices }: ClaimResult): Trace | undefined {
  return status !== "fails" || isRefinement(kind) || choices !== undefined || trace?.arbitrary ? undefined : trace;
}

function isSameTrace(one: Trace | undefined, other: Trace | undefined): boolean {
  if (one === undefined || other === undefined || one.states.length !== other.states.length) return false;
  const stepsOf = ({ states, loop }: Trace) =>
    JSON.stringify([states.map(({ step }) => step), loop?.back && [loop.start, loop.back]]);
  const hasSameStates = one.states.every(({ values }, at) => isSameDatum(values, other.states[at]?.values));
  return hasSameStates && stepsOf(one) === stepsOf(other);
}
