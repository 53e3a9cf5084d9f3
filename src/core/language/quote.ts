import type { Span } from "../base/source.js";
import type { Model } from "./model.js";
import type * as ast from "./syntax/ast.js";
import { allTypes, expressionsIn, typesIn } from "./syntax/visit.js";

/** Quotes an expression or a type with the names that reports print: the `N` of an imported file may be `Q.N`. */
export function quoteOnOneLine({ start, end }: Span, { tree, source }: Model): string {
  const names = tree.spec.declarations
    .filter(({ span }) => span.start <= start && end <= span.end)
    .flatMap((declaration) => [...expressionsIn(declaration), ...allTypes(typesIn(declaration))])
    .flatMap(nameIn)
    .sort((one, other) => one.span.start - other.span.start);
  let [quoted, position] = ["", start];
  for (const { text, span } of names) {
    if (span.start < position || span.end > end) continue;
    quoted += source.slice({ start: position, end: span.start }) + text;
    position = span.end;
  }
  return (quoted + source.slice({ start: position, end }))
    .replace(/\/\/.*/g, "")
    .replace(/\s+/g, " ")
    .trim();
}

function nameIn(part: ast.Expr | ast.TypeExpr): readonly ast.Name[] {
  if (part.kind === "call") return [part.callee];
  if (part.kind === "namedType") return [part.name];
  return part.kind === "name" ? [part] : [];
}

export function toOneLine(code: string): string {
  return code.replace(/("(?:\\.|[^"\\])*")|(?:\s|\/\/.*)+/g, (_, literal?: string) => literal ?? " ");
}
