import type { BindingSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { patternText } from "../syntax/print/expressions.js";
import { declarationStatements, namesIn, patternsBoundBy } from "../syntax/visit.js";
import { boundText } from "./quote-expression.js";

/* Advice for a name of `receive`, `let` or `pick` that is meant as a variable. */

export function findBindingStatement(spec: ast.Spec, { node }: BindingSymbol): ast.Statement | undefined {
  return spec.declarations
    .flatMap(declarationStatements)
    .find((s) =>
      s.kind === "var"
        ? s.name === node
        : patternsBoundBy(s).some((pattern) => namesIn(pattern).some((each) => each === node)),
    );
}

/** Returns the statement with new names in place of these, followed by their assignment to the variables. */
export function storingText(s: ast.Statement, names: readonly string[], isTaken: (name: string) => boolean): string {
  const renamed = (name: string): string => {
    let other = `new${name.charAt(0).toUpperCase()}${name.slice(1)}`;
    while (isTaken(other)) other += "_";
    return other;
  };
  const rename = (text: string): string =>
    text.replace(/(?<!\.)[\p{L}\d_]+:?/gu, (word) => (names.includes(word) ? renamed(word) : word));
  const assignments = names.map((name) => `${name} := ${renamed(name)}`).join("  ");
  switch (s.kind) {
    case "receive":
      return `receive ${rename(patternText(s.pattern))} from ${boundText(s.channel)}  ${assignments}`;
    case "let":
      if (s.pattern.kind === "name") return `${s.pattern.text} := ${boundText(s.value)}`;
      return `let ${rename(patternText(s.pattern))} = ${boundText(s.value)}  ${assignments}`;
    case "var":
      return `${s.name.text} := ${boundText(s.value)}`;
    case "pick": {
      const binders = s.binders.map(({ patterns, set, condition }) => {
        const when = condition === undefined ? "" : ` when ${boundText(condition)}`;
        return `${patterns.map((pattern) => patternText(pattern)).join(", ")} in ${boundText(set)}${when}`;
      });
      return `pick ${rename(binders.join(", "))} { ${assignments}  … }`;
    }
    default:
      return assignments;
  }
}
