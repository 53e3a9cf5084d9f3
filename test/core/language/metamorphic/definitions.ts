import type { Definition, Draw, Name, Scope } from "./draw.js";
import { expression, typeIn } from "./expressions.js";
import { argumentList, byChange, byRole, declared, print, substitute, type Text, t, withNewName } from "./text.js";
import { BOOL, GENERIC, has, instantiate, isSame, isScalar, setOf, type Type, typeText } from "./types.js";

/** Draws a type, a too narrow one or none, and another of these for the changed text. */
function annotation(d: Draw, type: Type): Text {
  if (has(type, "generic")) return "";
  const [exact, narrow] = [t`: ${typeText(d, type)}`, t`: ${typeText(d, type, true)}`];
  const written = d.form(["exact type", 1, () => exact], ["narrow type", 1, () => narrow]);
  // The type checker cannot infer the type of a parameter from `x[k]` or `x.f`.
  const dropped = has(type, "function", "record", "seq", "option") ? exact : "";
  return d.isOneIn(2) ? byChange("parameters", written, dropped) : byChange("parameters", dropped, written);
}

/** Returns the way to print a use. */
export function define(
  d: Draw,
  parameters: readonly Name[],
  body: Text,
  kind: "expression" | "formula" | "macro",
): Definition["use"] {
  const id = d.id("def");
  const list = argumentList(parameters.map(({ text, type }) => t`${text}${annotation(d, type)}`));
  const name = declared(id, kind === "macro" ? t`def ${id}${list} { ${body} }` : t`def ${id}${list} = ${body}`);
  const copy: Text = (style) => print(body, { ...style, suffix: `_${style.nextNumber()}` });
  return (values) => {
    const inline = (at: number, known: readonly (readonly [string, Text])[]): Text => {
      const [parameter, value] = [parameters[at], values[at]];
      if (parameter === undefined || value === undefined) return substitute(copy, known);
      const rest = (text: Text) => inline(at + 1, [...known, [parameter.id, text]]);
      if (kind === "expression" || value === parameter.text) return rest(value);
      // The body may see another state than the argument.
      return withNewName((y) =>
        kind === "macro" ? t`let ${y} = ${value}; ${rest(y)}` : t`(let ${y} = ${value}: ${rest(y)})`,
      );
    };
    const use = byChange("inlining", t`${name}${argumentList(values)}`, inline(0, []));
    return byRole(use, use, inline(0, []));
  };
}

function newDefinition(d: Draw, types: readonly Type[], result: Type, depth: number): Definition {
  const parameters = types.map((type) => d.bound(type));
  const body = expression(d, result, { names: parameters }, depth);
  const definition = { parameters, result, use: define(d, parameters, body, "expression") };
  d.definitions.push(definition);
  return definition;
}

/** Draws a call of a new or known definition. A generic one may be used for several types. */
export function call(d: Draw, type: Type, scope: Scope, depth: number): Text {
  d.callsLeft--;
  const own = "of" in type ? type.of : type;
  const instance = isScalar(own) && type !== BOOL ? own : typeIn(d, scope, isScalar);
  const general = own !== instance ? type : "of" in type ? { ...type, of: GENERIC } : GENERIC;
  const known = d.definitions.filter(
    ({ result }) => result !== "statement" && isSame(instantiate(result, instance), type),
  );
  const parameter = () => (d.isOneIn(2) ? type : typeIn(d, scope, (each) => !has(each, "generic")));
  const { parameters, use } = d.form(
    ["known definition", known.length > 0 && 2, () => d.oneOf(known)],
    [
      "definition",
      !has(type, "generic") && 3,
      () => newDefinition(d, d.several(0, 2, parameter), type, depth + d.below(2)),
    ],
    ["generic definition", 2, () => newDefinition(d, [GENERIC, setOf(GENERIC)], general, depth + 1)],
  );
  return use(parameters.map((each) => expression(d, instantiate(each.type, instance), scope, depth - 1)));
}
