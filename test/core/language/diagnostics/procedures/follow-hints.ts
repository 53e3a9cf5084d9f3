import type { Diagnostic } from "../../../../../src/core/base/diagnostic.js";

/* A user who does exactly what the hints of one run say. */

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const insert = (at: number, text: string): Edit => ({ start: at, end: at, text: ` ${text} ` });

/** `•` marks the start of the statement that a hint calls "this statement", if the error points into it. */
export function followHints(marked: string, diagnostics: readonly Diagnostic[]): string {
  const edits = diagnostics.flatMap((each) => editsOf(marked, each));
  const backToFront = edits.sort((a, b) => b.start - a.start || b.end - a.end);
  const edited = backToFront.reduce((all, { start, end, text }) => all.slice(0, start) + text + all.slice(end), marked);
  return edited.replaceAll("•", " ");
}

function editsOf(text: string, { hint = "", span, notes }: Diagnostic): readonly Edit[] {
  const here = notes.find(({ message }) => message === "the label belongs here")?.span?.start ?? span?.start ?? 0;
  const mark = text.includes("•") ? text.indexOf("•") : here;
  const bodyOf = (name: string): number => text.indexOf("{", text.search(`(process|procedure) ${name}\\b`)) + 1;
  const replace = (old: string, other: string): Edit => {
    const head = old.replace("… }", "");
    const above = text.lastIndexOf(head, here);
    const start = above > text.lastIndexOf("\nproc", here) + "\nprocedure ".length ? above : text.indexOf(head, here);
    if (start < 0) throw new Error(`there is no ${head}`);
    return { start, end: start + head.length, text: other.replace(/… \}$/, "") };
  };
  const forms: readonly (readonly [RegExp, (first: string, second: string) => Edit])[] = [
    [/declare `([^`]+)` at the start of `(\w+)`/g, (locals, name) => insert(bodyOf(name), locals)],
    [/replace `([^`]+)` with `([^`]+)`/g, replace],
    [/put the label `(\w+:)` before this statement/g, (label) => insert(here, label)],
    [/put the label `(\w+:)` before the `(\w+)`/g, (label, word) => insert(startOf(word, text, here), label)],
    [/put the label `(\w+:)` at the end/g, (label) => insert(mark, label)],
    [/write `([^`]+)` (?:before|after) th/g, (statements) => insert(mark, statements)],
    [/put a label before `while`/g, () => insert(here, "again:")],
    [/put a label (?:at the start|before its first)/g, () => insert(text.indexOf("{", here) + 1, "first:")],
  ];
  return forms.flatMap(([form, edit]) =>
    [...hint.matchAll(form)].map(([, first = "", second = ""]) => edit(first, second)),
  );
}

function startOf(keyword: string, text: string, from: number): number {
  return text.replaceAll("else if", "else   ").lastIndexOf(`${keyword} `, from);
}
