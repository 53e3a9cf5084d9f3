import type { Wording, Words } from "../engine/remarks/words.js";
import { atomicity } from "./atomicity/words.js";
import { busyWaits } from "./busy-waits/words.js";
import { calls } from "./calls/words.js";
import { crashes } from "./crashes/words.js";
import { falseEnds } from "./false-ends/words.js";
import { lateWaits } from "./late-waits/words.js";

/** The page loads these without the checker. Only a doubt with words besides its messages has an entry. */
const WORDS: readonly Words[] = [atomicity, busyWaits, calls, crashes, falseEnds, lateWaits];

export const WORDINGS: ReadonlyMap<string, Wording> = new Map(WORDS.flatMap((words) => Object.entries<Wording>(words)));

export function wordsOf(code: string): Wording {
  return WORDINGS.get(code) ?? {};
}
