import type { Datum } from "../../core/contracts/datum.js";
import type { ShowLine, Trace, TraceState, TraceVariable } from "../../core/contracts/result.js";
import { isInScope } from "../../core/contracts/scopes.js";
import { groupBy, hasForm, isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { isNone, isSparseMap } from "../../core/report/sparse-maps.js";
import { formatStateLines, formatValueLines, partsInScope, partsOf } from "../../core/report/state.js";
import { formatActor } from "../../core/report/step.js";
import { formatDatum } from "../../core/report/values.js";
import type { InitialValues } from "./steps/initial-values.js";

/* What the text of a trace leaves to `--full`. It leaves more if the spec has sentences for its steps. */

export function isNarrated({ states, loop }: Trace): boolean {
  return Boolean(loop?.back?.says) || states.some(({ step }) => step?.says);
}

/**
 * Returns the slots of the locals that count the iterations of a loop. Such a local changes by one whenever it changes
 * in a step that returns to a label. All other steps that change it set it to the same number. A local that one
 * of the `causes` of a failure names is left out, and so is one whose count ends a finite trace.
 */
export function findLoopCounters(trace: Trace, causes: readonly { readonly text: string }[] = []): ReadonlySet<number> {
  const rising = trace.loop?.rising?.rises.flatMap(({ variables }) => variables) ?? [];
  const named = causes.flatMap(({ text }) => text.match(/(?<!\.)\.[\p{L}\p{M}\p{N}_]+/gu) ?? []);
  const visited = new Map<string, Set<string | undefined>>();
  const moves = trace.states.flatMap(({ step, values }, at) => {
    if (step?.kind !== "label") return [];
    const labels = visited.getOrInsertComputed(formatActor(step), () => new Set()).add(step.from);
    // A restart repeats labels without a loop, and a procedure assigns results and `var` parameters.
    if (step.isCrash) labels.clear();
    const isInProcedure = step.from?.includes(".");
    const isReturn = labels.has(step.to) && !step.isUnfinished && !isInProcedure;
    return [{ step, isReturn, before: trace.states[at - 1]?.values ?? values, after: values }];
  });
  const slots = trace.variables.flatMap((variable, slot) => {
    if (variable.role !== "local" || named.some((end) => variable.name.endsWith(end))) return [];
    // A trace shows the first value of a loop's name or a procedure's local, so it has to show the later ones.
    if (variable.scope !== undefined || rising.includes(variable.name)) return [];
    const own = moves.filter(({ step }) => step.name === variable.process);
    // A process that stays at one label keeps its data in locals, such as a clock.
    if (own.every(({ step }) => step.from === step.to)) return [];
    const changes = own.flatMap(({ isReturn, before, after }) => {
      const old = partsOf(variable, before[slot] ?? null, trace);
      return partsOf(variable, after[slot] ?? null, trace).flatMap(({ value }, at) => {
        const was = old[at]?.value;
        return isSameDatum(was, value) ? [] : [{ value, after, isCount: isReturn && differByOne(was, value) }];
      });
    });
    if (!trace.loop && changes.some(({ after, isCount }) => isCount && after === trace.states.at(-1)?.values))
      return [];
    const starts = new Set(changes.flatMap(({ value, isCount }) => (isCount ? [] : [value])));
    return starts.size <= 1 && changes.some(({ isCount }) => isCount) ? [slot] : [];
  });
  return new Set(slots);
}

function differByOne(one: Datum | undefined, other: Datum): boolean {
  return typeof one === "number" && typeof other === "number" && Math.abs(one - other) === 1;
}

/**
 * Returns the values of an initial state, without labels, empty mailboxes, functions to `none` and loop counters.
 * `brief` shortens the variables of a large state.
 */
export function listInitialValues(
  trace: Trace,
  { values }: TraceState,
  counters: ReadonlySet<number>,
  brief?: InitialValues,
): string[] {
  // TLA+ declares neither labels nor mailboxes, and they can begin with any value.
  if (trace.language === "tla") {
    const isControl = (each?: TraceVariable) => !brief || (each?.processes ?? each?.isStack ?? each?.procedure);
    const control = { ...trace, variables: trace.variables.filter(isControl) };
    const ofControl = values.filter((_, slot) => isControl(trace.variables[slot]));
    return [
      ...formatStateLines(control, ofControl).map(({ text }) => text),
      ...trace.variables.flatMap((each, slot) =>
        brief && !isControl(each) ? brief.list(each.name, values[slot] ?? null) : [],
      ),
    ];
  }
  return trace.variables.flatMap((variable, slot) => {
    const value = values[slot] ?? null;
    const { role, name } = variable;
    if (!isInScope(variable, trace, values)) return [];
    if (role === "pc" || counters.has(slot) || (hasForm(value, "function") && isNone(value))) return [];
    if (role === "variable") return brief?.list(name, value) ?? formatInitialValue(sanitize(name), value);
    const parts = partsInScope(trace, slot, values).filter(
      (part) => role === "local" || !isSameDatum(part.value, { seq: [] }),
    );
    return [...groupBy(parts, (part) => formatDatum(part.value))].map(
      ([text, equal]) => `${equal.map(({ path }) => path).join(", ")} = ${text}`,
    );
  });
}

function formatInitialValue(name: string, value: Datum): string[] {
  const uniform = formatUniform(value);
  return uniform === undefined ? formatValueLines(name, value).map(({ text }) => text) : [`${name} = ${uniform}`];
}

/** Returns `[_: 0]` for a function of more than two keys with equal values. */
function formatUniform(value: Datum): string | undefined {
  if (!hasForm(value, "function") || isSparseMap(value) || value.function.length <= 2) return undefined;
  const [first = null, ...rest] = value.function.map(([, each]) => each);
  if (!rest.every((each) => isSameDatum(each, first))) return undefined;
  return `[_: ${formatUniform(first) ?? formatDatum(first)}]`;
}

/** Returns the first lines of the `show` declarations, without those of participants that take no part. */
export function listInitialShows({ states }: Trace): ShowLine[] {
  const steps = states.flatMap(({ step }) => step ?? []);
  const named = steps.flatMap((step) => [...step.arguments, ...step.messages.flatMap(({ key }) => key ?? [])]);
  const participants = new Set(named.map(formatDatum));
  const isOfParticipant = ({ key }: ShowLine): boolean => key !== undefined && participants.has(formatDatum(key));
  const declarationOf = ({ name }: ShowLine) => name.split("(")[0];
  const first = states[0]?.shows ?? [];
  const aboutParticipants = new Set(first.filter(isOfParticipant).map(declarationOf));
  return first.filter(
    (line, at) =>
      isOfParticipant(line) ||
      !aboutParticipants.has(declarationOf(line)) ||
      states.some(({ shows }) => !isSameDatum(shows[at]?.value, line.value)),
  );
}
