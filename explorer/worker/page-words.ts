/** What some hints and reasons say in a terminal, and what the page says in its place. */
const WORDS: readonly (readonly [terminal: string | RegExp, page: string])[] = [
  ["`everystep fmt FILE`", "`Shift Alt F` in the editor"],
  [/`everystep new \w+` writes a first spec, and /, ""],
  ["; `everystep new NAME` writes a first one", ""],
  ["run `everystep check` on it first", "open it, and correct it first"],
  [": `everystep induct` visits all", ""],
  [": use --continue, without a limit", ""],
];

/** Returns a hint or a reason without commands: the reader of the page may have no terminal. */
export function inPageWords(text: string): string {
  return WORDS.reduce((changed, [terminal, page]) => changed.replace(terminal, page), text);
}
