import type { Diagnostic, Note } from "../../base/diagnostic.js";
import type { Source, Span } from "../../base/source.js";
import type { StoredFile } from "../../base/sources/read-log.js";
import type { Type as IrType } from "../../contracts/types.js";
import type { Part } from "../modules/flatten.js";
import type * as ast from "../syntax/ast.js";

/* Symbols: the meaning of names. Each thing that the spec declares or binds is one object, compared by identity. */

export interface Declared<Kind, Declaration> {
  readonly kind: Kind;
  readonly name: string;
  readonly declaration: Declaration;
}

export type AnySymbol =
  | Declared<"const", ast.ConstDeclaration>
  | Declared<"type", ast.TypeDeclaration>
  | VariantSymbol
  | Declared<"variable", ast.VarDeclaration>
  | ChannelSymbol
  | DefinitionSymbol
  | MacroSymbol
  | ProcedureSymbol
  | ActionSymbol
  | ProcessSymbol
  | LocalSymbol
  | Declared<"claim", ast.ClaimDeclaration | ast.RefinesDeclaration | ast.LinearizableDeclaration>
  | Declared<"constraint", ast.ConstraintDeclaration>
  | { readonly kind: "builtin"; readonly name: string }
  | BindingSymbol;

/** `index`: its index among the variants of its type. */
export interface VariantSymbol extends Declared<"variant", ast.VariantDeclaration> {
  readonly type: ast.TypeDeclaration;
  readonly index: number;
}

export type ChannelSymbol = Declared<"channel", ast.ChannelDeclaration>;
export type DefinitionSymbol = Declared<"definition", ast.DefDeclaration>;
export type MacroSymbol = Declared<"macro", ast.MacroDeclaration>;
export type ActionSymbol = Declared<"action", ast.ActionDeclaration>;

interface HasSteps {
  /** Its labels in source order, without `done`. */
  readonly labels: readonly ast.Name[];
  /** Maps the text of each label to its index, the first one if there are several. */
  readonly labelIndices: ReadonlyMap<string, number>;
  /** The calls in its text, in source order. `findCalls` fills the list before any body is resolved. */
  readonly calls: Call[];
}

export interface ProcedureSymbol extends Declared<"procedure", ast.ProcedureDeclaration>, HasSteps {}

/** What can have parameters and a result. */
export type Callable = DefinitionSymbol | MacroSymbol | ProcedureSymbol;

/** A body with labels. */
export type Routine = ProcessSymbol | ProcedureSymbol;

/** `f(…)` as a statement, or as the whole value of `:=`, `let`, `var` or `return`. */
export interface Call {
  readonly statement: ast.Statement;
  /** The statement itself, or its value. */
  readonly use: ast.StatementNode<"macro"> | ast.ExprNode<"call">;
  readonly name: ast.Name;
  readonly procedure: ProcedureSymbol;
  /** The label directly before the statement. */
  readonly label: ast.Name | undefined;
}

/** The facts about control flow that depend on the meaning of names. */
export interface Control {
  /** True for a loop that counts as having the label that its error asks for. */
  readonly isRepaired?: (loop: ast.Statement) => boolean;
  readonly calls: ReadonlyMap<ast.Statement, Call>;
  /** The `for` loops that have an iteration, whatever the constants and the state are. */
  readonly nonEmptyLoops: Pick<ReadonlySet<ast.Statement>, "has">;
  /** Other loops that take all elements of a set that seems constant. Lowering finds out whether it is empty. */
  readonly constantLoops: ReadonlySet<ast.Statement>;
}

/** `P(i).rpc.tries`, or `P(i).j` for the name of a `for` with labels. */
export interface Member {
  /** `P(i)` */
  readonly process: ast.Expr;
  readonly routine: Routine;
  /** The nodes that bind the name. Only loops can be several. */
  readonly binders: readonly ast.Node[];
}

export interface ProcessSymbol extends Declared<"process", ast.ProcessDeclaration>, HasSteps {
  readonly locals: readonly LocalSymbol[];
  /** Undefined for a single process. */
  readonly parameter: BindingSymbol | undefined;
}

export interface LocalSymbol extends Declared<"local", ast.VarDeclaration> {
  readonly process: ast.ProcessDeclaration;
}

/** A name bound by a binder, a parameter (of a definition, an action, a process), `let`, a pattern, or `fold`. */
export interface BindingSymbol {
  readonly kind: "binding";
  readonly name: string;
  /** The pattern, parameter or name that binds it. */
  readonly node: ast.Node;
  /** Present for the name of a `var` statement. */
  readonly isVar?: true;
  /** Present if labels do not end it: a parameter or local of a procedure, or the name of a `for` with labels. */
  readonly isLasting?: true;
}

/** A variant that is not in scope under its own name. */
export interface HiddenVariant {
  readonly symbol: VariantSymbol;
  /** Its name with the alias. Undefined if only other files import it. */
  readonly written: string | undefined;
  readonly file: string;
}

/** A name in a pattern that may be meant as a variant. */
export interface DoubtfulName {
  readonly namesakes: readonly HiddenVariant[];
  /** True if it is never read, and is a part of a pattern, an arm of a `match` or the pattern of a `receive`. */
  readonly isTest: boolean;
}

/**
 * A spec with all names resolved.
 *
 * The keys of `symbolOf` are nodes, by identity: every `name` expression; the callee (`ast.Name`) of every `call`; the
 * `ast.Name` of every variant pattern, step reference, `namedType`, process in a `Mapping`, claim and constraint in an
 * expectation; every pattern of kind `name` (a binding or a variant); and the node that introduces each binding
 * (`ast.Parameter`, `ast.Name` of a process's parameter or a fold's accumulator).
 */
export interface ResolvedSpec extends Control {
  /** The names of the `for` loops that have labels or calls. */
  readonly loopOf: ReadonlyMap<ast.Name, ast.StatementNode<"for">>;
  readonly members: ReadonlyMap<ast.Expr, Member>;
  /** For each recursive definition, all that it calls and that call it in turn, itself included. */
  readonly recursion: ReadonlyMap<ast.Declaration, readonly DefinitionSymbol[]>;
  readonly spec: ast.Spec;
  readonly symbolOf: ReadonlyMap<ast.Node, AnySymbol>;
  readonly doubtfulNames: ReadonlyMap<BindingSymbol, DoubtfulName>;
  /** Unused names of patterns that resemble a variant, with the variants in their scope. Their types decide. */
  readonly almostVariants: ReadonlyMap<BindingSymbol, ReadonlyMap<string, AnySymbol | undefined>>;
  /** Errors for names that are used after their step or block. `inferTypes` reports them: the advice needs types. */
  readonly lostNames: ReadonlyMap<BindingSymbol, Diagnostic>;
  /** Uses of procedures within expressions. `inferTypes` reports them too. */
  readonly nestedCalls: ReadonlyMap<ast.Expr, ProcedureSymbol>;
  readonly globals: ReadonlyMap<string, AnySymbol>;
  readonly processes: ReadonlyMap<ast.ProcessDeclaration, ProcessSymbol>;
  /** Type declarations, constants, definitions, macros and procedures, each after those that it uses. */
  readonly order: readonly (ast.TypeDeclaration | ast.ConstDeclaration | Callable["declaration"])[];
  /** The specs that `refines` declarations name. Absent if reading or compiling one failed, which is reported. */
  readonly abstracts: ReadonlyMap<ast.RefinesDeclaration, ResolvedSpec>;
  /** The file table: the text of the spec, and those of the files that it imports. */
  readonly source: Source;
  /** The declarations in `spec` that come from other files. Their names are those of modules/flatten.ts. */
  readonly imported: ReadonlySet<ast.Declaration>;
  /** The imported files, and last the spec itself. */
  readonly parts: readonly Part[];
  /** All files that were read for it and for its abstract specs. */
  readonly files: readonly StoredFile[];
  /** In an abstract spec, the constants that take their types from the spec that refines it. */
  readonly retyped?: ReadonlyMap<ast.ConstDeclaration, IrType>;
}

/** The name of a label. Labels are no symbols, because only `at` and `goto` can refer to them. */
export interface LabelName {
  readonly kind: "label";
  readonly name: string;
  readonly span: Span;
}

/** Returns the kind of a name: "a variable", "a constant". */
export function describeKind(named: AnySymbol | LabelName): string {
  switch (named.kind) {
    case "const":
      return "a constant";
    case "variant":
      return `a variant of \`${named.type.name.text}\``;
    case "action":
      return "an action";
    case "local":
      return `a local variable of \`${named.process.name.text}\``;
    case "builtin":
      if (named.name === "time") return "a built-in type";
      return ["flushed", "now"].includes(named.name) ? "a built-in value" : "a built-in function";
    case "binding":
      return "a name bound here";
    default:
      return `a ${named.kind}`;
  }
}

export function declarationSpan(named: AnySymbol | LabelName): Span | undefined {
  switch (named.kind) {
    case "builtin":
      return undefined;
    case "label":
      return named.span;
    case "binding":
      return named.node.span;
    default:
      return named.declaration.name.span;
  }
}

export function declarationNote(named: AnySymbol | LabelName | undefined): readonly Note[] {
  const span = named && declarationSpan(named);
  if (named === undefined || span === undefined) return [];
  return [{ message: `\`${named.name}\` is ${named.kind === "binding" ? "bound" : "declared"} here`, span }];
}

/** The note of an error about something that occurs twice. */
export function firstNote(span: Span): readonly Note[] {
  return [{ message: "the first one is here", span }];
}

/** Returns the process that `P` or `P(i)` names. */
export function processNamedBy(e: ast.Expr, { symbolOf }: Pick<ResolvedSpec, "symbolOf">): ProcessSymbol | undefined {
  const symbol = symbolOf.get(e.kind === "call" ? e.callee : e);
  return symbol?.kind === "process" ? symbol : undefined;
}

/** True for a `var` parameter of a macro or a procedure. */
export function isVarParameter(symbol: AnySymbol | undefined): boolean {
  return symbol?.kind === "binding" && "isVariable" in symbol.node;
}

/** True for a `var` that ends with its step. */
export function isTemporary(symbol: AnySymbol | undefined): boolean {
  return symbol?.kind === "binding" && symbol.isVar === true && !symbol.isLasting;
}

export function isAssignable(symbol: AnySymbol): boolean {
  if (symbol.kind === "binding") return symbol.isVar ?? isVarParameter(symbol);
  return symbol.kind === "variable" || symbol.kind === "local";
}

/** Returns the arguments of the use of a macro or a procedure that are given for `var` parameters. */
export function varArgumentsOf(use: Call["use"], macro: AnySymbol | undefined): readonly ast.Expr[] {
  if (macro?.kind !== "macro" && macro?.kind !== "procedure") return [];
  return use.arguments.filter((_, i) => macro.declaration.parameters[i]?.isVariable);
}

export function isValue({ kind }: AnySymbol): boolean {
  return !["macro", "procedure", "action", "process", "claim", "constraint", "builtin"].includes(kind);
}

export interface Resolution {
  readonly resolved: ResolvedSpec;
  /** True if an import has failed. Then `diagnostics` say only why, and other errors mean nothing. */
  readonly isIncomplete: boolean;
  readonly diagnostics: readonly Diagnostic[];
}
