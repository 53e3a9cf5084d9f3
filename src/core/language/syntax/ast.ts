import type { Axis, EventBound } from "../../base/bounds.js";
import type { ChannelOrder } from "../../base/channel-order.js";
import type { Span } from "../../base/source.js";
import type { Arm, Binder, Comment, Expr, Name, Node, Pattern, Template, TypeExpr } from "./ast/expressions.js";
import type { MemoryLine } from "./ast/memory.js";
import type { Comparison, NarratedStep } from "./ast/narration.js";
import type { ProgressLine, StepGroup } from "./ast/progress.js";
import type { RunDeclaration } from "./ast/runs.js";

/*
 * The syntax tree of a spec. Every node has its span. Names are not resolved: `name` may be a variable, a constant, a
 * definition, a variant, a type used as a set or a bound name. `call` may be a definition, a built-in, a variant or,
 * left of `.` and `at`, a process.
 */

export type * from "./ast/expressions.js";
export type * from "./ast/memory.js";
export type * from "./ast/narration.js";
export type * from "./ast/progress.js";
export type * from "./ast/runs.js";

export interface Spec extends Node {
  /** In a part, an empty text with the span of `partOf`. */
  readonly name: Name;
  /** Present in a file that begins with `part of "main.steps"`. */
  readonly partOf?: ImportDeclaration["file"];
  readonly doc: string | undefined;
  readonly declarations: readonly Declaration[];
  /** They are not among the declarations, so that no analysis of the spec depends on them. */
  readonly runs?: readonly RunDeclaration[] | undefined;
  /** All comments in source order, including documentation comments. `fmt` prints them. */
  readonly comments: readonly Comment[];
  /** In a copy that a tool has changed: the declarations that the author wrote. They settle the order of fields. */
  readonly original?: readonly Declaration[] | undefined;
}

export type Declaration =
  | ImportDeclaration
  | IncludeDeclaration
  | ConstDeclaration
  | AssumeDeclaration
  | TypeDeclaration
  | VarDeclaration
  | InitDeclaration
  | DefDeclaration
  | MacroDeclaration
  | ProcedureDeclaration
  | ActionDeclaration
  | ProcessDeclaration
  | FairnessDeclaration
  | ChannelDeclaration
  | ClaimDeclaration
  | LinearizableDeclaration
  | ProgressDeclaration
  | DoneDeclaration
  | ConstraintDeclaration
  | ShowDeclaration
  | NarrationDeclaration
  | RefinesDeclaration
  | ModelDeclaration;

interface Declared extends Node {
  /** The text of the `///` lines above, without the slashes and one leading blank, joined by line breaks. */
  readonly doc: string | undefined;
}

/** `import "quorums.steps" as Q`. A use such as `Q.size` is one name, with the dot in its text. */
export interface ImportDeclaration extends Declared {
  readonly kind: "import";
  readonly file: { readonly text: string; readonly span: Span };
  readonly alias: Name | undefined;
}

/** `include "election.steps"`. The declarations of that part replace it: see modules/load.ts. */
export interface IncludeDeclaration extends Declared {
  readonly kind: "include";
  readonly file: ImportDeclaration["file"];
}

export interface ConstDeclaration extends Declared {
  readonly kind: "const";
  readonly name: Name;
  readonly type: TypeExpr | undefined;
  readonly value: Expr;
}

export interface AssumeDeclaration extends Declared {
  readonly kind: "assume";
  readonly condition: Expr;
}

export interface TypeDeclaration extends Declared {
  readonly kind: "type";
  readonly name: Name;
  readonly definition: TypeExpr;
}

/** A state variable, or a local of a process. */
export interface VarDeclaration extends Declared {
  readonly kind: "var";
  readonly name: Name;
  readonly type: TypeExpr;
  readonly initial: Initial;
}

export type Initial =
  | { readonly kind: "value"; readonly value: Expr }
  | { readonly kind: "any"; readonly span: Span }
  | { readonly kind: "in"; readonly set: Expr };

export interface InitDeclaration extends Declared {
  readonly kind: "init";
  readonly body: Block;
}

export interface DefDeclaration extends Declared {
  readonly kind: "def";
  readonly name: Name;
  readonly parameters: readonly Parameter[];
  readonly result: TypeExpr | undefined;
  readonly body: Expr;
}

/** `def Crash(s: S) { up[s] := false }`: statements that `Crash(s)` runs within its step. */
export interface MacroDeclaration extends Declared {
  readonly kind: "macro";
  /** Present for `atomic def`: under `memory`, its body is one access. */
  readonly isAtomic?: true;
  readonly name: Name;
  readonly parameters: readonly Parameter[];
  /** Without it, a body with `return` has a result of an inferred type. */
  readonly result?: TypeExpr;
  readonly body: Block;
}

/** `procedure f(a: T, var b): R { … }`. Its locals are statements of its body: see `localsOf` in visit.ts. */
export interface ProcedureDeclaration extends Declared {
  readonly kind: "procedure";
  /** Present for `atomic procedure`: `memory` leaves each of its own steps whole. */
  readonly isAtomic?: true;
  readonly name: Name;
  readonly parameters: readonly Parameter[];
  readonly result: TypeExpr | undefined;
  readonly body: Block;
}

export interface Parameter extends Node {
  /** Present for `var a`: the parameter stands for a variable, or a part of one. */
  readonly isVariable?: true;
  /** Present for `(a, b): Pair`. `name` then has the text of the pattern, and the parameter has no symbol. */
  readonly pattern?: Pattern;
  readonly name: Name;
  readonly type: TypeExpr | undefined;
}

export type Fairness = "none" | "weak" | "strong";

export interface ActionDeclaration extends Declared {
  readonly kind: "action";
  readonly fairness: Fairness;
  readonly name: Name;
  readonly parameters: readonly Binder[];
  readonly within?: Expr;
  readonly says: Template | undefined;
  readonly body: Block;
}

export interface ProcessDeclaration extends Declared {
  readonly kind: "process";
  readonly fairness: Fairness;
  readonly name: Name;
  /** At most one name in one set: `P(i in S)`. */
  readonly parameter: { readonly name: Name; readonly set: Expr } | undefined;
  readonly within?: Expr;
  readonly locals: readonly VarDeclaration[];
  readonly body: Block;
}

/** `fairness weak(p in S): A(p, _) or B(p) when q` */
export interface FairnessDeclaration extends Declared, StepGroup {
  readonly kind: "fairness";
  readonly strength: "weak" | "strong";
  readonly binders: readonly Binder[];
}

export interface ChannelDeclaration extends Declared {
  readonly kind: "channel";
  readonly name: Name;
  readonly key: TypeExpr | undefined;
  readonly message: TypeExpr;
  readonly max: Expr | undefined;
  readonly order: ChannelOrder;
  readonly lossy: boolean;
  /** True for `fair lossy`. */
  readonly hasFairLoss?: true;
  readonly duplicating: boolean;
  readonly delay?: Expr;
}

export type ClaimKind =
  "invariant" | "inductive invariant" | "step invariant" | "property" | "reachable" | "always possible";

export interface ClaimDeclaration extends Declared {
  readonly kind: "claim";
  readonly claim: ClaimKind;
  readonly name: Name;
  readonly predicate: Expr;
}

/** `linearizable Register from r: Value = 0 pending max 2 { … }` */
export interface LinearizableDeclaration extends Declared {
  readonly kind: "linearizable";
  readonly name: Name;
  readonly object: Name;
  readonly type: TypeExpr;
  readonly initial: Expr;
  readonly maxPending: Expr | undefined;
  readonly arms: readonly OperationArm[];
}

/** `add(k) when n < 3 becomes n + k returns ok pending unknown` */
export interface OperationArm extends Node {
  readonly procedure: Name;
  readonly patterns: readonly Pattern[];
  readonly when: Expr | undefined;
  /** `pick i in free`: the arm applies once for each choice. Never empty. */
  readonly pick?: readonly Binder[] | undefined;
  readonly becomes: Expr | undefined;
  readonly returns: Expr | undefined;
  readonly pending: Expr | undefined;
}

/** `progress Served { … }`: the argument that `prove` checks for a property. */
export interface ProgressDeclaration extends Declared {
  readonly kind: "progress";
  /** A property, or `deadlock`. */
  readonly claim: Name;
  readonly lines: readonly ProgressLine[];
}

/** `done when p` */
export interface DoneDeclaration extends Declared {
  readonly kind: "done";
  readonly condition: Expr;
}

export interface ConstraintDeclaration extends Declared {
  readonly kind: "constraint";
  readonly name: Name;
  readonly predicate: Expr;
}

/** `show x = e` or `show x says "…"`: either a value or a sentence. */
export interface ShowDeclaration extends Declared {
  readonly kind: "show";
  readonly name: Name;
  readonly parameters: readonly Binder[];
  readonly value: Expr | undefined;
  readonly says: Template | undefined;
}

/** `narration { A says "…" }`: how traces describe steps that are declared elsewhere. */
export interface NarrationDeclaration extends Declared {
  readonly kind: "narration";
  readonly steps: readonly NarratedStep[];
}

/** `refines A from "mutex.steps" with { inside = e, P(i) at = L, P(i).v = e }` */
export interface RefinesDeclaration extends Declared {
  readonly kind: "refines";
  /** `step refines`: fairness does not count. */
  readonly isOfSteps: boolean;
  readonly name: Name;
  readonly file: { readonly text: string; readonly span: Span };
  readonly mappings: readonly Mapping[];
}

export type Mapping = Node & { readonly value: Expr } & MappedPart;

type MappedPart =
  | { readonly kind: "variable"; readonly name: Name }
  /** The value is a label of the abstract process, or an `if` or `match` whose branches are labels. */
  | { readonly kind: "at"; readonly process: Name; readonly parameter: Name | undefined }
  | { readonly kind: "local"; readonly process: Name; readonly parameter: Name | undefined; readonly name: Name };

export interface ModelDeclaration extends Declared {
  readonly kind: "model";
  readonly name: Name;
  /** The name after `like`. The other members have only what this model writes: see inheritance.ts. */
  readonly base?: Name;
  /** With `isEach`, as in `N in 2..4`, `value` is the set of the values. */
  readonly constants: readonly { readonly name: Name; readonly value: Expr; readonly isEach?: true }[];
  readonly expectations: readonly Expectation[];
  readonly comparison?: Comparison | undefined;
  /** Never empty. */
  readonly memory?: readonly MemoryLine[] | undefined;
}

export type Expectation =
  /** `holds I, J`, `holds I within C` (several constraints: `within C and D`). */
  | { readonly kind: "holds"; readonly span: Span; readonly claims: readonly Name[]; readonly within: readonly Name[] }
  /** `fails I, J`, `fails I in 7 steps`. */
  | {
      readonly kind: "fails";
      readonly span: Span;
      readonly claims: readonly Name[];
      readonly steps: number | undefined;
    }
  /** `proved I, J`, `proved I for every N, M`. `no deadlock` is one name. */
  | { readonly kind: "proved"; readonly span: Span; readonly claims: readonly Name[]; readonly every: readonly Name[] }
  | { readonly kind: "deadlock"; readonly span: Span }
  | { readonly kind: "reduced"; readonly span: Span }
  /** `bounded messages 3, numbers 2` */
  | {
      readonly kind: "bounded";
      readonly span: Span;
      readonly bounds: readonly (readonly [Axis | EventBound, number])[];
    }
  | { readonly kind: "states" | "steps" | "depth"; readonly span: Span; readonly count: number };

export interface Block extends Node {
  readonly statements: readonly Statement[];
}

/** A branch of `either`, or the block of `on crash`, whose name is `crash`. Its span is that of its braces. */
export interface Branch extends Block {
  readonly name?: Name | undefined;
  readonly says?: Template | undefined;
}

export interface StatementOf {
  /** A label belongs to the next statement of its block. Another label or the end of the block may follow it. */
  label: { readonly name: Name; readonly within?: Expr; readonly says: Template | undefined };
  /** `target` is a name, or indices and fields of one. `x += e` has the operator `+` and the value e. */
  assign: { readonly target: Expr; readonly value: Expr; readonly operator?: "+" | "-" };
  skip: object;
  when: { readonly condition: Expr };
  assert: { readonly condition: Expr; readonly says?: Template };
  let: { readonly pattern: Pattern; readonly value: Expr };
  /** A local of a procedure, or a temporary: a `let` that can be assigned. */
  var: { readonly name: Name; readonly type: TypeExpr | undefined; readonly value: Expr };
  if: {
    readonly branches: readonly { readonly condition: Expr; readonly body: Block }[];
    readonly else: Block | undefined;
  };
  either: { readonly branches: readonly Branch[] };
  /** A further branch at each label of its process. Control passes by the statement itself. */
  crash: { readonly body: Branch };
  pick: { readonly binders: readonly Binder[]; readonly body: Block };
  for: { readonly binders: readonly Binder[]; readonly body: Block };
  while: { readonly condition: Expr; readonly body: Block };
  /** `goto done` has the label name `done`. */
  goto: { readonly label: Name };
  break: object;
  continue: object;
  return: { readonly value: Expr | undefined };
  /** `channel` is a name or a name with an index. */
  send: { readonly message: Expr; readonly channel: Expr };
  receive: { readonly pattern: Pattern; readonly channel: Expr };
  match: { readonly subject: Expr; readonly arms: readonly Arm<Block>[] };
  /** The use of a macro, or the call of a procedure. `hasEmptyParentheses`: it is written `f()`. */
  macro: { readonly name: Name; readonly arguments: readonly Expr[]; readonly hasEmptyParentheses?: true };
}

export type Statement = {
  [K in keyof StatementOf]: { readonly kind: K; readonly span: Span } & StatementOf[K];
}[keyof StatementOf];
export type StatementNode<K extends Statement["kind"]> = Extract<Statement, { kind: K }>;
