import { misplacedWhile, notAProperty, notForDeadlock, secondBlock } from "../errors/progress.js";
import type * as ast from "../syntax/ast.js";
import { DEADLOCK, leadingPatterns } from "../syntax/progress.js";
import { declarationsOf, namesIn, repeatedNames } from "../syntax/visit.js";
import { resolveBinders, resolveExpression } from "./expressions.js";
import { resolveStepGroup } from "./processes.js";
import { type NameContext, type NameResolver, nestedContext } from "./scope.js";

/** Requires that all claims are resolved. */
export function resolveProgress(r: NameResolver, globals: NameContext): void {
  const blocks = declarationsOf(r.spec.declarations, "progress");
  for (const { name, first } of repeatedNames(blocks.map(({ claim }) => claim)))
    r.report(secondBlock(name, first.span));
  for (const { claim, lines } of blocks) {
    const isDeadlock = claim.text === DEADLOCK && globals.scope.find(DEADLOCK)?.kind !== "claim";
    const context = isDeadlock ? globals : resolveProperty(r, globals, claim);
    // Without the property, each use of a name that it binds would be an error too.
    if (context === undefined) continue;
    for (const line of lines) {
      if (isDeadlock && line.kind !== "least") r.report(notForDeadlock(line));
      else if (line.kind === "while" && line !== lines[0])
        r.report(misplacedWhile(line.span, lines[0]?.kind === "while"));
      resolveLine(r, context, line);
    }
  }
}

/** Returns the context of the lines of its block. */
function resolveProperty(r: NameResolver, globals: NameContext, name: ast.Name): NameContext | undefined {
  const symbol = globals.scope.find(name.text);
  if (r.isAmbiguous(symbol)) return undefined;
  const properties = declarationsOf(r.spec.declarations, "claim").filter(({ claim }) => claim === "property");
  const property = properties.find((each) => each.name.text === name.text);
  if (symbol === undefined || property === undefined) {
    const known = properties.map((each) => each.name.text);
    r.report(notAProperty(name, symbol, known));
    return undefined;
  }
  r.symbolOf.set(name, symbol);
  const context = nestedContext(globals);
  for (const pattern of leadingPatterns(property.predicate).flatMap(namesIn)) {
    const bound = r.symbolOf.get(pattern);
    if (bound?.kind === "binding") context.scope.add(bound);
    // Parentheses do not end its scope here, so no hint may propose them.
    r.quantified.delete(pattern);
  }
  return context;
}

function resolveLine(r: NameResolver, context: NameContext, line: ast.ProgressLine): void {
  const within = resolveBinders(r, context, line.binders);
  if (line.kind === "helpful") for (const group of line.items) resolveStepGroup(r, within, group);
  else for (const e of line.items) resolveExpression(r, within, e);
}
