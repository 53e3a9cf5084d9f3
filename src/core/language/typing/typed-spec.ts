import type { BindingSymbol, Callable, ChannelSymbol, ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

/**
 * The type of a definition. It is generic in `parametric`, the types that neither its body nor its annotations
 * determine.
 */
export interface Signature {
  readonly parametric: readonly TypeVariable[];
  readonly parameters: readonly Type[];
  readonly result: Type;
}

/**
 * A spec in which every expression has a type. All types are fully substituted. A type variable that remains outside
 * generic definitions, as in `{} == {}`, is `bool`.
 */
export interface TypedSpec {
  readonly resolved: ResolvedSpec;
  /** The types for all but the displayed expressions, if these change any (display.ts). */
  readonly withoutDisplay?: TypedSpec | undefined;
  /** True if the first record with some fields is only displayed, and lists them in another order. */
  readonly hasOtherOrderInDisplay: boolean;
  /**
   * The natural type of every expression. `k: Proc` has the range, `k + 1` has `int`, and `m[k]` the value type. An
   * `if` or a collection has the join of its parts: `int` for a range and int, `T?` for T and `none`. A value may be
   * stored only where its type allows it, and `lower` inserts the check. Processes in `P(i) at …`, `P(i).x` have no
   * type. `c[k]` of a channel is `seq of T`. A type's name as a set is `set` of the declared type.
   */
  readonly typeOf: ReadonlyMap<ast.Expr, Type>;
  /** The type that the context expects of an undeclared name, for completion. It may contain type variables. */
  readonly expectedType: ReadonlyMap<ast.Expr, Type>;
  /** The type of the value that a pattern destructures, without its `?`. That of `== e` keeps it. */
  readonly patternType: ReadonlyMap<ast.Pattern, Type>;
  /** Each `for` with steps over a set of symmetric values. A loop over values of a generic type is ascending. */
  readonly unorderedLoops: ReadonlySet<ast.Statement>;
  readonly bindingType: ReadonlyMap<BindingSymbol, Type>;
  readonly declaredType: ReadonlyMap<ast.ConstDeclaration | ast.VarDeclaration, Type>;
  readonly channelType: ReadonlyMap<ChannelSymbol, { readonly key: Type | undefined; readonly message: Type }>;
  readonly signature: ReadonlyMap<Callable, Signature>;
  /**
   * The type arguments of each use of a generic definition or macro, by its `parametric` variables. A use is a `name`
   * or `call` expression, or the statement.
   */
  readonly instantiation: ReadonlyMap<ast.Node, ReadonlyMap<TypeVariable, Type>>;
  /** The types of the fields of each variant, in order. */
  readonly variantFields: ReadonlyMap<ast.VariantDeclaration, readonly Type[]>;
  readonly writtenType: ReadonlyMap<ast.TypeExpr, Type>;
  readonly keyUses: readonly KeyUse[];
}

/** A use of a map literal or a parameter that has one key type in all uses. See typing/shared-keys.ts. */
export interface KeyUse {
  readonly subject: ast.Expr | ast.Parameter;
  readonly use: ast.Expr;
  /** The keys of the subject, and those that this use needs. */
  readonly own: Type;
  readonly given: Type;
}

/*
 * Types before the values of constants are known: bounds are expressions. `lower` converts them to the concrete types
 * of `ir`.
 *
 * Ranges unify with `int` and with each other, and `T?` with T; using one as the other is checked at run time. Variants
 * and symmetric types are equal by name, records by their fields. All record types with the same field names share one
 * order of fields: that of the first one in the file.
 */
export type Type =
  | { readonly kind: "bool" }
  /** `instant`: as in the types of `ir`. */
  | { readonly kind: "int"; readonly instant?: string }
  | { readonly kind: "range"; readonly low: ast.Expr; readonly high: ast.Expr | undefined }
  | { readonly kind: "variants"; readonly declaration: ast.TypeDeclaration }
  | { readonly kind: "symmetric"; readonly declaration: ast.TypeDeclaration }
  | (Updatable & {
      readonly kind: "record";
      readonly fields: readonly { readonly name: string; readonly type: Type }[];
    })
  | { readonly kind: "tuple"; readonly items: readonly Type[] }
  | { readonly kind: "option"; readonly of: Type }
  | { readonly kind: "set"; readonly of: Type }
  | (Updatable & { readonly kind: "seq"; readonly of: Type; readonly max: ast.Expr | undefined })
  | (Updatable & { readonly kind: "function"; readonly key: Type; readonly value: Type })
  | TypeVariable;

interface Updatable {
  /** True for the type of a literal. The ranges of its parts are only inferred, so `with` does not check them. */
  readonly isLiteral?: boolean;
  /** The `[…]` that has this type, if its context did not say which keys it has. See typing/maps.ts. */
  readonly origin?: ast.Expr | undefined;
  /** The `[…]` that has this type, if it took its keys from one of its uses. */
  readonly borrower?: ast.Expr | undefined;
  /** The keys that the function may have instead, as `if c then f else g` may have those of g. */
  readonly otherKeys?: readonly Type[] | undefined;
}

/** A type variable of inference, or a type parameter of a definition, which is never bound. */
export interface TypeVariable {
  readonly kind: "unknown";
  readonly id: number;
}
