import type { Source, Span } from "../base/source.js";
import type { StoredFile } from "../base/sources/read-log.js";

/** A change of the spec after which an ordinary check covers the subject of a caveat. */
export interface CrashRepair {
  /** Sentences, with code in backquotes. */
  readonly advice: string;
  /** In the order of the text. They do not overlap. */
  readonly edits: readonly CrashEdit[];
}

export interface CrashEdit {
  readonly span: Span;
  readonly text: string;
}

export function applyEdits(old: string, edits: readonly CrashEdit[]): string {
  return edits.reduceRight((text, edit) => text.slice(0, edit.span.start) + edit.text + text.slice(edit.span.end), old);
}

/** Applies edits at the offsets of a file table. Returns the main text, and `files` with their new texts. */
export function editFiles(edits: readonly CrashEdit[], table: Source, files: readonly StoredFile[]) {
  const editedFileAt = (start: number): string => {
    const own = edits.filter(({ span }) => table.fileAt(span.start).start === start);
    const local = own.map(({ span, text }) => ({ span: table.locate(span).span, text }));
    return applyEdits(table.fileAt(start).source.text, local);
  };
  const edited = files.map((file): StoredFile => {
    const other = table.others.find(({ path }) => path === file.path);
    return other === undefined ? file : { ...file, text: editedFileAt(other.start) };
  });
  return { text: editedFileAt(0), files: edited };
}

/** Maps a span of the edited text to the old text. The inside of an edit becomes its start. */
export function spanBefore(edits: readonly CrashEdit[], edited: Span): Span {
  const restore = (offset: number): number => {
    let old = offset;
    for (const { span, text } of edits)
      if (old > span.start) old = Math.max(span.start, old - text.length + span.end - span.start);
    return old;
  };
  return { start: restore(edited.start), end: restore(edited.end) };
}
