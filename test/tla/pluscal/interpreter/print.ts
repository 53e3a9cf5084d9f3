import {
  type Algorithm,
  type Binding,
  type Definition,
  type Expression,
  type Key,
  labelsIn,
  type Process,
  type Statement,
  UNWRITTEN,
} from "./tree.js";

export type Syntax = "P" | "C" | "C with few braces";

/** Keeps the lines of each part aligned with its first one, as lists of `/\` require. */
function aligned(texts: TemplateStringsArray, ...parts: string[]): string {
  return parts.reduce((text, part, at) => {
    const column = text.length - text.lastIndexOf("\n") - 1;
    return text + part.replaceAll("\n", `\n${" ".repeat(column)}`) + texts[at + 1];
  }, texts[0] ?? "");
}

function joined([first = "", ...others]: readonly string[], separator = ", "): string {
  return others.reduce((text, item) => aligned`${text}${separator}${item}`, first);
}

const list = (items: readonly Expression[]) => joined(items.map(expression));
const selector = (key: Key) => (typeof key === "string" ? `.${key}` : aligned`[${expression(key)}]`);
const binding = ({ name, isChoice, value }: Binding) =>
  aligned`${name} ${isChoice ? "\\in" : "="} ${expression(value)}`;

function definition({ name, parameters, body }: Definition): string {
  return aligned`${name}${parameters.length > 0 ? `(${joined(parameters)})` : ""} == ${expression(body)}`;
}

const OPEN = ["infix", "bullets", "IF", "CASE", "\\E", "\\A", "CHOOSE", "LET"];

function operand(node: Expression): string {
  return OPEN.includes(node.kind) ? aligned`(${expression(node)})` : expression(node);
}

/** The result has no outer parentheses: a translator has to add those that it needs. */
function expression(node: Expression): string {
  switch (node.kind) {
    case "literal":
      return typeof node.value === "string" ? `"${node.value}"` : String(node.value).toUpperCase();
    case "name":
      return node.name;
    case "apply":
      return node.arguments.length === 0 ? node.name : aligned`${node.name}(${list(node.arguments)})`;
    case "infix":
      return joined([node.left, node.right].map(operand), node.operator === ".." ? ".." : ` ${node.operator} `);
    case "bullets":
      return node.items.map((item) => aligned`${node.operator} ${expression(item)}`).join("\n");
    case "IF":
      return aligned`IF ${expression(node.test)} THEN ${expression(node.yes)} ELSE ${expression(node.no)}`;
    case "CASE":
      return aligned`CASE ${operand(node.test)} -> ${operand(node.yes)} [] OTHER -> ${operand(node.no)}`;
    case "set":
      return aligned`{${joined(node.items.map(operand))}}`;
    case "record":
    case "records": {
      const sign = node.kind === "record" ? "|->" : ":";
      return aligned`[${joined(node.fields.map(([field, value]) => aligned`${field} ${sign} ${expression(value)}`))}]`;
    }
    case "select":
      return aligned`${operand(node.from)}${selector(node.key)}`;
    case "EXCEPT":
      return aligned`[${operand(node.from)} EXCEPT !${selector(node.key)} = ${expression(node.value)}]`;
    case "\\E":
    case "\\A":
    case "image": {
      const [names, domain] = [joined(node.names), operand(node.domain)];
      const bounds = node.isTuple
        ? aligned`<<${names}>> \\in ${domain} \\X ${domain}`
        : aligned`${names} \\in ${domain}`;
      if (node.kind === "image") return aligned`{${operand(node.body)} : ${bounds}}`;
      return aligned`${node.kind} ${bounds} : ${expression(node.body)}`;
    }
    case "CHOOSE":
      return aligned`CHOOSE ${node.name} \\in ${expression(node.domain)} : ${expression(node.body)}`;
    case "filter":
      return aligned`{${node.name} \\in ${operand(node.domain)} : ${expression(node.body)}}`;
    case "function":
      return aligned`[${node.name} \\in ${expression(node.domain)} |-> ${expression(node.body)}]`;
    case "LET":
      return aligned`LET ${definition(node.definition)} IN ${expression(node.body)}`;
  }
}

/** Returns the lines of a block, between two line breaks. */
function sequence(block: readonly Statement[], syntax: Syntax): string {
  return `\n${block.map((each) => aligned`  ${labelled(each, syntax)};\n`).join("")}`;
}

function labelled(node: Statement, syntax: Syntax): string {
  const { label = UNWRITTEN } = node;
  return aligned`${label.startsWith(UNWRITTEN) ? "" : `${label}: `}${statement(node, syntax)}`;
}

/** True if the block is one statement that cannot take a following `else` or `or` as its own. */
function isClosed([first, ...others]: readonly Statement[]): boolean {
  if (first === undefined || others.length > 0 || first.kind === "if" || first.kind === "either") return false;
  return !("body" in first) || isClosed(first.body);
}

function statement(node: Statement, syntax: Syntax): string {
  const isP = syntax === "P";
  const end = isP ? `end ${node.kind}` : "";
  const head = (text: string, word: string) =>
    isP ? aligned`${node.kind} ${text} ${word}` : aligned`${node.kind} (${text})`;
  const clause = (block: Statement[]) => {
    if (isP) return sequence(block, syntax);
    if (syntax === "C" || !isClosed(block)) return ` {${sequence(block, syntax)}} `;
    return sequence(block, syntax).replace(/;\n$/, "\n");
  };
  switch (node.kind) {
    case "assign":
      return joined(
        node.parts.map(({ target, value }) => aligned`${expression(target)} := ${expression(value)}`),
        " || ",
      );
    case "if": {
      const [start, [next, ...others]] = [head(expression(node.test), "then") + clause(node.yes), node.no];
      if (next === undefined) return (start + end).trimEnd();
      if (next.kind === "if" && next.label === undefined && others.length === 0)
        return aligned`${start}${isP ? "els" : "else "}${statement(next, syntax)}`;
      return `${start}else${clause(node.no)}${end}`.trimEnd();
    }
    case "either":
      return `either${node.branches.map(clause).join("or")}${end}`.trimEnd();
    case "while":
      return (head(expression(node.test), "do") + clause(node.body) + end).trimEnd();
    case "with":
      return (head(joined(node.bindings.map(binding)), "do") + clause(node.body) + end).trimEnd();
    case "await":
    case "assert":
      return aligned`${node.kind} ${expression(node.test)}`;
    case "call":
    case "macro":
      return aligned`${node.kind === "call" ? "call " : ""}${node.name}(${list(node.arguments)})`;
    case "goto":
      return `goto ${node.target}`;
    case "skip":
    case "return":
      return node.kind;
  }
}

/** Returns the module `M`, which has the algorithm and no translation. */
export function printModule(
  { globals, definitions, macros, procedures, processes }: Algorithm,
  syntax: Syntax,
): string {
  const isP = syntax === "P";
  const variables = (all: Binding[]) => (all.length === 0 ? "" : aligned`\nvariables ${all.map(binding).join(",\n")};`);
  const block = (body: Statement[], end: string) =>
    isP ? `\nbegin${sequence(body, syntax)}${end}` : `\n{${sequence(body, syntax)}}`;
  const process = ({ name, identifier, fairness, locals, body }: Process) => {
    if (identifier === undefined) return block(body, "").trim();
    const head = binding({ name, ...identifier });
    return `${fairness} process ${isP ? head : `(${head})`}${variables(locals)}${block(body, "end process;")}`.trim();
  };
  const defined = definitions.map(definition).join("\n");
  const isFair = processes.some(({ identifier, fairness }) => identifier === undefined && fairness !== "");
  const labels = [...procedures, ...processes].flatMap(({ body }) => labelsIn(body));
  return [
    "---- MODULE M ----",
    `EXTENDS Integers, TLC${procedures.length > 0 ? ", Sequences" : ""}`,
    ...(labels.some((label) => label.startsWith(UNWRITTEN)) ? ["\\* PlusCal options (-label)"] : []),
    `(* --${isFair ? "fair " : ""}algorithm M${isP ? "" : " {"}${variables(globals)}`,
    ...(defined === "" ? [] : [isP ? `define\n${defined}\nend define;` : `define {\n${defined}\n}`]),
    ...macros.map(({ name, parameters, body }) => `macro ${name}(${joined(parameters)})${block(body, "end macro;")}`),
    ...procedures.map(({ name, parameters, hasDefaults, locals, body }) => {
      const declared = joined(parameters.map((parameter) => (hasDefaults ? `${parameter} = 0` : parameter)));
      return `procedure ${name}(${declared})${variables(locals)}${block(body, "end procedure;")}`;
    }),
    ...processes.map(process),
    `${isP ? "end algorithm" : "}"} *)`,
    "====",
  ].join("\n");
}
