import type { Span } from "../../core/base/source.js";
import type { Declaration, Definition, Expr, Instance } from "../core.js";
import { isOptionalBase } from "../library/index.js";
import type * as ast from "../syntax/ast.js";
import { argumentOf, type Context, checkFree, describeEntry } from "./context.js";
import { Definitions } from "./definitions.js";
import { resolve } from "./expressions.js";
import { copyDefinition, type Imported, instantiate } from "./instances.js";
import { codes, Problems, quote } from "./problems.js";
import { arityOf, type Entry, isDeclaration, Module } from "./scope.js";

const NOT_IN_RECURSION = new Set(["constants", "variables", "module", "assume", "theorem"]);

/** Fills the module of the context from its syntax. */
export function resolveUnits(context: Context): void {
  const { module, loader } = context;
  for (const name of module.syntax.extends) extend(context, name);
  const definitions = new Definitions(context, false);
  for (const unit of module.syntax.units) {
    if (NOT_IN_RECURSION.has(unit.kind)) definitions.checkComplete(unit.span);
    switch (unit.kind) {
      case "constants":
        for (const { name, arity } of unit.declarations) declare(context, "constant", name, arity);
        break;
      case "variables":
        for (const name of unit.names) declare(context, "variable", name, 0);
        break;
      case "instance":
        for (const each of instantiate(context, unit)) merge(context, each, unit.module, unit.isLocal);
        break;
      case "module":
        addInner(context, unit);
        break;
      case "assume":
        assume(definitions, unit);
        break;
      case "theorem":
        if (loader.checksTheorems && unit.body !== undefined) resolve({ ...context, labels: new Set() }, unit.body);
        if (unit.name !== undefined) nameTheorem(definitions, unit.name, unit.body);
        break;
      default:
        definitions.add(unit);
    }
  }
  definitions.finish();
  loader.finish(module);
}

function declare(context: Context, kind: Declaration["kind"], name: ast.Name, arity: number): void {
  const { module, problems } = context;
  const { text, span } = name;
  const other = module.find(text);
  if (other?.kind === kind && other.arity === arity) {
    const notes = [{ message: "the first one is here", span: other.span }];
    problems.report(codes.ambiguous, span, `${quote(text)} is declared twice`, { notes, hint: "remove one of them" });
  } else if (checkFree(context, name)) module.add({ kind, name: text, arity, span });
}

function extend(context: Context, name: ast.Name): void {
  const { module, loader } = context;
  const base = loader.find(context, name, false);
  if (base?.isIncomplete ?? true) module.isIncomplete = true;
  if (base === undefined) return;
  module.extended.push(base);
  const unified = unify(module, base, name.span);
  const areOptional = module.isBuiltIn && isOptionalBase(module.name, name.text);
  for (const entry of base.exported) {
    const isCopied = unified !== undefined && entry.kind === "definition" && !loader.isClosed(entry);
    const isNew = module.names.get(entry.name) !== entry;
    const isOptional = base.isOptional(entry) || (areOptional && !isDeclaration(entry));
    const own = isCopied && isNew ? copyDefinition(context, entry, unified) : entry;
    if (isCopied && isNew) loader.originals.set(own, entry);
    merge(context, { entry: own, isOptional }, name, false);
  }
  for (const [inner, each] of base.inner) module.inner.set(inner, each);
  for (const each of base.assumptions) {
    const { expr } = each;
    const seen: Expr | undefined = unified && { kind: "instance", span: expr.span, instance: unified, body: expr };
    module.assumptions.add(seen === undefined ? each : { ...each, expr: seen });
  }
}

/** If two extended modules declare the same name, the definitions of the second use the declaration of the first. */
function unify(module: Module, base: Module, span: Span): Instance | undefined {
  const substitutions = base.declarations.flatMap((declaration) => {
    const first = module.names.get(declaration.name);
    const isClash = first !== declaration && first?.kind === declaration.kind && first.arity === declaration.arity;
    return isClash ? [{ declaration, expr: argumentOf(first, span) }] : [];
  });
  return substitutions.length === 0 ? undefined : { module: base.name, substitutions };
}

/**
 * Adds an entry of another module. Of two with the same name, kind and arity the first stays, as in SANY.
 * An optional entry gives way to any other.
 */
function merge(context: Context, { entry, isOptional }: Imported, from: ast.Name, isLocal: boolean): void {
  const { module, problems, loader } = context;
  const { name } = entry;
  const first = module.names.get(name);
  if (first !== undefined && (first === entry || (first.span === entry.span && meansTheSame(first, entry)))) {
    if (!isLocal) module.locals.delete(name);
    if (!isOptional) module.optional.delete(first);
    return;
  }
  if (first === undefined || (module.isOptional(first) && !isOptional)) {
    module.add(entry);
    if (isLocal) module.locals.add(name);
    if (isOptional) module.optional.add(entry);
    if (first !== undefined) loader.hidden.set(entry, first);
    return;
  }
  if (isOptional && !module.isOptional(first)) return;
  const notes = [
    { message: "the first one is here", span: first.span },
    { message: "the second one is here", span: entry.span },
  ].slice(0, first.span === entry.span ? 1 : 2);
  const message = `\`${from.text}\` brings a second ${quote(name)}`;
  if (first.kind !== entry.kind || (isDeclaration(entry) && arityOf(first) !== entry.arity)) {
    const hint = `rename one of them, or use a named instance: \`I == INSTANCE ${from.text}\``;
    problems.report(codes.twice, from.span, `${message}, which is already ${describeEntry(first)}`, { notes, hint });
  } else {
    const effect = isDeclaration(entry) ? "both count as one" : `\`${module.name}\` uses the first`;
    problems.report(codes.ambiguous, from.span, `${message}, and ${effect}`, { notes });
  }
}

/** For two entries that stem from the same text. */
function meansTheSame(one: Entry, other: Entry): boolean {
  if (one.kind !== "definition" || other.kind !== "definition") return true;
  return unwrap(one) === unwrap(other);
}

/** The body of a definition, without the instances around it that replace nothing. */
function unwrap({ body }: Definition): Expr {
  if (body.kind !== "instance" || body.body.kind !== "call" || body.body.target.kind !== "definition") return body;
  const isIdentity = body.instance.substitutions.every(({ declaration, expr }) => {
    const call = expr.kind === "lambda" ? expr.body : expr;
    return call.kind === "call" && call.target === declaration;
  });
  return isIdentity ? unwrap(body.body.target) : body;
}

function addInner(context: Context, syntax: ast.Module): void {
  const { module, problems } = context;
  const { text, span } = syntax.name;
  if (module.findInner(text) !== undefined || module.extended.some(({ name }) => name === text))
    problems.report(codes.twice, span, `there is already a module \`${text}\``);
  const inner = new Module(syntax, module.isBuiltIn, module);
  inner.isIncomplete = module.isIncomplete;
  resolveUnits({ ...context, module: inner, units: [...context.units, syntax.units] });
  module.inner.set(text, inner);
}

function assume(definitions: Definitions, { name, body, isAxiom }: ast.Unit & { kind: "assume" }): void {
  const { context } = definitions;
  const expr = resolve({ ...context, labels: new Set() }, body);
  const definition = name && definitions.create(name, expr);
  if (name !== undefined && definition !== undefined && checkFree(context, name)) definitions.enter(definition, false);
  context.loader.assumed.push({ expr, module: context.module });
  if (isAxiom) return;
  context.module.assumptions.add({ name: name?.text ?? "", expr, doc: definition?.doc, span: (name ?? body).span });
}

/** A theorem is not checked, so an error in it only matters if its name is evaluated. */
function nameTheorem(definitions: Definitions, name: ast.Name, body: ast.Expression | undefined): void {
  const { context } = definitions;
  const problems = new Problems();
  const expr = body && resolve({ ...context, problems, unknown: new Set(), labels: new Set(), isQuiet: true }, body);
  const what = `the theorem \`${name.text}\`, which ${expr === undefined ? "is no formula" : "has an error"},`;
  const refused: Expr = { kind: "unsupported", span: name.span, what, isTemporal: false };
  const definition = definitions.create(name, expr === undefined || problems.hasError ? refused : expr);
  context.loader.theorems.add(definition.body);
  if (checkFree(context, name)) definitions.enter(definition, false);
}
