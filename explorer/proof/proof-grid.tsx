import { useEffect, useRef } from "preact/hooks";
import type { ProofTable, TableColumn, TableRow } from "../../src/prove/table/result.js";
import { kindOfCell, type Place } from "./false-rows.js";

interface GridProps {
  readonly table: Pick<ProofTable, "columns" | "rows">;
  readonly selected: Place | undefined;
  readonly isWorking: boolean;
  mayEdit(row: TableRow): boolean;
  mayRemove(row: TableRow): boolean;
  onSelect(place: Place): void;
  onToggle(name: string): void;
  onToggleCalls(label: string): void;
  onEdit(name: string): void;
  onRemove(name: string): void;
}

const SIGNS = {
  working: ["·", "no answer yet"],
  kept: ["✓", "preserved"],
  unfounded: ["✓", "assumes a false row"],
  broken: ["↛", "not preserved"],
  violated: ["✗", "violated"],
  undecided: ["?", "undecided"],
} as const;

/** With more characters in all, the names of the columns stand upright. */
const MAX_LEVEL_NAMES = 56;

/** The invariants against the steps. The cells are one tab stop, and arrow keys move among them. */
export function ProofGrid(props: GridProps) {
  const { table, selected, onSelect } = props;
  const frame = useRef<HTMLDivElement>(null);
  const names = shortNames(table);
  const stop = selected ?? { row: 0, column: 0 };
  const buttonAt = ({ row, column }: Place) =>
    frame.current?.querySelectorAll("tbody tr")[row]?.querySelectorAll<HTMLElement>(".cell")[column];
  const move = (event: KeyboardEvent, { row, column }: Place): void => {
    const to = {
      ArrowUp: { row: row - 1, column },
      ArrowDown: { row: row + 1, column },
      ArrowLeft: { row, column: column - 1 },
      ArrowRight: { row, column: column + 1 },
      Home: { row, column: 0 },
      End: { row, column: names.length - 1 },
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    buttonAt(to)?.focus();
    buttonAt(to)?.click();
  };
  useEffect(() => {
    if (selected !== undefined) buttonAt(selected)?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [selected?.row, selected?.column]);
  return (
    <div class={`proof-grid ${names.join("  ").length > MAX_LEVEL_NAMES ? "upright" : ""}`} ref={frame}>
      <table aria-label="Invariants against steps" aria-busy={props.isWorking}>
        <thead>
          <tr>
            <th scope="col">Does each step preserve it?</th>
            {names.map((name, column) => (
              <th key={column} scope="col" class={column === selected?.column ? "chosen" : undefined}>
                <ColumnHead {...props} text={name} column={table.columns[column]} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {table.rows.map((each, row) => (
            <tr key={`${each.kind} ${each.name}`}>
              <RowHead {...props} row={each} />
              {each.cells.map((_, column) => {
                const kind = kindOfCell(table, each, column);
                const [sign, text] = SIGNS[kind];
                const label = `${each.name}, ${names[column]}: ${column === 0 && kind === "kept" ? "true" : text}`;
                return (
                  <td key={column}>
                    <button
                      type="button"
                      class={`cell is-${kind}`}
                      title={label}
                      aria-label={label}
                      aria-pressed={row === selected?.row && column === selected.column}
                      tabIndex={row === stop.row && column === stop.column ? 0 : -1}
                      onClick={() => onSelect({ row, column })}
                      onKeyDown={(event) => move(event, { row, column })}
                    >
                      {sign}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function ColumnHead(props: GridProps & { readonly text: string; readonly column: TableColumn | undefined }) {
  const { name, copyOf } = props.column ?? {};
  if (copyOf === undefined) return <span>{props.text}</span>;
  const isExpanded = name !== copyOf;
  return (
    <button
      type="button"
      class="link"
      aria-expanded={isExpanded}
      title={isExpanded ? "Join the calls" : "Show each call"}
      onClick={() => props.onToggleCalls(copyOf)}
    >
      <span>{props.text}</span>
    </button>
  );
}

function RowHead({ row, mayEdit, mayRemove, onToggle, onEdit, onRemove }: GridProps & { readonly row: TableRow }) {
  const { kind, name, formula, violation } = row;
  return (
    <th scope="row">
      <div class={`row-head is-${kind}`}>
        {kind === "written" && (
          <input
            type="checkbox"
            checked
            aria-label={`Use ${name}`}
            title={violation ? undefined : "Untick to leave it out"}
            onChange={() => onToggle(name)}
          />
        )}
        <span class="row-text" title={formula}>
          <b>{name}</b> {violation && <span class="tag bad">false</span>}
          {kind === "found" && <span class="tag">found</span>} {kind !== "errors" && <code>{formula}</code>}
        </span>
        {mayEdit(row) && (
          <>
            <button type="button" title="Edit" aria-label={`Edit ${name}`} onClick={() => onEdit(name)}>
              ✎
            </button>
            <button
              type="button"
              hidden={!mayRemove(row)}
              title="Remove from the spec"
              aria-label={`Remove ${name}`}
              onClick={() => onRemove(name)}
            >
              <svg viewBox="0 0 16 16" aria-hidden="true">
                <path d="M2 4h12M6 4V2h4v2M4 4l1 10h6l1-10" />
              </svg>
            </button>
          </>
        )}
      </div>
    </th>
  );
}

/** If all labels belong to one process, its name says nothing. */
function shortNames({ columns }: GridProps["table"]): readonly string[] {
  const processes = new Set(columns.flatMap(({ name }) => /^[^.]+\./.exec(name) ?? []));
  const [prefix = ""] = processes.size === 1 ? processes : [];
  return columns.map(({ name }, at) => (at === 0 ? "initially" : name.replace(prefix, "")));
}
