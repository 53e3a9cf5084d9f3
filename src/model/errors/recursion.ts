import { type Diagnostic, error } from "../../diagnostic.js";
import type { Span } from "../../source.js";
import type * as ast from "../../syntax/ast.js";

/** `actual`, `assumed`: "an int". */
export function recursiveResult({ name, parameters }: ast.DefDeclaration, actual: string, assumed: string): Diagnostic {
  const head = parameters.length === 0 ? name.text : `${name.text}(…)`;
  return error("E0301", name.span, `\`${name.text}\` is ${actual}, but a recursive call of it is used as ${assumed}`, {
    hint: `declare the type of the result, as in \`def ${head}: int = …\`, to see which part does not fit`,
  });
}

const OUTSIDE_HINTS = {
  prime: (name: string) => `prime the call, as in \`${name}(…)'\`, or pass the primed value as an argument`,
  taken: (name: string) => `pass the result to \`${name}\` as an argument, such as \`{p in S: taken A(p)}\``,
  enabled: () =>
    "test it outside, and pass the result as an argument: a bool, or a set such as `{p in P: enabled A(p)}`",
  temporal: (name: string) =>
    `apply it to the call, as in \`always ${name}(…)\`; \`forall\` and \`exists\` can join formulas`,
};

/** `operator` is used in the recursive definition `name`, directly or through the definition `via`. */
export function notInRecursion(
  span: Span,
  kind: keyof typeof OUTSIDE_HINTS,
  operator: string,
  name: string,
  via: string | undefined,
): Diagnostic {
  const through = via === undefined ? "" : `, which \`${via}\` uses`;
  return error("E0230", span, `the recursive definition \`${name}\` cannot use \`${operator}\`${through}`, {
    hint: OUTSIDE_HINTS[kind](name),
  });
}
