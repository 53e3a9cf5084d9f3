import { catchFault } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { armsOf, childrenOf } from "../../expressions.js";
import { forEach, isExplicit, type Kind, kindOf } from "../../values/index.js";
import { isSmall, type Pattern, patternOf, patternsOf } from "../binders.js";
import { lazy } from "../compile.js";
import { type Context, Frame, guarded } from "../context.js";
import { formulaOf } from "../functions.js";
import { is, part, type Term, type TermOf } from "../scope.js";
import { isLazy } from "../sets.js";
import { COSTLY, Level } from "../summary.js";
import { bindingOf, formOf, resolve, unfold } from "../unfold.js";
import { mayBeUnlisted, operatorOf } from "./origins.js";

/*
 * TLC tests all elements of a filtered list. A test of one element is faster, but can miss an error. It is taken if
 * the condition cannot fail, as long as numbers stay in range and other names have the kinds that their uses need.
 */

/** An operator that has a value for all operands of these kinds. The last kind is also that of further operands. */
type Signature = readonly [names: string, result: Kind, operands: readonly (Kind | undefined)[]];

const SIGNATURES: readonly Signature[] = [
  ["+ - *", "integer", ["integer"]],
  ["< > <= >= \\leq \\geq", "boolean", ["integer"]],
  [".. Nat Int", "set", ["integer"]],
  ["and or not implies equivalent", "boolean", ["boolean"]],
  ["equal unequal", "boolean", []],
  ["in notIn", "boolean", [undefined, "set"]],
  ["subsetEq", "boolean", ["set"]],
  ["union intersection difference", "set", ["set"]],
  ["set", "set", []],
  ["tuple record", "function", []],
  ["Cardinality", "integer", ["set"]],
  ["Len", "integer", ["function"]],
  ["domain", "set", ["function"]],
];

/** The bound name of a filter, and its set. */
interface Element extends Pattern {
  readonly set: Term;
}

function hasOnlyIntegers(given: Term, context: Context): boolean {
  const term = formOf(given, context);
  if (!is(term, "binary")) return ["..", "Nat", "Int"].includes(operatorOf(term.expr));
  return (
    ["difference", "intersection"].includes(term.expr.operator) && hasOnlyIntegers(part(term, term.expr.left), context)
  );
}

/** True for a small term, and for an entry of a constant function on a list. */
function isCheap(term: Term, context: Context): boolean {
  const { analysis } = context.run;
  if (analysis.facts(term).size < COSTLY) return true;
  if (!is(term, "apply") || !isCheap(part(term, term.expr.key), context)) return false;
  const f = formOf(part(term, term.expr.function), context);
  return is(f, "function") && analysis.isFixed(f) && hasListedKeys(f, context);
}

function hasListedKeys(f: TermOf<"function">, context: Context): boolean {
  return f.expr.binders.every(({ set }) => set !== undefined && isListed(part(f, set), context));
}

/** Returns the formula of the operand of `DOMAIN`, unless `Spec.isEager` demands the entries that TLC computes. */
export function unbuiltFormulaOf(operand: Term, context: Context): TermOf<"function"> | undefined {
  const formula = formulaOf(operand, context);
  if (formula === undefined || !context.run.spec.isEager) return formula;
  const isBuilt = is(resolve(operand, context), "function") && hasListedKeys(formula, context);
  return isBuilt ? undefined : formula;
}

/** True if `Spec.isEager` lets a guard `f[k]` branch like the body of f, as TLC does unless it has built f. */
export function isBranchingFormula(f: Term, context: Context): boolean {
  const { spec, analysis } = context.run;
  if (!spec.isEager || !is(resolve(f, context), "function") || analysis.isFixed(f)) return false;
  // TLC keeps the value of an argument, so an earlier use may have built it.
  for (let term: Term | undefined = f; term !== undefined; term = unfold(term, context.run)?.term)
    if (is(term, "call") && term.expr.target.kind !== "definition" && bindingOf(term) !== undefined) return false;
  return true;
}

/** Like `isDefined`, by evaluation. False if the term reads more than constants and the element of a constant list. */
function isDefinedByTrial(term: Term, kind: Kind | undefined, { set, cell }: Element, context: Context): boolean {
  const { run } = context;
  const { analysis, heap } = run;
  if (analysis.facts(term).level !== Level.constant || analysis.hasEffect(term)) return false;
  const cells = analysis.cellsOf([term]);
  const readsElement = cells.delete(cell);
  if (cells.size > 0 || (readsElement && !(analysis.isFixed(set) && isListed(set, context)))) return false;
  // The condition may guard a costly term against most elements.
  if (readsElement && !isCheap(term, context)) return false;
  const code = lazy(term, context);
  const hasKind = (): boolean => {
    const result = code();
    const found = kindOf(heap, result);
    return found === (kind ?? found) && (found !== "set" || isExplicit(heap, result));
  };
  const hasKindForAll = (): boolean =>
    forEach(heap, lazy(set, context)(), (each) => {
      cell.value = each;
      return hasKind();
    });
  return catchFault(guarded(run, term.expr.span, readsElement ? hasKindForAll : hasKind), () => false);
}

/** True if a term has a value for each element. If a kind is given, the value has it. */
function isDefined(given: Term, kind: Kind | undefined, element: Element, context: Context): boolean {
  const term = formOf(given, context);
  return isDefinedByForm(term, kind, element, context) || isDefinedByTrial(term, kind, element, context);
}

function isDefinedByForm(term: Term, kind: Kind | undefined, element: Element, context: Context): boolean {
  const { expr, scope } = term;
  const has = (child: Expr, own: Kind | undefined) => isDefined(part(term, child), own, element, context);
  if (expr.kind === "call") {
    if (expr.target.kind !== "parameter") return expr.target.kind === "variable";
    const binding = scope.get(expr.target);
    if (binding.kind === "cell" && binding.mayFail) return false;
    if (kind === undefined || binding.kind !== "cell" || binding.cell !== element.cell) return true;
    return kind === "integer" && hasOnlyIntegers(element.set, context);
  }
  if (expr.kind === "if") return has(expr.condition, "boolean") && has(expr.then, kind) && has(expr.else, kind);
  if (expr.kind === "unary" && expr.operator === "prime") return has(expr.operand, kind);
  const name = isSafeDivision(term, context) ? "*" : operatorOf(expr);
  const signature = SIGNATURES.find(([names]) => names.split(" ").includes(name));
  if (signature === undefined) return false;
  const [, result, operands] = signature;
  const kindAt = (at: number) => operands[Math.min(at, operands.length - 1)];
  return result === (kind ?? result) && childrenOf(expr).every((child, at) => has(child, kindAt(at)));
}

function isSafeDivision(term: Term, context: Context): boolean {
  const [, right] = is(term, "native") && ["%", "\\div"].includes(term.expr.name) ? term.expr.args : [];
  const divisor = right && formOf(part(term, right), context).expr;
  return divisor?.kind === "integer" && divisor.value > 0;
}

function mayFail(filter: TermOf<"filter">, outer: Context): boolean {
  const { binder, body } = filter.expr;
  if (binder.set === undefined || binder.isTuple) return true;
  const context = { ...outer, frame: new Frame(), memo: undefined };
  const element = { ...patternOf(binder, filter, context), set: part(filter, binder.set) };
  return !isDefined({ expr: body, scope: element.scope }, "boolean", element, context);
}

/** Returns the terms that `f[k]` can stand for, if f is written out. */
function entriesOf(term: TermOf<"apply">, context: Context): readonly Term[] {
  const f = formOf(part(term, term.expr.function), context);
  if (is(f, "function")) {
    const { scope } = patternsOf(f.expr.binders, f, context).at(-1) ?? f;
    return [{ expr: f.expr.body, scope }];
  }
  const { key } = term.expr;
  const fields = is(f, "record") ? f.expr.fields.filter(({ name }) => key.kind !== "string" || key.value === name) : [];
  return fields.map(({ value }) => part(f, value));
}

/** True if TLC has the set as a list or an interval, and it is no huge constant. */
export function isListed(given: Term, context: Context): boolean {
  const term = formOf(given, context);
  const { expr } = term;
  const listed = (each: Expr | undefined): boolean => each === undefined || isListed(part(term, each), context);
  switch (expr.kind) {
    case "binary":
      if (expr.operator === "union") return listed(expr.left) && listed(expr.right);
      if (expr.operator === "intersection") return listed(expr.left) || listed(expr.right);
      return expr.operator === "difference" && listed(expr.left);
    case "filter":
      return listed(expr.binder.set);
    case "if":
    case "case":
      return armsOf(expr).every(listed);
    case "unary": {
      const operand = formOf(part(term, expr.operand), context);
      if (expr.operator === "unionAll") return hasOnlyLists(operand, context);
      if (expr.operator === "prime") return isListed(operand, context);
      if (expr.operator !== "domain" || !is(operand, "function")) return !isLazy(term, context);
      return context.run.analysis.isFixed(operand) || hasListedKeys(operand, context);
    }
    default: {
      const entries = is(term, "apply") ? entriesOf(term, context) : [];
      if (entries.length === 0 && mayBeUnlisted(expr, context.run.spec)) return false;
      if (!entries.every((entry) => isListed(entry, context))) return false;
      if (!context.run.analysis.isFixed(term)) return true;
      if (context.run.spec.isEager && operatorOf(expr) === "..") return true;
      return catchFault(
        () => isSmall(lazy(term, context)(), context),
        () => true,
      );
    }
  }
}

/** True if TLC has a set of sets as a list of lists. */
function hasOnlyLists(given: Term, context: Context): boolean {
  const term = formOf(given, context);
  const isList = (set: Term): boolean => !isLazy(set, context) && isListed(set, context);
  if (is(term, "set")) return term.expr.items.every((item) => isList(part(term, item)));
  if (!is(term, "image")) return isList(term);
  const { scope } = patternsOf(term.expr.binders, term, context).at(-1) ?? term;
  return isList({ expr: term.expr.body, scope });
}

/** True if TLC tests all elements of a filter, and may meet an error that the test of one element would miss. */
export function mayHideError(filter: TermOf<"filter">, context: Context): boolean {
  return filter.expr.binder.set !== undefined && isListed(filter, context) && mayFail(filter, context);
}

/** True if a set is described by a filter that TLC does not list, and whose condition may fail. */
export function mayTestFail(given: Term, context: Context): boolean {
  const term = formOf(given, context);
  const { expr } = term;
  const mayPartFail = (set: Expr | undefined) => set !== undefined && mayTestFail(part(term, set), context);
  if (is(term, "filter"))
    return !isListed(term, context) && (mayFail(term, context) || mayPartFail(term.expr.binder.set));
  if (expr.kind === "if" || expr.kind === "case") return armsOf(expr).some(mayPartFail);
  return (
    ["binary", "unary", "native", "product", "recordSet"].includes(expr.kind) && childrenOf(expr).some(mayPartFail)
  );
}

/** For `\cap` and `\`, TLC tests each element of a list against the other set. Returns both if that may fail. */
export function sievedBy(term: TermOf<"binary">, context: Context): { list: Expr; sieve: Expr } | undefined {
  const { operator, left, right } = term.expr;
  const isSieved = (list: Expr, sieve: Expr) =>
    mayTestFail(part(term, sieve), context) && isListed(part(term, list), context);
  if (operator !== "intersection" && operator !== "difference") return undefined;
  if (isSieved(left, right)) return { list: left, sieve: right };
  return operator === "intersection" && isSieved(right, left) ? { list: right, sieve: left } : undefined;
}
