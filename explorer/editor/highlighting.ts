import { RangeSetBuilder, StateEffect, StateField, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import type { Session } from "../page/session.js";
import { isConfig, isTla } from "../spec-texts.js";
import { tlaTokens } from "../tla-tokens.js";
import type { Token } from "../worker/language-service.js";

/* Colours the semantic tokens of the language service. Until the worker replies, colours move along with the text. */

const setTokens = StateEffect.define<readonly Token[]>();

const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(colours, transaction) {
    for (const effect of transaction.effects)
      if (effect.is(setTokens)) return decorations(effect.value, transaction.state.doc);
    return colours.map(transaction.changes);
  },
  provide: (self) => EditorView.decorations.from(self),
});

function decorations(tokens: readonly Token[], text: Text): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>();
  for (const { line, start, end, type } of tokens) {
    if (line >= text.lines) break;
    const { from, to } = text.line(line + 1);
    const [first, last] = [Math.min(from + start, to), Math.min(from + end, to)];
    if (first < last) builder.add(first, last, Decoration.mark({ class: `token-${type}` }));
  }
  return builder.finish();
}

function tlaColours(text: Text, file: string): DecorationSet {
  const tokens = tlaTokens(text.toString(), isConfig(file)).filter(
    ({ start, end, type }) => start < end && type !== "variable",
  );
  return Decoration.set(
    tokens.map(({ start, end, type }) => Decoration.mark({ class: `token-${type}` }).range(start, end)),
  );
}

/** Milliseconds without a change after which the tokens are requested. */
const DELAY_MS = 120;

export function highlighting(session: Session, file: string) {
  if (isTla({ file })) return EditorView.decorations.compute(["doc"], ({ doc }) => tlaColours(doc, file));
  const plugin = ViewPlugin.define((view) => {
    const refresh = async (): Promise<void> => {
      const text = view.state.doc;
      const tokens = await session.workers.service.call("tokens", { ...session.spec.peek(), text: text.toString() });
      if (view.state.doc.eq(text)) view.dispatch({ effects: setTokens.of(tokens) });
    };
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
