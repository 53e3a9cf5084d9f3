import type { Palette } from "../src/tools/pictures/space-time/shapes.js";

/** The colours of theme.css, for diagrams. */
export const PALETTE: Palette = {
  panel: "var(--panel)",
  hover: "var(--hover)",
  line: "var(--line)",
  text: "var(--text)",
  muted: "var(--muted)",
  bad: "var(--bad)",
  badSoft: "var(--bad-soft)",
  race: "var(--race)",
  mark: "var(--marked)",
  markSoft: "var(--marked-soft)",
  onMark: "var(--on-marked)",
  actors: Array.from({ length: 6 }, (_, at) => `var(--actor-${at + 1})`),
};
