import type { Diagnostic } from "../../../base/diagnostic.js";
import * as errors from "../errors.js";
import { lineEnd, type Token } from "../tokens.js";
import { missingSigns, reportExpected } from "./expected-phrases.js";
import { type CommonMistake, parseMistake, repairsOf } from "./mistake-patterns.js";
import { CRASHES } from "./mistake-tables/crashes.js";
import { BODIES, DECLARATIONS, NO_VALUES } from "./mistake-tables/declarations.js";
import { PHRASES } from "./mistake-tables/phrases.js";
import { PROGRESS } from "./mistake-tables/progress.js";
import { SIGNS } from "./mistake-tables/signs.js";
import { STATEMENTS } from "./mistake-tables/statements.js";
import { OPTIONAL_TYPES, TYPES, VARIANTS } from "./mistake-tables/types.js";
import { WORDS } from "./mistake-tables/words.js";
import { foreignArms, indentedBlocks, restartsFromOutside, shorthandFields } from "./mistakes/blocks.js";
import { narratedSteps } from "./mistakes/narrated-steps.js";
import {
  foreignCalls,
  malformedProcedures,
  misplacedReturns,
  namedArguments,
  undeclaredCalls,
  varsWithoutValue,
} from "./mistakes/procedures.js";
import { progressLines } from "./mistakes/progress.js";
import {
  bodiesWithoutBraces,
  calledSteps,
  foreignComments,
  headWithoutBrace,
  incompleteMessages,
  malformedSentences,
  misplacedWords,
  missingBody,
  namedFields,
  strayBrackets,
  undeclaredVariants,
  valuesInBraces,
} from "./mistakes/structure.js";
import {
  missingKeywords,
  misspeltKeywords,
  reservedWordsAsNames,
  reservedWordsDeclared,
  unknownOptions,
} from "./mistakes/words.js";
import { ParseFailure, type Repair, replace } from "./parse-failure.js";
import { applyEdits, Draft, type Edit, inOriginal, type TracedText } from "./repaired-text.js";
import { findUnmatchedBracket, neverClosed, type UnmatchedBracket } from "./unmatched-brackets.js";

/*
 * Error recovery: a draft that does not match is repaired until it does, and each repair reports an error. The grammar
 * returns only the furthest offset that it reached, so the meaning is guessed. Each rule of `mistakes/` that recognises
 * the words and signs there proposes a repair: a diagnostic with edits. The repair with which parsing gets furthest
 * wins.
 *
 * A wrong guess causes more errors further down. The repairs for a line are therefore tested against a placeholder line
 * in its place. If parsing gets further with the placeholder line, they were wrong: it stays, and only what the
 * language expects there is reported. The same applies to a line for which no repair helps.
 */

const MAX_LINES = 12;
const MAX_PER_LINE = 6;
/** With this many errors in one line, the line was probably misunderstood. */
const MIN_DOUBTFUL_ERRORS = 3;

/** Repairs a draft as far as possible and returns its errors; none if it matches. */
export function repairDraft(draft: Draft): readonly Diagnostic[] {
  const first = draft.failureOffset();
  if (first === undefined) return [];
  const found: Diagnostic[] = [];
  const report = (reported: readonly Diagnostic[]): void => {
    // Reports only the first statement outside all braces. The others are there for the same reason.
    for (const each of reported) if (!(isStatementOutside(each) && found.some(isStatementOutside))) found.push(each);
  };
  const apply = ({ diagnostic, edits }: Repair): void => {
    report([inOriginal(draft.traced, diagnostic)]);
    draft.apply(edits);
  };
  const start = failureAt(draft, first);
  const opening = [missingBody(start), headWithoutBrace(start)].find(
    (repair) => repair !== undefined && draft.reach(repair.edits) > first,
  );
  if (opening !== undefined) apply(opening);
  const failure = failureAt(draft, draft.failureOffset() ?? first);
  const opened = failure.balance < 0 ? bestRepair(failure, draft) : undefined;
  if (opened !== undefined && draft.reach(opened.edits) === Number.POSITIVE_INFINITY) apply(opened);
  const bracket = closeAtBestPosition(draft, findUnmatchedBracket(draft.text, draft.tokens));
  const limit = bracket?.from ?? Number.POSITIVE_INFINITY;
  if (bracket !== undefined) apply({ diagnostic: bracket.diagnostic, edits: [bracket.edit] });
  for (let attempt = 0; attempt < MAX_LINES && (draft.failureOffset() ?? limit) < limit; attempt++) {
    const line = repairLine(draft);
    report(line.diagnostics);
    if (line.isStuck) break;
  }
  return found;
}

interface RepairedLine {
  readonly diagnostics: readonly Diagnostic[];
  /** True if nothing helps, so that the rest cannot be parsed. */
  readonly isStuck: boolean;
}

function repairLine(draft: Draft): RepairedLine {
  const before = draft.traced;
  const start = failureAt(draft, draft.failureOffset() ?? 0);
  const incomplete = findIncompleteLineAbove(start);
  const completed = incomplete && applyBestEdit(draft, before, incomplete.edits, originalOffset(draft));
  if (incomplete !== undefined && completed !== undefined) {
    draft.restart(completed);
    const diagnostic = errors.missingAfter(incomplete.sign.span, incomplete.sign.text);
    return { diagnostics: [inOriginal(before, diagnostic)], isStuck: false };
  }
  const { diagnostics, isStuck } = applyRepairs(draft);
  const reached = originalOffset(draft);
  const isDoubtful = diagnostics.length >= MIN_DOUBTFUL_ERRORS && !diagnostics.every(isForeign);
  if (reached === Number.POSITIVE_INFINITY && !isDoubtful) return { diagnostics, isStuck };
  const least = isDoubtful ? Math.min(reached, Number.MAX_SAFE_INTEGER) - 1 : reached;
  const replaced = applyBestEdit(
    draft,
    before,
    draft.rule === "Expr" ? [] : placeholdersFor(lineAt(start, start.index)),
    least,
  );
  const read = isStuck ? [...diagnostics, ...expectationErrors(draft)] : diagnostics;
  if (replaced === undefined) return { diagnostics: read, isStuck };
  draft.restart(replaced);
  const isUnderstood = isStuck && diagnostics.length < 2;
  if (isUnderstood) return { diagnostics: read, isStuck: false };
  const [first] = diagnostics;
  const certain =
    first !== undefined && isCertain(first)
      ? [first]
      : expectationErrors(new Draft(before, draft.rule, draft.declaredNames));
  return { diagnostics: certain, isStuck: false };
}

/** True for a word or a sign of another language or of another construct, whatever follows it. */
function isCertain({ code }: Diagnostic): boolean {
  return ["E0107", "E0117", "E0127", "E0128", "E0135", "E0138", "E0140", "E0154", "E0155"].includes(code);
}

/** True for words and signs of another language. A line of TLA+ has several, and is still understood. */
function isForeign({ code }: Diagnostic): boolean {
  return ["E0107", "E0122", "E0123", "E0124", "E0135", "E0140", "E0147"].includes(code);
}

function expectationErrors(draft: Draft): readonly Diagnostic[] {
  const failure = failureAt(draft, draft.failureOffset() ?? 0);
  return [inOriginal(draft.traced, reportExpected(failure, draft))];
}

/** Applies repairs until parsing gets to another line or none helps. */
function applyRepairs(draft: Draft): RepairedLine {
  const diagnostics: Diagnostic[] = [];
  let limit: number | undefined;
  for (let attempt = 0; attempt < MAX_PER_LINE; attempt++) {
    const offset = draft.failureOffset();
    if (offset === undefined) break;
    const failure = failureAt(draft, offset);
    const line = lineOf(draft, failure.token.span.start);
    limit ??= line;
    if (line !== limit) break;
    const repair = bestRepair(failure, draft);
    if (repair === undefined) return { diagnostics, isStuck: true };
    diagnostics.push(inOriginal(draft.traced, repair.diagnostic));
    draft.apply(repair.edits);
  }
  return { diagnostics, isStuck: false };
}

/**
 * Returns the text after the edit with which parsing gets furthest, if that is beyond `least`, an offset of the
 * original.
 */
function applyBestEdit(
  draft: Draft,
  before: TracedText,
  edits: readonly Edit[],
  least: number,
): TracedText | undefined {
  const trial = new Draft(before, draft.rule, draft.declaredNames);
  const found = findFurthest(edits, least, (edit) => originalOffset(trial, trial.reach([edit])));
  return found && applyEdits(before, [found]);
}

/** Returns the original of an offset, by default of the one that parsing reaches. It is infinite if all matches. */
function originalOffset(draft: Draft, offset = draft.failureOffset() ?? Number.POSITIVE_INFINITY): number {
  return Number.isFinite(offset) ? draft.original({ start: offset, end: offset }).start : offset;
}

/** Repairs insert no line breaks, so an offset keeps its line. */
function lineOf(draft: Draft, offset: number): number {
  return draft.text.slice(0, offset).split("\n").length;
}

function isStatementOutside({ code }: Diagnostic): boolean {
  return code === "E0136";
}

/** These more often follow a call or an element than stand in its brackets. */
const AFTER_OPERANDS = ": := == != < <= > >= => and or not in union {".split(" ");

/** Closes a `(` or `[` at the last position on its line at which everything matches, or where its operand ends. */
function closeAtBestPosition(draft: Draft, bracket: UnmatchedBracket | undefined): UnmatchedBracket | undefined {
  if (bracket?.opener === undefined || bracket.opener.text === "{") return bracket;
  const { span } = bracket.opener;
  const end = lineEnd(draft.text, span.start);
  const tokens = draft.tokens.filter((token) => token.span.start >= span.end && token.span.end <= end);
  const isMatch = ({ span: at }: Token): boolean =>
    draft.reach([{ ...bracket.edit, start: at.end, end: at.end }]) === Number.POSITIVE_INFINITY;
  const isApplied = /[\w\])]/.test(draft.text.charAt(span.start - 1));
  const operandEnds = [bracket.opener, ...tokens].filter((_, at) => AFTER_OPERANDS.includes(tokens[at]?.text ?? ""));
  const last = (isApplied ? operandEnds.find(isMatch) : undefined) ?? tokens.findLast(isMatch);
  return last === undefined ? bracket : neverClosed(bracket.opener, last.span.end);
}

function failureAt(draft: Draft, offset: number): ParseFailure {
  const index = draft.tokens.findIndex(({ span, kind }) => span.end > offset || kind === "end");
  return new ParseFailure(draft.text, draft.tokens, index, offset, draft.declaredNames);
}

/** Returns the repair that gets furthest, and at least past the failing token. Of equals, the first wins. */
function bestRepair(failure: ParseFailure, draft: Draft): Repair | undefined {
  const { span, kind } = failure.token;
  const least = kind === "end" ? span.end : Math.max(span.end, span.start + 1) - 1;
  return findFurthest(proposeRepairs(failure), least, ({ edits }) => draft.reach(edits));
}

function findFurthest<T>(candidates: readonly T[], least: number, reachOf: (candidate: T) => number): T | undefined {
  let furthest = least;
  let found: T | undefined;
  for (const candidate of candidates) {
    const reach = reachOf(candidate);
    if (reach <= furthest) continue;
    furthest = reach;
    found = candidate;
    if (reach === Number.POSITIVE_INFINITY) break;
  }
  return found;
}

/** Placeholder lines, by the number of outer braces that a line closes and the number that it leaves open. */
const PLACEHOLDER_LINES: Readonly<Record<string, readonly string[]>> = {
  "0 0": ["", "skip", "x: skip", "true"],
  "0 1": [
    "if true {",
    "x: while true {",
    "x: if true {",
    "action x {",
    "process x {",
    "_: {",
    "match x {",
    "either {",
    "model x {",
    "progress x {",
  ],
  "1 0": ["}", "},"],
  "1 1": ["} else {", "} or {", "}, _: {"],
};

const SIGNS_BEFORE_VALUES = (
  ":= = == != < <= > >= + - ++ * \\ .. => <=> ~> and or not in union intersect div mod when if while goto to from " +
  "holds fails proved within at"
).split(" ");

/** An incomplete line: the sign after which it ends, and placeholder lines to replace it. */
interface IncompleteLine {
  readonly sign: Token;
  readonly edits: readonly Edit[];
}

/**
 * Finds a missing value at the end of the line above the failing token. The line ends with a sign, and the parser took
 * the first word of the next line for the value. Or it ends with a sign and `{`, and the parser took the block for the
 * value.
 */
function findIncompleteLineAbove(failure: ParseFailure): IncompleteLine | undefined {
  const line = lineAt(failure, failure.index);
  const [first] = line;
  const above = first === undefined ? [] : lineAt(failure, failure.tokens.indexOf(first) - 1);
  const [beforeLast, last] = [above.at(-2), above.at(-1)];
  const isAtStart = line.indexOf(failure.token) <= 1 || first?.text === "if";
  const sign = last?.text === "{" ? beforeLast : isAtStart ? last : undefined;
  if (sign === undefined || !SIGNS_BEFORE_VALUES.includes(sign.text)) return undefined;
  // `m.at`, `m.from`: the name of a field.
  if (above[above.indexOf(sign) - 1]?.text === ".") return undefined;
  return { sign, edits: placeholdersFor(above) };
}

function lineAt(failure: ParseFailure, index: number): readonly Token[] {
  const token = failure.tokens[index];
  if (token === undefined) return [];
  const start = failure.text.lastIndexOf("\n", token.span.start - 1) + 1;
  const end = lineEnd(failure.text, token.span.start);
  return failure.tokens.filter(({ kind, span }) => kind !== "end" && span.start >= start && span.end <= end);
}

function placeholdersFor(line: readonly Token[]): readonly Edit[] {
  const [first, last] = [line[0], line.at(-1)];
  if (first === undefined || last === undefined) return [];
  let closed = 0;
  let open = 0;
  let inner = 0;
  for (const { kind, text } of line) {
    if (kind !== "symbol") continue;
    if ("([".includes(text)) inner += 1;
    else if (")]".includes(text)) inner -= 1;
    else if (text === "{") open += 1;
    else if (text === "}" && open > 0) open -= 1;
    else if (text === "}") closed += 1;
  }
  // The head decides which `return` its body can have.
  if (first.text === "procedure" && last.text === "{") {
    const head = line.at(-2)?.text === ")" ? "procedure x() {" : "procedure x(): x {";
    return [replace({ start: first.span.start, end: last.span.end }, head)];
  }
  const texts = inner === 0 ? (PLACEHOLDER_LINES[`${closed} ${open}`] ?? []) : [];
  return texts.map((text) => replace({ start: first.span.start, end: last.span.end }, text));
}

/** Tables of phrases, and code for what no pattern of tokens describes. Where two get equally far, the first wins. */
const RULES: readonly (readonly string[] | ((failure: ParseFailure) => readonly Repair[]))[] = [
  OPTIONAL_TYPES,
  reservedWordsDeclared,
  progressLines,
  PROGRESS,
  malformedProcedures,
  misplacedReturns,
  foreignCalls,
  namedArguments,
  varsWithoutValue,
  shorthandFields,
  narratedSteps,
  restartsFromOutside,
  foreignArms,
  indentedBlocks,
  CRASHES,
  STATEMENTS,
  PHRASES,
  foreignComments,
  namedFields,
  VARIANTS,
  malformedSentences,
  SIGNS,
  TYPES,
  undeclaredVariants,
  WORDS,
  misspeltKeywords,
  calledSteps,
  valuesInBraces,
  undeclaredCalls,
  DECLARATIONS,
  misplacedWords,
  unknownOptions,
  BODIES,
  strayBrackets,
  missingKeywords,
  NO_VALUES,
  reservedWordsAsNames,
  incompleteMessages,
  missingSigns,
  bodiesWithoutBraces,
];

type ParsedRule = readonly CommonMistake[] | ((failure: ParseFailure) => readonly Repair[]);

let parsed: readonly ParsedRule[] | undefined;

/** Returns the rules. Their tables are parsed when the first text does not match the grammar. */
export function rules(): readonly ParsedRule[] {
  parsed ??= RULES.map((rule) => (typeof rule === "function" ? rule : rule.map(parseMistake)));
  return parsed;
}

/** Returns all repairs for a failure, likelier ones first. */
function proposeRepairs(failure: ParseFailure): readonly Repair[] {
  return rules().flatMap((rule) =>
    typeof rule === "function" ? rule(failure) : rule.flatMap((mistake) => repairsOf(failure, mistake)),
  );
}
