import type { Diagnostic, DiagnosticRelatedInformation } from "vscode-languageserver/node";
import type { Decided } from "../../check/decide/decision.js";
import { formatBlocked } from "../../check/report/blocked-steps.js";
import { formatClaimName, formatOutcome } from "../../check/report/claims.js";
import { formatPartLines } from "../../check/report/explain-violation.js";
import { expectedToFail } from "../../check/report/formats/format-result.js";
import { formatJson } from "../../check/report/formats/json.js";
import { explainHistory } from "../../check/report/history/phrases.js";
import { formatRemarkSentence } from "../../check/report/remarks/format.js";
import { LEVELS, levelOf } from "../../check/report/remarks/levels.js";
import type { Warning } from "../../check/report/remarks/of-warnings.js";
import { remarksOf } from "../../check/report/remarks/remarks.js";
import { shownCountsOf } from "../../check/report/remarks/renumbering.js";
import { formatLoopNote } from "../../check/report/rising-loop.js";
import { formatDuring, formatFaultMessage } from "../../check/report/runtime-errors.js";
import { listShownNotes } from "../../check/report/unchecked-claims.js";
import { formatHeadline } from "../../check/report/verdict/headline.js";
import type { Span } from "../../core/base/source.js";
import { assumedBy, describeAssumed } from "../../core/contracts/assumed.js";
import { isRequested } from "../../core/contracts/cut.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import type { Outline } from "../../core/contracts/outline.js";
import { replaceRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { isInSync } from "../../core/language/modules/sync.js";
import { formatDuration, pluralize } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatStateLines } from "../../core/report/state.js";
import { describeChanges } from "../../core/report/state-changes.js";
import { formatSentenceFirst, formatStep, formatUnsaidAccesses } from "../../core/report/step.js";
import { plain } from "../../core/report/style.js";
import { formatBindings } from "../../core/report/values.js";
import { compareExpectations, type Trace, type TraceStep } from "../../index.js";
import type { ExplorerSpec } from "../explorer-spec.js";
import { type Places, placesOf } from "./places.js";
import type { CheckedModel } from "./protocol.js";

/* A result as an editor shows it: a line of text for the model, and diagnostics at the places in the text. */

const SEVERITY = { error: 1, warning: 2, information: 3 } as const;

/** The steps at the end of a counterexample that a diagnostic links to. An editor lists them all. */
const MAX_STEPS = 200;

/** @param uri the document of the spec */
export function reportOf(
  result: Decided<CheckResult>,
  model: Outline,
  spec: ExplorerSpec,
  uri: string,
  warnings: readonly Warning[] = [],
): CheckedModel {
  const outcomes = model.chosen === undefined ? [] : compareExpectations(result, model.chosen);
  const failed = outcomes.filter((outcome) => !outcome.passed);
  const hasPassed = model.chosen === undefined ? result.status === "holds" : failed.length === 0;
  const report = new Report(result, model, placesOf(model, uri));
  const isCancelled = result.cut?.kind === "interrupted";
  const mismatches = failed.flatMap(({ span, text, message }): readonly Diagnostic[] =>
    span === undefined || isCancelled ? [] : [report.diagnostic(span, "error", `expected \`${text}\`, but ${message}`)],
  );
  return {
    kind: "checked",
    passed: hasPassed,
    text: textOf(result, hasPassed, warnings),
    diagnostics: [...report.faults(), ...report.claims(), ...mismatches, ...report.remarks()],
    document: JSON.parse(formatJson(result, model.source, undefined, warnings)),
    ...(!isCancelled && { result }),
    trace: firstTrace(result, model),
    spec,
  };
}

function firstTrace({ faults, claims }: CheckResult, model: Outline): Trace | undefined {
  const expected = expectedToFail(model);
  const failed = claims.filter(({ status }) => status === "fails");
  return [...faults, ...failed.filter(({ name }) => !expected.has(name)), ...failed].find(({ trace }) => trace)?.trace;
}

/** `✓ Holds — 765 states in 0.1 s`, `✗ Fails: Two — 12 states in 4 ms` */
function textOf(result: Decided<CheckResult>, hasPassed: boolean, warnings: readonly Warning[]): string {
  const headline = formatHeadline(result, plain, { warnings }).replace(/: every reachable state[^.]*/, "");
  const [verdict, ...caveats] = headline.replace(/\.$/, "").split(". ");
  const sign = hasPassed ? "✓" : result.status === "incomplete" ? "?" : "✗";
  const expected = hasPassed && result.status === "fails" ? ", as expected" : "";
  const unexpected = !hasPassed && result.status === "holds" ? ", but not as the model expects" : "";
  const effort = `${pluralize(shownCountsOf(result).states, "state")} in ${formatDuration(result.seconds)}`;
  const assumed = describeAssumed(assumedBy(result)).map(([assumption]) => sanitize(assumption).replace(/\.$/, ""));
  return `${sign} ${[`${verdict}${expected}${unexpected}`, ...caveats, ...assumed].join(". ")} — ${effort}`;
}

class Report {
  constructor(
    readonly result: CheckResult,
    readonly model: Outline,
    readonly places: Places,
  ) {}

  /** A diagnostic in an imported file stands at the `import`, and links to its place. */
  diagnostic(
    span: Span | undefined,
    severity: keyof typeof SEVERITY,
    message: string,
    relatedInformation: DiagnosticRelatedInformation[] = [],
    claim?: string,
  ): Diagnostic {
    const { name } = this.model.chosen ?? {};
    const path = span && this.places.otherFile(span);
    if (span !== undefined && path !== undefined) {
      const related = [this.#related(span, message.split("\n")[0] ?? ""), ...relatedInformation];
      const located = `${path}:${this.places.locate(span).range.start.line + 1}: ${message}`;
      return this.diagnostic(this.places.mention(path, claim), severity, located, related);
    }
    return {
      range: this.places.locate(span ?? this.places.start).range,
      severity: SEVERITY[severity],
      source: name ? `everystep ${name}` : "everystep",
      message,
      relatedInformation,
    };
  }

  faults(): readonly Diagnostic[] {
    return this.result.faults.map(({ fault, during, trace, step }) => {
      const lines = [
        `${formatDuring({ during, step })}: ${formatFaultMessage(fault, this.model.source)}`,
        ...trimParts(formatPartLines(fault, plain)),
      ];
      const call = isInSync(fault.span, this.model.source) ? this.#placeOf(step) : undefined;
      return this.diagnostic(call ?? fault.span, "error", lines.join("\n"), [
        ...this.#steps(trace),
        ...(step === undefined
          ? []
          : [this.#related(this.#placeOf(step) ?? fault.span, `✗ ${formatStep(asLabelStep(step))}`)]),
      ]);
    });
  }

  claims(): readonly Diagnostic[] {
    const expected = expectedToFail(this.model);
    const selection = { expectedToFail: expected, isSelectedByName: false };
    const { cut, language, status } = this.result;
    const isStoppedOnPurpose = isRequested(cut) || (language === "tla" && status === "fails");
    return this.result.claims.flatMap((claim): readonly Diagnostic[] => {
      if (claim.status !== "fails" && (claim.status !== "undecided" || isStoppedOnPurpose)) return [];
      const { why, waits = [], reason, trace } = claim;
      const outcome = formatOutcome(claim, this.result.model, selection);
      const isDeadlock = claim.kind === "deadlock" && claim.status === "fails";
      const lines = [
        isDeadlock ? outcome.replace(/^fails/, "deadlock") : `${formatClaimName(claim)} ${outcome}`,
        ...(claim.status === "fails" && reason !== undefined ? [sanitize(reason)] : []),
        ...(claim.history === undefined ? [] : [explainHistory(claim.history, "the calls")]),
        ...(why?.bindings.length ? [`for ${formatBindings(why.bindings)}`] : []),
        ...(why === undefined ? [] : trimParts(formatPartLines(why, plain))),
        ...formatBlocked(waits),
      ];
      const severity = claim.status === "undecided" ? "warning" : expected.has(claim.name) ? "information" : "error";
      return [this.diagnostic(claim.span, severity, lines.join("\n"), trace && this.#steps(trace), claim.name)];
    });
  }

  /** The line of text names the fairness, the mailboxes and the translation, which have no place. */
  remarks(): readonly Diagnostic[] {
    const placed = replaceRemarks("note", replaceRemarks("assumption", this.result, []), listShownNotes(this.result));
    return remarksOf({ ...placed, pluscal: undefined }).map((remark) => {
      const { span, evidence, repair } = remark;
      const claims = evidence?.claims ?? [];
      const trace = (claims.find(({ kind }) => kind !== "deadlock") ?? claims[0] ?? evidence?.faults[0])?.trace;
      const message = repair ? `${formatRemarkSentence(remark)}\n${sanitize(repair.advice)}` : remark.message;
      const severity = LEVELS[levelOf(remark)].strict === "holds" ? "information" : "warning";
      return this.diagnostic(span.end === 0 ? undefined : span, severity, message, trace && this.#steps(trace));
    });
  }

  #related(span: Span, message: string): DiagnosticRelatedInformation {
    return { location: this.places.locate(span), message };
  }

  #steps(trace: Trace): DiagnosticRelatedInformation[] {
    const all = trace.states.map((state, index) => {
      const { step } = state;
      const before = trace.states[index - 1];
      const changes =
        before === undefined
          ? formatStateLines(trace, state.values).map(({ text }) => text)
          : [...(step ? formatUnsaidAccesses(step) : []), ...describeChanges(trace, before, state)];
      const title = step === undefined ? "initial state" : formatSentenceFirst(step);
      return this.#related(this.#placeOf(step) ?? this.places.start, [`${index}  ${title}`, ...changes].join("; "));
    });
    const { loop } = trace;
    if (loop !== undefined) {
      const back =
        loop.back === undefined
          ? "stops here for ever"
          : `${formatStep(asLabelStep(loop.back))}, ${loop.rising ? formatLoopNote(trace) : `back to ${loop.start}`}`;
      const last = loop.back ?? trace.states.at(-1)?.step;
      all.push(this.#related(this.#placeOf(last) ?? this.places.start, `↻  ${back}`));
    }
    return all.slice(-MAX_STEPS);
  }

  #placeOf(step: TraceStep | undefined): Span | undefined {
    return step && this.places.ofStep(step);
  }
}

function trimParts(lines: readonly string[]): string[] {
  return lines.slice(1).map((line) => line.trim().replace(/\s{2,}is /, " is "));
}
