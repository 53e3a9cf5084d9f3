import { type ComponentChildren, Fragment } from "preact";
import { useMemo } from "preact/hooks";
import type { RunCell, RunTitle, TwoRuns } from "../../src/tools/stepping/two-runs.js";
import { type Compared, openRun } from "../page/session/earlier-run.js";
import type { Session } from "../page/session/session.js";
import { Prose } from "../page/widgets/prose.jsx";
import type { SpecRun } from "../worker/two-runs.js";

export function Conclusion({ compared: { runs } }: { readonly compared: Compared }) {
  return (
    <div class={`conclusion is-${runs.tone}`}>
      <p>
        <strong>
          <Prose text={runs.headline} />
        </strong>
      </p>
      {runs.details.map((detail) => (
        <p key={detail}>
          <Prose text={detail} />
        </p>
      ))}
    </div>
  );
}

/** The steps of two runs in aligned rows, with a column for each title. */
export function StepTable({
  runs,
  titles,
}: {
  readonly runs: Pick<TwoRuns, "rows">;
  readonly titles: readonly ComponentChildren[];
}) {
  // A step by hand does not render the rows again.
  const rows = useMemo(() => <Rows runs={runs} columns={titles.length} />, [runs, titles.length]);
  return (
    <table class="side-by-side">
      <thead>
        <tr>
          {titles.map((title, side) => (
            <th key={side} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      {rows}
    </table>
  );
}

/** The name of a run. The panels can show the run if it is of the current text. */
export function Title({
  session,
  run,
  title,
}: {
  readonly session: Session;
  readonly run: SpecRun;
  readonly title: RunTitle;
}) {
  const shown = session.shown.value;
  return (
    <div class="run-title">
      <strong>{title.name}</strong>
      <code>{title.constants}</code>
      {shown?.walk !== run.walk && session.spec.value.text === run.spec.text && (
        <button type="button" class="link" onClick={() => openRun(session, run).catch(session.reportError)}>
          Step through
        </button>
      )}
    </div>
  );
}

function Rows({ runs, columns }: { readonly runs: Pick<TwoRuns, "rows">; readonly columns: number }) {
  return (
    <tbody>
      {runs.rows.map(({ cells, view, isFirstDifference }, row) => (
        <Fragment key={row}>
          <tr class={view === undefined ? undefined : "seen"}>
            {cells.slice(0, columns).map((cell, side) => (
              <td key={side} class={cell?.mark}>
                {cell && <Cell cell={cell} other={cells[1 - side]} />}
              </td>
            ))}
          </tr>
          {view !== undefined && (
            <tr class="seen band">
              <td colSpan={columns}>
                {columns > 1 ? "view in both runs" : "view"}: <code>{view}</code>
              </td>
            </tr>
          )}
          {isFirstDifference && (
            <tr class="first-difference band">
              <td colSpan={columns}>the states first differ here</td>
            </tr>
          )}
        </Fragment>
      ))}
    </tbody>
  );
}

/** Marks the changes that the step beside it does not make. */
function Cell({ cell, other }: { readonly cell: RunCell; readonly other: RunCell | undefined }) {
  const { state, text, changes, notes, mark } = cell;
  return (
    <div class="run-step">
      <span class="number">{state === undefined ? mark === "stop" && "✗" : state}</span>
      <div>
        <p class="what">{text}</p>
        {changes.map((change, at) => (
          <p key={at} class="change">
            {other?.state !== undefined && !other.changes.includes(change) ? <mark>{change}</mark> : change}
          </p>
        ))}
        {notes.map((note) => (
          <p key={note} class="remark">
            {mark === undefined && "! "}
            {note}
          </p>
        ))}
      </div>
    </div>
  );
}
