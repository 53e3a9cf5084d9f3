import { signal } from "@preact/signals";
import { Fragment } from "preact";
import { useMemo } from "preact/hooks";
import type { RunCell, RunTitle, TwoRuns } from "../../src/explore/two-runs.js";
import { type Compared, openRun } from "../page/session/earlier-run.js";
import type { Session } from "../page/session/session.js";
import { isTla } from "../spec-texts.js";
import type { SpecRun } from "../worker/two-runs.js";
import { WalkDiagram } from "./space-time-walk.jsx";

const isDiagrams = signal(false);

interface Props {
  readonly session: Session;
  readonly compared: Compared;
}

/** Two runs in two columns: their steps in aligned rows, or their space-time diagrams. */
export function SideBySide({ session, compared: { runs, first, second } }: Props) {
  const sides = second === undefined ? [first] : [first, second];
  const hasDiagrams = !sides.some(({ spec }) => isTla(spec));
  // A step by hand does not render the rows again.
  const rows = useMemo(() => <Rows runs={runs} columns={sides.length} />, [runs, sides.length]);
  const titles = sides.map((run, side) => (
    <Title key={side} session={session} run={run} title={runs.titles[side === 0 ? 0 : 1]} />
  ));
  return (
    <>
      {hasDiagrams && (
        <label class="as-diagrams">
          <input
            type="checkbox"
            checked={isDiagrams.value}
            onChange={({ currentTarget }) => (isDiagrams.value = currentTarget.checked)}
          />{" "}
          As space-time diagrams
        </label>
      )}
      {hasDiagrams && isDiagrams.value ? (
        <div class="two-diagrams">
          {sides.map(({ spec, walk, failure }, side) => (
            <div key={side}>
              {titles[side]}
              <div class="causal">
                <WalkDiagram session={session} spec={spec} walk={walk} failure={failure} />
              </div>
            </div>
          ))}
        </div>
      ) : (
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
      )}
    </>
  );
}

/** The name of a run. The panels can show the run if it is of the current text. */
function Title({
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

function Rows({ runs, columns }: { readonly runs: TwoRuns; readonly columns: number }) {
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
