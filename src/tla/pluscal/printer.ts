/* Prints a tree as the translator does. Every space counts for the checksum, so the uneven layout is intended. */
import {
  type Assignment,
  type Formula,
  type Program,
  type Routine,
  type Statement,
  splitAtLabels,
  type Variable,
} from "./tree.js";

/** Returns a text for an indentation. */
type Printer = (indent: number) => string;

function lineBreak(indent: number): string {
  return `\n${" ".repeat(indent)}`;
}

function sequence(items: readonly Printer[], padding = ""): Printer {
  return (indent) => {
    const inner = indent + 2 + padding.length;
    return `<<${padding}${items.map((item) => item(inner)).join(`, ${lineBreak(inner)}`)}${padding}>>`;
  };
}

/** A line of a record: a text, or the name of a field, its value and the text after it. */
type Line = string | readonly [field: string, value: Printer, end: string];

function record(...lines: readonly Line[]): Printer {
  const print = (line: Line, indent: number): string =>
    typeof line === "string" ? line : `${line[0]} |-> ${line[1](indent + line[0].length + 5)}${line[2]}`;
  return (indent) => lines.map((line) => print(line, indent)).join(lineBreak(indent));
}

function formula(lines: Formula = []): string {
  const words = lines.map((line) =>
    line.map(({ text, column }) => {
      if (text.startsWith('"')) return `"\\"", ${text}, "\\""`;
      if (text === "/\\" || text === "\\/") return `"(col${column}) ${text.replace("\\", "\\\\")}"`;
      return text.startsWith("\\") ? `"\\${text}"` : `"${text}"`;
    }),
  );
  return `<< ${words.map((line, index) => (index > 0 && line.length > 0 ? ", " : "") + line.join(", ")).join("\n")} >>`;
}

function relation(text: string): string {
  return text === "=" ? '"="' : '"\\\\in"';
}

function variables(list: readonly Variable[]): Printer {
  const line = (each: Variable): string =>
    `[var |-> "${each.name}", eqOrIn |-> ${relation(each.relation)}, val |-> ${formula(each.value)}]`;
  return sequence(list.map((each) => record(line(each))));
}

function assignment({ name, path, value }: Assignment): Printer {
  return record(`[lhs |-> [var |-> "${name}", sub |-> ${formula(path)}],`, ` rhs |-> ${formula(value)}]`);
}

export function printProgram({ name, variables: globals, definitions, procedures, threads }: Program): string {
  const [main] = threads;
  const gap = main?.kind === "main" ? " " : "";
  return record(
    `[type    ${gap}|-> "${gap === "" ? "multiprocess" : "uniprocess"}", `,
    ` name  |-> "${name}", `,
    [` decls${gap}`, variables(globals), ","],
    ` defs  ${gap}|-> ${formula(definitions)},`,
    [` prcds${gap}`, sequence(procedures.map(routine)), ","],
    main?.kind === "main"
      ? [" body ", new Statements("").labelled(main.body), "]"]
      : [" procs", sequence(threads.map(routine)), "]"],
  )(0);
}

function routine({ name, mentions, process, parameters, variables: locals, body }: Routine): Printer {
  const names = (list: readonly string[]): string => `<<${list.map((each) => `"${each}"`).join(", ")}>>`;
  const mentioned =
    `minusLabels |-> ${names(mentions.minusLabels)}, plusLabels |->${names(mentions.plusLabels)}, ` +
    `proceduresCalled |->${names(mentions.calls)},`;
  const head: Line[] =
    process === undefined
      ? [`[name   |-> "${name}", `, mentioned, [" params", variables(parameters), ","]]
      : [
          `[name   |-> "${name}",`,
          ` fairness |-> "${process.fairness}", ${mentioned}`,
          ` eqOrIn |-> ${relation(process.relation)},`,
          ` id     |-> ${formula(process.id)},`,
        ];
  return record(...head, [" decls ", variables(locals), ","], [" body  ", new Statements(name).labelled(body), "]"]);
}

class Statements {
  constructor(readonly procedure: string) {}

  /** Prints the statements from the first label on. */
  labelled(block: readonly Statement[] = []): Printer {
    const group = (statements: readonly Statement[]): Printer =>
      record(`[label |-> "${statements[0]?.label}",`, [" stmts", this.#all(statements), "]"]);
    return sequence(splitAtLabels(block).groups.map(group));
  }

  /** Prints the statements before the first label. */
  #head(block: readonly Statement[] = []): Printer {
    return this.#all(splitAtLabels(block).head);
  }

  #all(block: readonly Statement[]): Printer {
    return sequence(block.map((each) => record(...this.#lines(each))));
  }

  #lines(statement: Statement): Line[] {
    const { kind, name, detail, formulas, assignments, blocks } = statement;
    const [first, second] = blocks;
    const test = `|-> ${formula(formulas[0])},`;
    const operands = sequence(formulas.map((each) => record(formula(each))));
    const callee = ` to       |-> "${name}",`;
    switch (kind) {
      case "assignment":
        return ['[type |-> "assignment",', [" ass ", sequence(assignments.map(assignment)), "]"]];
      case "while": {
        const head = ['[type    |-> "while", ', ` test    ${test}`];
        return [...head, [" labDo  ", this.labelled(first), ","], [" unlabDo", this.#head(first), "]"]];
      }
      case "if":
        if (statement.isSplit) return ['[type      |-> "labelIf",', ` test      ${test}`, ...this.#if(blocks)];
        return [
          '[type    |-> "if", ',
          ` test    ${test}`,
          [" then", this.#head(first), ","],
          [" else", this.#head(second), "]"],
        ];
      case "either":
        return this.#either(statement);
      case "with": {
        const binding = [` var    |-> "${name}",`, ` eqOrIn |-> ${relation(detail)},`, ` exp    ${test}`];
        return ['[type   |-> "with", ', ...binding, [" do    ", this.#head(first), "]"]];
      }
      case "call":
        return ['[type     |-> "call",', ' returnTo |-> "",', callee, [" args    ", operands, "]"]];
      case "callReturn":
      case "callGoto": {
        const origin = kind === "callGoto" ? ` after    |-> "${detail}",` : ` from     |-> "${this.procedure}",`;
        const args: Printer = (indent) => `${operands(indent)}]${lineBreak(indent)}`;
        return [`[type     |-> "${kind}",`, origin, callee, ["args    ", args, ""]];
      }
      case "return":
        return [`[type |-> "return", from |-> "${this.procedure}"]`];
      case "goto":
        return [`[type |-> "goto",  to |-> "${name}"]`];
      case "skip":
        return ['[type |-> "skip"]'];
      default:
        return [`[type |-> "${kind}", `, ` exp |-> ${formula(formulas[0])}]`];
    }
  }

  #if([first, second]: readonly Statement[][]): Line[] {
    return [
      [" unlabThen", this.#head(first), ","],
      [" labThen  ", this.labelled(first), ","],
      [" unlabElse", this.#head(second), ","],
      [" labElse  ", this.labelled(second), "]"],
      "",
    ];
  }

  #either(statement: Statement): Line[] {
    const { blocks } = statement;
    if (!statement.isSplit) {
      const branches = blocks.map((block) => this.#head(block));
      return ['[type |-> "either", ', [" ors ", sequence(branches, " "), "]"]];
    }
    const clause = (block: readonly Statement[]): Printer =>
      record(["[unlabOr", this.#head(block), ","], [" labOr  ", this.labelled(block), "]"], "");
    return ['[type    |-> "labelEither",', [" clauses", sequence(blocks.map(clause)), "]"], ""];
  }
}
