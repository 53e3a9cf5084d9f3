import { RangeSetBuilder, StateEffect, StateField, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import type { Session } from "../page/session/session.js";
import { isConfig, isTla, seenFrom } from "../spec-texts.js";

/* Colours the tokens of the language service, or those of TLA+. Until they arrive, colours move along with the text. */

const setColours = StateEffect.define<DecorationSet>();

const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(colours, transaction) {
    for (const effect of transaction.effects) if (effect.is(setColours)) return effect.value;
    return colours.map(transaction.changes);
  },
  provide: (self) => EditorView.decorations.from(self),
});

async function stepsColours(text: Text, file: string, { workers, spec }: Session): Promise<DecorationSet> {
  const tokens = await workers.service.call("tokens", { ...seenFrom(spec.peek(), file), text: text.toString() });
  const builder = new RangeSetBuilder<Decoration>();
  for (const { line, start, end, type } of tokens) {
    if (line >= text.lines) break;
    const { from, to } = text.line(line + 1);
    const [first, last] = [Math.min(from + start, to), Math.min(from + end, to)];
    if (first < last) builder.add(first, last, Decoration.mark({ class: `token-${type}` }));
  }
  return builder.finish();
}

async function tlaColours(text: Text, file: string): Promise<DecorationSet> {
  const { tlaTokens } = await import("../tla-tokens.js");
  const builder = new RangeSetBuilder<Decoration>();
  for (const { start, end, type } of tlaTokens(text.toString(), isConfig(file)))
    if (start < end && type !== "variable") builder.add(start, end, Decoration.mark({ class: `token-${type}` }));
  return builder.finish();
}

/** Milliseconds without a change after which the tokens are requested. */
const DELAY_MS = 120;

export function highlighting(session: Session, file: string) {
  const plugin = ViewPlugin.define((view) => {
    const colour = async (): Promise<void> => {
      const text = view.state.doc;
      const colours = await (isTla({ file }) ? tlaColours(text, file) : stepsColours(text, file, session));
      if (view.state.doc.eq(text)) view.dispatch({ effects: setColours.of(colours) });
    };
    const refresh = () => colour().catch(session.reportError);
    let timer = setTimeout(refresh);
    return {
      update({ docChanged }: ViewUpdate) {
        if (!docChanged) return;
        clearTimeout(timer);
        timer = setTimeout(refresh, DELAY_MS);
      },
      destroy: () => clearTimeout(timer),
    };
  });
  return [field, plugin];
}
