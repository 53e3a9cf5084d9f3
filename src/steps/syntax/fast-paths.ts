import type { Grammar } from "ohm-js";
import { cached } from "../../base/cached.js";
import { keepLessIfLong, LONG_TEXT, type MatchState } from "./long-texts.js";

/*
 * Fast paths for the most frequent steps of Ohm's matcher. They change neither a tree, nor the position of a failure,
 * nor how much text a rule has examined, on which matching after an edit relies. They do not support Ohm's traces or
 * its lists of expected tokens. The types are internals of ohm-js 17.5.0, and only the given grammar is changed.
 * Without them, parsing takes 55 % longer.
 */

interface Expression {
  /** The text of a terminal. */
  readonly obj?: string;
  readonly expr?: Expression;
  readonly terms?: readonly Expression[];
  readonly factors?: readonly Expression[];
  readonly args?: readonly Expression[];
  readonly ruleName?: string;
  eval(state: State): boolean;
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
  for (const [rule, { body }] of Object.entries(grammar.rules)) speedUp(body as object as Expression, rule, grammar);
  Object.assign(grammar, {
    _matchStateInitializer(state: State & MatchState) {
      state.skipSpaces = skipperOf(state.inputStream);
      state.inSyntacticContext = inSyntacticContext;
      keepLessIfLong(state);
    },
  });
}

function speedUp(expression: Expression, rule: string, grammar: Grammar): void {
  const { expr, terms, factors, args = [] } = expression;
  for (const part of expr ? [expr] : (terms ?? factors ?? args)) speedUp(part, rule, grammar);
  if (args.length > 0) keepSubstitutions(expression);
  const first = expression.ruleName && firstTextOf(expression, grammar);
  if (first) failEarly(expression, first);
  if (terms?.some(({ obj }) => obj) && !isSyntactic(rule)) chooseByInitial(expression, terms);
  else if (terms) expression.eval = matchAny;
  if (factors) expression.eval = matchAll;
}

/* These two call their parts without `State.eval`. That leaves more of the stack for nested phrases. */

function matchAny(this: Required<Expression>, state: State): boolean {
  const start = state.inputStream.pos;
  const bindings = state._bindings.length;
  for (let at = 0; at < this.terms.length; at++) {
    const term = this.terms[at] as Expression;
    state.maybeSkipSpacesBefore(term);
    if (term.eval(state)) return true;
    state.inputStream.pos = start;
    state.truncateBindings(bindings);
  }
  return false;
}

/** The caller restores the position after a failure. */
function matchAll(this: Required<Expression>, state: State): boolean {
  for (let at = 0; at < this.factors.length; at++) {
    const factor = this.factors[at] as Expression;
    state.maybeSkipSpacesBefore(factor);
    if (!factor.eval(state)) return false;
  }
  return true;
}

/** Ohm would copy an application with arguments at each use, and print it to get its key. */
function keepSubstitutions(application: Expression): void {
  const copies = new WeakMap<readonly Expression[], Expression>();
  const substitute = application.substituteParams.bind(application);
  application.substituteParams = (actuals) =>
    actuals.length === 0 ? application : cached(copies, actuals, substitute);
}

/** Returns the terminal with which every match begins, if that is obvious. */
function firstTextOf({ obj, factors, ruleName, args }: Expression, grammar: Grammar): string | undefined {
  if (ruleName === "word") return args?.[0]?.obj;
  const first =
    ruleName && isSyntactic(ruleName) ? (grammar.rules[ruleName]?.body as object as Expression) : factors?.[0];
  return first === undefined ? obj : firstTextOf(first, grammar);
}

/** `word<"when">`, or a rule that begins with a terminal, fails without a memo if the text differs. */
function failEarly(application: Expression, word: string): void {
  const evaluate = application.eval;
  application.eval = (state) => {
    const { inputStream } = state;
    const start = inputStream.pos;
    const isThere = inputStream.matchString(word);
    inputStream.pos = start;
    if (isThere) return evaluate.call(application, state);
    state.processFailure(start, application);
    return false;
  };
}

/** Of adjacent terminals that begin with another character, one is enough to record the failure. */
function chooseByInitial(choice: Expression, terms: readonly Expression[]): void {
  const byInitial = new Map<string, readonly Expression[]>();
  const select = (initial: string): readonly Expression[] => {
    const isMismatch = terms.map(({ obj }) => obj && obj[0] !== initial);
    return terms.filter((_, at) => !(isMismatch[at] && isMismatch[at - 1]));
  };
  choice.eval = (state) => {
    const { source, pos } = state.inputStream;
    for (const term of cached(byInitial, source.charAt(pos), select)) if (state.eval(term)) return true;
    return false;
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
    for (SPACE.lastIndex = start; SPACE.test(input.source); ) end = SPACE.lastIndex;
    return end;
  };
  return () => {
    input.pos = cached(ends, input.pos, findEnd);
    input.examinedLength = Math.max(input.examinedLength, input.pos + (input.source[input.pos] === "/" ? 2 : 1));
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
