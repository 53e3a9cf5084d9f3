import { closeBrackets, closeBracketsKeymap, closeCompletion, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching } from "@codemirror/language";
import { lintGutter, lintKeymap } from "@codemirror/lint";
import { Annotation, EditorState, type Transaction } from "@codemirror/state";
import { drawSelection, EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { specNameIn } from "../../src/core/base/pasted-text.js";
import { pastedSpec, withDeclaredSettings } from "../page/files/pasted-spec.js";
import { checkAndShow } from "../page/first-view.js";
import { forgetEarlierRun } from "../page/session/earlier-run.js";
import { openPasted } from "../page/session/navigation.js";
import type { Session } from "../page/session/session.js";
import { proofChoices } from "../proof/choices.js";
import { isConfig, isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { expectationMarks } from "./expectation-marks.js";
import { highlighting } from "./highlighting.js";
import { indentation, tlaIndentation } from "./indentation.js";
import { labMarks } from "./lab-marks.js";
import { formatText, languageFeatures } from "./language-features.js";
import { narrationFolds } from "./narration-folds.js";
import { stepMarkers } from "./step-markers.js";
import { theme } from "./theme.js";
import { walkMarkers } from "./walk-markers.js";

/** Marks a change that the session already has. */
export const isFromSession = Annotation.define<true>();

/** Returns the state of an editor with this text of a file and an empty undo history. */
export function createEditorState(doc: string, session: Session, file: string): EditorState {
  return EditorState.create({
    doc,
    extensions: [
      lintGutter(),
      lineNumbers(),
      history(),
      drawSelection(),
      highlightSpecialChars(),
      bracketMatching(),
      closeBrackets(),
      isTla({ file }) ? tlaIndentation : [indentation, expectationMarks, labMarks, narrationFolds(session)],
      EditorView.contentAttributes.of({ "aria-label": "Source of the spec", tabindex: "0", spellcheck: "false" }),
      keymap.of([
        { key: "Mod-Enter", run: (view) => checkText(view, session) },
        { key: "Mod-f", run: (view) => run(async () => (await import("./search.js")).openSearch(view)) },
        { key: "Shift-Alt-f", run: (view) => run(() => isTla({ file }) || formatText(view, session)) },
        ...closeBracketsKeymap,
        ...completionKeymap,
        ...lintKeymap,
        ...historyKeymap,
        ...defaultKeymap,
      ]),
      EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
      EditorState.transactionFilter.of((change) => (openIfOtherSpec(change, session, file) ? [] : change)),
      EditorView.updateListener.of((update) => {
        if (!update.docChanged || update.transactions.some((each) => each.annotation(isFromSession))) return;
        const old = session.spec.peek();
        session.edit(file, update.state.doc.toString());
        for (const change of update.transactions) followPaste(change, session, old);
      }),
      languageFeatures(session, file),
      highlighting(session, file),
      walkMarkers,
      stepMarkers(session),
      theme,
    ],
  });
}

/** Chromium would copy the look of the replaced text into a `style` attribute, which the page's policy forbids. */
function typeOverSelection({ inputType, data, cancelable }: InputEvent, view: EditorView): boolean {
  const { state } = view;
  const { from, to } = state.selection.main;
  if (inputType !== "insertText" || data === null || !cancelable || from === to) return false;
  const insert = () => state.update(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  const isHandled = state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert));
  if (!isHandled) view.dispatch(insert());
  return true;
}

/** Opens a pasted spec in place of the edit, so that the old text stays in its draft. Returns true if it does. */
function openIfOtherSpec(change: Transaction, session: Session, file: string): boolean {
  const open = session.spec.peek();
  if (!change.isUserEvent("input") || (file !== open.file && !isConfig(file))) return false;
  const text = insertedText(change);
  const spec = text.includes("\n") && pastedSpec(open, text, text.trim() === change.newDoc.toString().trim());
  if (spec) queueMicrotask(() => openPasted(session, spec));
  return Boolean(spec);
}

function insertedText({ changes }: Transaction): string {
  let text = "";
  changes.iterChanges((...[, , , , inserted]) => {
    text = inserted.toString();
  });
  return text;
}

/** Drops the choices that were made for the old text, if a whole `.steps` spec replaces it. Checks another spec. */
function followPaste(change: Transaction, session: Session, old: SpecInput): void {
  const [spec, run] = [session.spec.peek(), session.run.peek()];
  const isWhole = spec.text.trim().includes("\n") && insertedText(change).trim() === spec.text.trim();
  if (!isWhole || isTla(spec) || spec.lab !== undefined) return;
  // The user may have emptied the editor first.
  const oldText = old.text.trim() === "" && run.kind === "done" ? run.spec.text : old.text;
  if (specNameIn(oldText) === specNameIn(spec.text)) {
    session.spec.value = withDeclaredSettings(spec);
    return;
  }
  session.spec.value = { ...spec, model: undefined, constants: {}, checksDeadlock: undefined };
  session.expressions.value = [];
  session.groupBy.value = undefined;
  proofChoices.value = undefined;
  forgetEarlierRun();
  if (change.isUserEvent("input.paste")) session.configure({}).catch(session.reportError);
}

function checkText(view: EditorView, session: Session): true {
  closeCompletion(view);
  void checkAndShow(session);
  return true;
}

function run(action: () => unknown): true {
  action();
  return true;
}
