import type { Diagnostic, Position, Range, TextDocumentContentChangeEvent } from "vscode-languageserver/node";
import { LINE_END } from "../../core/base/source.js";
import { normalizeUri } from "./uris.js";

export interface Verdict {
  readonly text: string;
  readonly diagnostics: readonly Diagnostic[];
  /** The texts that were checked, by URI: the spec, and those that it imports or refines. A missing file has none. */
  readonly texts: ReadonlyMap<string, string | undefined>;
  readonly hasDataChanged?: () => boolean;
  /** False if the text only says why there is no result. It then disappears with the next change. */
  readonly hasResult: boolean;
}

const OUTDATED = ", before the last changes";
const INFORMATION = 3;

/** The verdict of one check. Its places follow all changes of the text since the check began. */
export class TrackedVerdict {
  #verdict: Verdict | undefined;
  #moved: readonly Diagnostic[] = [];
  /** Changes that arrived before the verdict. */
  readonly #pending: TextDocumentContentChangeEvent[] = [];

  constructor(
    /** The document that was checked. */
    readonly uri: string,
    /** Returns the present text of a spec. */
    readonly textOf: (uri: string) => string | undefined,
  ) {}

  set(verdict: Verdict): void {
    this.#verdict = verdict;
    this.#moved = verdict.diagnostics.map(asOutdated);
    this.change(this.#pending.splice(0));
  }

  change(changes: readonly TextDocumentContentChangeEvent[]): void {
    for (const change of changes) {
      if (this.#verdict === undefined) this.#pending.push(change);
      else this.#moved = "range" in change ? moveDiagnostics(this.#moved, this.uri, change.range, change.text) : [];
    }
  }

  get text(): string | undefined {
    if (!this.#isOutdated) return this.#verdict?.text;
    return this.#verdict?.hasResult ? this.#verdict.text + OUTDATED : undefined;
  }

  get diagnostics(): readonly Diagnostic[] {
    return this.#isOutdated ? this.#moved : (this.#verdict?.diagnostics ?? []);
  }

  get #isOutdated(): boolean {
    if (this.#verdict?.hasDataChanged?.()) return true;
    return [...(this.#verdict?.texts ?? [])].some(([uri, text]) => this.textOf(uri) !== text);
  }
}

/** The change may have repaired the failure, so it is only information. Many editors do not show the source. */
function asOutdated(diagnostic: Diagnostic): Diagnostic {
  const { message, source } = diagnostic;
  return { ...diagnostic, severity: INFORMATION, source: source + OUTDATED, message: `Out of date: ${message}` };
}

/** Moves diagnostics behind a change, and removes those whose text was replaced. */
function moveDiagnostics(
  diagnostics: readonly Diagnostic[],
  uri: string,
  { start, end }: Range,
  text: string,
): readonly Diagnostic[] {
  const lines = text.split(LINE_END);
  const move = (position: Position): Position => {
    if (isBefore(position, start)) return position;
    if (isBefore(position, end)) return start;
    const line = position.line + lines.length - 1 - (end.line - start.line);
    if (position.line > end.line) return { line, character: position.character };
    const before = lines.length === 1 ? start.character : 0;
    return { line, character: position.character - end.character + before + (lines.at(-1)?.length ?? 0) };
  };
  const moveRange = (range: Range): Range =>
    isBefore(start, range.end) ? { start: move(range.start), end: move(range.end) } : range;
  return diagnostics
    .filter(({ range }) => isBefore(range.start, start) || isBefore(end, range.end))
    .map(({ range, relatedInformation = [], ...rest }) => ({
      ...rest,
      range: moveRange(range),
      relatedInformation: relatedInformation.map(({ location, message }) => ({
        location: normalizeUri(location.uri) === uri ? { ...location, range: moveRange(location.range) } : location,
        message,
      })),
    }));
}

function isBefore(one: Position, other: Position): boolean {
  return one.line < other.line || (one.line === other.line && one.character < other.character);
}
