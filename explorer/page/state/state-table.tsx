import { Fragment } from "preact";
import {
  type Heading,
  type Row,
  type Scalars,
  sum,
  type Table,
  type TableCell,
} from "../../../src/check/report/state-tables/blocks.js";
import type { Cell, Elements } from "../../../src/check/report/state-tables/cell.js";
import { pluralize } from "../../../src/core/report/phrases.js";
import { actorClass } from "../trace/actors.js";

/** More idle keys than these are only counted. */
const MAX_NAMED_KEYS = 4;
/** A narrow table with more rows continues beside itself. */
const MAX_PANE_ROWS = 10;
const TAGS = { added: "ins", removed: "del", false: "mark" } as const;

/** The table of a scene has the colours of its cards. */
export type DrawnCell = TableCell & { readonly isDark?: boolean };
export interface DrawnRow extends Row {
  readonly cells: readonly DrawnCell[];
  readonly tone?: "faulty" | "traitor" | undefined;
}
export interface DrawnTable extends Table {
  readonly rows: readonly DrawnRow[];
}

export function ScalarList({ scalars }: { readonly scalars: Scalars }) {
  return (
    <ul class={scalars.isShow ? "scalars shows" : "scalars"}>
      {scalars.values.map(({ text, sign, cell, isProse, width }) => (
        <li key={text} style={{ width: isProse ? "100%" : `${width + 1}ch` }} class={isProse ? "prose" : ""}>
          <span class="name">{text + sign}</span>
          <Inline cell={cell} />
        </li>
      ))}
    </ul>
  );
}

export interface TableProps {
  readonly table: Table;
  readonly actors: readonly string[];
  /** The available width, in characters. */
  readonly room: number;
  /** Without it, the table does not mention its empty rows. */
  readonly showIdle: (() => void) | undefined;
}

export function ValueTable({ table, actors, room, showIdle }: TableProps) {
  const { title, legend, name, columns, rows, idle, omittedRows, omittedColumns } = table;
  const omitted = [omittedRows && pluralize(omittedRows, "row"), omittedColumns && pluralize(omittedColumns, "column")];
  const width = sum(columns.map((column) => column.width));
  if (rows.length === 0) {
    return (
      <p class="title">
        {name} <span class="faint">empty</span>
      </p>
    );
  }
  const count = table.isList
    ? 1
    : Math.min(Math.ceil(rows.length / MAX_PANE_ROWS), Math.floor((room + 1) / (width + 1)));
  const length = Math.ceil(rows.length / Math.max(1, count));
  const panes = Array.from({ length: Math.ceil(rows.length / length) }, (_, at) =>
    rows.slice(at * length, (at + 1) * length),
  );
  return (
    <div class="content">
      {title !== undefined && (
        <p class="title">
          {title} {legend && <span class="faint">{legend}</span>}
        </p>
      )}
      <div class={table.isList ? "scroll grids list" : "scroll grids"} tabIndex={width > room ? 0 : undefined}>
        {panes.map((pane, at) => (
          <Grid key={at} table={table} rows={pane} actors={actors} />
        ))}
      </div>
      {idle.length > 0 && showIdle && (
        <button type="button" class="note" onClick={showIdle} title="Show empty rows">
          empty: {idle.length > MAX_NAMED_KEYS ? pluralize(idle.length, "key") : idle.join(" · ")}
        </button>
      )}
      {omitted.some(Boolean) && <p class="note">{omitted.filter(Boolean).join(" and ")} not shown</p>}
    </div>
  );
}

function Header({ heading, scope }: { readonly heading: Heading; readonly scope: "row" | "col" }) {
  if (heading.text === "") return <td class="corner" />;
  return (
    <th scope={scope} title={heading.name} class={heading.isShow ? "show" : ""}>
      {heading.text}
    </th>
  );
}

function Grid({ table: { name, columns }, rows, actors }: Pick<TableProps, "table" | "actors"> & Pick<Table, "rows">) {
  return (
    <table aria-label={name} style={{ width: `${sum(columns.map(({ width }) => width))}ch` }}>
      <colgroup>
        {columns.map(({ width }, at) => (
          <col key={at} style={{ width: `${width}ch` }} />
        ))}
      </colgroup>
      {columns.some(({ text }) => text !== "") && (
        <thead>
          <tr>
            {columns.map((column, at) => (
              <Header key={at} heading={column} scope="col" />
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((row, at) => (
          <TableRow key={at} row={row} actors={actors} hasRestColumn={columns.length > row.cells.length + 1} />
        ))}
      </tbody>
    </table>
  );
}

function TableRow(props: Pick<TableProps, "actors"> & { readonly row: DrawnRow; readonly hasRestColumn: boolean }) {
  const { row, actors, hasRestColumn } = props;
  const { cells, mark, tone, rest = [] } = row;
  const isContinued = rest.length > 0 && !hasRestColumn;
  const fields = rest.map(({ name, cell }) => (
    <Fragment key={name}>
      <span class="field">
        <span class="name">{name}</span> <Inline cell={cell} />
      </span>{" "}
    </Fragment>
  ));
  return (
    <>
      <tr class={`${mark ?? tone ?? ""}${isContinued ? " continued" : ""}`}>
        <Header heading={row} scope="row" />
        {cells.map((cell, at) => {
          const kind = cell.process === undefined ? "" : `label ${actorClass(cell.process, actors)}`;
          const style = cell.isProse ? "prose" : cell.isDark ? "dark" : kind;
          return (
            <td key={at} class={`${classOf(cell)} ${style}`} title={titleOf(cell)}>
              <Value cell={cell} />
              {at === 0 && mark && <span class="hidden"> ({mark})</span>}
            </td>
          );
        })}
        {hasRestColumn && <td>{fields}</td>}
      </tr>
      {isContinued && (
        <tr class={`rest ${mark ?? ""}`}>
          <td class="corner" />
          <td colSpan={cells.length}>{fields}</td>
        </tr>
      )}
    </>
  );
}

function Inline({ cell }: { readonly cell: Cell }) {
  return (
    <span class={`value ${classOf(cell)}`} title={titleOf(cell)}>
      <Value cell={cell} />
    </span>
  );
}

/** In a collection, the elements carry the marks. */
function classOf({ old, elements, isFaint }: Cell): string {
  if (old !== undefined && elements === undefined) return "changed";
  return isFaint ? "faint" : "";
}

function titleOf({ old }: Cell): string | undefined {
  return old === undefined ? undefined : `was ${old || "empty"}`;
}

function Value({ cell: { text, old, elements } }: { readonly cell: Cell }) {
  if (elements !== undefined) return <Collection elements={elements} />;
  if (old === undefined) return <>{text}</>;
  return (
    <>
      {text}
      {old !== "" && (
        <del class={text === "" ? "" : "old"}>
          <span class="hidden"> was </span>
          {old}
        </del>
      )}
    </>
  );
}

function Collection({ elements: { form, shown, omitted } }: { readonly elements: Elements }) {
  const isSet = form === "set";
  return (
    <span class={form}>
      {isSet && "{"}
      {shown.map(({ text, mark }, at) => {
        const Tag = mark === undefined ? "span" : TAGS[mark];
        return (
          <Fragment key={at}>
            {at > 0 && isSet && ", "}
            <Tag class="element">{text}</Tag>
          </Fragment>
        );
      })}
      {omitted > 0 && <span class="faint"> … {omitted.toLocaleString("en-US")} more</span>}
      {isSet && "}"}
    </span>
  );
}
