import type { Decided } from "../../../check/decide/decision.js";
import { toFaultJson, toRemarksJson, toTraceJson, version } from "../../../check/report/formats/json.js";
import type { Warning } from "../../../check/report/remarks/of-warnings.js";
import { remarksOf } from "../../../check/report/remarks/remarks.js";
import type { Source } from "../../../core/base/source.js";
import { toDiagnosticJson, toSpanJson } from "../../../core/report/diagnostics.js";
import type { ClaimProof, CounterexampleToInduction, LineProof, ProofResult, ProofVerdict } from "../result.js";
import { hasErrorVerdict } from "./verdicts.js";

/** Returns what `everystep prove --format json` writes. Traces, faults and places have the forms of `check`. */
export function formatProofJson(
  { smt: _, ...result }: Decided<ProofResult>,
  source: Source,
  warnings: readonly Warning[] = [],
): string {
  const toClaimJson = ({ span, ...claim }: ClaimProof | LineProof) => ({
    ...toVerdictJson(claim, source),
    at: toSpanJson(span, source),
  });
  const document = {
    format: "everystep-prove",
    version,
    ...result,
    claims: result.claims.map((claim) => ({ ...toClaimJson(claim), lines: claim.lines?.map(toClaimJson) })),
    openLemmas: result.openLemmas?.map(toClaimJson),
    smallSearch: result.smallSearch && { ...result.smallSearch, remarks: undefined },
    remarks: toRemarksJson(remarksOf(result, warnings), source),
    errors: hasErrorVerdict(result) ? toVerdictJson(result.errors, source) : undefined,
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

function toVerdictJson({ trace, fault, refusal, obstacle, counterexample, ...verdict }: ProofVerdict, source: Source) {
  const part = obstacle?.conjunct;
  return {
    ...verdict,
    trace: trace && toTraceJson(trace),
    fault: fault && toFaultJson(fault, source),
    refusal: refusal && toDiagnosticJson(refusal, source),
    obstacle: obstacle && { ...obstacle, conjunct: part && { text: part.text, at: toSpanJson(part.span, source) } },
    counterexample: counterexample && toCounterexampleJson(counterexample, source),
  };
}

function toCounterexampleJson({ trace, relevant, error, ...others }: CounterexampleToInduction, source: Source) {
  return {
    ...others,
    trace: toTraceJson(trace),
    relevant: relevant.map((slot) => trace.variables[slot]?.name),
    error: error && { ...error.fault, span: undefined, at: toSpanJson(error.fault.span, source), step: error.step },
  };
}
