import type * as ir from "../../model/ir.js";
import type { Operation, SequentialObject } from "../../model/sequential-object.js";
import { countTooSmall } from "../errors/constants.js";
import { operationWithoutStep } from "../errors/linearizable.js";
import type { ProcedureSymbol } from "../names/symbols.js";
import { mayTakeNoStep } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { ConstantError } from "./bounds.js";
import { isEntered } from "./calls/entered-loops.js";
import { asKind, type Context, lookUp } from "./context.js";
import { lowerChecked, lowerValue } from "./expressions.js";
import { lowerBinders, lowerPattern } from "./patterns.js";

const DEFAULT_MAX_PENDING = 3;

export function lowerLinearizable(d: ast.LinearizableDeclaration, context: Context): SequentialObject {
  const value = context.bindingOf(d.object);
  const procedureOf = (arm: ast.OperationArm) => asKind(context.symbol(arm.procedure), "procedure");
  // A proof does not cover the claim, and cannot know whether a symbolic set has elements.
  const stepless = context.symbolic ? undefined : d.arms.find((arm) => mayBeStepless(procedureOf(arm), context));
  if (stepless !== undefined) throw new ConstantError(operationWithoutStep(stepless.procedure, procedureOf(stepless)));
  return {
    value,
    initial: lowerChecked(d.initial, value.type, context),
    operations: [...new Set(d.arms.map(procedureOf))].map((procedure) => {
      const arms = d.arms.filter((arm) => procedureOf(arm) === procedure);
      return lowerOperation(procedure, arms, value.type, context);
    }),
    maxPending: d.maxPending === undefined ? DEFAULT_MAX_PENDING : pendingBound(d.maxPending, context),
  };
}

/** The rules for labels allow a procedure whose only steps are in a `for`. */
function mayBeStepless({ declaration }: ProcedureSymbol, context: Context): boolean {
  const { resolved } = context.typed;
  const nonEmptyLoops = { has: (loop: ast.Statement) => isEntered(loop, context) };
  return mayTakeNoStep(declaration, resolved) && mayTakeNoStep(declaration, { ...resolved, nonEmptyLoops });
}

function pendingBound(bound: ast.Expr, context: Context): number {
  const value = context.evaluateBound(bound);
  if (value < 0) throw new ConstantError(countTooSmall(bound.span, "`pending max`", value, 0));
  return value;
}

function lowerOperation(
  { name, declaration }: ProcedureSymbol,
  arms: readonly ast.OperationArm[],
  object: ir.Type,
  context: Context,
): Operation {
  const declared = (type: ast.TypeExpr | undefined) =>
    type && context.concrete(lookUp(type, context.typed.writtenType));
  const result = declared(declaration.result);
  return {
    procedure: name,
    parameters: declaration.parameters.map(({ type }, at) =>
      arms.every(({ patterns }) => patterns[at]?.kind === "wildcard") ? undefined : declared(type),
    ),
    result,
    arms: arms.map(({ patterns, when, pick, becomes, returns, pending, span }) => ({
      patterns: patterns.map((pattern) => lowerPattern(pattern, context)),
      when: when && lowerValue(when, context),
      ...(pick && { pick: lowerBinders(pick, context) }),
      becomes: becomes && lowerChecked(becomes, object, context),
      returns: returns && result && lowerChecked(returns, result, context),
      pending: pending && result && lowerChecked(pending, result, context),
      span,
    })),
  };
}
