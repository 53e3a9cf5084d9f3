import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { bindingsOf, subpatternsOf } from "../../model/visit.js";
import type * as ast from "../syntax/ast.js";
import { type Context, readBinding } from "./context.js";
import { lowerPattern, type Naming, withNaming } from "./patterns.js";

const patternsByParameter = new WeakMap<ir.Binding, ir.Pattern>();

/** Returns the body of a definition with a `let` for each parameter that is a pattern. */
export function withPatternsOf(
  declaration: ast.DefDeclaration,
  parameters: readonly ir.Binding[],
  body: ir.Expr,
  context: Context,
): ir.Expr {
  return parameters.reduceRight((inner, parameter, at) => {
    const written = declaration.parameters[at]?.pattern;
    if (written === undefined) return inner;
    const pattern = lowerPattern(written, context);
    patternsByParameter.set(parameter, pattern);
    // A mismatch is reported at the span of the `let`.
    return { ...withNaming({ pattern, value: readBinding(parameter, written.span) }, inner), span: written.span };
  }, body);
}

/**
 * Returns the body and the arguments of a call as if each name in a pattern were a parameter. The pattern of each
 * returned argument is a name, or has no names.
 */
export function splitArguments(definition: ir.Definition, values: readonly ir.Expr[]) {
  let { body } = definition;
  const namings = definition.parameters.flatMap((binding, at) => {
    const pattern = patternsByParameter.get(binding);
    if (pattern !== undefined && body.kind === "let") body = body.body;
    return split(pattern ?? { kind: "binding", binding }, present(values[at]));
  });
  return { body, namings };
}

function split(pattern: ir.Pattern, value: ir.Expr): readonly Naming[] {
  const names = bindingsOf(pattern);
  if (pattern.kind === "binding" || names.length === 0) return [{ pattern, value }];
  const parts = writtenParts(value, pattern);
  if (parts !== undefined) {
    const inner = new Map(subpatternsOf(pattern));
    return parts.flatMap((part, at) => split(inner.get(at) ?? { kind: "wildcard" }, part));
  }
  return names.map((binding) => ({
    pattern: { kind: "binding", binding },
    value: withNaming({ pattern, value }, readBinding(binding, value.span)),
  }));
}

/** Undefined unless the value is written in the form of the pattern. */
function writtenParts(value: ir.Expr, pattern: ir.Pattern): readonly ir.Expr[] | undefined {
  if (value.kind === "tuple") return value.items;
  if (value.kind === "record") return value.fields;
  const isSame = value.kind === "variant" && pattern.kind === "variant" && value.variant === pattern.variant;
  return isSame ? value.arguments : undefined;
}
