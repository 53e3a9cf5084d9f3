import type { AdviceOptions } from "../../../check/report/advice/after-check.js";
import { formatWhyLines } from "../../../check/report/explain-violation.js";
import { REPORT_WIDTH, wrapWords } from "../../../check/report/fill-lines.js";
import { formatCauseLines, formatFaultLines } from "../../../check/report/runtime-errors.js";
import { formatClaimBlock } from "../../../check/report/text.js";
import { formatTraceLines, type SourceDisplay } from "../../../check/report/trace.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { formatDiagnostic } from "../../../core/report/diagnostics.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatLocatedLines, marginOf } from "../../../core/report/source-excerpt.js";
import type { ClaimProof, CounterexampleToInduction, ProofObstacle, ProofResult, ProofVerdict } from "../result.js";
import { formatSize } from "./verdicts.js";

export interface ProofDisplay extends SourceDisplay, Pick<AdviceOptions, "outline"> {
  /** True if a claim that needs found lemmas shows its counterexample to induction without them. */
  readonly why?: boolean | undefined;
}

/** A claim that fails only at large values can have thousands of steps. */
const MAX_STEPS = 40;

/** Returns a block for each trace, refusal and counterexample to induction. Verdicts may share one. */
export function formatEvidence(result: ProofResult, display: ProofDisplay): string[][] {
  const claims = [...result.claims, ...(result.openLemmas ?? [])];
  const subjects = [
    { verdict: result.errors, claim: undefined },
    ...claims.map((claim) => ({ verdict: claim, claim })),
  ];
  const blocks = [
    ...subjects.filter(({ verdict }) => !verdict.waitsFor),
    ...subjects.filter(({ verdict }) => verdict.waitsFor),
  ].map(({ verdict, claim }) => formatBlock(verdict, claim, result, display));
  return [...new Map(blocks.map((lines) => [lines.join("\n"), lines])).values()];
}

function formatBlock(
  verdict: ProofVerdict,
  claim: ClaimProof | undefined,
  result: ProofResult,
  display: ProofDisplay,
): string[] {
  const { status, refusal, obstacle, counterexample } = verdict;
  const withSize = ([title, ...rest]: string[], at: ProofVerdict | CounterexampleToInduction): string[] =>
    title === undefined ? [] : [title.replace(/:$/, () => `${formatSize(result, at)}:`), ...rest];
  if (status === "fails") return withSize(formatFailure(verdict, claim, display), verdict);
  if (refusal !== undefined) return [formatDiagnostic(refusal, display.source, display.style).trimEnd()];
  // A real failure may be the reason for the other counterexamples, and would scroll away behind them.
  const isWanted = display.why || (status === "undecided" && result.status !== "fails" && !verdict.waitsFor);
  if (!isWanted) return [];
  if (counterexample === undefined) return obstacle ? formatOpenStep(obstacle, claim, display) : [];
  const subject = counterexample.error === undefined ? claim : undefined;
  return withSize(formatInductionBlock(counterexample, subject, verdict, display), counterexample);
}

const nameOf = (claim: ClaimProof | undefined): string => (claim ? sanitize(claim.name) : "the absence of errors");

function formatOpenStep(obstacle: ProofObstacle, claim: ClaimProof | undefined, display: ProofDisplay): string[] {
  const place =
    obstacle.step === undefined ? "the initial states" : `the step ${sanitize(obstacle.step)}, given all invariants`;
  return [
    `${display.style.caution(`A gap in the proof of ${nameOf(claim)}`)}:`,
    "",
    ...wrapWords(`The solver found neither a proof nor a counterexample for ${place}.`, REPORT_WIDTH),
    ...formatConjunctLines("It cannot show this part:", obstacle, display),
  ];
}

function formatConjunctLines(lead: string, obstacle: ProofObstacle | undefined, display: ProofDisplay): string[] {
  const { source, style } = display;
  if (obstacle?.conjunct === undefined) return [];
  const { text, span } = obstacle.conjunct;
  if (source === undefined) return ["", lead, `  ${sanitize(text)}`];
  const margin = Math.max(4, marginOf(source, span));
  return ["", lead, ...formatLocatedLines(source, span, { style, margin, mark: "^", paint: style.caution })];
}

function formatFailure(verdict: ProofVerdict, claim: ClaimProof | undefined, display: ProofDisplay): string[] {
  const { fault, trace, why, reason } = verdict;
  // A gap could hide where a loop begins.
  const options = { ...display, maxSteps: display.full || trace?.loop?.back ? undefined : MAX_STEPS };
  if (fault !== undefined) return formatFaultLines(fault, options);
  if (claim === undefined) return [];
  const kind = verdict.waits ? "deadlock" : claim.kind;
  return formatClaimBlock({ ...claim, kind, status: "fails", within: [], reason, trace, why }, options);
}

function formatInductionBlock(
  { trace, relevant, why, error }: CounterexampleToInduction,
  claim: ClaimProof | undefined,
  { status, obstacle, waitsFor }: ProofVerdict,
  display: ProofDisplay,
): string[] {
  const { style, full } = display;
  const name = nameOf(claim);
  const named = trace.variables.filter((each) => !isInternal(each));
  const slots = full || relevant.length === named.length ? undefined : relevant;
  const marked = error === undefined ? `this step breaks ${name}` : undefined;
  const options = { ...display, slots, marked, hasBindings: true, causes: why && [why, ...why.parts] };
  const where =
    claim?.kind === "step invariant" ? "of the step from state 0 to state 1" : `in state ${trace.states.length - 1}`;
  const cause = error ? formatCauseLines(error.fault, display) : why && formatWhyLines(name, why, where, style);
  const hope = claim === undefined ? "the error may never happen" : `${name} may still be true`;
  const omission = slots === undefined ? "" : " It lists only the variables that matter.";
  const [without, meaning] =
    status === "proved"
      ? [" without the lemmas", "The proof excludes state 0."]
      : waitsFor
        ? [
            " without the unproved invariants",
            `They may exclude state 0, so prove ${joinWords(waitsFor.map(sanitize))} first.`,
          ]
        : ["", `State 0 need not be reachable, so ${hope}.${omission}`];
  return [
    `${style.caution(`A counterexample to induction for ${name}`)}${without}:`,
    "",
    ...formatTraceLines(trace, options, error?.step),
    ...(cause === undefined ? [] : ["", ...cause]),
    ...formatConjunctLines(`The step breaks this part of ${name}:`, obstacle, display),
    "",
    ...wrapWords(meaning, REPORT_WIDTH),
  ];
}
