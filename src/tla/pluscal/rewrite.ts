/* The texts that `everystep pcal` writes. */
import { type Diagnostic, error } from "../../core/base/diagnostic.js";
import { ignoredAlgorithm, missingEnd, renamedNames, showsFairnessFlag } from "./algorithm.js";
import { flagsToRecord } from "./flags.js";
import { findMarkers, isEdited, lineEndOf, withTranslation } from "./markers.js";
import type { PlusCalOptions } from "./options.js";
import { type Translation, translate } from "./translate.js";

export interface Rewritten extends Pick<Translation, "addedLabels"> {
  readonly module: string;
  /** True if the translation that is replaced had been edited. */
  readonly wasEdited: boolean;
  /** Those that were given, and those in the file. */
  readonly options: PlusCalOptions;
  /** Returns the new configuration for the old one. */
  configure(old: string): string;
}

/** Returns a module with a new translation of its PlusCal algorithm, unless that has errors. */
export function rewriteModule(
  text: string,
  given: PlusCalOptions = {},
): { readonly rewritten?: Rewritten; readonly diagnostics: readonly Diagnostic[] } {
  const markers = findMarkers(text);
  const { translation, diagnostics } = translate(text, 0, given);
  if (translation === undefined && diagnostics.length > 0) return { diagnostics };
  if (translation === undefined || markers === undefined) {
    const hint = "write it in a comment of the module: `(* --algorithm Name … *)`";
    return { diagnostics: [error("E1431", { start: 0, end: 0 }, "this module has no PlusCal algorithm", { hint })] };
  }
  const { keyword, begin, body } = markers;
  if (body === undefined) return { diagnostics: [missingEnd(begin ?? keyword)] };
  // Where it can, the file has exactly the lines that `pcal.trans` writes.
  const unrecorded = withTranslation(text, begin, body, translation, undefined);
  const record = flagsToRecord(text, given, translation);
  const needsRecord = record !== undefined && !showsFairnessFlag(unrecorded);
  const rewritten = {
    module: needsRecord ? withTranslation(text, begin, body, translation, record) : unrecorded,
    wasEdited: isEdited(text, markers) === true,
    addedLabels: translation.addedLabels,
    options: { ...given, ...translation.options },
    configure: (old: string) => configuration(old, translation, lineEndOf(old || text)),
  };
  return {
    rewritten,
    diagnostics: [...diagnostics, ...renamedNames(translation), ...ignoredAlgorithm(text, 0, markers)],
  };
}

const ADDED_LINE =
  /^(?:SPECIFICATION Spec|PROPERTY Termination|CONSTANT defaultInitValue = defaultInitValue) *(?:\r\n?|\n)/gm;

/** Replaces the lines that a translator has added. Unlike `pcal.trans`, it keeps the user's lines among them. */
function configuration(old: string, { lines, options }: Translation, lineEnd: string): string {
  const own = old.replace(/^([\s\S]*?)\\\* Add statements after this line\..*(?:\r\n?|\n)?/, (_, above: string) =>
    above.replace(ADDED_LINE, ""),
  );
  const stated = own.replace(/\\\*.*|\(\*[\s\S]*?(?:\*\)|$)/g, "");
  const hasDefault = lines.some((line) => line.startsWith("CONSTANT defaultInitValue"));
  const added = [
    ...(/\b(?:SPECIFICATION|INIT)\b/.test(stated) ? [] : ["SPECIFICATION Spec"]),
    ...(options.termination ? ["PROPERTY Termination"] : []),
    ...(hasDefault && !/\bdefaultInitValue\s*(?:=|<-)/.test(stated)
      ? ["CONSTANT defaultInitValue = defaultInitValue"]
      : []),
    "\\* Add statements after this line.",
  ];
  return [...added, own].join(lineEnd);
}
