/* Writes the action of a label. */
import type { Span } from "../../core/base/source.js";
import type { OldValues } from "./old-values.js";
import { enclosed } from "./parentheses.js";
import { type Assignment, allStatements, type Formula, type Program, type Statement } from "./tree.js";
import type { Part, Writer } from "./writer.js";

/** A longer name is kept by `UNCHANGED name`, not by `name' = name`. */
const MAX_REPEATED_NAME = 5;

export interface Scope {
  readonly program: Program;
  readonly oldValues: OldValues;
  /** All variables, in the order of `vars`. */
  readonly variables: readonly string[];
  /** The variables that have a value for each process. */
  readonly indexed: ReadonlySet<string>;
  /** Undefined if there are no processes. */
  readonly self: Part | undefined;
  readonly placeOf: (span: Span) => { readonly line: number; readonly column: number };
}

function assignedIn(block: readonly Statement[]): Set<string> {
  return new Set(allStatements(block).flatMap(({ assignments }) => assignments.map(({ name }) => name)));
}

export class ActionWriter {
  /** The variables that the statements so far have assigned. Later statements read them with a prime. */
  #assigned = new Set<string>();

  constructor(
    readonly out: Writer,
    readonly scope: Scope,
  ) {}

  action(body: readonly Statement[]): void {
    const assigned = assignedIn(body);
    const unchanged = this.scope.variables.filter((name) => !assigned.has(name));
    if (unchanged.length === 0) this.#body(body);
    else this.#conjunction(body, unchanged, true);
  }

  #body(block: readonly Statement[]): void {
    if (block.length === 1 && block[0] !== undefined) this.#statement(block[0]);
    else this.#conjunction(block, [], true);
  }

  #conjunction(block: readonly Statement[], unchanged: readonly string[], wraps: boolean): void {
    const item = this.out.list("/\\ ");
    if (block.length === 0) item("/\\ TRUE");
    for (const each of block) {
      item();
      this.#statement(each);
    }
    if (unchanged.length === 0) return;
    item();
    this.#unchanged(unchanged, wraps);
  }

  #unchanged(names: readonly string[], wraps: boolean): void {
    const { out } = this;
    const [only = ""] = names;
    if (names.length === 1) out.write(only.length > MAX_REPEATED_NAME ? `UNCHANGED ${only}` : `${only}' = ${only}`);
    else if (!wraps) out.write(`UNCHANGED <<${names.join(", ")}>>`);
    else {
      out.write("UNCHANGED << ");
      out.names(
        names.map((name) => ({ name })),
        0,
      );
      out.write(" >>");
    }
  }

  #statement(statement: Statement): void {
    const { out } = this;
    const {
      kind,
      formulas: [formula = []],
      spans,
    } = statement;
    out.from(spans.at(-1), () => {
      if (kind === "assignment") this.#assignments(statement.assignments);
      else if (kind === "if") this.#if(formula, statement.blocks);
      else if (kind === "either") this.#either(statement.blocks);
      else if (kind === "with") this.#with(formula, statement);
      else if (kind === "assert") this.#assert(formula, statement);
      else if (kind === "print") this.#write("PrintT(", formula, ")");
      else this.#write(kind === "when" ? formula : "TRUE");
    });
  }

  /** The user's expressions read the `pc` and `stack` of all processes, and those of the translator only its own. */
  #index(name: string, isOwn: boolean): Part[] {
    const { indexed, self, program } = this.scope;
    const isControl = name === "pc" || (name === "stack" && program.procedures.length > 0);
    const isIndexed = indexed.has(name) || (isOwn && isControl);
    return self !== undefined && isIndexed ? ["[", self, "]"] : [];
  }

  #write(...parts: readonly Part[]): void {
    for (const part of parts) {
      if (typeof part === "string") this.out.write(part);
      else {
        this.scope.oldValues.read(part, this.#assigned);
        this.out.formula(part, ({ text, span }) => [this.#assigned.has(text) ? "'" : "", ...this.#index(text, !span)]);
      }
    }
  }

  #assignments(assignments: readonly Assignment[]): void {
    const names = [...new Set(assignments.map(({ name }) => name))].sort();
    const item = this.out.list(names.length > 1 ? "/\\ " : "");
    // A recursive tail call without arguments assigns nothing.
    if (names.length === 0) this.out.write("TRUE");
    for (const name of names) {
      item();
      this.#assign(assignments.filter((each) => each.name === name));
    }
    for (const name of names) this.#assigned.add(name);
  }

  /** Writes the assignments to the parts of one variable. */
  #assign(parts: readonly Assignment[]): void {
    const { out } = this;
    const [first] = parts;
    if (first === undefined) return;
    const index = this.#index(first.name, true);
    if (first.name === "stack" && first.span && index.length === 0 && this.scope.self !== undefined)
      this.scope.program.corrections.push({ span: first.span, message: "assigns `stack[self]` here" });
    out.name(first);
    out.write("' = ");
    if (index.length === 0 && first.path.length === 0) {
      this.#write(...enclosed(first.value));
      return;
    }
    out.write(`[${first.name} EXCEPT `);
    const item = out.list("!");
    for (const [at, { path, value }] of parts.entries()) {
      item();
      out.write(...index);
      this.#write(path, " = ", value, at + 1 < parts.length ? "," : "]");
    }
  }

  /** Each branch keeps the variables that only the others assign. */
  #branches(blocks: readonly Statement[][], wraps: boolean, start: (index: number) => void): void {
    const before = this.#assigned;
    const all = assignedIn(blocks.flat());
    for (const [index, block] of blocks.entries()) {
      const own = assignedIn(block);
      this.#assigned = new Set(before);
      start(index);
      this.#conjunction(
        block,
        this.scope.variables.filter((name) => all.has(name) && !own.has(name)),
        wraps,
      );
    }
    this.#assigned = new Set([...before, ...all]);
  }

  #if(condition: Formula, blocks: readonly Statement[][]): void {
    const { column } = this.out;
    this.#write("IF ", condition);
    this.#branches(blocks, true, (index) => {
      this.out.breakLine(column + 3);
      this.out.write(index === 0 ? "THEN " : "ELSE ");
    });
  }

  #either(blocks: readonly Statement[][]): void {
    const item = this.out.list("\\/ ");
    this.#branches(blocks, false, () => item());
  }

  #with(value: Formula, { name, nameSpan, detail, blocks }: Statement): void {
    const { out } = this;
    const { column } = out;
    out.write(detail === "=" ? "LET " : "\\E ");
    out.name({ name, span: nameSpan });
    if (detail === "=") this.#write(" == ", value, " IN");
    else this.#write(" \\in ", value, ":");
    out.breakLine(column + 2);
    this.#body(blocks.flat());
  }

  #assert(condition: Formula, { spans, macroCall }: Statement): void {
    const { out } = this;
    const places = [...spans.slice(-1), ...(macroCall ? [macroCall] : [])].map(this.scope.placeOf);
    const place = places.map(({ line, column }) => `line ${line}, column ${column}`).join(" of macro called at ");
    const message = `"Failure of assertion at ${place}.")`;
    out.write("Assert(");
    const { column } = out;
    this.#write(condition, ", ");
    if (out.column + message.length >= out.width) out.breakLine(column);
    out.write(message);
  }
}
