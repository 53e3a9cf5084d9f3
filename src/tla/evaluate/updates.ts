import type { Binder, Expr, Update } from "../core.js";
import { NATIVE_OPERATIONS, NO_CHANGE, noPatch, Operation, type Patch, type Probe, ProbeKind } from "../memo/index.js";
import { indexOfKey, isExplicit, kindOf, type Value, valueAt } from "../values/index.js";
import { value } from "./compile.js";
import type { Context, Memoising } from "./context.js";
import { valuesOf } from "./functions.js";
import { conditional } from "./names.js";
import { is, part, type Term, type TermOf } from "./scope.js";
import { isLazy } from "./sets.js";
import { indicesIn, placeOf, resolve } from "./unfold.js";

/* Compiles the `e` of `x' = e` to a patch of `x`, if `e` is `x` with some changes: see memo/patches.ts. */

/** Bounds the nodes that `isUpdate` visits. */
const MAX_VISITED = 64;
/** The same for a read. Each read computes the patch again, which is exponential in the depth. */
const MAX_READ_THROUGH = 5;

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
  if (is(term, "function")) return removalOf(term);
  if (!is(term, "native")) return [];
  const { module, name, args } = term.expr;
  return NATIVE_OPERATIONS.filter((each) => each.module === module && each.name === name).map(
    ({ operation, subject }) => [part(term, args[subject] as Expr), operation, part(term, args[1 - subject] as Expr)],
  );
}

/** Matches `[k \in DOMAIN f \ S |-> f[k]]` for a name `f`. */
function removalOf(term: TermOf<"function">): ReturnType<typeof operationsOf> {
  const { binders, body } = term.expr;
  const { set, names, isTuple } = binders[0] as Binder;
  if (binders.length > 1 || isTuple || body.kind !== "apply" || set?.kind !== "binary") return [];
  if (set.operator !== "difference" || set.left.kind !== "unary" || set.left.operator !== "domain") return [];
  const nameOf = (expr: Expr) => (expr.kind === "call" && expr.args.length === 0 ? expr.target : expr);
  const isCopy = nameOf(body.key) === names[0] && nameOf(body.function) === nameOf(set.left.operand);
  return isCopy ? [[part(term, body.function), Operation.removeKeys, part(term, set.right)]] : [];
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

/** Returns the index of the variable of which a term is a short update, such as `WithMessage(m, messages)`. */
export function updatedBy(term: Term, context: Context): number | undefined {
  if (!is(term, "if") && !is(term, "except") && !is(term, "native")) return undefined;
  return indicesIn(term, context.run).find((index) => isUpdate(term, index, context, { left: MAX_READ_THROUGH }));
}

export function patchOf(given: Term, index: number, context: Context): () => Patch {
  const { memo, patcher } = context.memo as Memoising;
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
  const appends = operation === Operation.append || operation === Operation.concatenate;
  return () => {
    const patch = earlier();
    if (appends && patcher.removesKeys(patch)) memo.note(context.now.probes?.[index] as Probe);
    return patcher.extend(patch, operation, code());
  };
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
