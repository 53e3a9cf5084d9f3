import MiniSearch, { type Query } from "minisearch";
import { stemmer } from "stemmer";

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
/** A long section may have all the words by chance, so a much better match of fewer words can precede it. */
const ALL_WORDS_BOOST = 2;
const LOOSE_SEARCH = { combineWith: "OR", boost: { title: 2 } } as const;
const TYPOS_PER_LETTER = 0.2;
const EXCERPT_LENGTH = 165;
/** A word, an option, or an operator such as `~>`. */
const TERM = /--[a-z][\w-]*|[\p{L}\d_]+|[~=<>:|!+-]{2,3}/gu;
const STOP_WORD = /^(a|an|the|of|to|is|are|i|how|do|does|what|can|my|why|so|it)$/;

/** Returns a function that searches the sections. Its results have an excerpt as their text. */
export function createSearch(entries: readonly SearchEntry[]): (query: string) => Found[] {
  const index = new MiniSearch<SearchEntry>({
    fields: ["title", "page", "text"],
    storeFields: ["title", "page", "text"],
    tokenize: indexedTerms,
    processTerm: (term) => [...new Set([term, stemOf(term)])],
    searchOptions: {
      tokenize: (term) => [term],
      processTerm: (term) => term,
      boost: { title: 4 },
      boostDocument: (id) => (/^(errors|internals|project)\//.test(id) ? 0.3 : id.startsWith("language.") ? 2 : 1),
      prefix: (term) => term.length > 1,
    },
  });
  index.addAll(entries);
  return (query) => {
    const queries = queryTerms(query).map(inAnyForm);
    const exact = index.search({ queries, combineWith: "AND" });
    const exactIds = new Set(exact.map(({ id }) => id));
    const fuzzy = exact.length === 0 ? TYPOS_PER_LETTER : false;
    const similar = index.search({ queries, ...LOOSE_SEARCH, fuzzy }).filter(({ id }) => !exactIds.has(id));
    for (const result of exact) result.score *= ALL_WORDS_BOOST;
    const results = [...exact, ...similar];
    const isNamed = ({ id }: { id: string }) => id.endsWith(`#${query.trim().toUpperCase()}`);
    results.sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)) || b.score - a.score);
    return results.slice(0, MAX_RESULTS).map(({ id, page, title, text, terms }) => {
      const forms = [...new Set(indexedTerms(`${title} ${text}`))].filter((term) => terms.includes(stemOf(term)));
      const words = [...terms, ...forms]
        .toSorted((a, b) => b.length - a.length)
        .map((term) => term.replace(/[|+]/g, "\\$&"));
      const pattern = new RegExp(`(?<![a-z])(${words.join("|")})`, "gi");
      return { id, page, title, text: excerptOf(text, pattern), pattern };
    });
  };
}

function termsOf(text: string): string[] {
  return text.toLowerCase().match(TERM) ?? [];
}

function indexedTerms(text: string): string[] {
  return termsOf(text).flatMap((term) => [...new Set([term, ...term.split(/[-_]/)])]);
}

/** Returns the stem of a word, with a mark that keeps it apart from the words. Options and operators have none. */
function stemOf(term: string): string {
  return /^[a-z]+$/.test(term) ? `#${stemmer(term)}` : term;
}

/** Matches the words that begin with the term, which may be half typed, and those with its stem. */
function inAnyForm(term: string): Query {
  return { combineWith: "OR", queries: [term, { queries: [stemOf(term)], prefix: false }] };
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
