/* Writes the definitions of a translation, in their order. */
import { ActionWriter, type Scope } from "./actions.js";
import { hasProcesses, indexedVariables, isProcessSet, writeDeclarations, writeInit } from "./declarations.js";
import { writeSpec } from "./fairness.js";
import { findReentrant, Jumps } from "./jumps.js";
import type { Fresh } from "./names.js";
import type { ReadProgram } from "./read.js";
import { controlOf, type Program } from "./tree.js";
import type { Writer } from "./writer.js";

/** The column of the later disjuncts of `Next`. */
const NEXT_INDENT = 11;
/** The columns of a line that the procedures in `Next` leave free. */
const CALLS_MARGIN = 36;

/** Replaces the jumps in the tree as it goes, which leaves the tree that `chksum(pcal)` is made of. */
export function writeDefinitions(
  out: Writer,
  read: ReadProgram,
  fresh: Fresh,
  context: Pick<Scope, "placeOf" | "oldValues">,
): void {
  const { program, options, isFair } = read;
  const { hasPc, canEnd } = controlOf(program);
  const variables = writeDeclarations(out, program, hasPc);
  writeInit(out, program, hasPc, fresh);
  const indexed = indexedVariables(program);
  const reentrant = findReentrant(program.procedures);
  const labels = [...program.procedures, ...program.threads].map((routine) => {
    const self = routine.process?.relation === "=" ? routine.process.id : "self";
    const scope = { program, variables, indexed, self: hasProcesses(program) ? self : undefined, ...context };
    return writeRoutine(out, new Jumps(program, routine, reentrant.has(routine)), scope, hasPc);
  });
  const stutters = canEnd && !options.noDoneDisjunct;
  const done = hasProcesses(program) ? '\\A self \\in ProcSet: pc[self] = "Done"' : 'pc = "Done"';
  if (stutters) writeTerminating(out, done, hasProcesses(program));
  if (hasPc || hasProcesses(program)) writeNext(out, program, labels.at(-1) ?? [], stutters);
  writeSpec(out, program, options, isFair);
  if (canEnd) out.endParagraph(`Termination == <>(${done})`);
}

/** Writes an action for each label, and their disjunction. Returns the labels. */
function writeRoutine(out: Writer, jumps: Jumps, scope: Scope, hasPc: boolean): string[] {
  const { routine } = jumps;
  const operand = scope.self === "self" ? "(self)" : "";
  const steps = jumps.replaceAll();
  for (const { label, span, body } of steps) {
    out.from(span, () => {
      out.name(hasPc ? { name: label, span } : { name: routine.name || "Next", span: routine.span });
      out.write(`${operand} == `);
      new ActionWriter(out, scope).action(hasPc ? body : body.slice(1, -1));
    });
    out.endParagraph();
  }
  const actions = steps.map(({ label }) => label + operand);
  if (hasPc && routine.kind !== "main") {
    out.from(routine.span, () => {
      out.name(routine);
      out.write(`${operand} == `);
      writeDisjunction(out, actions, out.column + 3, out.width - 3);
    });
    out.endParagraph();
  }
  return actions;
}

/** The first line ends by column `firstEnd`, and the others, which start at `indent`, by `laterEnd`. */
function writeDisjunction(
  out: Writer,
  actions: readonly string[],
  indent: number,
  firstEnd: number,
  laterEnd = firstEnd,
): void {
  let end = firstEnd;
  for (const [index, action] of actions.entries()) {
    if (index > 0 && out.column + ` \\/ ${action}`.length > end) {
      out.breakLine(indent - 1);
      end = laterEnd;
    }
    out.write(index > 0 ? " \\/ " : "", action);
  }
}

function writeTerminating(out: Writer, done: string, isList: boolean): void {
  out.write("(* Allow infinite stuttering to prevent deadlock on termination. *)");
  out.breakLine();
  out.write("Terminating == ");
  if (isList) {
    const item = out.list("/\\ ");
    item(`/\\ ${done}`);
    item();
  } else out.write(`${done} /\\ `);
  out.endParagraph("UNCHANGED vars");
}

function writeNext(out: Writer, program: Program, mainActions: readonly string[], stutters: boolean): void {
  const procedures = program.procedures.map(({ name }) => name);
  const singles = program.threads.filter((each) => !isProcessSet(each)).map(({ name }) => name);
  out.write("Next == ");
  const actions = hasProcesses(program) ? singles : [...procedures, ...mainActions];
  writeDisjunction(out, actions, NEXT_INDENT, out.width - 3, out.width + 3);
  let count = singles.length;
  const item = (text: string): void => {
    if (count++ > 0) out.breakLine(NEXT_INDENT);
    out.write(count > 1 ? "\\/ " : "", text);
  };
  if (hasProcesses(program) && procedures.length > 0) {
    item("(\\E self \\in ProcSet: ");
    writeCalls(
      out,
      procedures.map((name) => `${name}(self)`),
    );
  }
  for (const { name, process } of program.threads.filter(isProcessSet)) {
    item("(\\E self \\in ");
    out.write(process?.id ?? [], `: ${name}(self))`);
  }
  if (stutters) item("Terminating");
  out.endParagraph();
}

/** Writes the disjunction of the procedures, which has bullets if it takes several lines. */
function writeCalls(out: Writer, actions: readonly string[]): void {
  const lines = fill(actions, out.width - CALLS_MARGIN);
  const item = out.list(lines.length > 1 ? " \\/ " : "");
  for (const line of lines) {
    item();
    out.write(line);
  }
  out.write(")");
}

/** Joins actions by `\/` into lines of at most `width` characters. */
function fill(actions: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const action of actions) {
    const longer = `${lines.at(-1)} \\/ ${action}`;
    if (lines.length > 0 && longer.length <= width) lines.splice(-1, 1, longer);
    else lines.push(action);
  }
  return lines;
}
