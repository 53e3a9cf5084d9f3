import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { formatShown } from "../../../src/check/report/trace-table.js";
import type { Shown } from "../../../src/core/contracts/result.js";
import { hasForm } from "../../../src/core/report/plain-data.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import { useExpressionValues } from "./expression-values.js";

/** The user's expressions, with their values in the state that is shown. */
export function Expressions({ session }: { readonly session: Session }) {
  const typed = useSignal("");
  const add = (event: Event): void => {
    event.preventDefault();
    const expression = typed.value.trim();
    if (expression === "" || session.expressions.value.includes(expression)) return;
    session.expressions.value = [...session.expressions.value, expression];
    typed.value = "";
  };
  return (
    <div class="expressions">
      <h3>Your expressions</h3>
      <ul>
        {session.expressions.value.map((expression) => (
          <li key={expression}>
            <Expression session={session} expression={expression} />
          </li>
        ))}
      </ul>
      <form onSubmit={add}>
        <input
          id="expression"
          autocapitalize="off"
          aria-label="Expression to show in every state"
          placeholder="an expression"
          value={typed.value}
          spellcheck={false}
          autocomplete="off"
          onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
        />
        <button type="submit">Show</button>
      </form>
    </div>
  );
}

function Expression({ session, expression }: { readonly session: Session; readonly expression: string }) {
  const [evaluated] = useExpressionValues(session, [expression]);
  const error = evaluated?.error;
  const values = useMemo(() => evaluated?.values.map(formatValue) ?? [], [evaluated]);
  const position = session.shown.value?.position ?? 0;
  return (
    <div class="expression">
      <code>{expression}</code>
      {error === undefined ? (
        <strong>{values[position]}</strong>
      ) : (
        <span class="error" role="alert">
          <Prose text={error} />
        </span>
      )}
      <button
        type="button"
        aria-label={`Remove ${expression}`}
        onClick={() => (session.expressions.value = session.expressions.value.filter((each) => each !== expression))}
      >
        ×
      </button>
      {error === undefined && values.length > 1 && (
        <ol class="values-along" aria-label={`${expression} in each state`}>
          {near(runsOf(values), position).map(({ value, first, last }) => (
            <li key={first}>
              <button
                type="button"
                aria-current={first <= position && position <= last ? "true" : undefined}
                onClick={() => session.go(first)}
              >
                <span class="number">{first === last ? first : `${first}–${last}`}</span> {value}
              </button>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

function formatValue(value: Shown): string {
  return hasForm(value, "fault") ? `no value: ${value.fault}` : formatShown(value);
}

interface SameValue {
  readonly value: string;
  readonly first: number;
  last: number;
}

/** More values than these, before and after the current one, are left out. */
const MAX_AROUND = 30;

function near(runs: readonly SameValue[], position: number): readonly SameValue[] {
  const at = runs.findIndex(({ last }) => position <= last);
  return runs.slice(Math.max(0, at - MAX_AROUND), at + MAX_AROUND);
}

/** Joins neighbouring states with equal values. */
function runsOf(values: readonly string[]): readonly SameValue[] {
  const runs: SameValue[] = [];
  for (const [at, value] of values.entries()) {
    const latest = runs.at(-1);
    if (latest?.value === value) latest.last = at;
    else runs.push({ value, first: at, last: at });
  }
  return runs;
}
