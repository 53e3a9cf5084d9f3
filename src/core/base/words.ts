export type End = "sender" | "receiver";

/** TLA+ specs often begin each field with `m`: `msource`, `mdest`. */
const SENDER = /^(m|msg)?_?(from|src|source|sender)_?(id|node|server|proc)?$/i;
const RECEIVER = /^(m|msg)?_?(to|dst|dest|destination|receiver|recipient|target)_?(id|node|server|proc)?$/i;

/** Returns the end of the message that a field of this name holds, in both languages. */
export function endNamedBy(name: string): End | undefined {
  return SENDER.test(name) ? "sender" : RECEIVER.test(name) ? "receiver" : undefined;
}

/**
 * TLA+ declares neither participants nor channels, so its diagrams guess them from these words and their plurals.
 * Do not add words: no list is ever complete. They never apply to `.steps`.
 */
export const TLA_WORDS = {
  data: `k key val value datum data item element elem entry entries amount payload page fork chopstick
    ballot bal term round epoch slot index indices version msg message packet rpc op operation command cmd`,
  boundData: "v",
  mailbox: "inbox mailbox",
  network: "msg message mail channel chan packet net network wire ether transit flight inflight rpc sent",
  receives: "receive recv rcv deliver handle process on get read ignore stale reject consume",
  loses: "drop lose loss lost discard omit crash restart reboot partition disconnect network fault",
  duplicates: "dup duplicate duplication",
} as const;

export type WordGroup = keyof typeof TLA_WORDS;

const patterns = new Map<WordGroup, RegExp>();

function patternOf(group: WordGroup): RegExp {
  return patterns.getOrInsertComputed(
    group,
    () => new RegExp(`^(${TLA_WORDS[group].replace(/\s+/g, "|")})(e?s)?$`, "i"),
  );
}

export function hasWord(name: string, ...groups: readonly WordGroup[]): boolean {
  return wordsOf(name).some((word) => groups.some((group) => patternOf(group).test(word)));
}

/** True if a set, a parameter or a field of this name holds data rather than a participant: `Key`, `newValue`. */
export function isNameOfData(name: string): boolean {
  return hasWord(wordsOf(name).at(-1) ?? "", "data");
}

/** `TMRcvPrepared` has the words `TM`, `Rcv` and `Prepared`. */
function wordsOf(name: string): readonly string[] {
  return name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? [];
}
