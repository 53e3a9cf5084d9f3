import { EditorView, ViewPlugin } from "@codemirror/view";
import { byProcess } from "../page/next-steps/by-process.js";
import { isVisible, togglePanel } from "../page/panels.js";
import type { Session } from "../page/session/session.js";

/** Lets a click on the marker of a process take its step. If it has several, the focus moves to them in the list. */
export function stepMarkers(session: Session) {
  const onPress = (event: MouseEvent): void => {
    const process = event.target instanceof HTMLElement ? event.target.dataset.process : undefined;
    if (process === undefined || event.button !== 0) return;
    event.preventDefault();
    session.enqueue(async ({ view }) => {
      const [first, ...others] = view.steps.filter((step) => byProcess(step).actor === process);
      if (first !== undefined && others.length === 0) return session.take(first);
      if (!isVisible("Next steps")) togglePanel("Next steps");
      await new Promise(requestAnimationFrame);
      const blocked = document.querySelector<HTMLDetailsElement>(".next .blocked");
      if (first === undefined && blocked !== null) blocked.open = true;
      const group = document.querySelector(`.next [data-actor="${CSS.escape(process)}"]`) ?? blocked;
      group?.querySelector<HTMLElement>(".step:enabled, summary")?.focus();
      return group?.scrollIntoView({ block: "nearest" });
    });
  };
  return [
    // The event handlers of an editor do not cover its gutters.
    ViewPlugin.define(({ dom }) => {
      dom.addEventListener("mousedown", onPress);
      return { destroy: () => dom.removeEventListener("mousedown", onPress) };
    }),
    EditorView.theme({
      "[data-process]": { cursor: "pointer" },
      "[data-process]:hover": { filter: "brightness(1.2)" },
    }),
  ];
}
