import type { Span } from "../../../base/source.js";
import type { BinaryOperator } from "../operator-precedence.js";

/** `A(p, _)`: steps of an action or a process; `undefined` stands for `_`. */
export interface StepReference extends Node {
  readonly name: Name;
  readonly arguments: readonly (Expr | undefined)[];
  /** Only in a group: the branch or the label after the dot. A path such as `rpc.reply` is one name. */
  readonly part?: Name;
}

export type UnaryOperator = "not" | "-" | "always" | "eventually";

export type { BinaryOperator };

/**
 * `x, y in S when p`: each pattern ranges over S independently. Elements that do not match are skipped, and so are
 * those for which p is false.
 */
export interface Binder extends Node {
  readonly patterns: readonly Pattern[];
  readonly set: Expr;
  readonly condition: Expr | undefined;
}

export type Update =
  | { readonly kind: "field"; readonly span: Span; readonly name: Name; readonly value: Expr }
  | { readonly kind: "index"; readonly span: Span; readonly keys: readonly Expr[]; readonly value: Expr };

export interface ExprOf {
  /** `text`: how a number that is not decimal is written. */
  int: { readonly value: number; readonly text?: string };
  bool: { readonly value: boolean };
  none: object;
  name: { readonly text: string };
  /** A definition, a procedure, a built-in, a variant, or a process if it is left of `.` or `at`. */
  call: {
    readonly callee: Name;
    readonly arguments: readonly Expr[];
    /** The names before the arguments of `Append(term: 1, leader: 2)`. */
    readonly fields?: readonly Name[];
  };
  /** `deadline of A` reads what `enabled A` reads, and may stand in the same places. */
  enabled: { readonly step: StepReference; readonly isDeadline?: true };
  taken: { readonly step: StepReference };
  /** `m[k]`; several keys are one tuple key. */
  index: { readonly target: Expr; readonly keys: readonly Expr[] };
  /** `s[2..]` */
  suffix: { readonly target: Expr; readonly from: Expr };
  /** A field of a record, or a local of a process: `P(i).x`. */
  field: { readonly target: Expr; readonly name: Name };
  prime: { readonly operand: Expr };
  unary: { readonly operator: UnaryOperator; readonly operand: Expr };
  binary: { readonly operator: BinaryOperator; readonly left: Expr; readonly right: Expr };
  /** `P(i) at cs`, `P not at {L2, L3}`. `done` is a label here. A path such as `rpc[2].await` is one name. */
  at: {
    readonly process: Expr;
    readonly labels: readonly Name[];
    readonly hasBraces: boolean;
    readonly isNegated?: true;
    /** Present for the integer `P at a > {b, c}`. Each level has the next `size` of the labels. */
    readonly ranking?: readonly { readonly size: number; readonly hasBraces: boolean }[];
  };
  /** `x is Leased(n, _)`. See `variantTestsIn` in visit.ts for where its names are bound. */
  is: { readonly subject: Expr; readonly pattern: VariantPattern };
  with: { readonly target: Expr; readonly updates: readonly Update[] };
  quantifier: { readonly quantifier: "forall" | "exists"; readonly binders: readonly Binder[]; readonly body: Expr };
  the: { readonly pattern: Pattern; readonly set: Expr; readonly body: Expr };
  let: { readonly pattern: Pattern; readonly value: Expr; readonly body: Expr };
  if: { readonly condition: Expr; readonly then: Expr; readonly else: Expr };
  fold: {
    readonly accumulator: Name;
    readonly initial: Expr;
    readonly pattern: Pattern;
    readonly set: Expr;
    readonly condition: Expr | undefined;
    readonly body: Expr;
  };
  /** `{x in S: p}` */
  filter: { readonly pattern: Pattern; readonly set: Expr; readonly predicate: Expr };
  /** `{e for x in S, y in T}`. Without braces it is the argument of a call: `sum(e for x in S)`. */
  map: { readonly element: Expr; readonly binders: readonly Binder[]; readonly hasBraces: boolean };
  set: { readonly elements: readonly Expr[] };
  /** `[p in S, q in T: e]` */
  function: { readonly binders: readonly Binder[]; readonly body: Expr };
  /** `[a: 1, b: 2]`. `rest` is a last entry `_: e`, the value of all other keys. */
  entries: {
    readonly entries: readonly (Node & { readonly key: Expr; readonly value: Expr })[];
    readonly rest: (Node & { readonly value: Expr }) | undefined;
  };
  /** `[]` is also the empty map. */
  seq: { readonly elements: readonly Expr[] };
  /** `[e for x in s, y in t]` */
  seqMap: { readonly element: Expr; readonly binders: readonly Binder[] };
  record: { readonly fields: readonly { readonly name: Name; readonly value: Expr }[] };
  tuple: { readonly items: readonly Expr[] };
  match: { readonly subject: Expr; readonly arms: readonly Arm<Expr>[] };
  /** `bool` or `(K -> V)`: a type that stands for the set of its values. Named types are `name`, ranges are `..`. */
  typeSet: { readonly type: TypeExpr };
  paren: { readonly inner: Expr };
}

export interface Arm<Body> extends Node {
  readonly pattern: Pattern;
  readonly body: Body;
}

export type Expr = { [K in keyof ExprOf]: { readonly kind: K; readonly span: Span } & ExprOf[K] }[keyof ExprOf];

/** One kind of expression: `ExprNode<"call">`. */
export type ExprNode<K extends Expr["kind"]> = Extract<Expr, { kind: K }>;

export type Pattern =
  | { readonly kind: "wildcard"; readonly span: Span }
  /** A new name, or a variant without fields. The resolver decides. */
  | { readonly kind: "name"; readonly span: Span; readonly text: string }
  | { readonly kind: "none"; readonly span: Span }
  | { readonly kind: "bool"; readonly span: Span; readonly value: boolean }
  | { readonly kind: "int"; readonly span: Span; readonly value: number; readonly text?: string }
  /** `== e`: the part equals a known value. */
  | { readonly kind: "equal"; readonly span: Span; readonly value: Expr }
  | VariantPattern
  | {
      readonly kind: "record";
      readonly span: Span;
      readonly fields: readonly { readonly name: Name; readonly pattern: Pattern }[];
    }
  | { readonly kind: "tuple"; readonly span: Span; readonly items: readonly Pattern[] };

export interface VariantPattern extends Node {
  readonly kind: "variant";
  readonly name: Name;
  readonly arguments: readonly Pattern[];
  /** The names before the arguments of `Ask(term: t)`. Other fields match anything. Empty in `x is Ask`. */
  readonly fields?: readonly Name[];
}

/** A `says` string: its literal parts and the expressions in braces, in order. `{{` is already replaced by `{`. */
export interface Template extends Node {
  readonly parts: readonly (string | Expr)[];
  /** `"…" if condition else otherwise`. The span ends with the first string. */
  readonly condition?: Expr | undefined;
  readonly otherwise?: Template | undefined;
}

export interface Node {
  readonly span: Span;
}

export interface Name extends Node {
  readonly text: string;
}

/** A comment, with its slashes in `text`. A `///` comment in front of a declaration is also its `doc`. */
export interface Comment extends Node {
  readonly text: string;
}

export type TypeExpr =
  | { readonly kind: "boolType"; readonly span: Span }
  | { readonly kind: "intType"; readonly span: Span }
  /** `0..` has no `high`. */
  | { readonly kind: "rangeType"; readonly span: Span; readonly low: Expr; readonly high: Expr | undefined }
  | { readonly kind: "namedType"; readonly span: Span; readonly name: Name }
  /** Two or more variants, or one with fields or a leading bar. */
  | {
      readonly kind: "variantsType";
      readonly span: Span;
      readonly variants: readonly VariantDeclaration[];
      readonly hasLeadingBar?: true;
    }
  | { readonly kind: "recordType"; readonly span: Span; readonly fields: readonly FieldDeclaration[] }
  | { readonly kind: "tupleType"; readonly span: Span; readonly items: readonly TypeExpr[] }
  | { readonly kind: "optionType"; readonly span: Span; readonly of: TypeExpr }
  | { readonly kind: "setType"; readonly span: Span; readonly of: TypeExpr }
  | { readonly kind: "seqType"; readonly span: Span; readonly of: TypeExpr; readonly max: Expr | undefined }
  | { readonly kind: "functionType"; readonly span: Span; readonly key: TypeExpr; readonly value: TypeExpr }
  | { readonly kind: "symmetricType"; readonly span: Span; readonly size: Expr };

export interface FieldDeclaration extends Node {
  readonly name: Name;
  readonly type: TypeExpr;
}

export interface VariantDeclaration extends Node {
  readonly name: Name;
  readonly fields: readonly FieldDeclaration[];
}
