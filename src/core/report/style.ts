import ansi, { type CSPair } from "ansi-styles";

/**
 * Highlights parts of a report. `place`: names of steps and places in files. `changed`: what changed. `weak`: an
 * invariant that is not inductive. The caller decides whether to use colours; `plain` adds nothing.
 */
export type Style = Readonly<
  Record<"strong" | "faint" | "good" | "bad" | "caution" | "weak" | "place" | "changed", (text: string) => string>
>;

const same = (text: string): string => text;

export const plain: Style = {
  strong: same,
  faint: same,
  good: same,
  bad: same,
  caution: same,
  weak: same,
  place: same,
  changed: same,
};

const paint =
  ({ open, close }: CSPair) =>
  (text: string) =>
    text && open + text + close;
const bold = paint(ansi.bold);

export const coloured: Style = {
  strong: bold,
  faint: paint(ansi.dim),
  good: paint(ansi.green),
  bad: (text) => bold(paint(ansi.red)(text)),
  caution: paint(ansi.yellow),
  weak: (text) => bold(paint(ansi.magenta)(text)),
  place: paint(ansi.cyan),
  changed: paint(ansi.yellow),
};

export function withoutStyle(text: string): string {
  return text.replace(/\p{Cc}\[\d+m/gu, "");
}
