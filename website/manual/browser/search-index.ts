import MiniSearch from "minisearch";

/** A section of a page. */
export interface SearchEntry {
  /** Its address, from the folder of the manual. */
  readonly id: string;
  /** The title of its page. Empty for the top of a page. */
  readonly page: string;
  readonly title: string;
  readonly text: string;
}

export interface Found extends SearchEntry {
  /** Matches the words that were found, in its only group. */
  readonly pattern: RegExp;
}

const MAX_RESULTS = 30;
/** Fewer sections may have all the words by chance, so those with similar or fewer words follow them. */
const ENOUGH_RESULTS = 5;
const LOOSE_SEARCH = { fuzzy: 0.2, combineWith: "OR", boost: { title: 2 } } as const;
const EXCERPT_LENGTH = 165;
/** A word, an option, or an operator such as `~>`. */
const TERM = /--[a-z][\w-]*|[\p{L}\d_]+|[~=<>:|!+-]{2,3}/gu;
const STOP_WORD = /^(a|an|the|of|to|is|are|i|how|do|does|what|can|my|why|so|it)$/;

/** Returns a function that searches the sections. Its results have an excerpt as their text. */
export function createSearch(entries: readonly SearchEntry[]): (query: string) => Found[] {
  const index = new MiniSearch<SearchEntry>({
    fields: ["title", "page", "text"],
    storeFields: ["title", "page", "text"],
    tokenize: (text) => termsOf(text).flatMap((term) => [...new Set([term, ...term.split(/[-_]/)])]),
    searchOptions: {
      tokenize: queryTerms,
      boost: { title: 4 },
      boostDocument: (id) => (/^(errors|internals|project)\//.test(id) ? 0.3 : id.startsWith("language.") ? 2 : 1),
      prefix: (term) => term.length > 1,
      combineWith: "AND",
    },
  });
  index.addAll(entries);
  return (query) => {
    const exact = index.search(query);
    const exactIds = new Set(exact.map(({ id }) => id));
    const similar = exact.length < ENOUGH_RESULTS ? index.search(query, LOOSE_SEARCH) : [];
    const results = [...exact, ...similar.filter(({ id }) => !exactIds.has(id))];
    const isNamed = ({ id }: { id: string }) => id.endsWith(`#${query.trim().toUpperCase()}`);
    results.sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
    return results.slice(0, MAX_RESULTS).map(({ id, page, title, text, terms }) => {
      const words = terms.toSorted((a, b) => b.length - a.length).map((term) => term.replace(/[|+]/g, "\\$&"));
      const pattern = new RegExp(`(?<![a-z])(${words.join("|")})`, "gi");
      return { id, page, title, text: excerptOf(text, pattern), pattern };
    });
  };
}

function termsOf(text: string): string[] {
  return text.toLowerCase().match(TERM) ?? [];
}

function queryTerms(query: string): string[] {
  const terms = termsOf(query).filter((term) => !STOP_WORD.test(term));
  return terms.length > 0 ? terms : termsOf(query);
}

/** Returns the first passage that has the most of the words. */
function excerptOf(text: string, pattern: RegExp): string {
  const starts = [0, ...[...text.matchAll(pattern)].map(({ index }) => text.lastIndexOf(" ", index - 40) + 1)];
  const passage = (start: number) => text.slice(start, start + EXCERPT_LENGTH);
  const counts = starts.map((start) => new Set(passage(start).toLowerCase().match(pattern)).size);
  const start = starts[counts.indexOf(Math.max(...counts))] ?? 0;
  const isCut = start + EXCERPT_LENGTH < text.length;
  return (start > 0 ? "… " : "") + (isCut ? passage(start).replace(/ \S*$/, " …") : passage(start));
}
