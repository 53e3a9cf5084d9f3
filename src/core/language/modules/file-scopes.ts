import { hasOffset, type Span } from "../../base/source.js";
import { aliasClash, importClash } from "../errors/imports.js";
import { type NameResolver, Scope } from "../names/scope.js";
import { type AnySymbol, declarationSpan, type HiddenVariant } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { type Part, rename } from "./flatten.js";
import { isYielding } from "./sync.js";

/* Each file sees its own names and those of the files that it imports directly, as it writes them. */

/** Returns the outermost scope of a file, and reports clashes in it. */
export function scopeOf(r: NameResolver, part: Part, parts: readonly Part[]): Scope {
  const scope = new Scope(undefined);
  const origins = new Map<string, ast.ImportDeclaration>();
  const yielding = new Map<string, AnySymbol>();
  const add = ({ names, exports, module }: Part, via: ast.ImportDeclaration | undefined): void => {
    for (const [written, unique] of names) {
      const symbol = r.globals.get(unique);
      if (symbol === undefined || (via !== undefined && exports.withheld.has(written))) continue;
      const name = via?.alias === undefined ? written : `${via.alias.text}.${written}`;
      const [other, origin] = [scope.find(name), origins.get(name)];
      if (via !== undefined && isYielding(written, module.path)) yielding.set(name, symbol);
      else if (other === undefined || origin === undefined) {
        scope.add(symbol, name);
        if (via !== undefined) origins.set(name, via);
      } else if (via?.alias === undefined) {
        r.reportClash(other, importClash(name, { symbol: other, via: origin }, { symbol, via }));
      }
    }
  };
  for (const { module, declaration } of part.module.imports) {
    const imported = parts.find((each) => each.module === module);
    if (imported !== undefined) add(imported, declaration);
  }
  add(part, undefined);
  for (const [name, symbol] of yielding) {
    if (scope.find(name) !== undefined) continue;
    scope.add(symbol, name);
    scope.yielding.add(name);
  }
  return scope;
}

/** Reports the names of a file that equal one of its aliases. Its declarations must have been resolved. */
export function checkAliases(r: NameResolver, { module }: Part, scope: Scope): void {
  const aliases = module.imports.flatMap(({ declaration: { alias } }) => (alias === undefined ? [] : [alias]));
  if (aliases.length === 0) return;
  const inProcesses = [...r.processes.values()].flatMap(({ parameter, locals }) => [parameter ?? [], locals].flat());
  const bound = [...r.boundBefore.keys(), ...inProcesses].filter((each) => isIn(declarationSpan(each), module.spec));
  for (const alias of aliases) {
    const first = aliases.find(({ text }) => text === alias.text);
    if (first !== undefined && first !== alias) r.report(aliasClash(alias.span, first, "another alias"));
    const namesakes = [scope.find(alias.text), ...bound.filter(({ name }) => name === alias.text)];
    for (const symbol of first === alias ? namesakes : []) {
      if (symbol === undefined || !mayHaveFields(symbol)) continue;
      const span = declarationSpan(symbol);
      r.report(aliasClash(span ?? alias.span, alias, symbol));
    }
  }
}

/** Finds the names in patterns that may be meant as variants. Their types decide: see typing/pattern-variants.ts. */
export function findDoubtfulNames(r: NameResolver, parts: readonly Part[]): void {
  for (const [name, place] of r.patternNames) {
    const isRead = r.read.has(name);
    if (place === "type binder" || (place === "binder" && isRead)) continue;
    // Queries and constants from outside are in no file, and belong to the root.
    const own = parts.find(({ module }) => isIn(name.node.span, module.spec)) ?? parts.at(-1);
    const namesakes = own === undefined ? [] : hiddenVariants(r, name.name, own, parts);
    if (namesakes.length > 0 || (place === "selecting part" && !isRead && own === parts.at(-1)))
      r.doubtfulNames.set(name, { namesakes, isTest: !isRead && place !== "let" && place !== "binder" });
  }
}

/** Returns the variants of this name in the files that `own` imports, directly or not. */
function hiddenVariants(r: NameResolver, name: string, own: Part, parts: readonly Part[]): readonly HiddenVariant[] {
  const reached = new Set(own.module.imports.map(({ module }) => module));
  for (const { imports } of reached) for (const { module } of imports) reached.add(module);
  return parts.flatMap(({ module, names }) => {
    const symbol = reached.has(module) ? r.globals.get(names.get(name) ?? "") : undefined;
    if (symbol?.kind !== "variant") return [];
    const alias = own.module.imports.find((each) => each.module === module)?.declaration.alias;
    return [{ symbol, written: alias && `${alias.text}.${name}`, file: module.path }];
  });
}

/** True if a span is in the text of a file. */
export function isIn(span: Span | undefined, spec: ast.Spec): boolean {
  return span !== undefined && hasOffset(spec.span, span.start);
}

/** Gives each use of a global name the text of its declaration. Later phases compare bounds and patterns by text. */
export function renameUses(symbolOf: ReadonlyMap<ast.Node, AnySymbol>, isCopy: (node: ast.Node) => boolean): void {
  for (const [node, symbol] of symbolOf)
    if ("declaration" in symbol && isName(node) && isCopy(node)) rename(node, symbol.name);
}

function isName(node: ast.Node): node is ast.Name {
  return "text" in node;
}

/** True if a `.` can follow the name. In a query, a claim is a value. */
function mayHaveFields(symbol: AnySymbol): boolean {
  if (symbol.kind === "claim") return symbol.declaration.kind === "claim";
  return !["type", "action", "macro", "builtin"].includes(symbol.kind);
}
