import type { CompletionItemKind } from "vscode-languageserver-types";
import { rangeOf } from "../../core/base/editor/positions.js";
import type { CompletionItem } from "../../core/base/editor/protocol.js";
import { libraryNames } from "../library/index.js";
import { CONFIG_KEYWORDS } from "../syntax/config.js";
import { endOfComment } from "../syntax/lexer.js";
import { SPELLINGS } from "../syntax/operators.js";
import { KINDS } from "./declared.js";
import type { TlaFile } from "./file.js";
import { fileNameOf } from "./files.js";
import { headOf } from "./hover.js";
import { type Found, isModuleAt, type Names } from "./names.js";
import { countBefore } from "./tokens.js";

/* Values of `CompletionItemKind`. */
const FIELD = 5;
const KEYWORD = 14;
const OPERATOR = 24;

const OF_EXPRESSIONS =
  "TRUE FALSE BOOLEAN STRING IF THEN ELSE CASE OTHER LET IN CHOOSE EXCEPT LAMBDA DOMAIN SUBSET UNION".split(" ");
const OF_MODULES = [...SPELLINGS.keys()].filter((word) => /^[A-Z]+$/.test(word));
const OF_ALGORITHMS = (
  "algorithm assert await begin call define do either else elsif end fair goto if macro or print procedure process " +
  "return skip then variable variables when while with"
).split(" ");

/** Returns what can stand at an offset, the nearest names first. */
export function completionAt(names: Names, offset: number): readonly CompletionItem[] {
  const { file } = names;
  if (isInProse(file, offset)) return [];
  let start = offset;
  while (/\w/.test(file.text.charAt(start - 1))) start--;
  if (file.text[start - 1] === "\\" && file.text[start - 2] !== "/") return operators(file, start - 1, offset);
  const items = new Map<string, CompletionItem>();
  for (const item of candidates(names, countBefore(file.index.tokens, start), start))
    if (/^\w+$/.test(item.label) && !items.has(item.label)) items.set(item.label, item);
  return [...items.values()];
}

/** True in a comment or a string. */
function isInProse({ text, index }: TlaFile, offset: number): boolean {
  const previous = index.tokens[countBefore(index.tokens, offset) - 1];
  if (previous?.kind === "string" && offset < previous.end) return true;
  const gap = text.slice(previous?.end ?? 0, offset);
  const openings = /\(\*|(?:\\\*|").*/g;
  for (let found = openings.exec(gap); found !== null; found = openings.exec(gap)) {
    const end = found[0] === "(*" ? endOfComment(gap, found.index) : openings.lastIndex + 1;
    if (end === undefined || end > gap.length) return true;
    openings.lastIndex = end;
  }
  return false;
}

function operators(file: TlaFile, start: number, end: number): CompletionItem[] {
  const range = rangeOf(file, { start, end });
  const labels = [...SPELLINGS.keys()].filter((spelling) => /^\\\w/.test(spelling));
  return labels.map((label) => ({ label, kind: OPERATOR, textEdit: { range, newText: label } }));
}

function candidates(names: Names, index: number, offset: number): CompletionItem[] {
  const { file } = names;
  const { tokens } = file.index;
  const before = tokens[index - 1]?.text;
  if (before === "!") return names.membersAt(index).map(itemOf);
  if (before === "WITH") return names.replacedAt(index).map(itemOf);
  if (isModuleAt(tokens, index)) return modules(names);
  const globals = names.globalsAt(offset).flatMap((table) => [...table.values()]);
  if (file.isConfig) return inConfig(file, index, globals);
  if (before === ".") return fields(file, globals, offset);
  const locals = names.localsAt(offset);
  const isInAlgorithm = file.index.isInAlgorithm(offset);
  if (isInAlgorithm && before === "goto") return [...ofKind(locals, "label"), ...words(["Done"])];
  if (isInAlgorithm && before === "call") return ofKind(locals, "procedure");
  const visible = [...locals, ...globals.filter((each) => each.file !== file || isVisible(each, offset))].filter(
    (each) => each.file !== file || each.declared.name.span.start !== offset,
  );
  return [...visible.map(itemOf), ...words([...OF_EXPRESSIONS, ...(isInAlgorithm ? OF_ALGORITHMS : OF_MODULES)])];
}

/** An algorithm can use what stands above its translation. */
function isVisible({ file: { index }, declared: { kind, span } }: Found, offset: number): boolean {
  if (!index.isInAlgorithm(offset)) return span.start < offset;
  if (index.isInAlgorithm(span.start)) return kind === "name in the translation";
  return span.start < (index.translation?.start ?? offset) || (kind === "variable" && index.isInTranslation(span));
}

function modules({ files, file }: Names): CompletionItem[] {
  const others = files.workspace.filesAround(file.uri).filter((uri) => uri !== file.uri && uri.endsWith(".tla"));
  return words([...others.map((uri) => fileNameOf(uri).replace(/\.tla$/, "")), ...libraryNames], KINDS.module.item);
}

function fields(file: TlaFile, globals: readonly Found[], offset: number): CompletionItem[] {
  const others = new Set(globals.map((each) => each.file).filter((each) => each !== file && !each.isBuiltIn));
  const own = [...file.index.fields].flatMap(([start, name]) => (start === offset ? [] : name));
  return words([...own, ...[...others].flatMap((each) => [...each.index.fields.values()])], FIELD);
}

function inConfig({ index: { tokens } }: TlaFile, index: number, globals: readonly Found[]): CompletionItem[] {
  const section = tokens.findLast(({ text }, at) => at < index && CONFIG_KEYWORDS.includes(text))?.text;
  const before = tokens[index - 1]?.text ?? "";
  const own = globals.filter(({ file }) => !file.isBuiltIn);
  const definitions = [...ofKind(own, "definition"), ...ofKind(own, "name in the translation")];
  const keywords = words(CONFIG_KEYWORDS);
  if (["CHECK_DEADLOCK", "=", "{", ","].includes(before)) return words(["TRUE", "FALSE"]);
  if (before === "<-") return definitions;
  if (section === undefined || section === "CHECK_DEADLOCK") return keywords;
  if (section.startsWith("CONSTANT")) return [...ofKind(own, "constant"), ...keywords, ...definitions];
  return [...definitions.filter(({ detail }) => !detail?.includes("(")), ...keywords];
}

function ofKind(all: readonly Found[], kind: keyof typeof KINDS): CompletionItem[] {
  return all.filter(({ declared }) => declared.kind === kind).map(itemOf);
}

function itemOf(found: Found): CompletionItem {
  return { label: found.declared.name.text, kind: KINDS[found.declared.kind].item, detail: headOf(found) };
}

function words(labels: readonly string[], kind: CompletionItemKind = KEYWORD): CompletionItem[] {
  return labels.map((label) => ({ label, kind }));
}
