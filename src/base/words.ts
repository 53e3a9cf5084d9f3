/** Splits a name into its words, in lower case: `TMRcvPrepared` has `tm`, `rcv` and `prepared`. */
export function wordsOf(name: string): string[] {
  return (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
}

const DATA = new Set(
  [
    "key val value datum data item element elem entry entries amount payload page fork chopstick",
    "ballot bal term round epoch slot index indices version msg message packet rpc op operation command cmd",
  ].flatMap((line) => line.split(" ").flatMap((word) => [word, `${word}s`])),
);

/** True if a type, a parameter or a field of this name holds data rather than a participant: `Key`, `newValue`. */
export function isNameOfData(name: string): boolean {
  return DATA.has(wordsOf(name).at(-1) ?? "");
}
