import type { Range, Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";

const mark = Decoration.mark({ class: "expectation" });

/** Marks what a hidden verdict blurs: expectations, and the comments of models and of inductive invariants. */
export const expectationMarks = [
  EditorView.decorations.compute(["doc"], ({ doc }) => markModels(doc)),
  EditorView.theme({ ".expectation": { filter: "var(--expectation-filter, none)" } }),
];

/** Reads lines instead of the syntax tree, so that the marks never lag behind the text. */
function markModels(doc: Text): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  let comments: Range<Decoration>[] = [];
  /** Open braces of the model that the line belongs to; undefined outside of models. */
  let depth: number | undefined;
  for (let number = 1; number <= doc.lines; number++) {
    const { text, from, to } = doc.line(number);
    const head = /^\s*model\s+[\p{L}\p{N}_]+/u.exec(text)?.[0];
    if (head !== undefined || /^\s*inductive\s+invariant\b/.test(text))
      for (const comment of comments) ranges.push(comment);
    if (head !== undefined) depth = 0;
    if (depth === undefined && /^\s*\/\//.test(text)) comments.push(mark.range(from, to));
    else comments = [];
    if (depth === undefined) continue;
    const start = from + (head?.length ?? 0);
    if (start < to) ranges.push(mark.range(start, to));
    const [code = ""] = text.split("//");
    depth += code.split("{").length - code.split("}").length;
    if (depth <= 0 && code.trimEnd().endsWith("}")) depth = undefined;
  }
  return Decoration.set(ranges);
}
