import type { Mutant } from "../../core/base/mutant.js";
import type { Source, Span } from "../../core/base/source.js";
import { lineEndOf } from "../pluscal/markers.js";
import { widthOf } from "../pluscal/translate.js";
import type { Expression } from "../syntax/ast.js";
import { subexpressions } from "./subexpressions.js";

/** Characters of a piece of the text in a description. */
const MAX_QUOTED = 48;

/** Makes the edits of one file. In TLA+ the column of a bullet has a meaning, so no edit may move one. */
export class Edits {
  /** The offset of the first bullet of each list. */
  readonly #lists: number[] = [];

  constructor(readonly source: Source) {}

  /** Must be called for all expressions of the file before `keepColumns`. */
  recordLists(e: Expression): void {
    if (e.kind === "list") this.#lists.push(e.span.start);
    for (const part of subexpressions(e)) this.recordLists(part);
  }

  replace(span: Span, replacement: string): Mutant {
    return { span, replacement, focus: span, description: `${this.quote(span)} to ${quote(replacement)}` };
  }

  /** Takes away the effect of `focus`, by writing `replacement` at `span`. */
  drop(focus: Span, replacement: string, span = focus): Mutant {
    return { span, replacement, focus, description: `drop ${this.quote(focus)}` };
  }

  quote(span: Span): string {
    return quote(this.source.slice(span).trim());
  }

  /** Returns the text from the start of its line to an offset. */
  lineBefore(offset: number): string {
    const { source } = this;
    return source.text.slice(source.lineStart(source.lineOf(offset)), offset);
  }

  /** Keeps a replacement apart from the tokens beside it. If a list begins later in its line, that keeps its column. */
  keepColumns(mutant: Mutant): Mutant {
    const { source } = this;
    const { start, end } = mutant.span;
    const before = this.lineBefore(start);
    const [first = "", last = ""] = [mutant.replacement[0], mutant.replacement.at(-1)];
    const spaced = gap(before.slice(-1), first) + mutant.replacement + gap(last, source.text.charAt(end));
    const lineEnd = source.lineStart(source.lineOf(end) + 1);
    if (!this.#lists.some((bullet) => end <= bullet && bullet < lineEnd)) return { ...mutant, replacement: spaced };
    const column = widthOf(this.lineBefore(end));
    const missing = column - widthOf(before + spaced);
    const padding = missing >= 0 ? " ".repeat(missing) : lineEndOf(source.text) + " ".repeat(column);
    return { ...mutant, replacement: spaced + padding };
  }
}

/** Returns a space if two characters could become a part of one token. */
function gap(left: string, right: string): string {
  return /^(?:[\w\\]\w|[<>=][-<>=|:])$/.test(left + right) ? " " : "";
}

function quote(text: string): string {
  const words = text.replace(/("(?:[^"\\]|\\.)*")|(?:\\\*.*|\(\*[\s\S]*?\*\)|\s)+/g, (_, string) => string ?? " ");
  const characters = [...words];
  return `\`${characters.length > MAX_QUOTED ? `${characters.slice(0, MAX_QUOTED - 1).join("")}…` : words}\``;
}
