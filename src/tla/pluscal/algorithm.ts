/* Decides whether a module with a PlusCal algorithm is checked with its own translation, or with a new one. */
import { type Diagnostic, error, isError, warning } from "../../base/diagnostic.js";
import type { PlusCalChoice, TranslationState } from "../../base/pluscal.js";
import type { Origin, Span } from "../../base/source.js";
import { areSame, moveOrigins, partsOf } from "./comparison.js";
import { findMarkers, findSecondAlgorithm, isEdited, type Markers, storedChecksum } from "./markers.js";
import type { PlusCalOptions } from "./options.js";
import { type Translation, translate } from "./translate.js";

export interface Chosen {
  readonly state: TranslationState;
  /** The file with a new translation, if that is to be checked. */
  readonly copy?: string;
  /** The place of the translation that is to be checked, in the file table. */
  readonly place?: Span;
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

const MAX_RENAMINGS = 3;

type File = PlacedText & Markers;

interface Compared {
  readonly state: TranslationState;
  readonly origins: readonly Origin[];
  /** The flag with which the two would match. */
  readonly flag?: string | undefined;
  /** Why the two cannot be compared. */
  readonly reason?: Diagnostic | undefined;
}

/** A file does not record its flags: a translation with `-wf` looks like one from before `fair` was deleted. */
const FLAGS: readonly PlusCalOptions[] = [
  {},
  { fairness: "wf" },
  { fairness: "sf" },
  { fairness: "wfNext" },
  { noDoneDisjunct: true },
];

/** Returns undefined if the file has no algorithm. */
export function chooseTranslation(placed: PlacedText, choice: PlusCalChoice): Chosen | undefined {
  const markers = findMarkers(placed.text);
  if (markers === undefined) return undefined;
  const chosen = chooseIn({ ...placed, ...markers }, choice);
  return { ...chosen, diagnostics: [...chosen.diagnostics, ...ignoredAlgorithm(placed.text, placed.start, markers)] };
}

function chooseIn(file: File, choice: PlusCalChoice): Chosen {
  const { text, start, body } = file;
  if (body === undefined) {
    const reason = missingEnd(moved(file.begin ?? file.keyword, start));
    const compared = { state: "not compared", origins: [], reason } as const;
    const diagnostics = choice === "algorithm" ? [reason] : warningsOf(file, compared, false);
    return { ...compared, diagnostics, untranslated: [reason] };
  }
  const written = text.slice(body.start, body.end);
  const compared: Compared = written.trim() === "" ? { state: "missing", origins: [] } : compare(file, body);
  const { state, origins } = compared;
  const isStale = state === "missing" ? choice !== "file" : state === "outdated" && choice === "auto";
  if (!isStale && choice !== "algorithm") {
    const kept = { state, origins: choice === "tlc" ? [] : origins, diagnostics: warningsOf(file, compared, false) };
    return state === "missing"
      ? { ...kept, untranslated: [noTranslation(moved(file.keyword, start))] }
      : { ...kept, place: moved(body, start) };
  }
  const { translation, diagnostics } = translate(text, start, { label: /\bLbl_\d/.test(written) });
  if (translation !== undefined) {
    const warnings = choice === "algorithm" ? [] : warningsOf(file, compared, true);
    return {
      state,
      ...copyWith(file, body, translation),
      diagnostics: [...warnings, ...diagnostics, ...renamedNames(translation)],
    };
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
  let flag: string | undefined;
  for (const flags of FLAGS) {
    const { translation, diagnostics } = translate(text, start, { ...flags, label: true });
    if (translation === undefined && common !== undefined) continue;
    if (translation === undefined) return { state: "not compared", origins: [], reason: diagnostics.find(isError) };
    const made = partsOf(translation.lines.join("\n"), 0);
    const origins = () => moveOrigins(translation.origins, made, written, moved(keyword, start));
    if (flag === undefined && made.size > 0 && areSame(made, written)) {
      if (flags === FLAGS[0]) return { state: "current", origins: origins() };
      flag = flags.fairness ?? "noDoneDisjunct";
    }
    common ??= origins();
    if (translation.checksums.pcal === stored) isChanged = false;
  }
  if (flag !== undefined && !isChanged) return { state: "different", origins: common ?? [], flag };
  // All fair algorithms have one checksum. But if the translation is as it was written, the algorithm has changed.
  isChanged ||= stored !== undefined && text.startsWith("--fair", keyword.start) && isEdited(text, file) === false;
  return { state: isChanged ? "outdated" : "different", origins: common ?? [] };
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

function warningsOf(file: File, { state, reason, flag }: Compared, isTranslated: boolean): Diagnostic[] {
  if (state === "current" || state === "missing") return [];
  const { text, start, keyword, begin = keyword } = file;
  const algorithm = isEdited(text, file) ? "the algorithm, without the edits of its translation" : "the algorithm";
  const checked = isTranslated ? algorithm : "the translation in the file";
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
  if (flag !== undefined) {
    const advice = `add \`\\* PlusCal options (${flag})\` to keep that, or renew it with \`everystep pcal\``;
    return warn(begin, `this translation matches its algorithm only with the flag \`-${flag}\``, advice);
  }
  const what = isEdited(text, file) ? "has been edited" : "differs from its algorithm";
  return warn(begin, `this translation of PlusCal ${what}`, "`check --pluscal algorithm` checks the algorithm");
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
