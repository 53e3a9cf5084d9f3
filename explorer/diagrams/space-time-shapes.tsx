import { h, type VNode } from "preact";
import type { Palette, Shape } from "../../src/pictures/space-time/shapes.js";
import { COLOURS } from "../page/trace/actors.js";

export const PALETTE: Palette = {
  panel: "var(--panel)",
  hover: "var(--hover)",
  line: "var(--line)",
  text: "var(--text)",
  muted: "var(--muted)",
  bad: "var(--bad)",
  badSoft: "var(--bad-soft)",
  mark: "var(--marked)",
  markSoft: "var(--marked-soft)",
  onMark: "var(--on-marked)",
  actors: Array.from({ length: COLOURS }, (_, at) => `var(--actor-${at + 1})`),
};

export function render({ tag, attributes, content }: Shape): VNode {
  return h(tag, attributes, typeof content === "string" ? content : content?.map(render));
}
