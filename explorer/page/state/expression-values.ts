import type { StepperState } from "everystep";
import { useEffect, useState } from "preact/hooks";
import type { Shown } from "../../../src/core/contracts/result.js";
import type { SpecInput } from "../../types.js";
import type { ExpressionValues } from "../../worker/queries.js";
import { messageOf, type Session } from "../session/session.js";

/** The values of expressions by state. A step by hand then sends one state to the worker, and not the whole walk. */
const known = new WeakMap<StepperState, Map<string, Shown>>();

export interface EvaluatedExpression extends ExpressionValues {
  readonly expression: string;
  /** The states to which the values belong. */
  readonly path: readonly StepperState[];
}

/** Returns the values of expressions along the walk. Until the worker replies, they are those of the previous walk. */
export function useExpressionValues(session: Session, expressions: readonly string[]): readonly EvaluatedExpression[] {
  const [evaluated, setEvaluated] = useState<readonly EvaluatedExpression[]>([]);
  const path = session.path.value;
  const spec = session.shown.peek()?.spec;
  useEffect(() => {
    if (spec === undefined || expressions.length + evaluated.length === 0) return;
    let isCurrent = true;
    void Promise.all(expressions.map((expression) => evaluateAlong(session, spec, path, expression))).then((all) => {
      if (isCurrent) setEvaluated(all);
    });
    return () => {
      isCurrent = false;
    };
  }, [session, spec, path, JSON.stringify(expressions)]);
  return evaluated;
}

async function evaluateAlong(
  { workers }: Session,
  spec: SpecInput,
  path: readonly StepperState[],
  expression: string,
): Promise<EvaluatedExpression> {
  const missing = path.filter((state) => !known.get(state)?.has(expression));
  const { values, error } = await workers.stepper
    .call("evaluate", { spec, path: missing, expression })
    .catch((failure): ExpressionValues => ({ values: [], error: messageOf(failure) }));
  if (error !== undefined) return { expression, path, values: [], error };
  for (const [at, state] of missing.entries())
    known.set(state, (known.get(state) ?? new Map()).set(expression, values[at]));
  return { expression, path, values: path.map((state) => known.get(state)?.get(expression) ?? null), error };
}
