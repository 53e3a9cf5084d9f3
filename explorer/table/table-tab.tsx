import type { Trace, TraceVariable } from "everystep";
import { useMemo } from "preact/hooks";
import { type ColumnGroup, groupOfExpression, listColumnGroups } from "../../src/check/report/trace-columns.js";
import { listRows, listUnchanged, type TraceTable } from "../../src/check/report/trace-table.js";
import { stemOf } from "../page/files/local-files.js";
import type { Session, Shown } from "../page/session/session.js";
import { useExpressionValues } from "../page/state/expression-values.js";
import { colourByParticipant } from "../page/trace/actors.js";
import { endOf } from "../page/trace/trace-end.js";
import { Prose } from "../page/widgets/prose.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import { choices, choose, selectColumns } from "./choices.js";
import { ColumnMenu, ExpressionField } from "./column-menu.jsx";
import { ExportMenu } from "./export-menu.jsx";
import { Grid } from "./grid.jsx";
import "./table.css";

/** The walk that is shown, as a table. */
export function TableTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  const spec = shown?.spec;
  const reply = useReply(async () => spec && session.workers.stepper.call("listVariables", spec), [spec]);
  if (shown === undefined) return <p class="table-note">There are no steps to show.</p>;
  if (reply?.value === undefined) return <p class="table-note">{reply?.error}</p>;
  return <TablePanel session={session} shown={shown} variables={reply.value} />;
}

interface PanelProps {
  readonly session: Session;
  readonly shown: Shown;
  readonly variables: readonly TraceVariable[];
}

function TablePanel({ session, shown, variables }: PanelProps) {
  const { spec, walk, outcome, position, view } = shown;
  const { failure, failing, loop } = endOf(shown);
  const { rows, all } = useMemo(() => {
    const after = walk.steps.flatMap(({ step, state }) => (state === undefined ? [] : [{ ...state, step }]));
    const states = [{ ...walk.start, step: undefined }, ...after];
    const trace: Trace = { variables, states, loop, arbitrary: outcome?.trace?.arbitrary };
    return { rows: listRows({ trace, failing }), all: listColumnGroups(trace) };
  }, [walk, outcome, variables]);
  const evaluated = useExpressionValues(session, session.expressions.value);
  const path = session.path.value;
  const added = evaluated.flatMap(({ expression, error, values, path: own }) => {
    // The reply about an earlier walk has the values of the states that both share.
    const shared = own === path ? values : values.filter((_, at) => own[at] === path[at]);
    return error === undefined ? [{ expression, group: groupOfExpression(expression, shared) }] : [];
  });
  const selected = selectColumns(all, choices.value.get(spec.file), variables);
  const isClaim = failure !== "deadlock" && failing === undefined && !failure?.startsWith("error in ");
  const table: TraceTable = {
    title: failure && isClaim ? `${failure} ${outcome?.weakness ? "is not inductive" : "fails"}` : failure,
    rows,
    groups: [...added.map(({ group }) => group), ...selected],
    unchanged: listUnchanged(all, selected),
  };
  const removeExpression = (expression: string): void => {
    session.expressions.value = session.expressions.value.filter((each) => each !== expression);
  };
  const remove = (group: ColumnGroup): void => {
    const own = added.find((each) => each.group === group);
    if (own === undefined) choose(spec.file, all.find(({ name }) => name === group.name)?.columns ?? [], false);
    else removeExpression(own.expression);
    // The button disappears with its column.
    document.querySelector<HTMLElement>(".table-scroll")?.focus();
  };
  return (
    <div class="trace-table">
      <div class="table-tools">
        <ColumnMenu file={spec.file} all={all} selected={selected} />
        <ExpressionField session={session} file={spec.file} all={all} />
        <ExportMenu table={table} stem={stemOf(spec.file)} />
      </div>
      {evaluated.map(
        ({ expression, error }) =>
          error !== undefined && (
            <p key={expression} class="table-note error" role="alert">
              <code>{expression}</code>: <Prose text={error} />{" "}
              <button type="button" class="link" onClick={() => removeExpression(expression)}>
                Remove
              </button>
            </p>
          ),
      )}
      <Grid
        table={table}
        position={position}
        colourOf={colourByParticipant(walk, view)}
        go={(state) => session.go(state)}
        remove={remove}
      />
      {table.unchanged.length > 0 && (
        <p class="table-note unchanged">
          In every state: <code>{table.unchanged.join("; ")}</code>
        </p>
      )}
    </div>
  );
}
