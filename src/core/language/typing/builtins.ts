import { isInside } from "../../base/source.js";
import { quote } from "../errors/quote-expression.js";
import { mismatch, orderOfSymmetric, undeterminedType, withoutNoneInRange } from "../errors/types.js";
import type { BuiltinName } from "../names/builtin-names.js";
import type * as ast from "../syntax/ast.js";
import { expressionsIn } from "../syntax/visit.js";
import { elementHint } from "./collections.js";
import type { Inference } from "./context.js";
import { addEachHint, indexHint } from "./error-hints.js";
import { infer } from "./expressions.js";
import { symmetricTypeIn } from "./infinite-types.js";
import { inferElements, type MismatchHint, reportUnlike } from "./operators.js";
import { operandType, requireOrdered } from "./order.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE, INT, isNumeric, seqOf, setOf } from "./unify.js";

export function inferBuiltin(t: Inference, e: ast.ExprNode<"call">, name: BuiltinName, hint: Type | undefined): Type {
  const [first, second] = e.arguments;
  if (first === undefined) return t.fresh();
  if (name === "min" || name === "max") return inferExtreme(t, name, first, e.arguments.slice(1));
  for (const superfluous of e.arguments.slice(2)) infer(t, superfluous);
  switch (name) {
    case "size":
      inferElements(t, first, "`size` needs a set", undefined, lengthHint);
      return INT;
    case "len":
      checkSequence(t, first, "`len` needs a sequence", undefined);
      return INT;
    case "sum": {
      const of = inferElements(
        t,
        first,
        "`sum` needs a set or a sequence",
        undefined,
        addEachHint,
        "a set or a sequence",
      );
      if (requireNoSymmetric(t, first, of, "`sum`")) checkElements(t, first, of, INT, "`sum` adds ints");
      return INT;
    }
    case "union":
      return second === undefined ? inferUnion(t, first, hint) : ERROR_TYPE;
    case "head":
    case "last":
      return checkSequence(t, first, `\`${name}\` needs a sequence`, hint);
    case "tail":
      return t.sequenceFrom(checkSequence(t, first, "`tail` needs a sequence", elementHint(t, hint, "seq")), first);
    case "append":
      return inferAppend(t, first, second, hint);
    case "range":
    case "domain":
      return inferRangeOrDomain(t, name, first);
    case "powerset":
      return setOf(setOf(inferElements(t, first, "`powerset` needs a set")));
  }
}

const lengthHint: MismatchHint = (_t, _e, { kind }) =>
  kind === "seq" ? "for the length of a sequence, write `len(…)`" : undefined;

function checkSequence(t: Inference, e: ast.Expr, but: string, element: Type | undefined): Type {
  const before = t.diagnostics.length;
  const type = t.types.nonOptional(infer(t, e, element === undefined ? undefined : seqOf(element)));
  if (type.kind === "seq") return type.of;
  if (type === ERROR_TYPE) return ERROR_TYPE;
  if (type.kind === "unknown") {
    const of = t.fresh();
    t.types.unify(type, seqOf(of));
    return of;
  }
  if (t.diagnostics.length === before) {
    const hint = type.kind === "set" ? sizeHint(but) : indexHint(t, e, type, seqOf(t.fresh()));
    t.report(mismatch(e, t.describe.value(type), but, hint));
  }
  return ERROR_TYPE;
}

function sizeHint(but: string): string {
  if (but.startsWith("`append`")) return "to add an element to a set, write `S union {x}`";
  return but.startsWith("`len`")
    ? "for the number of elements of a set, write `size(…)`"
    : "a set has no order: choose an element with `pick x in S { … }` or `the x in S: …`";
}

/** Requires elements of this type. In `sum(e for x in S)` the error is at e. */
function checkElements(t: Inference, e: ast.Expr, of: Type, expected: Type, but: string): void {
  if (t.types.unify(of, expected)) return;
  if (e.kind === "map" && !e.hasBraces) t.report(mismatch(e.element, t.describe.value(of), but));
  else t.report(mismatch(e, t.describe.value(setOf(of)), but));
}

/** `union(e for x in S)`, or `union(S)` of a set of sets. */
function inferUnion(t: Inference, e: ast.Expr, hint: Type | undefined): Type {
  const expected =
    hint === undefined || t.types.nonOptional(hint).kind !== "set" ? undefined : setOf(t.types.nonOptional(hint));
  const but = "`union(…)` needs a set of sets";
  const set = t.types.nonOptional(inferElements(t, e, but, expected));
  if (set.kind === "set") return setOf(set.of);
  if (set === ERROR_TYPE) return ERROR_TYPE;
  const result = setOf(t.fresh());
  checkElements(t, e, set, result, but);
  return result;
}

/** Returns false and reports an error if the function would order values of a symmetric type. */
function requireNoSymmetric(t: Inference, e: ast.Expr, of: Type, what: string): boolean {
  const symmetric = symmetricTypeIn(t, of);
  if (symmetric !== undefined) t.report(orderOfSymmetric(e.span, what, symmetric));
  return symmetric === undefined;
}

/** `min(S)`, `min(a, b, c)` */
function inferExtreme(t: Inference, name: "min" | "max", first: ast.Expr, others: readonly ast.Expr[]): Type {
  if (others.length === 0) {
    const of = inferElements(t, first, `\`${name}\` needs a set`);
    requireOrdered(t, first, of, `\`${name}\``);
    return of;
  }
  const before = t.diagnostics.length;
  const sides = [first, ...others].map((side) => {
    const type = infer(t, side);
    if (side.kind === "none") t.reportMismatch(side, type, INT, `\`${name}\` compares two values`);
    return type;
  });
  const types = sides.map((type) => operandType(t, type));
  let joined = types[0] ?? INT;
  for (const [at, other] of others.entries()) {
    const next = t.types.join(joined, types[at + 1] ?? INT);
    if (next === undefined && t.diagnostics.length === before) reportUnlike(t, name, [first, other]);
    if (next === undefined) return ERROR_TYPE;
    joined = next;
  }
  requireOrdered(t, first, joined, `\`${name}\``);
  return joined;
}

function inferAppend(t: Inference, first: ast.Expr, second: ast.Expr | undefined, hint: Type | undefined): Type {
  const of = checkSequence(t, first, "`append` needs a sequence", elementHint(t, hint, "seq"));
  if (second === undefined) return seqOf(of);
  const type = infer(t, second, of);
  const joined = t.types.join(of, type);
  if (joined === undefined) {
    t.report(mismatch(second, t.describe.value(type), `the elements of ${quote(first)} are ${t.describe.text(of)}`));
  }
  return t.sequenceFrom(joined ?? of, first);
}

/** `range(m)`, `domain(m)` of a function or a sequence. */
function inferRangeOrDomain(t: Inference, name: "range" | "domain", e: ast.Expr): Type {
  const type = infer(t, e);
  const of = t.assumePart(e);
  t.whenKnown(
    type,
    (resolved) => {
      if (resolved.kind === "seq") t.settlePart(e, of, name === "range" ? resolved.of : INT);
      else if (resolved.kind === "function")
        t.settlePart(e, of, name === "range" ? t.types.nonOptional(resolved.value) : resolved.key);
      else {
        t.types.unify(of, ERROR_TYPE);
        const hint = isNumeric(resolved) ? "for the numbers from a to b, write `a..b`" : undefined;
        t.report(mismatch(e, t.describe.value(resolved), `\`${name}\` needs a function or a sequence`, hint));
      }
    },
    () => t.report(undeterminedType(e, quote(e), "declare its type: a function `K -> V` or a `seq of T`")),
  );
  if (name === "range") t.finalChecks.push(() => explainMissingNone(t, e, type));
  return setOf(t.types.prune(of));
}

/** Corrects the hint of each `none` that is refused in an expression with `range(e)`, if `e` has optional values. */
function explainMissingNone(t: Inference, e: ast.Expr, type: Type): void {
  const resolved = t.types.nonOptional(type);
  if (t.diagnostics.length === 0 || resolved.kind !== "function") return;
  if (t.types.prune(resolved.value).kind !== "option") return;
  const outer = t.resolved.spec.declarations.flatMap(expressionsIn).filter(({ span }) => isInside(e.span, span));
  for (const [at, diagnostic] of t.diagnostics.entries()) {
    const common = outer.findLast(({ span }) => isInside(diagnostic.span, span));
    const isApart = common === undefined || (common.kind === "binary" && ["and", "or", "=>"].includes(common.operator));
    if (!isApart) t.diagnostics[at] = withoutNoneInRange(diagnostic, e);
  }
}
