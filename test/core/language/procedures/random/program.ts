/* The tree of a random program, and its text. All stored values are numbers, and nearly all have the type V, 0..2. */

/** Returns the value of a name, or of its element. */
export type Read = (name: string, key?: number) => number;

export interface Term<T = number> {
  readonly text: string;
  value(read: Read): T;
}

export interface Place extends Term {
  readonly name: string;
  readonly key: Term | undefined;
}

export type Values = Record<string, number>;

export interface Binder extends Term<Values[]> {
  /** True for a set of symmetric values. Their bindings tell all elements apart. */
  readonly isUnordered?: boolean;
}

export type Block = readonly Statement[];

/** The statement that takes a value, or the result of a call. */
export type Sink =
  | { readonly kind: "drop" | "return" }
  | { readonly kind: "assign"; readonly target: Place }
  | { readonly kind: "let" | "var" | "typed var" | "local"; readonly name: string; readonly type?: string };

export type Statement =
  | { readonly kind: "label" | "receive"; readonly name: string }
  | { readonly kind: "goto"; label: string }
  | { readonly kind: "skip" | "break" | "continue" | "return" }
  | { readonly kind: "value"; readonly sink: Sink; readonly term: Term }
  | { readonly kind: "call"; readonly sink: Sink; readonly callee: Routine; readonly args: readonly (Term | Place)[] }
  | { readonly kind: "when" | "assert"; readonly condition: Term<boolean> }
  | { readonly kind: "send"; readonly term: Term }
  | { readonly kind: "if" | "while"; readonly condition: Term<boolean>; readonly blocks: readonly Block[] }
  | { readonly kind: "either"; readonly blocks: readonly Block[] }
  | { readonly kind: "match"; readonly term: Term; readonly name: string; readonly blocks: readonly Block[] }
  | { readonly kind: "pick" | "for"; readonly binder: Binder; readonly blocks: readonly Block[] };

export interface Parameter {
  readonly name: string;
  /** `own` is a `var` parameter that gets only private places, and `member` gets the parameter of the process. */
  readonly kind: "value" | "var" | "own" | "member";
  readonly type?: string;
}

export interface Routine {
  readonly kind: "process" | "procedure" | "def" | "action" | "init";
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly hasResult: boolean;
  readonly resultType?: string | undefined;
  readonly body: Block;
  readonly crash?: Block | undefined;
  /** The locals and value parameters of a procedure, with their values outside a call. */
  readonly blanks: Values;
  readonly mayTakeNoStep: boolean;
}

export interface Program {
  /** The number of members of the process `P`. */
  readonly members: number;
  readonly isSymmetric: boolean;
  /** True if code that runs in a step of another body may not be private. */
  readonly mayOffend: boolean;
  /** True if `on crash` may read the names of calls and loops. */
  readonly readsAtCrash: boolean;
  readonly routines: readonly Routine[];
}

export const GLOBALS = { g: 0, h: 1, "a[0]": 0, "a[1]": 1, "a[2]": 2, "m[1]": 0, "m[2]": 0, crashes: 0, acts: 0 };
export const PROCESS_LOCALS = { x: 0, y: 1, "b[0]": 0, "b[1]": 0, "b[2]": 0 };
export const CAPACITY = 2;
/** Begins the name of a temporary without a declared range. */
export const UNTYPED = "u";

export function statementsIn(block: Block): Block {
  return block.flatMap((s) => [s, ...("blocks" in s ? s.blocks.flatMap(statementsIn) : [])]);
}

export function takesStep(s: Statement): boolean {
  return s.kind === "label" || (s.kind === "call" && s.callee.kind === "procedure");
}

export function programText({ members, isSymmetric, routines }: Program): string {
  return `spec Random
type V = 0..2
type Id = ${isSymmetric ? "symmetric " : "1.."}${members}
${isSymmetric ? "type Tag = Of(id: Id) | Nobody" : ""}
var g: V = 0
var h: V = 1
var a: V -> V = [k in V: k]
var m: Id -> V = [k in Id: 0]
var crashes: V = 0
var acts: V = 0
channel c of V, fifo, max ${CAPACITY}
def plusG(n: int) = (n + g) mod 3
${routines.map(routineText).join("\n")}
`;
}

export function routineText({ kind, name, parameters, hasResult, resultType = "V", body, crash }: Routine): string {
  const list = parameters.map(parameterText).join(", ");
  if (kind === "init") return `init ${blockText(body)}`;
  if (kind === "action") return `action ${name} ${blockText(body)}`;
  if (kind !== "process") return `${kind} ${name}(${list})${hasResult ? `: ${resultType}` : ""} ${blockText(body)}`;
  const lines = ["var x: V = 0  var y: V = 1  var b: V -> V = [_: 0]", ...body.map(statementText)];
  if (crash) lines.push(`on crash ${blockText(crash)}`);
  return `process ${name}${list && "(i in Id)"} ${braced(lines)}`;
}

function parameterText({ name, kind, type = "V" }: Parameter): string {
  return { value: `${name}: ${type}`, var: `var ${name}: V`, own: `var ${name}: V`, member: `${name}: Id` }[kind];
}

function braced(lines: readonly string[]): string {
  return `{\n${lines.join("\n").replace(/^/gm, "  ")}\n}`;
}

function blockText(block: Block): string {
  return braced(block.map(statementText));
}

function sinkText(sink: Sink): string {
  if (sink.kind === "assign") return `${sink.target.text} := `;
  if (!("name" in sink)) return sink.kind === "return" ? "return " : "";
  const { kind, name, type = "V" } = sink;
  return kind === "let" || kind === "var" ? `${kind} ${name} = ` : `var ${name}: ${type} = `;
}

function statementText(s: Statement): string {
  const [first, second] = "blocks" in s ? s.blocks.map(blockText) : [];
  switch (s.kind) {
    case "label":
      return `${s.name}:`;
    case "goto":
      return `goto ${s.label}`;
    case "value":
      return sinkText(s.sink) + s.term.text;
    case "call":
      return `${sinkText(s.sink)}${s.callee.name}(${s.args.map(({ text }) => text).join(", ")})`;
    case "when":
    case "assert":
      return `${s.kind} ${s.condition.text}`;
    case "send":
      return `send ${s.term.text} to c`;
    case "receive":
      return `receive ${s.name} from c`;
    case "if":
    case "while":
      return `${s.kind} ${s.condition.text} ${first}${second ? ` else ${second}` : ""}`;
    case "either":
      return `either ${first} or ${second}`;
    case "match":
      return `match ${s.term.text} ${braced([`0: ${first},`, `${s.name}: ${second}`])}`;
    case "pick":
    case "for":
      return `${s.kind} ${s.binder.text} ${first}`;
    default:
      return s.kind;
  }
}
