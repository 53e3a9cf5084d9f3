import type { Source, Span } from "../../core/base/source.js";
import { isGrowth } from "../../core/contracts/note.js";
import { type Remark, subjectOf } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { formatAfterSteps, joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatPosition } from "../../core/report/source-excerpt.js";
import { formatStateLines } from "../../core/report/state.js";
import type { Style } from "../../core/report/style.js";

/** Formats the findings of a run. A finding about a constraint includes one state outside it. */
export function formatFindingLines(
  findings: readonly Remark[],
  result: Pick<CheckResult, "constraints">,
  source: Source | undefined,
  style: Style,
): string[] {
  return findings.flatMap((finding) => {
    const line = `  ${style.caution("!")} ${sanitize(finding.message)}${formatPlace(finding.span, source, style)}`;
    return finding.code === "cut off by a constraint"
      ? [line, ...formatExampleLines(result, subjectOf(finding))]
      : [line];
  });
}

/** Variables grow together, and one dead branch leaves many labels untaken. So the first remark names the others. */
export function foldRepeats(
  remarks: readonly Remark[],
  isRepeat: (remark: Remark) => boolean,
  phrase: string,
): readonly Remark[] {
  const [first, ...others] = remarks.filter(isRepeat);
  if (first === undefined || others.length === 0) return remarks;
  const names = others.map((each) => each.details?.part ?? subjectOf(each));
  const folded = { ...first, message: `${first.message}. Also ${phrase}: ${joinWords(names)}` };
  return remarks.filter((each) => !others.includes(each)).map((each) => (each === first ? folded : each));
}

const MAX_BRANCHES = 5;

export function formatNoteLines(
  notes: readonly Remark[],
  source: Source | undefined,
  style: Style,
  isFull = false,
): string[] {
  const branches = notes.filter(({ code }) => code === "branch never taken");
  const hidden = new Set(isFull || branches.length <= MAX_BRANCHES + 1 ? [] : branches.slice(MAX_BRANCHES));
  const lines = (isFull ? notes : foldRepeats(notes, isGrowth, "growing"))
    .filter((note) => !hidden.has(note))
    .map(({ message, span }) => `  - ${sanitize(message)}${formatPlace(span, source, style)}`);
  return hidden.size === 0 ? lines : [...lines, `  - ${hidden.size} more branches are never taken; --full lists them`];
}

/** The line that reports a slowdown while the search runs. */
export function formatSlowdown({ message, span }: Remark, source: Source, style: Style): string {
  return `${style.caution("Slow search:")} ${sanitize(message)}${formatPlace(span, source, style)}`;
}

export function formatPlace(span: Span, source: Source | undefined, style: Style): string {
  return source === undefined || span.end === 0
    ? ""
    : style.faint(`  (${formatPosition(source, source.origin(span).start)})`);
}

function formatExampleLines(result: Pick<CheckResult, "constraints">, name: string): string[] {
  const { example, bound } = result.constraints.find((constraint) => constraint.name === name) ?? {};
  const last = example?.states.at(-1);
  if (example === undefined || last === undefined) return [];
  const lines = formatStateLines(example, last.values).map(({ text }) => `        ${text}`);
  if (bound !== undefined) lines.push(`      to search further, raise the bound, which is \`${sanitize(bound)}\``);
  return [`      one of them, ${formatAfterSteps(example.states.length)}:`, ...lines];
}
