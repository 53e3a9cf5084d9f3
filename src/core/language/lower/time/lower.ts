import type { Builder } from "../../../model/build/terms.js";
import type * as ir from "../../../model/ir.js";
import { INT } from "../../../model/terms.js";
import { isTimed } from "../../names/time.js";
import type * as ast from "../../syntax/ast.js";
import { ConstantError } from "../bounds.js";
import type { Context } from "../context.js";
import { lowerValue } from "../expressions.js";
import { refusalOf } from "./errors.js";

/* Lowers `now` to a variable that no step changes, and evaluates the bounds. time.ts then lets time pass. */

export const NOW_SLOT = 0;
export const NOW_PLACE = "now";

/** Returns the first variable of a timed spec, and none for other specs. */
export function declareNow({ typed: { resolved } }: Context): readonly ir.Variable[] {
  if (!isTimed(resolved)) return [];
  const [type, scope] = [
    { kind: "int", instant: NOW_PLACE },
    { kind: "hidden", labels: [] },
  ] as const;
  // A spec with `within` may still declare a `now` of its own.
  const name = resolved.globals.has("now") ? "now#0" : "now";
  return [{ name, doc: undefined, role: { kind: "variable" }, type, scope, span: resolved.spec.name.span }];
}

export function hasNow({ variables }: Pick<ir.Model, "variables">): boolean {
  const type = variables[NOW_SLOT]?.type;
  return type !== undefined && "instant" in type && type.instant === NOW_PLACE;
}

export function initialiseNow(variables: readonly ir.Variable[]): readonly ir.Initialisation[] {
  return variables.slice(0, hasNow({ variables }) ? 1 : 0).map(({ span }) => {
    const value: ir.Expr = { kind: "literal", type: INT, span, value: 0 };
    return { slot: NOW_SLOT, initial: { kind: "value", value }, parameter: undefined, span };
  });
}

export function lowerWithin(name: string, { within }: { readonly within?: ast.Expr }, context: Context) {
  return within && { within: lowerDeadline(name, within, context) };
}

export function lowerDeadline(name: string, bound: ast.Expr, context: Context): ir.Deadline {
  const { ticksBound } = context.symbolicMember("ticksBound", bound);
  const symbolic = ticksBound && { ticksBound, value: lowerValue(bound, context) };
  return { name, ticks: context.evaluateBound(bound), ...symbolic, span: bound.span };
}

/** Returns the bound as an expression. */
export function ticksOf({ ticks, value }: ir.Deadline, t: Builder): ir.Expr {
  return value ? t.renamed(value) : t.number(ticks);
}

/** Returns a stand-in for `deadline of A`, which tick.ts replaces. */
export function lowerDeadlineOf(step: ir.StepReference, node: Pick<ir.Expr, "type" | "span">, { typed }: Context) {
  if (!isTimed(typed.resolved)) throw new ConstantError(refusalOf("noDeadline", node.span));
  return { kind: "enabled", ...node, step, isDeadline: true } as const;
}
