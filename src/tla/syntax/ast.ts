/*
 * The trees of TLA+ modules and of configurations. They are plain data. Spans are offsets in the file table.
 * Parentheses leave no node. Proofs, USE and HIDE leave none either. No tree is higher than `limits.levels`.
 */
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";

/**
 * An identifier, or an operator by its canonical name:
 * `/\ \/ ~ => <=> # <= >= \cup \cap \o \X \oplus \ominus \odot \oslash \otimes` stand for all their spellings, and
 * `-.` is the prefix minus. Every other operator has one ASCII spelling, which is its name: `'`, `[]`, `<>`, `~>`,
 * `-+->`, `\cdot`, `\in`, `\`, `..`, `SUBSET`, `UNION`, `DOMAIN`, `ENABLED`, `UNCHANGED`, `^+` and so on.
 */
export interface Name {
  readonly text: string;
  readonly span: Span;
}

/** A parameter or a declared constant: `x`, `F(_, _)`, `_ + _`. */
export interface Declaration {
  readonly name: Name;
  readonly arity: number;
}

/** `x, y \in S`, or `<<x, y>> \in S` if `isTuple`. `set` is absent in `\E x, y : P` and `CHOOSE x : P`. */
export interface Bound {
  readonly names: readonly Name[];
  readonly isTuple: boolean;
  readonly set: Expression | undefined;
}

export interface Field {
  readonly name: Name;
  readonly value: Expression;
}

/** `![a, b].f = value`. The path has the key of each step: the tuple `<<a, b>>`, then the string `"f"`. */
export interface Update {
  readonly path: readonly Expression[];
  readonly value: Expression;
}

export interface Arm {
  readonly condition: Expression;
  readonly value: Expression;
}

/** A part of `I(x)!Op!label!2!<<!(y)!@!:`. */
export type Selector = { readonly span: Span } & (
  | { readonly kind: "name"; readonly name: Name; readonly operands: readonly Expression[] }
  | { readonly kind: "position"; readonly position: number }
  | { readonly kind: "operands"; readonly operands: readonly Expression[] }
  | { readonly kind: "<<" | ">>" | "@" | ":" }
);

type Node<Kind extends string, Fields = unknown> = { readonly kind: Kind; readonly span: Span } & Readonly<Fields>;

export type Expression =
  /** A natural in any base. It may exceed 32 bits. */
  | Node<"number", { value: number }>
  | Node<"decimal", { text: string }>
  | Node<"string", { value: string }>
  /**
   * `x`, `TRUE`, `Op(a, b)`, `a + b`, `x'`, `UNCHANGED v`. An operator that is passed as an argument has no operands.
   * Infix `/\` and `\/` have two operands. `A \X B \X C` has three.
   */
  | Node<"apply", { name: Name; operands: readonly Expression[] }>
  /** A name with `!`. It has two or more selectors, and the first is a name. */
  | Node<"select", { selectors: readonly Selector[] }>
  /** A bullet list of one or more items. */
  | Node<"list", { operator: "/\\" | "\\/"; items: readonly Expression[] }>
  /** `name(x, y) :: body` */
  | Node<"label", { name: Name; parameters: readonly Name[]; body: Expression }>
  | Node<"lambda", { parameters: readonly Name[]; body: Expression }>
  | Node<"if", { condition: Expression; ifTrue: Expression; ifFalse: Expression }>
  | Node<"case", { arms: readonly Arm[]; other: Expression | undefined }>
  | Node<"let", { definitions: readonly (Definition | Recursive)[]; body: Expression }>
  | Node<"quantifier", { operator: "\\A" | "\\E" | "\\AA" | "\\EE"; bounds: readonly Bound[]; body: Expression }>
  | Node<"choose", { bound: Bound; body: Expression }>
  /** `{a, b}` */
  | Node<"set", { items: readonly Expression[] }>
  /** `{x \in S : body}` */
  | Node<"filter", { bound: Bound; body: Expression }>
  /** `{body : x \in S, y \in T}` */
  | Node<"map", { bounds: readonly Bound[]; body: Expression }>
  | Node<"tuple", { items: readonly Expression[] }>
  /** `[x \in S, y \in T |-> body]` */
  | Node<"function", { bounds: readonly Bound[]; body: Expression }>
  /** `[domain -> range]` */
  | Node<"functions", { domain: Expression; range: Expression }>
  /** `[a |-> 1]` */
  | Node<"record", { fields: readonly Field[] }>
  /** `[a : S]` */
  | Node<"records", { fields: readonly Field[] }>
  /** `target[key]`. The key of `f[a, b]` is the tuple `<<a, b>>`. */
  | Node<"index", { target: Expression; key: Expression }>
  /** `target.name` */
  | Node<"field", { target: Expression; name: Name }>
  | Node<"except", { target: Expression; updates: readonly Update[] }>
  /** `@` */
  | Node<"at">
  /** `[action]_subscript` and `<<action>>_subscript` */
  | Node<"action", { brackets: "[]" | "<<>>"; action: Expression; subscript: Expression }>
  | Node<"fairness", { operator: "WF" | "SF"; action: Expression; subscript: Expression }>;

export type ExpressionOf<Kind extends Expression["kind"]> = Extract<Expression, { kind: Kind }>;

/** `name <- value` */
export interface Substitution {
  readonly name: Name;
  readonly value: Expression;
}

/** `INSTANCE module WITH …` */
export type Instance = Node<"instance", { isLocal: boolean; module: Name; substitutions: readonly Substitution[] }>;

/** `RECURSIVE F(_), G` */
export type Recursive = Node<"recursive", { declarations: readonly Declaration[] }>;

export type Definition =
  /** `name(parameters) == body`, and the infix, prefix and postfix forms. */
  | Node<"operator", { isLocal: boolean; name: Name; parameters: readonly Declaration[]; body: Expression }>
  /** `name[bounds] == body` */
  | Node<"function", { isLocal: boolean; name: Name; bounds: readonly Bound[]; body: Expression }>
  /** `name(parameters) == INSTANCE …` */
  | Node<"namedInstance", { isLocal: boolean; name: Name; parameters: readonly Declaration[]; instance: Instance }>;

export type Unit =
  | Definition
  | Instance
  | Recursive
  | Module
  | Node<"constants", { declarations: readonly Declaration[] }>
  | Node<"variables", { names: readonly Name[] }>
  /** ASSUME, ASSUMPTION, or AXIOM, which is not checked. */
  | Node<"assume", { name: Name | undefined; isAxiom: boolean; body: Expression }>
  /** THEOREM, LEMMA, PROPOSITION or COROLLARY. `body` is absent for `ASSUME … PROVE …`. */
  | Node<"theorem", { name: Name | undefined; body: Expression | undefined }>;

export interface Module {
  readonly kind: "module";
  readonly span: Span;
  readonly name: Name;
  readonly extends: readonly Name[];
  readonly units: readonly Unit[];
}

/** What a text adds to the order of strings and model values. Each list is in the order of first occurrence. */
export interface Interned {
  /** The tokens that TLC interns while it parses: identifiers, for the most part. */
  readonly tokens: readonly string[];
  /** The values of the string literals of a module. TLC interns them after it has parsed all modules. */
  readonly strings: readonly string[];
}

/** A header after the first module whose text does not parse. The error counts only if that module is needed. */
export interface UnparsedModule {
  readonly name: string;
  readonly error: Diagnostic;
}

export interface ParsedModules {
  /** The modules at the top of the file, in order. Empty if there is an error. */
  readonly modules: readonly Module[];
  readonly unparsed: readonly UnparsedModule[];
  /** That of each of `modules`. TLC reads a later module of a file only if it is needed. */
  readonly internedByModule: readonly Interned[];
  /** At most one error, and warnings. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface ParsedExpression {
  /** Absent if there is an error. */
  readonly expression: Expression | undefined;
  readonly interned: Interned;
  readonly diagnostics: readonly Diagnostic[];
}

export type ConfigValue =
  | Node<"number", { value: number }>
  | Node<"string", { value: string }>
  | Node<"boolean", { value: boolean }>
  | Node<"modelValue", { name: string }>
  | Node<"set", { items: readonly ConfigValue[] }>;

/** An entry under CONSTANT. `module` is the `[Mod]` after `=` or `<-`. The name may be `I!c`, or an operator. */
export type ConfigConstant =
  /** `name = value` and `name(operands) = value` */
  | Node<"value", { name: Name; operands: readonly ConfigValue[]; module: Name | undefined; value: ConfigValue }>
  /** `name <- definition` */
  | Node<"override", { name: Name; module: Name | undefined; definition: Name }>;

export interface Config {
  readonly specification: Name | undefined;
  readonly init: Name | undefined;
  readonly next: Name | undefined;
  readonly view: Name | undefined;
  readonly symmetry: Name | undefined;
  readonly alias: Name | undefined;
  readonly checkDeadlock: boolean | undefined;
  readonly constants: readonly ConfigConstant[];
  readonly invariants: readonly Name[];
  readonly properties: readonly Name[];
  readonly constraints: readonly Name[];
  readonly actionConstraints: readonly Name[];
  readonly postconditions: readonly Name[];
  readonly possible: readonly Name[];
}

export interface ParsedConfig {
  /** Absent if there is an error. */
  readonly config: Config | undefined;
  /** `strings` is empty: TLC interns the strings of a configuration as it reads them, so they are among `tokens`. */
  readonly interned: Interned;
  readonly diagnostics: readonly Diagnostic[];
}
