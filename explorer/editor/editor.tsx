import { EditorView } from "@codemirror/view";
import { useEffect, useRef, useState } from "preact/hooks";
import { openTab } from "../page/layout.js";
import { isSourceVisible } from "../page/panels.js";
import type { Session } from "../page/session.js";
import { createEditorState } from "./editor-state.js";
import { markState } from "./walk-markers.js";

/** The source of the spec. The editor has a shadow root of its own, so that its styles need no inline style sheet. */
export function Editor({ session }: { readonly session: Session }) {
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<EditorView>();
  const { text } = session.spec.value;
  const ofShown = session.shownHint.value?.editorText ?? session.shown.value?.spec.text;
  const shown = ofShown === text ? session.shown.value : undefined;
  const request = session.line.value;
  const isVisible = isSourceVisible.value;

  // The editor starts empty and gets its text in the next frame, which splits a long task in two.
  useEffect(() => {
    const root = host.current?.attachShadow({ mode: "open" });
    const created = root && new EditorView({ root, parent: root, state: createEditorState("", session) });
    setEditor(created);
    return () => created?.destroy();
  }, [session]);

  useEffect(() => {
    // Effects are deferred, so the user may have typed since the render.
    const latest = session.spec.peek().text;
    if (editor === undefined || editor.state.doc.eq(editor.state.toText(latest))) return;
    editor.setState(createEditorState(latest, session));
    editor.scrollDOM.scrollTop = 0;
  }, [editor, text]);

  useEffect(() => {
    if (editor !== undefined && isVisible) markState(editor, shown);
  }, [editor, shown, isVisible]);

  useEffect(() => {
    if (editor === undefined || request === undefined) return;
    if (!isVisible) return openTab("Spec");
    session.line.value = undefined;
    editor.focus();
    if (request.line === 0) return;
    const { from, to } = editor.state.doc.line(Math.min(request.line, editor.state.doc.lines));
    const anchor = request.isAtEnd ? to : from;
    editor.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
  }, [editor, request, isVisible]);

  return <div class="editor" ref={host} />;
}
