/* Writes `Spec`, with the fairness of each process and of the procedures that it calls. */
import { hasProcesses, isProcessSet } from "./declarations.js";
import type { PlusCalOptions } from "./options.js";
import type { Formula, Program, Routine } from "./tree.js";
import { Writer } from "./writer.js";

export function writeSpec(out: Writer, program: Program, { fairness }: PlusCalOptions, isFair: boolean): void {
  if (fairness === "nof" && (hasProcesses(program) || !isFair)) {
    out.endParagraph("Spec == Init /\\ [][Next]_vars");
    return;
  }
  const isNextFair = isFair || fairness === "wfNext" || (!hasProcesses(program) && fairness !== undefined);
  const fair = program.threads.filter(({ process }) => process !== undefined && process.fairness !== "unfair");
  out.write("Spec == ");
  const item = out.list(isNextFair || fair.length > 0 ? "/\\ " : "");
  item();
  out.write("Init /\\ [][Next]_vars");
  if (isNextFair) item("/\\ WF_vars(Next)");
  for (const thread of fair) {
    item();
    out.from(thread.span, () => writeFairness(out, thread, program.procedures));
  }
  out.endParagraph();
}

function writeFairness(out: Writer, thread: Routine, procedures: readonly Routine[]): void {
  const { id = [], fairness } = thread.process ?? {};
  const isSet = isProcessSet(thread);
  const { column } = out;
  if (isSet) out.write("\\A self \\in ", id, " : ");
  else if (id.length > 1) {
    out.write("LET self == ", id);
    out.breakLine(column);
    out.write("IN ");
  }
  const self = isSet || id.length > 1 ? "self" : lineOf(id);
  const called = thread.mentions.calls.flatMap((name) => procedures.filter((each) => each.name === name));
  const groups = [thread, ...called].map((each) => conditionsOf(each, self, fairness === "sf"));
  const [own = [], ...others] = groups;
  // The translator counts neither the quantifier nor most of the `/\`.
  const parts = [...own, ...others.map((group) => group.join(" /\\ "))];
  if (parts.length === 1 || column + parts.join("").length <= out.width) out.write(parts.join(" /\\ "));
  else writeGroups(out, groups);
}

function writeGroups(out: Writer, groups: readonly (readonly string[])[]): void {
  const indent = out.column;
  for (const [index, group] of groups.entries()) {
    const isOneLine = indent + `/\\ ${group.join(" /\\ ")}`.length <= out.width;
    for (const [at, line] of (isOneLine ? [group.join(" /\\ ")] : group).entries()) {
      if (at > 0) out.breakLine(indent);
      out.write("/\\ ", line);
    }
    if (index + 1 === groups.length) return;
    // The translator continues the line after a procedure that it has split.
    if (isOneLine || index === 0) out.breakLine(indent);
    else out.write(" ".repeat(indent));
  }
}

/** Returns the fairness of a process or procedure, and then that of its labels with `+`, if it has some. */
function conditionsOf(routine: Routine, self: string, isStrong: boolean): string[] {
  const { minusLabels, plusLabels } = routine.mentions;
  const operand = routine.kind === "procedure" || isProcessSet(routine) ? `(${self})` : "";
  const excluded = minusLabels.map((label) => `"${label}"`).join(", ");
  const test = minusLabels.length === 1 ? `# ${excluded}` : `\\notin {${excluded}}`;
  const guard = minusLabels.length === 0 ? "" : `(pc[${self}] ${test}) /\\ `;
  const whole = `${isStrong ? "SF" : "WF"}_vars(${guard}${routine.name}${operand})`;
  if (isStrong || plusLabels.length === 0) return [whole];
  return [whole, plusLabels.map((label) => `SF_vars(${label}${operand})`).join(" /\\ ")];
}

function lineOf(formula: Formula): string {
  const out = new Writer(0);
  out.endParagraph(formula);
  return out.lines.join("");
}
