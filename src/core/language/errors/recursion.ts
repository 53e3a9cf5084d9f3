import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";

/** `actual`, `assumed`: "an int". */
export function recursiveResult(d: ast.DefDeclaration, actual: string, assumed: string): Diagnostic {
  const { name } = d;
  return error("E0301", name.span, `\`${name.text}\` is ${actual}, but a recursive call of it is used as ${assumed}`, {
    hint: `${resultHint(d)}, to see which part does not fit`,
  });
}

export function resultHint({ name, parameters }: ast.DefDeclaration): string {
  return `declare the type of the result, as in \`def ${name.text}${parameters.length === 0 ? "" : "(…)"}: T = …\``;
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
  return error("E0226", span, `the recursive definition \`${name}\` cannot use \`${operator}\`${through}`, {
    hint: OUTSIDE_HINTS[kind](name),
  });
}
