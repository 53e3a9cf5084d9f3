import { type CheckResult, type ClaimResult, check, type Model, type Trace } from "everystep";
import { formatClaimName, formatOutcome } from "../../src/report/claims.js";
import { formatFailing, formatPartLines } from "../../src/report/explain-violation.js";
import { formatFinding } from "../../src/report/findings.js";
import { formatFairnessLines } from "../../src/report/loop-fairness.js";
import { formatAfterSteps } from "../../src/report/phrases.js";
import { formatFaultTitle } from "../../src/report/runtime-errors.js";
import { plain } from "../../src/report/style.js";
import { formatBasis, formatHeadline } from "../../src/report/verdict.js";
import type { SpecChoice } from "../props.js";
import type { Context } from "./calls.js";
import { compiled, diagnosticText } from "./compiled.js";

/* Checks a spec, and describes the result in words. */

export type Checked =
  | { readonly errors: readonly SpecError[] }
  | {
      readonly errors?: undefined;
      readonly result: CheckResult;
      /** `Fails: MutualExclusion.` */
      readonly headline: string;
      readonly basis: string;
      readonly outcomes: readonly Outcome[];
      readonly findings: readonly string[];
    };

export interface SpecError {
  readonly message: string;
  /** Line of the spec, counted from 1; undefined if the error is in a constant that was typed in. */
  readonly line: number | undefined;
}

/** What the run found about a claim, or an error in evaluating the spec. */
export interface Outcome {
  readonly name: string;
  readonly status: ClaimResult["status"];
  /** `fails after 18 steps` */
  readonly text: string;
  readonly trace: Trace | undefined;
  /** Why it is so, if the last state of the trace does not show it. */
  readonly reasons: readonly string[];
}

/** Bytes that a search may take. Browsers give a page about twice as much. */
const MEMORY = 2 ** 31;

interface ToCheck {
  readonly spec: SpecChoice;
  readonly seconds?: number | undefined;
  /** That of a check that was run elsewhere, which is only described. */
  readonly result?: CheckResult | undefined;
}

export async function checkSpec(
  { spec, seconds, result: known }: ToCheck,
  { signal, progress }: Context,
): Promise<Checked> {
  const { model, diagnostics, source } = await compiled(spec);
  if (model === undefined) {
    return {
      errors: diagnostics.map(({ span, ...diagnostic }) => ({
        message: diagnosticText(diagnostic),
        line: span !== undefined && span.start <= spec.text.length ? source.position(span.start).line : undefined,
      })),
    };
  }
  const result = known ?? (await check(model, { signal, seconds, memory: MEMORY, onProgress: progress }));
  return {
    result,
    headline: formatHeadline(result, plain),
    basis: formatBasis(result),
    outcomes: [...faults(result), ...result.claims.map((claim) => outcomeOf(claim, result, model))],
    findings: result.findings.map(formatFinding),
  };
}

function faults({ faults: all }: CheckResult): readonly Outcome[] {
  return all.map((each) => ({
    name: formatFaultTitle(each),
    status: "fails",
    text: each.trace.states.length === 0 ? "" : formatAfterSteps(each.trace.states.length),
    trace: each.trace.states.length === 0 ? undefined : each.trace,
    reasons: [each.fault.message, ...formatPartLines(each.fault, plain).map((line) => line.trim())],
  }));
}

function outcomeOf(claim: ClaimResult, { model: name }: CheckResult, { chosen }: Model): Outcome {
  const failing = (chosen?.expectations ?? []).flatMap((each) => (each.kind === "fails" ? [each.claim] : []));
  const selection = { expectedToFail: new Set(failing), isSelectedByName: false };
  const { trace, status } = claim;
  return {
    name: formatClaimName(claim),
    status,
    text: formatOutcome(claim, name, selection),
    trace,
    reasons: status === "fails" ? reasonsFor(claim) : [],
  };
}

function reasonsFor({ trace, why, reason }: ClaimResult): readonly string[] {
  const given = reason === undefined ? [] : [reason];
  const loop = trace?.loop;
  if (trace === undefined || loop === undefined) return given;
  const failing = (why?.failing ?? []).map((each) => formatFailing(each, trace, loop));
  return [...given, ...failing, ...formatFairnessLines(loop, plain).map((line) => line.replace("Fair:", "").trim())];
}
