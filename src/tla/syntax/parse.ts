import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Interned, Module, ParsedExpression, ParsedModules, UnparsedModule } from "./ast.js";
import { Cursor } from "./cursor.js";
import { attempt, checkSize, Refusal, syntaxError } from "./errors.js";
import { parseExpression as parseAnyExpression } from "./expressions.js";
import { findSwallowedLines, tokenize } from "./lexer.js";
import { unexpected } from "./mistakes.js";
import { HEADER_HINT, parseModule } from "./units.js";

const NOTHING: Interned = { tokens: [], strings: [] };

/** Parses a `.tla` file. Text around the modules is ignored. `start` is the offset of the file in the file table. */
export function parseModules(text: string, start: number): ParsedModules {
  const headers = /----[ \t]*MODULE\s*(\w*)/g;
  const modules: Module[] = [];
  const internedByModule: Interned[] = [];
  const unparsed: UnparsedModule[] = [];
  const warnings: Diagnostic[] = [];
  const read = (from: number): void => {
    const cursor = new Cursor(tokenize(text, start, from));
    const module = parseModule(cursor);
    modules.push(module);
    const swallowed = findSwallowedLines(text.slice(from, module.span.end - start), start + from);
    warnings.push(...[...swallowed, ...cursor.warnings].slice(0, MAX_WARNINGS));
    internedByModule.push(internedBy(cursor));
    headers.lastIndex = module.span.end - start;
  };
  const first = attempt(() => {
    checkSize(text, start);
    const header = headers.exec(text);
    if (header === null) throw missingHeader(text, start);
    read(header.index);
  });
  if (first instanceof Refusal) return { modules, unparsed, internedByModule, diagnostics: [first.diagnostic] };
  for (
    let header = headers.exec(text);
    header !== null && unparsed.length < MAX_UNPARSED;
    header = headers.exec(text)
  ) {
    const { index, 1: name = "" } = header;
    const later = attempt(() => read(index));
    if (later instanceof Refusal) unparsed.push({ name, error: later.diagnostic });
  }
  return { modules, unparsed, internedByModule, diagnostics: warnings };
}

/** Each module with an error may be read to the end of the file, so their number is bounded. */
const MAX_UNPARSED = 8;

const MAX_WARNINGS = 3;

function missingHeader(text: string, start: number): Refusal {
  const { index = 0, 0: word = "" } = /\bMODULE\b/i.exec(text) ?? {};
  const span = { start: start + index, end: start + index + word.length };
  return syntaxError(span, "this file has no module header", { hint: HEADER_HINT });
}

/** Parses a query or a value of `--const`. `start` is its offset in the file table. */
export function parseExpression(text: string, start: number): ParsedExpression {
  const result = attempt(() => {
    checkSize(text, start);
    const cursor = new Cursor(tokenize(text, start));
    const expression = parseAnyExpression(cursor);
    if (!cursor.at("end")) throw unexpected(cursor, "the end of the expression");
    return { expression, interned: internedBy(cursor), diagnostics: [] };
  });
  if (!(result instanceof Refusal)) return result;
  return { expression: undefined, interned: NOTHING, diagnostics: [result.diagnostic] };
}

/** TLC interns the text of every token, so the number `1` also gives the string `"1"` its place. */
function internedBy({ tokens, strings }: Cursor): Interned {
  const texts = new Set<string>();
  for (const { kind, text } of tokens) if (kind !== "string" && kind !== "end") texts.add(text);
  return { tokens: [...texts], strings: [...new Set(strings)] };
}
