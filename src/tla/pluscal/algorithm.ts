/* Decides whether a module with a PlusCal algorithm is checked with its own translation, or with a new one. */
import { type Diagnostic, error, isError, warning } from "../../core/base/diagnostic.js";
import type { OldValueNote, PlusCalChoice, TranslationState } from "../../core/base/pluscal.js";
import type { Origin, Span } from "../../core/base/source.js";
import { areSame, moveOrigins, type Parts, partsOf } from "./comparison.js";
import { type Doubt, Evidence, isBroken } from "./doubt.js";
import { formatFlags, type Retranslated, retranslate } from "./flags.js";
import {
  findMarkers,
  findMisspeltKeyword,
  findSecondAlgorithm,
  isEdited,
  type Markers,
  recordedFlags,
  storedChecksum,
} from "./markers.js";
import type { PlusCalOptions } from "./options.js";
import { type Translation, translate } from "./translate.js";

export interface Chosen {
  readonly state: TranslationState;
  /** The file with a new translation, if that is to be checked. */
  readonly copy?: string;
  /** True if the copy corrects a fault of `pcal.trans`. */
  readonly isCorrected?: boolean;
  /** The place of the translation that is to be checked, in the file table. */
  readonly place?: Span;
  readonly origins: readonly Origin[];
  readonly diagnostics: readonly Diagnostic[];
  /** The errors to report if a name of the missing translation is needed. */
  readonly untranslated?: readonly Diagnostic[];
  /** Present if the translation in the file is taken, although the algorithm may be meant. */
  readonly doubt?: Doubt | undefined;
  readonly notes?: readonly OldValueNote[] | undefined;
}

/** A file at the offset `start` of the file table. Its copy would be at `copyStart`. */
export interface PlacedText {
  readonly text: string;
  readonly start: number;
  readonly copyStart: number;
}

const MAX_RENAMINGS = 3;

type File = PlacedText & Markers;

/** `Retranslated` is the new translation, or why there is none. */
interface Compared extends Retranslated {
  readonly state: TranslationState;
  readonly origins: readonly Origin[];
  /** The further flags with which the two would match. */
  readonly guessed?: PlusCalOptions;
  /** True if the checksums show that these explain the difference, and no change of the algorithm does. */
  readonly isOnlyByFlags?: boolean;
  /** True if `chksum(pcal)` shows that the algorithm has not changed. */
  readonly isUnchanged?: boolean;
}

const MISSING: Compared = { state: "missing", origins: [], translation: undefined, diagnostics: [], flags: {} };

/** Returns the flags that a translation may have without a record. `-wf` can look like a `fair` that was deleted. */
function likelyFlags(written: string): readonly PlusCalOptions[] {
  const fair = [{ fairness: "wf" }, { fairness: "sf" }, { fairness: "wfNext" }] as const;
  if (/^Terminating ==/m.test(written)) return fair;
  return [...fair, ...[{}, ...fair].map((flags) => ({ ...flags, noDoneDisjunct: true }))];
}

/** A check loads its module again for each variant, and most of that time would go to the translations. */
let latest: { readonly key: string; readonly chosen: Chosen } | undefined;

/** Returns undefined if the file has no algorithm. */
export function chooseTranslation(placed: PlacedText, choice: PlusCalChoice): Chosen | undefined {
  const { text, start, copyStart } = placed;
  const markers = findMarkers(text);
  if (markers === undefined) return undefined;
  const key = [start, copyStart, choice, text].join();
  if (latest?.key === key) return latest.chosen;
  const chosen = chooseIn({ ...placed, ...markers }, choice);
  const diagnostics = [...chosen.diagnostics, ...ignoredAlgorithm(text, start, markers)];
  latest = { key, chosen: { ...chosen, diagnostics } };
  return latest.chosen;
}

/** True if a check takes the fairness of a translation for that of a flag, without a record. */
export function showsFairnessFlag(text: string): boolean {
  const { isOnlyByFlags, guessed } = flagsOfTranslation(text) ?? {};
  return isOnlyByFlags === true && guessed?.fairness !== undefined;
}

/** Returns the flags that a file records or shows. Undefined if it has no algorithm that can be translated. */
export function flagsOfTranslation(text: string): Pick<Compared, "flags" | "guessed" | "isOnlyByFlags"> | undefined {
  const markers = findMarkers(text);
  const compared = markers?.body && compare({ text, start: 0, copyStart: 0, ...markers }, markers.body);
  return compared?.translation && compared;
}

function chooseIn(file: File, choice: PlusCalChoice): Chosen {
  const { text, start, body } = file;
  if (body === undefined) {
    const reason = missingEnd(moved(file.begin ?? file.keyword, start));
    const compared: Compared = { ...MISSING, state: "not compared", diagnostics: [reason] };
    const diagnostics = choice === "algorithm" ? [reason] : warningsOf(file, compared, choice);
    const isOutdated = choice === "auto" && compare(file, { start: 0, end: 0 }).state === "outdated";
    const doubt = isOutdated ? { keyword: moved(file.keyword, start), errors: [reason] } : undefined;
    return { state: compared.state, origins: [], diagnostics, untranslated: [reason], doubt };
  }
  const written = text.slice(body.start, body.end);
  const compared = written.trim() === "" ? MISSING : compare(file, body);
  const { state, flags } = compared;
  const isStale = state === "missing" ? choice !== "file" : state === "outdated" && choice === "auto";
  if (!isStale && choice !== "algorithm") return keepWritten(file, body, compared, choice);
  const label = flags.labelRoot !== undefined || /\bLbl_\d/.test(written);
  const { translation, diagnostics } = translate(text, start, { ...flags, label });
  if (translation !== undefined) {
    const warnings = choice === "algorithm" ? [] : warningsOf(file, compared, "algorithm");
    return {
      state,
      ...copyWith(file, body, translation),
      isCorrected: translation.corrections.length > 0,
      notes: translation.notes,
      diagnostics: [...warnings, ...diagnostics, ...renamedNames(translation)],
    };
  }
  const isNeeded = state !== "missing" || choice === "algorithm";
  return { state, origins: [], diagnostics: isNeeded ? diagnostics : [], untranslated: diagnostics.filter(isError) };
}

function keepWritten(file: File, body: Span, compared: Compared, choice: PlusCalChoice): Chosen {
  const { state, origins, translation, diagnostics } = compared;
  if (state === "missing")
    return { state, origins, diagnostics, untranslated: [noTranslation(moved(file.keyword, file.start))] };
  const kept = { state, origins: [], place: moved(body, file.start), diagnostics: warningsOf(file, compared, choice) };
  if (choice === "tlc") return kept;
  if (choice === "file" && state !== "current") return { ...kept, origins };
  return {
    ...kept,
    origins,
    diagnostics: [...kept.diagnostics, ...(translation ? [...diagnostics, ...renamedNames(translation)] : [])],
    notes: translation?.notes,
    doubt: state === "current" || compared.isOnlyByFlags ? undefined : doubtOf(file, body, compared),
  };
}

function doubtOf(file: File, body: Span, { translation, diagnostics, isUnchanged }: Compared): Doubt | undefined {
  const { text, start } = file;
  const keyword = moved(file.keyword, start);
  const errors = diagnostics.filter(isError);
  if (translation === undefined) return isBroken(file, errors) ? { keyword, errors } : undefined;
  const evidence = new Evidence(file, text.slice(body.start, body.end), translation, isUnchanged === true);
  return { keyword, errors, evidence };
}

function compare(file: File, body: Span): Compared {
  const { text, start, keyword } = file;
  const plain = retranslate(file);
  const { translation } = plain;
  if (translation === undefined) return { ...plain, state: "not compared", origins: [] };
  const written = partsOf(text.slice(body.start, body.end), start + body.start);
  const partsIn = ({ lines }: Translation) => partsOf(lines.join("\n"), 0);
  const matches = (parts: Parts): boolean => parts.size > 0 && areSame(parts, written);
  const made = partsIn(translation);
  const common = { ...plain, origins: moveOrigins(translation.origins, made, written, moved(keyword, start)) };
  if (matches(made)) return { ...common, state: "current" };

  const likely = likelyFlags(text.slice(body.start, body.end));
  const flagged = likely.map((flags) => translate(text, start, { ...plain.flags, ...flags, label: true }).translation);
  const isCorrected = translation.corrections.length > 0;
  const fits = (parts: Parts): boolean =>
    isCorrected ? [...parts.keys()].some((part) => written.has(part) && !made.has(part)) : matches(parts);
  const guessed = likely[flagged.findIndex((each) => each !== undefined && fits(partsIn(each)))];
  const stored = storedChecksum(text, file, "pcal");
  const isStored = (each: Translation): boolean => stored === each.checksums.pcal || stored === each.formerChecksum;
  const isSame = [translation, ...flagged].some((each) => each !== undefined && isStored(each));
  const isFair = text.startsWith("--fair", keyword.start);
  if (guessed !== undefined && (isSame || isCorrected || stored === undefined)) {
    // `-wf` changes the checksum of processes as `fair` does. It counts as a flag if the text shows two others.
    const hasRareFlag = plain.flags.labelRoot !== undefined || guessed.noDoneDisjunct === true;
    const showsFlags = hasRareFlag && translation.addedLabels.length > 0;
    const isSameAlgorithm = showsFlags ? isSame : isStored(translation);
    const isUntouched = !isFair && isSameAlgorithm && isEdited(text, file) === false;
    const isOnlyByFlags = isUntouched && !isCorrected && recordedFlags(text, file) === undefined;
    return { ...common, state: "different", guessed, isOnlyByFlags };
  }
  // All fair algorithms have one checksum, and a correction can change that of any other.
  const isOutdated = isCorrected || (isFair && isSame) ? isEdited(text, file) === false : !isSame;
  const state = stored !== undefined && isOutdated ? "outdated" : "different";
  return { ...common, state, isUnchanged: isSame && !isFair };
}

function copyWith(file: File, body: Span, translation: Translation): Pick<Chosen, "copy" | "origins" | "place"> {
  const { text, start, copyStart, keyword } = file;
  const made = `\n${translation.lines.join("\n")}\n`;
  const copy = text.slice(0, body.start) + made + text.slice(body.end);
  const [before, after] = [
    { start: 0, end: body.start },
    { start: body.end, end: text.length },
  ];
  const origins = [
    { start: copyStart, end: copyStart + copy.length, source: moved(keyword, start) },
    { ...moved(before, copyStart), source: moved(before, start), isCopy: true },
    { ...moved(after, copyStart + copy.length - text.length), source: moved(after, start), isCopy: true },
    ...translation.origins.map((each) => ({ ...each, ...moved(each, copyStart + body.start + 1) })),
  ];
  return { copy, origins, place: moved({ start: 0, end: made.length }, copyStart + body.start) };
}

function moved({ start, end }: Span, by: number): Span {
  return { start: start + by, end: end + by };
}

function warningsOf(
  file: File,
  { state, translation, diagnostics, flags, guessed, isOnlyByFlags }: Compared,
  choice: PlusCalChoice,
): Diagnostic[] {
  if (state === "current" || state === "missing") return [];
  const { text, start, keyword, begin = keyword } = file;
  const algorithm = isEdited(text, file) ? "the algorithm, without the edits of its translation" : "the algorithm";
  const one = `Everystep checks ${choice === "algorithm" ? algorithm : "the translation in the file"}`;
  const isBoth = choice === "auto" && state === "different" && !isOnlyByFlags;
  const checked = isBoth ? "`check` checks both, unless `--pluscal` chooses" : one;
  const [reason] = diagnostics.filter(isError);
  const [correction] = translation?.corrections ?? [];
  const notes = [
    ...(reason?.span ? [{ message: reason.message, span: reason.span }] : []),
    ...(correction ? [{ ...correction, message: `\`pcal.trans\` ${correction.message}` }] : []),
  ];
  const warn = (span: Span, message: string, advice = `${pcalWith(flags)} renews the file`) => [
    warning("W0201", moved(span, start), message, { hint: `${checked}; ${advice}`, notes }),
  ];
  if (state === "not compared") return warn(keyword, "this PlusCal algorithm cannot be translated", "it may be stale");
  if (state === "outdated" && correction === undefined)
    return warn(keyword, "this PlusCal algorithm has changed since it was translated");
  if (guessed !== undefined) {
    const options = `\`\\* PlusCal options (${formatFlags(guessed)})\``;
    const keep = isOnlyByFlags ? `add ${options}` : `run ${pcalWith({ ...flags, ...guessed })}`;
    const advice = `${keep} to keep that, or run ${pcalWith(flags)} to drop it`;
    const what = correction === undefined ? "matches its algorithm only" : "differs from its algorithm, and seems made";
    return warn(begin, `this translation ${what} with \`${formatFlags(guessed)}\``, advice);
  }
  if (!isEdited(text, file)) return warn(begin, "this translation of PlusCal differs from its algorithm");
  return warn(begin, "this translation of PlusCal has been edited", "`everystep pcal` would discard the edits");
}

function pcalWith(flags: PlusCalOptions): string {
  const command = `everystep pcal ${formatFlags(flags)}`;
  return `\`${command.trimEnd()}\``;
}

/** For a file with a translation, whose algorithm has lost its keyword. */
export function misspeltKeyword(text: string, start: number): Diagnostic[] {
  const span = findMisspeltKeyword(text);
  const hint = "Everystep checks the translation in the file; write `--algorithm` or `--fair algorithm`";
  return span ? [warning("W0201", moved(span, start), "this is not read as a PlusCal algorithm", { hint })] : [];
}

/** For an algorithm without a translation, in a module that defines the same names by hand. */
export function definedByHand(keyword: Span): Diagnostic {
  const hint = "mark a translation with `\\* BEGIN TRANSLATION` and `\\* END TRANSLATION`, or choose `--pluscal file`";
  return warning("W0201", keyword, "this algorithm is not checked: the module has definitions of its own", { hint });
}

export const UNREAD = "the place of its translation is outside the module, or in a comment";

/** Corrects the warnings about an algorithm whose translation at `place` is no part of the module. */
export function withUnreadTranslation(
  warnings: readonly Diagnostic[],
  place: Span,
  choice: PlusCalChoice | undefined,
): readonly Diagnostic[] {
  const stale = warnings.find(({ code }) => code === "W0201");
  if (stale === undefined && choice !== "algorithm") return warnings;
  const hint = "put `\\* BEGIN TRANSLATION` and `\\* END TRANSLATION` between the lines `MODULE` and `====`";
  const unread = warning("W0201", stale?.span ?? place, `this algorithm is not checked: ${UNREAD}`, { hint });
  return [unread, ...warnings.filter((each) => each !== stale)];
}

/** A claim about `pc[p] = "cs"` says nothing about a process whose label has become `cs_`. */
export function renamedNames({ renamings }: Translation): Diagnostic[] {
  const [first, ...notes] = renamings.slice(0, MAX_RENAMINGS).map(({ subject, name, span }) => {
    const old = subject.replace(/^./, (letter) => letter.toLowerCase());
    return { span, message: `${old} is called \`${name}\` in TLA+` };
  });
  if (first === undefined) return [];
  const hint = "the name is declared twice, and in a claim it means only the other one; give each its own name";
  return [warning("W0221", first.span, first.message, { hint, notes })];
}

export function ignoredAlgorithm(text: string, start: number, markers: Markers): Diagnostic[] {
  const second = findSecondAlgorithm(text, markers);
  if (second === undefined) return [];
  const message = "this algorithm is ignored, because it is not the first in its file";
  return [warning("W0222", moved(second, start), message, { hint: "give it a module of its own" })];
}

export const NO_TRANSLATION = "E0855";

function noTranslation(span: Span): Diagnostic {
  const hint = "leave out `--pluscal file`, or write the translation with `everystep pcal FILE`";
  return error(NO_TRANSLATION, span, "this PlusCal algorithm has no translation to TLA+", { hint });
}

export function missingEnd(span: Span): Diagnostic {
  return error("E1430", span, "this translation has no end", { hint: "add the line `\\* END TRANSLATION` after it" });
}
