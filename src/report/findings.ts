import type { Source, Span } from "../base/source.js";
import { wordsOf } from "../doubts/words.js";
import { type CheckNote, isGrowth } from "../engine/note.js";
import { listRemarks } from "../engine/remark.js";
import type { CheckResult, ClaimResult, Finding } from "../engine/result.js";
import { quote } from "./explain-violation.js";
import { formatAfterSteps, joinWords, pluralize } from "./phrases.js";
import { sanitize } from "./printable-text.js";
import { formatPosition } from "./source-excerpt.js";
import { formatStateLines } from "./state.js";
import type { Style } from "./style.js";

/** Formats the findings of a run. A finding about a constraint includes one state outside it. */
export function formatFindingLines(
  result: Pick<CheckResult, "remarks" | "constraints"> & Partial<Pick<CheckResult, "claims">>,
  source: Source | undefined,
  style: Style,
): string[] {
  return listRemarks("finding", result).flatMap((finding) => {
    const text = formatFindingOf(result, finding);
    const line = `  ${style.caution("!")} ${text}${formatPlace(finding.span, source, style)}`;
    return finding.code === "cut off by a constraint" ? [line, ...formatExampleLines(result, finding.name)] : [line];
  });
}

/** Variables grow together, and one dead branch leaves many labels untaken. So the first remark names the others. */
export function foldRepeats<R extends Finding | CheckNote>(
  remarks: readonly R[],
  isRepeat: (remark: R) => boolean,
  phrase: string,
): readonly R[] {
  const [first, ...others] = remarks.filter((each) => isRepeat(each) && "message" in each && each.message);
  if (first === undefined || !("message" in first) || others.length === 0) return remarks;
  const names = others.flatMap((each) => ("part" in each && each.part) || ("name" in each ? each.name : []));
  const folded = { ...first, message: `${first.message}. Also ${phrase}: ${joinWords(names)}` };
  return remarks.filter((each) => !others.includes(each)).map((each) => (each === first ? folded : each));
}

const MAX_BRANCHES = 5;

export function formatNoteLines(
  notes: readonly CheckNote[],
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
export function formatSlowdown({ message, span }: CheckNote, source: Source, style: Style): string {
  return `${style.caution("Slow search:")} ${sanitize(message)}${formatPlace(span, source, style)}`;
}

export function formatPlace(span: Span, source: Source | undefined, style: Style): string {
  return source === undefined || span.end === 0
    ? ""
    : style.faint(`  (${formatPosition(source, source.origin(span).start)})`);
}

/** Like `formatFinding`, but knows the bound on abandoned calls from the claims of the same check. */
export function formatFindingOf(
  { claims = [] }: { readonly claims?: readonly Partial<Pick<ClaimResult, "span" | "linearizable">>[] },
  finding: Finding,
): string {
  if (finding.code !== "cut off by a constraint") return formatFinding(finding);
  const max = claims.find(({ span }) => span?.start === finding.span.start)?.linearizable?.maxPending;
  if (max === undefined) return formatFinding(finding);
  const cut = `the bound of ${pluralize(max, "abandoned call")} cut off ${pluralize(finding.outside, "state")}`;
  return `${cut}: to raise it, write ${quote(`pending max ${max + 2}`)} before the brace`;
}

export function formatFinding(finding: Finding): string {
  if ("message" in finding && finding.message !== undefined) return sanitize(finding.message);
  switch (finding.code) {
    case "symmetry broken":
      return `the spec breaks the symmetry ${sanitize(finding.name)}, so TLC may miss states: remove \`SYMMETRY\``;
    case "view assumed":
      return `only one state with each value of the \`VIEW\` ${sanitize(finding.name)} was checked and expanded`;
    case "class not used":
      return `${sanitize(finding.name)} was not used, but TLC would replace definitions of its module with it`;
    case "cut off by a constraint":
      return `constraint ${sanitize(finding.name)} cut off ${formatCutOff(finding.outside)}`;
    default:
      return sanitize(wordsOf(finding.code).describe?.(finding, quote) ?? finding.code);
  }
}

function formatCutOff(states: number): string {
  const them = states === 1 ? "it" : "them";
  return `${pluralize(states, "state")}: claims were checked in ${them}, but no steps were taken from ${them}`;
}

function formatExampleLines(result: Pick<CheckResult, "constraints">, name: string): string[] {
  const { example, bound } = result.constraints.find((constraint) => constraint.name === name) ?? {};
  const last = example?.states.at(-1);
  if (example === undefined || last === undefined) return [];
  const lines = formatStateLines(example, last.values).map(({ text }) => `        ${text}`);
  if (bound !== undefined) lines.push(`      to search further, raise the bound, which is \`${sanitize(bound)}\``);
  return [`      one of them, ${formatAfterSteps(example.states.length)}:`, ...lines];
}
