import { type Diagnostic, didYouMean, error, type Hint } from "../../../../base/diagnostic.js";
import { suggest } from "../../../../base/suggest.js";
import { declarationInside, INSTEAD_OF_CALL, isReserved } from "../../errors.js";
import { nestingOf } from "../../tokens.js";
import { insert, type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";
import { type ProcedureHead, procedureHeads } from "../procedure-heads.js";
import type { Edit } from "../repaired-text.js";

/* Mistakes in procedures, in their calls, and in the statements `return` and `var`. */

/** Returns the procedure with the failure. Its numbers are distances. */
function procedureAround({ text, tokens, index, declaredNames }: ParseFailure): ProcedureHead | undefined {
  const head = procedureHeads(text, tokens, declaredNames).findLast(
    ({ first, close }) => first <= index && index <= close,
  );
  return (
    head && {
      ...head,
      first: head.first - index,
      keyword: head.keyword - index,
      afterParameters: head.afterParameters - index,
      open: head.open - index,
      close: head.close - index,
    }
  );
}

function isReturn(failure: ParseFailure, at: number): boolean {
  return failure.at(at).text === "return" && failure.at(at - 1).text !== "." && !failure.declaredNames.has("return");
}

function returnsIn(failure: ParseFailure, { open, close }: ProcedureHead): readonly number[] {
  return Array.from({ length: close - open }, (_, at) => open + at).filter((at) => isReturn(failure, at));
}

function hasValue(failure: ParseFailure, at: number): boolean {
  const isLabel = failure.at(at + 1).kind === "word" && failure.at(at + 2).text === ":";
  return !isLabel && !failure.isFirstOnLine(at + 1) && !["}", ";", ""].includes(failure.at(at + 1).text);
}

/** A head in the form of another language, or without the type of the values that the body returns. */
export function malformedProcedures(failure: ParseFailure): readonly Repair[] {
  const head = procedureAround(failure);
  if (head === undefined) return [];
  const { first, keyword, name, afterParameters, open, close } = head;
  const word = failure.at(keyword);
  if (failure.depthAt(first) > 0)
    return [{ diagnostic: declarationInside(word.span, word.text), edits: [remove(failure.span(first, close))] }];
  const returns = returnsIn(failure, head);
  const written = open > afterParameters ? failure.slice(failure.span(afterParameters, open - 1)) : "";
  const type = written.replace(/^(:|->|=>|returns?\b)\s*/, "").replace(/^(void|None)$/, "");
  if (head.kind !== "procedure") return [asDefinition(failure, head, type)];
  const valued = type === "" ? returns.find((at) => hasValue(failure, at)) : undefined;
  const result = valued === undefined ? type && `: ${type}` : ": T";
  const right = `procedure ${name}(${parametersOf(failure, head).join(", ")})${result}`;
  const span = failure.span(first, open - 1);
  const isWritten = (text: string): boolean =>
    text.replace(/\s/g, "") === failure.slice(span).replace(/\s|,\s*(?=\))/g, "");
  const isIndented = failure.at(open).text === ":";
  if (isWritten(right) && !isIndented) return [];
  const remark = valued === undefined ? "" : ", where T is the type of the result";
  const hint = `write \`${right}${isIndented ? " { … }" : ""}\`${remark}`;
  const code = ["procedure", "def"].includes(word.text) ? "E0154" : "E0135";
  let diagnostic: Diagnostic;
  if (valued !== undefined && isWritten(right.slice(0, -result.length)))
    diagnostic = error("E0154", failure.at(valued).span, `\`${name}\` returns a value, but declares no result`, {
      hint,
    });
  else diagnostic = error(code, span, headMessage(failure, head), { hint });
  // The head decides how a `return` is parsed, so the matcher has to forget what it knows about each.
  const forgotten = returns.map((at) => replace(failure.at(at).span, "return"));
  return [{ diagnostic, edits: [replace(span, right), ...bracesOf(failure, head), ...forgotten] }];
}

function bracesOf(failure: ParseFailure, { open, close }: ProcedureHead): readonly Edit[] {
  if (failure.at(open).text !== ":") return [];
  return [replace(failure.at(open).span, " {"), insert(failure.at(close).span.end, " }")];
}

/** A function of another language whose body has no steps. */
function asDefinition(failure: ParseFailure, head: ProcedureHead, type: string): Repair {
  const { kind, first, keyword, name, open, close } = head;
  const parameters = parametersOf(failure, head).join(", ");
  const right = `def ${name}${parameters && `(${parameters})`}${type && `: ${type}`}`;
  const { span, text } = failure.at(keyword);
  const hint = `write \`${right} ${kind === "macro" ? "{ … }" : "= …"}\``;
  const diagnostic =
    text === "def"
      ? error("E0122", failure.at(open).span, `the statements of \`${name}\` need braces`, { hint })
      : error("E0135", span, `there is no \`${text}\` in the language`, { hint });
  const edits =
    kind === "macro"
      ? [replace(failure.span(first, open - 1), right), ...bracesOf(failure, head)]
      : [replace(failure.span(first, close), `${right} = 0`)];
  return { diagnostic, edits };
}

function headMessage(failure: ParseFailure, { first, keyword, name, afterParameters, open }: ProcedureHead): string {
  if (failure.at(keyword).text !== "procedure") return `\`${name}\` has steps of its own, so it is a \`procedure\``;
  if (failure.at(open).text === ":") return "the statements of a procedure need braces";
  if (first < keyword) return "the steps of a procedure belong to the process that calls it, and have its fairness";
  if (afterParameters === keyword + 2) return "the head of a procedure always has parentheses";
  if (failure.slice(failure.span(keyword, afterParameters - 1)).includes("="))
    return "a parameter has no default: each call passes all arguments";
  return "a procedure has the types of its parameters and of its result after `:`";
}

/** Rewrites `a T`, `a in T`, `a *T` and `ref a: T`. */
function parametersOf(failure: ParseFailure, { keyword, afterParameters }: ProcedureHead): readonly string[] {
  const parameters: string[] = [];
  let start = keyword + 3;
  for (let at = start; at < afterParameters; at++) {
    if (nestingOf(failure.at(at)) > 0) at = failure.partner(at) ?? at;
    else if (failure.at(at).text === "," || at === afterParameters - 1) {
      if (start < at) parameters.push(failure.slice(failure.span(start, at - 1)));
      start = at + 1;
    }
  }
  return parameters.map((text) =>
    text
      .replace(/\s*(?<![=<>!])=(?![=>]).*/s, "")
      .replace(/^(ref|inout|out|mut) (?=\S+:)/, "var ")
      .replace(/^(var \s*)?(?!var )([\p{L}\d_]+)\s+(?:in\s+)?(?=[^:\s])/u, "$1$2: ")
      .replace(/^(\S+): *(\*|var )/, "var $1: "),
  );
}

/** A `return` outside a procedure, or with too few or too many values. */
export function misplacedReturns(failure: ParseFailure): readonly Repair[] {
  const at = failure.lastIndexOf(["return"], 1) - failure.index;
  if (!isReturn(failure, at)) return [];
  const { span } = failure.at(at);
  const end = hasValue(failure, at) ? failure.phraseEnd(span.start) : span.end;
  const head = procedureAround(failure);
  const code = head?.kind === "procedure" ? "E0155" : "E0135";
  const repair = (message: string, hint: string, edit: Edit): readonly Repair[] => [
    { diagnostic: error(code, span, message, { hint }), edits: [edit] },
  ];
  if (head?.kind === "procedure") {
    const values = { start: failure.at(at + 1).span.start, end };
    if (failure.token.text === "," && failure.offset < end) {
      const tuple = `(${failure.slice(values)})`;
      return repair("a procedure has one result", `return a tuple: \`return ${tuple}\``, replace(values, tuple));
    }
    if (hasValue(failure, at) || head.open === head.afterParameters) return [];
    const hint = "write the value after it. A result that can be missing has the type `T?`, and `return none`";
    return repair(`\`${head.name}\` has a result, so its \`return\` needs a value`, hint, insert(span.end, " none "));
  }
  const owner = failure.head?.text ?? "";
  const isMacro = ["def", "atomic"].includes(owner) && !hasValue(failure, at);
  if (at < -1 || failure.depth === 0 || !(isMacro || ["process", "action", "init"].includes(owner))) return [];
  const inStep = hasValue(failure, at)
    ? "assign the value to a variable"
    : "to leave out the rest of the step, put that rest into an `if` or its `else`";
  const hint = owner === "process" ? "to end the process, write `goto done`" : inStep;
  return repair(
    "`return` is allowed only in a procedure, or with a value in a macro",
    hint,
    replace({ start: span.start, end }, "skip"),
  );
}

/** `call f(x)`, `await f(x)`, `y = f(x)`, and `f` without parentheses. */
export function foreignCalls(failure: ParseFailure): readonly Repair[] {
  return [1, 0, -1].flatMap((at) => {
    const { text, span } = failure.at(at);
    const before = failure.at(at - 1);
    if (!failure.declaredNames.has(`${text}()`) || failure.depthAt(at) === 0) return [];
    // With `:` for the sign, this would parse too, as a label.
    if (at === 1 && before.text === "=") {
      const message = "assign a variable with `:=`, not with `=`";
      const diagnostic = error("E0122", before.span, message, { correction: { kind: "replace", code: ":=" } });
      return [{ diagnostic, edits: [replace(before.span, ":=")] }];
    }
    const hint = failure.declaredNames.has(before.text) ? undefined : CALL_HINTS.get(before.text);
    const hasParentheses = failure.at(at + 1).text === "(";
    const parentheses = hasParentheses ? [] : [insert(span.end, "()")];
    if (hint !== undefined) {
      const diagnostic = error("E0135", before.span, `there is no \`${before.text}\` in the language`, { hint });
      return [{ diagnostic, edits: [remove(before.span), ...parentheses] }];
    }
    const message = "the call of a procedure always has parentheses";
    const diagnostic = error("E0114", span, message, { hint: `write \`${text}()\`, with any arguments inside` });
    return hasParentheses ? [] : [{ diagnostic, edits: parentheses }];
  });
}

/** `f(k = 1)` and `f(k: 1)`. */
export function namedArguments(failure: ParseFailure): readonly Repair[] {
  if (!["=", ":"].includes(failure.token.text) || !["(", ","].includes(failure.at(-2).text)) return [];
  const { depth } = failure;
  if (depth < 2) return [];
  let open = -2;
  while (failure.depthAt(open) >= depth) open--;
  if (!failure.declaredNames.has(`${failure.at(open - 1).text}()`)) return [];
  const span = failure.span(-1, 0);
  const diagnostic = error("E0149", span, "arguments are written in order, without their names");
  return [{ diagnostic, edits: [remove(span)] }];
}

const CALL_HINTS: ReadonlyMap<string, Hint> = new Map<string, Hint>([
  ...["call", "await", "do"].map((word) => [word, INSTEAD_OF_CALL] as const),
  ...["go", "spawn", "run"].map(
    (word) =>
      [word, "to run it concurrently, declare a process that calls it. To wait for it, leave this word out"] as const,
  ),
  ["defer", "write the call at the end of the body, and before each return"],
]);

const BUILT_IN = "append head tail len size min max sum".split(" ");

/** `f(x)` as a statement, or `f()`, without any declaration of `f`. */
export function undeclaredCalls(failure: ParseFailure): readonly Repair[] {
  const { declaredNames } = failure;
  return [-1, -2].flatMap((at) => {
    const { kind, text, span } = failure.at(at);
    const close = failure.at(at + 1).text === "(" ? failure.partner(at + 1) : undefined;
    const isKnown = isReserved(text) || declaredNames.has(text) || BUILT_IN.includes(text);
    if (kind !== "word" || isKnown || close === undefined || failure.depthAt(at) === 0) return [];
    if (at === -2 && close !== 0) return [];
    const procedures = [...declaredNames].filter((name) => declaredNames.has(`${name}()`));
    const similar = didYouMean(suggest(text, procedures) ?? suggest(text, declaredNames), text);
    const hint = similar ?? `declare \`procedure ${text}(…) { … }\` for steps of its own, or a \`def\` within a step`;
    const diagnostic = error("E0143", span, `there is no procedure or \`def\` called \`${text}\``, { hint });
    return [{ diagnostic, edits: [replace(failure.span(at, close), at === -1 ? "skip" : "0")] }];
  });
}

/** `var x: T`, `var x in S` and `var x: T = any` as statements. The locals of a process can have these forms. */
export function varsWithoutValue(failure: ParseFailure): readonly Repair[] {
  const at = failure.lastIndexOf(["var"]) - failure.index;
  const name = failure.at(at + 1);
  if (failure.at(at).text !== "var" || !isStatement(failure, at) || name.kind !== "word") return [];
  const rest = { start: name.span.end, end: failure.phraseEnd(name.span.start) };
  const written = failure.slice({ start: rest.start, end: failure.gap.end });
  const isChoice = ["in", "any"].includes(failure.token.text);
  if (/=\s*\S|\n/.test(written) || (!isChoice && (written.includes("=") || !/^\s*(:|$)/.test(written)))) return [];
  if (!isChoice && written === "" && rest.start < rest.end) return [];
  const type = written.replace(/^\s*:|=/g, "").trim() || "T";
  const declared = `write \`var ${name.text}: ${type} = …\``;
  const set = failure.token.text === "in" ? failure.slice({ start: failure.after.span.start, end: rest.end }) : type;
  const hint = isChoice
    ? `${declared}, and choose within a step: \`pick value in ${set} { ${name.text} := value }\``
    : declared;
  const diagnostic = error("E0128", name.span, `the variable \`${name.text}\` needs one initial value`, { hint });
  return [{ diagnostic, edits: [isChoice ? replace(rest, " = 0 ") : insert(failure.gap.end, " = 0 ")] }];
}

/** True for a `var` in a block, unless it is among the first lines of a process. */
function isStatement(failure: ParseFailure, distance: number): boolean {
  if (failure.depthAt(distance) === 0 || ["(", ","].includes(failure.at(distance - 1).text)) return false;
  if (failure.head?.text !== "process") return true;
  for (let at = distance; failure.depthAt(at) > 0; at--)
    if (failure.at(at).text === ":" && failure.depthAt(at) === 1 && failure.at(at - 2).text !== "var") return true;
  return false;
}
