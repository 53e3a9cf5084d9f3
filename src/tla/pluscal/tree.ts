/*
 * The tree of a PlusCal algorithm. It locates labels, and yields `chksum(pcal)`, the CRC-32 of the translator's tree.
 * The translator prints that tree after it has changed it, so the files of this folder repeat those changes: macros
 * are expanded, labels added, clashing names renamed, and jumps in nested statements turned into assignments.
 */
import type { Diagnostic, Note } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";

/** Refuses an algorithm. Without diagnostics, it exceeds a limit of size. */
export class Unreadable extends Error {
  constructor(readonly diagnostics: readonly Diagnostic[] = []) {
    super();
  }
}

/** The limit for nested statements. */
export const MAX_DEPTH = 100;

export interface Named {
  readonly name: string;
  readonly span: Span;
}

/** Identifies a declaration of a bound name. */
export type Binder = symbol;

export interface Word {
  /** A string has its quotes. */
  text: string;
  column: number;
  /** Absent if the translator made the word. */
  span?: Span | undefined;
  /** Absent unless the word is a bound name. */
  binder?: Binder | undefined;
}

/** A TLA+ expression, as its tokens by line. The leftmost token is in column 0. */
export type Formula = Word[][];

export interface Assignment {
  name: string;
  /** The place of the name. Absent if the translator made the assignment. */
  readonly span?: Span | undefined;
  path: Formula;
  value: Formula;
}

export interface Statement {
  /** The keyword, or `assignment`, `callReturn` or `callGoto`. `await` is `when`. */
  readonly kind: string;
  label: string;
  /** The procedure that is called, the label of `goto`, or the name that `with` binds. */
  name: string;
  /** The label of `callGoto`, or the `=` or `\in` of `with`. */
  readonly detail: string;
  formulas: Formula[];
  assignments: Assignment[];
  /** The branches of `if` and `either`, or the body of `while` and `with`. */
  blocks: Statement[][];
  /** Its label, the calls of macros that it comes from, and its own text without its blocks. */
  spans: Span[];
  /** The outermost call of a macro that it comes from. */
  readonly macroCall?: Span;
  /** That of the name that `with` binds. */
  readonly binder?: Binder;
  /** The place of `name`. */
  readonly nameSpan?: Span;
  /** The place of the label of `callGoto`. */
  readonly detailSpan?: Span;
  /** True for an `if` or `either` with a label at any depth. Set when the jumps are replaced. */
  isSplit?: boolean;
}

export function statement(kind: string, fields: Partial<Statement> = {}): Statement {
  return { kind, label: "", name: "", detail: "", formulas: [], assignments: [], blocks: [], spans: [], ...fields };
}

export interface Variable {
  name: string;
  /** The place of the name. */
  readonly span: Span;
  readonly relation: string;
  value: Formula;
}

/** What the parser records while it reads a body. */
export interface Mentions {
  readonly minusLabels: string[];
  readonly plusLabels: string[];
  calls: string[];
  /** The calls without those that come from macros, which `pcal.trans` overlooks. They are never renamed. */
  readonly writtenCalls: Set<string>;
}

/** A procedure, a process, or the body of an algorithm without processes. */
export interface Routine {
  readonly kind: "procedure" | "process" | "main";
  name: string;
  /** The place of the name, which for `main` is that of the algorithm. */
  readonly span: Span;
  readonly parameters: readonly Variable[];
  readonly variables: readonly Variable[];
  readonly body: Statement[];
  readonly mentions: Mentions;
  readonly process?: { readonly fairness: string; readonly relation: string; readonly id: Formula };
}

export interface Program {
  readonly name: string;
  /** The place of the name. */
  readonly span: Span;
  /** True if a declaration has no initial value, and so has `defaultInitValue`. */
  readonly hasDefaultValue: boolean;
  readonly variables: readonly Variable[];
  readonly definitions: Formula;
  /** Their calls are already expanded, also those in other macros. */
  readonly macros: readonly (Named & { readonly body: readonly Statement[] })[];
  readonly procedures: readonly Routine[];
  /** The processes, or the one `main`. */
  readonly threads: readonly Routine[];
  /** The places that `pcal.trans` translates wrongly, and how. Each stage adds those that it finds. */
  readonly corrections: Note[];
}

/** Returns the expressions of a statement, without those in its blocks. */
export function formulasOf({ formulas, assignments }: Statement): Formula[] {
  return [...formulas, ...assignments.flatMap(({ path, value }) => [path, value])];
}

/** Returns the statements with all that are nested in them, in the order of the text. */
export function allStatements(statements: readonly Statement[]): Statement[] {
  const all: Statement[] = [];
  const add = (each: Statement): void => {
    all.push(each);
    for (const block of each.blocks) block.forEach(add);
  };
  statements.forEach(add);
  return all;
}

/** Splits statements into those before the first label, and a group for each label. */
export function splitAtLabels(statements: readonly Statement[]): { head: Statement[]; groups: Statement[][] } {
  const head: Statement[] = [];
  const groups: Statement[][] = [];
  for (const each of statements) {
    if (each.label !== "") groups.push([]);
    (groups.at(-1) ?? head).push(each);
  }
  return { head, groups };
}

/** True for `while TRUE`, which the translator does not test. */
export function isEndless({ kind, formulas }: Statement): boolean {
  const condition = kind === "while" ? formulas.flat(2).map(({ text }) => text) : [];
  return ["TRUE", "(TRUE)"].includes(condition.join(""));
}

export function hasInnerLabel({ blocks }: Statement): boolean {
  return blocks.some((block) => block.some((each) => each.label !== "" || hasInnerLabel(each)));
}

export function isJump({ kind }: Statement): boolean {
  return /^(goto|call|return)/.test(kind);
}

/** Returns the labels after `goto`, at any depth. */
export function targetsIn(block: readonly Statement[]): string[] {
  return allStatements(block).flatMap(({ kind, name, detail }) =>
    kind === "goto" ? [name] : kind === "callGoto" ? [detail] : [],
  );
}

/** An algorithm needs no `pc` if each process repeats one step for ever. */
export function controlOf({ procedures, threads }: Program): { readonly hasPc: boolean; readonly canEnd: boolean } {
  const jumps = [...procedures, ...threads].flatMap(({ body }) => targetsIn(body));
  // `while (TRUE) do` has parentheses, and does not count.
  const loops = ({ body }: Routine): boolean =>
    body.length === 1 && body.every((each) => isEndless(each) && each.formulas.flat(2).length === 1);
  const isOneStep = ({ body, mentions }: Routine): boolean =>
    !body.some(hasInnerLabel) && mentions.minusLabels.length + mentions.plusLabels.length === 0;
  return {
    hasPc: procedures.length > 0 || jumps.length > 0 || !threads.every(loops) || !threads.every(isOneStep),
    canEnd: !threads.some(loops) || jumps.includes("Done"),
  };
}

export function labelsOf({ body }: Routine): Named[] {
  return allStatements(body).flatMap(({ label: name, spans: [span] }) => (name && span ? [{ name, span }] : []));
}
