/*
 * Finds the labels that a `return` can jump to: those that a call puts into a frame of `stack`. By induction over the
 * steps, every frame has one of them, if each value of `stack` consists of such frames and of parts of the old value.
 */
import type { Expr, Spec } from "../core.js";
import { bodyOf } from "../evaluate/index.js";
import type { Branch } from "./branch-tree.js";
import { type ControlFlow, initialValuesOf } from "./control-flow.js";
import { isUseOf } from "./patterns.js";

/** Returns undefined if a computed jump may go to any label. */
export function returnLabelsOf(flow: ControlFlow, { variables }: Spec): ReadonlySet<string> | undefined {
  const stack = variables.find(({ name }) => name === "stack");
  if (stack === undefined) return undefined;
  const depthOfStack = flow.actions.some(({ key }) => key !== undefined) ? 2 : 1;
  const labels = new Set<string>();
  const isKnownLabel = (expr: Expr): boolean => {
    if (expr.kind === "string") labels.add(expr.value);
    if (expr.kind !== "apply") return expr.kind === "string";
    return expr.key.kind === "string" && expr.key.value === "pc" && hasKnownFrames(expr.function, 0);
  };
  /** @param depth the number of functions or sequences around a frame */
  const hasKnownFrames = (expr: Expr, depth: number): boolean => {
    if (isUseOf(expr, stack)) return depth === depthOfStack;
    if (expr.kind === "apply") return hasKnownFrames(expr.function, depth + 1);
    const [operator, args] = sequenceOperationOf(expr) ?? ["", []];
    if (operator === "Head") return args.every((each) => hasKnownFrames(each, depth + 1));
    if (depth === 0)
      return expr.kind === "record" && expr.fields.every(({ name, value }) => name !== "pc" || isKnownLabel(value));
    if (operator === "Tail" || operator === "\\o") return args.every((each) => hasKnownFrames(each, depth));
    if (expr.kind === "tuple") return expr.items.every((each) => hasKnownFrames(each, depth - 1));
    if (expr.kind === "function") return hasKnownFrames(expr.body, depth - 1);
    if (expr.kind !== "except" || !hasKnownFrames(expr.function, depth)) return false;
    return expr.updates.every(({ path, value }) => path.length === 1 && hasKnownFrames(value, depth - 1));
  };
  const keepsFramesKnown = ({ conjuncts }: Branch): boolean =>
    conjuncts.some((each) =>
      each.kind === "assign"
        ? each.variable === stack && hasKnownFrames(each.value, depthOfStack)
        : each.kind === "keep" && each.variables.includes(stack),
    );
  const jumps = flow.actions.flatMap((action) => action.jumps);
  const isKnown =
    initialValuesOf(stack, flow).some((value) => hasKnownFrames(value, depthOfStack)) &&
    [jumps, ...flow.others.values()].flat().every(keepsFramesKnown) &&
    jumps.every(({ target, destination }) => target !== undefined || isKnownLabel(destination));
  return isKnown ? labels : undefined;
}

function sequenceOperationOf(expr: Expr): readonly [operator: string, args: readonly Expr[]] | undefined {
  const body = bodyOf(expr);
  return expr.kind === "call" && body?.kind === "native" && body.module === "Sequences"
    ? [body.name, expr.args]
    : undefined;
}
