import { isInternal } from "../../engine/scopes.js";
import { formatDiagnostic } from "../../report/diagnostics.js";
import { formatWhyLines } from "../../report/explain-violation.js";
import { REPORT_WIDTH, wrapWords } from "../../report/fill-lines.js";
import { sanitize } from "../../report/printable-text.js";
import { formatCauseLines, formatFaultLines } from "../../report/runtime-errors.js";
import { formatClaimBlock } from "../../report/text.js";
import { formatTraceLines, type SourceDisplay } from "../../report/trace.js";
import type { ClaimProof, CounterexampleToInduction, ProofResult, ProofVerdict } from "../result.js";
import { formatSize } from "./verdicts.js";

export interface ProofDisplay extends SourceDisplay {
  /** True if a claim that needs found lemmas shows its counterexample to induction without them. */
  readonly why?: boolean | undefined;
}

/** A claim that fails only at large values can have thousands of steps. */
const MAX_STEPS = 40;

/** Returns a block for each trace, refusal and counterexample to induction. Verdicts may share one. */
export function formatEvidence(result: ProofResult, display: ProofDisplay): string[][] {
  const blocks = [
    formatBlock(result.errors, undefined, result, display),
    ...result.claims.map((claim) => formatBlock(claim, claim, result, display)),
  ];
  return [...new Map(blocks.map((lines) => [lines.join("\n"), lines])).values()];
}

function formatBlock(
  verdict: ProofVerdict,
  claim: ClaimProof | undefined,
  result: ProofResult,
  display: ProofDisplay,
): string[] {
  const { status, refusal, counterexample } = verdict;
  const withSize = ([title, ...rest]: string[], at: ProofVerdict | CounterexampleToInduction): string[] =>
    title === undefined ? [] : [title.replace(/:$/, () => `${formatSize(result, at)}:`), ...rest];
  if (status === "fails") return withSize(formatFailure(verdict, claim, display), verdict);
  if (refusal !== undefined) return [formatDiagnostic(refusal, display.source, display.style).trimEnd()];
  // A real failure may be the reason for the other counterexamples, and would scroll away behind them.
  const isWanted = display.why || (status === "undecided" && result.status !== "fails");
  if (counterexample === undefined || !isWanted) return [];
  const subject = counterexample.error === undefined ? claim : undefined;
  return withSize(formatInductionBlock(counterexample, subject, status === "proved", display), counterexample);
}

function formatFailure(verdict: ProofVerdict, claim: ClaimProof | undefined, display: ProofDisplay): string[] {
  const { fault, trace, why, reason } = verdict;
  const options = { ...display, maxSteps: display.full ? undefined : MAX_STEPS };
  if (fault !== undefined) return formatFaultLines(fault, options);
  return claim ? formatClaimBlock({ ...claim, status: "fails", within: [], reason, trace, why }, options) : [];
}

function formatInductionBlock(
  { trace, relevant, why, error }: CounterexampleToInduction,
  claim: ClaimProof | undefined,
  isProved: boolean,
  display: ProofDisplay,
): string[] {
  const { style, full } = display;
  const name = claim === undefined ? "the absence of errors" : sanitize(claim.name);
  const named = trace.variables.filter((each) => !isInternal(each));
  const slots = full || relevant.length === named.length ? undefined : relevant;
  const marked = error === undefined ? `this step breaks ${name}` : undefined;
  const options = { ...display, slots, marked, hasBindings: true, causes: why && [why, ...why.parts] };
  const where =
    claim?.kind === "step invariant" ? "of the step from state 0 to state 1" : `in state ${trace.states.length - 1}`;
  const cause = error ? formatCauseLines(error.fault, display) : why && formatWhyLines(name, why, where, style);
  const hope = claim === undefined ? "the error may never happen" : `${name} may still be true`;
  const meaning = isProved ? "The proof excludes state 0." : `State 0 need not be reachable, so ${hope}.`;
  const omission = slots === undefined ? "" : " It lists only the variables that matter.";
  return [
    `${style.caution(`A counterexample to induction for ${name}`)}${isProved ? " without the lemmas" : ""}:`,
    "",
    ...formatTraceLines(trace, options, error?.step),
    ...(cause === undefined ? [] : ["", ...cause]),
    "",
    ...wrapWords(isProved ? meaning : meaning + omission, REPORT_WIDTH),
  ];
}
