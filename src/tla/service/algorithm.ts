/* The declarations of a PlusCal algorithm, by its tokens. Its tree has no macros, and a broken one has no tree. */
import { cover, type Span } from "../../core/base/source.js";
import { nameOf } from "../syntax/cursor.js";
import type { Token } from "../syntax/lexer.js";
import { Scanner, scanUnits } from "./bound-names.js";
import type { Declared, Inside } from "./declared.js";
import { isBoundAt, nestingOf, partnerOf } from "./tokens.js";
import { declaredAt, declaredBy, parseBody } from "./units.js";

const ROUTINES = ["macro", "procedure", "process"] as const;
const BEFORE_LABEL = new Set("; { } ) begin then else do either or".split(" "));
const AFTER_LIST = new Set(["begin", "do", "define", "fair", ":=", ...ROUTINES]);

/** Returns the algorithm, whose children are its variables, definitions and routines. */
export function scanAlgorithm(keyword: Span, tokens: readonly Token[], inside: Inside): Declared | undefined {
  const [name] = tokens;
  if (name === undefined) return undefined;
  const starts = [...tokens.keys()].filter((at) => ["define", ...ROUTINES].includes(keywordAt(tokens, at)));
  const children = [0, ...starts].flatMap((start, index) => {
    const part = tokens.slice(start, starts[index]);
    const length = start === 0 ? 0 : lengthOf(part, tokens[1]?.kind === "{");
    const scan = part[0]?.text === "define" ? scanDefinitions : scanRoutine;
    return [...scan(part.slice(0, length), inside), ...scanStatements(part.slice(length), inside)];
  });
  return { kind: "algorithm", name: nameOf(name), span: cover(keyword, tokens.at(-1) ?? name), children };
}

/** A field may be spelled like a keyword. */
function keywordAt(tokens: readonly Token[], index: number): string {
  const isField = [".", "[", "end"].includes(tokens[index - 1]?.text ?? "");
  return isField || ["|->", ":"].includes(tokens[index + 1]?.kind ?? "") ? "" : (tokens[index]?.text ?? "");
}

/** Counts the tokens of the routine or `define` with which a part starts. */
function lengthOf(part: readonly Token[], hasBraces: boolean): number {
  const last = hasBraces
    ? partnerOf(
        part,
        part.findIndex((_, at) => isBlockAt(part, at)),
      )
    : part.findIndex(({ text }, at) => text === "end" && part[at + 1]?.text === part[0]?.text);
  return last < 0 ? part.length : last + 1;
}

/** True for a `{` that cannot open a set. */
function isBlockAt(tokens: readonly Token[], index: number): boolean {
  const before = tokens[index - 1];
  const isAfterEnd = nestingOf(before) < 0 || [";", "name", "number", "string"].includes(before?.kind ?? "");
  return tokens[index]?.kind === "{" && isAfterEnd;
}

function scanDefinitions(tokens: readonly Token[], inside: Inside): Declared[] {
  const { units } = parseBody(tokens.slice(tokens[1]?.kind === "{" ? 2 : 1, -1));
  scanUnits(units, tokens, (tokens.at(-1)?.start ?? 0) + 1, inside);
  return units.flatMap(declaredBy);
}

function scanRoutine(tokens: readonly Token[], inside: Inside): Declared[] {
  const [keyword] = tokens;
  const kind = ROUTINES.find((each) => each === keyword?.text);
  const name = tokens[tokens[1]?.kind === "(" ? 2 : 1];
  if (keyword === undefined || kind === undefined || name?.kind !== "name") return [];
  const span = cover(keyword, tokens.at(-1) ?? name);
  const children = [...(kind === "process" ? [] : listAt("parameter", tokens, 3)), ...scanStatements(tokens, inside)];
  const self: Declared = { kind: "parameter", name: { ...nameOf(name), text: "self" }, span: nameOf(name).span };
  for (const declared of [self, ...children]) inside.scoped.push({ declared, ...span });
  return [{ kind, name: nameOf(name), span, children }];
}

/** Returns the variables and labels. */
function scanStatements(tokens: readonly Token[], inside: Inside): Declared[] {
  const end = tokens.at(-1)?.end ?? 0;
  new Scanner(tokens, end, inside).scan();
  return tokens.flatMap((token, at) => {
    const keyword = keywordAt(tokens, at);
    if (keyword === "variable" || keyword === "variables") return listAt("variable", tokens, at + 1);
    if (keyword === "with") {
      for (const declared of listAt("bound name", tokens, at + (tokens[at + 1]?.kind === "(" ? 2 : 1)))
        inside.scoped.push({ declared, start: declared.span.start, end });
    }
    const mayBeLabel = token.kind === "name" && tokens[at + 1]?.kind === ":" && !isBoundAt(tokens, at + 2);
    return mayBeLabel && BEFORE_LABEL.has(tokens[at - 1]?.text ?? "") ? [declaredAt("label", token)] : [];
  });
}

/** Reads a list such as `x = 0, y \in S; z`. */
function listAt(kind: Declared["kind"], tokens: readonly Token[], from: number): Declared[] {
  const items: Token[][] = [[]];
  let [depth, quantifiers] = [0, 0];
  for (let at = from, token = tokens[at]; token !== undefined; token = tokens[++at]) {
    depth += nestingOf(token);
    if (depth < 0 || AFTER_LIST.has(keywordAt(tokens, at)) || isBlockAt(tokens, at)) break;
    if (depth === 0) quantifiers += Number(["\\A", "\\E", "CHOOSE"].includes(token.kind)) - Number(token.kind === ":");
    if (token.kind === ";" || (token.kind === "," && depth === 0 && quantifiers === 0)) {
      items.push([]);
      [depth, quantifiers] = [0, 0];
    } else items.at(-1)?.push(token);
  }
  return items.flatMap((item) => (item[0]?.kind === "name" ? declaredAt(kind, item[0], item.at(-1)) : []));
}

/** Returns the declarations of an algorithm that its translation repeats. */
export function translatedNames({ children = [] }: Declared): Declared[] {
  const kept = children.filter(({ kind }) => kind !== "macro");
  return [...kept, ...kept.flatMap((each) => each.children ?? [])];
}

/** Returns the names that the translator adds. They lead to the name of the algorithm. */
export function addedNames({ name: { span }, children = [] }: Declared): Declared[] {
  const ifHas = (kind: string, name: string) => (children.some((each) => each.kind === kind) ? [name] : []);
  const always = ["pc", "vars", "Init", "Next", "Spec", "Termination"];
  const names = [...always, ...ifHas("process", "ProcSet"), ...ifHas("procedure", "stack")];
  return names.map((text) => ({ kind: "name in the translation", name: { text, span }, span }));
}
