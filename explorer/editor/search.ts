import { openSearchPanel, searchKeymap } from "@codemirror/search";
import { StateEffect } from "@codemirror/state";
import { type EditorView, keymap } from "@codemirror/view";

/* Search and replace. The page loads it on first use. */

const keys = keymap.of(searchKeymap);

export function openSearch(view: EditorView): void {
  // CodeMirror ignores an extension that it already has.
  view.dispatch({ effects: StateEffect.appendConfig.of(keys) });
  openSearchPanel(view);
}
