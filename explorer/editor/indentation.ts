import { indentOnInput, indentService, indentUnit } from "@codemirror/language";
import { EditorState, RangeSetBuilder } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

const UNIT = 2;
/** Columns by which the continuation of a wrapped line is indented further than the line. */
const HANGING = 4;

const indentOf = (line: string): number => line.length - line.trimStart().length;

/** Indents a line like the one above it, more after `{`, and less before `}`. */
const byBraces = indentService.of((context, position) => {
  const { from, text } = context.lineAt(position, 1);
  if (from === 0) return 0;
  const { doc } = context.state;
  const end = from === context.simulatedBreak ? from : from - 1;
  const above = doc.sliceString(doc.lineAt(end).from, end);
  const change = Number(/\{\s*$/.test(above)) - Number(/^\s*\}/.test(text));
  return Math.max(0, indentOf(above) + UNIT * change);
});

const hangingIndent = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const builder = new RangeSetBuilder<Decoration>();
  for (let number = 1; number <= doc.lines; number++) {
    const { from, text } = doc.line(number);
    builder.add(from, from, Decoration.line({ attributes: { style: `--hanging: ${indentOf(text) + HANGING}ch` } }));
  }
  return builder.finish();
});

export const indentation = [
  indentUnit.of(" ".repeat(UNIT)),
  byBraces,
  indentOnInput(),
  EditorState.languageData.of(() => [{ indentOnInput: /^\s*\}$/, commentTokens: { line: "//" } }]),
  EditorView.lineWrapping,
  hangingIndent,
];

/** A new line keeps the indentation of the one above it. A prime has no closing sign. Lines do not wrap. */
export const tlaIndentation = [
  indentUnit.of(" ".repeat(UNIT)),
  EditorState.languageData.of(() => [{ commentTokens: { line: "\\*" }, closeBrackets: { brackets: ["(", "[", "{"] } }]),
];
