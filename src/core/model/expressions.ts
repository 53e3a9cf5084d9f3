import type { Span } from "../base/source.js";
import type { Type } from "../contracts/types.js";
import type { BitOperator } from "./bits.js";

export type Arithmetic = "+" | "-" | "*" | "div" | "mod";
export type Comparison = "<" | "<=" | ">" | ">=";

/** Built-in functions; `min` and `max` of two ints are `least` and `greatest`. */
export type Builtin =
  | "size"
  | "len"
  | "min"
  | "max"
  | "least"
  | "greatest"
  | "sum"
  | "head"
  | "tail"
  | "last"
  | "append"
  /** `s[low..high]`: the elements at these positions, which exist. `[]` if low > high. */
  | "slice"
  /** The values of a sequence or of a function, without `none`. */
  | "range"
  /** The keys of a function whose value is not `none`; 1..len for a sequence. */
  | "domain"
  | "powerset";

/** A name that has a value within one evaluation. */
export interface Binding {
  readonly number: number;
  readonly name: string;
  readonly type: Type;
  /** True if compiled code keeps it at a fixed address. Only for a `let` of a bool or a number, outside recursions. */
  readonly isStored?: boolean;
}

/**
 * Each pattern ranges over the set independently, later ones fastest. The set may use earlier names. Patterns always
 * match.
 */
export interface Binder {
  readonly patterns: readonly Pattern[];
  readonly set: Expr;
}

export interface ExprOf {
  literal: { readonly value: boolean | number | null };
  /** `Model.constants[index]`. */
  constant: { readonly index: number };
  /** `Model.variables[slot]`. For a local of a process with a parameter, the whole function. */
  variable: { readonly slot: number };
  binding: { readonly binding: Binding };
  /** A value of a `variants` type, which is the type of the node. */
  variant: { readonly variant: number; readonly arguments: readonly Expr[] };
  /** Fields in the order of the node's type, which is also the order of evaluation. */
  record: { readonly fields: readonly Expr[] };
  tuple: { readonly items: readonly Expr[] };
  set: { readonly elements: readonly Expr[] };
  seq: { readonly elements: readonly Expr[] };
  /** `Model.definitions[definition]`. Arguments are evaluated first, from left to right. */
  call: { readonly definition: number; readonly arguments: readonly Expr[] };
  /**
   * A call from a definition to one that leads back to it. The arguments are evaluated first. Then it is a `recursion`
   * fault if `limits.recursion` such calls are in progress. The body is evaluated with bindings of its own.
   */
  recursiveCall: { readonly definition: number; readonly arguments: readonly Expr[] };
  builtin: { readonly name: Builtin; readonly arguments: readonly Expr[] };
  not: { readonly operand: Expr };
  negate: { readonly operand: Expr };
  /** A negative operand of a bit operator is a fault, after both operands are evaluated. */
  arithmetic: { readonly operator: Arithmetic | BitOperator; readonly left: Expr; readonly right: Expr };
  /** Compares in the canonical order. An operand that is a tuple with the item `none` is a fault. */
  compare: { readonly operator: Comparison; readonly left: Expr; readonly right: Expr };
  equal: { readonly negated: boolean; readonly left: Expr; readonly right: Expr };
  and: { readonly left: Expr; readonly right: Expr };
  or: { readonly left: Expr; readonly right: Expr };
  /** `site` numbers the implications in claims for the finding "left side never true"; undefined elsewhere. */
  implies: { readonly left: Expr; readonly right: Expr; readonly site: number | undefined };
  iff: { readonly left: Expr; readonly right: Expr };
  member: { readonly negated: boolean; readonly element: Expr; readonly set: Expr };
  subset: { readonly left: Expr; readonly right: Expr };
  union: { readonly left: Expr; readonly right: Expr };
  difference: { readonly left: Expr; readonly right: Expr };
  intersect: { readonly left: Expr; readonly right: Expr };
  concat: { readonly left: Expr; readonly right: Expr };
  /** The set low..high, empty if low > high. */
  interval: { readonly low: Expr; readonly high: Expr };
  /** The set of all values of a type: a named type, `bool`, `(K -> V)`. Quantifiers enumerate it lazily. */
  domain: { readonly of: Type };
  /** `m[k]` of a function. A key outside the domain is a fault. */
  apply: { readonly target: Expr; readonly key: Expr };
  /** `s[i]` of a sequence, counted from 1. */
  element: { readonly target: Expr; readonly index: Expr };
  /** A field of a record by its position in the type. */
  field: { readonly target: Expr; readonly field: number };
  withField: { readonly target: Expr; readonly field: number; readonly value: Expr };
  withKey: { readonly target: Expr; readonly key: Expr; readonly value: Expr };
  withElement: { readonly target: Expr; readonly index: Expr; readonly value: Expr };
  if: { readonly condition: Expr; readonly then: Expr; readonly else: Expr };
  /** A pattern that does not match is a fault. */
  let: { readonly pattern: Pattern; readonly value: Expr; readonly body: Expr };
  match: { readonly subject: Expr; readonly arms: readonly { readonly pattern: Pattern; readonly body: Expr }[] };
  /** `site` numbers the quantifiers of claims for the finding "always over an empty set"; undefined elsewhere. */
  quantifier: {
    readonly quantifier: "forall" | "exists";
    readonly binders: readonly Binder[];
    readonly body: Expr;
    readonly site: number | undefined;
  };
  the: { readonly binder: Binder; readonly body: Expr };
  filter: { readonly binder: Binder; readonly predicate: Expr };
  map: { readonly binders: readonly Binder[]; readonly element: Expr };
  /**
   * `[p in S, q in T: e]`. The node's type determines the keys. If its value type is `T?`, keys that no binder reaches
   * have `none`; otherwise a missing key is a fault. A key outside the type is a fault.
   */
  function: { readonly binders: readonly Binder[]; readonly body: Expr };
  /**
   * `[a: 1, b: 2]`. The node's type determines the keys. `base` has the values of all other keys, and is evaluated
   * first. Without it, they have `none`, or are a fault if the value type is not `T?`. A key outside the type is a
   * fault. So is a repeated one, after all entries are evaluated.
   */
  entries: {
    readonly base: Expr | undefined;
    readonly entries: readonly { readonly key: Expr; readonly value: Expr }[];
  };
  fold: {
    /** True in a `fold` that no text has, if the order of the elements cannot matter. */
    readonly isUnordered?: true;
    readonly accumulator: Binding;
    readonly initial: Expr;
    readonly binder: Binder;
    readonly body: Expr;
    /** It applies the waiting writes of a process to this slot. Traces show a read of that, unless `isSilent`. */
    readonly viewOf?: number;
    readonly isSilent?: true;
  };
  /**
   * True if the process is at one of these labels, which are indices into `Process.labels`. A key that is no process is
   * a fault.
   */
  at: { readonly process: number; readonly instance: Expr | undefined; readonly labels: readonly number[] };
  /**
   * True if a step of it is enabled. An `undefined` argument is `_`. A branch that ends in an error is no step. If
   * `strict`, it is an error of the expression.
   */
  enabled: {
    readonly step: StepReference;
    /** Present in a stand-in for `deadline of A`. No engine sees one. */
    readonly isDeadline?: true;
    readonly strict?: boolean | undefined;
    /** If present, only a branch of `step.part` that changes the state counts, as in fairness: `ENABLED <<A>>_vars`. */
    readonly moves?: true;
    /** If present, only a branch of `step.part` that changes nothing counts. */
    readonly stutters?: true;
    /**
     * Only with `moves`: a condition that the step has to meet without an error. Its primes and `taken` are about that
     * step, so they do not raise the level of this node.
     */
    readonly outcome?: Expr;
  };
  /**
   * True if the state after the step differs from the one before, and a branch of `step` leads to it: `<<A>>_vars` in
   * TLA+. The arguments are those of `enabled`, evaluated before the step.
   */
  taken: { readonly step: StepReference };
  /**
   * The operand's value if it belongs to the node's type, otherwise a `range` fault. Occurs at assignments, sends,
   * fields, keys. A function gets the keys of the type, if its entries fit. If `keepsBounds`, the inferred bounds are
   * those of the operand, provided that they fit.
   */
  check: { readonly operand: Expr; readonly keepsBounds?: true };
  /** The operand's value. `none` is a fault. The node's type is the T of the operand's `T?`. */
  require: { readonly operand: Expr };
  /** The operand in the state after the step. Occurs only in claims about steps and in conditions of fairness. */
  prime: { readonly operand: Expr };
  always: { readonly operand: Expr };
  eventually: { readonly operand: Expr };
  until: { readonly left: Expr; readonly right: Expr };
  leadsTo: { readonly left: Expr; readonly right: Expr };
}

/** `span` is the source text of the node. Faults and explanations quote it. */
export type Expr = {
  [K in keyof ExprOf]: { readonly kind: K; readonly type: Type; readonly span: Span } & ExprOf[K];
}[keyof ExprOf];
export type ExprNode<K extends Expr["kind"]> = Extract<Expr, { kind: K }>;

export type Pattern =
  | { readonly kind: "wildcard" }
  | { readonly kind: "binding"; readonly binding: Binding }
  /** A boolean, an integer, or null for `none`. */
  | { readonly kind: "literal"; readonly value: boolean | number | null }
  | { readonly kind: "variant"; readonly variant: number; readonly arguments: readonly Pattern[] }
  | { readonly kind: "record"; readonly fields: readonly { readonly field: number; readonly pattern: Pattern }[] }
  | { readonly kind: "tuple"; readonly items: readonly Pattern[] };

export interface StepReference {
  readonly kind: "action" | "process";
  /** Index into `Model.actions` or `Model.processes`. */
  readonly index: number;
  readonly arguments: readonly (Expr | undefined)[];
  /** Only in a group of fairness, and in a `taken` or `enabled` that is made from one. */
  readonly part?: StepPart;
}

/** The steps that start at one of the labels, or that enter one of the branches. */
export interface StepPart {
  /** As written after the dot. */
  readonly text: string;
  readonly labels: readonly number[];
  /** Values of `NamedBranch.path`. */
  readonly branches: readonly string[];
}

export interface Template {
  readonly parts: readonly (string | Expr)[];
  /** If it is false, the sentence is `otherwise`, or there is none. */
  readonly condition?: Expr | undefined;
  readonly otherwise?: Template | undefined;
}
