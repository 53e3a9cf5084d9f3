import type { Decided } from "../../../check/decide/decision.js";
import { formatBusyWait } from "../../../check/report/claims.js";
import { REPORT_WIDTH, wrapWords } from "../../../check/report/fill-lines.js";
import { formatRemarkLine, formatRemarkSentence } from "../../../check/report/remarks/format.js";
import { levelOf } from "../../../check/report/remarks/levels.js";
import { listUncheckedAlgorithms } from "../../../check/report/remarks/of-pluscal.js";
import { formatSearchedSize, MAY_BE_EMPTY } from "../../../check/report/remarks/of-proofs.js";
import { type Warning, withoutAccepted } from "../../../check/report/remarks/of-warnings.js";
import { remarksOf } from "../../../check/report/remarks/remarks.js";
import { formatWarningSentences } from "../../../check/report/strict.js";
import { fillAdvice, formatCrashBlocks, formatEvidenceBlocks, formatHeadingLines } from "../../../check/report/text.js";
import { describeMailboxes } from "../../../core/contracts/assumed.js";
import {
  type HasRemarks,
  hasRemark,
  listRemarks,
  type Remark,
  type RemarkLevel,
  withRemarks,
} from "../../../core/contracts/remark.js";
import { listFindings } from "../../../core/contracts/remarks/caveat.js";
import { joinBlocks, joinWords, pluralize } from "../../../core/report/phrases.js";
import { padToWidth, sanitize, widthOf } from "../../../core/report/printable-text.js";
import type { Style } from "../../../core/report/style.js";
import { inLanguage } from "../../../core/report/values.js";
import { ADVICE_ON_TICKS, IF_DISCRETE } from "../../../features/assembly/doubts-of-proofs.js";
import type { ClaimProof, FoundInvariant, ProofBasis, ProofResult, ProofStatus, SmallSearch } from "../result.js";
import { formatArguments, formatDrafts, listFairness } from "./arguments.js";
import { formatEvidence, type ProofDisplay } from "./counterexamples.js";
import { explainNoInitialState } from "./initial-states.js";
import { describeCut, isUnanswered } from "./partial-result.js";
import { listBasis } from "./scope.js";
import {
  describeVerdict,
  EXCEPT_OVERFLOW,
  formatScope,
  hasErrorVerdict,
  isAboutDeadlock,
  NO_ERRORS,
} from "./verdicts.js";

/** Formats the report of `prove`. As in that of `check`, traces come first and the verdict last. */
export function formatProof(
  result: Decided<ProofResult>,
  display: ProofDisplay,
  warnings: readonly Warning[] = [],
): string {
  return inLanguage(result.language, () => formatBlocks(result, display, warnings));
}

function formatBlocks(result: ProofResult, display: ProofDisplay, warnings: readonly Warning[]): string {
  const { style } = display;
  const claims = formatClaimLines(result, style);
  const { noInitialState, mayBeEmpty } = result.errors;
  const { smallSearch = { remarks: [] } } = result;
  // The assumptions of the proof itself, and the versions of an algorithm, have their own sentences.
  const added = remarksOf({ claims: [], smallSearch, remarks: result.remarks });
  const remarks = [
    ...listFairness(result),
    ...listMailboxes(result),
    ...withLevel(added, "assumption").map(formatRemarkSentence),
    ...(mayBeEmpty ? [MAY_BE_EMPTY] : []),
    ...listUnconfirmed(result),
    ...listLimits(result),
  ];
  const all = withRemarks(smallSearch, result.remarks);
  const shown = withLevel(added, "doubt").filter(({ evidence }) => evidence !== undefined);
  const sentences = [...shown, ...withLevel(added, "open"), ...withLevel(added, "caveat")].map(formatRemarkSentence);
  const caveats = [...sentences, ...listDoubted(result, warnings)].flatMap(wrap).map(style.caution);
  return joinBlocks([
    formatHeadingLines(result, style, display.source),
    ...formatEvidence(result, display),
    ...formatCrashBlocks(all, { ...display, isRepaired: true }),
    ...listRemarks("general", all).flatMap((each) => formatEvidenceBlocks(each, display)),
    formatLemmaLines(result),
    formatConjectureLines(result),
    ...formatRemarkLists(smallSearch, display),
    ...formatRemarkLists({ remarks: result.remarks }, display),
    ...formatArguments(result, display),
    ...formatDrafts(result),
    claims.length === 0 ? [] : [style.strong("Claims"), ...claims],
    [...formatConclusion(result, style), ...caveats, ...remarks.flatMap(wrap)],
    (noInitialState ? explainNoInitialState(noInitialState) : []).flatMap(fillAdvice),
    listUncheckedAlgorithms(result.pluscal).flatMap(wrap),
    [...adviseOnHardStep(result, display), ...listAdvice(result)].flatMap(wrap),
  ]);
}

/** A doubt with evidence has a sentence of its own, and so has a translation that differs. */
function listDoubted(result: ProofResult, warnings: readonly Warning[]): string[] {
  const doubted = withLevel(remarksOf(result), "doubt").flatMap(({ claims, evidence }) => (evidence ? [] : claims));
  const names = result.claims.filter(({ name, status }) => status === "proved" && doubted.includes(name)).map(titleOf);
  const hasTranslation = listUncheckedAlgorithms(result.pluscal).length > 0;
  const others = hasTranslation ? withoutAccepted(warnings, "file") : warnings;
  return [
    ...(names.length > 0 ? [`In doubt: ${joinWords(names)}.`] : []),
    ...formatWarningSentences(others, { isHolding: result.status === "proved" }),
  ];
}

function listMailboxes(result: ProofResult): string[] {
  const hasProof = result.status === "proved" || result.claims.some(({ status }) => status === "proved");
  return hasProof && result.boundedChannels ? [sanitize(describeMailboxes(result.boundedChannels).join(" "))] : [];
}

/** Formats the verdict of a proof that goes on to seek lemmas. */
export function formatSettled(result: Decided<ProofResult>, style: Style): string {
  const count = withLevel(remarksOf(result), "doubt").length;
  const report = count === 0 ? "the report" : `the report with ${pluralize(count, "finding")}`;
  const lines = [
    ...inLanguage(result.language, () => formatConclusion(result, style)),
    ...wrap(`Now searching for lemmas. Ctrl-C keeps this verdict, and prints ${report}.`),
  ];
  return `${lines.join("\n")}\n\n`;
}

const wrap = (text: string): string[] => wrapWords(text, REPORT_WIDTH);

function withLevel(remarks: readonly Remark[], level: RemarkLevel): Remark[] {
  return remarks.filter((remark) => levelOf(remark) === level);
}

function formatRemarkLists(search: HasRemarks & Partial<SmallSearch>, { source, style }: ProofDisplay): string[][] {
  const others = [...listRemarks("general", search), ...listRemarks("note", search)];
  const remarks = [...listFindings(search), ...others];
  const block = (title: string, level: RemarkLevel): string[] => {
    const lines = withLevel(remarks, level).map((remark) => `  ${formatRemarkLine(remark, source, style)}`);
    return lines.length === 0 ? [] : [style.strong(title + formatSearchedSize(search.constants)), ...lines];
  };
  return [block("Notes", "note"), block("Findings", "doubt")];
}

function formatLemmaLines({ lemmas, status, claims, errors, language }: ProofResult): string[] {
  const isSearched = claims.some(({ method }) => method === "search");
  const areUseful = [...claims, errors].some((each) => each.usesLemmas || each.status === "undecided");
  if (lemmas === undefined || ((status === "fails" || isSearched) && !areUseful)) return [];
  const use =
    status === "proved" && !isSearched ? "the next proof needs no search" : "the next proof starts from there";
  const where = language === "tla" ? `the module and claim ${sanitize(lemmas.name)} too` : "the spec";
  return [
    `Found and proved ${pluralize(lemmas.count, "lemma")}. If you paste this into ${where}, ${use}:`,
    ...formatInvariantLines(lemmas),
  ];
}

function formatConjectureLines({ conjectures, errors, status }: ProofResult): string[] {
  // The trace may refute them too.
  if (conjectures === undefined || status === "fails") return [];
  const reason = errors.status === "proved" ? " as printed here" : ": every proof needs the absence of errors";
  return [
    `Found ${pluralize(conjectures.count, "conjecture")}, not proved${reason}.`,
    "You can paste this into the spec, and strengthen it:",
    ...formatInvariantLines(conjectures),
  ];
}

function formatInvariantLines({ text }: FoundInvariant): string[] {
  return ["", ...text.trimEnd().split("\n").map(sanitize)];
}

function formatClaimLines(result: ProofResult, style: Style): string[] {
  const signs = { proved: style.good("✓"), fails: style.bad("✗"), undecided: style.caution("?") };
  const errors = hasErrorVerdict(result) ? [{ ...result.errors, name: NO_ERRORS }] : [];
  const claims = result.claims.map((claim) => (isAboutDeadlock(claim) ? { ...claim, name: "no deadlock" } : claim));
  const rows = [...claims, ...(result.openLemmas ?? []), ...errors];
  const width = Math.max(...rows.map(({ name }) => widthOf(sanitize(name))));
  return rows.flatMap((row) => {
    const isAboutErrors = row === errors[0] && row.status === "proved";
    const but = isAboutErrors ? `, ${EXCEPT_OVERFLOW}` : formatBusyWait(row.name === "no deadlock", remarksOf(result));
    const [first, ...rest] = wrapWords(describeVerdict(row, result) + but, Math.max(40, REPORT_WIDTH - width - 7));
    const line = `  ${signs[row.status]} ${padToWidth(sanitize(row.name), width)}   ${first}`;
    return [line, ...rest.map((text) => " ".repeat(width + 7) + text)];
  });
}

function titleOf(claim: ClaimProof): string {
  return isAboutDeadlock(claim) ? "the absence of deadlock" : sanitize(claim.name);
}

function listNames({ claims, errors }: ProofResult, status: ProofStatus): string[] {
  const names = claims.filter((claim) => claim.status === status).map(titleOf);
  return errors.status === status ? [...names, "the absence of errors"] : names;
}

function formatConclusion(result: ProofResult, style: Style): string[] {
  const titled = (title: string, paint: Style["good"], rest: string): string[] =>
    wrap(title + rest).map((line, at) => (at === 0 ? paint(style.strong(title)) + line.slice(title.length) : line));
  const names = listNames(result, result.status);
  switch (result.status) {
    case "proved": {
      const others = result.notProved.flatMap(({ kind, name }) => (kind === "deadlock" ? [] : sanitize(name)));
      const rest = others.length === 0 ? "" : ` Not proved: ${joinWords(others)}.`;
      const of = result.basis ? ` of ${sanitize(result.basis.specification)}` : "";
      const only = result.basis ? `no step${of} fails an assertion` : `${NO_ERRORS}, ${EXCEPT_OVERFLOW}`;
      const fair = result.claims.some(({ fairness }) => fairness?.length) ? "fair " : "";
      return result.claims.length === 0
        ? titled("No claim was proved", style.caution, `, only that ${only}${formatScope(result)}.${rest}`)
        : titled(
            "Proved",
            style.good,
            `${formatScope(result)}${result.scope && !of ? "" : `: true in every ${fair}behaviour${of}`}.${rest}`,
          );
    }
    case "fails":
      return titled(
        "Fails",
        style.bad,
        `: a run ${result.basis ? `of ${sanitize(result.basis.specification)}` : "from an initial state"} ` +
          `refutes ${joinWords(names)}.`,
      );
    case "undecided": {
      const open = `${joinWords(names)} ${names.length === 1 ? "is" : "are"} neither proved nor refuted`;
      return titled("Undecided", style.caution, `: ${result.cut ? describeCut(result.cut) : open}.`);
    }
  }
}

function listUnconfirmed(result: ProofResult): string[] {
  const shown = [...result.claims, ...(hasErrorVerdict(result) || result.status === "proved" ? [result.errors] : [])];
  const names = [...new Set(shown.flatMap(({ unconfirmed = [] }) => unconfirmed))].map(sanitize);
  if (names.length === 0) return [];
  return [
    `The self-check is incomplete for ${joinWords(names)}: it could not compare all of the proof's formulas ` +
      "with the interpreter there. It found no difference.",
  ];
}

/** Lists how the verdicts differ from those of a check. */
function listLimits(result: ProofResult): string[] {
  if (result.language === "tla") return result.basis ? listLimitsOfTla(result, result.basis) : [];
  const ignored = result.ignoredConstraints.map(sanitize);
  const subject = ignored.length === 1 ? `constraint ${ignored[0]} is` : `constraints ${joinWords(ignored)} are`;
  const integers = result.scope?.integers ?? (result.every ? [result.every.name] : []);
  const sources = ["`int`", "`0..`", ...integers.map(sanitize)];
  const overflow = `Integers that depend on ${joinWords(sources, "or")} are unbounded: their overflow is not covered.`;
  const meaning = `${overflow}${ignored.length === 0 ? "" : ` The ${subject} ignored.`}`;
  const deadlock = result.claims.some(isAboutDeadlock) ? [] : ["Not proved: the absence of deadlock."];
  if (result.status === "proved") return [meaning, ...deadlock];
  const hasScope =
    (result.scope !== undefined || hasRemark(result, "whole ticks")) && listNames(result, "proved").length > 0;
  return hasScope ? [`The verdict "proved" counts${formatScope(result)}.`, meaning] : [meaning];
}

/** The configured quorums may intersect although the module does not say so. */
function listFreeSets({ scope }: ProofResult): string[] {
  const names = scope?.sets.flatMap(({ name, type }) => (type === "subset" ? name : [])) ?? [];
  if (names.length === 0) return [];
  return [
    `Only ASSUMEs restrict ${joinWords(names)}, not the configuration.`,
    "If the real system guarantees more, such as quorums that intersect, add an ASSUME.",
  ];
}

function listLimitsOfTla(result: ProofResult, basis: ProofBasis): string[] {
  const hasProof = result.status === "proved" || result.claims.some(({ status }) => status === "proved");
  const scope = `The verdict "proved" counts in every behaviour of ${basis.specification}${formatScope(result)}.`;
  return [
    ...(hasProof && result.status !== "proved" ? [scope] : []),
    ...(result.status === "proved" ? [] : listFreeSets(result)),
    ...listBasis(hasProof ? basis : { ...basis, assumptions: [] }),
    ...(hasProof
      ? ["Not proved: the absence of deadlock, overflow, incomparable set elements, and errors in unread values."]
      : []),
  ].map(sanitize);
}

function adviseOnHardStep(result: ProofResult, { source }: ProofDisplay): string[] {
  const { status, claims, openLemmas = [], errors, language } = result;
  const verdicts = [...claims, ...claims.flatMap(({ lines = [] }) => lines), ...openLemmas, errors];
  if (status !== "undecided" || !verdicts.some(isUnanswered)) return [];
  const [exists, forall] = language === "tla" ? ["\\E", "\\A"] : ["exists", "forall"];
  const files = source ? [source, ...source.others.map((file) => file.source)] : [];
  if (!files.some(({ text }) => text.includes(exists))) return [];
  return [`Lemmas with \`${exists}\` are hard to use. State what the step needs in one with only \`${forall}\`.`];
}

const ADVICE_ON_CLOSING =
  "To search half ticks without a cap, use `everystep check`. A proof covers continuous time if the spec is closed: " +
  "its steps test the time only in `when`, and by `>=` or `<=`.";

function listAdvice(result: ProofResult): string[] {
  const { status, claims, openLemmas = [], errors, cut } = result;
  if (status !== "undecided") return [];
  if (hasRemark(result, "fails between ticks")) return [ADVICE_ON_TICKS];
  if (hasRemark(result, "half ticks undecided")) return [ADVICE_ON_CLOSING, IF_DISCRETE];
  const longer = cut?.kind === "time" ? ["To search for longer, use --time."] : [];
  const open = claims.filter((each) => each.status === "undecided");
  if (errors.status === "proved" && open.every(({ kind }) => kind === "inductive invariant"))
    return ["An `inductive invariant` cannot use lemmas. Strengthen it, or remove the word `inductive`.", ...longer];
  const verdicts = [...claims, ...openLemmas, errors].filter((each) => each.status === "undecided");
  const awaited = [...new Set(verdicts.flatMap(({ waitsFor = [] }) => waitsFor))].map(sanitize);
  const start = awaited.length === 0 ? [] : [`Start with ${joinWords(awaited)}.`];
  if (!verdicts.some((each) => each.counterexample && !each.waitsFor)) return [...start, ...longer];
  return [
    ...start,
    "If no run reaches state 0, add an invariant that says why, and prove again.",
    "If a run may reach it, look for that run with `everystep check` or `everystep simulate`.",
    ...longer,
  ];
}
