import type { Diagnostic } from "../../base/diagnostic.js";
import { mismatch, noneNotPossible, typeAsValue } from "../errors/types.js";
import type { AnySymbol, BindingSymbol, Callable, ChannelSymbol, ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { TypeDescriber } from "./describe-types.js";
import { conversionHint, sameValueHint } from "./error-hints.js";
import type { LateMaps } from "./maps.js";
import type { OrderedType } from "./order.js";
import type { PassedKeys } from "./shared-keys.js";
import type { Signature, Type, TypeVariable } from "./typed-spec.js";
import { ERROR_TYPE, isLiteralType, mapParts, seqOf, Unifier } from "./unify.js";

/** The type of an element or a field of the value of `whole`. */
export interface LatePart {
  readonly whole: ast.Expr;
  readonly type: Type;
}

export type GivenNumbers = ReadonlyMap<ast.ConstDeclaration, number>;

export class Inference {
  readonly types = new Unifier();
  readonly describe = new TypeDescriber(this.types);
  readonly diagnostics: Diagnostic[] = [];
  readonly typeOf = new Map<ast.Expr, Type>();
  readonly expectedType = new Map<ast.Expr, Type>();
  readonly patternType = new Map<ast.Pattern, Type>();
  readonly unorderedLoops = new Set<ast.Statement>();
  readonly bindingType = new Map<BindingSymbol, Type>();
  readonly declaredType = new Map<ast.ConstDeclaration | ast.VarDeclaration, Type>();
  readonly channelType = new Map<ChannelSymbol, { readonly key: Type | undefined; readonly message: Type }>();
  readonly signature = new Map<Callable, Signature>();
  readonly instantiation = new Map<ast.Node, ReadonlyMap<TypeVariable, Type>>();
  readonly variantFields = new Map<ast.VariantDeclaration, readonly Type[]>();
  readonly writtenType = new Map<ast.TypeExpr, Type>();
  readonly namedType = new Map<ast.TypeDeclaration, Type>();
  /** The parameter types of actions whose sets are already inferred. */
  readonly parameterTypes = new Map<ast.ActionDeclaration, readonly Type[]>();
  readonly inferred = new Set<ast.Declaration>();
  /** Definitions and macros whose type is being inferred or is known. */
  readonly inProgress = new Set<Callable>();
  /** Type parameters of definitions, which are never bound. */
  readonly generic = new Set<number>();
  /** The types that `<`, `min` and `max` have met, outside the definitions that are already generalised. */
  readonly ordered: OrderedType[] = [];
  /** Type parameters whose values a definition orders. True for those of operands. */
  readonly orderedParameters = new Map<TypeVariable, boolean>();
  /** The order of fields of records, by their sorted names. */
  readonly fieldOrder = new Map<string, readonly string[]>();
  /** See `TypedSpec`. */
  hasOtherOrderInDisplay = false;
  /** Sentences of labels, inferred after the body that contains them. */
  readonly labelTemplates: ast.Template[] = [];
  /** Deferred checks that wait for a type. Each is retried until it returns true, finally with `isForced`. */
  deferred: ((isForced: boolean) => boolean)[] = [];
  /** Checks that need every type to be known. */
  finalChecks: (() => void)[] = [];

  /** Parts that their uses took for a T before they turned out to be a `T?`. Inference is repeated with them. */
  readonly lateOptionals: LatePart[] = [];

  /** Definitions whose parameters need the types of their arguments (argument-types.ts), and these types. */
  readonly foundOpen = new Set<Callable>();
  readonly argumentType = new Map<ast.Parameter, Type>();
  readonly firstUse = new Map<Callable, ast.Node>();
  readonly passedKeys: PassedKeys[] = [];

  /** @param knownOptionals the `lateOptionals` of earlier passes */
  constructor(
    readonly resolved: ResolvedSpec,
    readonly knownOptionals: readonly LatePart[] = [],
    /** See `inferTypes`. */
    readonly numbers: GivenNumbers | undefined = undefined,
    /** The `foundOpen` of earlier passes. */
    readonly open: ReadonlySet<Callable> = new Set(),
    readonly lateMaps: LateMaps = new Map(),
    /** False to leave out the expressions that are only displayed. */
    readonly hasDisplay = true,
  ) {}

  report(diagnostic: Diagnostic): void {
    this.diagnostics.push(diagnostic);
  }

  symbol(node: ast.Node): AnySymbol | undefined {
    return this.resolved.symbolOf.get(node);
  }

  isTypeName(e: ast.Expr): boolean {
    return e.kind === "name" && this.symbol(e)?.kind === "type";
  }

  fresh(): Type {
    return this.types.fresh();
  }

  /** Returns the type of a sequence that is made of the elements of others, which are already inferred. */
  sequenceFrom(of: Type, ...sources: readonly ast.Expr[]): Type {
    const types = sources.map((source) => this.types.nonOptional(this.typeOf.get(source) ?? ERROR_TYPE));
    return seqOf(of, types.every(isLiteralType));
  }

  /** Runs `onKnown` once a type is known, or `otherwise` if it never is. */
  whenKnown(type: Type, onKnown: (resolved: Type) => void, otherwise: () => void): void {
    const attempt = (isForced: boolean): boolean => {
      const unwrapped = this.types.nonOptional(type);
      if (unwrapped === ERROR_TYPE) return true;
      if (unwrapped.kind === "unknown" && !isForced) return false;
      if (unwrapped.kind === "unknown") otherwise();
      else onKnown(unwrapped);
      return true;
    };
    if (!attempt(false)) this.deferred.push(attempt);
  }

  /** Returns the type of a part of `whole`, for use until `settlePart` has the actual one. */
  assumePart(whole: ast.Expr): Type {
    const renew = (type: Type): Type => (type.kind === "unknown" ? this.fresh() : mapParts(type, renew));
    return this.knownOptionals
      .filter((known) => known.whole === whole)
      .reduce((joined, { type }) => this.types.join(joined, renew(type)) ?? joined, this.fresh());
  }

  settlePart(whole: ast.Expr, assumed: Type, actual: Type): void {
    if (!this.types.unify(assumed, actual)) {
      const but = `a part of it is used as ${this.describe.value(assumed)}`;
      this.report(mismatch(whole, this.describe.value(this.typeOf.get(whole) ?? actual), but));
    } else if (this.types.hasMoreNone(actual, assumed)) {
      this.lateOptionals.push({ whole, type: this.types.substitute(actual, (unknown) => unknown) });
    }
  }

  /** Runs all deferred checks. If none makes progress, the oldest is forced. */
  runDeferred(): void {
    for (;;) {
      const pending = this.deferred;
      this.deferred = [];
      const remaining = pending.filter((attempt) => !attempt(false));
      this.deferred = [...remaining, ...this.deferred];
      if (this.deferred.length === 0) return;
      if (remaining.length === pending.length) this.deferred.shift()?.(true);
    }
  }

  /** Reports a value of the wrong type. `but` gives the expected type and the reason. */
  reportMismatch(e: ast.Expr, actual: Type, expected: Type, but: string): void {
    if (e.kind === "paren") {
      this.reportMismatch(e.inner, actual, expected, but);
    } else if (e.kind === "none") {
      const needed = this.types.prune(expected);
      const hint = needed.kind === "function" ? sameValueHint(this, e, actual, needed) : undefined;
      this.report(noneNotPossible(e.span, but, hint));
    } else if (e.kind === "name" && this.isTypeName(e) && this.types.nonOptional(expected).kind !== "set") {
      const hint =
        `write \`pick x in ${e.text} { … }\` in a step, \`forall x in ${e.text}: …\` in a condition, ` +
        `or \`var x: T in ${e.text}\` for initial values`;
      this.report(typeAsValue(e, but, hint));
    } else {
      this.report(mismatch(e, this.describe.value(actual), but, conversionHint(this, e, actual, expected)));
    }
  }
}
