/* The tree of an algorithm. It shares nothing with the translator, and no text is ever parsed into it. */

export type Operator = "+" | "-" | "*" | "%" | "=" | "#" | "<" | "/\\" | "\\/" | ".." | "\\in" | "\\cup";

export type Expression =
  | { kind: "literal"; value: number | boolean | string }
  | { kind: "name"; name: string }
  | { kind: "infix"; operator: Operator; left: Expression; right: Expression }
  | { kind: "bullets"; operator: "/\\" | "\\/"; items: Expression[] }
  | { kind: "IF" | "CASE"; test: Expression; yes: Expression; no: Expression }
  | { kind: "set"; items: Expression[] }
  | { kind: "record" | "records"; fields: [string, Expression][] }
  | { kind: "select"; from: Expression; key: Key }
  | { kind: "EXCEPT"; from: Expression; key: Key; value: Expression }
  | { kind: "\\E" | "\\A" | "image"; names: string[]; isTuple: boolean; domain: Expression; body: Expression }
  | { kind: "CHOOSE" | "filter" | "function"; name: string; domain: Expression; body: Expression }
  | { kind: "LET"; definition: Definition; body: Expression }
  | { kind: "apply"; name: string; arguments: Expression[] };

/** A field, or an index. */
export type Key = string | Expression;

export interface Definition {
  name: string;
  parameters: string[];
  body: Expression;
}

/** `name = value`, or `name \in value` if it is a choice. */
export interface Binding {
  name: string;
  isChoice: boolean;
  value: Expression;
}

export type Statement = { label?: string } & (
  | { kind: "assign"; parts: { target: Expression; value: Expression }[] }
  | { kind: "if"; test: Expression; yes: Statement[]; no: Statement[] }
  | { kind: "either"; branches: Statement[][] }
  | { kind: "while"; test: Expression; body: Statement[] }
  | { kind: "with"; bindings: Binding[]; body: Statement[] }
  | { kind: "await" | "assert"; test: Expression }
  | { kind: "call" | "macro"; name: string; arguments: Expression[] }
  | { kind: "goto"; target: string }
  | { kind: "skip" | "return" }
);

export interface Macro {
  name: string;
  parameters: string[];
  body: Statement[];
}

/** A procedure or a process. */
export interface Routine {
  name: string;
  locals: Binding[];
  body: Statement[];
}

export interface Procedure extends Routine {
  parameters: string[];
  /** True if the parameters are declared with a value. No step can read it. */
  hasDefaults: boolean;
}

export interface Process extends Routine {
  /** Undefined for the body of an algorithm without processes. */
  identifier: Omit<Binding, "name"> | undefined;
  fairness: "" | "fair" | "fair+";
}

export interface Algorithm {
  globals: Binding[];
  definitions: Definition[];
  macros: Macro[];
  procedures: Procedure[];
  processes: Process[];
}

/** Begins a label that the text leaves out, so that the translator has to add one in its place. */
export const UNWRITTEN = "?";

export function blocksOf(statement: Statement): Statement[][] {
  if (statement.kind === "if") return [statement.yes, statement.no];
  if (statement.kind === "either") return statement.branches;
  return "body" in statement ? [statement.body] : [];
}

export function statementsIn(block: readonly Statement[]): Statement[] {
  return block.flatMap((statement) => [statement, ...blocksOf(statement).flatMap(statementsIn)]);
}

export function labelsIn(block: readonly Statement[]): string[] {
  return statementsIn(block).flatMap(({ label }) => label ?? []);
}

export function variablesOf(routine: Routine | Procedure): string[] {
  return [...("parameters" in routine ? routine.parameters : []), ...routine.locals.map(({ name }) => name)];
}

export function named<T extends { readonly name: string }>(items: readonly T[], name: string): T {
  const item = items.find((each) => each.name === name);
  if (item === undefined) throw new Error(`${name} is not declared`);
  return item;
}
