/* The text alone says which invariants are lemmas: by the name `Lemma…`, or by the comment `Lemma` above them. */

const COMMENT = /^\s*(\/\/|\\\*)/;
const MARK = /^\s*(\/\/+|\\\*)\s*lemma\s*([:.]|$)/i;

/** `start` is the offset of the declaration. */
export function isLemmaAt(text: string, start: number, name: string): boolean {
  if (name.startsWith("Lemma")) return true;
  const lines = text.slice(0, start).split("\n");
  // The comment belongs to the first declaration of the line.
  if (lines.pop()?.trim() !== "") return false;
  const comments = lines.slice(lines.findLastIndex((line) => !COMMENT.test(line)) + 1);
  return comments.some((line) => MARK.test(line));
}

/** Makes the declaration at `start` a lemma. */
export function withLemmaMark(text: string, start: number, name: string, sign: "//" | "\\*"): string {
  if (isLemmaAt(text, start, name)) return text;
  const lineStart = text.lastIndexOf("\n", start) + 1;
  const isFirstInLine = text.slice(lineStart, start).trim() === "";
  return isFirstInLine ? `${text.slice(0, lineStart)}${sign} Lemma\n${text.slice(lineStart)}` : text;
}

/** Removes the comments above `start` from the mark on. A mark that stayed would make the next invariant a lemma. */
export function withoutLemmaMark(text: string, start: number): string {
  const lines = text.slice(0, start).split("\n");
  const indent = lines.pop() ?? "";
  const lastCode = lines.findLastIndex((line) => !COMMENT.test(line));
  const mark = lines.findIndex((line, at) => at > lastCode && MARK.test(line));
  if (mark < 0 || indent.trim() !== "") return text;
  return [...lines.slice(0, mark), indent].join("\n") + text.slice(start);
}
