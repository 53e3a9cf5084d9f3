import { Source } from "../../core/base/source.js";
import { isReserved } from "../../core/language/syntax/errors.js";
import { BEFORE_NAMES_IN_MODEL, MEMORY_LEVELS } from "../../core/language/syntax/memory.js";
import { LINE_WORDS } from "../../core/language/syntax/progress.js";
import {
  DECLARING,
  findOpenBracket,
  isFirstOnLine,
  SECOND_WORDS,
  scan,
  type Token,
} from "../../core/language/syntax/tokens.js";
import { CLAUSES } from "../../core/language/syntax/visit.js";
import { type Bracket, bracketAt, OPEN, tokensDirectlyIn } from "./brackets.js";
import { expectedInRun } from "./runs.js";
import { WORDS } from "./semantic-tokens.js";

/** What can stand at a place after the words before it. */
export type Expected =
  | "declaration"
  /** An indented line can continue the declaration above it. */
  | "operator or declaration"
  | "initial value"
  | "statement"
  /** After the first word of a statement, which can be a label. */
  | "rest of a label"
  /** After `}`, an `if` or `either` can go on. */
  | "branch or statement"
  | "expression"
  /** An element of a set, or the name of a field. */
  | "element"
  /** What goes on after a value: an operator, or the next statement of a block. */
  | "operator"
  | "operator or statement"
  /** The braces of a `says` sentence may use the names of its step. */
  | "sentence"
  | "pattern"
  | "variant"
  /** After `like`. */
  | "model"
  | "type"
  | "field"
  | "updated field"
  | "label of this body"
  | "claim"
  | "proved claim"
  /** After `progress`. */
  | "property"
  | "constraint"
  | "constant"
  | "variable"
  | "process or procedure"
  /** At the start of an arm of a `linearizable` claim. */
  | "operation"
  | "operator or clause"
  | "expectation"
  | "step"
  /** After `taken`, which may also be a name. */
  | "step or operator"
  /** At the start of a line of a `narration`. */
  | "step or clause"
  | "line of a run"
  | "step of a run"
  /** After `fails` in a run. */
  | "broken claim"
  | "channel"
  | "new name"
  /** The left side of a mapping in a `refines`. */
  | "mapped name"
  | { readonly words: string }
  /** `path`: the parts after `at` that are written, such as `rpc[2].` */
  | { readonly labelOf: string; readonly path: string }
  /** The same after a step of a `fairness`, where a branch can follow too. */
  | { readonly partOf: string; readonly path: string }
  /** The same after `atomic` or `fence before`. */
  | { readonly listedOf: string; readonly path: string }
  /** A label or a branch, in an entry of a `narration`. */
  | { readonly stepOf: string }
  /** A branch or a crash, after a step of a run. */
  | { readonly branchOf: string }
  /** A field of a record that has these fields already. */
  | { readonly fieldBeside: readonly string[] }
  /** The names of a process of the refined spec. */
  | { readonly mapped: "label" | "local"; readonly of: string };

const MODIFIERS = ["fair", "strongly", "inductive", "step"];
const NAMING: ReadonlySet<string> = new Set([...DECLARING, "spec", "refines"]);
const MAY_USE_TAKEN = ["property", "invariant", "def", "fairness", "progress"];
/** `P.` or `Q.rpc.` at the end of a text. */
const NARRATED = /([\p{L}\p{M}\d_.]+)\s*\.\s*$/u;
const LITERALS = ["true", "false", "none", "bool", "int"];

/**
 * @param before the tokens of the declaration in front of the place
 * @param start where the word begins that is being written
 */
export function expectedAt(before: readonly Token[], source: Source, start: number): Expected {
  if (before[0]?.text === "atomic" && ["procedure", "def"].includes(before[1]?.text ?? ""))
    return expectedAt(before.slice(1), source, start);
  const last = before.at(-1)?.text ?? "";
  const kind = before.find(({ text }) => !MODIFIERS.includes(text))?.text ?? "";
  const isFirst = isFirstOnLine(source, start);
  const open = findOpenBracket(before);
  const isDeclarationStart = !isFirst && source.text[(before.at(-1)?.span.start ?? 0) - 1] === "\n";
  const words = isDeclarationStart ? SECOND_WORDS.get(last)?.join(" ") : undefined;
  if (words !== undefined) return { words };
  if (isDeclarationStart && last === "progress" && open < 0) return "property";
  const inClaim = expectedInLinearizable(before, source);
  if (inClaim !== undefined) return inClaim;
  if (before.length === 0) return "declaration";
  const inRun = kind === "run" ? expectedInRun(before, source, isFirst) : undefined;
  if (inRun !== undefined) return inRun;
  if (source.text[start - 1] !== "\n" && isStepHead(before, kind, open))
    return { words: kind === "action" ? "within says" : "within" };
  if (open < 0 && isFirst && !OPEN.has(last))
    return source.text[start - 1] === "\n" ? "declaration" : "operator or declaration";
  if (last === "within" && kind !== "model" && kind !== "run") return "constant";
  if (kind === "import") return before.length === 2 ? { words: "as" } : "new name";
  if (kind === "narration" && last === ".")
    return { stepOf: NARRATED.exec(source.text.slice(before.at(-4)?.span.start, start))?.[1] ?? "" };
  if (kind === "narration") return isFirst || last === "{" ? "step or clause" : { words: "says marks by if else" };
  const bracket = open < 0 ? "other" : bracketAt(before, open, kind);
  if (kind === "refines" && bracket === "mappings") return expectedInMapping(before.slice(open + 1));
  const inLine = kind === "progress" && open === 2 ? expectedInProgress(before.slice(open + 1), isFirst) : undefined;
  if (inLine !== undefined) return inLine;
  const inMemory = kind === "model" && open >= 0 ? expectedInMemoryLine(before.slice(open + 1)) : undefined;
  if (inMemory !== undefined) return inMemory;
  const isInGroup = kind === "fairness" && open < 0 && last === ".";
  const place = (isInGroup ? expectedInGroup(before) : undefined) ?? expectedAfterAt(before);
  if (place !== undefined) return place;
  if (kind === "procedure" && before.length === 1) return "new name";
  if (kind === "procedure" && open === 2 && (last === "(" || last === ",")) return { words: "var" };
  if (last === "." && before.at(-1)?.span.end === start) return "field";
  if (NAMING.has(last) && (open < 0 || last === "var")) return "new name";
  const isInBody = before[open]?.text === "{" && !OPEN.has(before[open - 1]?.text ?? "");
  if (kind === "model" && (open < 0 || isInBody)) return expectedInModel(before, open < 0);
  if (kind === "channel" && open < 0 && last === ",") return { words: "fifo lossy fair duplicating max delay" };
  if (kind === "channel" && last === "fair" && before.at(-2)?.text === ",") return { words: "lossy" };
  if (["seq", "set", "subset"].includes(last)) return { words: "of" };
  if (last === "is" && !isFirst && isValueEnd(before.at(-2))) return "variant";
  if (last === "goto") return "label of this body";
  if (last === "return" && kind === "procedure" && !isFirst) return "expression";
  if (last === "enabled" || (kind === "fairness" && open < 0 && [":", "or"].includes(last))) return "step";
  if (last === "taken" && !isFirst && MAY_USE_TAKEN.includes(kind) && !NAMING.has(before.at(-2)?.text ?? ""))
    return "step or operator";
  if (isMailbox(before)) return "channel";
  if (isType(before, kind)) return "type";
  const item = before.length - 1 === open || last === "," ? expectedItem(bracket, before.slice(open + 1)) : undefined;
  if (item !== undefined) return item;
  if (last === "receive" || last === "let") return "pattern";
  const isNext = isFirst && !OPEN.has(last);
  if (bracket === "block" && last === "}" && isBlockEnd(before, kind)) return "branch or statement";
  if (bracket === "block" && (["{", ";", "skip"].includes(last) || isNext || isLabel(before, source)))
    return "statement";
  if (bracket === "block" && mayBeLabel(before, kind, source)) return "rest of a label";
  if (!isNext && isValueEnd(before.at(-1))) return bracket === "block" ? "operator or statement" : "operator";
  const binder = before.findLast(({ text }) => text === "var" || text === "let" || text === "fold");
  const isState = kind === "var" || (kind === "process" && !hasLabel(before, source));
  return last === "=" && binder?.text === "var" && isState ? "initial value" : "expression";
}

/** Returns what can stand in the braces of a sentence, after a part of an expression. */
export function expectedInSentence(text: string): Expected {
  // The bracket keeps the expression from being taken for a declaration.
  const hole = `(${text}`;
  const tokens = scan(hole).tokens.filter(({ kind }) => kind !== "end");
  const expected = expectedAt(tokens, new Source("", hole), hole.length);
  return expected === "expression" ? "sentence" : expected;
}

function expectedItem(bracket: Bracket, inside: readonly Token[]): Expected | undefined {
  switch (bracket) {
    case "arms":
      return "pattern";
    case "updates":
      return "updated field";
    case "record":
      return { fieldBeside: inside.filter((_, index) => inside[index + 1]?.text === ":").map(({ text }) => text) };
    case "brace":
      return "element";
    default:
      return undefined;
  }
}

/** @param tokens those after the brace of the mappings */
function expectedInMapping(tokens: readonly Token[]): Expected {
  const start = tokens.findLastIndex(({ text }, index) => text === "," && findOpenBracket(tokens.slice(0, index)) < 0);
  const mapping = tokens.slice(start + 1).map(({ text }) => text);
  const last = mapping.at(-1) ?? "";
  const of = mapping[0] ?? "";
  const equals = mapping.indexOf("=");
  if (mapping.length === 0) return "mapped name";
  if (equals < 0) return last === "." ? { mapped: "local", of } : { words: "at" };
  if (mapping[equals - 1] === "at" && ["=", "then", "else"].includes(last)) return { mapped: "label", of };
  const place = expectedAfterAt(tokens);
  if (place !== undefined) return place;
  if (last === ".") return "field";
  return isValueEnd(tokens.at(-1)) ? "operator" : "expression";
}

/** @param tokens those after the brace of a `progress` block */
function expectedInProgress(tokens: readonly Token[], isFirst: boolean): Expected | undefined {
  const last = tokens.at(-1)?.text ?? ";";
  if (last === ";" || (isFirst && !OPEN.has(last))) return { words: LINE_WORDS.join(" ") };
  const outer = tokensDirectlyIn(tokens);
  if (outer.findLast(({ text }) => LINE_WORDS.includes(text))?.text !== "helpful") return undefined;
  const head = outer.findLast(({ text }) => ["helpful", ",", "when"].includes(text));
  if (head === undefined || head.text === "when") return undefined;
  if (last === ".") return expectedInGroup(tokens.slice(tokens.indexOf(head) + 1));
  return [":", ",", "or"].includes(last) ? "step" : undefined;
}

/** An unfinished head is still a part of the declaration above it. */
function expectedInLinearizable(before: readonly Token[], { text }: Source): Expected | undefined {
  const start = before.findLastIndex(
    (token, index) => token.text === "linearizable" && (index === 0 || text[token.span.start - 1] === "\n"),
  );
  if (start < 0) return undefined;
  const tokens = before.slice(start);
  const last = tokens.at(-1)?.text ?? "";
  if (tokens.length < 5) return tokens.length === 2 ? { words: "from" } : "new name";
  if (!tokens.some((token) => token.text === "=")) return [":", "of", "->"].includes(last) ? "type" : undefined;
  const open = findOpenBracket(tokens);
  const brace = tokens.findIndex(
    (token, index) => token.text === "{" && isValueEnd(tokens[index - 1]) && bracketAt(tokens, index, "") !== "arms",
  );
  if (brace < 0) {
    if (open >= 0 || !isValueEnd(tokens.at(-1))) return undefined;
    return { words: last === "pending" ? "max" : "pending" };
  }
  const isClause = (token: Token | undefined): boolean => CLAUSES.some((word) => word === token?.text);
  if (open === brace) {
    if (last === "{" || last === ",") return "operation";
    if (last === "pick") return "new name";
    if (isClause(tokens.at(-1))) return "expression";
    return isValueEnd(tokens.at(-1)) ? "operator or clause" : undefined;
  }
  const outer = tokensDirectlyIn(tokens, brace);
  const arm = outer.slice(outer.findLastIndex((token) => token.text === ",") + 1);
  return open < 0 || arm.some((token) => isClause(token) || token.text === "in") ? undefined : "pattern";
}

/** These match the tokens of a model's body, each with a space behind it. The groups are an owner and its path. */
const IN_LABEL_LIST =
  /(?:^| )(?:atomic|fence before) (?:\S+ (?:\. \S+ |\[ \d+ \] )*, )*(?:(\S+) \. ((?:\S+ (?:\[ \d+ \] )?\. )*))?$/;
const IN_GHOSTS = /\bmemory .* except (?:\S+ , )*$/;

/** @param tokens those after the brace of a model */
function expectedInMemoryLine(tokens: readonly Token[]): Expected | undefined {
  const [previous = "", last = ""] = [tokens.at(-2)?.text, tokens.at(-1)?.text];
  if (BEFORE_NAMES_IN_MODEL.has(previous) && tokens.at(-1)?.kind === "word") return undefined;
  const written = tokens.map(({ text }) => `${text} `).join("");
  const [list, listedOf, path = ""] = IN_LABEL_LIST.exec(written) ?? [];
  if (listedOf !== undefined) return { listedOf, path: path.replaceAll(" ", "") };
  if (list !== undefined) return "process or procedure";
  if (IN_GHOSTS.test(written)) return "variable";
  if (last === "memory") return { words: MEMORY_LEVELS.join(" ") };
  if (last === "fence") return { words: "before" };
  if (last === "up") return { words: "to" };
  return last === "max" || (previous === "up" && last === "to") ? "constant" : undefined;
}

function expectedInModel(before: readonly Token[], isHead: boolean): Expected {
  const leading = ["holds", "fails", "proved", "for", "within", "with", "{"];
  const word = before.findLast(({ text }) => leading.includes(text))?.text;
  const last = before.at(-1)?.text ?? "";
  if (isHead && (last === "with" || last === ",")) return "constant";
  if (isHead && before.length === 2) return { words: "like with" };
  if (isHead && before.length === 3 && last === "like") return "model";
  if (isHead) return isValueEnd(before.at(-1)) ? { words: "with" } : "expression";
  const compared = before.findLastIndex(({ text }) => ["view", "ends", "holds", "fails", "proved"].includes(text));
  if (["view", "ends"].includes(before[compared]?.text ?? "") && (compared === before.length - 1 || OPEN.has(last)))
    return "expression";
  if (last === "for") return { words: "every" };
  if (word === "for" && (last === "every" || last === ",")) return "constant";
  if (last === "," || last === word) {
    if (word === "proved") return "proved claim";
    if (word === "holds" || word === "fails") return "claim";
    if (word === "within") return last === "," ? "claim" : "constraint";
  }
  return last === "and" ? "constraint" : "expectation";
}

function isBlockEnd(before: readonly Token[], declaration: string): boolean {
  const opener = findOpenBracket(before.slice(0, -1));
  return ["block", "arms"].includes(bracketAt(before, opener, declaration));
}

/** Matches the words and signs after `at`, each with a space behind it. Its group has the unfinished path. */
const AFTER_AT =
  /^(?:(?:\{[^{}]*\} |\S+ (?:\[ \d+ \] |\. \S+ )*)> )*(?:\{ (?:[^{}]*, )?)?((?:\S+ (?:\[ \d+ \] )?\. )*)$/;

/** Returns what follows `P at`, `P(i) not at {A,`, `P at a >` or `P at rpc[2].` */
function expectedAfterAt(before: readonly Token[]): Expected | undefined {
  const at = before.findLastIndex(({ text }) => text === "at");
  if (at < 1 || before[at - 1]?.text === ".") return undefined;
  const after = before.slice(at + 1).map(({ text }) => `${text} `);
  const path = AFTER_AT.exec(after.join(""))?.[1]?.replaceAll(" ", "");
  const index = before[at - 1]?.text === "not" ? at - 1 : at;
  const end = before[index - 1]?.text === ")" ? findOpenBracket(before.slice(0, index - 1)) : index;
  const labelOf = before[end - 1]?.text;
  return path === undefined || labelOf === undefined ? undefined : { labelOf, path };
}

/** Returns what follows `fairness weak: A or P(i).rpc.` */
function expectedInGroup(before: readonly Token[]): Expected | undefined {
  const outer = tokensDirectlyIn(before);
  const step = outer.slice(outer.findLastIndex(({ text }) => text === ":" || text === "or") + 1);
  const dot = step.find(({ text }) => text === ".");
  if (dot === undefined || outer.some(({ text }) => text === "when")) return undefined;
  const parts = before.slice(before.indexOf(dot) + 1).map(({ text }) => text);
  return { partOf: step[0]?.text ?? "", path: parts.join("") };
}

function isMailbox(before: readonly Token[]): boolean {
  const last = before.at(-1)?.text;
  if (last !== "to" && last !== "from") return false;
  return (
    before.findLast(({ text }) => text === "send" || text === "receive")?.text === (last === "to" ? "send" : "receive")
  );
}

/** True after `:` in a declaration with a type, and after the words and signs of types. */
function isType(before: readonly Token[], kind: string): boolean {
  const word = before.findLastIndex(({ text }) => ["var", "const", "def", "channel", "type"].includes(text));
  const start = kind === "procedure" ? Math.max(word, 0) : word;
  const part = before.slice(Math.max(start, 0)).map(({ text }) => text);
  if (start < 0 || (kind !== "type" && part.some((text) => text === "=" || text === "in"))) return false;
  if (part[0] === "def" && part.includes("{")) return false;
  if (part.some((_, index) => bracketAt(before, start + index, kind) === "block")) return false;
  return [":", "of", "->"].includes(part.at(-1) ?? "") || (kind === "type" && ["=", "("].includes(part.at(-1) ?? ""));
}

/** True after the name of an action or a process, or after its parameters. */
function isStepHead(before: readonly Token[], kind: string, open: number): boolean {
  if (open >= 0 || (kind !== "action" && kind !== "process")) return false;
  const rest = before.slice(before.findIndex(({ text }) => text === kind) + 1);
  const outer = tokensDirectlyIn(rest);
  return outer.length === 1 || (outer.length === 2 && outer[1]?.text === "(");
}

function mayBeLabel(before: readonly Token[], kind: string, source: Source): boolean {
  const hasLabels = kind === "process" || kind === "procedure";
  return hasLabels && isValueEnd(before.at(-1)) && beginsStatement(before, -1, source);
}

/** True after `L1:`, also with `within 2` or `says "…"` in front of the colon. */
function isLabel(before: readonly Token[], source: Source): boolean {
  if (before.at(-1)?.text !== ":") return false;
  const index = before.at(-2)?.kind === "string" ? -4 : -2;
  return beginsStatement(before, before.at(index - 1)?.text === "within" ? index - 2 : index, source);
}

/** True if the token at a negative index is a word at the start of a statement. */
function beginsStatement(before: readonly Token[], index: number, source: Source): boolean {
  const name = before.at(index);
  if (name?.kind !== "word") return false;
  return isFirstOnLine(source, name.span.start) || ["{", "}", ";"].includes(before.at(index - 1)?.text ?? "");
}

/** True if a label of the process stands in front of the place. Only locals without labels can stand before it. */
function hasLabel(before: readonly Token[], source: Source): boolean {
  return before.some(
    ({ text }, index) =>
      text === ":" &&
      findOpenBracket(before.slice(0, findOpenBracket(before.slice(0, index)))) < 0 &&
      isLabel(before.slice(0, index + 1), source),
  );
}

/** True if a value can end with a token. */
function isValueEnd(token: Token | undefined): boolean {
  if (token === undefined) return false;
  if (token.kind === "int") return true;
  if (token.kind === "symbol") return [")", "]", "}", "'"].includes(token.text);
  if (token.kind !== "word" || OPEN.has(token.text)) return false;
  return LITERALS.includes(token.text) || !(isReserved(token.text) || WORDS.has(token.text));
}
