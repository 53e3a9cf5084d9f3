import type { Diagnostic } from "../../base/diagnostic.js";
import { limits } from "../../base/limits.js";
import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { type BOUND_MEMBERS, hasSymbolicBound } from "../../model/symbolic-bounds.js";
import { Terms } from "../../model/terms.js";
import { tooManyCopies } from "../errors/calls.js";
import { constantCycle } from "../errors/constants.js";
import { tooManyExpansions } from "../errors/names.js";
import type { AnySymbol, BindingSymbol, DefinitionSymbol, ProcessSymbol, ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { variantsIn } from "../syntax/visit.js";
import type { Type, TypedSpec, TypeVariable } from "../typing/typed-spec.js";
import { ArmNumbers } from "./arms.js";
import { ConstantError, evaluateBound } from "./bounds.js";
import type { Cell } from "./calls/cells.js";
import type { Copy, Layout } from "./calls/copies.js";
import type { LoopChoice } from "./calls/loop-choices.js";
import type { Evaluator } from "./interpreted-bounds.js";
import type { GuestCode } from "./places.js";
import type { SymbolicConstants } from "./symbolic-constants.js";
import type { Target } from "./var-parameters.js";

export { BOOL, INT, readBinding } from "../../model/terms.js";

/** Returns an entry that an earlier phase has made. */
export function lookUp<K, V>(key: K, map: ReadonlyMap<K, V>): V {
  return present(map.get(key));
}

/** Narrows a type or a symbol to the kinds that the earlier phases allow there. */
export function asKind<T extends { readonly kind: string }, K extends T["kind"]>(value: T | undefined, ...kinds: K[]) {
  if (!kinds.some((kind) => kind === value?.kind)) throw new Error(`lower: a ${value?.kind} instead of a ${kinds}`);
  return value as Extract<T, { readonly kind: K }>;
}

/** The type arguments of one use of a generic definition, and its own bindings. */
export interface Instance {
  readonly substitution: ReadonlyMap<TypeVariable, ir.Type>;
  readonly bindings: Map<BindingSymbol, ir.Binding>;
}

/** Builds expressions at one span. Their new bindings are called `bindingName`. */
export class LoweredTerms extends Terms {
  constructor(
    span: Span,
    readonly context: Context,
    readonly bindingName = "",
  ) {
    super(span);
  }

  protected newBinding(type: ir.Type): ir.Binding {
    return this.context.newBinding(this.bindingName, type);
  }
}

/**
 * The state of lowering: slots and indices of the parts of the model, concrete types, binding numbers. Constants and
 * definitions are lowered at their first use, so each comes after those that it uses.
 */
export class Context {
  readonly diagnostics: Diagnostic[] = [];
  /** By the start of their spans: a generic definition is lowered several times. */
  readonly warnings = new Map<number, Diagnostic>();
  /** By the end of the first operand. They replace none of `warnings`, which can decide `--strict`. */
  readonly orderWarnings = new Map<number, Diagnostic>();
  readonly folds: ir.ExprNode<"fold">[] = [];
  readonly constants: ir.Constant[] = [];
  readonly definitions: ir.Definition[] = [];
  readonly sites: ir.Site[] = [];
  readonly arms = new ArmNumbers();
  readonly slotOf = new Map<ast.VarDeclaration | ast.ChannelDeclaration, number>();
  readonly channelOf = new Map<ast.ChannelDeclaration, number>();
  readonly actionOf = new Map<ast.ActionDeclaration, number>();
  readonly processOf = new Map<ast.ProcessDeclaration, number>();
  readonly constantOf = new Map<ast.ConstDeclaration, number>();
  readonly inTypes = new Set<ast.ConstDeclaration>();
  /** The parts of bounds that the interpreter has evaluated. */
  readonly boundValues = new Map<ast.Expr, number | "pending">();
  /** The numbers that constants of abstract specs take from the spec that refines them. */
  readonly givenNumbers = new Map<ast.ConstDeclaration, number>();
  /** The types that they take from it, where their own spec determines none: the elements of `const E = {}`. */
  readonly givenTypes = new Map<TypeVariable, ir.Type>();
  /** Replaces the abstract specs in which a constant takes the whole type of its namesake. */
  readonly retyped = new Map<ResolvedSpec, ResolvedSpec>();
  readonly definitionOf = new Map<string, number>();
  /** The index of the built-in definition `flushed`, once it is used. */
  flushed: number | undefined;
  /** The calls within the recursive definitions that are being lowered, with the indices of their targets. */
  readonly recursiveUses = new Map<ast.Expr, number>();
  /** What each `var` parameter means in the latest use of its macro. A macro cannot use itself. */
  readonly targets = new Map<BindingSymbol, Target>();
  /** By slot. Temporaries are added while the steps are lowered. */
  variables: ir.Variable[] = [];
  readonly cells = new Map<string, Cell>();
  readonly layouts = new Map<ProcessSymbol, Layout>();
  /** The body of a process or procedure that is being lowered. */
  copy: Copy | undefined;
  copiedLabels = 0;
  /** The result of each call at its latest `return`, and that of the latest lowering of macros in an expression. */
  readonly results = new Map<ast.Node, ir.Expr>();
  readonly guestCode: GuestCode[] = [];
  readonly loopChoices: LoopChoice[] = [];
  /** The slots of the cells that an `on crash` reads while they are in use. */
  readonly cellsReadAtCrash = new Set<number>();
  /** The claim being lowered. Its implications and quantifiers get sites. */
  claim: number | undefined;
  /** Undefined unless a proof leaves constants symbolic. */
  symbolic: SymbolicConstants | undefined;
  /** True if a symbolic constant, or a type that depends on one, has been lowered. */
  usesSymbolic = false;

  /** The instance outside generic definitions. */
  readonly #root: Instance = { substitution: new Map(), bindings: new Map() };
  #instance = this.#root;
  readonly #rebound = new Map<BindingSymbol, ir.Binding>();
  readonly #named = new Map<ast.TypeDeclaration, ir.Type>();
  readonly #definitionIds = new Map<DefinitionSymbol, number>();
  readonly #types = new Map<string, ir.Type>();
  /** Constants being evaluated. Each one is needed by the one before it. */
  readonly #evaluating: ast.ConstDeclaration[] = [];
  #bindings = 0;
  #expansions = 0;
  #copiedStatements = 0;
  #typed: TypedSpec;
  /** The types for displayed expressions, if the rest has others. */
  readonly displayTypes: TypedSpec | undefined;

  constructor(
    typed: TypedSpec,
    /** The values that the model sets. Other constants have their defaults. */
    readonly values: ReadonlyMap<ast.ConstDeclaration, ast.Expr>,
    readonly evaluator?: Evaluator,
    /** The context that evaluates bounds, if this one lowers only a part of a bound. */
    readonly whole?: Context,
  ) {
    this.symbolic = (whole ?? evaluator?.refining)?.symbolic;
    this.#typed = typed.withoutDisplay ?? typed;
    this.displayTypes = typed.withoutDisplay && { ...typed, withoutDisplay: undefined };
  }

  get typed(): TypedSpec {
    return this.#typed;
  }

  /** True while `displayTypes` apply. Definitions are then lowered again, with bindings of their own. */
  get hasDisplayTypes(): boolean {
    return this.#typed === this.displayTypes;
  }

  /** Runs `lower` for expressions that are only displayed. */
  inDisplay<T>(lower: () => T): T {
    const outer = this.#typed;
    this.#typed = this.displayTypes ?? outer;
    try {
      return lower();
    } finally {
      this.#typed = outer;
    }
  }

  value(constant: ast.ConstDeclaration): ast.Expr {
    return this.values.get(constant) ?? constant.value;
  }

  /**
   * Runs `work`, which needs the value of the constant. Throws a `ConstantError` at `span` if constants need each
   * other.
   */
  whileEvaluating<T>(constant: ast.ConstDeclaration, span: Span, work: () => T): T {
    const start = this.#evaluating.indexOf(constant);
    if (start >= 0) {
      const cycle = [...this.#evaluating.slice(start), constant].map((each) => each.name.text);
      throw new ConstantError(constantCycle(span, cycle));
    }
    this.#evaluating.push(constant);
    try {
      return work();
    } finally {
      this.#evaluating.pop();
    }
  }

  get bindingCount(): number {
    return this.#bindings;
  }

  symbol(node: ast.Node): AnySymbol {
    return lookUp(node, this.typed.resolved.symbolOf);
  }

  process(declaration: ast.ProcessDeclaration): ProcessSymbol {
    return lookUp(declaration, this.typed.resolved.processes);
  }

  typeOf(expr: ast.Expr): ir.Type {
    return this.concrete(lookUp(expr, this.typed.typeOf));
  }

  binding(symbol: BindingSymbol): ir.Binding {
    const outer = this.hasDisplayTypes ? undefined : this.#root.bindings.get(symbol);
    const known = this.#rebound.get(symbol) ?? this.#instance.bindings.get(symbol) ?? outer;
    if (known !== undefined) return known;
    const binding = { number: this.#bindings++, name: symbol.name, type: this.bindingType(symbol) };
    this.#instance.bindings.set(symbol, binding);
    return binding;
  }

  /** Returns the binding of a name or a parameter. */
  bindingOf(node: ast.Node): ir.Binding {
    return this.binding(asKind(this.symbol(node), "binding"));
  }

  declaredType(declaration: ast.ConstDeclaration | ast.VarDeclaration): ir.Type {
    return this.concrete(lookUp(declaration, this.typed.declaredType));
  }

  /** Returns a binding for a name that the text does not have. */
  newBinding(name: string, type: ir.Type): ir.Binding {
    return { number: this.#bindings++, name, type };
  }

  patternType(pattern: ast.Pattern): ir.Type {
    return this.concrete(lookUp(pattern, this.typed.patternType));
  }

  /** Runs `lower` with other bindings for these names, which are then bound a second time. */
  withRebound<T>(names: readonly ast.Node[], lower: () => T): T {
    const symbols = names.map((name) => this.symbol(name)).filter((symbol) => symbol.kind === "binding");
    for (const symbol of symbols) {
      const { name, type } = this.binding(symbol);
      this.#rebound.set(symbol, this.newBinding(name, type));
    }
    try {
      return lower();
    } finally {
      for (const symbol of symbols) this.#rebound.delete(symbol);
    }
  }

  isRebound(symbol: BindingSymbol): boolean {
    return this.#rebound.has(symbol);
  }

  bindingType(symbol: BindingSymbol): ir.Type {
    return this.concrete(lookUp(symbol, this.typed.bindingType));
  }

  /** The sentences in a macro or a procedure may have type variables of their own. */
  substitutionWithDisplay(use: ast.Node): Instance["substitution"] {
    return new Map([...this.inDisplay(() => this.substitution(use)), ...this.substitution(use)]);
  }

  /** Runs `lower` inside one use of a generic definition. */
  inInstance<T>(substitution: ReadonlyMap<TypeVariable, ir.Type>, lower: () => T): T {
    const isShared = substitution.size === 0 && !this.hasDisplayTypes;
    return this.#within(isShared ? this.#root : { substitution, bindings: new Map() }, lower);
  }

  #within<T>(instance: Instance, lower: () => T): T {
    const outer = this.#instance;
    this.#instance = instance;
    try {
      return lower();
    } finally {
      this.#instance = outer;
    }
  }

  /** Runs `lower` for one use of a macro, whose names are new ones. */
  inMacro<T>(use: ast.Node, name: ast.Name, lower: () => T): T {
    this.#expansions += 1;
    if (this.#expansions > limits.expansions.value) throw new ConstantError(tooManyExpansions(name));
    return this.#within({ substitution: this.substitutionWithDisplay(use), bindings: new Map() }, lower);
  }

  inCopy<T>(copy: Copy, lower: () => T, instance = copy.instance ?? this.#root): T {
    const outer = this.copy;
    this.copy = copy;
    try {
      return this.#within(instance, lower);
    } finally {
      this.copy = outer;
    }
  }

  /** Runs `lower` for one more occurrence of an expression of a copy. `member` replaces the running member. */
  withNewBindings<T>(copy: Copy, lower: () => T, member?: ir.Binding): T {
    const { parameter } = copy.layout.process;
    const bindings = new Map(parameter && [[parameter, member ?? this.binding(parameter)]]);
    return this.inCopy(copy, lower, { ...(copy.instance ?? this.#root), bindings });
  }

  /** Counts a statement or an argument that may be lowered many times. */
  countCopy(span: Span, size = 1): void {
    this.#copiedStatements += size;
    if (this.#copiedStatements > limits.copiedStatements.value)
      throw new ConstantError(tooManyCopies(span, "copiedStatements"));
  }

  /** Makes a name mean what another one is bound to, in this use of a macro. */
  alias(symbol: BindingSymbol, binding: ir.Binding): void {
    this.#instance.bindings.set(symbol, binding);
  }

  /** Returns the type arguments of the use of a definition or macro. */
  substitution(use: ast.Node): ReadonlyMap<TypeVariable, ir.Type> {
    const instantiation = this.typed.instantiation.get(use) ?? new Map<TypeVariable, Type>();
    return new Map([...instantiation].map(([variable, type]) => [variable, this.concrete(type)] as const));
  }

  /** Returns the same key for the same definition at the same types. */
  definitionKey(symbol: DefinitionSymbol, substitution: ReadonlyMap<TypeVariable, ir.Type>): string {
    const id = this.#definitionIds.getOrInsert(symbol, this.#definitionIds.size);
    return `${id} ${this.hasDisplayTypes} ${JSON.stringify([...substitution.values()])}`;
  }

  evaluateBound(expr: ast.Expr): number {
    return evaluateBound(expr, this.whole ?? this);
  }

  /** Returns the member for the expression of an evaluated bound, if that depends on a symbolic constant. */
  symbolicMember(member: keyof typeof BOUND_MEMBERS, expr: ast.Expr | undefined): Readonly<Record<string, ir.Bound>> {
    const bound = expr && this.symbolic?.boundOf(expr, this.whole ?? this);
    return bound === undefined || typeof bound === "number" ? {} : { [member]: bound };
  }

  /** Returns the type with its bounds evaluated and its type parameters replaced. Equal types are one object. */
  concrete(type: Type): ir.Type {
    const built = this.#concreteNode(type);
    this.usesSymbolic ||= this.symbolic !== undefined && hasSymbolicBound(built);
    const key = JSON.stringify(built);
    return this.#types.getOrInsert(key, built);
  }

  #concreteNode(type: Type): ir.Type {
    switch (type.kind) {
      case "bool":
        return { kind: type.kind };
      case "int":
        return { kind: type.kind, ...(type.instant && { instant: type.instant }) };
      case "range":
        return {
          kind: "range",
          low: this.evaluateBound(type.low),
          ...(type.high ? { high: this.evaluateBound(type.high) } : { high: Number.MAX_SAFE_INTEGER, isOpen: true }),
          ...this.symbolicMember("lowBound", type.low),
          ...this.symbolicMember("highBound", type.high),
        };
      case "variants":
      case "symmetric":
        return this.#named.getOrInsertComputed(type.declaration, (declaration) => this.#declarationType(declaration));
      case "record":
        return {
          kind: "record",
          fields: type.fields.map((field) => ({ name: field.name, type: this.concrete(field.type) })),
        };
      case "tuple":
        return { kind: "tuple", items: type.items.map((item) => this.concrete(item)) };
      case "option": {
        // A type parameter may stand for an optional type, and there is no `T??`.
        const of = this.concrete(type.of);
        return of.kind === "option" ? of : { kind: "option", of };
      }
      case "set":
        return { kind: type.kind, of: this.concrete(type.of) };
      case "seq":
        return {
          kind: "seq",
          of: this.concrete(type.of),
          max: type.max && this.evaluateBound(type.max),
          ...this.symbolicMember("maxBound", type.max),
        };
      case "function":
        return { kind: "function", key: this.concrete(type.key), value: this.concrete(type.value) };
      case "unknown":
        return this.#instance.substitution.get(type) ?? this.givenTypes.get(type) ?? { kind: "bool" };
    }
  }

  #declarationType(declaration: ast.TypeDeclaration): ir.Type {
    const { definition, name } = declaration;
    if (definition.kind === "symmetricType")
      return {
        kind: "symmetric",
        name: name.text,
        size: this.evaluateBound(definition.size),
        ...this.symbolicMember("sizeBound", definition.size),
      };
    return { kind: "variants", name: name.text, variants: variantsIn(declaration).map((each) => this.#variant(each)) };
  }

  #variant(variant: ast.VariantDeclaration): ir.VariantType {
    const types = this.typed.variantFields.get(variant) ?? [];
    return {
      name: variant.name.text,
      fields: variant.fields.map((field, i) => ({
        name: field.name.text,
        type: this.concrete(types[i] ?? { kind: "bool" }),
      })),
    };
  }

  /** Returns the site number of an implication or a quantifier; undefined outside claims. */
  addSite(kind: ir.Site["kind"], span: Span): number | undefined {
    if (this.claim === undefined) return undefined;
    return this.sites.push({ kind, span, claim: this.claim }) - 1;
  }
}
