import { useEffect, useRef } from "preact/hooks";
import { EXCEPT_OVERFLOW } from "../../src/tools/prove/report/verdicts.js";
import { isArgued, type ProofTable, type TableColumn, type TableRow } from "../../src/tools/prove/table/result.js";
import { Prose } from "../page/widgets/prose.jsx";
import { titleOf } from "./argument-text.js";
import { type CellKind, kindOfCell, type Place } from "./false-rows.js";

interface GridProps {
  readonly table: Pick<ProofTable, "columns" | "rows">;
  readonly selected: Place | undefined;
  readonly isWorking: boolean;
  /** True if only the selected row is in sight. */
  readonly isFolded: boolean;
  /** Returns the words that take the place of a formula. */
  wordsOf(row: TableRow): string | undefined;
  mayEdit(row: TableRow): boolean;
  mayRemove(row: TableRow): boolean;
  onSelect(place: Place): void;
  onLeaveOut(name: string): void;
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
  blank: ["–", "nothing to prove"],
} as const;

type Texts = Partial<Record<CellKind, string>>;

/* The texts of the cells that span all columns. */
const OF_CLAIMS: Texts = { kept: "proved", violated: "false", undecided: "not proved" };
const OF_STATES: Texts = { kept: "follows", broken: "does not follow", violated: "false in a run" };

/** With more characters in all, the names of the columns stand upright. */
const MAX_LEVEL_NAMES = 56;

/** The invariants against the steps. The cells are one tab stop, and arrow keys move among them. */
export function ProofGrid(props: GridProps) {
  const { table, selected, onSelect } = props;
  const frame = useRef<HTMLDivElement>(null);
  const names = shortNames(table);
  const stop = selected ?? { row: 0, column: 0 };
  /** Arrow keys return to this column after a row with one wide cell. */
  const lastColumn = useRef(0);
  const buttonAt = ({ row, column }: Place) => {
    const cells = frame.current?.querySelectorAll("tbody tr")[row]?.querySelectorAll<HTMLElement>(".cell");
    return cells?.[cells.length === 1 ? 0 : column];
  };
  const markedColumn = selected && !isWide(table.rows[selected.row]) ? selected.column : undefined;
  const classOf = (each: TableRow, row: number): string | undefined =>
    props.isFolded && row !== selected?.row ? "hidden" : isArgued(each) ? "argued" : undefined;
  const move = (event: KeyboardEvent, { row, column }: Place): void => {
    if (!isWide(table.rows[row])) lastColumn.current = column;
    const kept = Math.min(lastColumn.current, names.length - 1);
    const to = {
      ArrowUp: { row: row - 1, column: kept },
      ArrowDown: { row: row + 1, column: kept },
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
      <table
        aria-label={`Invariants${table.rows.some(isArgued) ? " and arguments" : ""} against steps`}
        aria-busy={props.isWorking}
      >
        <thead>
          <tr>
            <th scope="col">Does each step preserve it?</th>
            {names.map((name, column) => (
              <th key={column} scope="col" class={column === markedColumn ? "chosen" : undefined}>
                <ColumnHead {...props} text={name} column={table.columns[column]} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {table.rows.map((each, row) => (
            <tr key={`${each.kind} ${each.name}`} class={classOf(each, row)}>
              <RowHead {...props} row={each} />
              {each.cells.map((_, column) => {
                const kind = kindOfCell(table, each, column);
                const [sign, text] = SIGNS[kind];
                const words = isWide(each) && ((isArgued(each) ? OF_CLAIMS : OF_STATES)[kind] ?? text);
                const answer = column === 0 && kind === "kept" ? "true" : text;
                const label = titleOf(each) + (words ? `: ${words}` : `, ${names[column]}: ${answer}`);
                return (
                  <td key={column} colSpan={words ? names.length : 1}>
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
                      {words && <small>{words}</small>}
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

function isWide(row: TableRow | undefined): boolean {
  return row?.cells.length === 1 && (isArgued(row) || row.kind === "line");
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

function RowHead(props: GridProps & { readonly row: TableRow }) {
  const { row, mayEdit, mayRemove, onLeaveOut, onEdit, onRemove } = props;
  const { kind, name, formula, violation, line } = row;
  const isSentence = line && ["start", "fairness", "end"].includes(line.kind);
  const words = props.wordsOf(row);
  return (
    <th scope="row">
      <div class={`row-head is-${kind}`}>
        {(kind === "written" || isArgued(row)) && (
          <input
            type="checkbox"
            checked
            aria-label={`${isArgued(row) ? "Prove" : "Use"} ${titleOf(row)}`}
            title={violation ? undefined : "Untick to leave it out"}
            onChange={() => onLeaveOut(name)}
          />
        )}
        <span class="row-text" title={formula}>
          {!line && <b>{titleOf(row)}</b>} {violation && <span class="tag bad">false</span>}
          {row.refutation && <span class="tag bad">wrong</span>}
          {kind === "found" && <span class="tag">found</span>} {kind === "errors" && !violation && EXCEPT_OVERFLOW}
          {words ? <Prose text={words} /> : isSentence ? formula : kind !== "errors" && <code>{formula}</code>}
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
