/* Decides whether a module with a PlusCal algorithm is checked with its own translation, or with a new one. */
import { type Diagnostic, error, isError, warning } from "../../base/diagnostic.js";
import type { PlusCalChoice, TranslationState } from "../../base/pluscal.js";
import type { Origin, Span } from "../../base/source.js";
import { areSame, moveOrigins, partsOf } from "./comparison.js";
import { findMarkers, isEdited, type Markers, storedChecksum } from "./markers.js";
import { type Translation, translate } from "./translate.js";

export interface Chosen {
  readonly state: TranslationState;
  /** The file with a new translation, if that is to be checked. */
  readonly copy?: string;
  readonly origins: readonly Origin[];
  readonly diagnostics: readonly Diagnostic[];
  /** The errors to report if a name of the missing translation is needed. */
  readonly untranslated?: readonly Diagnostic[];
}

/** A file at the offset `start` of the file table. Its copy would be at `copyStart`. */
export interface PlacedText {
  readonly text: string;
  readonly start: number;
  readonly copyStart: number;
}

type File = PlacedText & Markers;

interface Compared {
  readonly state: TranslationState;
  readonly origins: readonly Origin[];
  /** The flags with which the file was translated, if they are known. */
  readonly flags?: Flags;
  /** Why the two cannot be compared. */
  readonly reason?: Diagnostic | undefined;
}

/** A file does not record the flags with which it was translated. */
const FLAGS = [{}, { fairness: "wf" }, { fairness: "sf" }, { fairness: "wfNext" }, { noDoneDisjunct: true }] as const;
type Flags = (typeof FLAGS)[number];

/** Returns undefined if the file has no algorithm. */
export function chooseTranslation(placed: PlacedText, choice: PlusCalChoice): Chosen | undefined {
  const markers = findMarkers(placed.text);
  if (markers === undefined) return undefined;
  const file = { ...placed, ...markers };
  const { text, start, body } = file;
  if (body === undefined) {
    const reason = missingEnd(moved(file.begin ?? file.keyword, start));
    const compared = { state: "not compared", origins: [], reason } as const;
    const diagnostics = choice === "algorithm" ? [reason] : warningsOf(file, compared, false);
    return { ...compared, diagnostics, untranslated: [reason] };
  }
  const written = text.slice(body.start, body.end);
  const compared: Compared = written.trim() === "" ? { state: "missing", origins: [] } : compare(file, body);
  const { state, origins, flags } = compared;
  const isStale = state === "missing" ? choice !== "file" : state === "outdated" && choice === "auto";
  if (!isStale && choice !== "algorithm") {
    const kept = { state, origins: choice === "tlc" ? [] : origins, diagnostics: warningsOf(file, compared, false) };
    return state === "missing" ? { ...kept, untranslated: [noTranslation(moved(file.keyword, start))] } : kept;
  }
  const { translation, diagnostics } = translate(text, start, { ...flags, label: /\bLbl_\d/.test(written) });
  if (translation !== undefined) {
    const warnings = choice === "algorithm" ? [] : warningsOf(file, compared, true);
    return { state, ...copyWith(file, body, translation), diagnostics: [...warnings, ...diagnostics] };
  }
  const isNeeded = state !== "missing" || choice === "algorithm";
  return { state, origins: [], diagnostics: isNeeded ? diagnostics : [], untranslated: diagnostics.filter(isError) };
}

function compare(file: File, body: Span): Compared {
  const { text, start, keyword } = file;
  const written = partsOf(text.slice(body.start, body.end), start + body.start);
  const stored = storedChecksum(text, file, "pcal");
  let isChanged = stored !== undefined;
  let common: readonly Origin[] | undefined;
  for (const flags of FLAGS) {
    const { translation, diagnostics } = translate(text, start, { ...flags, label: true });
    if (translation === undefined && common !== undefined) continue;
    if (translation === undefined) return { state: "not compared", origins: [], reason: diagnostics.find(isError) };
    const made = partsOf(translation.lines.join("\n"), 0);
    const origins = () => moveOrigins(translation.origins, made, written, moved(keyword, start));
    if (made.size > 0 && areSame(made, written)) return { state: "current", origins: origins(), flags };
    common ??= origins();
    if (translation.checksums.pcal === stored) isChanged = false;
  }
  // All fair algorithms have one checksum. But if the translation is as it was written, the algorithm has changed.
  isChanged ||= stored !== undefined && text.startsWith("--fair", keyword.start) && isEdited(text, file) === false;
  return { state: isChanged ? "outdated" : "different", origins: common ?? [] };
}

function copyWith(file: File, body: Span, translation: Translation): Pick<Chosen, "copy" | "origins"> {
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
  return { copy, origins };
}

function moved({ start, end }: Span, by: number): Span {
  return { start: start + by, end: end + by };
}

function warningsOf(file: File, { state, reason }: Compared, isTranslated: boolean): Diagnostic[] {
  if (state === "current" || state === "missing") return [];
  const { text, start, keyword, begin = keyword } = file;
  const checked = isTranslated ? "the algorithm" : "the translation in the file";
  const warn = (span: Span, message: string, advice: string) => [
    warning("W0201", moved(span, start), message, {
      hint: `Everystep checks ${checked}; ${advice}`,
      notes: reason?.span === undefined ? [] : [{ message: reason.message, span: reason.span }],
    }),
  ];
  if (state === "not compared") return warn(keyword, "this PlusCal algorithm cannot be translated", "it may be stale");
  if (state === "outdated")
    return warn(
      keyword,
      "this PlusCal algorithm has changed since it was translated",
      "`everystep pcal` renews the file",
    );
  const what = isEdited(text, file) ? "has been edited" : "differs from its algorithm";
  return warn(begin, `this translation of PlusCal ${what}`, "`check --pluscal algorithm` checks the algorithm");
}

export const NO_TRANSLATION = "E0855";

function noTranslation(span: Span): Diagnostic {
  const hint = "leave out `--pluscal file`, or write the translation with `everystep pcal FILE`";
  return error(NO_TRANSLATION, span, "this PlusCal algorithm has no translation to TLA+", { hint });
}

export function missingEnd(span: Span): Diagnostic {
  return error("E1430", span, "this translation has no end", { hint: "add the line `\\* END TRANSLATION` after it" });
}
