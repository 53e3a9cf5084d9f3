import type { TraceStep } from "everystep";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Column, ColumnGroup } from "../../src/check/report/trace-columns.js";
import { cellOf, markerOf, type Row, type TraceTable } from "../../src/check/report/trace-table.js";
import { hasForm } from "../../src/core/report/plain-data.js";
import { sanitize } from "../../src/core/report/printable-text.js";
import { formatStep, withCalls } from "../../src/core/report/step.js";
import { StepName } from "../page/trace/step-name.jsx";
import { moveFocus, rovingItem } from "../page/widgets/roving-focus.js";

/** The browser lays out the whole table after each step, so a large one is drawn in part. */
const MAX_CELLS = 1200;
const MIN_ROWS = 30;
/** Characters of a value that stays on one line. */
const MAX_UNWRAPPED = 24;
/** A longer line, such as a message, gets a wide column. Otherwise it would make its whole row high. */
const MAX_NARROW = 56;

interface GridProps {
  readonly table: TraceTable;
  readonly position: number;
  readonly colourOf: (step: TraceStep) => string;
  readonly go: (state: number) => unknown;
  readonly remove: (group: ColumnGroup) => void;
}

/** Returns the range of rows to draw around a position. It moves only after several steps. */
function windowOf(rows: number, columns: number, position: number): readonly [first: number, end: number] {
  const size = Math.max(MIN_ROWS, Math.floor(MAX_CELLS / (columns + 2)));
  if (rows <= size) return [0, rows];
  const stride = Math.floor(size / 6);
  const first = Math.max(0, Math.min(stride * (Math.round(position / stride) - 3), rows - size));
  return [first, first + size];
}

export function Grid({ table: { title, rows, groups }, position, colourOf, go, remove }: GridProps) {
  const columns = groups.flatMap((group) => group.columns);
  const [first, end] = windowOf(rows.length, columns.length, position);
  const scroller = useRef<HTMLElement>(null);
  useEffect(() => keepInView(scroller.current, position >= rows.length - 2), [position, rows]);
  const layout = groups.map((group) => group.columns.map(({ name }) => name)).join("\n");
  const starts = new Set(groups.map((group) => group.columns[0]));
  const hasKeys = columns.some(({ key }) => key !== "");
  const jump = (text: string, state: number) => (
    <tr class="jump">
      <td colSpan={columns.length + 1}>
        <button type="button" class="link" onClick={() => go(state)}>
          {text}
        </button>
      </td>
    </tr>
  );
  return (
    <section class="table-scroll" aria-label="The trace as a table" tabindex={-1} ref={scroller}>
      <table>
        <thead>
          <tr>
            <th scope="col" class="step-cell" rowSpan={hasKeys ? 2 : 1}>
              Step
            </th>
            {groups.map((group, at) => (
              <th
                key={at}
                scope="colgroup"
                class="first"
                colSpan={group.columns.length}
                rowSpan={hasKeys && group.columns[0]?.key === "" ? 2 : 1}
              >
                {group.name}
                <button type="button" aria-label={`Remove the column ${group.name}`} onClick={() => remove(group)}>
                  ×
                </button>
              </th>
            ))}
          </tr>
          {hasKeys && (
            <tr class="keys">
              {columns.map(
                (column) =>
                  column.key !== "" && (
                    <th key={column.name} scope="col" class={starts.has(column) ? "first" : ""}>
                      {column.key}
                    </th>
                  ),
              )}
            </tr>
          )}
        </thead>
        <tbody onKeyDown={moveFocus}>
          {first > 0 && jump(`↑ ${first} earlier`, first - 1)}
          {rows.slice(first, end).map((row, at) => (
            <GridRow
              key={first + at}
              {...{ row, columns, starts, layout, go }}
              colour={row.step === undefined ? "" : colourOf(row.step)}
              isCurrent={first + at === position}
              failure={row === rows.at(-1) ? title : undefined}
            />
          ))}
          {end < rows.length && jump(`↓ ${rows.length - end} later`, Math.min(end, rows.at(-1)?.before ?? end))}
        </tbody>
      </table>
    </section>
  );
}

/** Scrolls only up and down, and keeps the current row clear of the headings. */
function keepInView(scroller: HTMLElement | null, isAtEnd: boolean): void {
  if (scroller === null) return;
  if (isAtEnd) scroller.scrollTop = scroller.scrollHeight;
  const row = scroller.querySelector("tr.selected")?.getBoundingClientRect();
  const top = scroller.querySelector("thead")?.getBoundingClientRect().bottom;
  if (row === undefined || top === undefined) return;
  const bottom = scroller.getBoundingClientRect().top + scroller.clientHeight;
  if (row.top < top) scroller.scrollTop -= top - row.top;
  else if (row.bottom > bottom) scroller.scrollTop += row.bottom - bottom;
}

interface RowProps extends Pick<GridProps, "go"> {
  readonly row: Row;
  readonly columns: readonly Column[];
  /** The first column of each group. */
  readonly starts: ReadonlySet<Column | undefined>;
  /** Changes if the table has other columns. */
  readonly layout: string;
  readonly colour: string;
  readonly isCurrent: boolean;
  readonly failure: string | undefined;
}

function GridRow({ row, columns, starts, layout, colour, isCurrent, failure, go }: RowProps) {
  const { kind, state, before, step, text, note } = row;
  const values = columns.map((column) => column.values[state ?? -1]);
  return useMemo(
    () => (
      <tr class={`${colour} ${isCurrent ? "selected" : ""}`} onClick={() => go(state ?? before ?? 0)}>
        <th scope="row" class="step-cell">
          <button type="button" {...rovingItem(isCurrent)} title={step && withCalls(formatStep(step), step)}>
            <span class="number">{markerOf(row)}</span>{" "}
            <span class="what">
              {step?.says ? sanitize(step.says) : step && <StepName step={step} hasChoices={false} />}
              {kind === "stuttering" ? <strong>{text}</strong> : text}
              {note !== "" && kind !== "failing" && <strong> {note}</strong>}
              {failure && <span class="breaks"> ✗ {failure}</span>}
            </span>
          </button>
        </th>
        {columns.map((column, at) => {
          const { lines, isChanged } = cellOf(column, row);
          const classes = [
            starts.has(column) && "first",
            isChanged && "changed",
            hasForm(values[at], "said") && "sentence",
            lines.some((line) => line.length > MAX_UNWRAPPED) && "long",
            lines.some((line) => line.length > MAX_NARROW) && !hasForm(values[at], "said") && "wide",
          ];
          return (
            <td key={at} class={classes.filter(Boolean).join(" ")}>
              {lines.join("\n")}
            </td>
          );
        })}
      </tr>
    ),
    [layout, colour, isCurrent, failure, kind, state, step, text, note, ...values],
  );
}
