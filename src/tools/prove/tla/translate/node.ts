import type { Span } from "../../../../core/base/source.js";

/** An expression, a pattern or a type of `.steps`. Trees share their parts, and never change. */
export type Code = Node & Facts;

export interface Facts {
  /** True if it has an `error` or an `assertion`. An operator can fail too: see `Value.isSafe`. */
  readonly hasError: boolean;
  readonly hasAssertion: boolean;
  /** True if it has a quantifier that `isCut`. */
  readonly dependsOnCut: boolean;
  /** The number of characters that it will take. A shared part counts at each use. */
  readonly length: number;
}

/** `pattern in set`. Each `name` of the pattern is bound in the later heads, and in the parts. */
export interface Binding {
  readonly pattern: Code;
  readonly set: Code;
}

export type Quantifier = "forall" | "exists";
export type Comparison = "==" | "<" | ">" | "<=" | ">=";
export type Infix =
  | Comparison
  | ("and" | "or" | "=>" | "<=>")
  | ("+" | "-" | "*" | "div" | "mod" | "..")
  | ("in" | "subset of" | "union" | "intersect" | "\\" | "++");

type Form<Kind, Parts extends readonly unknown[] = [], More = unknown> = Readonly<More> & {
  readonly kind: Kind;
  readonly parts: Readonly<Parts>;
};

/** A variable, a constant, a bound name, or a type. */
export type Id = Form<"name", [], { id: string }> & Facts;

export type Node =
  | Form<"boolean", [], { value: boolean }>
  | Form<"natural", [], { value: number }>
  | Form<"name", [], { id: string }>
  /** A member of an enum. */
  | Form<"atom", [], { id: string }>
  | Form<"none" | "wildcard" | "error" | "assertion">
  /** The offset, plus each part times its factor. */
  | Form<"linear", Code[], { factors: readonly number[]; offset: number }>
  | Form<"not" | "minus" | "primed" | "brackets", [operand: Code]>
  | Form<"infix", Code[], { operator: Infix; isBare: boolean }>
  | Form<"if", [condition: Code, ifTrue: Code, ifFalse: Code]>
  /** Of a built-in function, a definition, or a variant. */
  | Form<"call", Code[], { id: string }>
  | Form<"set" | "sequence" | "tuple", Code[]>
  | Form<"record", Code[], { fields: readonly string[] }>
  | Form<"field", [record: Code], { field: string }>
  | Form<"index", [subject: Code, key: Code]>
  | Form<"slice", [sequence: Code, from: Code, to: Code]>
  | Form<"withField", [record: Code, value: Code], { field: string }>
  | Form<"withEntry", [subject: Code, key: Code, value: Code]>
  /** A function with an `entry` for each key. */
  | Form<"table", Code[]>
  | Form<"entry", [key: Code, value: Code]>
  /** The subject, then an `arm` for each variant. */
  | Form<"match", [Code, ...Code[]]>
  /** Becomes a `Site` at each use. */
  | Form<"site", [inside: Code], { span: Span; doubt: string | undefined }>
  | Binder
  | TypeNode;

/** A node with a `pattern` binds names only in its last part. */
type Binder =
  /** It `isCut` if its value depends on the cut of `Nat`. */
  | Form<Quantifier, [body: Code], { heads: readonly Binding[]; isCut: boolean }>
  | Form<"the" | "filter" | "function" | "sum", [body: Code], { heads: readonly Binding[] }>
  | Form<"image" | "list", [value: Code] | [value: Code, guard: Code], { heads: readonly Binding[] }>
  | Form<"let", [value: Code, body: Code], { pattern: Code }>
  | Form<"arm", [result: Code], { pattern: Code }>
  | Form<"fold", [initial: Code, step: Code], { pattern: Code; heads: readonly Binding[] }>;

/** The other types are names, tuples, records and ranges. */
type TypeNode =
  | Form<"setType" | "sequenceType" | "optionType", [of: Code]>
  | Form<"functionType", [key: Code, of: Code]>
  | Form<"integersFrom", [least: Code]>
  | Form<"unionType", Code[]>
  | Form<"variant", Code[], { id: string; fields: readonly string[] }>;
