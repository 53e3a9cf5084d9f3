import type { Diagnostic } from "../../base/diagnostic.js";
import { nameShadows } from "../errors/names.js";
import { findBindingStatement, storingTexts } from "../errors/stored-names.js";
import type * as ast from "../syntax/ast.js";
import {
  type AnySymbol,
  type BindingSymbol,
  type Call,
  type DoubtfulName,
  isAssignable,
  type Member,
  type ProcedureSymbol,
  type ProcessSymbol,
  type Routine,
} from "./symbols.js";

/**
 * Where a pattern stands. A `part` is inside another pattern, and a `selecting part` inside that of a binder or a
 * `receive`. An `arm` is the whole pattern of an arm or a `receive`. A `type binder` ranges over a whole type.
 */
export type PatternPlace = "part" | "selecting part" | "arm" | "let" | "binder" | "type binder";

/** The names visible in one scope: its own, and those of the surrounding scopes. */
export class Scope {
  readonly #symbols = new Map<string, AnySymbol>();
  /** Its names that another one may shadow: see `isYielding`. */
  readonly yielding = new Set<string>();

  constructor(readonly outer: Scope | undefined) {}

  find(name: string): AnySymbol | undefined {
    return this.#symbols.get(name) ?? this.outer?.find(name);
  }

  /** Returns the symbol that keeps a declaration from taking this name. */
  findClash(name: string): AnySymbol | undefined {
    return this.yielding.has(name) ? undefined : (this.#symbols.get(name) ?? this.outer?.findClash(name));
  }

  /** `name` differs from that of the symbol if a file writes an imported name in another way than the main file. */
  add(symbol: AnySymbol, name = symbol.name): void {
    this.#symbols.set(name, symbol);
  }

  /** Returns its own names of a kind, as they are written. */
  namesOf(kind: AnySymbol["kind"]): readonly string[] {
    return [...this.#symbols].flatMap(([name, symbol]) => (symbol.kind === kind ? [name] : []));
  }

  /** All visible names, inner ones first. */
  *visible(): Iterable<AnySymbol> {
    for (let scope: Scope | undefined = this; scope !== undefined; scope = scope.outer) yield* scope.#symbols.values();
  }
}

/** The state of resolving the names of one spec, and its diagnostics. */
export class NameResolver {
  readonly symbolOf = new Map<ast.Node, AnySymbol>();
  readonly globals = new Map<string, AnySymbol>();
  readonly processes = new Map<ast.ProcessDeclaration, ProcessSymbol>();
  readonly procedures = new Map<ast.ProcedureDeclaration, ProcedureSymbol>();
  readonly calls = new Map<ast.Statement, Call>();
  readonly nonEmptyLoops = new Set<ast.Statement>();
  readonly constantLoops = new Set<ast.Statement>();
  readonly loopOf = new Map<ast.Name, ast.StatementNode<"for">>();
  readonly members = new Map<ast.Expr, Member>();
  /** The flags that the symbols of these nodes get when they are bound. */
  readonly flags = new Map<ast.Node, Pick<BindingSymbol, "isVar" | "isLasting">>();
  /** For each `A`, `P` and `P.L`: the names that its narration sees, and its inline sentence. */
  readonly steps = new Map<string, { readonly context: NameContext; readonly says: ast.Template | undefined }>();
  readonly diagnostics: Diagnostic[] = [];
  /** Symbols whose value is used. Assigning to a variable or sending to a channel does not count. */
  readonly read = new Set<AnySymbol>();
  /** The variables that are passed for each `var` parameter. They are read if the parameter is. */
  readonly passed = new Map<ast.Node, AnySymbol[]>();
  /** How many names were bound before each one. */
  readonly boundBefore = new Map<AnySymbol, number>();
  /** Patterns that a `forall` or an `exists` binds. */
  readonly quantified = new Set<ast.Node>();
  readonly patternNames = new Map<BindingSymbol, PatternPlace>();
  readonly doubtfulNames = new Map<BindingSymbol, DoubtfulName>();
  readonly almostVariants = new Map<BindingSymbol, ReadonlyMap<string, AnySymbol | undefined>>();
  /** See `placesForMacros`. */
  readonly macroPlaces = new Set<ast.Expr>();
  readonly nestedCalls = new Map<ast.Expr, ProcedureSymbol>();
  readonly lostNames = new Map<BindingSymbol, Diagnostic>();
  /** Symbols that share their name with another one. That is reported, and a use may mean either of them. */
  readonly #ambiguous = new Set<AnySymbol>();

  constructor(readonly spec: ast.Spec) {}

  report(diagnostic: Diagnostic | undefined): void {
    if (diagnostic !== undefined) this.diagnostics.push(diagnostic);
  }

  /** Returns the global names of these kinds. */
  namesOf(...kinds: readonly AnySymbol["kind"][]): readonly string[] {
    return [...this.globals.values()].filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  }

  /** Reports that another symbol has the same name. Later diagnostics about this name are suppressed. */
  reportClash(symbol: AnySymbol, diagnostic: Diagnostic): void {
    this.#ambiguous.add(symbol);
    this.report(diagnostic);
  }

  /** Keeps the first error about a name that is used after its end. See `ResolvedSpec.lostNames`. */
  reportLost(symbol: BindingSymbol, diagnostic: Diagnostic, use?: ast.Expr): void {
    // The use may decide the type that the hint declares.
    if (use !== undefined) this.symbolOf.set(use, symbol);
    this.read.add(symbol);
    this.lostNames.getOrInsert(symbol, diagnostic);
  }

  isAmbiguous(symbol: AnySymbol | undefined): boolean {
    return symbol !== undefined && this.#ambiguous.has(symbol);
  }
}

/** A label that the process may pass between two statements. */
interface PassedLabel {
  readonly label: ast.Name;
  /** How many names were bound before it. They go out of scope there. */
  readonly bound: number;
  readonly earlier: PassedLabel | undefined;
}

export interface NameContext {
  readonly scope: Scope;
  readonly process: ProcessSymbol | undefined;
  /** The latest label so far. All contexts of one branch share the object. */
  readonly passed: { latest: PassedLabel | undefined };
  /** The surrounding process or procedure. */
  readonly routine: Routine | undefined;
}

export function globalContext(scope: Scope): NameContext {
  return { scope, process: undefined, passed: { latest: undefined }, routine: undefined };
}

/** Returns a nested context with a scope of its own. */
export function nestedContext(context: NameContext): NameContext {
  return { ...context, scope: new Scope(context.scope) };
}

/** Marks every name bound so far as bound in an earlier step. */
export function passLabel(r: NameResolver, { passed }: NameContext, label: ast.Name): void {
  passed.latest = { label, bound: r.boundBefore.size, earlier: passed.latest };
}

/** Returns the label that ended the step in which the name was bound. Undefined within that step. */
export function labelSinceBinding(r: NameResolver, { passed }: NameContext, symbol: AnySymbol): ast.Name | undefined {
  if (symbol.kind === "binding" && symbol.isLasting) return undefined;
  const before = r.boundBefore.get(symbol) ?? Number.POSITIVE_INFINITY;
  let first: ast.Name | undefined;
  for (let each = passed.latest; each !== undefined && each.bound > before; each = each.earlier) first = each.label;
  return first;
}

/** Adds a new name to the scope of a context. Reports it if it shadows another. `mayCompare`: see `nameShadows`. */
export function bind(
  r: NameResolver,
  context: NameContext,
  node: ast.Node,
  name: string,
  mayCompare = false,
): BindingSymbol {
  const symbol: BindingSymbol = { kind: "binding", name, node, ...r.flags.get(node) };
  const other = context.scope.findClash(name);
  const label = context.routine?.labels[context.routine.labelIndices.get(name) ?? -1];
  if (other !== undefined && labelSinceBinding(r, context, other) === undefined) {
    const isQuantified = other.kind === "binding" && r.quantified.has(other.node);
    const statement = findBindingStatement(r.spec, symbol);
    const shadows = nameShadows(node.span, other, {
      mayCompare: mayCompare || statement?.kind === "receive",
      isQuantified,
    });
    const isVariable = isAssignable(other);
    let bound = `new${name.charAt(0).toUpperCase()}${name.slice(1)}`;
    while (context.scope.find(bound)) bound += "_";
    const storing = isVariable && statement && storingTexts(statement, [{ symbol, bound, variable: name }])[1];
    const hint = `to store the value in it, write \`${storing}\`. Otherwise, ${shadows.hint}`;
    r.reportClash(symbol, storing ? { ...shadows, hint } : shadows);
  } else if (label !== undefined)
    r.reportClash(symbol, nameShadows(node.span, { kind: "label", name, span: label.span }));
  context.scope.add(symbol);
  r.boundBefore.set(symbol, r.boundBefore.size);
  r.symbolOf.set(node, symbol);
  return symbol;
}
