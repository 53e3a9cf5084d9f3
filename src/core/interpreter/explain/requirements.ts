import { present } from "../../base/present.js";
import { FAR, gapBetween, type Requirement } from "../../contracts/nearest-first.js";
import { resultOrFault } from "../../contracts/transition-system.js";
import type { Block, Expr, Stepper, StepReference } from "../../model/ir.js";
import { same, type Value } from "../../model/values/value.js";
import { forEachChoice } from "../semantics/binders.js";
import type { BlockingPoint } from "../semantics/branches.js";
import { evaluate, holds } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";
import { bindArguments } from "../semantics/sets.js";
import { withinWork } from "../semantics/work.js";

const CONJUNCT_WORK = 10_000;

/** Lists the guards and mailboxes that a branch has passed, and the conjuncts of the adjacent guards that follow. */
export function requirementsAt(point: BlockingPoint, frame: Frame): readonly Requirement[] {
  const executed = frame.accesses?.executed() ?? [];
  const blocks = executed.filter((code): code is Block => Array.isArray(code));
  const quiet = frame.withoutTrail();
  const passed = executed.slice(0, -1).flatMap((code) => {
    if (!("kind" in code)) return [];
    if (code.kind === "when") return conjunctsOf(code.condition, quiet, true);
    const isOfState = code.kind === "pick" && code.binders.some(({ set }) => frame.summaryOf(set).isFlexible);
    return code.kind === "receive" || isOfState ? { text: `${code.span.start}`, gap: 0 } : [];
  });
  if (point.kind !== "when") return [...passed, { text: `${point.span.start}`, gap: FAR }];
  const open: Requirement[] = [];
  const block = blocks.findLast((each) => each.includes(point)) ?? [point];
  for (const statement of block.slice(block.indexOf(point))) {
    if (statement.kind !== "when") break;
    open.push(...conjunctsOf(statement.condition, quiet, false));
  }
  return [...passed, ...open];
}

/** A conjunct after a false one can have an error, or be too costly. It then counts as false. */
function conjunctsOf(expr: Expr, frame: Frame, isPassed: boolean): readonly Requirement[] {
  if (expr.kind === "and") return [expr.left, expr.right].flatMap((side) => conjunctsOf(side, frame, isPassed));
  const isFixed = !frame.summaryOf(expr).isFlexible;
  const text = frame.text(expr.span);
  const rate = (): readonly Requirement[] => {
    const body = expr.kind === "call" ? present(frame.program.model.definitions[expr.definition]).body : undefined;
    if (expr.kind === "call" && body?.kind === "and" && !isFixed)
      return conjunctsOf(body, isPassed ? frame : bindArguments(expr, frame), isPassed);
    if (isPassed || holds(expr, frame)) return [{ text, gap: 0, isFixed }];
    const [left, right] = expr.kind === "compare" ? [expr.left, expr.right].map((side) => evaluate(side, frame)) : [];
    return [{ text, gap: gapBetween(left, right), isFixed }];
  };
  const found = resultOrFault(() => withinWork(CONJUNCT_WORK, rate));
  return Array.isArray(found) ? found : [{ text, gap: FAR }];
}

/** True if the spec has fairness, but none that names this process or action with these arguments. */
export function lacksFairness(stepper: Stepper, values: readonly Value[], frame: Frame): boolean {
  if (stepper.kind === "lose") return false;
  const { actions, processes, fairness } = frame.program.model;
  const [index, all] = stepper.kind === "action" ? [stepper.action, actions] : [stepper.process, processes];
  if (all[index]?.fairness !== "none") return false;
  if (fairness.length === 0) return [...actions, ...processes].some((each) => each.fairness !== "none");
  // A branch that is blocked at an empty set lacks the later arguments.
  const differs = (step: StepReference): boolean =>
    step.arguments
      .slice(0, values.length)
      .some((each, at) => each && !same(evaluate(each, frame), present(values[at])));
  return fairness.every(({ binders, group }) => {
    const own = group.filter((step) => step.kind === stepper.kind && step.index === index);
    return own.length === 0 || resultOrFault(() => forEachChoice(binders, frame, () => own.every(differs))) === true;
  });
}
