/*
 * If a model has errors only with a new translation, either its algorithm has changed, or it needs edits of the old
 * translation. Checksums can decide that. Without them, the names in the two translations are the evidence.
 */
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { DEFAULT_VALUE, partsOf, replacesDefaultValue } from "./comparison.js";
import { findSecondAlgorithm, isEdited, type Markers, storedChecksum } from "./markers.js";
import type { Translation } from "./translate.js";

export interface Doubt {
  /** The place of `--algorithm`. */
  readonly keyword: Span;
  /** Those of an algorithm that was translated once, and now cannot be. */
  readonly errors: readonly Diagnostic[];
  /** Absent if there are errors. */
  readonly evidence?: Evidence;
}

type File = Markers & { readonly text: string; readonly start: number };

/** Comments that only a translator writes. */
const GENERATED = /Init == \(\* (?:Global|Process|Procedure) | to prevent deadlock on termination\.? \*\)/;

/** True if an algorithm that has these errors was once translated. Another translator reads Distributed PlusCal. */
export function isBroken(file: File, errors: readonly Diagnostic[]): boolean {
  const { text } = file;
  if (errors.some(({ code }) => code === "E1408") || /PlusCal\s+options\s*\([^)]*distpcal/.test(text)) return false;
  // The first keyword may be part of a sentence.
  const isMention =
    /\w[^\n*]{0,80}$/.test(text.slice(0, file.keyword.start).slice(-81)) && findSecondAlgorithm(text, file);
  return !isMention && (storedChecksum(text, file, "pcal") !== undefined || GENERATED.test(text));
}

function namesIn(text: string): ReadonlySet<string> {
  return new Set(text.replace(/\(\*.*?\*\)|\\\*.*/g, "").match(/\b[a-z_]\w*/gi));
}

export class Evidence {
  /** The place of the algorithm in its own file. */
  readonly span: Span;
  /** Whether the algorithm has changed. Undefined if the file does not show that. */
  readonly hasChanged: boolean | undefined;
  /** The kinds of errors in a search that the edits of the translation may prevent. */
  readonly excusedFaults: readonly string[];
  /** True if the old translation is the new one with values in place of `defaultInitValue`. */
  readonly hasOwnDefaults: boolean;

  /** @param isUnchanged true if `chksum(pcal)` shows that the algorithm has not changed */
  constructor(
    file: File,
    private readonly written: string,
    { lines, span }: Translation,
    isUnchanged: boolean,
  ) {
    this.span = { start: file.keyword.start, end: span.end - file.start };
    const own = namesIn(`${file.text.slice(this.span.start, this.span.end)}\ndefaultInitValue Head`);
    const [old, made] = [namesIn(written), namesIn(lines.join("\n"))];
    this.hasOwnDefaults =
      made.has(DEFAULT_VALUE) && replacesDefaultValue(partsOf(lines.join("\n"), 0), partsOf(written, 0));
    // An edit of a translation rarely removes a name, unless it bounds a set.
    const hasNewName =
      !this.hasOwnDefaults &&
      [...made].some((name) => own.has(name) && !old.has(name) && !/^(Nat|Int|Seq|STRING)$/.test(name));
    this.hasChanged = isUnchanged ? false : isEdited(file.text, file) === false || hasNewName || undefined;
    const mayAssignMore = [...written.matchAll(/\b(\w+)'|UNCHANGED (?:<<[^>]*|\w+)/g)].some(([part]) =>
      [...namesIn(part)].some((name) => name !== "UNCHANGED" && !made.has(name)),
    );
    const possible = this.hasChanged ? [] : ["limit", ...(mayAssignMore ? ["unassigned"] : [])];
    const isOnlyEdited = isUnchanged || (this.hasOwnDefaults && !this.hasChanged);
    this.excusedFaults = isOnlyEdited ? ["limit", "unassigned", "type"] : possible;
  }

  /** True if the old translation may have got a name by hand, which the algorithm or the rest of the model needs. */
  mayHaveAdded(name: string, isNeededByAlgorithm: boolean): boolean {
    if (!/^\w+$/.test(name)) return !isNeededByAlgorithm;
    const isGenerated = name === "Termination" || new RegExp(`\\bpc(\\[.*\\])? = "${name}"`).test(this.written);
    if (!isNeededByAlgorithm) return !isGenerated;
    const outsideDefine = this.written.replace(/\(\* define statement \*\)[\s\S]*?^vars ==/m, "");
    return new RegExp(`^(${name}(\\(.*\\))? *==|CONSTANTS?\\b.*\\b${name}\\b)`, "m").test(outsideDefine);
  }
}
