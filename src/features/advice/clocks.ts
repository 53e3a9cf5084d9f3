import type { Clocks } from "../../core/contracts/language/advising.js";
import { shownName } from "../../core/contracts/scopes.js";
import { instantsIn } from "../../core/language/lower/time/instants.js";
import type { Model } from "../../core/language/model.js";
import type { Expr, Statement } from "../../core/model/ir.js";
import { allSteps } from "../../core/model/steps.js";
import { eachStatement, hasPart, statementsIn } from "../../core/model/visit.js";
import { isConstant } from "../shared/comparisons.js";

/* What time adds to a large search: a long span in a timed spec, or in any other a clock that is written by hand. */

export function clocksOf(model: Model): Clocks | undefined {
  return model.time ? findLongestSpan(model, model.time.deadlines) : findWrittenClock(model);
}

function findLongestSpan({ variables }: Model, deadlines: NonNullable<Model["time"]>["deadlines"]): Clocks | undefined {
  const spans = variables.flatMap((variable) =>
    instantsIn(variable.type).flatMap((type) =>
      type.kind === "range" ? { name: shownName(variable), ticks: (type.isOpen ? 0 : type.high) - type.low } : [],
    ),
  );
  const [longest] = [...spans, ...deadlines].sort((one, other) => other.ticks - one.ticks);
  return longest && longest.ticks > 1 ? { name: longest.name, ticks: longest.ticks } : undefined;
}

/** An action begins by raising a number, which nothing else assigns. Other steps store it, add to it and compare it. */
function findWrittenClock(model: Model): Clocks | undefined {
  const steps = allSteps(model);
  for (const { name: action, parameters, body } of model.actions) {
    const first = body.find(({ kind }) => kind !== "when");
    if (parameters.length > 0 || first?.kind !== "assign" || !isIncrement(first, model)) continue;
    const isWrite = (each: Statement): boolean => each !== first && each.kind === "assign" && each.slot === first.slot;
    if (statementsIn(body).some((each) => "channel" in each)) continue;
    if (steps.some((step) => statementsIn(step.body).some(isWrite))) continue;
    const roots: Expr[] = [];
    for (const step of steps) if (step.body !== body) eachStatement(step.body, { expr: (expr) => roots.push(expr) });
    const isClock = (expr: Expr): boolean => expr.kind === "variable" && expr.slot === first.slot;
    const has = (root: Expr, isWanted: (expr: Expr) => boolean) => hasPart(root, model.definitions, isWanted);
    const isUsedIn = (kind: Expr["kind"]): boolean =>
      roots.some((root) => has(root, (expr) => expr.kind === kind && has(expr, isClock)));
    const isStore = (each: Statement): boolean =>
      each.kind === "send" ? has(each.message, isClock) : each !== first && "value" in each && has(each.value, isClock);
    if (!steps.some((step) => statementsIn(step.body).some(isStore))) continue;
    if (isUsedIn("compare") && isUsedIn("arithmetic")) return { name: model.variables[first.slot]?.name ?? "", action };
  }
  return undefined;
}

function isIncrement({ slot, path, value }: Extract<Statement, { kind: "assign" }>, model: Model): boolean {
  const sum = value.kind === "check" ? value.operand : value;
  if (path.length > 0 || sum.kind !== "arithmetic" || sum.operator !== "+") return false;
  return sum.left.kind === "variable" && sum.left.slot === slot && isConstant(sum.right, model);
}
