/* The rules for labels (section 3.7 of the manual), as the generator needs them. */
import { present } from "../../../../src/core/base/present.js";
import {
  blocksOf,
  type Expression,
  type Macro,
  named,
  type Procedure,
  type Statement,
  statementsIn,
  variablesOf,
} from "./tree.js";

function rootOf(target: Expression): string {
  if (target.kind === "select") return rootOf(target.from);
  return target.kind === "name" ? target.name : "";
}

export const hasRepeats = (items: readonly unknown[]) => new Set(items).size < items.length;

/** Returns the names that a block assigns. A name is repeated if one path may assign it twice. */
export function assignedIn(block: readonly Statement[], macros: readonly Macro[]): string[] {
  return block.flatMap((statement) => {
    if (statement.kind === "assign") return [...new Set(statement.parts.map(({ target }) => rootOf(target)))];
    if (statement.kind === "macro") {
      const { parameters, body } = named(macros, statement.name);
      return assignedIn(body, macros).map((name) =>
        parameters.includes(name) ? rootOf(present(statement.arguments[parameters.indexOf(name)])) : name,
      );
    }
    const branches = blocksOf(statement).map((inner) => assignedIn(inner, macros));
    return branches.some(hasRepeats) ? branches.flat() : [...new Set(branches.flat())];
  });
}

const isJump = ({ kind }: Statement) => kind === "call" || kind === "goto" || kind === "return";

/** True if the statement needs a label, whatever the step has assigned. */
function isLabelForced(statement: Statement, previous: Statement | undefined): boolean {
  if (statement.kind === "while") return true;
  if (previous === undefined || previous.kind === "while") return false;
  if (previous.kind === "call") return statement.kind !== "return" && statement.kind !== "goto";
  return isJump(previous) || statementsIn(blocksOf(previous).flat()).some((each) => isJump(each) || "label" in each);
}

/** Adds the labels that a body needs. `isForced` says that a translator would add a label at the same place. */
export function addLabels(
  body: Statement[],
  procedure: Procedure | undefined,
  macros: readonly Macro[],
  newLabel: (isForced: boolean) => string,
): void {
  const leavesFrame = (each: Statement) =>
    each.kind === "return" || (each.kind === "call" && each.name === procedure?.name);
  const visit = (block: Statement[], before: string[]): string[] => {
    let assigned = before;
    for (const [at, statement] of block.entries()) {
      const blocks = statement.kind === "with" ? [] : blocksOf(statement);
      const whole = blocks.length > 0 ? [] : block.slice(at, at + (statement.kind === "call" ? 2 : 1));
      const own = assignedIn(whole.slice(0, 1), macros);
      if (procedure !== undefined && statementsIn(whole).some(leavesFrame)) own.push(...variablesOf(procedure));
      const isForced = statement === body[0] || isLabelForced(statement, block[at - 1]);
      // The translator adds no label to an empty macro, nor to the jump in `if (p) call F(); return`.
      if (isForced || own.some((name) => assigned.includes(name)))
        statement.label ??= newLabel(isForced && !["macro", "goto", "return"].includes(statement.kind));
      if (statement.label !== undefined) assigned = [];
      const inner = blocks.flatMap((each) => visit(each, assigned));
      assigned = statement.kind === "while" || statement.kind === "call" ? [] : [...assigned, ...own, ...inner];
    }
    return assigned;
  };
  visit(body, []);
}
