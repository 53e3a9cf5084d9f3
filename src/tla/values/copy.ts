import type { Heap } from "./heap.js";
import { FUNCTION, HEADER, INTERVAL, LENGTH, nodeAt, TAG, TRUE, type Value } from "./nodes.js";

/* Takes nodes apart, and builds them again. The words of a node do not depend on its heap, apart from the ids. */

export function isNode(value: Value): boolean {
  return (value & 1) === 0 && value > TRUE;
}

/** True if the body of a node without code consists of ids. */
export function hasParts(header: number): boolean {
  return (header & TAG) >= FUNCTION && (header & TAG) !== INTERVAL;
}

/** Returns the header and the body. */
export function wordsOf({ words }: Heap, node: Value): number[] {
  const found = new Array<number>(words[nodeAt(node) + LENGTH] as number);
  for (let at = 0; at < found.length; at++) found[at] = words[nodeAt(node) + HEADER + at] as number;
  return found;
}

/** Interns a result of `wordsOf`, after it has replaced each part in it. */
export function internWords(h: Heap, words: number[], replace: (part: Value) => Value): Value {
  if (hasParts(words[0] as number)) for (let at = 1; at < words.length; at++) words[at] = replace(words[at] as Value);
  const start = h.begin(words.length);
  const target = h.words;
  for (let at = 0; at < words.length; at++) target[start + at] = words[at] as number;
  return h.finish(words.length);
}
