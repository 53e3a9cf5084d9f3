import type { Label } from "../model/ir.js";
import { sanitize } from "../report/printable-text.js";
import type { Style } from "../report/style.js";
import { formatArguments } from "../report/values.js";
import type { Span } from "../source.js";
import type { Datum } from "../values/datum.js";
import type { Stepper, StepperState } from "./stepper.js";

/** Shows the text of all processes and actions, with each process beside the line where it is. */
export function codeLines(stepper: Stepper, state: StepperState | undefined, style: Style): string[] {
  const { source, processes, actions } = stepper.model;
  const here = state === undefined ? new Map<number, string[]>() : processesByLine(stepper, state);
  const spans = [...processes, ...actions].map(({ span }) => span).sort((one, other) => one.start - other.start);
  return spans.flatMap((span) => ["", ...textOf(span)]);

  function textOf({ start, end }: Span): string[] {
    const [first, last] = [source.position(start).line, source.position(Math.max(start, end - 1)).line];
    const digits = String(source.lineCount).length;
    return Array.from({ length: last - first + 1 }, (_, at) => {
      const number = first + at;
      const positioned = here.get(number);
      const text = `${style.faint(String(number).padStart(digits))}  ${sanitize(source.line(number))}`;
      return positioned === undefined ? text : `${text}   ${style.strong(`← ${positioned.join(", ")}`)}`;
    });
  }
}

/** Returns the processes at each line. */
function processesByLine(stepper: Stepper, state: StepperState): Map<number, string[]> {
  const found = new Map<number, string[]>();
  for (const { process, label } of processPositions(stepper, state)) {
    const { line } = stepper.model.source.position(label.span.start);
    found.set(line, [...(found.get(line) ?? []), process]);
  }
  return found;
}

/** Returns the label at which each process is. A process at `done` has none. */
export function processPositions(
  { model, variables }: Stepper,
  { values }: StepperState,
): readonly { readonly process: string; readonly label: Label }[] {
  return model.processes.flatMap(({ name, pc, labels, parameter }) => {
    if (variables[pc]?.role !== "pc") return [];
    return membersOf(values[pc] ?? null, parameter !== undefined).flatMap(([member, at]) => {
      const label = labels.slice(0, -1).find((each) => each.name === at);
      return label === undefined ? [] : [{ process: sanitize(name) + member, label }];
    });
  });
}

function membersOf(value: Datum, hasParameter: boolean): readonly (readonly [string, string | undefined])[] {
  if (value === null || typeof value !== "object") return [];
  if (hasParameter && "function" in value)
    return value.function.map(([key, at]) => [formatArguments([key]), nameOf(at)] as const);
  return [["", nameOf(value)]];
}

function nameOf(label: Datum): string | undefined {
  return label !== null && typeof label === "object" && "variant" in label ? label.variant : undefined;
}
