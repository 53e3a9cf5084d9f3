import { isolateHistory } from "@codemirror/commands";
import type { EditorState } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { useEffect, useRef, useState } from "preact/hooks";
import { failingSpan } from "../page/layout.js";
import { isProofVisible, isSourceVisible, showSource } from "../page/panels.js";
import type { Run, Session } from "../page/session/session.js";
import { markedStep } from "../proof/choices.js";
import { editableFiles, isConfig, textOf } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { createEditorState, isFromSession } from "./editor-state.js";
import { offsetOf } from "./positions.js";
import { markSpan, markState, withFailingStep } from "./walk-markers.js";

/** Matches the bundled specs that begin with their sources. The numbered ones of the tutorial do not. */
const CITING = /^(specs\/|examples\/\D)/;

/** The source of the spec. The editor has a shadow root of its own, so that its styles need no inline style sheet. */
export function Editor({ session }: { readonly session: Session }) {
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<EditorView>();
  const file = session.edits.file.value;
  const text = textOf(session.spec.value, file);
  const { spec: shownSpec, view } = session.shown.value ?? {};
  const ofShown = session.shownHint.value?.editorText ?? (shownSpec && textOf(shownSpec, file));
  /** The file whose state the editor has, and the states of the others, with their undo histories. */
  const open = useRef({
    file: "",
    isUnseen: false,
    original: session.edits.origin.peek()?.original,
    others: new Map<string, EditorState>(),
  }).current;
  /** The latest check that has shown a state, and the spec that had been opened by then. */
  const checked = useRef<{ run?: Run; original?: SpecInput | null }>({ original: null }).current;
  const shown = isProofVisible.value ? undefined : session.shown.value;
  const step = markedStep.value;
  const failing = failingSpan.value;
  const request = session.line.value;
  const isVisible = isSourceVisible.value;

  // The editor starts empty and gets its text in the next frame, which splits a long task in two.
  useEffect(() => {
    const root = host.current?.attachShadow({ mode: "open" });
    const created = root && new EditorView({ root, parent: root, state: createEditorState("", session, "") });
    setEditor(created);
    return () => created?.destroy();
  }, [session]);

  useEffect(() => {
    // Effects are deferred, so the user may have typed since the render.
    const latest = textOf(session.spec.peek(), file);
    const isCurrent = (state: EditorState): boolean => state.doc.eq(state.toText(latest));
    if (editor === undefined || (open.file === file && isCurrent(editor.state))) return;
    // A button has changed the text. As a change of the editor, that can be undone.
    if (open.file === file && open.original === session.edits.origin.peek()?.original) {
      const changes = changeBetween(editor.state.doc.toString(), editor.state.toText(latest).toString());
      // Undoing returns to the cursor before the change.
      editor.dispatch({ selection: { anchor: changes.from } });
      return editor.dispatch({ changes, annotations: [isFromSession.of(true), isolateHistory.of("full")] });
    }
    open.original = session.edits.origin.peek()?.original;
    open.others.set(open.file, editor.state);
    open.file = file;
    const earlier = open.others.get(file);
    editor.setState(earlier && isCurrent(earlier) ? earlier : createEditorState(latest, session, file));
    editor.scrollDOM.scrollTop = 0;
    open.isUnseen = true;
  }, [editor, file, text]);

  // The editor follows a step to its module, unless the user is editing or reads the configuration. After Check, it
  // stays in its file until the user chooses a step.
  useEffect(() => {
    const [run, original] = [session.run.peek(), session.edits.origin.peek()?.original];
    const isRechecked = run !== checked.run && (original === checked.original || session.edits.isUnsaved.peek());
    if (view !== undefined && run.kind === "done") Object.assign(checked, { run, original });
    if (isRechecked) return;
    const target = view?.taken && (view.takenIn ?? session.spec.peek().file);
    if (target === undefined || editor?.hasFocus || isConfig(file)) return;
    if (editableFiles(session.spec.peek()).includes(target)) session.edits.showFile(target);
  }, [view]);

  useEffect(() => {
    if (editor === undefined || !isVisible) return;
    markState(editor, shown && failing ? withFailingStep(shown, failing) : shown, file, ofShown);
    if (open.isUnseen && !shown?.position && CITING.test(file)) scrollToAlgorithm(editor);
    if (step?.text === text) markSpan(editor, text, step.span);
    open.isUnseen = false;
  }, [editor, shown, step, failing, isVisible, file]);

  useEffect(() => {
    if (editor === undefined || request === undefined) return;
    if (!isVisible) return request.isQuiet ? undefined : showSource();
    session.line.value = undefined;
    if (!request.isQuiet) editor.focus();
    if (request.line === 0) return;
    const { from, to } = editor.state.doc.line(Math.min(request.line, editor.state.doc.lines));
    const { range, isAtEnd } = request;
    const anchor = range ? offsetOf(editor.state.doc, range.start) : isAtEnd ? to : from;
    const head = range ? offsetOf(editor.state.doc, range.end) : anchor;
    const effects = EditorView.scrollIntoView(range ? anchor : from, { y: "center" });
    // The cursor of a user who is typing stays.
    editor.dispatch(request.isQuiet ? { effects } : { selection: { anchor, head }, effects });
  }, [editor, request, isVisible]);

  // The panel of the state takes room from the editor, and must not cover its cursor.
  useEffect(() => {
    if (editor?.hasFocus && view !== undefined) uncoverCursor(editor);
  }, [view === undefined]);

  return <div class="editor" ref={host} />;
}

/** Leaves the common start and end alone, so that the editor keeps its place. */
function changeBetween(old: string, text: string) {
  let [from, to, end] = [0, old.length, text.length];
  while (from < Math.min(to, end) && old[from] === text[from]) from += 1;
  while (from < Math.min(to, end) && old[to - 1] === text[end - 1]) [to, end] = [to - 1, end - 1];
  return { from, to, insert: text.slice(from, end) };
}

/** Leaves the text in place if it has been scrolled away from the cursor, as to an error. */
function uncoverCursor(editor: EditorView): void {
  const { head } = editor.state.selection.main;
  const top = editor.coordsAtPos(head)?.top ?? Infinity;
  const yMargin = 2 * editor.defaultLineHeight;
  const isCovered = top > editor.scrollDOM.getBoundingClientRect().bottom - yMargin && top < innerHeight;
  if (isCovered) editor.dispatch({ effects: EditorView.scrollIntoView(head, { yMargin }) });
}

/** Scrolls past the declarations, to the first process or action with its comment. */
function scrollToAlgorithm(editor: EditorView): void {
  const { doc } = editor.state;
  let line = doc.lineAt(Math.max(0, doc.toString().search(/^(strongly )?(fair )?(process|action) /m)));
  while (line.number > 1 && doc.line(line.number - 1).text.startsWith("//")) line = doc.line(line.number - 1);
  editor.dispatch({ selection: { anchor: line.from }, effects: EditorView.scrollIntoView(line.from, { y: "start" }) });
}
