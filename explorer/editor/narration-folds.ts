import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, WidgetType } from "@codemirror/view";
import type { Session } from "../page/session/session.js";

class Ellipsis extends WidgetType {
  override toDOM(): HTMLElement {
    const title = "Narration. Click into the text to unfold it.";
    return Object.assign(document.createElement("span"), { className: "narration", textContent: "…", title });
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

const fold = Decoration.replace({ widget: new Ellipsis() });
const setFolds = StateEffect.define<DecorationSet | undefined>();

/** Undefined once the text is unfolded. It then stays so, because folding would move it whenever the focus leaves. */
const folds = StateField.define<DecorationSet | undefined>({
  create: () => Decoration.none,
  update(old, { effects, docChanged }) {
    if (old === undefined || docChanged) return undefined;
    for (const effect of effects) if (effect.is(setFolds)) return effect.value;
    return old;
  },
  provide: (self) => EditorView.decorations.from(self, (all) => all ?? Decoration.none),
});

/** Folds the narration of a spec until the editor gets the focus, so that a reader sees the algorithm alone. */
export function narrationFolds(session: Session) {
  const plugin = ViewPlugin.define((view) => {
    const { doc } = view.state;
    session.workers.service.call("narrationSpans", doc.toString()).then((spans) => {
      if (view.state.doc !== doc || view.hasFocus) return;
      const ranges = spans.map(({ start, end }) => fold.range(start, end));
      view.dispatch({ effects: setFolds.of(Decoration.set(ranges, true)) });
    }, session.reportError);
    return {};
  });
  // Text that moves under a pressed button would be selected.
  let isPressed = false;
  const observers = EditorView.domEventObservers({
    mousedown(_, view) {
      isPressed = true;
      const release = (): void => {
        isPressed = false;
        unfold(view);
      };
      addEventListener("mouseup", release, { once: true });
    },
    focus: (_, view) => queueMicrotask(() => isPressed || unfold(view)),
  });
  return [folds, plugin, observers];
}

/** If the line of the cursor is in sight, it keeps its place on the screen. */
function unfold(view: EditorView): void {
  if (view.state.field(folds, false) === undefined) return;
  const { head } = view.state.selection.main;
  const { top, height } = view.scrollDOM.getBoundingClientRect();
  const yMargin = (view.coordsAtPos(head)?.top ?? -1) - top;
  const scroll = yMargin >= 0 && yMargin < height ? [EditorView.scrollIntoView(head, { y: "start", yMargin })] : [];
  view.dispatch({ effects: [setFolds.of(undefined), ...scroll] });
}
