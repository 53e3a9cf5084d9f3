import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import type * as ast from "../../../src/core/language/syntax/ast.js";
import { parse } from "../../../src/core/language/syntax/parse.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { SpecDocument } from "../../../src/tools/editor/document.js";

const MAX_DRAWS = 100;

export interface Shuffled {
  readonly text: string;
  /** Returns the new names, in another order. */
  renamed(names: readonly string[]): string[];
}

/**
 * Renames everything in a spec, and shuffles its declarations, locals, variants, the fields of its records and the
 * conjuncts of its claims. That keeps its verdicts, unless it compares variants or records by `<`.
 * Only the first model stays.
 */
export function shuffle(original: string, seed: number): Shuffled {
  const random = new Random(seed);
  const permute = <Item>(items: readonly Item[]): Item[] => {
    const left = [...items];
    return items.flatMap(() => left.splice(random.below(left.length), 1));
  };
  const names = new Map<string, string>();
  const letters = () => Array.from({ length: 1 + random.below(12) }, () => (10 + random.below(26)).toString(36));
  const text = rename(original, (name) => names.getOrInsertComputed(name, () => `${letters().join("")}${names.size}`));
  const newName = (name: string): string => (name === "deadlock" ? name : present(names.get(name)));
  const textOf = ({ span }: ast.Node): string => text.slice(span.start, span.end);

  const write = (node: ast.Node, parts: readonly ast.Node[], texts: readonly string[]): string => {
    const gaps = [node.span.start, ...parts.map(({ span }) => span.end)];
    return gaps
      .map((start, at) => text.slice(start, parts[at]?.span.start ?? node.span.end) + (texts[at] ?? ""))
      .join("");
  };
  const writeClaim = (expr: ast.Expr): string => {
    const conjuncts = conjunctsOf(expr);
    if (conjuncts.length > 1) return permute(conjuncts.map((each) => `(${writeClaim(each)})`)).join(" and ");
    return write(expr, conclusionsOf(expr), conclusionsOf(expr).map(writeClaim));
  };
  const writeDeclaration = (each: ast.Declaration): string =>
    each.kind === "claim"
      ? write(each, [each.predicate], [writeClaim(each.predicate)])
      : write(each, membersOf(each), permute(membersOf(each).map(textOf)));

  const { name, declarations } = present(parse(new Source("spec", text)).spec);
  const model = declarations.find(({ kind }) => kind === "model");
  const kept = declarations.filter((each) => each.kind !== "model" || each === model);
  // An initial value can read only the variables above it, so some orders do not compile.
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const shuffled = `spec ${name.text}\n${permute(kept).map(writeDeclaration).join("\n")}\n`;
    if (compile(shuffled).model !== undefined) return { text: shuffled, renamed: (some) => permute(some).map(newName) };
  }
  throw new Error(`no order of ${name.text} compiles`);
}

function rename(text: string, nameFor: (name: string) => string): string {
  const { occurrences, fields } = new SpecDocument("spec", text, () => "").analysis;
  const starts = [...occurrences, ...fields].flatMap(({ named, span }) => (named.kind === "builtin" ? [] : span.start));
  return text.replace(/\w+/g, (word, start: number) => (starts.includes(start) ? nameFor(word) : word));
}

function conjunctsOf(expr: ast.Expr): readonly ast.Expr[] {
  return expr.kind === "binary" && expr.operator === "and" ? [expr.left, expr.right].flatMap(conjunctsOf) : [expr];
}

/** Returns the parts that are true wherever a true claim evaluates them. So no conjunct of them guards another. */
function conclusionsOf(expr: ast.Expr): readonly ast.Expr[] {
  if (expr.kind === "paren") return [expr.inner];
  if (expr.kind === "quantifier" && expr.quantifier === "forall") return [expr.body];
  return expr.kind === "binary" && expr.operator === "=>" ? [expr.right] : [];
}

function membersOf(declaration: ast.Declaration): readonly ast.Node[] {
  if (declaration.kind === "process") return declaration.locals;
  if (declaration.kind === "var") return membersOfType(declaration.type);
  return declaration.kind === "type" ? membersOfType(declaration.definition) : [];
}

function membersOfType(type: ast.TypeExpr): readonly ast.Node[] {
  if (type.kind === "setType") return membersOfType(type.of);
  if (type.kind === "variantsType") return type.variants;
  return type.kind === "recordType" ? type.fields : [];
}
