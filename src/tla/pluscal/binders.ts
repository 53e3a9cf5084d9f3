/*
 * The names that `with` and the expressions of TLA+ bind. Each use is tied to its binder before a macro's arguments
 * are inserted, so no parameter replaces a bound name. TLA+ has no shadowing: a binder whose name already has a meaning
 * is renamed at the end. Any other keeps its name, so an argument can still mention a name that its macro binds.
 */
import type { Bound, Definition, Expression, Name } from "../syntax/ast.js";
import { parseExpression } from "../syntax/parse.js";
import { formulaOf, freeWords, substituteWords, textOf } from "./formulas.js";
import type { Fresh } from "./names.js";
import {
  allStatements,
  type Binder,
  type Formula,
  formulasOf,
  type Program,
  type Statement,
  type Variable,
  type Word,
} from "./tree.js";

const BINDING = new Set(["\\in", "∈", "\\A", "\\E", "∀", "∃", "CHOOSE", "LET", "LAMBDA"]);

interface Binding {
  /** The declaration, and then its uses. */
  readonly words: Word[];
  /** True if it is in the scope of another binding of its name. */
  readonly shadows: boolean;
}

type Scope = ReadonlyMap<string, Binding>;

/** Returns none for an expression with a syntax error, which the parser of the module reports. */
function bindingsIn(formula: Formula): Binding[] {
  if (!formula.flat().some(({ text }) => BINDING.has(text))) return [];
  // The subscripts of an assigned variable are an expression only after a name.
  const found = [formula, [[{ text: "x", column: 0 }], ...formula]].map(textOf);
  for (const { text, words } of found) {
    const { expression } = parseExpression(text, 0);
    if (expression !== undefined) return new Resolver(words).resolve(expression);
  }
  return [];
}

class Resolver {
  readonly #bindings: Binding[] = [];

  /** `words` are those of the expression, by offset. */
  constructor(readonly words: ReadonlyMap<number, Word>) {}

  resolve(expression: Expression): Binding[] {
    this.#visit(expression, new Map());
    return this.#bindings;
  }

  #declare(names: readonly Name[], outer: Scope): Scope {
    const scope = new Map(outer);
    for (const name of names.filter(({ text }) => /^\w+$/.test(text))) {
      const binding = { words: [], shadows: outer.has(name.text) };
      this.#bindings.push(binding);
      this.#use(name, scope.set(name.text, binding));
    }
    return scope;
  }

  #use({ text, span }: Name, scope: Scope): void {
    const word = this.words.get(span.start);
    if (word !== undefined) scope.get(text)?.words.push(word);
  }

  /** Visits a node of the tree, a part of one, or a list of these. */
  #visit(part: unknown, scope: Scope): void {
    if (typeof part !== "object" || part === null) return;
    const node = part as Expression | Definition;
    if (node.kind === "apply") this.#use(node.name, scope);
    if (node.kind === "let") this.#let(node, scope);
    else if (node.kind === "lambda") this.#visit(node.body, this.#declare(node.parameters, scope));
    else if (node.kind === "operator") this.#visit(node.body, this.#declare(namesOf(node.parameters), scope));
    else if ("bounds" in node) this.#bounded(node.bounds, node.body, scope);
    else if ("bound" in node) this.#bounded([node.bound], node.body, scope);
    else for (const child of Object.values(node)) this.#visit(child, scope);
  }

  #bounded(bounds: readonly Bound[], body: Expression, scope: Scope): void {
    const names = bounds.flatMap((bound) => bound.names);
    this.#visit(bounds, scope);
    this.#visit(body, this.#declare(names, scope));
  }

  #let({ definitions, body }: Extract<Expression, { kind: "let" }>, outer: Scope): void {
    let scope = outer;
    for (const each of definitions) {
      const before = scope;
      if (each.kind === "recursive") scope = this.#declare(namesOf(each.declarations), scope);
      else if (scope.get(each.name.text) !== outer.get(each.name.text)) this.#use(each.name, scope);
      else if (each.kind !== "namedInstance") scope = this.#declare([each.name], scope);
      this.#visit(each, each.kind === "function" ? scope : before);
    }
    this.#visit(body, scope);
  }
}

function namesOf(declarations: readonly { readonly name: Name }[]): Name[] {
  return declarations.map(({ name }) => name);
}

/** Ties the names that an expression binds to their binders. */
export function bindFormula(formula: Formula): Formula {
  for (const { words } of bindingsIn(formula)) {
    const binder = Symbol();
    for (const word of words) word.binder = binder;
  }
  return formula;
}

/** Ties the free uses of a name in the body of a `with` to a new binder. */
export function bindBody(name: string, body: readonly Statement[]): Binder {
  const binder = Symbol();
  for (const word of allStatements(body).flatMap(formulasOf).flatMap(freeWords))
    if (word.text === name) word.binder = binder;
  return binder;
}

/** Renames each binder that has the name of a variable or of a binder around it. */
export function renameShadowing({ variables, procedures, threads }: Program, fresh: Fresh): void {
  const routines = [...procedures, ...threads];
  const declared = [...variables, ...routines.flatMap((each) => [...each.parameters, ...each.variables])];
  const outermost = new Set(declared.map(({ name }) => name));
  type Renamed = ReadonlyMap<Binder | undefined, Formula>;

  const inFormula = (formula: Formula, taken: ReadonlySet<string>, outer: Renamed): Formula => {
    const renamed = new Map(outer);
    for (const { words, shadows } of bindingsIn(formula)) {
      const { text = "", binder } = words[0] ?? {};
      if (binder !== undefined && (shadows || taken.has(text))) renamed.set(binder, formulaOf(fresh(text)));
    }
    return renamed.size === 0 ? formula : substituteWords(formula, ({ binder }) => renamed.get(binder));
  };
  const inStatement = (each: Statement, taken: ReadonlySet<string>, renamed: Renamed): void => {
    each.formulas = each.formulas.map((formula) => inFormula(formula, taken, renamed));
    for (const assignment of each.assignments)
      for (const part of ["path", "value"] as const) assignment[part] = inFormula(assignment[part], taken, renamed);
    const shadows = each.kind === "with" && taken.has(each.name);
    if (shadows) each.name = fresh(each.name);
    const innerTaken = each.kind === "with" ? new Set([...taken, each.name]) : taken;
    const innerRenamed = shadows ? new Map([...renamed, [each.binder, formulaOf(each.name)]]) : renamed;
    for (const inner of each.blocks.flat()) inStatement(inner, innerTaken, innerRenamed);
  };
  const inVariable = (each: Variable, taken: ReadonlySet<string>): void => {
    each.value = inFormula(each.value, each.relation === "=" ? taken : outermost, new Map());
  };

  for (const each of variables) inVariable(each, outermost);
  const withSelf = new Set([...outermost, "self"]);
  for (const { process, parameters, variables: locals, body } of routines) {
    const taken = threads[0]?.kind === "process" && process?.relation !== "=" ? withSelf : outermost;
    for (const each of [...parameters, ...locals]) inVariable(each, taken);
    for (const each of body) inStatement(each, taken, new Map());
  }
}
