import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { isolateHistory } from "@codemirror/commands";
import { type Action, type Diagnostic, linter } from "@codemirror/lint";
import { type EditorState, StateEffect, type Text } from "@codemirror/state";
import { type EditorView, hoverTooltip, ViewPlugin } from "@codemirror/view";
import type { CodeAction, CompletionItem, TextEdit } from "everystep";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { diagnoseFile } from "../page/result/fixes.jsx";
import type { Session } from "../page/session/session.js";
import { isTla, seenFrom, withText } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { markdownNodes } from "./markdown.js";
import { offsetOf, positionOf } from "./positions.js";

/* Diagnostics with corrections, completion and hovers, from the language service in a worker. TLA+ has diagnostics only. */

const refresh = StateEffect.define<null>();

/** A proposed configuration changes the diagnostics of a module without an edit. */
function followProposal(session: Session) {
  return ViewPlugin.define((view) => {
    let last = session.spec.peek().proposal;
    const destroy = session.spec.subscribe(({ proposal }) => {
      // The editor allows no transaction during an update.
      if (proposal !== last) queueMicrotask(() => view.dispatch({ effects: refresh.of(null) }));
      last = proposal;
    });
    return { destroy };
  });
}

export function languageFeatures(session: Session, file: string) {
  const specOf = (state: EditorState): SpecInput => withText(session.spec.peek(), file, state.doc.toString());
  const diagnose = async (view: EditorView) =>
    (await findDiagnostics(view, session, specOf(view.state), file).catch(session.reportError)) ?? [];
  const diagnostics = linter(diagnose, {
    delay: 250,
    needsRefresh: ({ transactions }) => transactions.some(({ effects }) => effects.some((each) => each.is(refresh))),
  });
  if (isTla({ file })) return [diagnostics, followProposal(session)];
  return [
    diagnostics,
    autocompletion({
      icons: false,
      override: [(context: CompletionContext) => complete(context, session, seenFrom(specOf(context.state), file))],
    }),
    hoverTooltip(async (view, offset) => {
      const position = positionOf(view.state.doc, offset);
      const hover = await session.workers.service.call("hover", { spec: seenFrom(specOf(view.state), file), position });
      if (hover === undefined) return null;
      const { start, end } = hover.range;
      const dom = document.createElement("div");
      dom.className = "explanation";
      dom.append(...markdownNodes(hover.contents.value));
      return {
        pos: offsetOf(view.state.doc, start),
        end: offsetOf(view.state.doc, end),
        above: true,
        create: () => ({ dom }),
      };
    }),
  ];
}

export async function formatText(view: EditorView, session: Session): Promise<void> {
  const text = view.state.doc;
  const edits = await session.workers.service.call("format", { ...session.spec.peek(), text: text.toString() });
  if (view.state.doc.eq(text)) apply(view, edits);
}

async function findDiagnostics(
  view: EditorView,
  session: Session,
  spec: SpecInput,
  file: string,
): Promise<Diagnostic[]> {
  const text = view.state.doc;
  if (text.toString().trim() === "") return [];
  const { diagnostics, fixes } = await diagnoseFile(session, spec, file);
  if (!view.state.doc.eq(text)) return [];
  return diagnostics.map(({ range, severity, message, code }) => {
    const from = offsetOf(text, range.start);
    const own = fixes.filter(({ diagnostics: [of] }) => of?.code === code && isSameDatum(of.range, range));
    return {
      from,
      to: Math.max(from, offsetOf(text, range.end)),
      severity: severity === 1 ? "error" : "warning",
      message,
      renderMessage: () => renderMessage(message, code),
      actions: own.map((fix) => actionOf(fix, file, text)),
    };
  });
}

/** The hint of a diagnostic follows its first line. */
function renderMessage(text: string, code: string): HTMLElement {
  const [message = "", ...hint] = text.split("\n");
  const part = (className: string, content: string): HTMLElement => {
    const element = Object.assign(document.createElement("div"), { className });
    element.append(...markdownNodes(content));
    return element;
  };
  const whole = document.createElement("div");
  whole.append(part("code", code), part("message", message), part("hint", hint.join("\n")));
  return whole;
}

/** A diagnostic outlives an edit for a moment, but its fix is only valid for `text`. */
function actionOf({ title, edit }: CodeAction, file: string, text: Text): Action {
  return {
    name: title.replaceAll("`", ""),
    apply: (view) => {
      if (view.state.doc.eq(text)) apply(view, edit.changes[file] ?? []);
      view.focus();
    },
  };
}

function apply(view: EditorView, edits: readonly TextEdit[]): void {
  const text = view.state.doc;
  const changes = edits.map(({ range: { start, end }, newText }) => ({
    from: offsetOf(text, start),
    to: offsetOf(text, end),
    insert: newText,
  }));
  view.dispatch({ changes, annotations: isolateHistory.of("full") });
}

async function complete(
  context: CompletionContext,
  session: Session,
  spec: SpecInput,
): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\p{L}_][\p{L}\p{N}_]*/u);
  if (word === null && !context.explicit) return null;
  const items = await session.workers.service.call("complete", {
    spec,
    position: positionOf(context.state.doc, context.pos),
  });
  return { from: word?.from ?? context.pos, options: items.map(optionOf), validFor: /^[\p{L}\p{N}_]*$/u };
}

/** Items that match equally well keep the order of the service. */
function optionOf({ label, detail, documentation }: CompletionItem, index: number): Completion {
  return {
    label,
    sortText: String(index).padStart(6, "0"),
    ...(detail === undefined ? {} : { detail }),
    ...(documentation === undefined ? {} : { info: documentation }),
  };
}
