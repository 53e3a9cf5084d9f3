import { joinCode } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { isInside, type Source } from "../../base/source.js";
import { NOW } from "../names/builtin-names.js";
import type { BindingSymbol } from "../names/symbols.js";
import { lineOf, patternText } from "../print/expressions.js";
import { typeText } from "../print/types.js";
import type * as ast from "../syntax/ast.js";
import {
  blocksOf,
  declarationStatements,
  leadingVars,
  namesIn,
  patternsBoundBy,
  testedPatterns,
} from "../syntax/visit.js";
import type { Type } from "../typing/typed-spec.js";
import { atStartOf, declarations, type Edit, gapAt, insertion, replacement } from "./fixes.js";
import { type Body, declareText, type Repair, type RepairWriter, renameTexts, replaceText } from "./repairs.js";

/* Advice for a name of `receive`, `let`, `var`, `pick`, `match` or `is` that is meant as a variable. */

export function findBindingStatement(spec: ast.Spec, { node }: BindingSymbol): ast.Statement | undefined {
  return spec.declarations
    .flatMap(declarationStatements)
    .find((s) =>
      s.kind === "var"
        ? s.name === node
        : patternsOf(s).some((pattern) => namesIn(pattern).some((each) => each === node)),
    );
}

function patternsOf(s: ast.Statement): readonly ast.Pattern[] {
  if (s.kind === "if") return s.branches.flatMap(({ condition }) => testedPatterns(condition));
  return s.kind === "match" ? s.arms.map(({ pattern }) => pattern) : patternsBoundBy(s);
}

function conditionAround({ branches }: ast.StatementNode<"if">, { node }: BindingSymbol): ast.Expr | undefined {
  return branches.find(({ condition }) => isInside(node.span, condition.span))?.condition;
}

export function binderText({ patterns, set, condition }: ast.Binder): string {
  const names = patterns.map((pattern) => patternText(pattern)).join(", ");
  return `${names} in ${lineOf(set)}${condition === undefined ? "" : ` when ${lineOf(condition)}`}`;
}

/** Returns the text of a statement before its value. */
export function textBeforeValue(s: ast.Statement): string {
  if (s.kind === "assign") return `${lineOf(s.target)} ${s.operator ?? ":"}=`;
  if (s.kind === "let") return `let ${patternText(s.pattern)} =`;
  return s.kind === "var" ? `var ${s.name.text}${s.type ? `: ${typeText(s.type)}` : ""} =` : s.kind;
}

/** A name that a statement binds, the name to bind instead, and the variable to which that one is assigned. */
export interface StoredName {
  readonly symbol: BindingSymbol;
  readonly bound: string;
  readonly variable: string;
}

function storedNames(symbols: readonly BindingSymbol[], writer: RepairWriter): readonly StoredName[] {
  return symbols.map((symbol) => ({
    symbol,
    bound: writer.newName("new", symbol.name),
    variable: writer.localName(symbol),
  }));
}

function withNewNames(text: string, names: readonly StoredName[]): string {
  const renamed = (word: string): string => names.find(({ symbol }) => symbol.name === word)?.bound ?? word;
  return text.replace(/(?<![^.]\.|[\p{L}\d_])[\p{L}\d_]+:?/gu, renamed);
}

function assignmentsText(names: readonly StoredName[]): string {
  return names.map(({ variable, bound }) => `${variable} := ${bound}`).join("  ");
}

/** Returns the text that binds the names, and the text that stores their values instead. */
export function storingTexts(s: ast.Statement, names: readonly StoredName[]): readonly [old: string, text: string] {
  const assignments = assignmentsText(names);
  const simple = (old: string) => [old, `${withNewNames(old, names)}  ${assignments}`] as const;
  const withBlock = (head: string, sign = "") =>
    [`${head}${sign} { … }`, `${withNewNames(head, names)}${sign} { ${assignments}  … }`] as const;
  switch (s.kind) {
    case "receive":
      return simple(`receive ${patternText(s.pattern)} from ${lineOf(s.channel)}`);
    case "when":
      return simple(`when ${lineOf(s.condition)}`);
    case "let":
    case "var": {
      const [head, value] = [textBeforeValue(s), lineOf(s.value)];
      if (s.kind === "var" || s.pattern.kind === "name")
        return [`${head} ${value}`, `${names[0]?.variable} := ${value}`];
      return [`${head} ${value}`, `${withNewNames(head, names)} ${value}  ${assignments}`];
    }
    case "if":
      return withBlock(`if ${lineOf(present(conditionAround(s, present(names[0]).symbol)))}`);
    case "pick":
    case "for":
      return withBlock(`${s.kind} ${s.binders.map(binderText).join(", ")}`);
    default: {
      const pattern = patternsOf(s).find(({ span }) => names.some(({ symbol }) => isInside(symbol.node.span, span)));
      return withBlock(pattern === undefined ? "…" : patternText(pattern), ":");
    }
  }
}

/** Groups names by the statement, or by the arm of a `match`, that binds them. */
export function groupByBinder(
  symbols: Iterable<BindingSymbol>,
  spec: ast.Spec,
): readonly { readonly statement: ast.Statement | undefined; readonly symbols: readonly BindingSymbol[] }[] {
  const groups = new Map<object, { statement: ast.Statement | undefined; symbols: BindingSymbol[] }>();
  for (const symbol of symbols) {
    const statement = findBindingStatement(spec, symbol);
    const arms = statement?.kind === "match" ? statement.arms : [];
    const condition = statement?.kind === "if" ? conditionAround(statement, symbol) : undefined;
    const key =
      arms.find(({ pattern }) => isInside(symbol.node.span, pattern.span)) ?? condition ?? statement ?? symbol;
    groups.set(key, { statement, symbols: [...(groups.get(key)?.symbols ?? []), symbol] });
  }
  return [...groups.values()];
}

/** `now` and the sums with an instant have the type `int`. */
function isInstant(e: ast.Expr, writer: RepairWriter): boolean {
  const is = (part: ast.Expr): boolean => isInstant(part, writer);
  if (e.kind === "paren") return is(e.inner);
  if (e.kind === "binary") return e.operator === "+" ? is(e.left) || is(e.right) : is(e.left) && !is(e.right);
  if (e.kind === "call" && writer.resolved.symbolOf.get(e.callee)?.kind === "builtin") return e.arguments.some(is);
  const type = writer.typed.typeOf.get(e);
  return writer.resolved.symbolOf.get(e) === NOW || (type !== undefined && writer.describe.text(type) === "time");
}

/** The `max` of optional values has their type, but is never `none`. */
function storedType(s: ast.Statement, symbol: BindingSymbol, writer: RepairWriter): Type | undefined {
  const type = writer.typed.bindingType.get(symbol);
  const isNumber = type !== undefined && writer.describe.text(type) === "int";
  if (isNumber && (s.kind === "let" || s.kind === "var") && isInstant(s.value, writer))
    return { kind: "int", instant: symbol.name };
  const isNamedCall = s.kind === "let" && s.pattern.kind === "name" && s.value.kind === "call";
  const callee = isNamedCall ? writer.resolved.symbolOf.get(s.value.callee) : undefined;
  const isExtreme = callee?.kind === "builtin" && ["min", "max"].includes(callee.name);
  return type && isExtreme ? writer.describe.types.nonOptional(type) : type;
}

/** Returns the changes that make locals of some names of a statement. */
export function keepingRepair(
  s: ast.Statement,
  symbols: readonly BindingSymbol[],
  body: Body,
  writer: RepairWriter,
): Repair {
  const names = storedNames(symbols, writer);
  const written = s.kind === "var" ? s.type : undefined;
  const locals = names.map(({ symbol, variable }) =>
    writer.localText(variable, storedType(s, symbol, writer), written),
  );
  const renames = renameTexts(new Map(names.map(({ symbol, variable }) => [symbol.name, variable])));
  const variables = joinCode(names.map(({ variable }) => variable));
  const title = `Make ${variables} ${names.length === 1 ? "a local" : "locals"} of \`${body.name.text}\``;
  const uses = (): readonly Edit[] => names.flatMap((name) => renamedUses(s, name, writer));
  if (s.kind === "var" && body.kind === "procedure" && leadingVars(body.body).includes(s)) {
    const head = locals.join("").replace(/ = .*/, "");
    return {
      changes: [replaceText(textBeforeValue(s), `${head} =`), ...renames],
      fix: () => ({ title, edits: [replacement(s.span.start, s.name.span.end, head), ...uses()] }),
    };
  }
  return {
    changes: [declareText(locals, body), replaceText(...storingTexts(s, names)), ...renames],
    fix: (source) => ({
      title,
      edits: [...declarations(locals, body, source), ...storingEdits(s, names, source), ...uses()],
    }),
  };
}

/** Returns the edit that makes `name := e` of a statement with the value `e`. */
export function assignmentEdit(s: ast.Statement, value: ast.Node, name: string): Edit {
  return replacement(s.span.start, value.span.start, `${name} := `);
}

function storingEdits(s: ast.Statement, names: readonly StoredName[], source: Source): readonly Edit[] {
  const first = present(names[0]);
  if (s.kind === "var" || (s.kind === "let" && s.pattern.kind === "name"))
    return [assignmentEdit(s, s.value, first.variable)];
  const block = blocksOf(s).find(({ span }) => span.start >= first.symbol.node.span.end);
  const assignments = assignmentsText(names);
  return [
    ...names.map(({ symbol, bound }) => ({ span: symbol.node.span, text: bound })),
    block ? atStartOf(block, assignments, source) : insertion(s.span.end, gapAt(s, source) + assignments),
  ];
}

/** A use in the head of the statement comes before the assignment, and so gets the bound name. */
function renamedUses(s: ast.Statement, name: StoredName, { resolved }: RepairWriter): readonly Edit[] {
  return [...resolved.symbolOf].flatMap(([{ span }, symbol]) => {
    if (symbol !== name.symbol || span.start === name.symbol.node.span.start) return [];
    const isInHead = isInside(span, s.span) && !blocksOf(s).some((block) => isInside(span, block.span));
    const text = isInHead ? name.bound : name.variable;
    return text === symbol.name ? [] : [{ span, text }];
  });
}
