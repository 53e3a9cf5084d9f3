import type { Expr, Spec } from "../../../../tla/core.js";

/**
 * Changes a resolved module in place, so that it has the errors that TLC meets in values that a check skips. Its
 * machine also has to count witnesses, which evaluates each branch of a guard.
 */
export function makeEager(spec: Spec, reached: readonly Expr[]): void {
  Object.assign(spec, { isEager: true });
  reached.forEach(evaluateMessage);
}

/** `Assert(p, message)` becomes `Assert(<<p, message>>[1], message)`. */
function evaluateMessage(expr: Expr): void {
  const [condition, message] = argumentsOf(expr, ["Assert"]) ?? [];
  const shown = message ? shownIn(message) : [];
  if (condition === undefined || shown.length === 0) return;
  const { span } = condition;
  const all: Expr = { kind: "tuple", items: [condition, ...shown], span };
  const first: Expr = { kind: "apply", function: all, key: { kind: "integer", value: 1, span }, span };
  Object.assign(expr, { args: [first, message] });
}

/** Returns the values that a message shows. TLA+ leaves their text open, so `ToString` would stop a search. */
function shownIn(message: Expr): readonly Expr[] {
  if (message.kind === "string") return [];
  const parts = message.kind === "tuple" ? message.items : argumentsOf(message, ["ToString", "\\o"]);
  return parts?.flatMap(shownIn) ?? [message];
}

function argumentsOf(expr: Expr, natives: readonly string[]): readonly Expr[] | undefined {
  if (expr.kind !== "call" || expr.target.kind !== "definition") return undefined;
  const { body } = expr.target;
  return body.kind === "native" && natives.includes(body.name) ? expr.args : undefined;
}
