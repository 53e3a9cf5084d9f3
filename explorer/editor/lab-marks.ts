import type { Range, Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";

const head = Decoration.line({ class: "answer-line answer-head" });
const body = Decoration.line({ class: "answer-line" });

/** Marks the declarations that a student writes. */
export const labMarks = [
  EditorView.decorations.compute(["doc"], ({ doc }) => markAnswers(doc)),
  EditorView.theme({
    // The selection is drawn behind the lines, so the tint is translucent.
    ".cm-line.answer-line": {
      backgroundColor: "color-mix(in srgb, var(--accent) 8%, transparent)",
      boxShadow: "inset 3px 0 var(--accent)",
    },
    ".answer-head::after": {
      content: '"Write here ↓"',
      marginInlineStart: "1em",
      color: "var(--accent)",
      font: "600 0.8125rem var(--sans)",
      whiteSpace: "nowrap",
    },
  }),
];

/** Reads lines instead of the syntax tree, so that the marks stay while an answer has errors. */
function markAnswers(doc: Text): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  let place: "outside" | "above" | "inside" = "outside";
  for (let number = 1; number <= doc.lines; number++) {
    const { text, from } = doc.line(number);
    const isMark = /^\s*\/\/\s*@answer\b/.test(text);
    if (isMark) place = "above";
    else if (place === "above" && !/^\s*(\/\/|$)/.test(text)) place = "inside";
    else if (place === "inside" && /^[^\s}]/.test(text)) place = "outside";
    if (place !== "outside" && text !== "") ranges.push((isMark ? head : body).range(from));
  }
  return Decoration.set(ranges);
}
