import type { Declaration } from "../../core.js";
import { armsOf } from "../../evaluate/arms.js";
import { traverse } from "../../evaluate/children.js";
import { is, Level, part, type Term } from "../../evaluate/index.js";
import { isRecursiveCall } from "../../evaluate/unfold.js";
import { openBodyOf } from "../arms/constant-flow.js";
import type { Machine } from "../machine.js";
import { restrictionOf, writtenConjuncts } from "../notes/conjuncts.js";
import { Meanings } from "./meanings.js";

/** See `Language.frozenReads`. */
export function frozenReads(machine: Machine): readonly (readonly string[])[] {
  const { claims, evaluator, spec } = machine;
  const frozen = frozenVariables(machine);
  if (frozen.size === 0 || frozen.size === spec.variables.length) return [];
  // A variable that `Init` chooses is a parameter of the model.
  const initial = (machine.behaviour?.initial ?? []).flatMap(({ expr }) => writtenConjuncts(expr));
  const choices = initial.flatMap(({ expr }) => restrictionOf(expr) ?? []);
  const isChosen = (variable: Declaration): boolean => {
    const own = choices.filter((each) => each.variable === variable);
    return own.length > 0 && own.every(({ operator }) => operator !== "equal");
  };
  return claims.map(({ name }) => {
    const parts = claims.filter((each) => each.name === name);
    const terms = parts.flatMap(({ conjuncts }) => conjuncts.map(({ term }) => term));
    if (parts.every((each) => each.part === "initial") || terms.some((term) => evaluator.hasEffect(term))) return [];
    const formulas = terms.map((term) => (is(term, "box") ? part(term, term.expr.action) : term));
    const read = [...new Set(formulas.flatMap((term) => [...evaluator.uses(term)]))];
    if (read.some(isChosen)) return [];
    return read.every((variable) => frozen.has(variable)) ? read.map((variable) => variable.name) : [];
  });
}

function frozenVariables({ spec, evaluator, behaviour }: Machine): ReadonlySet<Declaration> {
  if (behaviour === undefined) return new Set();
  const frozen = new Set(spec.variables);
  const meanings = new Meanings(evaluator);
  const { run } = meanings.context;
  const initial = new Map(behaviour.initial.flatMap((term) => initialValuesIn(term, meanings)));

  const isSameConstant = (value: Term, start: Term | undefined): boolean =>
    start !== undefined && run.analysis.isFixed(start) && meanings.of(value) === meanings.of(start);
  const keeps = (variable: Declaration, given: Term): boolean => {
    const value = meanings.resolve(given);
    const start = initial.get(variable);
    if (variableOf(value, meanings) === variable || isSameConstant(value, start)) return true;
    if (is(value, "if") || is(value, "case"))
      return armsOf(value.expr).every((arm) => keeps(variable, part(value, arm)));
    if (!is(value, "except") || !keeps(variable, part(value, value.expr.function))) return false;
    return value.expr.updates.every(({ path, old, value: stored }) => {
      if (run.analysis.of(stored).free.has(old)) return false;
      const entry = path.reduce((whole, key) => whole && entryOf(meanings.resolve(whole), part(value, key)), start);
      return isSameConstant(part(value, stored), entry);
    });
  };
  const isIdle = (term: Term): boolean => {
    if (is(term, "unary")) return term.expr.operator === "unchanged";
    if (!is(term, "binary") || term.expr.operator !== "equal") return false;
    const left = meanings.resolve(part(term, term.expr.left));
    const isPrimed = is(left, "unary") && left.expr.operator === "prime";
    const variable = isPrimed ? variableOf(part(left, left.expr.operand), meanings) : undefined;
    return variable !== undefined && frozen.has(variable) && keeps(variable, part(term, term.expr.right));
  };

  traverse(behaviour.next.term, run, (term, mayEnter) => {
    if (frozen.size === 0 || evaluator.level(term) < Level.action || isIdle(term)) return false;
    const isPrime = is(term, "unary") && term.expr.operator === "prime";
    const isLast = isPrime || !mayEnter || isRecursiveCall(term, run);
    if (isLast) for (const variable of evaluator.uses(term)) frozen.delete(variable);
    return !isLast;
  });
  return frozen;
}

function variableOf(term: Term, meanings: Meanings): Declaration | undefined {
  const { expr } = meanings.resolve(term);
  return expr.kind === "call" && expr.target.kind === "variable" ? expr.target : undefined;
}

/** Lists the conjuncts `x = e`. */
function initialValuesIn(given: Term, meanings: Meanings): (readonly [Declaration, Term])[] {
  const term = meanings.resolve(given);
  if (is(term, "and")) return term.expr.items.flatMap((item) => initialValuesIn(part(term, item), meanings));
  if (!is(term, "binary") || term.expr.operator !== "equal") return [];
  const variable = variableOf(part(term, term.expr.left), meanings);
  return variable === undefined ? [] : [[variable, part(term, term.expr.right)]];
}

function entryOf(whole: Term, { expr: key }: Term): Term | undefined {
  if (is(whole, "function")) return openBodyOf({ expr: { ...whole.expr, kind: "forall" }, scope: whole.scope });
  if (!is(whole, "record") || key.kind !== "string") return undefined;
  const field = whole.expr.fields.find(({ name }) => name === key.value);
  return field && part(whole, field.value);
}
