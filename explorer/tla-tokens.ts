/* Splits TLA+ modules and configurations into coloured parts. It accepts any text, also one that is being typed. */

export interface TlaToken {
  readonly start: number;
  readonly end: number;
  /** `function` is a name where it is defined, and `variable` any other name. */
  readonly type: "comment" | "keyword" | "string" | "number" | "function" | "variable";
}

const MODULE_WORDS = `ASSUME ASSUMPTION AXIOM BOOLEAN BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE DEFS DOMAIN
  ELSE ENABLED EXCEPT EXTENDS HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE NEW OBVIOUS OMITTED ONLY OTHER PICK
  PROOF PROPOSITION PROVE QED RECURSIVE STRING SUBSET SUFFICES TAKE THEN THEOREM UNCHANGED UNION USE VARIABLE VARIABLES
  WITH WITNESS WF_ SF_`.split(/\s+/);

const CONFIG_WORDS =
  `ACTION_CONSTRAINT ACTION_CONSTRAINTS ALIAS CHECK_DEADLOCK CONSTANT CONSTANTS CONSTRAINT CONSTRAINTS
  INIT INVARIANT INVARIANTS NEXT POSTCONDITION PROPERTIES PROPERTY SPECIFICATION SYMMETRY VIEW`.split(/\s+/);

const PLUSCAL_WORDS = `algorithm assert await begin call define do either else elsif end fair goto if macro or print
  procedure process return skip then variable variables when while with`.split(/\s+/);

const TOKEN = /\\\*.*|\(\*|-{4,}|={4,}|"(?:[^"\\\n]|\\.)*"?|\\\/|\/\\|\\[A-Za-z]+|[WS]F_|\w+/g;
/** What follows a name that is defined: parameters or bounds, and `==`. */
const DEFINES = /(?:\s*\([\w\s,()]{0,200}\)|\[[^\]\n]{0,200}\])?\s*(?:==(?!=)|≜)/y;

/** Returns the tokens in order. Text before and after a module is a comment. A PlusCal algorithm is none. */
export function tlaTokens(text: string, isConfig: boolean): readonly TlaToken[] {
  const keywords = new Set(isConfig ? CONFIG_WORDS : MODULE_WORDS);
  const pattern = new RegExp(TOKEN);
  pattern.lastIndex = isConfig ? 0 : Math.max(0, text.search(/(?<!-)-{4,}\s*MODULE\b/));
  const tokens: TlaToken[] = [{ start: 0, end: pattern.lastIndex, type: "comment" }];
  const algorithm = text.search(/--(fair\s+)?algorithm\b/);
  let [modules, algorithmEnd] = [0, 0];
  for (let found = pattern.exec(text); found !== null; found = pattern.exec(text)) {
    const [word] = found;
    if (word === "MODULE") modules += 1;
    if (word === "(*") pattern.lastIndex = endOfComment(text, found.index);
    if (word === "(*" && found.index < algorithm && algorithm < pattern.lastIndex)
      [algorithmEnd, pattern.lastIndex] = [pattern.lastIndex, algorithm];
    if (word.startsWith("====") && --modules <= 0) pattern.lastIndex = text.length;
    DEFINES.lastIndex = pattern.lastIndex;
    const isKeyword = keywords.has(word) || (found.index < algorithmEnd && PLUSCAL_WORDS.includes(word));
    const type = isKeyword ? "keyword" : (typeOf(word) ?? (DEFINES.test(text) ? "function" : "variable"));
    tokens.push({ start: found.index, end: pattern.lastIndex, type });
  }
  return tokens;
}

/** Returns undefined for a name. */
function typeOf(word: string): TlaToken["type"] | undefined {
  if (/^(\\\*|[-=(])/.test(word)) return "comment";
  if (word.startsWith('"')) return "string";
  if (/^[\\/]/.test(word)) return "keyword";
  return /^(\d+|TRUE|FALSE)$/.test(word) ? "number" : undefined;
}

/** Comments nest. */
function endOfComment(text: string, start: number): number {
  const brackets = /\(\*|\*\)/g;
  brackets.lastIndex = start;
  let depth = 0;
  for (let found = brackets.exec(text); found !== null; found = brackets.exec(text)) {
    depth += found[0] === "(*" ? 1 : -1;
    if (depth === 0) return brackets.lastIndex;
  }
  return text.length;
}
