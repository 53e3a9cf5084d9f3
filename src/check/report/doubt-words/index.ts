import type { Wording, Words } from "../../../core/contracts/remarks/words.js";
import { atomicity } from "./atomicity.js";
import { busyWaits } from "./busy-waits.js";
import { calls } from "./calls.js";
import { crashes } from "./crashes.js";
import { falseEnds } from "./false-ends.js";
import { lateWaits } from "./late-waits.js";

/** The page loads these without the checker. Only a doubt with words besides its messages has an entry. */
const WORDS: readonly Words[] = [atomicity, busyWaits, calls, crashes, falseEnds, lateWaits];

export const WORDINGS: ReadonlyMap<string, Wording> = new Map(WORDS.flatMap((words) => Object.entries<Wording>(words)));

export function wordsOf(code: string): Wording {
  return WORDINGS.get(code) ?? {};
}
