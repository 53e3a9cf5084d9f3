import type { StepperStep, TraceStep } from "everystep";
import { hasForm } from "../../src/report/plain-data.js";
import { formatActor } from "../../src/report/step.js";
import { formatDatum } from "../../src/report/values.js";
import type { View } from "../worker/describe-state.js";

/** Number of colours in theme.css. */
const COLOURS = 6;

/** Returns the class that gives a process or action its colour. `actors`: all of them, in their order in the spec. */
export function actorClass(name: string, actors: readonly string[]): string {
  const at = actors.indexOf(name);
  return `actor-${((at < 0 ? actors.length : at) % COLOURS) + 1}`;
}

/**
 * Returns a function that gives a step of a walk the colour of its participant. That is its process, or the first
 * parameter of its action if that is a name or a number. A process has the same colour as in the editor.
 */
export function colourByParticipant(
  steps: readonly StepperStep[],
  { actors, processes }: Pick<View, "actors" | "processes">,
): (step: TraceStep) => string {
  const parameterOf = ({ kind, arguments: [first] }: TraceStep): string | undefined => {
    const isName = typeof first === "number" || (hasForm(first, "variant") && first.arguments === undefined);
    return kind === "action" && isName ? formatDatum(first) : undefined;
  };
  const values = new Set(steps.flatMap(({ step }) => parameterOf(step) ?? []));
  const processOf = (value: string): string | undefined => {
    const [only, other] = processes.filter((name) => name.endsWith(`(${value})`));
    return other === undefined ? only : undefined;
  };
  const others = [...values].filter((value) => processOf(value) === undefined);
  const order = [...processes, ...others, ...actors.slice(processes.length)];
  return (step) => {
    if (step.kind === "lose") return "";
    const value = parameterOf(step);
    const own = step.kind === "label" ? formatActor(step) : step.name;
    return actorClass(value === undefined ? own : (processOf(value) ?? value), order);
  };
}
