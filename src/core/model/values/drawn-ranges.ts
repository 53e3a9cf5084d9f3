import { present } from "../../base/present.js";
import type { Binder, Block, Expr, ExprNode, Model, Pattern } from "../ir.js";
import { bindingsOf } from "../visit.js";
import { namesIn } from "./evaluation-rules.js";

/* The rules by which both engines draw from ranges in a walk: see core/contracts/draws.ts. */

/** Returns the interval that a set is, or names. */
export function intervalOf(set: Expr, model: Model): ExprNode<"interval"> | undefined {
  if (set.kind === "interval") return set;
  if (set.kind === "constant") return intervalOf(present(model.constants[set.index]).value, model);
  if (set.kind === "call" && set.arguments.length === 0)
    return intervalOf(present(model.definitions[set.definition]).body, model);
  if (set.kind !== "domain" || set.of.kind !== "range") return undefined;
  const { of, type, span } = set;
  const literal = (value: number): Expr => ({ kind: "literal", value, type: { kind: "int" }, span });
  return { kind: "interval", low: literal(of.low), high: literal(of.high), type, span };
}

/** Returns the first guards of a block, up to one that uses a name of the pattern or of a later one. */
export function guardsBefore(pattern: Pattern, binders: readonly Binder[], body: Block): readonly Expr[] {
  const patterns = binders.flatMap((binder) => binder.patterns);
  const chosen = patterns.slice(patterns.indexOf(pattern)).flatMap(bindingsOf);
  const guards: Expr[] = [];
  const add = (guard: Expr): boolean => {
    if (guard.kind === "and") return add(guard.left) && add(guard.right);
    return (
      !namesIn(guard).some((name) => chosen.some(({ number }) => number === name.number)) && guards.push(guard) > 0
    );
  };
  body.every((statement) => statement.kind === "when" && add(statement.condition));
  return guards;
}
