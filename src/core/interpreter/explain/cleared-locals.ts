import { unlessThrown } from "../../base/unless-thrown.js";
import { EvaluationFault } from "../../contracts/transition-system.js";
import { readsState } from "../../model/analysis/levels.js";
import type { Block, Expr, NamedBranch, Statement, Template } from "../../model/ir.js";
import { same, type Value } from "../../model/values/value.js";
import { blocksOf } from "../../model/visit.js";
import { evaluate } from "../semantics/expressions.js";
import { type Frame, UnboundName } from "../semantics/frame.js";

/*
 * A last step usually clears its locals, and "finishes job {job}" then means the job that it had. So a sentence that
 * would show `none`, `{}`, `[]` or an error because of a cleared local gets the earlier values of all cleared locals.
 *
 * A reset assigns a constant that is empty, or is the local's initial value. It clears the local unless the described
 * code can also end with a new value: in `if hit { got := cache } else { got := none }`, `none` is a result.
 */

/** The code that a sentence describes: that of a label, as far as it leads through these branches. */
export interface DescribedCode {
  readonly body: Block;
  readonly branches: readonly NamedBranch[];
}

/**
 * Returns the frame in which to format a sentence.
 *
 * @param after has the values after the step, and the names of the sentence
 * @param step the frame at the end of the step, with its records
 */
export function withClearedLocals(template: Template, after: Frame, step: Frame, code: DescribedCode): Frame {
  const cleared = [...valuesBeforeResets(step)].filter(([slot]) => !mayEndWithNewValue(slot, code, step));
  if (cleared.length === 0) return after;
  const earlier = cleared.reduce((frame, [slot, value]) => frame.assign(slot, value), after);
  const isLost = (part: Expr): boolean => {
    const [now, old] = [tryEvaluate(part, after), tryEvaluate(part, earlier)];
    return old !== undefined && (now === undefined || (isEmpty(now) && !isEmpty(old)));
  };
  for (let text: Template | undefined = template; text !== undefined; text = text.otherwise) {
    const { condition, parts } = text;
    if (condition !== undefined && isLost(condition)) return earlier;
    if (condition === undefined || tryEvaluate(condition, after) === true)
      return parts.some((part) => typeof part !== "string" && isLost(part)) ? earlier : after;
  }
  return after;
}

/** Returns, by slot, the earlier value of each local whose last assignments are resets. */
function valuesBeforeResets(step: Frame): ReadonlyMap<number, Value> {
  const values = new Map<number, Value>();
  for (const use of step.accesses?.uses() ?? []) {
    if (use.kind !== "write" || use.implicit || step.program.model.variables[use.slot]?.role.kind !== "local") continue;
    if (!isReset(use.slot, use.expr, step)) values.delete(use.slot);
    else if (!values.has(use.slot)) values.set(use.slot, use.oldVariable);
  }
  return values;
}

function mayEndWithNewValue(slot: number, { body, branches }: DescribedCode, step: Frame): boolean {
  const describedBlocks = (statement: Statement): readonly Block[] => {
    if (statement.kind !== "either") return blocksOf(statement);
    const taken = statement.branches.filter((_, at) =>
      statement.hasCrash ? at === Number(step.isCrash) : branches.some((each) => each === statement.names?.[at]),
    );
    return taken.length > 0 ? taken : statement.branches;
  };
  let mayEnd = false;
  /** True if the local may have a new value when the code after the block begins. */
  const follow = (block: Block, isNewAtStart: boolean): boolean => {
    let isNew = isNewAtStart;
    for (const statement of block) {
      if (statement.kind === "goto") {
        mayEnd ||= isNew;
        return false;
      }
      if (statement.kind === "assign" && statement.slot === slot && !statement.implicit)
        isNew = !isReset(slot, statement.value, step);
      const ends = describedBlocks(statement).map((inner) => follow(inner, isNew));
      if (ends.length > 0) isNew = ends.includes(true);
    }
    return isNew;
  };
  return follow(body, false) || mayEnd;
}

function isReset(slot: number, assigned: Expr, step: Frame): boolean {
  const value = constantValueOf(assigned, step);
  if (value === undefined) return false;
  if (isEmpty(value)) return true;
  const initial = step.program.model.initialisations.find((each) => each.slot === slot)?.initial;
  return initial?.kind === "value" && same(value, constantValueOf(initial.value, step) ?? null);
}

/** Undefined if the expression depends on the state, or on a name of the step. */
function constantValueOf(expr: Expr, step: Frame): Value | undefined {
  return readsState(expr, step.program.model) ? undefined : tryEvaluate(expr, step.withoutBindings());
}

function tryEvaluate(expr: Expr, frame: Frame): Value | undefined {
  return unlessThrown([EvaluationFault, UnboundName], () => evaluate(expr, frame));
}

function isEmpty(value: Value): boolean {
  return value === null || (typeof value === "object" && "isEmpty" in value && value.isEmpty());
}
