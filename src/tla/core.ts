import type { Diagnostic } from "../core/base/diagnostic.js";
import type { OldValueNote, PlusCalChoice, PlusCalUsed } from "../core/base/pluscal.js";
import type { Source, Span } from "../core/base/source.js";
import type { SpecData } from "../core/base/spec-data.js";
import type { Gap } from "../core/contracts/remarks/gap.js";

/*
 * A root module with its configuration, after names are resolved. Each use of a name points to its declaration, so the
 * tree has cycles, and identity matters. A module is resolved once, however often it is extended or instantiated.
 *
 * Nothing is substituted. An `instance` node binds the constants and variables of the instantiated module while its
 * body is evaluated, and definitions see the bindings of their caller. `I(p) == INSTANCE M WITH c <- e` yields, for
 * each definition `Op(q)` of M, a definition `I!Op(p, q)` with the body `instance { c <- e, Op(q) }`.
 *
 * The configuration is already applied: it gives a constant a `definition`, and replaces the `body` of a definition.
 */

/** A parameter of a definition or `LAMBDA`, a name bound by a binder, or the `@` of an `EXCEPT`. */
export interface Parameter {
  readonly kind: "parameter";
  readonly name: string;
  readonly arity: number;
  readonly span: Span;
}

export interface Declaration {
  readonly kind: "constant" | "variable";
  readonly name: string;
  readonly arity: number;
  readonly span: Span;
  /** The meaning of a constant of the root module outside all instances. */
  definition?: Definition | undefined;
}

export interface Definition {
  readonly kind: "definition";
  /** With the names of instances: `Buffer!Send`. */
  readonly name: string;
  readonly module: string;
  readonly parameters: readonly Parameter[];
  /** That of `f[x \in S] == e` is a `function` node, which may use `f`. */
  body: Expr;
  /** True if a `let` node lists it. Only then may its body use parameters other than its own. */
  readonly isInLet: boolean;
  readonly doc: string | undefined;
  /** The name in the definition. */
  readonly span: Span;
}

export type Name = Parameter | Declaration | Definition;

/** One `INSTANCE`. All its definitions share this object. */
export interface Instance {
  readonly module: string;
  /** Every constant and variable of the module, also those without `WITH`. An operator is given as a `lambda`. */
  readonly substitutions: readonly { readonly declaration: Declaration; readonly expr: Expr }[];
}

/** `x \in S`, or `<<x, y>> \in S`. `x, y \in S` is two binders. No set is in the scope of a binder of its list. */
export interface Binder {
  readonly names: readonly Parameter[];
  readonly isTuple: boolean;
  /** Undefined if it is unbounded, which is an error on evaluation. */
  readonly set: Expr | undefined;
}

export type UnaryOperator =
  "not" | "subsets" | "unionAll" | "domain" | "prime" | "unchanged" | "enabled" | "always" | "eventually";

export type BinaryOperator =
  | "implies"
  | "equivalent"
  | "equal"
  | "unequal"
  | "in"
  | "notIn"
  | "subsetEq"
  | "union"
  | "intersection"
  | "difference"
  | "functionSet"
  /** `A \cdot B` */
  | "compose"
  | "leadsTo";

export interface ExprOf {
  boolean: { readonly value: boolean };
  integer: { readonly value: number };
  string: { readonly value: string };
  modelValue: { readonly name: string };
  /** `BOOLEAN`, `STRING` */
  builtinSet: { readonly of: "boolean" | "string" };
  /** Any use of a name, also of `+` or `Len`. An argument is a `lambda` exactly if its parameter has an arity. */
  call: { readonly target: Name; readonly args: readonly Expr[] };
  lambda: { readonly parameters: readonly Parameter[]; readonly body: Expr };
  /** The body of a library definition that is `NATIVE`. `args` passes its parameters on, as those of a `call`. */
  native: { readonly module: string; readonly name: string; readonly args: readonly Expr[] };
  let: { readonly definitions: readonly Definition[]; readonly body: Expr };
  instance: { readonly instance: Instance; readonly body: Expr };
  /** A bullet list, or a chain of the infix operator. */
  and: { readonly items: readonly Expr[] };
  or: { readonly items: readonly Expr[] };
  unary: { readonly operator: UnaryOperator; readonly operand: Expr };
  binary: { readonly operator: BinaryOperator; readonly left: Expr; readonly right: Expr };
  if: { readonly condition: Expr; readonly then: Expr; readonly else: Expr };
  case: { readonly arms: readonly { readonly guard: Expr; readonly value: Expr }[]; readonly other: Expr | undefined };
  forall: { readonly binders: readonly Binder[]; readonly body: Expr };
  exists: { readonly binders: readonly Binder[]; readonly body: Expr };
  choose: { readonly binder: Binder; readonly body: Expr };
  /** `{x \in S : body}` */
  filter: { readonly binder: Binder; readonly body: Expr };
  /** `{body : x \in S}` */
  image: { readonly binders: readonly Binder[]; readonly body: Expr };
  function: { readonly binders: readonly Binder[]; readonly body: Expr };
  /** `assignment` is the place of a `v' = e` that `--reduce` has replaced by a choice from `{e}`. */
  set: { readonly items: readonly Expr[]; readonly assignment?: Span | undefined };
  tuple: { readonly items: readonly Expr[] };
  /** `S \X T \X U` */
  product: { readonly items: readonly Expr[] };
  record: { readonly fields: readonly Field[] };
  recordSet: { readonly fields: readonly Field[] };
  /** `f[k]`. The key of `f[a, b]` is a `tuple`, and that of `r.name` a `string`. The same holds for a `path`. */
  apply: { readonly function: Expr; readonly key: Expr };
  except: { readonly function: Expr; readonly updates: readonly Update[] };
  /** `[A]_v` and `<<A>>_v` */
  box: { readonly action: Expr; readonly subscript: Expr };
  angle: { readonly action: Expr; readonly subscript: Expr };
  fairness: { readonly strength: "weak" | "strong"; readonly action: Expr; readonly subscript: Expr };
  /** What is refused if a check needs it, like `\EE`, `-+->` or a decimal number. `what` names it, in backquotes. */
  unsupported: { readonly what: string; readonly isTemporal: boolean };
}

export interface Field {
  readonly name: string;
  readonly value: Expr;
}

export interface Update {
  readonly path: readonly Expr[];
  /** The `@` of `value`. */
  readonly old: Parameter;
  readonly value: Expr;
}

export type Expr = { [K in keyof ExprOf]: { readonly kind: K; readonly span: Span } & ExprOf[K] }[keyof ExprOf];
export type ExprNode<K extends Expr["kind"]> = Extract<Expr, { kind: K }>;

/** A name in the configuration, or a named `ASSUME`. */
export interface Named {
  readonly name: string;
  /** For a name in the configuration: a `call` of its definition, with the span of the name there. */
  readonly expr: Expr;
  readonly doc: string | undefined;
  /** The name in its definition; for an `ASSUME` without a name, its condition. */
  readonly span: Span;
}

/** The texts from which a `Spec` is made, as plain data. Another thread makes an equal `Spec` from a clone. */
export interface SpecInput {
  /** The root module. */
  readonly name: string;
  readonly text: string;
  readonly config: { readonly name: string; readonly text: string };
  /** The files of the other modules that are not built in, by module name. */
  readonly modules: readonly { readonly module: string; readonly name: string; readonly text: string }[];
  /** Values of `--const`, as TLA+ expressions. They replace those of the configuration. */
  readonly constants: Readonly<Record<string, string>>;
  /** Definitions that are checked in addition to the claims of the configuration. */
  readonly claims: readonly string[];
  /** False replaces `CHECK_DEADLOCK` of the configuration. A machine has it among its options. */
  readonly checksDeadlock?: boolean | undefined;
  /** Absent in the runs of 0.3.0, which checked the file. */
  readonly pluscal?: PlusCalChoice | undefined;
  /** The names of the files for which that is `algorithm`. */
  readonly renewed?: readonly string[] | undefined;
  /** Missing if the spec uses neither files nor the environment. */
  readonly data?: SpecData | undefined;
  readonly additions?: Additions | undefined;
}

/** What the flags of `everystep tlc` add to a configuration. */
export interface Additions {
  /** Expressions of the root module. */
  readonly invariants?: readonly string[] | undefined;
  readonly postconditions?: readonly { readonly module: string; readonly name: string }[] | undefined;
  /** A counterexample in JSON to follow, its number of states, and the position where its loop starts, or else 0. */
  readonly trace?: { readonly file: string; readonly length: number; readonly loop: number } | undefined;
  /** The fields of `TLCGet("config")` in a simulation. */
  readonly config?: { readonly mode: string; readonly depth: number; readonly traces: number } | undefined;
}

export interface ModuleNote {
  readonly code: "community module" | "own module";
  /** The name of the module in its file. */
  readonly span: Span;
  readonly message: string;
}

export interface Spec {
  readonly name: string;
  readonly input: SpecInput;
  readonly pluscal: readonly PlusCalUsed[];
  /** True if it has a new translation that corrects a fault of `pcal.trans`. */
  readonly isCorrected: boolean;
  /** True in a proof: functions, filters and recursive guards are evaluated as far as in TLC, for their errors. */
  readonly isEager?: boolean;
  /** Those about its PlusCal algorithms. */
  readonly notes: readonly OldValueNote[];
  /** Which of its files are community modules, and which only have the name of one. */
  readonly moduleNotes: readonly ModuleNote[];
  /** For each used operator of such a file that may be the published one as well as the user's own. */
  readonly moduleGaps: readonly Gap[];
  /** True if it uses an operator of such a file with a built-in body. */
  readonly hasOverrides: boolean;
  /** Otherwise, the offsets of the texts with those bodies. */
  readonly unusedTexts: readonly number[];
  /** The file table: the root module first, then the configuration and all other modules, also the built-in ones. */
  readonly source: Source;
  /** Identifiers and strings in the order in which TLC first meets them. Strings and model values sort by it. */
  readonly order: readonly string[];
  /** Those of the root module and the modules that it extends, in the order of declaration. */
  readonly constants: readonly Declaration[];
  readonly variables: readonly Declaration[];
  /** What the root module can name. */
  readonly names: ReadonlyMap<string, Name>;
  readonly assumptions: readonly Named[];
  readonly specification: Named | undefined;
  readonly init: Named | undefined;
  readonly next: Named | undefined;
  readonly invariants: readonly Named[];
  readonly properties: readonly Named[];
  readonly constraints: readonly Named[];
  readonly actionConstraints: readonly Named[];
  readonly postconditions: readonly Named[];
  /** Those of `_POSSIBLE`. */
  readonly possible: readonly Named[];
  /** The predicate of an `always possible`. Only the variant for busy waits has one. */
  readonly goal?: Named;
  readonly view: Named | undefined;
  readonly symmetry: Named | undefined;
  readonly alias: Named | undefined;
  readonly checksDeadlock: boolean;
}

export type { SpecData };

export interface WriteMode {
  /** What happens to a file that exists. `overwrite` keeps what lies beyond the new text. */
  readonly existing: "replace" | "append" | "overwrite" | "fail";
  readonly missing: "create" | "fail";
}

/** Gives a spec its files and its environment. To refuse, a method throws an error, which ends the check. */
export interface DataHost {
  /** Returns undefined if there is no such file. */
  read(path: string): string | undefined;
  /** Returns false if the mode says `fail`. */
  write(path: string, text: string, mode: WriteMode): boolean;
  /** @param wanted the names that the spec may look up */
  environment(wanted: readonly string[]): Readonly<Record<string, string>>;
  /** Returns warnings about the variables that it offers. `isNamed` is false for one that the spec never names. */
  warnings?(isNamed: (name: string) => boolean, spelt: readonly string[]): readonly Diagnostic[];
  /** Called repeatedly while a file is parsed, with the bytes of memory that may be needed next. */
  reserve?(path: string, bytes: number): void;
  /** True to read as TLC does: a missing CSV file has no rows, and `NaN` and `Infinity` in JSON are strings. */
  readonly isLenient?: boolean | undefined;
}
