import { EditorView } from "@codemirror/view";

const actors = Object.fromEntries(
  [1, 2, 3, 4, 5, 6].map((number) => [`.actor-${number}`, { "--actor": `var(--actor-${number})` }]),
);

/** The editor's part of theme.css: style sheets of the page do not reach into its shadow root. */
export const theme = EditorView.theme({
  "&": {
    height: "100%",
    color: "var(--text)",
    backgroundColor: "var(--panel)",
    fontSize: "clamp(0.75rem, 1.3vw, 0.875rem)",
  },
  "&.cm-focused": { outline: "2px solid var(--accent)", outlineOffset: "-2px" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
  ".cm-content": { caretColor: "var(--text)", padding: "0.5rem 0" },
  ".cm-cursor": { borderLeftColor: "var(--text)" },
  ".cm-gutters": { backgroundColor: "transparent", color: "var(--muted)", border: "none" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground": {
    backgroundColor: "var(--selection)",
  },
  ".cm-selectionMatch": { backgroundColor: "var(--accent-soft)" },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--accent-soft)" },
  ".cm-tooltip": {
    backgroundColor: "var(--panel)",
    color: "var(--text)",
    border: "1px solid var(--edge)",
    borderRadius: "var(--radius)",
    maxWidth: "min(36rem, 90vw)",
    overflow: "hidden",
  },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { backgroundColor: "var(--accent)", color: "var(--on-accent)" },
  ".cm-completionDetail": { color: "var(--muted)" },
  "li[aria-selected] .cm-completionDetail": { color: "inherit" },
  ".cm-diagnostic": { fontFamily: "var(--sans)", padding: "0.5rem 0.75rem", whiteSpace: "pre-wrap" },
  ".cm-diagnosticAction": {
    backgroundColor: "var(--accent)",
    color: "var(--on-accent)",
    borderRadius: "var(--radius)",
    padding: "0.2rem 0.6rem",
    font: "inherit",
  },
  ".cm-panels": { backgroundColor: "var(--page)", color: "var(--text)" },
  ".cm-button, .cm-textfield": {
    background: "var(--panel)",
    color: "var(--text)",
    border: "1px solid var(--edge)",
    borderRadius: "var(--radius)",
  },
  ".cm-diagnostic p": { margin: "0" },
  ".cm-diagnostic code": { fontFamily: "var(--mono)" },
  ".explanation": { padding: "0.5rem 0.75rem", fontFamily: "var(--sans)" },
  ".explanation pre": { margin: "0", whiteSpace: "pre-wrap", fontFamily: "var(--mono)" },
  ".explanation p": { margin: "0.4rem 0 0" },

  ".taken": { boxShadow: "inset 3px 0 var(--accent)" },
  ".executed": {
    backgroundColor: "var(--accent-soft)",
    boxShadow: "0 0 0 2px var(--accent-soft)",
    borderBottom: "1px solid var(--accent)",
  },
  ".cm-line": { paddingLeft: "calc(6px + var(--hanging, 0px))", textIndent: "calc(-1 * var(--hanging, 0px))" },
  ".cm-gutter-lint": { width: "1.1em" },
  ".cm-lineNumbers .cm-gutterElement": { paddingLeft: "0" },
  ".processes": { width: "calc(var(--marker-width) * 1ch)", textAlign: "end", whiteSpace: "nowrap" },
  ".process": {
    color: "var(--panel)",
    backgroundColor: "var(--actor)",
    borderRadius: "4px",
    padding: "1px 0.45ch",
    marginRight: "2px",
    fontWeight: "600",
    fontSize: "0.9em",
    whiteSpace: "nowrap",
  },
  ...actors,

  ".token-comment": { color: "var(--muted)", fontStyle: "italic" },
  ".token-keyword": { color: "var(--actor-4)", fontWeight: "600" },
  ".token-string": { color: "var(--good)" },
  ".token-number": { color: "var(--actor-5)" },
  ".token-type, .token-class, .token-enumMember": { color: "var(--actor-5)" },
  ".token-function, .token-event, .token-macro": { color: "var(--accent)" },
  ".token-label": { color: "var(--actor-2)" },
});
