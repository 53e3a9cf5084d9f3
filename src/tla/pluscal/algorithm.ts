import { type Diagnostic, error, warning } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type { Algorithm } from "../syntax/ast.js";
import { checksum, printedAlgorithm } from "./checksum.js";
import { KEYWORD } from "./words.js";

interface Found {
  readonly algorithm: Algorithm | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

const LINE_BREAK = /\r\n?|\n/;
const TRANSLATE = "with `java -cp tla2tools.jar pcal.trans FILE` or in your editor";

/** Finds the PlusCal algorithm in the text of a module, and checks that its translation is there and up to date. */
export function findAlgorithm(text: string, start: number): Found {
  const spanOf = ({ index, 0: match }: RegExpExecArray): Span => ({
    start: start + index,
    end: start + index + match.length,
  });
  const keyword = KEYWORD.exec(text);
  if (keyword === null) return { algorithm: undefined, diagnostics: [] };
  const span = spanOf(keyword);
  const begin = /BEGIN +TRANSLATION(.*)/.exec(text);
  const rest = begin === null ? [] : text.slice(begin.index).split(LINE_BREAK);
  const end = rest.findIndex((line, index) => index > 0 && /END +TRANSLATION/.test(line));
  const translation = rest.slice(1, end < 0 ? undefined : end).join("");
  if (begin === null || translation.trim() === "") {
    const hint = `Everystep checks the translation: make it ${TRANSLATE}`;
    const untranslated = error("E0855", span, "this PlusCal algorithm has no translation to TLA+", { hint });
    return { algorithm: { span, untranslated }, diagnostics: [] };
  }
  const diagnostics: Diagnostic[] = [];
  const [, ofAlgorithm] = /ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*"([\da-f]*)"/i.exec(begin[0]) ?? [];
  const [, ofTranslation] = /ch(?:ec)?ksum\(tla\+?\)\s*=\s*"([\da-f]*)"/i.exec(begin[0]) ?? [];
  if (ofAlgorithm !== undefined && ofAlgorithm !== (algorithmChecksum(text, keyword) ?? ofAlgorithm)) {
    const hint = `Everystep checks the old translation: renew it ${TRANSLATE}`;
    diagnostics.push(warning("W0201", span, "this PlusCal algorithm has changed since it was translated", { hint }));
  }
  if (ofTranslation !== undefined && end > 0 && ofTranslation !== checksum(translation)) {
    const hint = "Everystep checks the edited text; to keep it without this warning, write `chksum(tla) \\in STRING`";
    diagnostics.push(warning("W0201", spanOf(begin), "this translation of PlusCal has been edited", { hint }));
  }
  return { algorithm: { span, untranslated: undefined }, diagnostics };
}

/** Returns the `chksum(pcal)` that the translator would write, or undefined if that is not known. */
function algorithmChecksum(text: string, keyword: RegExpExecArray): string | undefined {
  // The translator writes the same checksum for every fair algorithm.
  if (keyword[0].startsWith("--fair")) return checksum("fair");
  const options = /PlusCal\s+options\s*\(([^)]{0,1000})/.exec(text)?.[1] ?? "";
  if (/version|labelRoot|termination/.test(options)) return undefined;
  const printed = printedAlgorithm(text, /\b[ws]f\b/.exec(options)?.[0] ?? "unfair");
  return printed === undefined ? undefined : checksum(printed);
}
