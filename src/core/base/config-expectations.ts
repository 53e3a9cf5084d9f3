/* The comments of a TLA+ configuration that say what a test expects: `\* @everystep fails Mutex in 4 steps`. */
import { CallError } from "./call-error.js";
import type { ChosenModel, Expectation, ExpectedProof } from "./claims.js";
import { error, type Hint, suggestionHint } from "./diagnostic.js";
import { Source, type Span } from "./source.js";
import { editDistance } from "./suggest.js";
import { unlessThrown } from "./unless-thrown.js";

const MARK = "\\* @everystep";
const RETYPE = "write exactly this mark, with a plain space";
const MOVE = `begin a line with \`${MARK}\`, or disable the mark with a second \`\\*\` before it`;
const KEYWORDS = ["holds", "fails", "deadlock", "states", "steps", "depth", "proved", "reduced", "module", "with"];
/** A string, a block comment without a mark, or a character outside both. */
const SKIPPED = /"(?:\\.|[^"\\\r\n])*"|\(\*(?:(?!\*\))[^@\r\n])*\*\)|(?![\\(]\*)[^"\r\n]/;
/** A line with a comment that begins with a word. In a block comment, the line itself may begin with that. */
const COMMENT = new RegExp(String.raw`^((?:${SKIPPED.source})*[\\(]\*|)([*\t\p{Zs}]*)(@?) ?(\w+)(:?)(.*)`, "gmu");
/** The signs of comments and strings, line breaks, and each word behind `@` that is no part of an address. */
const SIGN = /\\\*|\(\*|\*\)|\\[\\"]|["\r\n]|[@＠][\p{Zs}\p{Cf}]*(\w+)(?![./]?\w)/gu;

interface Word {
  readonly text: string;
  readonly span: Span;
}

/** Returns the comments that have the mark, or something similar. */
function commentsIn(text: string) {
  return [...text.matchAll(COMMENT)].flatMap(
    ({ 0: line, 1: before = "", 2: lead = "", 3: at, 4: word = "", 5: colon, 6: rest = "", index }) => {
      const start = index + line.length - rest.length;
      // A second mark begins no remark, or its expectations would go unchecked.
      const stated = rest.replace(/\\\*(?!\s*@everystep).*/, "");
      const words = [...stated.matchAll(/[^\s,;]+|[,;]/g)].map(({ 0: text, index }): Word => {
        return { text, span: { start: start + index, end: start + index + text.length } };
      });
      const isSimilar = resemblesMark(word);
      const isMeant = at !== "" && isSimilar;
      const looksMarked = at !== "" || (isSimilar && (colon !== "" || word === "everystep"));
      const hasKeyword = KEYWORDS.includes(words[0]?.text ?? "");
      if (!isMeant && !(looksMarked && hasKeyword)) return [];
      const isExact = isMeant && word === "everystep" && before.endsWith("\\*") && /^[* \t]*$/.test(lead);
      return { isMeant, isExact, words, span: { start: start - `${at}${word}${colon}`.length, end: start } };
    },
  );
}

function resemblesMark(word: string): boolean {
  return /^everystep/i.test(word) || editDistance(word.toLowerCase(), "everystep") <= 2;
}

/** Returns each `@everystep` outside strings, unless two `\*` before it disable it. */
function marksIn(text: string): Span[] {
  const marks: Span[] = [];
  let depth = 0;
  let isInString = false;
  let isInLineComment = false;
  /** The `\*` since the start of the line, or since its last mark. */
  let openings = 0;
  for (const { 0: sign, 1: word, index } of text.matchAll(SIGN)) {
    if (sign === "\r" || sign === "\n") [isInString, isInLineComment, openings] = [false, false, 0];
    else if (isInString) isInString = sign !== '"';
    else if (sign === "\\*") {
      isInLineComment ||= depth === 0;
      openings += 1;
    } else if (word !== undefined) {
      if (openings > 1 || !resemblesMark(word)) continue;
      marks.push({ start: index, end: index + sign.length });
      openings = 0;
    } else if (isInLineComment) continue;
    else if (sign === "(*") depth += 1;
    else if (sign === "*)") [depth, openings] = [Math.max(0, depth - 1), 0];
    else isInString = sign === '"' && depth === 0;
  }
  return marks;
}

/** Returns the first expectation in a module that begins a line or a comment, or follows a colon. Others are prose. */
export function findExpectation(module: string): Span | undefined {
  const opening = /(?<=(?:^|(?<![`"][\\(])[*:])[\t\p{Zs}]*)/muy;
  return marksWithKeyword(module).find(({ start }) => {
    opening.lastIndex = start;
    return opening.test(module);
  });
}

/** Returns the marks that a keyword follows, perhaps a misspelt one. */
function marksWithKeyword(text: string): Span[] {
  const nextWord = /\W*(\w*)/y;
  return marksIn(text).filter(({ end }) => {
    nextWord.lastIndex = end;
    const word = nextWord.exec(text)?.[1]?.toLowerCase() ?? "";
    return KEYWORDS.some((keyword) => editDistance(word, keyword) <= 1);
  });
}

/** True also if they have errors. */
export function hasExpectations(text: string): boolean {
  return commentsIn(text).some(({ isMeant }) => isMeant) || marksWithKeyword(text).length > 0;
}

/** Returns the file after `module`, relative to the configuration, whether or not the other words are right. */
export function namedModuleIn(text: string): Word | undefined {
  const named = commentsIn(text).find(({ isExact, words }) => isExact && words[0]?.text === "module")?.words[1];
  return named && { ...named, text: /\.tla$/i.test(named.text) ? named.text : `${named.text}.tla` };
}

export function wrongExpectation(source: Source, span: Span, message: string, hint?: Hint): CallError {
  return new CallError({ ...error("E0772", span, message, { hint }), source });
}

/**
 * Returns the model that the comments describe. Its spans are those of `source`, and a claim has that of its name.
 *
 * @throws CallError E0772
 */
export function parseExpectations(source: Source, name: string): ChosenModel {
  const { expectations, proofs, isReduced, span } = parseComments(source);
  return { name, expectations, span, ...(proofs.length > 0 && { proofs }), ...(isReduced && { isReduced }) };
}

/**
 * Returns the text of the set after each `with N in`, by the name of its constant.
 *
 * @throws CallError E0772 if a comment has `with`, and any has an error
 */
export function parseSets({ name, text }: Pick<Source, "name" | "text">): Readonly<Record<string, string>> {
  const hasSets = commentsIn(text).some(({ isMeant, words }) => isMeant && words.some((word) => word.text === "with"));
  return hasSets ? Object.fromEntries(parseComments(new Source(name, text)).sets) : {};
}

function parseComments(source: Source) {
  const comments = hasExpectations(source.text) ? commentsIn(source.text) : [];
  const parser = new Parser(source);
  for (const { isExact, words, span } of comments) {
    if (!isExact) throw wrongExpectation(source, span, `each line of expectations begins with \`${MARK}\``, RETYPE);
    parser.readLine(words, span);
  }
  const read = new Set(comments.map(({ span }) => span.start));
  // A space may follow the `@` of a mark that is read.
  const unread = marksIn(source.text).find(({ start }) => !read.has(start) && !read.has(start + 1));
  if (unread !== undefined) throw wrongExpectation(source, unread, "this mark is not read as an expectation", MOVE);
  const { expectations, proofs, isReduced, sets } = parser;
  return { expectations, proofs, isReduced, sets, span: comments[0]?.span ?? { start: 0, end: 0 } };
}

/** Returns the names after `within`. Comments with an error accept nothing, and only a test reports that error. */
export function listAcceptedBounds({ name, text }: Pick<Source, "name" | "text">): readonly string[] {
  const model = unlessThrown([CallError], () => parseExpectations(new Source(name, text), name));
  return model?.expectations.flatMap((each) => (each.kind === "holds" ? each.within : [])) ?? [];
}

class Parser {
  readonly expectations: Expectation[] = [];
  readonly proofs: ExpectedProof[] = [];
  readonly sets = new Map<string, string>();
  isReduced = false;
  #words: Word[] = [];
  #last: Span = { start: 0, end: 0 };

  constructor(private readonly source: Source) {}

  readLine(words: readonly Word[], mark: Span): void {
    [this.#words, this.#last] = [[...words], mark];
    do {
      this.#expectation();
      this.#accept(";");
    } while (this.#words.length > 0);
  }

  #expectation(): void {
    const { text: kind, span } = this.#take(/./, "an expectation, like `holds TypeOK`");
    const { expectations, source } = this;
    if (kind === "holds") {
      this.#list(",", () => {
        expectations.push({ kind, ...this.#claim(), within: this.#accept("within") ? this.#names("and") : [] });
      });
    } else if (kind === "fails") {
      this.#list(",", () => {
        const [claim, steps] = [this.#claim(), this.#accept("in") ? this.#number() : undefined];
        if (steps !== undefined) this.#take(/^steps?$/, "`steps`");
        expectations.push({ kind, ...claim, steps });
      });
    } else if (kind === "proved") {
      const claims = this.#list(",", () => this.#claim());
      const every = this.#accept("for") && this.#take(/^every$/, "`every`") ? this.#names(",") : [];
      this.proofs.push(...claims.map((claim) => ({ ...claim, every })));
    } else if (kind === "module") {
      if (this.#take(/^[\w.]/, "the name of a module").span.start !== namedModuleIn(source.text)?.span.start)
        throw wrongExpectation(source, span, "`module` stands only once, directly after the mark");
    } else if (kind === "states" || kind === "steps" || kind === "depth")
      expectations.push({ kind, count: this.#number(), span });
    else if (kind === "deadlock") expectations.push({ kind, span });
    else if (kind === "with") this.#list(",", () => this.#set());
    else if (kind === "reduced") this.isReduced = true;
    else {
      const hint = suggestionHint(kind, KEYWORDS) ?? `one begins with \`${KEYWORDS.join("`, `")}\``;
      throw wrongExpectation(source, span, `\`${kind}\` is no expectation`, hint);
    }
  }

  /** Reads `N in 2..4`. Outside brackets, a comma, a semicolon or a keyword ends the set. */
  #set(): void {
    const { text: name, span } = this.#take(/^\w+$/, "the name of a constant");
    if (this.sets.has(name)) throw wrongExpectation(this.source, span, `\`${name}\` has two sets of values`);
    this.#take(/^\\?in$/, "`in` and a set");
    const { start } = this.#take(/^[^,;]/, "a set, like `2..4`").span;
    const text = (): string => this.source.slice({ start, end: this.#last.end });
    const isOpen = (): boolean => text().split(/[([{]|<</).length > text().split(/[)\]}]|>>/).length;
    while (isOpen() || ![",", ";", ...KEYWORDS].includes(this.#words[0]?.text ?? ";"))
      this.#take(/./, "a closing bracket");
    this.sets.set(name, text());
  }

  #claim(): { readonly claim: string; readonly span: Span } {
    const { text, span } = this.#take(/^\w+$/, "the name of a claim");
    return { claim: text, span };
  }

  #names(separator: string): string[] {
    return this.#list(separator, () => this.#take(/^\w+$/, "a name").text);
  }

  #number(): number {
    return Number(this.#take(/^\d+$/, "a number").text);
  }

  #list<T>(separator: string, read: () => T): T[] {
    const items = [read()];
    while (this.#accept(separator)) items.push(read());
    return items;
  }

  #accept(text: string): Word | undefined {
    return this.#words[0]?.text === text ? this.#take(/./, text) : undefined;
  }

  #take(pattern: RegExp, expected: string): Word {
    const word = this.#words.shift();
    this.#last = word?.span ?? this.#last;
    if (word !== undefined && pattern.test(word.text)) return word;
    const found = word === undefined ? "the line ends" : `found \`${word.text}\``;
    throw wrongExpectation(this.source, this.#last, `expected ${expected}, but ${found}`);
  }
}
