import type { Bound, Expression, Unit } from "../syntax/ast.js";

/** Returns the expressions directly inside one. */
export function subexpressions(e: Expression): readonly Expression[] {
  switch (e.kind) {
    case "number":
    case "decimal":
    case "string":
    case "at":
      return [];
    case "apply":
      return e.operands;
    case "select":
      return e.selectors.flatMap((each) => ("operands" in each ? each.operands : []));
    case "list":
    case "set":
    case "tuple":
      return e.items;
    case "label":
    case "lambda":
      return [e.body];
    case "if":
      return [e.condition, e.ifTrue, e.ifFalse];
    case "case":
      return [...e.arms.flatMap(({ condition, value }) => [condition, value]), ...(e.other ? [e.other] : [])];
    case "let":
      return [...bodiesOf(e.definitions), e.body];
    case "quantifier":
    case "map":
    case "function":
      return [...setsOf(e.bounds), e.body];
    case "choose":
    case "filter":
      return [...setsOf([e.bound]), e.body];
    case "functions":
      return [e.domain, e.range];
    case "record":
    case "records":
      return e.fields.map(({ value }) => value);
    case "index":
      return [e.target, e.key];
    case "field":
      return [e.target];
    case "except":
      return [e.target, ...e.updates.flatMap(({ path, value }) => [...path, value])];
    case "action":
    case "fairness":
      return [e.action, e.subscript];
  }
}

export function bodiesOf(units: readonly Unit[]): readonly Expression[] {
  return units.flatMap((unit) => ("body" in unit && unit.body ? unit.body : []));
}

function setsOf(bounds: readonly Bound[]): readonly Expression[] {
  return bounds.flatMap(({ set }) => set ?? []);
}

/** Returns the operator of an application or a list, like `<=` or `I!Send`. It is empty for other expressions. */
export function operatorOf(e: Expression | undefined): string {
  if (e?.kind === "select") return e.selectors.map((each) => ("name" in each ? each.name.text : "")).join("!");
  return e?.kind === "apply" ? e.name.text : e?.kind === "list" ? e.operator : "";
}
