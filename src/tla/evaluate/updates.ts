import type { Update } from "../core.js";
import { NATIVE_OPERATIONS, NO_CHANGE, noPatch, Operation, type Patch, type Probe, ProbeKind } from "../memo/index.js";
import { indexOfKey, isExplicit, kindOf, type Value, valueAt } from "../values/index.js";
import { value } from "./compile.js";
import type { Context, Memoising } from "./context.js";
import { valuesOf } from "./functions.js";
import { conditional } from "./names.js";
import { is, part, type Term } from "./scope.js";
import { isLazy } from "./sets.js";
import { placeOf, resolve } from "./unfold.js";

/* Compiles the `e` of `x' = e` to a patch of `x`, if `e` is `x` with some changes: see memo/patches.ts. */

/** Bounds the nodes that `isUpdate` visits. */
const MAX_VISITED = 64;

/** Returns the operand that may be the variable, the operation on it, and the other operand. */
function operationsOf(term: Term): readonly (readonly [subject: Term, Operation, operand: Term])[] {
  if (is(term, "binary")) {
    const [left, right] = [part(term, term.expr.left), part(term, term.expr.right)];
    if (term.expr.operator === "difference") return [[left, Operation.remove, right]];
    if (term.expr.operator !== "union") return [];
    return [
      [left, Operation.add, right],
      [right, Operation.add, left],
    ];
  }
  if (!is(term, "native")) return [];
  const [first, second] = term.expr.args;
  const found = NATIVE_OPERATIONS.find(({ module, name }) => module === term.expr.module && name === term.expr.name);
  return found && first && second ? [[part(term, first), found.operation, part(term, second)]] : [];
}

export function isUpdate(given: Term, index: number, context: Context, budget = { left: MAX_VISITED }): boolean {
  if (budget.left-- <= 0) return false;
  const term = resolve(given, context);
  const { expr } = term;
  const place = placeOf(term, context);
  if (place !== undefined) return place.state === context.now && place.index === index;
  const test = (each: Term): boolean => isUpdate(each, index, context, budget);
  if (expr.kind === "except") return test(part(term, expr.function));
  if (expr.kind === "if") return test(part(term, expr.then)) || test(part(term, expr.else));
  if (expr.kind === "case") return expr.arms.some((arm) => test(part(term, arm.value)));
  return operationsOf(term).some(([subject, , operand]) => test(subject) && !isHuge(operand, context));
}

/** True if the operand may be a set that is not to be built. */
function isHuge(operand: Term, context: Context): boolean {
  return isLazy(operand, context) && !is(resolve(operand, context), "unary");
}

export function patchOf(given: Term, index: number, context: Context): () => Patch {
  const { patcher } = context.memo as Memoising;
  if (!isUpdate(given, index, context)) {
    const code = value(given, context);
    return () => patcher.extend(NO_CHANGE, Operation.replace, code());
  }
  const term = resolve(given, context);
  if (is(term, "if") || is(term, "case"))
    return conditional(term, context, (each, inner) => patchOf(each, index, inner));
  if (is(term, "except")) {
    const first = patchOf(part(term, term.expr.function), index, context);
    return term.expr.updates.reduce((earlier, update) => replacement(earlier, update, term, index, context), first);
  }
  const found = operationsOf(term).find(([subject]) => isUpdate(subject, index, context));
  if (found === undefined) return () => NO_CHANGE;
  const [subject, operation, operand] = found;
  const [earlier, code] = [patchOf(subject, index, context), value(operand, context)];
  return () => patcher.extend(earlier(), operation, code());
}

function replacement(earlier: () => Patch, update: Update, term: Term, index: number, context: Context): () => Patch {
  const { memo, patcher } = context.memo as Memoising;
  const { run, now } = context;
  const { heap } = run;
  const cell = context.frame.add();
  const keys = valuesOf(update.path.map((key) => value(part(term, key), context)));
  const code = value({ expr: update.value, scope: term.scope.with([[update.old, { kind: "cell", cell }]]) }, context);
  const readOld = (patch: Patch, path: readonly Value[]): Value => {
    let found = patcher.apply(now.values[index] as Value, patch);
    let probe = now.probes?.[index] as Probe;
    let isExact = true;
    for (const key of path) {
      const at = isExplicit(heap, found) && kindOf(heap, found) === "function" ? indexOfKey(heap, found, key) : -1;
      if (at < 0) throw noPatch();
      found = valueAt(heap, found, at);
      const child: Probe | undefined = isExact ? memo.child(probe, ProbeKind.key, key) : undefined;
      isExact = child !== undefined;
      probe = child ?? probe;
    }
    memo.note(probe);
    return found;
  };
  const usesOld = run.analysis.of(update.value).free.has(update.old);
  return () => {
    const patch = earlier();
    const path = keys();
    if (usesOld) cell.value = readOld(patch, path);
    return patcher.extend(patch, Operation.replace, code(), path);
  };
}
