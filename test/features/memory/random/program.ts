/* Programs over shared cells, and their text as a spec. Each value is 0, 1 or 2, and a condition is 0 or 1. */

export type Level = "sequential" | "tso" | "safe";

/** `f` and `o` are functions with the keys 0 and 1. `r` is a record, whose fields count as such keys. */
export type Table = "f" | "o" | "r";
export type Place = { readonly variable: "x" | "y" } | { readonly variable: Table; readonly key: Term };
export type Operator = "==" | "!=" | "<" | "-" | "mod";
export type Loop = "forall" | "exists" | "sum" | "fold" | "max";

export type Term =
  | { readonly kind: "number"; readonly value: number }
  /** The parameter `i`, the local `v`, the ghost `g`, or a name within a step. */
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "read"; readonly place: Place }
  | { readonly kind: Operator | "and" | "or" | "=>"; readonly left: Term; readonly right: Term }
  | { readonly kind: "conditional"; readonly condition: Term; readonly yes: Term; readonly no: Term }
  | { readonly kind: Loop; readonly name: string; readonly body: Term }
  /** Compares a whole table with one that has `value` in both cells. */
  | { readonly kind: "whole"; readonly table: Table; readonly value: number }
  | { readonly kind: "call"; readonly argument: Term };

export type Block = readonly Statement[];

export type Statement =
  | { readonly kind: ":=" | "+="; readonly place: Place; readonly value: Term }
  /** Assigns a whole table, with `value` in both cells. */
  | { readonly kind: "fill"; readonly table: Table; readonly value: number }
  | { readonly kind: "local" | "ghost" | "send" | "when" | "assert"; readonly value: Term }
  | { readonly kind: "var" | "temporary"; readonly name: string; readonly value: Term }
  | { readonly kind: "receive"; readonly name: string }
  | { readonly kind: "if"; readonly condition: Term; readonly blocks: readonly [Block, Block] }
  | { readonly kind: "either"; readonly blocks: readonly [Block, Block] }
  | { readonly kind: "for" | "pick"; readonly name: string; readonly blocks: readonly [Block] }
  | { readonly kind: "break" }
  /** The label after the last one is `done`. */
  | { readonly kind: "goto"; readonly label: number };

export interface Step {
  readonly body: Block;
  readonly isAtomic: boolean;
  readonly hasFence: boolean;
}

export interface Process {
  readonly name: string;
  /** True if it has the parameter `i`, and so two instances. */
  readonly isPair: boolean;
  readonly steps: readonly Step[];
  readonly crash: Block | undefined;
}

export interface Program {
  readonly level: Level;
  /** The number of writes that can wait in one process. */
  readonly max: number;
  readonly isSymmetric: boolean;
  /** The body of the definition `d(a)`. */
  readonly definition: Term;
  readonly processes: readonly Process[];
}

export const number = (value: number): Term => ({ kind: "number", value });

export function statementsIn(block: Block): Block {
  return block.flatMap((each) => [each, ...("blocks" in each ? each.blocks.flatMap(statementsIn) : [])]);
}

export function statementsOf({ steps, crash = [] }: Process): Block {
  return statementsIn([...steps.flatMap(({ body }) => body), ...crash]);
}

export function labelText({ steps }: Process, label: number): string {
  return label < steps.length ? `l${label}` : "done";
}

function placeText(place: Place): string {
  if (!("key" in place)) return place.variable;
  return place.variable === "r" ? `r.k${termText(place.key)}` : `${place.variable}[${termText(place.key)}]`;
}

function tableText(table: Table, value: number): string {
  return table === "r" ? `{k0: ${value}, k1: ${value}}` : `[k in K: ${value}]`;
}

function termText(term: Term): string {
  switch (term.kind) {
    case "number":
      return String(term.value);
    case "name":
      return term.name;
    case "read":
      return placeText(term.place);
    case "conditional":
      return `(if ${termText(term.condition)} then ${termText(term.yes)} else ${termText(term.no)})`;
    case "forall":
    case "exists":
      return `(${term.kind} ${term.name} in K: ${termText(term.body)})`;
    case "sum":
      return `sum(${termText(term.body)} for ${term.name} in K)`;
    case "fold":
      return `(fold ${term.name}s = 0 for ${term.name} in K: ${term.name}s + ${termText(term.body)})`;
    case "max":
      return `max({${termText(term.body)} for ${term.name} in K})`;
    case "whole":
      return `(${term.table} == ${tableText(term.table, term.value)})`;
    case "call":
      return `d(${termText(term.argument)})`;
    default:
      return `(${termText(term.left)} ${term.kind} ${termText(term.right)})`;
  }
}

function statementText(statement: Statement, process: Process): string {
  const blocks = "blocks" in statement ? statement.blocks.map((block) => `{ ${blockText(block, process)} }`) : [];
  switch (statement.kind) {
    case ":=":
    case "+=":
      return `${placeText(statement.place)} ${statement.kind} ${termText(statement.value)}`;
    case "fill":
      return `${statement.table} := ${tableText(statement.table, statement.value)}`;
    case "local":
      return `v := ${termText(statement.value)}`;
    case "ghost":
      return `g := ${termText(statement.value)}`;
    case "send":
      return `send ${termText(statement.value)} to c`;
    case "when":
    case "assert":
      return `${statement.kind} ${termText(statement.value)}`;
    case "var":
      return `var ${statement.name}: V = ${termText(statement.value)}`;
    case "temporary":
      return `${statement.name} := ${termText(statement.value)}`;
    case "receive":
      return `receive ${statement.name} from c`;
    case "if":
      return `if ${termText(statement.condition)} ${blocks.join(" else ")}`;
    case "either":
      return `either ${blocks.join(" or ")}`;
    case "for":
    case "pick":
      return `${statement.kind} ${statement.name} in K ${blocks[0]}`;
    case "break":
      return "break";
    case "goto":
      return `goto ${labelText(process, statement.label)}`;
  }
}

function blockText(block: Block, process: Process): string {
  return block.map((statement) => statementText(statement, process)).join("; ") || "skip";
}

function processLines(process: Process): readonly string[] {
  return [
    `fair process ${process.name}${process.isPair ? "(i in K)" : ""} {`,
    "  var v: V = 0",
    ...process.steps.map(({ body }, label) => `  l${label}: ${blockText(body, process)}`),
    ...(process.crash ? [`  on crash { ${blockText(process.crash, process)} }`] : []),
    "}",
  ];
}

function modelText({ level, max, processes }: Program): string {
  const clause = (words: string, flag: "isAtomic" | "hasFence") => {
    const labels = processes.flatMap(({ name, steps }) =>
      steps.flatMap((step, label) => (step[flag] ? [`${name}.l${label}`] : [])),
    );
    return labels.length > 0 ? `  ${words} ${labels.join(", ")}` : "";
  };
  const memory = `memory ${level}${level === "tso" ? ` max ${max}` : ""} except g`;
  return `model machine { ${memory}${clause("atomic", "isAtomic")}${clause("fence before", "hasFence")} }`;
}

export function programText(program: Program): string {
  return [
    "spec Random",
    `type K = ${program.isSymmetric ? "symmetric 2" : "0..1"}  type V = 0..2`,
    "var x: V = 0  var y: V = 0  var f: K -> V = [_: 0]  var o: K -> V = [_: 0]",
    "var r: {k0: V, k1: V} = {k0: 0, k1: 0}  var g: V = 0",
    ...(program.level === "sequential" ? ["channel c of V, fifo"] : []),
    `def d(a: int) = ${termText(program.definition)}`,
    ...program.processes.flatMap(processLines),
    modelText(program),
  ].join("\n");
}
