import { formatBlocked } from "../../src/check/report/blocked-steps.js";
import { formatOneLine } from "../../src/check/report/explain-violation.js";
import { explainFairness, formatWhen } from "../../src/check/report/loop-fairness.js";
import { expressionText } from "../../src/core/contracts/datum-text.js";
import type { Trace } from "../../src/core/contracts/result.js";
import { isInScope } from "../../src/core/contracts/scopes.js";
import { pluralize } from "../../src/core/report/phrases.js";
import { describeChanges } from "../../src/core/report/state-changes.js";
import { formatBindings, formatBrief, formatDatum } from "../../src/core/report/values.js";
import type { ProofVerdict } from "../../src/tools/prove/result.js";
import type { ProofTable, TableRow } from "../../src/tools/prove/table/result.js";
import { openTab } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import { StepName } from "../page/trace/step-name.jsx";
import { Prose } from "../page/widgets/prose.jsx";
import type { SpecInput } from "../types.js";

export interface DetailProps {
  readonly session: Session;
  readonly spec: SpecInput;
  readonly table: ProofTable;
}

const MAX_STATES = 40;
const MAX_VALUE_TEXT = 80;

/** A run from an initial state that makes a row false. */
export function Violation(props: DetailProps & { readonly row: TableRow; readonly violation: ProofVerdict }) {
  const { row, violation } = props;
  const { why, fault, waits = [], trace = fault?.trace } = violation;
  if (trace === undefined) return null;
  const { states, variables, loop } = trace;
  const first = Math.max(0, states.length - MAX_STATES);
  const parts = (why?.parts ?? [])
    .filter(({ text }) => text !== why?.text)
    .map(({ text, value }) => `\`${formatOneLine(text)}\` is ${formatBrief(value, MAX_VALUE_TEXT)}`);
  const witnesses = why?.bindings.length ? `For ${formatBindings(why.bindings)}: ` : "";
  return (
    <section class="violation" aria-label="Trace">
      <p>
        <b>{summaryOf(row, violation, trace)}</b>{" "}
        <Prose text={fault?.fault.message ?? (parts.length > 0 ? `${witnesses}${parts.join(", ")}.` : "")} />{" "}
        <WalkButton {...props} />
      </p>
      <ol>
        {states.slice(first).map((state, index) => {
          const before = states[first + index - 1];
          const values = before
            ? describeChanges(trace, before, state)
            : variables.flatMap((each, slot) =>
                isInScope(each, trace, state.values)
                  ? `${each.name} = ${formatBrief(state.values[slot] ?? null, MAX_VALUE_TEXT)}`
                  : [],
              );
          return (
            <li key={index} class={loop && first + index >= loop.start ? "in-loop" : undefined}>
              <span class="muted">{first + index}</span>
              <span>{state.step ? <StepName step={state.step} hasChoices /> : "Initial state"}</span>
              <code>{values.join(", ")}</code>
            </li>
          );
        })}
        {loop && (
          <li>
            <span aria-hidden="true">↺</span>
            <span>{loop.back ? <StepName step={loop.back} hasChoices /> : "No further step"}</span>
            <span>
              {loop.back ? "back to" : "stays in"} state {loop.start}, for ever
            </span>
          </li>
        )}
      </ol>
      {[...listWhyFair(trace), ...formatBlocked(waits).map((each) => `Blocked: ${each}`)].map((text) => (
        <p key={text}>
          <Prose text={text} />
        </p>
      ))}
    </section>
  );
}

function summaryOf({ kind, name }: TableRow, { fault, why }: ProofVerdict, trace: Trace): string {
  const witnesses = why?.bindings.length ? ` for ${formatBindings(why.bindings)}` : "";
  if (trace.loop) return `${name} fails${witnesses} ${formatWhen(trace)}.`;
  const when = trace.states.length > 1 ? `after ${pluralize(trace.states.length - 1, "step")}` : "at the start";
  if (fault) return `An error occurs ${when}.`;
  return kind === "deadlock" ? `No step is enabled ${when}.` : `${name} is false ${when}.`;
}

function listWhyFair(trace: Trace): readonly string[] {
  if (trace.loop === undefined) return [];
  const { unforced, disabled, taken } = explainFairness(trace, trace.loop);
  return [...unforced, ...disabled, ...taken].map((reason) => `Fair: ${reason}`);
}

export function WalkButton({ session, spec, table, violation }: DetailProps & { readonly violation: ProofVerdict }) {
  const { fault, trace = fault?.trace } = violation;
  if (!trace?.states.length || spec.lab !== undefined) return null;
  const open = (): void => {
    const constants = { ...spec.constants, ...constantsOf(table, violation) };
    session.open({ ...spec, constants, allClaims: true }, { walk: trace }).catch(session.reportError);
    openTab(trace.states.length > 1 ? "Space-time" : "Steps");
  };
  return (
    <button type="button" class="link" onClick={open}>
      Walk through this run
    </button>
  );
}

export function constantsOf(
  { every, basis }: ProofTable,
  { size, constants }: Pick<ProofVerdict, "size" | "constants">,
): SpecInput["constants"] {
  if (constants?.length)
    return Object.fromEntries(
      constants.map(({ name, value }) => [name, (basis ? formatDatum : expressionText)(value)]),
    );
  return every === undefined || size === undefined ? {} : { [every.name]: String(size) };
}
