import type { Grammar } from "ohm-js";
import { keepLessIfLong, LONG_TEXT, type MatchState } from "./long-texts.js";

/*
 * Fast paths for the most frequent steps of Ohm's matcher. They change neither a tree nor the position of a failure.
 * They record all text that a rule depends on, for matching after an edit. They do not support left recursion, Ohm's
 * traces or its lists of expected tokens. The types are internals of ohm-js 17.5.0, and only the given grammar is
 * changed. Without them, parsing takes about twice as long.
 */

interface Expression {
  /** The text of a terminal. */
  readonly obj?: string;
  /** The ends of a range. */
  readonly from?: string;
  readonly to?: string;
  /** Of a repetition. */
  readonly minNumMatches?: number;
  readonly expr?: Expression;
  readonly terms?: readonly Expression[];
  readonly factors?: readonly Expression[];
  readonly args?: readonly Expression[];
  readonly ruleName?: string;
  eval(state: State): boolean;
  /** Applies a rule without a look at the memo table. */
  reallyEval(state: State): boolean;
  toMemoKey(): string;
  getArity(): number;
  allowsSkippingPrecedingSpace(): boolean;
  substituteParams(actuals: readonly Expression[]): Expression;
}

interface Input {
  readonly source: string;
  pos: number;
  examinedLength: number;
  matchString(text: string): boolean;
}

interface State {
  readonly inputStream: Input;
  readonly memoTable: MatchState["memoTable"];
  useMemoizedResult(start: number, record: object): boolean;
  eval(expression: Expression): boolean;
  skipSpaces(): number;
  maybeSkipSpacesBefore(expression: Expression): number;
  readonly _bindings: readonly unknown[];
  truncateBindings(length: number): void;
  inSyntacticContext(): boolean;
  inLexifiedContext(): boolean;
  currentApplication(): Expression | undefined;
  processFailure(offset: number, expected: Expression): void;
}

export function addFastPaths(grammar: Grammar): void {
  for (const rule of Object.keys(grammar.rules)) speedUp(bodyOf(rule, grammar), rule, grammar);
  const evaluate = evaluatorOf(grammar);
  Object.assign(grammar, {
    _matchStateInitializer(state: State & MatchState) {
      state.skipSpaces = skipperOf(state.inputStream);
      state.inSyntacticContext = inSyntacticContext;
      state.eval = evaluate;
      keepLessIfLong(state);
    },
  });
}

function bodyOf(rule: string, grammar: Grammar): Expression {
  return grammar.rules[rule]?.body as object as Expression;
}

/** Returns `State.eval` without traces and lists of expected tokens. */
function evaluatorOf(grammar: Grammar): State["eval"] {
  const applySyntactic = bodyOf("applySyntactic", grammar);
  return function (this: State, expression) {
    const { inputStream } = this;
    const start = inputStream.pos;
    const bindings = this._bindings.length;
    if (isAtPlain(inputStream)) examine(inputStream, 1);
    else this.maybeSkipSpacesBefore(expression);
    const isMatch = expression.eval(this);
    if (!isMatch) {
      inputStream.pos = start;
      this.truncateBindings(bindings);
    }
    if (expression === applySyntactic) this.skipSpaces();
    return isMatch;
  };
}

/** Records that the match depends on the next characters. */
function examine(input: Input, length: number): void {
  if (input.examinedLength < input.pos + length) input.examinedLength = input.pos + length;
}

function speedUp(expression: Expression, rule: string, grammar: Grammar): void {
  const { expr, terms, factors, ruleName, args = [] } = expression;
  for (const part of expr ? [expr] : (terms ?? factors ?? args)) speedUp(part, rule, grammar);
  if (args.length > 0) keepSubstitutions(expression);
  if (ruleName) failEarly(expression, grammar);
  if (terms) expression.eval = choiceOf(terms, isSyntactic(rule), grammar);
  if (factors) expression.eval = sequenceOf(factors, isSyntactic(rule));
  if (terms || factors) {
    const arity = expression.getArity();
    expression.getArity = () => arity;
  }
}

/*
 * These two call their parts without `State.eval`. That leaves more of the stack for nested phrases. The grammar has no
 * `#`, so the name of a rule decides whether it skips blanks.
 */

/** Of adjacent alternatives that cannot begin with the next character, one is enough to record the failure. */
function choiceOf(terms: readonly Expression[], maySkip: boolean, grammar: Grammar): Expression["eval"] {
  const termsAt = byInitial(terms, (initial) => {
    const isMismatch = terms.map((term) => outcomeOf(term, initial, grammar) === "fails");
    return terms.filter((_, at) => !(isMismatch[at] && isMismatch[at - 1]));
  });
  return (state) => {
    const { inputStream } = state;
    const start = inputStream.pos;
    const afterBlanks = maySkip ? state.skipSpaces() : start;
    const bindings = state._bindings.length;
    const candidates = termsAt(inputStream);
    for (let at = 0; at < candidates.length; at++) {
      const term = candidates[at] as Expression;
      inputStream.pos = afterBlanks > start && term.allowsSkippingPrecedingSpace() ? afterBlanks : start;
      if (term.eval(state)) return true;
      state.truncateBindings(bindings);
    }
    return false;
  };
}

/** The caller restores the position after a failure. */
function sequenceOf(factors: readonly Expression[], maySkip: boolean): Expression["eval"] {
  const maySkipBefore = factors.map((factor) => maySkip && factor.allowsSkippingPrecedingSpace());
  return (state) => {
    for (let at = 0; at < factors.length; at++) {
      if (maySkipBefore[at]) state.skipSpaces();
      if (!(factors[at] as Expression).eval(state)) return false;
    }
    return true;
  };
}

/** Ohm would copy an application with arguments at each use, and print it to get its key. */
function keepSubstitutions(application: Expression): void {
  const copies = new WeakMap<readonly Expression[], Expression>();
  const substitute = application.substituteParams.bind(application);
  application.substituteParams = (actuals) =>
    actuals.length === 0 ? application : copies.getOrInsertComputed(actuals, substitute);
}

/** "empty" is a match of no text. */
type Outcome = "fails" | "empty" | "unknown";

const outcomes = new WeakMap<Expression, Map<string, Outcome>>();

/** Returns what the next character alone shows about a match. */
function outcomeOf(expression: Expression, initial: string, grammar: Grammar): Outcome {
  const { obj, from, to, expr, terms, factors, ruleName, args, minNumMatches } = expression;
  if (obj) return obj[0] === initial ? "unknown" : "fails";
  if (from && to) return from <= initial && initial <= to ? "unknown" : "fails";
  if (args?.[0] && (ruleName === "word" || ruleName === "NonemptyListOf"))
    return outcomeOf(args[0], initial, grammar) === "fails" ? "fails" : "unknown";
  if (ruleName) {
    const body = bodyOf(ruleName, grammar);
    const known = outcomes.getOrInsertComputed(body, () => new Map<string, Outcome>());
    return known.getOrInsertComputed(initial, () => outcomeOf(body, initial, grammar));
  }
  if (terms) return terms.every((term) => outcomeOf(term, initial, grammar) === "fails") ? "fails" : "unknown";
  for (const factor of factors ?? []) {
    const outcome = outcomeOf(factor, initial, grammar);
    if (outcome !== "empty") return outcome;
  }
  if (expr === undefined || outcomeOf(expr, initial, grammar) !== "fails") return "unknown";
  return minNumMatches === 0 || String(expression).startsWith("~") ? "empty" : "fails";
}

const [BLANK, SLASH, LAST_ASCII] = [0x20, 0x2f, 0x7f];

/** True if the next character is ASCII, and begins neither blanks nor a comment. */
function isAtPlain({ source, pos }: Input): boolean {
  const code = pos < source.length ? source.charCodeAt(pos) : BLANK;
  return code > BLANK && code !== SLASH && code <= LAST_ASCII;
}

/** Caches a function of the next character. Gives `otherwise` unless that is plain. */
function byInitial<T>(otherwise: T, compute: (initial: string) => T): (input: Input) => T {
  const results: T[] = [];
  return (input) => {
    if (!isAtPlain(input)) return otherwise;
    const code = input.source.charCodeAt(input.pos);
    const result = results[code] ?? compute(String.fromCharCode(code));
    results[code] = result;
    return result;
  };
}

/** Returns the terminal with which every match begins, if that is obvious. */
function firstTextOf({ obj, factors, ruleName, args }: Expression, grammar: Grammar): string | undefined {
  if (ruleName === "word") return args?.[0]?.obj;
  const first = ruleName && isSyntactic(ruleName) ? bodyOf(ruleName, grammar) : factors?.[0];
  return first === undefined ? obj : firstTextOf(first, grammar);
}

/** A rule fails without a memo if it cannot begin with the next character, or if its first terminal is not there. */
function failEarly(application: Expression, grammar: Grammar): void {
  const hasArguments = application.args?.length !== 0;
  const word = firstTextOf(application, grammar);
  const mayBegin = word
    ? (input: Input) => input.matchString(word)
    : byInitial(true, (initial) => outcomeOf(application, initial, grammar) !== "fails");
  application.eval = (state) => {
    const { inputStream } = state;
    const start = inputStream.pos;
    const mayMatch = mayBegin(inputStream);
    inputStream.pos = start;
    if (!mayMatch) {
      examine(inputStream, 1);
      state.processFailure(start, application);
      return false;
    }
    const actual = hasArguments ? application.substituteParams(state.currentApplication()?.args ?? []) : application;
    const record = state.memoTable[start]?.memo[actual.toMemoKey()];
    return record ? state.useMemoizedResult(start, record) : actual.reallyEval(state);
  };
}

/** The rule `space` of the grammar. */
const SPACE = /[\0- \uFEFF]+|\/\/[^\n]*/y;

/** Each alternative skips the same blanks again, so the result is kept. */
function skipperOf(input: Input): () => number {
  const ends = new Map<number, number>();
  const findEnd = (start: number): number => {
    if (ends.size > LONG_TEXT) ends.clear();
    let end = start;
    for (SPACE.lastIndex = start; SPACE.test(input.source);) end = SPACE.lastIndex;
    return end;
  };
  return () => {
    if (!isAtPlain(input)) input.pos = ends.getOrInsertComputed(input.pos, findEnd);
    examine(input, input.source[input.pos] === "/" ? 2 : 1);
    return input.pos;
  };
}

function inSyntacticContext(this: State): boolean {
  const rule = this.currentApplication()?.ruleName;
  if (rule === undefined) return Object.getPrototypeOf(this).inSyntacticContext.call(this);
  return isSyntactic(rule) && !this.inLexifiedContext();
}

const SMALL_A = "a".charCodeAt(0);

/** Names of rules are ASCII, so a capital shows without a conversion. */
function isSyntactic(rule: string): boolean {
  return rule.charCodeAt(0) < SMALL_A;
}
