/** Returns the candidate most similar to a misspelt name, if any is similar. Of equals, the first wins. */
export function suggest(name: string, candidates: Iterable<string>): string | undefined {
  let best: string | undefined;
  let least = Math.max(1, Math.floor(name.length / 3)) + 1;
  for (const candidate of candidates) {
    const length = Math.max(candidate.length, name.length);
    const isAlike = skeletonOf(candidate).toLowerCase() === skeletonOf(name).toLowerCase();
    const distance = isAlike ? 0 : editDistance(name, candidate);
    if (distance < least && distance < length) {
      best = candidate;
      least = distance;
    }
  }
  return best;
}

/**
 * Counts the insertions, deletions, replacements and swaps of neighbours that turn one text into the other (Damerau
 * 1964, Levenshtein 1966; the variant that edits no character twice).
 */
export function editDistance(from: string, to: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    for (let column = 1; column <= to.length; column++) {
      const isSame = from[row - 1] === to[column - 1];
      let least = Math.min(
        (last[column] ?? 0) + 1,
        (current[column - 1] ?? 0) + 1,
        (last[column - 1] ?? 0) + (isSame ? 0 : 1),
      );
      const isSwapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      if (isSwapped) least = Math.min(least, (beforeLast[column - 2] ?? 0) + 1);
      current.push(least);
    }
    beforeLast = last;
    last = current;
  }
  return last[to.length] ?? 0;
}

/* Cyrillic and Greek letters that look like Latin ones, each list beside the Latin letters. */

const CYRILLIC = ["аеорсухѕіјԁԛԝһАВЕКМНОРСТУХЅІЈ", "aeopcyxsijdqwhABEKMHOPCTYXSIJ"] as const;
const GREEK = ["αγικνορυΑΒΕΖΗΙΚΜΝΟΡΤΥΧ", "ayikvopuABEZHIKMNOPTYX"] as const;

const LATIN: ReadonlyMap<string, string> = new Map(
  [CYRILLIC, GREEK].flatMap(([theirs, latin]) => [...theirs].map((letter, index) => [letter, latin[index] ?? letter])),
);

/** Returns the same text for all names that look alike. */
export function skeletonOf(name: string): string {
  return Array.from(name.normalize("NFKC"), (letter) => LATIN.get(letter) ?? letter).join("");
}

/** Names the letters in which two names differ that look alike. Undefined if they are equal or look different. */
export function describeLookAlike(written: string, meant: string): string | undefined {
  if (written === meant || skeletonOf(written) !== skeletonOf(meant)) return undefined;
  const letters = [
    ...listUnusualLetters(written, meant).map((letter) => `this one has ${letter}`),
    ...listUnusualLetters(meant, written).map((letter) => `that one has ${letter}`),
  ];
  return letters.length === 0 ? "They look alike" : `They look alike, but ${letters.join(" and ")}`;
}

function listUnusualLetters(name: string, other: string): readonly string[] {
  const letters = [...new Set(name)].filter((letter) => !other.includes(letter) && !/[ -~]/.test(letter));
  return letters.map((letter) => `the ${scriptOf(letter)}letter \`${letter}\` (${formatCodePoint(letter)})`);
}

function scriptOf(letter: string): string {
  if (CYRILLIC[0].includes(letter)) return "Cyrillic ";
  return GREEK[0].includes(letter) ? "Greek " : "";
}

/** Formats the code point of a character as Unicode does: `U+00AD`. */
export function formatCodePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}
