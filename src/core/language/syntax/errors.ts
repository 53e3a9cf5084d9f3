import { correcting, type Diagnostic, didYouMean, type Extra, error } from "../../base/diagnostic.js";
import { limits } from "../../base/limits.js";
import type { Span } from "../../base/source.js";
import { formatCodePoint } from "../../base/suggest.js";
import type { Statement } from "./ast.js";
import { STATEMENT_KEYWORDS } from "./statement-kinds.js";

/* E01xx: text and grammar. Messages use the terms of the language, not those of the parser. */

function quote(text: string): string {
  return `\`${text}\``;
}

export function notText(span: Span): Diagnostic {
  return error("E0101", span, "this file is not text: it contains a control character", {
    hint: "a spec is a text file, encoded as UTF-8",
  });
}

export function emptyFile(): Diagnostic {
  return error("E0102", { start: 0, end: 0 }, "there is no spec in this file: it is empty", {
    hint: "a spec begins with `spec Name`; `everystep new NAME` writes a first one",
  });
}

export function missingSpecLine(span: Span): Diagnostic {
  return error("E0103", span, "a file begins with the name of its spec: `spec Name`", {
    hint: 'only comments are allowed before it. A file for `include` begins with `part of "main.steps"`',
  });
}

/** Stands for the syntax errors of a file such as `.env`, which would quote it. */
export function lacksSpecLine({ text, span }: { readonly text: string; readonly span: Span }): Diagnostic {
  return error("E0103", span, `\`${text}\` is not a spec: it does not begin with \`spec Name\``, {
    hint: "name a `.steps` file here, or add that line to the file. Only comments are allowed before it",
  });
}

/** The file is written in another language, so nothing after its first line is reported. */
export function foreignModule(span: Span, language: string): Diagnostic {
  if (language === "TLA+") {
    return error("E0103", span, "this is TLA+, but the name of the file does not end in `.tla`", {
      hint: "Everystep checks TLA+ and PlusCal too; save `MODULE Name` as `Name.tla`, and check that file",
    });
  }
  return error("E0103", span, `this is a ${language} module, not an Everystep spec`, {
    hint: "`everystep new Name` writes a first spec, and docs/tla.md in the manual compares the languages",
  });
}

export function secondSpecLine(span: Span): Diagnostic {
  return error("E0104", span, "a file can have only one `spec` line", {
    hint: "put the second spec into a file of its own",
  });
}

export function bracesAroundSpec(span: Span): Diagnostic {
  return error("E0103", span, "the declarations follow the line `spec Name` without braces");
}

export function nestedTooDeeply(span: Span, levels: number = limits.nesting.value): Diagnostic {
  return error("E0105", span, `this is nested deeper than ${levels} levels`, {
    hint: "move parts of it into a `def`",
  });
}

/** @param span of the first name beyond the limit */
export function bindsTooManyNames(span: Span): Diagnostic {
  const max = limits.names.value.toLocaleString("en-US");
  return error("E0105", span, `more than ${max} names are bound here, each within the one before`, {
    hint: "bind one function instead of many names",
  });
}

export const FMT_REPLACES_SIGNS = "`everystep fmt FILE` replaces all such signs";

/** The stack of this thread is too small for a text that is within all limits. */
export function stackTooSmall(): Diagnostic {
  return error("E0105", { start: 0, end: 0 }, "this spec is nested too deeply for the stack of this thread", {
    hint: "move parts of long expressions into a `def`, and make chains of definitions shorter",
  });
}

export function unknownCharacter(span: Span, text: string, hintIfInvisible: string): Diagnostic {
  if (text === "@") {
    const hint = "write out the old value, as in `f[k] := f[k] + 1`";
    return error("E0106", span, "`@` has no meaning in a spec", { hint });
  }
  if (/^[\p{L}\p{N}\p{P}\p{S}]/u.test(text)) return error("E0106", span, `${quote(text)} has no meaning in a spec`);
  const what = /^\p{M}/u.test(text) ? "mark" : "character";
  return error("E0106", span, `the ${what} ${formatCodePoint(text)} has no meaning in a spec`, {
    hint: hintIfInvisible,
  });
}

const INVISIBLE: Readonly<Record<string, string>> = {
  "\u00ad": "a soft hyphen",
  "\u200b": "a zero-width space",
  "\u200c": "a zero-width non-joiner",
  "\u200d": "a zero-width joiner",
  "\u2060": "a word joiner",
  "\ufeff": "a byte order mark",
};

/** A character without width, such as a soft hyphen. */
export function invisibleCharacter(span: Span, text: string): Diagnostic {
  const name = INVISIBLE[text] ?? "a mark for the direction or layout of text";
  return error("E0106", span, `there is an invisible character here: ${name} (${formatCodePoint(text)})`, {
    hint: correcting("remove it; `everystep fmt FILE` removes all of them", "remove"),
  });
}

export function lineNumber(span: Span, text: string): Diagnostic {
  return error("E0118", span, `${quote(text)} is a line number, but a label is a name`, {
    hint: `to begin a step here, write a label such as \`L${text.replace(/\D/g, "")}:\`. Other lines have no number`,
  });
}

export function pageNumber(span: Span, text: string): Diagnostic {
  return error("E0113", span, `the number ${quote(text)} stands alone on its line`, {
    hint: "if it is a page number or a line number, remove it",
  });
}

export function codeBlock(span: Span): Diagnostic {
  return error("E0153", span, "this line marks a code block and does not belong to the spec", {
    hint: "remove the lines that mark the block, or let `everystep fmt FILE` remove them",
  });
}

export function isCodeBlock({ code }: Diagnostic): boolean {
  return code === "E0153";
}

/** `code`: the code point of the character. */
export function foreignLineBreak(span: Span, code: number): Diagnostic {
  const name = formatCodePoint(String.fromCharCode(code));
  return error("E0106", span, `the character ${name} looks like a line break in some editors, but is not one`, {
    hint: "save the file with the line ends of Unix (LF) or of Windows (CR LF)",
  });
}

export function curlyQuotes(span: Span): Diagnostic {
  return error("E0108", span, 'a string needs straight quotes `"`', {
    hint: "`everystep fmt FILE` replaces other quotes",
  });
}

export function unterminatedString(span: Span): Diagnostic {
  return error("E0109", span, 'this string does not end: its closing `"` is missing on this line');
}

export function blockComment(span: Span, text: string): Diagnostic {
  return error("E0110", span, `there are no ${quote(text)} comments`, {
    hint: "a comment starts with `//` and ends with its line",
  });
}

/** `operator`: what the sign may also mean, if a value follows it. */
export function foreignComment(span: Span, text: string, operator?: string): Diagnostic {
  const hint = operator
    ? `to continue the line above, write ${quote(operator)}; for a comment, \`//\``
    : "comments start with `//`";
  const message = `${quote(text)} does not start a comment`;
  return error("E0110", span, message, { hint, correction: { kind: "replace", code: operator ?? "//" } });
}

const CLOSERS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };

export function closerOf(opener: string): string {
  return CLOSERS[opener] ?? opener;
}

export function unclosedBracket(span: Span, opener: string, expected: Span): Diagnostic {
  return error("E0111", span, `this ${quote(opener)} is never closed`, {
    notes: [{ message: `a ${quote(closerOf(opener))} is missing, most likely here`, span: expected }],
    correction: { kind: "close", code: closerOf(opener) },
  });
}

export function strayBracket(span: Span, closer: string): Diagnostic {
  const message = `this ${quote(closer)} has no opening bracket`;
  return error("E0112", span, message, { correction: closer === "}" ? { kind: "remove" } : undefined });
}

/** These begin statements, and can also be names. */
const UNRESERVED = ["var", "on crash", "break", "continue", "return"];

/** The words that begin a statement and cannot be names. */
export const RESERVED_STATEMENT_WORDS = STATEMENT_KEYWORDS.filter((word) => !UNRESERVED.includes(word));

const RESERVED = [
  ...RESERVED_STATEMENT_WORDS,
  ..."and or not in subset of union intersect div mod with always eventually until enabled forall exists".split(" "),
  ..."the then else fold true false none any done says bool int set".split(" "),
];

export function isReserved(word: string): boolean {
  return RESERVED.includes(word);
}

export function reservedWord(span: Span, word: string): Diagnostic {
  const optional = word === "none" ? ". For a T or `none`, write the type `T?`" : "";
  return error("E0117", span, `${quote(word)} is a reserved word and cannot be a name`, {
    hint: `choose another name, such as \`${word}_\`, here and wherever you use this name${optional}`,
  });
}

/** `P.at` is the label of a process in traces and exported files. */
export function localNamedAt(span: Span): Diagnostic {
  return error("E0117", span, "a local variable cannot be called `at`, which means where a process is", {
    hint: "choose another name, such as `place`",
  });
}

export function doneAsValue(span: Span): Diagnostic {
  return error("E0119", span, "`done` is a label, not a value", { hint: "did you mean `P at done`?" });
}

export function numberTooLarge(span: Span): Diagnostic {
  return error("E0121", span, "this number is too large: integers are exact up to 2^53 - 1");
}

/** How the form of the language differs from a sign. */
const DIFFERENCES: ReadonlyMap<string, string> = new Map([
  ["%", "`mod` is never negative. In C, Java, Go and JavaScript, `a % b` is `-(-a mod b)` if a is negative"],
  ["/", "`div` rounds down, and leaves no fraction. In C, Java and Go, `a / b` is `-(-a div b)` if a is negative"],
]);

export const READS_NEW_VALUE =
  "after an assignment, the rest of the step reads the new value; to keep the old one, write `let old = x` first";

/** A symbol of mathematics or of another language; `replacement`: its nearest form here. */
export function foreignSymbol(span: Span, text: string, replacement: string): Diagnostic {
  const message = `write ${quote(replacement)}, not ${quote(text)}`;
  return error("E0107", span, message, {
    hint: DIFFERENCES.get(text),
    correction: { kind: "replace", code: replacement },
  });
}

/** A `!` beside a comparison. */
export function looseNegation(span: Span): Diagnostic {
  return error("E0107", span, "there is no `!`, and `not` binds less tightly than a comparison", {
    hint: "to negate only the operand, as `!a` does, write `(not a)`",
  });
}

export function joinedBranches(span: Span): Diagnostic {
  return error("E0107", span, "branches are joined by `or`, not by `||`, and a step takes only one of them");
}

/** `{...record, a: 1}` */
export function leadingSpread(span: Span, record: string): Diagnostic {
  const line = record.replace(/\s+/g, " ");
  const hint = `for a changed copy, write \`${line} with {…}\`, with the other fields in the braces`;
  return error("E0107", span, "there is no `...`", { hint });
}

export function foreignSpread(span: Span): Diagnostic {
  return error("E0113", span, "there is no `...`", {
    hint: "`++` joins sequences, and `union` sets. `r with {a: e}` is a copy of the record r in which e replaces `r.a`",
  });
}

/** A later sign of a list of TLA+. It ends the item above it, even a quantifier. */
export function listItem(span: Span, sign: string, replacement: string): Diagnostic {
  return error("E0107", span, `put each item in parentheses, and write ${quote(replacement)}, not ${quote(sign)}`);
}

/** The first sign of a list of TLA+, in which each line begins with `/\\` or `\\/`. */
export function leadingJunction(span: Span, sign: string, replacement: string): Diagnostic {
  const message = `leave out this ${quote(sign)}, and write ${quote(replacement)} between the conditions`;
  return error("E0107", span, message);
}

/** A list within a list. There, its columns say what belongs together. */
export function nestedJunction(span: Span, sign: string): Diagnostic {
  return error("E0107", span, `leave out this ${quote(sign)}, and put the inner list in parentheses`, {
    hint: "`and` binds tighter than `or`",
  });
}

/** A sign at the start of a statement. `replacement`: the word to write instead, if any. */
export function statementJunction(span: Span, sign: string, replacement: string): Diagnostic {
  if (replacement !== "") return { ...foreignSymbol(span, sign, replacement), hint: READS_NEW_VALUE };
  const hint = sign === "\\/" ? "for a choice between steps, write `either { … } or { … }`" : undefined;
  const message = `leave out this ${quote(sign)}: a step is a list of statements`;
  return error("E0107", span, message, { hint, correction: { kind: "remove" } });
}

/** `x := 1 || y := x` of PlusCal. */
export function joinedAssignments(span: Span): Diagnostic {
  return error("E0124", span, "assignments cannot be joined with `||`: write one after the other", {
    hint: "together they are one step, and each sees the earlier ones; to keep an old value, write `let old = x` first",
  });
}

/** `Node#2`, the form in which a trace prints a value of the symmetric type Node. */
export function symmetricValueByName(span: Span, text: string, type: string, size: string): Diagnostic {
  const message = `${quote(text)} is only a name in traces: the values of a \`symmetric\` type are interchangeable`;
  return error("E0151", span, message, {
    hint:
      `use a quantifier such as \`forall x in ${type}: …\`, ` +
      `or declare numbers instead: \`type ${type} = 1..${size}\``,
  });
}

/** `between`: the operator of the operand that the two share. */
export function doesNotAssociate(span: Span, first: string, second: string, between?: string): Diagnostic {
  if (between === "&" || between === "|") {
    const hint = `to join conditions, write \`${between === "&" ? "and" : "or"}\``;
    return error("E0125", span, `${quote(between)} combines bits, and binds more tightly than a comparison`, { hint });
  }
  const comparisons = ["<", "<=", ">", ">=", "==", "!="];
  const isComparison = comparisons.includes(first) && comparisons.includes(second);
  const isRanking = first === "at" && ["<", "<=", ">", ">="].includes(second);
  const hint = isComparison
    ? `write \`(a ${first} b and b ${second} c)\``
    : isRanking
      ? "a ranking goes down, with `>` between its labels: `P at a > {b, c} > d`. To compare it, add parentheses"
      : "add parentheses to show what belongs together";
  const pair = first === second ? quote(first) : `${quote(first)} and ${quote(second)}`;
  return error("E0125", span, `${pair} cannot be chained`, { hint });
}

/** `1 << n - 1` */
export function disputedOrder(span: Span, outer: string, inner: string): Diagnostic {
  const reason =
    outer === "^"
      ? "`^` is an exclusive or, not a power like `n * n` or `1 << n`"
      : "languages differ in which binds more tightly";
  return error("E0125", span, `${quote(outer)} and ${quote(inner)} need parentheses between them`, {
    hint: `${reason}: add parentheses to show what belongs together`,
  });
}

export function prefixNeedsParentheses(span: Span, prefix: string, operator: string): Diagnostic {
  return error("E0126", span, `${quote(prefix)} binds less tightly than the ${quote(operator)} before it`, {
    hint: `add parentheses: \`(${prefix} …)\``,
  });
}

export function foreignPower(span: Span): Diagnostic {
  const hint =
    "write `n * n`, or `1 << n` for a power of 2. For an exclusive or, write the right operand in bits: " +
    "`n ^ 0b10`, `n ^ (m | 0)`, or `n ^ M` with `const M = 0b10`";
  return error("E0124", span, "there is no operator for powers", { hint });
}

/** `span`: the word EXCEPT. */
export function foreignExcept(span: Span): Diagnostic {
  return error("E0124", span, "there is no `EXCEPT`", {
    hint: "to change one value in a step, write `m[k] := e`; for a changed copy, `m with {[k]: e}`",
  });
}

/** `a :> 1 @@ b :> 2`. `span`: the first of these signs. */
export function foreignFunctionMerge(span: Span, sign: string): Diagnostic {
  return error("E0124", span, `there is no ${quote(sign)}`, {
    hint: "for all values of a function, write `[a: 1, b: 2]`; for a changed copy, `f with {[a]: 2}`",
  });
}

/** `#define N 3` */
export function foreignDefine(span: Span): Diagnostic {
  return error("E0135", span, "there is no `#define` in the language", { hint: "for a constant, write `const N = 3`" });
}

/** `f(&x)`. */
export function foreignAddress(span: Span): Diagnostic {
  const message = "leave out this `&`: a `var` parameter takes the variable itself";
  return error("E0107", span, message, { correction: { kind: "remove" } });
}

/** `c ! m`. */
export function foreignSend(span: Span): Diagnostic {
  return error("E0124", span, "`!` does not send a message", { hint: "write `send m to c`" });
}

export const INSTEAD_OF_STRINGS =
  "for names, declare `type Colour = red | green`. For a path or a text, use a `seq of` such values";

export const INSTEAD_OF_CALL = correcting("leave it out: a call runs the procedure until it returns", "remove");

export const INSTEAD_OF_NEXT = "a prime means the value after a step: write `step invariant Name: p'`";

export function unknownDeclaration(span: Span, word: string, suggestion: string | undefined): Diagnostic {
  return error("E0134", span, `no declaration begins with ${quote(word)}`, { hint: didYouMean(suggestion, word) });
}

/** `word`: the keyword of the declaration that was probably meant. */
export function declarationWithoutWord(span: Span, name: string, word: string): Diagnostic {
  // A claim without its keyword can be of any kind.
  const isCertain = ["const", "type", "var", "def", "channel"].includes(word) && /^\w+$/.test(name);
  return error("E0134", span, `no declaration begins with ${quote(name)}`, {
    hint:
      word === "const"
        ? `for a constant, write \`const ${name} = …\`; for a variable, \`var ${name}: T = …\``
        : didYouMean(`${word} ${name}`),
    correction: isCertain ? { kind: "prepend", code: word } : undefined,
  });
}

export function unknownExpectation(span: Span, word: string, suggestion: string | undefined): Diagnostic {
  if (word === "for") return error("E0146", span, "a model has `for` only in the form `proved I for every N`");
  return error("E0146", span, `${quote(word)} is not a result that a model can expect`, {
    hint:
      didYouMean(suggestion, word) ??
      "a model expects `holds I`, `fails I`, `proved I`, `deadlock`, `states 42`, `steps 99`, `depth 7`",
  });
}

export function unknownChannelWord(span: Span, word: string, suggestion: string | undefined): Diagnostic {
  return error("E0146", span, `a channel cannot be ${quote(word)}`, {
    hint:
      didYouMean(suggestion, word) ??
      "the options are `fifo`, `lossy`, `fair lossy` and `duplicating`, each after a comma",
  });
}

export function misspeltWord(span: Span, word: string, meant: string): Diagnostic {
  return error("E0135", span, `there is no ${quote(word)} in the language`, { hint: didYouMean(meant, word) });
}

export function statementOutside(span: Span): Diagnostic {
  return error("E0136", span, "statements are only allowed in an `action`, a `process`, a `procedure` or `init`");
}

export function exitOutsideLoop({ kind, span }: Statement): Diagnostic {
  return error("E0135", span, `${quote(kind)} needs a \`while\` or a \`for\` around it, in the same body`, {
    hint: "to leave out the rest of a step, use `if`. An arm of a `match` ends by itself",
  });
}

/** `f()` for a name that the parser could not tell from an imported procedure. */
export function emptyParentheses(span: Span, name: string): Diagnostic {
  const message = `${quote(name)} has no parameters: write it without parentheses`;
  return error("E0131", span, message, { correction: { kind: "uncall" } });
}

export function declarationInside(span: Span, word: string): Diagnostic {
  const hint = "move it out of the braces, or close them before it";
  return error("E0137", span, `${quote(word)} cannot be declared among statements`, { hint });
}

export function ifWithoutElse(span: Span): Diagnostic {
  return error("E0139", span, "an `if` inside an expression needs an `else`: `if p then a else b`");
}

/** The name of an action or a process as a statement. */
export function stepAsStatement(span: Span, name: string): Diagnostic {
  return error("E0143", span, `${quote(name)} takes steps by itself and cannot be called`, {
    hint: "to share statements, put them in a macro, `def Reset(i) { … }`, or with labels in a `procedure`",
  });
}

/** `word`: "send" or "receive". */
export function incompleteMessage(span: Span, word: string): Diagnostic {
  const message =
    word === "send"
      ? "`send` needs a message and a channel: `send m to c`"
      : "`receive` needs a name or pattern and a channel: `receive m from c`";
  return error("E0148", span, message);
}

/** What the language would allow at `span`. `found`: the text there, or undefined at the end of a construct. */
export function expected(span: Span, what: readonly string[], found: string | undefined, extra?: Extra): Diagnostic {
  const wanted = what.length === 0 ? "something more" : what.join(" or ");
  if (found === undefined) return error("E0113", span, `incomplete: ${wanted} is missing at the end`);
  const message = what.length === 0 ? `${found} is not allowed here` : `expected ${wanted}, found ${found}`;
  return error("E0113", span, message, extra);
}

export function missing(span: Span, what: string, where: string): Diagnostic {
  return error("E0114", span, `${what} is missing ${where}`);
}

export function missingSign(gap: Span, sign: string, where: string): Diagnostic {
  return error("E0114", gap, `${quote(sign)} is missing ${where}`, { correction: { kind: "append", code: sign } });
}

/** `sign`: the token directly before the gap. */
export function missingAfter({ end }: Span, sign: string): Diagnostic {
  const isName = ["goto", "to", "from", "holds", "fails", "proved", "within", "at"].includes(sign);
  return error("E0114", { start: end, end }, `a ${isName ? "name" : "value"} is missing after ${quote(sign)}`);
}

export function missingBraces(span: Span, word: string): Diagnostic {
  const message = `the statements after ${quote(word)} need braces: \`{ … }\``;
  return error("E0115", span, message, { correction: { kind: "braces" } });
}

/** `owner`: "action Up". */
export function missingBody(span: Span, owner: string): Diagnostic {
  const message = `the statements of ${quote(owner)} need braces: a \`{\` is missing`;
  return error("E0115", span, message, { correction: { kind: "braces" } });
}

export function closedRun(span: Span): Diagnostic {
  return error("E0112", span, "this `}` closes nothing", { hint: "give only the lines of the run" });
}
