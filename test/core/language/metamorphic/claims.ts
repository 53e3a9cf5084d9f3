import { type Binding, binder } from "./binders.js";
import { define } from "./definitions.js";
import { type Draw, type Name, type Scope, within } from "./draw.js";
import { anyPlace, expression, typeIn } from "./expressions.js";
import { byChange, join, shrinkable, substitute, type Text, t, withNewName } from "./text.js";
import { BOOL, domainOf, isScalar, NODE, NUMBER, sizeOf, valuesOf } from "./types.js";

/** Draws a predicate that is true in most states. */
export function likely(
  d: Draw,
  outer: Scope = { names: [] },
  last = (scope: Scope) => expression(d, BOOL, scope, 0),
): Text {
  const names = d.isSymmetric ? d.several(0, 2, () => d.bound(NODE)) : [];
  const scope = within(outer, ...names);
  const others = d.several(0, 2, () => shrinkable(expression(d, BOOL, scope, d.oneOf([0, 0, 1])), ""));
  const body = t`(${join([...others, last(scope)], " or ")})`;
  return names.length === 0
    ? body
    : t`(forall ${join(names.map(({ text }) => text))} in ${domainOf(d, NODE)}: ${body})`;
}

function stepPredicate(d: Draw, { names }: Scope): Text {
  const { text, type } = anyPlace(d, { names }, d.variables);
  const operator = d.oneOf(["==", "==", type === NUMBER ? "<=" : type.kind === "set" ? "subset of" : "!="]);
  const condition = (p = expression(d, BOOL, { names }, 1)) => t`(${p} => (${p})')`;
  return d.form(["x'", 2, () => t`(${text} ${operator} ${text}')`], ["p'", 1, condition]);
}

/** Writes a quantifier out as one case for each value. Values without a name get a quantifier over their whole type. */
function writtenOut(d: Draw, isUniversal: boolean, { text, names }: Binding, body: Text): Text {
  const domains = names.map(({ type }) => domainOf(d, type));
  const expand = (chosen: readonly (readonly [Name, Text])[]): Text => {
    const [name, domain] = [names[chosen.length], domains[chosen.length]];
    if (name === undefined || domain === undefined) {
      const equations = chosen.length === 0 ? ["true"] : chosen.map(([each, value]) => t`${each.text} == ${value}`);
      const instance = substitute(
        body,
        chosen.map(([{ id }, value]) => [id, value]),
      );
      return t`((exists ${text}: ${join(equations, " and ")}) ${isUniversal ? "=>" : "and"} ${instance})`;
    }
    const caseOf = (value: Text) => expand([...chosen, [name, value]]);
    const values = valuesOf(d, name.type);
    if (values !== undefined) return t`(${join(values.map(caseOf), isUniversal ? " and " : " or ")})`;
    return withNewName((y) => t`(${isUniversal ? "forall" : "exists"} ${y} in ${domain}: ${caseOf(y)})`);
  };
  return expand([]);
}

/** Draws a formula with a temporal operator. Few names are bound, because automata grow exponentially with cases. */
function formula(d: Draw, scope: Scope, depth: number): Text {
  const p = () => expression(d, BOOL, scope, d.oneOf([0, 0, 0, 1]));
  const simple = d.form(
    [
      "temporal operator",
      6,
      () => t`(${d.oneOf(["always", "eventually", "eventually", "always eventually", "eventually always"])} ${p()})`,
    ],
    ["~>", 2, () => t`(${p()} ~> ${p()})`],
    ["until", 1, () => t`(${p()} until ${p()})`],
    ["formula about steps", 1, () => t`(${d.oneOf(["always", "eventually"])} ${stepPredicate(d, scope)})`],
  );
  if (depth === 0) return simple;
  const of = (...names: readonly Name[]) =>
    formula(d, within(scope, ...names), names.length > 0 ? Math.min(depth - 1, d.below(2)) : depth - 1);
  const mayBind = scope.names.reduce((count, { type }) => count * sizeOf(d, type), 1) <= 2;
  const small = () => typeIn(d, scope, (type) => isScalar(type) || sizeOf(d, type) <= 4);
  const quantifier = (): Text => {
    const [binding, isUniversal] = [binder(d, scope, 1, small()), !d.isOneIn(3)];
    const body = of(...binding.names);
    const plain = t`(${isUniversal ? "forall" : "exists"} ${binding.text}: ${body})`;
    const either = byChange("quantifiers", plain, writtenOut(d, isUniversal, binding, body));
    return scope.names.length === 0 && d.isOneIn(2) ? t`(always ${either})` : either;
  };
  const named = (x = d.bound(small())): Text => {
    const [value, body] = [expression(d, x.type, scope, 1), of(x)];
    const binding = { text: t`${x.text} in {${value}}`, names: [x] };
    return byChange("quantifiers", t`(let ${x.text} = ${value}: ${body})`, writtenOut(d, true, binding, body));
  };
  const defined = (x = d.bound(small())) => {
    // A parameter alone under a temporal operator stands for its argument, and not for the argument's value.
    const value = d.bound(x.type);
    const body = t`(let ${value.text} = ${x.text}: ${formula(d, { names: [value] }, 0)})`;
    return define(d, [x], body, "formula")([expression(d, x.type, scope, 0)]);
  };
  const nested = d.form(
    ["simple formula", 3, () => simple],
    ["nested operator", 3, () => t`(${d.oneOf(["always", "always", "eventually", "not"])} ${of()})`],
    ["temporal connective", 2, () => t`(${d.isOneIn(2) ? p() : simple} ${d.oneOf(["and", "or", "=>"])} ${of()})`],
    ["temporal if", 1, () => t`(if ${p()} then ${of()} else ${simple})`],
    ["temporal quantifier", mayBind && 4, quantifier],
    ["temporal let", mayBind && 1, named],
    ["temporal definition", mayBind && 1, defined],
  );
  return shrinkable(nested, simple);
}

export function claim(d: Draw, name: string): Text {
  const scope = { names: [], mayUseEnabled: true };
  const invariant = (p = likely(d, scope)) =>
    byChange("always", t`invariant ${name}: ${p}`, t`property ${name}: always ${p}`);
  return d.form(
    ["invariant", 8, invariant],
    ["inductive invariant", 1, () => t`inductive invariant ${name}: ${likely(d, scope)}`],
    ["step invariant", 4, () => t`step invariant ${name}: ${likely(d, scope, (inner) => stepPredicate(d, inner))}`],
    ["reachable", 1, () => t`reachable ${name}: not ${likely(d, scope)}`],
    ["always possible", 1, () => t`always possible ${name}: ${expression(d, BOOL, scope, 1)}`],
    ["property", 5, () => t`property ${name}: ${formula(d, scope, 2)}`],
  );
}
