import {
  type ChangeDesc,
  type Range,
  RangeSet,
  type RangeValue,
  StateEffect,
  StateField,
  type Text,
} from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, GutterMarker, gutter } from "@codemirror/view";
import { Source, type Span } from "../../src/core/base/source.js";
import type { Shown } from "../page/session/session.js";
import { actorClass } from "../page/trace/actors.js";
import { isTla, textOf } from "../spec-texts.js";

/* Shows a state in the source: each process in the gutter at its label, and the statements of the last step. */

/** Maximum width of the gutter, in characters. Each marker takes one more than its text. */
const MAX_WIDTH = 7;

const widthOf = (texts: readonly string[]): number => texts.reduce((sum, text) => sum + text.length + 1, 0);

/** The processes at one line. If their names do not fit, it shows their arguments, their initials, or their number. */
class ProcessMarker extends GutterMarker {
  constructor(
    readonly names: readonly string[],
    readonly actors: readonly string[],
  ) {
    super();
  }

  override toDOM(): HTMLElement {
    const { names, actors } = this;
    const short = names.map((name) => /\((.*)\)/.exec(name)?.[1] ?? name);
    const length = Math.max(1, Math.floor(MAX_WIDTH / names.length) - 1);
    const cut = short.map((name) => name.slice(0, length));
    const texts = [names, short, cut].find((each) => widthOf(each) <= MAX_WIDTH) ?? [`${names.length} here`];
    const all = document.createElement("span");
    all.title = names.join(", ");
    for (const [at, text] of texts.entries()) {
      const marker = all.appendChild(document.createElement("span"));
      marker.className = `process ${actorClass(names[at] ?? "", actors)}`;
      marker.textContent = text;
      if (texts.length === names.length) marker.dataset.process = names[at];
    }
    return all;
  }
}

interface Marks {
  readonly processes: RangeSet<GutterMarker>;
  readonly taken: DecorationSet;
  /** Width of the gutter in characters. It is the same in all states, so that the text stays in place. */
  readonly width: number;
  /** The text that the trace is about, and all edits since. */
  readonly checked?: { readonly doc: Text; readonly edits: ChangeDesc };
}

const noMarks = { processes: RangeSet.empty, taken: Decoration.none };
const setMarks = StateEffect.define<Partial<Marks>>();

const marks = StateField.define<Marks>({
  create: () => ({ ...noMarks, width: 0 }),
  update(old, { effects, docChanged, changes, startState, newDoc }) {
    for (const effect of effects) if (effect.is(setMarks)) return { ...old, ...effect.value };
    if (!docChanged) return old;
    const checked = old.checked && { ...old.checked, edits: old.checked.edits.composeDesc(changes.desc) };
    return {
      ...old,
      processes: moveMarks(old.processes, startState.doc, changes, newDoc),
      taken: moveMarks(old.taken, startState.doc, changes, newDoc),
      ...(checked && { checked }),
    };
  },
});

export const walkMarkers = [
  marks,
  EditorView.decorations.from(marks, ({ taken }) => taken),
  EditorView.editorAttributes.from(marks, ({ width }) => ({ style: `--marker-width: ${width}` })),
  gutter({ class: "processes", markers: ({ state }) => state.field(marks).processes }),
];

/** Unlike in `RangeSet.map`, the mark of a line follows its text, and disappears with it. */
function moveMarks<T extends RangeValue>(set: RangeSet<T>, before: Text, edits: ChangeDesc, after: Text): RangeSet<T> {
  if (edits.empty) return set;
  const moved: Range<T>[] = [];
  set.between(0, before.length, (from, to, mark) => {
    const isOfLine = from === to;
    const line = before.lineAt(from);
    const start = edits.mapPos(isOfLine ? line.to - line.text.trimStart().length : from, 1);
    const end = edits.mapPos(isOfLine ? line.to : to, -1);
    if (start < end) moved.push(isOfLine ? mark.range(after.lineAt(start).from) : mark.range(start, end));
  });
  return RangeSet.of(moved, true);
}

/** Returns a text with the edits that lead from it to the editor's, if they are known. */
function editsSince({ state }: EditorView, text: string): Marks["checked"] {
  const doc = state.toText(text);
  if (doc.eq(state.doc)) return { doc, edits: state.changes().desc };
  const { checked } = state.field(marks);
  return checked?.doc.eq(doc) ? checked : undefined;
}

/** Marks a state of `text`, which may have been edited since. Scrolls to the last step, unless the user is editing. */
export function markState(editor: EditorView, shown: Shown | undefined, file: string, text = ""): void {
  const checked = editsSince(editor, text);
  if (!shown || !checked || (shown.view.takenIn ?? shown.spec.file) !== file) {
    editor.dispatch({ effects: setMarks.of(noMarks) });
    return;
  }
  const { doc, edits } = checked;
  const { markers, taken, executed, read, actors, processes } = shown.view;
  // Offsets differ if the file has CRLF line ends, but lines do not.
  const source = new Source("", textOf(shown.spec, file));
  const lineStart = (offset: number): number => doc.line(Math.min(source.position(offset).line, doc.lines)).from;
  const offsetIn = (offset: number): number =>
    Math.min(doc.length, lineStart(offset) + offset - source.lineStart(source.lineOf(offset)));
  const byLine = new Map<number, string[]>();
  for (const { process, start } of markers)
    byLine.set(lineStart(start), [...(byLine.get(lineStart(start)) ?? []), process]);
  const ranges = [...byLine].map(([from, names]) => new ProcessMarker(names, actors).range(from));
  const inEditor = ({ start, end }: Span): Span => ({ start: offsetIn(start), end: offsetIn(end) });
  const effect = setMarks.of({
    processes: moveMarks(RangeSet.of(ranges, true), doc, edits, editor.state.doc),
    taken: moveMarks(highlight(doc, executed.map(inEditor), read.map(inEditor)), doc, edits, editor.state.doc),
    checked,
    width: Math.min(MAX_WIDTH, widthOf(processes)),
  });
  // An algorithm of PlusCal often follows a long comment.
  const first = isTla(shown.spec) ? markers[0] : undefined;
  const target = editor.hasFocus ? undefined : (taken ?? executed[0] ?? first);
  const end = Math.max(target?.start ?? 0, ...[...executed, ...read].map((span) => span.end));
  const editedLine = (offset: number): number => edits.mapPos(lineStart(offset), 1);
  const scroll = target ? [scrollToLines(editor, editedLine(target.start), editedLine(end))] : [];
  // A gutter of another width wraps the lines anew, which can move the cursor out of sight.
  if (editor.hasFocus && effect.value.width !== editor.state.field(marks).width)
    scroll.push(EditorView.scrollIntoView(editor.state.selection.main.head, { y: "center" }));
  editor.dispatch({ effects: [effect, ...scroll] });
}

/** Puts the place of an error instead of the step that led to the state. One in another file gets no mark. */
export function withFailingStep(shown: Shown, span: Span): Shown {
  const executed = span.end <= shown.spec.text.length ? [span] : [];
  const markers = shown.view.takenIn === undefined ? shown.view.markers : [];
  return { ...shown, view: { ...shown.view, markers, taken: executed[0], takenIn: undefined, executed, read: [] } };
}

/** Centres some lines, unless they are in sight. If they do not all fit, it shows the first ones. */
function scrollToLines(editor: EditorView, from: number, to: number): StateEffect<unknown> {
  const { scrollTop, clientHeight } = editor.scrollDOM;
  const [top, bottom] = [editor.lineBlockAt(from).top, editor.lineBlockAt(to).bottom];
  const line = editor.defaultLineHeight;
  const isInSight = top >= scrollTop && bottom + 2 * line <= scrollTop + clientHeight;
  const yMargin = Math.max(line, (clientHeight - (bottom - top)) / 2);
  return EditorView.scrollIntoView(from, isInSight ? {} : { y: "start", yMargin });
}

/** Marks a part of a text without any state. Scrolls there, unless the user is editing. */
export function markSpan(editor: EditorView, text: string, span: Span): void {
  const { doc } = editor.state;
  const offsetIn = (offset: number): number => text.slice(0, offset).replaceAll("\r\n", "\n").length;
  const [start, end] = [offsetIn(span.start), offsetIn(span.end)];
  if (span.end > text.length || end > doc.length) return;
  const scroll = editor.hasFocus ? [] : [EditorView.scrollIntoView(start, { y: "center" })];
  editor.dispatch({ effects: [setMarks.of({ width: 0, taken: highlight(doc, [{ start, end }]) }), ...scroll] });
}

/** Highlights the text that ran, and puts a bar beside its lines. One line can have both branches of an `if`. */
function highlight(doc: Text, spans: readonly Span[], reads: readonly Span[] = []): DecorationSet {
  const lines = new Set<number>();
  for (const { start, end } of [...spans, ...reads])
    for (let at = doc.lineAt(start).from; at < end; at = doc.lineAt(at).to + 1) lines.add(at);
  const markAll = (texts: readonly Span[], name: string) =>
    texts.flatMap(({ start, end }) => (start < end ? Decoration.mark({ class: name }).range(start, end) : []));
  return Decoration.set(
    [
      ...[...lines].map((at) => Decoration.line({ class: "taken" }).range(at)),
      ...markAll(spans, "executed"),
      ...markAll(reads, "read"),
    ],
    true,
  );
}
