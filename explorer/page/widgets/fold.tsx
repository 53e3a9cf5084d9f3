import type { ComponentChildren } from "preact";
import { isVisible, type Panel, togglePanel } from "../panels.js";

/** The title of a panel, as a button that folds it. */
export function Fold({ panel, children }: { readonly panel: Panel; readonly children: ComponentChildren }) {
  return (
    <button type="button" class="panel-title" aria-expanded={isVisible(panel)} onClick={() => togglePanel(panel)}>
      {children}
    </button>
  );
}
