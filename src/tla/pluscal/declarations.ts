/* Writes the declarations of a translation, `ProcSet` and `Init`. */
import { freeWords } from "./formulas.js";
import type { Fresh } from "./names.js";
import { enclosed, enclosedIfNeeded } from "./parentheses.js";
import type { Program, Routine, Variable } from "./tree.js";
import type { Part, Writer } from "./writer.js";

type Declared = Pick<Variable, "name" | "span">;

export function hasProcesses({ threads }: Program): boolean {
  return threads[0]?.kind === "process";
}

export function isProcessSet({ process }: Routine): boolean {
  return process !== undefined && process.relation !== "=";
}

export function localsOf({ parameters, variables }: Routine): Variable[] {
  return [...parameters, ...variables];
}

/** Returns the declared variables that have a value for each process. */
export function indexedVariables(program: Program): Set<string> {
  if (!hasProcesses(program)) return new Set();
  const { procedures, threads } = program;
  const locals = [...procedures, ...threads.filter(isProcessSet)].flatMap(localsOf).map(({ name }) => name);
  return new Set(locals);
}

/** Writes all that comes before `Init`, and returns the variables. */
export function writeDeclarations(out: Writer, program: Program, hasPc: boolean): string[] {
  const { procedures, threads, definitions, span } = program;
  const added = (name: string, isUsed: boolean): Declared[] => (isUsed ? [{ name, span }] : []);
  const globals = [...added("pc", hasPc), ...program.variables, ...added("stack", procedures.length > 0)];
  const locals = [...procedures, ...threads].flatMap(localsOf);
  const all = [...globals, ...locals];
  if (program.hasDefaultValue) {
    out.write("CONSTANT defaultInitValue");
    out.breakLine();
  }
  if (definitions.length > 0) {
    declare(out, globals);
    out.write("(* define statement *)");
    out.breakLine();
    out.endParagraph(definitions);
  }
  declare(out, definitions.length > 0 ? locals : all);
  out.write("vars == << ");
  out.names(all, 1);
  if (out.column + " >>".length >= out.width) out.breakLine("vars ==".length);
  out.endParagraph(" >>");
  if (hasProcesses(program)) writeProcSet(out, threads);
  return all.map(({ name }) => name);
}

function declare(out: Writer, variables: readonly Declared[]): void {
  if (variables.length > 0) {
    out.write(variables.length > 1 ? "VARIABLES " : "VARIABLE ");
    out.names(variables, 1);
    out.breakLine();
  }
  out.breakLine();
}

function writeProcSet(out: Writer, threads: readonly Routine[]): void {
  for (const [index, thread] of threads.entries()) {
    const [open, close] = isProcessSet(thread) ? ["(", ")"] : ["{", "}"];
    out.write(index === 0 ? "ProcSet == " : " \\cup ", open, thread.process?.id ?? [], close);
  }
  out.endParagraph();
}

export function writeInit(out: Writer, program: Program, hasPc: boolean, fresh: Fresh): void {
  const { procedures, threads } = program;
  const indexed = indexedVariables(program);
  // The names whose initial value can differ between the processes of one set.
  const varying = new Set(["self"]);
  out.write("Init == ");
  const item = out.list("/\\ ");
  const section = (title: string, variables: readonly Variable[], owner?: Routine): void => {
    if (variables.length > 0) item(`(* ${title} *)`);
    for (const each of variables) {
      item();
      const end = each.value.at(-1)?.at(-1)?.span?.end ?? each.span.end;
      const span = { start: each.span.start, end };
      const isDependent = indexed.has(each.name) && freeWords(each.value).some(({ text }) => varying.has(text));
      if (isDependent || (indexed.has(each.name) && each.relation !== "=")) varying.add(each.name);
      if (isDependent && each.relation !== "=")
        program.corrections.push({ span, message: "takes the set of one process for all" });
      out.from(span, () => initialize(out, each, owner, indexed, isDependent ? fresh : undefined));
    }
  };
  section("Global variables", program.variables);
  for (const each of procedures) section(`Procedure ${each.name}`, localsOf(each), each);
  for (const each of threads) section(`Process ${each.name}`, localsOf(each), each);
  if (procedures.length > 0) item(`/\\ stack = ${hasProcesses(program) ? "[self \\in ProcSet |-> << >>]" : "<< >>"}`);
  if (hasPc) {
    item("/\\ pc = ");
    writeFirstLabels(out, program);
  }
  out.endParagraph();
}

/** `fresh` is given if the value depends on the process. */
function initialize(
  out: Writer,
  variable: Variable,
  owner: Routine | undefined,
  indexed: ReadonlySet<string>,
  fresh: Fresh | undefined,
): void {
  const { name, relation, value } = variable;
  const ids = owner?.process?.id;
  const write = (before: Part[], self: Part[], after: string): void => {
    out.write(...before);
    out.formula(value, ({ text }) => (owner !== undefined && indexed.has(text) ? ["[", ...self, "]"] : []));
    out.write(after);
  };
  out.name(variable);
  out.write(relation === "=" ? " = " : " \\in ");
  if (!indexed.has(name)) out.write(...(ids === undefined ? enclosed(value) : enclosedIfNeeded(value)));
  else if (ids === undefined) write(["[ self \\in ProcSet |-> "], ["self"], "]");
  else if (relation === "=") write(["[self \\in ", ids, " |-> "], ["self"], "]");
  else if (fresh === undefined) write(["[", ids, " -> "], ["CHOOSE self \\in  ", ids, " : TRUE"], "]");
  else {
    const [choice, column] = [fresh(name), out.column];
    write([`{${choice} \\in [`, ids, " -> UNION {("], ["self"], ")");
    out.write(" : self \\in ", ids, "}] :");
    out.breakLine(column + 2);
    write(["\\A self \\in ", ids, ` : ${choice}[self] \\in (`], ["self"], ")}");
  }
}

function writeFirstLabels(out: Writer, program: Program): void {
  const { threads } = program;
  if (hasProcesses(program)) out.write("[self \\in ProcSet |-> ");
  const item = out.list("  [] ");
  for (const [index, thread] of threads.entries()) {
    if (threads.length > 1) {
      item(index === 0 ? "CASE " : undefined);
      out.write(isProcessSet(thread) ? "self \\in " : "self = ", thread.process?.id ?? [], " -> ");
    }
    out.write(`"${thread.body[0]?.label}"`);
  }
  if (hasProcesses(program)) out.write("]");
}
