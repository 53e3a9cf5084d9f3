import { present } from "../../../core/base/present.js";
import type { Expr } from "../../core.js";
import { childTermsOf } from "../../evaluate/children.js";
import { Level, type Term } from "../../evaluate/index.js";
import { operatorOf } from "../../evaluate/membership/origins.js";
import type { Machine } from "../machine.js";
import type { HiddenUse } from "./hidden-parts.js";
import { assignmentsIn } from "./shapes.js";

const GROWING: readonly string[] = ["+", "Append", "\\o"];

/** True if a step appends or adds to a hidden part, and nothing compares it with a limit. Only advice rests on it. */
export function mayGrowForEver({ variable, name }: HiddenUse, { evaluator, behaviour, spec }: Machine): boolean {
  const field = /\.(\w+)$/.exec(name)?.[1];
  const termsIn = (roots: readonly Term[]): readonly Term[] => {
    const found: Term[] = [];
    for (const root of roots) evaluator.traverse(root, (term) => found.push(term) > 0);
    return found;
  };
  const isField = (key: Expr | undefined): boolean => key?.kind === "string" && key.value === field;
  const valuesOfField = (term: Term): readonly Term[] => {
    const { expr } = term;
    const ofUpdates = expr.kind === "except" ? expr.updates.filter(({ path }) => path.some(isField)) : [];
    const own = [...ofUpdates, ...(expr.kind === "record" ? expr.fields.filter((each) => each.name === field) : [])];
    return childTermsOf(term).filter((child) => own.some(({ value }) => value === child.expr));
  };
  const isLimit = (term: Term): boolean => {
    const side = ["<", "<=", ">", ">="].indexOf(operatorOf(term.expr)) >> 1;
    const limited = side < 0 ? [] : [present(childTermsOf(term)[side])];
    const hasField = field === undefined || termsIn(limited).some(({ expr }) => isField(expr));
    return hasField && limited.some((each) => evaluator.uses(each).has(variable));
  };
  const next = behaviour ? [behaviour.next.term] : [];
  const values = assignmentsIn(next, Level.action, evaluator).flatMap((each) =>
    each.variable === variable && each.value && evaluator.uses(each.value).has(variable) ? [each.value] : [],
  );
  const stored = termsIn(field === undefined ? values : termsIn(values).flatMap(valuesOfField));
  const constraints = spec.constraints.map(({ expr }) => evaluator.term(expr));
  const isRaised = stored.some(({ expr }) => GROWING.includes(operatorOf(expr)));
  return isRaised && !termsIn([...next, ...constraints]).some(isLimit);
}
