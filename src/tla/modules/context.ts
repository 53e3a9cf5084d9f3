import type { Span } from "../../core/base/source.js";
import type { Definition, Expr, Name, Parameter } from "../core.js";
import type * as ast from "../syntax/ast.js";
import { builtIns } from "./built-ins.js";
import type { Loader } from "./loader.js";
import { codes, type Problems, quote } from "./problems.js";
import type { Entry, Module } from "./scope.js";

/** The place at which an expression is resolved. */
export interface Context {
  readonly loader: Loader;
  readonly module: Module;
  readonly problems: Problems;
  /** The unknown names that have been reported. */
  readonly unknown: Set<string>;
  /** The units of the module and of each enclosing `LET`, for hints. */
  readonly units: readonly (readonly ast.Unit[])[];
  /** The enclosing definitions, for hints. */
  readonly defining: readonly ast.Definition[];
  /** The names bound since the innermost definition or label. A label must list them. */
  readonly bound: readonly Parameter[];
  /** The labels since the innermost definition or label. */
  readonly labels: Set<string>;
  readonly at: Parameter | undefined;
  /** True if the problems are not shown, so that they need no hints. */
  readonly isQuiet?: boolean;
  /** Gives a meaning to a name that the module does not have. */
  readonly fallback?: ((name: ast.Name, arity: number) => Name | undefined) | undefined;
}

export function contextOf(loader: Loader, module: Module, problems: Problems): Context {
  const units = [module.syntax.units];
  return {
    loader,
    module,
    problems,
    unknown: new Set(),
    units,
    defining: [],
    bound: [],
    labels: new Set(),
    at: undefined,
  };
}

/** Stands for an expression with an error. */
export function invalid(span: Span): Expr {
  return { kind: "unsupported", span, what: "an expression with an error", isTemporal: false };
}

export function parameterOf({ text, span }: ast.Name, arity = 0): Parameter {
  return { kind: "parameter", name: text, arity, span };
}

export function freshParameters(count: number, span: Span): readonly Parameter[] {
  return Array.from({ length: count }, (_, index) => parameterOf({ text: `x${index + 1}`, span }));
}

/** Returns a name as an argument: a `call`, or a `lambda` if it is an operator. */
export function argumentOf(target: Name, span: Span): Expr {
  const parameters = freshParameters(target.kind === "definition" ? target.parameters.length : target.arity, span);
  const body: Expr = { kind: "call", span, target, args: passOn(parameters, span) };
  return parameters.length === 0 ? body : { kind: "lambda", span, parameters, body };
}

export function passOn(parameters: readonly Parameter[], span: Span): readonly Expr[] {
  return parameters.map((each) => argumentOf(each, span));
}

/** Returns a definition that no module lists. */
export function definitionOf({ text, span }: ast.Name, module: string, body: Expr): Definition {
  return { kind: "definition", name: text, module, parameters: [], body, isInLet: false, doc: undefined, span };
}

/** Reports a name that is in use. Returns true if it is free. */
export function checkFree({ module, problems, loader }: Context, { text, span }: ast.Name): boolean {
  if (builtIns.has(text)) {
    problems.report(codes.twice, span, `${quote(text)} is built into TLA+, and cannot be defined`);
    return false;
  }
  const other = module.find(text);
  if (other === undefined || module.isOptional(other)) return true;
  const library = other.kind === "definition" ? loader.homeOf(other) : undefined;
  const hint = "rename one of them: in TLA+ a name cannot hide another one";
  if (library?.isBuiltIn) {
    problems.report(codes.twice, span, `${quote(text)} is already defined in the module \`${library.name}\``, { hint });
  } else {
    const notes = [{ message: "the first one is here", span: other.span }];
    problems.report(codes.twice, span, `${quote(text)} is already ${describeEntry(other)}`, { hint, notes });
  }
  return false;
}

export function describeEntry({ kind }: Entry): string {
  if (kind === "parameter") return "a parameter or bound name";
  return kind === "instance" ? "an instance" : `a ${kind}`;
}

/** Binds names until the innermost `within` of the module ends. */
export function bindAll(context: Context, parameters: readonly Parameter[]): void {
  for (const parameter of parameters) {
    checkFree(context, { text: parameter.name, span: parameter.span });
    context.module.bind(parameter);
  }
}
