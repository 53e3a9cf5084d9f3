import type { Span } from "../../core/base/source.js";
import type { Definition, Expr, Parameter } from "../core.js";
import type * as ast from "../syntax/ast.js";
import { bindAll, type Context, checkFree, definitionOf, invalid, parameterOf, passOn } from "./context.js";
import { resolve, resolveBinding } from "./expressions.js";
import { instantiateNamed } from "./instances.js";
import { codes, countArguments, quote } from "./problems.js";
import type { Entry } from "./scope.js";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** The definitions of one module or one `LET`, in their order. */
export class Definitions {
  readonly all: Definition[] = [];
  /** Declared by `RECURSIVE`, and not yet defined. */
  readonly #pending = new Map<string, Mutable<Definition>>();

  constructor(
    readonly context: Context,
    readonly isInLet: boolean,
  ) {}

  add(unit: ast.Definition | ast.Recursive): void {
    if (unit.kind === "recursive") {
      for (const declaration of unit.declarations) this.#declare(declaration);
      return;
    }
    const context = {
      ...this.context,
      defining: [...this.context.defining, unit],
      bound: [],
      labels: new Set<string>(),
    };
    const declared = unit.kind === "namedInstance" ? undefined : this.#pending.get(unit.name.text);
    const isFree = declared !== undefined || checkFree(context, unit.name);
    if (unit.kind === "namedInstance") {
      const entries = instantiateNamed(context, unit, this.isInLet);
      if (isFree) for (const entry of entries) this.enter(entry, unit.isLocal);
      return;
    }
    const definition = declared ?? this.create(unit.name, invalid(unit.span));
    const parameters =
      unit.kind === "operator" ? unit.parameters.map((each) => parameterOf(each.name, each.arity)) : [];
    if (declared === undefined) definition.parameters = parameters;
    else this.#complete(declared, unit.name, parameters);
    definition.body = context.module.within(() => {
      bindAll(context, parameters);
      if (unit.kind === "operator") return bodyOf(context, unit, parameters);
      context.module.bind(definition);
      return { kind: "function", span: unit.span, ...resolveBinding(context, unit.bounds, unit.body) };
    });
    if (isFree) this.enter(definition, unit.isLocal);
  }

  create(name: ast.Name, body: Expr): Mutable<Definition> {
    const { module, loader } = this.context;
    const doc = this.isInLet || module.isBuiltIn ? undefined : loader.files.commentAbove(name.span.start);
    const definition = { ...definitionOf(name, module.name, body), isInLet: this.isInLet, doc };
    if (!this.isInLet) loader.register(definition, module);
    return definition;
  }

  enter(entry: Entry, isLocal: boolean): void {
    const { module } = this.context;
    if (entry.kind === "definition") this.all.push(entry);
    if (this.isInLet) module.bind(entry);
    else module.add(entry);
    if (isLocal && !this.isInLet) module.locals.add(entry.name);
  }

  /** Reports a unit that stands between a `RECURSIVE` declaration and its definition. */
  checkComplete(span: Span): void {
    const [waiting] = this.#pending.values();
    const isLater = (unit: ast.Unit): boolean => unit.kind === "operator" && unit.name.text === waiting?.name;
    if (waiting === undefined || !this.context.module.syntax.units.some(isLater)) return;
    const message = `only definitions can stand between \`RECURSIVE ${waiting.name}\` and its definition`;
    this.context.problems.report(codes.misplaced, span, message, { hint: "move this above `RECURSIVE`" });
  }

  /** Reports what is declared `RECURSIVE` and not defined. */
  finish(): void {
    for (const { name, span } of this.#pending.values()) {
      this.context.problems.report(codes.misplaced, span, `${quote(name)} is declared \`RECURSIVE\`, but not defined`, {
        hint: `define it later in the same ${this.isInLet ? "`LET`" : "module"}, or remove the declaration`,
      });
    }
  }

  #declare({ name, arity }: ast.Declaration): void {
    if (!checkFree(this.context, name)) return;
    const definition = this.create(name, invalid(name.span));
    // The declaration cannot say which parameters are operators, but calls before the definition need that.
    const later = this.context.units.at(-1)?.find((unit) => unit.kind === "operator" && unit.name.text === name.text);
    const arities = later?.kind === "operator" ? later.parameters.map((each) => each.arity) : [];
    definition.parameters = Array.from({ length: arity }, (_, at) =>
      parameterOf({ text: "_", span: name.span }, arities[at]),
    );
    this.#pending.set(name.text, definition);
    this.context.loader.recursive.add(definition);
    if (this.isInLet) this.context.module.bind(definition);
    else this.context.module.add(definition);
  }

  #complete(declared: Mutable<Definition>, name: ast.Name, parameters: readonly Parameter[]): void {
    const { problems, loader } = this.context;
    const notes = [{ message: "the `RECURSIVE` declaration is here", span: declared.span }];
    const [expected, given] = [declared.parameters.length, parameters.length];
    if (expected !== given) {
      const message = `${quote(name.text)} is declared with ${countArguments(expected)}, but defined with ${given}`;
      problems.report(codes.arity, name.span, message, { notes, hint: "write one `_` for each parameter" });
    }
    this.#pending.delete(name.text);
    declared.parameters = parameters;
    declared.span = name.span;
    declared.doc = (this.isInLet ? undefined : loader.files.commentAbove(name.span.start)) ?? declared.doc;
  }
}

function bodyOf(
  context: Context,
  { name, body }: ast.Definition & { kind: "operator" },
  parameters: Parameter[],
): Expr {
  const { module } = context;
  if (!module.isBuiltIn || body.kind !== "apply" || body.name.text !== "NATIVE") return resolve(context, body);
  return { kind: "native", span: body.span, module: module.name, name: name.text, args: passOn(parameters, body.span) };
}

export function resolveLet(outer: Context, node: ast.ExpressionOf<"let">): Expr {
  const context = { ...outer, units: [...outer.units, node.definitions] };
  return context.module.within(() => {
    const definitions = new Definitions(context, true);
    for (const unit of node.definitions) definitions.add(unit);
    definitions.finish();
    return { kind: "let", span: node.span, definitions: definitions.all, body: resolve(context, node.body) };
  });
}
