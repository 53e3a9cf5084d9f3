import type { Diagnostic, Found, StepperState, TraceVariable } from "everystep";
import { formatOneLine } from "../../src/check/report/explain-violation.js";
import type { Shown } from "../../src/core/contracts/result.js";
import { plain } from "../../src/core/report/style.js";
import { formatAvoidability } from "../../src/tools/stepping/avoidability-text.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import { diagnosticText, stepperOf } from "./compile.js";

/* Evaluates the user's expressions, and searches from a state. */

/** The value of an expression in each state of a walk, or its error. */
export interface ExpressionValues {
  readonly values: readonly Shown[];
  readonly error: string | undefined;
}

export async function evaluate({
  spec,
  path,
  expression,
}: {
  readonly spec: SpecInput;
  readonly path: readonly StepperState[];
  readonly expression: string;
}): Promise<ExpressionValues> {
  const stepper = await stepperOf(spec);
  const values: Shown[] = [];
  for (const state of path) {
    const result = stepper.evaluate(state, expression);
    if (result.kind === "invalid") return { values: [], error: messagesOf(result.diagnostics) };
    values.push(result.kind === "value" ? result.value : { fault: result.fault.message });
  }
  return { values, error: undefined };
}

export async function listVariables(spec: SpecInput): Promise<readonly TraceVariable[]> {
  return (await stepperOf(spec)).variables;
}

export type FindResult = Exclude<Found, { kind: "invalid" }> | { readonly kind: "invalid"; readonly message: string };

/** Searches for a nearest state in which a condition is true. */
export async function find(
  { spec, from, condition }: { readonly spec: SpecInput; readonly from: StepperState; readonly condition: string },
  { signal }: Context,
): Promise<FindResult> {
  const found = await (await stepperOf(spec)).find(from, condition, { signal });
  return found.kind === "invalid" ? { kind: "invalid", message: messagesOf(found.diagnostics) } : found;
}

function messagesOf(diagnostics: readonly Diagnostic[]): string {
  return diagnostics.map((each) => formatOneLine(diagnosticText(each))).join("; ");
}

/** Describes the failures that are unavoidable, now or after one of the next steps. */
export async function avoidability(
  {
    spec,
    path,
    numbers,
  }: { readonly spec: SpecInput; readonly path: readonly StepperState[]; readonly numbers: readonly number[] },
  { signal }: Context,
): Promise<readonly string[]> {
  const stepper = await stepperOf(spec);
  const state = path.at(-1);
  if (state === undefined) return [];
  const lines = await formatAvoidability(stepper, path, stepper.steps(state), plain, signal, numbers);
  return lines.filter((line) => line !== "");
}
