import type * as ir from "../../typed/ir/ir.js";
import { eachBinding, withChildren } from "../../typed/ir/visit.js";
import type * as ast from "../syntax/ast.js";
import { type Context, readBinding } from "./context.js";
import { lowerPattern, withNaming } from "./patterns.js";
import { usesIn } from "./primed-parameters.js";

/**
 * Returns the body of a definition with a `let` for each parameter that is a pattern. If one of its names has to be
 * passed by name, each use gets its own `let`. So `a'` in `def same((a, b)) = a' == a` primes the argument.
 */
export function withPatternsOf(
  declaration: ast.DefDeclaration,
  parameters: readonly ir.Binding[],
  body: ir.Expr,
  context: Context,
): ir.Expr {
  return parameters.reduceRight((inner, parameter, at) => {
    const written = declaration.parameters[at]?.pattern;
    if (written === undefined) return inner;
    const naming = { pattern: lowerPattern(written, context), value: readBinding(parameter, written.span) };
    const names: number[] = [];
    eachBinding(naming.pattern, ({ number }) => names.push(number));
    const { byName } = usesIn(inner, context.definitions);
    // A mismatch is reported at the span of the `let`.
    if (!names.some((name) => byName.has(name))) return { ...withNaming(naming, inner), span: written.span };
    const atEachUse = (expr: ir.Expr): ir.Expr =>
      expr.kind === "binding" && names.includes(expr.binding.number)
        ? withNaming(naming, expr)
        : withChildren(expr, atEachUse);
    return atEachUse(inner);
  }, body);
}
