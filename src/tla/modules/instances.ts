import { joinCode, suggestionHint } from "../../core/base/diagnostic.js";
import type { Declaration, Definition, Expr, Instance, Parameter } from "../core.js";
import type * as ast from "../syntax/ast.js";
import { argumentOf, bindAll, type Context, describeEntry, invalid, parameterOf, passOn } from "./context.js";
import { operatorOf, resolveArgument, skip } from "./expressions.js";
import { codes, countArguments, quote } from "./problems.js";
import { arityOf, type Entry, isDeclaration, type Module } from "./scope.js";

/** Returns the entries of `I(p) == INSTANCE M`: `I`, and `I!Op` for each `Op` of M. */
export function instantiateNamed(
  context: Context,
  unit: ast.Definition & { kind: "namedInstance" },
  isInLet: boolean,
): readonly Entry[] {
  const parameters = unit.parameters.map(({ name, arity }) => parameterOf(name, arity));
  const found = context.module.within(() => {
    bindAll(context, parameters);
    return resolveInstance(context, unit.instance);
  });
  const { text: name, span } = unit.name;
  const [arity, isIncomplete] = [parameters.length, found?.module.isIncomplete ?? true];
  const entries: Entry[] = [{ kind: "instance", name, module: unit.instance.module.text, arity, span, isIncomplete }];
  if (found === undefined) return entries;
  for (const entry of found.module.exported) {
    const member = `${name}!${entry.name}`;
    if (entry.kind === "instance") {
      context.loader.count(1, span);
      entries.push({ ...entry, name: member, arity: arity + entry.arity });
    } else if (entry.kind === "definition") {
      entries.push(copyDefinition(context, entry, found.instance, { name: member, parameters, isInLet }));
    }
  }
  return entries;
}

/** An entry that another module brings. See `Module.optional`. */
export interface Imported {
  readonly entry: Entry;
  readonly isOptional: boolean;
}

/** Returns the entries of an `INSTANCE` without a name. */
export function instantiate(context: Context, unit: ast.Instance): readonly Imported[] {
  const found = resolveInstance(context, unit);
  if (found?.module.isIncomplete ?? true) context.module.isIncomplete = true;
  if (found === undefined) return [];
  return found.module.exported.flatMap((entry): Imported[] => {
    const isOptional = found.module.isOptional(entry);
    if (entry.kind !== "definition") return isDeclaration(entry) ? [] : [{ entry, isOptional }];
    const isShared = !unit.isLocal && !isAffected(context, entry, found.instance);
    return [{ entry: isShared ? entry : copyDefinition(context, entry, found.instance), isOptional }];
  });
}

function isAffected({ loader }: Context, definition: Definition, instance: Instance): boolean {
  return instance.substitutions.length > 0 && !loader.isClosed(definition);
}

/**
 * Returns a definition as an instance provides it. As in TLC, the result shares the body of the original, but does not
 * call it: `Op <- Other` in the configuration replaces one definition, and `Op <- [Mod] Other` all with that body.
 */
export function copyDefinition(
  context: Context,
  original: Definition,
  instance: Instance,
  as: { readonly name: string; readonly parameters: readonly Parameter[]; readonly isInLet: boolean } = {
    name: original.name,
    parameters: [],
    isInLet: false,
  },
): Definition {
  const { loader, module } = context;
  const home = loader.homeOf(original) ?? module;
  if (!isAffected(context, original, instance)) {
    return loader.register({ ...original, ...as, parameters: [...as.parameters, ...original.parameters] }, home);
  }
  const { span } = original.body;
  const own = original.parameters.map((each) => ({ ...each }));
  const call: Expr = { kind: "call", span, target: loader.register({ ...original }, home), args: passOn(own, span) };
  const body: Expr = { kind: "instance", span, instance, body: call };
  return loader.register({ ...original, ...as, parameters: [...as.parameters, ...own], body }, module);
}

function resolveInstance(context: Context, unit: ast.Instance): { module: Module; instance: Instance } | undefined {
  const { loader, problems } = context;
  const module = loader.find(context, unit.module, unit.isLocal);
  if (module === undefined) return undefined;
  context.module.instantiated.push(module);
  const { declarations } = module;
  const written = new Map<Declaration, Expr>();
  for (const { name, value } of unit.substitutions) {
    const declaration = declarations.find((each) => each.name === name.text);
    if (declaration === undefined) {
      if (!module.isIncomplete) refuseSubstitution(context, module, name);
      skip(context, [value], value.span);
      continue;
    }
    if (written.has(declaration)) problems.report(codes.instance, name.span, `${quote(name.text)} is replaced twice`);
    written.set(declaration, resolveArgument({ ...context, bound: [] }, value, declaration.arity));
  }
  const missing = declarations.filter((each) => !written.has(each) && context.module.find(each.name) === undefined);
  const hasTypo = written.size < unit.substitutions.length;
  if (missing.length > 0 && !hasTypo && !context.module.isIncomplete) reportMissing(context, unit, missing);
  const substitutions = declarations.map((declaration) => ({
    declaration,
    expr: written.get(declaration) ?? implicitValue(context, unit, declaration),
  }));
  const instance = { module: module.name, substitutions };
  loader.instances.set(instance, module);
  return { module, instance };
}

function refuseSubstitution({ problems }: Context, module: Module, { text, span }: ast.Name): void {
  const names = module.declarations.map(({ name }) => name);
  const all = names.length === 0 ? "it has none, so remove `WITH`" : `it has ${joinCode(names)}`;
  const defined = module.names.has(text)
    ? `${quote(text)} is defined there, and \`WITH\` cannot replace it`
    : undefined;
  problems.report(codes.instance, span, `the module \`${module.name}\` has no constant or variable ${quote(text)}`, {
    hint: defined ?? suggestionHint(text, names) ?? all,
  });
}

function reportMissing({ problems }: Context, unit: ast.Instance, missing: readonly Declaration[]): void {
  const names = missing.map(({ name }) => name);
  const list = `${unit.substitutions.length === 0 ? "WITH" : ","} ${names.map((name) => `${name} <- …`).join(", ")}`;
  const message = `this instance of \`${unit.module.text}\` gives no value to ${joinCode(names)}`;
  problems.report(codes.instance, unit.module.span, message, {
    hint: `add \`${list}\`, or declare or define ${names.length === 1 ? "it" : "them"} above the instance`,
    notes: missing.slice(0, 1).map(({ name, span }) => ({ message: `${quote(name)} is declared here`, span })),
  });
}

function implicitValue(context: Context, unit: ast.Instance, { name, arity }: Declaration): Expr {
  const { span } = unit.module;
  const entry = context.module.find(name);
  if (entry === undefined) return invalid(span);
  if (entry.kind !== "instance" && arityOf(entry) === arity) {
    return arity === 0 ? argumentOf(entry, span) : operatorOf(context, entry, span, arity);
  }
  const here = entry.kind === "instance" ? `is ${describeEntry(entry)}` : `takes ${countArguments(arityOf(entry))}`;
  const message = `${quote(name)} takes ${countArguments(arity)} in \`${unit.module.text}\`, but ${here} here`;
  context.problems.report(codes.instance, span, message, {
    hint: `give it a value: \`WITH ${name} <- …\``,
    notes: [{ message: `this ${quote(name)} would replace it`, span: entry.span }],
  });
  return invalid(span);
}
