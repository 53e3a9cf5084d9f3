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

/** Returns a function that puts a text between two codes of ECMA-48 (SGR). */
const paint = (on: number, off: number) => (text: string) => text && `\u001b[${on}m${text}\u001b[${off}m`;
const bold = paint(1, 22);

export const coloured: Style = {
  strong: bold,
  faint: paint(2, 22),
  good: paint(32, 39),
  bad: (text) => bold(paint(31, 39)(text)),
  caution: paint(33, 39),
  weak: (text) => bold(paint(35, 39)(text)),
  place: paint(36, 39),
  changed: paint(33, 39),
};

export function withoutStyle(text: string): string {
  return text.replace(/\p{Cc}\[\d+m/gu, "");
}
