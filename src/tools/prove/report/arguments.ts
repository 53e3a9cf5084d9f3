import { REPORT_WIDTH, wrapWords } from "../../../check/report/fill-lines.js";
import { formatTraceLines, type SourceDisplay } from "../../../check/report/trace.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatLocatedLines, marginOf } from "../../../core/report/source-excerpt.js";
import type { Style } from "../../../core/report/style.js";
import type { ClaimProof, LineProof, ProofResult } from "../result.js";
import { formatSize } from "./verdicts.js";

/* The parts of a report that are about `progress` blocks. */

const MAX_STEPS = 40;

const wrap = (text: string): string[] => wrapWords(sanitize(text), REPORT_WIDTH);

/** Returns the blocks on each unfinished argument: its first flaw, and its lines. */
export function formatArguments(result: ProofResult, display: SourceDisplay): string[][] {
  if (result.errors.status === "fails") return [];
  return result.claims.flatMap((claim) => {
    const { status, lines = [] } = claim;
    if (status !== "undecided" || claim.noInitialState) return [];
    const gap = result.status === "fails" ? undefined : lines.find((each) => each.counterexample && !each.waitsFor);
    const first = lines.find((each) => each.trace) ?? gap;
    return [first ? formatFlaw(first, claim, result, display) : [], formatLines(claim, display.style)];
  });
}

function formatFlaw(line: LineProof, claim: ClaimProof, result: ProofResult, display: SourceDisplay): string[] {
  const { source, style, full } = display;
  const { kind, span, counterexample, trace = counterexample?.trace, flaw, advice = "" } = line;
  if (trace === undefined) return [];
  const name = sanitize(claim.kind === "property" ? claim.name : "freedom from deadlock");
  const title = trace.arbitrary ? `A gap in the proof of ${name}` : `A run breaks the argument for ${name}`;
  const marked = kind === "start" || kind === "end" ? undefined : "this step breaks the line";
  const options = { ...display, marked, hasBindings: true, maxSteps: full ? undefined : MAX_STEPS };
  const place =
    source === undefined || kind === "end"
      ? []
      : formatLocatedLines(source, span, {
          style,
          margin: Math.max(4, marginOf(source, span)),
          mark: "^",
          paint: style.caution,
        });
  const consequence = claim.kind === "property" ? "the argument is wrong" : "that is a deadlock";
  const meaning = trace.arbitrary
    ? [
        "If no run reaches state 0, add an invariant that says why.",
        ...(result.cut ? ["The search for lemmas was stopped, and might have found one."] : []),
        `If a run reaches it, ${consequence}. ${advice}`,
      ]
    : [`This refutes only the argument, so ${name} may still be true. ${advice}`];
  return [
    `${style.caution(title)}${formatSize(result, counterexample ?? line)}:`,
    "",
    ...formatTraceLines(trace, options),
    "",
    ...place,
    ...(flaw === undefined ? [] : [...wrap(`${flaw.charAt(0).toUpperCase()}${flaw.slice(1)}.`), ""]),
    ...meaning.flatMap(wrap),
  ];
}

function formatLines({ name, lines = [] }: ClaimProof, style: Style): string[] {
  if (lines.length < 2) return [];
  // After a line has failed, the others are not tried.
  const isBroken = lines.some(({ status }) => status === "fails");
  const signs = { proved: style.good("✓"), fails: style.bad("✗"), undecided: isBroken ? "·" : style.caution("?") };
  const indented = (text: string, indent: number) =>
    wrapWords(sanitize(text), REPORT_WIDTH - indent).map((each) => " ".repeat(indent) + each);
  const rows = lines.flatMap(({ status, text, flaw, reason }) => {
    const [first = "", ...rest] = indented(text, 4);
    const remark = isBroken && status !== "fails" ? undefined : (flaw ?? reason);
    return [`  ${signs[status]} ${first.trimStart()}`, ...rest, ...(remark === undefined ? [] : indented(remark, 8))];
  });
  const legend = isBroken && lines.some(({ status }) => status === "undecided") ? " (· is not tried yet)" : "";
  return [style.strong(`The argument for ${sanitize(name)}`) + legend, ...rows];
}

export function formatDrafts({ claims }: ProofResult): string[][] {
  return claims.flatMap(({ name, status, draft }) => {
    if (draft === undefined) return [];
    const lead = status === "proved" ? `With --every, ${name}` : name;
    const lines = draft.trimEnd().split("\n").map(sanitize);
    return [
      [...wrap(`${lead} needs an argument. You can paste this block into the spec, and start from it:`), "", ...lines],
    ];
  });
}

/** Returns a sentence for each proved property. */
export function listFairness({ claims }: ProofResult): string[] {
  return claims.flatMap(({ name, status, fairness }) => {
    if (status !== "proved" || fairness === undefined) return [];
    return sanitize(`${name} assumes ${fairness.length === 0 ? "no fairness" : joinWords(fairness)}.`);
  });
}
