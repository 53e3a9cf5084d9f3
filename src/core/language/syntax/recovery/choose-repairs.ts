import { correctionsOf, type Diagnostic } from "../../../base/diagnostic.js";
import * as errors from "../errors.js";
import { lineEnd, lineStart, type Token } from "../tokens.js";
import { missingSigns, reportExpected } from "./expected-phrases.js";
import { type CommonMistake, parseMistake, repairsOf } from "./mistake-patterns.js";
import { CRASHES } from "./mistake-tables/crashes.js";
import { BODIES, DECLARATIONS, NO_VALUES } from "./mistake-tables/declarations.js";
import { MEMORY } from "./mistake-tables/memory.js";
import { PHRASES } from "./mistake-tables/phrases.js";
import { PROGRESS } from "./mistake-tables/progress.js";
import { SIGNS } from "./mistake-tables/signs.js";
import { STATEMENTS } from "./mistake-tables/statements.js";
import { TIME } from "./mistake-tables/time.js";
import { OPTIONAL_TYPES, TYPES, VARIANTS } from "./mistake-tables/types.js";
import { WORDS } from "./mistake-tables/words.js";
import { foreignArms, indentedBlocks, restartsFromOutside, shorthandFields } from "./mistakes/blocks.js";
import { lineNumbers } from "./mistakes/line-numbers.js";
import { linearizableClaims } from "./mistakes/linearizable.js";
import { memoryLines } from "./mistakes/memory.js";
import { narratedSteps } from "./mistakes/narrated-steps.js";
import { otherBases } from "./mistakes/other-bases.js";
import {
  foreignCalls,
  malformedProcedures,
  misplacedReturns,
  namedArguments,
  undeclaredCalls,
  varsWithoutValue,
} from "./mistakes/procedures.js";
import { progressLines } from "./mistakes/progress.js";
import { runLines } from "./mistakes/runs.js";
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
import { insert, ParseFailure, type Repair } from "./parse-failure.js";
import { Draft, inOriginal } from "./repaired-text.js";
import { findUnmatchedBracket, neverClosed, type UnmatchedBracket } from "./unmatched-brackets.js";

/*
 * Error recovery: a draft that does not match is repaired until it does, and each repair reports an error. The grammar
 * returns only the furthest offset that it reached, so the meaning is guessed. Each rule of `mistakes/` that recognises
 * the words and signs there proposes a repair: a diagnostic with edits. The repair with which parsing gets furthest
 * wins.
 *
 * A wrong guess causes false errors further down. So the repair of a draft ends with the first line that needs a guess.
 * If the rest of that line needs another one, only what the language expects there is reported.
 */

const MAX_LINES = 12;
const MAX_PER_LINE = 6;

/** Repairs a draft as far as possible and returns its errors; none if it matches. */
export function repairDraft(draft: Draft): readonly Diagnostic[] {
  const first = draft.failureOffset();
  if (first === undefined) return [];
  const found: Diagnostic[] = [];
  const apply = ({ diagnostic, edits }: Repair): void => {
    found.push(inOriginal(draft.traced, diagnostic));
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
  const limit = bracket ? lineStart(draft.text, bracket.from) : Number.POSITIVE_INFINITY;
  if (bracket !== undefined) apply({ diagnostic: bracket.diagnostic, edits: [bracket.edit] });
  for (let attempt = 0; attempt < MAX_LINES && (draft.failureOffset() ?? limit) < limit; attempt++) {
    const line = repairLine(draft);
    found.push(...line.diagnostics);
    if (line.isStuck || line.diagnostics.some(isGuess)) break;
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
  const offset = draft.failureOffset() ?? 0;
  const start = failureAt(draft, offset);
  const sign = findSignWithoutValue(start);
  if (sign !== undefined && draft.reach([insert(sign.span.end, " x ")]) > offset)
    return { diagnostics: [inOriginal(before, errors.missingAfter(sign.span, sign.text))], isStuck: true };
  const { diagnostics, isStuck } = applyRepairs(draft);
  const [first, ...others] = diagnostics;
  if (!isStuck && !others.some((each) => isGuess(each) && each.code !== first?.code)) return { diagnostics, isStuck };
  const next = others[0]?.span?.start ?? draft.traced.origins[draft.failureOffset() ?? 0] ?? 0;
  const passed = before.text.slice(
    offset,
    before.origins.findLastIndex((origin) => origin <= next),
  );
  if (first !== undefined && isCertain(first, passed)) return { diagnostics: [first], isStuck: true };
  const expected = reportExpected(start, new Draft(before, draft.rule, draft.declaredNames));
  return { diagnostics: [inOriginal(before, expected)], isStuck: true };
}

/** True if an error is right although its line has others. `passed`: the text that parses after its repair. */
function isCertain(found: Diagnostic, passed: string): boolean {
  if (["E0107", "E0117", "E0138", "E0140"].includes(found.code)) return true;
  return !isGuess(found) && (found.hint !== undefined || passed.trim().split(/\s+/).length > 2);
}

/** The codes for a phrase that is recognised as a whole. Its repair leaves the structure around it as it is. */
const RECOGNISED = "E0103 E0107 E0110 E0122 E0123 E0124 E0127 E0131 E0135 E0140 E0147 E0154 E0155".split(" ");

/** True if the repair for this error is only one of several that the author may have meant. */
export function isGuess(found: Diagnostic): boolean {
  const { code, hint } = found;
  const isSemicolon = correctionsOf(found).some((each) => each.kind === "remove" && each.code === ";");
  const namesPhrase = hint !== undefined && ["E0113", "E0115", "E0134", "E0138", "E0150"].includes(code);
  return !RECOGNISED.includes(code) && !namesPhrase && !isSemicolon;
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
    if (line !== limit && failure.token.kind !== "end") break;
    const repair = bestRepair(failure, draft);
    if (repair === undefined) return { diagnostics, isStuck: true };
    diagnostics.push(inOriginal(draft.traced, repair.diagnostic));
    draft.apply(repair.edits);
  }
  return { diagnostics, isStuck: false };
}

/** Repairs insert no line breaks, so an offset keeps its line. */
function lineOf(draft: Draft, offset: number): number {
  return draft.text.slice(0, offset).split("\n").length;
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
  let furthest = kind === "end" ? span.end : Math.max(span.end, span.start + 1) - 1;
  let found: Repair | undefined;
  for (const repair of proposeRepairs(failure)) {
    const reach = draft.reach(repair.edits);
    if (reach <= furthest) continue;
    furthest = reach;
    found = repair;
    if (reach === Number.POSITIVE_INFINITY) break;
  }
  return found;
}

const SIGNS_BEFORE_VALUES = (
  ":= = == != < <= > >= + - ++ * \\ .. => <=> ~> and or not in union intersect div mod when if while goto to from " +
  "holds fails proved within at & ^"
).split(" ");

/**
 * Finds a missing value at the end of the line above the failing token. The line ends with a sign, and the parser took
 * the first word of the next line for the value. Or it ends with a sign and `{`, and the parser took the block for the
 * value.
 */
function findSignWithoutValue(failure: ParseFailure): Token | undefined {
  const line = lineAt(failure, failure.index);
  const [first] = line;
  const above = first === undefined ? [] : lineAt(failure, failure.tokens.indexOf(first) - 1);
  const [beforeLast, last] = [above.at(-2), above.at(-1)];
  const isAtStart = line.indexOf(failure.token) <= 1 || first?.text === "if";
  const sign = last?.text === "{" ? beforeLast : isAtStart ? last : undefined;
  if (sign === undefined || !SIGNS_BEFORE_VALUES.includes(sign.text)) return undefined;
  // `m.at`, `m.from`: the name of a field.
  return above[above.indexOf(sign) - 1]?.text === "." ? undefined : sign;
}

function lineAt(failure: ParseFailure, index: number): readonly Token[] {
  const token = failure.tokens[index];
  if (token === undefined) return [];
  const start = failure.text.lastIndexOf("\n", token.span.start - 1) + 1;
  const end = lineEnd(failure.text, token.span.start);
  return failure.tokens.filter(({ kind, span }) => kind !== "end" && span.start >= start && span.end <= end);
}

/** Tables of phrases, and code for what no pattern of tokens describes. Where two get equally far, the first wins. */
const RULES: readonly (readonly string[] | ((failure: ParseFailure) => readonly Repair[]))[] = [
  runLines,
  otherBases,
  TIME,
  lineNumbers,
  OPTIONAL_TYPES,
  reservedWordsDeclared,
  progressLines,
  PROGRESS,
  memoryLines,
  MEMORY,
  linearizableClaims,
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
