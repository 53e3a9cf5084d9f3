import type { Datum } from "../../core/contracts/datum.js";
import { notationOf } from "../../core/contracts/notation.js";
import type { NamedValue } from "../../core/contracts/result.js";
import type { TlcAction, TlcState, TlcTrace } from "../../features/assembly/languages.js";
import type { Job } from "./load.js";
import { codes, formatLocation } from "./messages.js";

const labels = new WeakMap<TlcAction, string>();

export function formatValue(value: Datum): string {
  return notationOf("tla").text(value);
}

/** `A(1,2)` */
export function formatAction({ name, parameters }: TlcAction): string {
  return parameters.length === 0 ? name : `${name}(${parameters.map(({ value }) => formatValue(value)).join(",")})`;
}

/** Returns the lines of a state, without those that `before` has, too. */
export function formatState(
  { flags }: Job,
  { values, view }: Omit<TlcState, "action">,
  before: readonly NamedValue[] = [],
): string {
  if (view !== undefined && flags.switches.has("-view")) return formatValue(view);
  const lineOf = ({ name, value }: NamedValue) => `${values.length > 1 ? "/\\ " : ""}${name} = ${formatValue(value)}`;
  const known = new Set(before.map(lineOf));
  return values
    .map(lineOf)
    .filter((line) => !known.has(line))
    .join("\n");
}

export function formatLabel({ model }: Job, action: TlcAction | undefined): string {
  if (action === undefined) return "<Initial predicate>";
  return labels.getOrInsertComputed(
    action,
    () => `<${formatAction(action)} ${formatLocation(model.source, action.span)}>`,
  );
}

export function printTrace(job: Job, { states, loop }: TlcTrace): void {
  const { out, flags } = job;
  const number = (index: number): string => `${out.isFramed ? "" : "State "}${index + 1}:`;
  for (const [at, state] of states.entries()) {
    const lines = formatState(job, state, flags.switches.has("-difftrace") ? states[at - 1]?.values : undefined);
    out.print("state", codes.state, `${number(at)} ${formatLabel(job, state.action)}\n${lines}${lines && "\n"}`);
  }
  if (loop === undefined) return;
  const back = out.isFramed ? `${loop.start + 1}: Back to state:` : `Back to state ${loop.start + 1}:`;
  if (loop.action === undefined) out.print("state", codes.stuttering, `${number(states.length)} Stuttering`);
  else out.print("state", codes.backToState, `${back} ${formatLabel(job, loop.action)}\n`);
}
