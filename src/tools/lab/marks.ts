import type { Span } from "../../core/base/source.js";
import { MARK, scan } from "../../core/language/syntax/tokens.js";

/** A comment such as `// @answer uses cars`. */
export interface Mark {
  readonly word: string;
  /** The text after the word and one blank. */
  readonly rest: string;
  readonly span: Span;
  readonly isDoc: boolean;
}

export function marksIn(text: string): readonly Mark[] {
  return scan(text).comments.flatMap(({ text: comment, span }) => {
    const [, word, rest = ""] = MARK.exec(comment) ?? [];
    return word === undefined ? [] : [{ word, rest, span, isDoc: comment.startsWith("///") }];
  });
}

/** True if a text marks something for a student to write. It may still have errors. */
export function isLab(text: string): boolean {
  return text.includes("@answer") && marksIn(text).some(({ word }) => word === "answer");
}

export function hasProof(text: string): boolean {
  return marksIn(text).some(({ word }) => word === "prove");
}
