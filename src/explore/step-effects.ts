import type { Outline } from "../engine/outline.js";
import type { TraceStep } from "../engine/result.js";
import { isSameDatum } from "../report/plain-data.js";
import { engineOf } from "./engine-of.js";

/** Compares steps without the members that a run of an earlier release lacks. */
export function isSameStep(one: TraceStep, other: TraceStep): boolean {
  const identityOf = ({ kind, name, arguments: values, from, to, says, bindings, messages, ...rest }: TraceStep) => [
    rest.isCrash,
    rest.branches,
    kind,
    name,
    values,
    from,
    to,
    says,
    bindings,
    messages,
  ];
  return isSameDatum(identityOf(one), identityOf(other));
}

/** Keeps only the names from `pick`. Those from `let` and `receive` show in the effects and on the arrows. */
export function withChoicesOnly(step: TraceStep, model: Outline): TraceStep {
  const picked =
    engineOf(model)
      .code?.choices(step)
      .picks.map(({ name }) => name) ?? [];
  return { ...step, bindings: step.bindings.filter(({ name }) => picked.includes(name)) };
}
