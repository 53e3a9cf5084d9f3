import type { Span } from "../../../../core/base/source.js";
import type { Declaration, Definition, Expr, ExprNode, Instance, Name, Spec } from "../../../../tla/core.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import type { Bound } from "./bounds.js";
import { draft } from "./draft.js";
import type { Code } from "./node.js";
import type { Move, Trail } from "./parts/recording.js";
import { type Choices, RECURSION_HELP, refuse, type Translation, Untranslatable } from "./translation.js";
import type { Value } from "./value.js";

/* The meanings of names. Definitions are expanded where they are used, and arguments are passed by name. */

/** What is the same in all scopes. */
export interface Globals {
  readonly spec: Spec;
  readonly choices: Choices;
  readonly cut: Bound;
  readonly overrides: Map<string, Translation["overrides"][number]>;
  constant(declaration: Declaration): Value;
  /** Returns a model value, or a string after a `"`. */
  atom(name: string): Value;
  /** Returns the value of a term that is the same for all states and symbolic constants, if it can be computed. */
  folded(term: Term): Value | undefined;
  /** Returns the condition `ENABLED action`. */
  enabled(action: Term): Code;
}

export type State = ReadonlyMap<Declaration, Value>;

export interface Scope {
  readonly globals: Globals;
  readonly names: ReadonlyMap<Name, Value | Term>;
  /** Those around the expression, the outermost first. */
  readonly instances: readonly Instance[];
  /** The variables that have a value so far, without and with a prime. */
  readonly now: State;
  readonly next: State;
  readonly depth: number;
  /** The last definition on the way here that has no parameters, and is in no `LET`. */
  readonly closed?: Definition;
  /** Only the guard reads it. */
  readonly trail?: Trail | undefined;
}

export interface Term<E extends Expr = Expr> {
  readonly expr: E;
  readonly scope: Scope;
}

/** Thrown for a variable that has no value yet. */
export class Unassigned extends Untranslatable {}

const MAX_DEPTH = 64;
const INFINITE: Readonly<Record<string, string>> = { Nat: "Naturals", Int: "Integers", Seq: "Sequences" };

export const nameOf = (expr?: Expr) => (expr?.kind === "call" && expr.args.length === 0 ? expr.target : undefined);
export const moved = (scope: Scope, move: Move, from = scope): Scope => ({
  ...scope,
  trail: { move, before: from.trail },
});
export const primed = (scope: Scope): Scope => moved({ ...scope, now: scope.next, next: new Map() }, { kind: "prime" });

export function bind(scope: Scope, names: readonly Name[], meanings: readonly (Value | Term)[]): Scope {
  if (names.length === 0) return scope;
  const all = new Map(scope.names);
  let { trail } = scope;
  for (const [i, name] of names.entries()) {
    const value = meanings[i] as Value | Term;
    all.set(name, value);
    if (!("expr" in value)) trail = { move: { kind: "bind", name, value, scope }, before: trail };
  }
  return { ...scope, names: all, trail };
}

/** Notes that the configuration replaces a definition, if it does. Returns true if a proof ignores that. */
export function ignoresOverride({ name, module, body }: Definition, globals: Globals): boolean {
  const { source, input, names } = globals.spec;
  const file = source.fileAt(body.span.start).source;
  const isGiven = Object.hasOwn(input.constants, name) && (names.get(name) as Definition | undefined)?.body === body;
  if (file.name !== input.config.name && !isGiven) return false;
  const isKept = INFINITE[name] !== module;
  globals.overrides.set(`${module}!${name}`, { name, by: source.slice(body.span), isKept });
  return !isKept;
}

/** Replaces names by their meanings, until the expression is something else. Also returns the last definition. */
export function open(
  expr: Expr,
  scope: Scope,
  definition?: Definition,
): Term & { readonly definition: Definition | undefined } {
  draft.count();
  const entered = (inner: Scope): Scope => moved(inner, { kind: "enter", expr }, scope);
  if (expr.kind === "let") return open(expr.body, entered(scope), definition);
  if (expr.kind === "instance") {
    const { substitutions } = expr.instance;
    const inner = bind(
      scope,
      substitutions.map((each) => each.declaration),
      substitutions.map((each) => ({ expr: each.expr, scope })),
    );
    return open(expr.body, entered({ ...inner, instances: [...scope.instances, expr.instance] }), definition);
  }
  const meaning = expr.kind === "call" ? meaningOf(expr, scope) : undefined;
  if (meaning === undefined) return { expr, scope, definition };
  const { target } = expr as ExprNode<"call">;
  // A native operator takes its arguments where they stand.
  const home = meaning.scope === scope ? scope : entered(meaning.scope);
  return open(meaning.expr, home, target.kind === "definition" ? target : definition);
}

function meaningOf({ target, args, span }: ExprNode<"call">, scope: Scope): Term | undefined {
  const enter = ({ parameters, body }: Pick<Definition, "parameters" | "body">, home: Scope): Term => {
    if (scope.depth > MAX_DEPTH) refuse("a recursion whose depth is not a small constant", span, RECURSION_HELP);
    return {
      expr: body,
      scope: bind(
        { ...home, depth: scope.depth + 1 },
        parameters,
        args.map((expr) => ({ expr, scope })),
      ),
    };
  };
  const known = scope.names.get(target);
  if (known !== undefined) {
    if (!("expr" in known)) return undefined;
    const home = { ...known.scope, now: scope.now, next: scope.next };
    return known.expr.kind === "lambda" ? enter(known.expr, home) : { expr: known.expr, scope: home };
  }
  if (target.kind === "constant" && target.definition && args.length > 0)
    return enter(target.definition, { ...scope, names: new Map(), instances: [] });
  if (target.kind !== "definition") return undefined;
  const { body, module, name } = target;
  // The arguments of an instance come first, as in `I(d)!Len(s)`.
  if (body.kind === "native")
    return { expr: { ...body, args: args.slice(args.length - body.args.length), span }, scope };
  if (ignoresOverride(target, scope.globals)) return { expr: { kind: "native", module, name, args, span }, scope };
  return enter(target, args.length > 0 || target.isInLet ? scope : { ...scope, closed: target });
}

/** Returns the items of nested conjunctions or tuples. */
export function flattened(kind: "and" | "tuple", given: Expr, outer: Scope): readonly Term[] {
  const { expr, scope } = open(given, outer);
  return expr.kind === kind ? expr.items.flatMap((item) => flattened(kind, item, scope)) : [{ expr, scope }];
}

const reached = new WeakMap<Expr, readonly Expr[]>();

/** True if a part of the term, of a definition that it uses, or of an argument passes the test. */
export function reaches(root: Term, test: (expr: Expr) => boolean): boolean {
  const terms = new Set([root]);
  for (const { expr: whole, scope } of terms)
    for (const expr of reached.getOrInsertComputed(whole, () => [...reachedFrom([whole])])) {
      if (test(expr)) return true;
      const known = expr.kind === "call" ? scope.names.get(expr.target) : undefined;
      if (known !== undefined && "expr" in known) terms.add(known);
    }
  return false;
}

export const isVariable = (expr: Expr): boolean => expr.kind === "call" && expr.target.kind === "variable";

/** True inside a constant definition. TLC keeps only its value, so it has no branches in a guard. */
export function isComputedOnce(scope: Scope): boolean {
  return scope.closed !== undefined && !reaches({ expr: scope.closed.body, scope }, isVariable);
}

export const asserts = (term: Term) => reaches(term, (expr) => expr.kind === "native" && expr.name === "Assert");

/** Returns the variable of the root module that an expression stands for. */
export function variableOf(given: Expr, outer: Scope): Declaration | undefined {
  const { expr } = open(given, outer);
  return expr.kind === "call" && expr.target.kind === "variable" ? expr.target : undefined;
}

/** Returns the result, or the refusal. */
export function attempt<T>(translate: () => T): T | Untranslatable {
  try {
    return translate();
  } catch (error) {
    if (error instanceof Untranslatable) return error;
    throw error;
  }
}

/** False for a place in a built-in module. */
export function isOfUser(span: Span, { globals: { spec } }: Scope): boolean {
  const file = spec.source.locate(span).source.name;
  return [spec.input, spec.input.config, ...spec.input.modules].some(({ name }) => name === file);
}

/** Gives a refusal this place, unless it has one in a file of the user. */
export function at<T>(span: Span, scope: Scope, translate: () => T): T {
  const result = attempt(translate);
  if (!(result instanceof Untranslatable)) return result;
  if (result.span === undefined || !isOfUser(result.span, scope)) result.span = span;
  throw result;
}
