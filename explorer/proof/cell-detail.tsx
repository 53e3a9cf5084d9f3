import { joinWords } from "../../src/core/report/phrases.js";
import { EXCEPT_OVERFLOW } from "../../src/tools/prove/report/verdicts.js";
import { isArgued, type ProofTable, type TableCell, type TableRow } from "../../src/tools/prove/table/result.js";
import { BreakingStep } from "../induction/breaking-step.jsx";
import { StateSets } from "../induction/state-sets.jsx";
import { isCalm } from "../page/layout.js";
import { Prose } from "../page/widgets/prose.jsx";
import type { Invariants } from "../worker/lemmas.js";
import { ArgumentDetail } from "./argument-detail.jsx";
import { describeUncovered } from "./argument-text.js";
import { endOfRun, falseAssumptionsOf, kindOfCell, lastColumnOf, type Place } from "./false-rows.js";
import { listNames, subjectOf } from "./headline.js";
import { constantsOf, type DetailProps, Violation } from "./violation.jsx";

interface CellDetailProps extends DetailProps, Pick<Invariants, "written"> {
  readonly place: Place | undefined;
  /** The false row that the verdict names. */
  readonly wrong: TableRow | undefined;
  readonly hasHint: boolean;
  onSelect(place: Place): void;
  onAddBlock(row: TableRow): void;
}

/** The evidence for the chosen cell, above the picture of the states. */
export function CellDetail(props: CellDetailProps) {
  const { session, spec, table, place } = props;
  const row = place && table.rows[place.row];
  const cell = place && row?.cells[place.column];
  const counterexample = table.activity === undefined ? cell?.counterexample : undefined;
  const constants = counterexample && constantsOf(table, counterexample);
  const claims = table.rows.filter(({ kind }) => kind === "written").map(({ name }) => name);
  const explained = props.written.filter(({ name, doc }) => doc && claims.includes(name));
  const isOfArgument = row !== undefined && (row.kind === "line" || isArgued(row));
  const uncovered = table.status === "proved" && describeUncovered(table, !isCalm.value);
  const hasPicture =
    !isCalm.value &&
    (row ? !isOfArgument : !table.rows.some(isArgued)) &&
    !table.basis &&
    ["proved", "not-inductive"].includes(table.status) &&
    table.rows.every(({ kind }) => kind !== "found");
  return (
    <div class="proof-detail">
      <FalseRowNotes {...props} />
      {row?.violation ? (
        <Violation {...props} row={row} violation={row.violation} />
      ) : place && isOfArgument ? (
        <ArgumentDetail {...props} row={row} column={place.column} />
      ) : row && counterexample ? (
        <BreakingStep
          {...{ session, spec, constants, counterexample }}
          name={row.kind === "errors" ? undefined : row.name}
          firstState={cell?.firstState}
          hasHint={props.hasHint}
          subject={subjectOf(table)}
        />
      ) : (
        row && <Obligation table={table} row={row} column={place.column} />
      )}
      {table.status === "proved" && explained.length > 0 && spec.lab === undefined && !isCalm.value && (
        <ul aria-label="The proof in words">
          {explained.map(({ name, doc = "" }) => (
            <li key={name}>
              <b>{name}.</b> <Prose text={doc} />
            </li>
          ))}
        </ul>
      )}
      {hasPicture && <StateSets {...{ session, spec, claims, constants }} step={counterexample?.trace} />}
      {uncovered && <p class="muted">{uncovered}</p>}
      {table.room !== undefined && (
        <p class="muted">
          The cells assume at most {table.room} elements in a sequence
          {!table.basis && (
            <>
              {" "}
              without <code>max</code>
            </>
          )}
          . The row “no errors” has to show that.
        </p>
      )}
      {Boolean(table.unconfirmed?.length) && (
        <p class="muted">The prover's self-check is incomplete for {joinWords(table.unconfirmed ?? [])}.</p>
      )}
    </div>
  );
}

/** Explains the grey ticks, and how the chosen cell relates to the run that the verdict is about. */
function FalseRowNotes({ table, place, wrong, onSelect }: CellDetailProps) {
  const row = place && table.rows[place.row];
  if (wrong === undefined || place === undefined || row === undefined) return null;
  const names = falseAssumptionsOf(table);
  const hasGrey = names.length > 0 && table.rows.some(({ cells }) => cells.slice(1).some(isKept));
  const verb = names.length === 1 ? "is" : "are";
  return (
    <p class="false-rows">
      <Prose text={describeBreak(table, row, place.column)} />{" "}
      {hasGrey && `A grey ✓ proves nothing: it assumes ${listNames(names)}, which ${verb} false. `}
      {row !== wrong && (
        <button type="button" class="link" onClick={() => onSelect(endOfRun(table, wrong))}>
          Show the run {describeRun(wrong)}
        </button>
      )}
    </p>
  );
}

function describeRun({ kind, name }: TableRow): string {
  if (kind === "deadlock") return "with the deadlock";
  return kind === "errors" ? "with the error" : `that violates ${name}`;
}

function isKept({ status }: TableCell): boolean {
  return status === "kept";
}

/** Empty unless the step breaks a false row. */
function describeBreak(table: ProofTable, row: TableRow, column: number): string {
  const kind = kindOfCell(table, row, column);
  if (row.violation === undefined || column === 0 || (kind !== "violated" && kind !== "broken")) return "";
  const effect = row.kind === "errors" ? "ends in an error" : `breaks ${row.name}`;
  const where = kind === "violated" ? "in a real run" : "from a state that no known run reaches";
  const isLast = [-1, column].includes(lastColumnOf(table, row));
  return `\`${table.columns[column]?.name}\` ${effect} ${where}.${isLast ? "" : " The run below ends elsewhere."}`;
}

function Obligation({
  table,
  row,
  column,
}: {
  readonly table: ProofTable;
  readonly row: TableRow;
  readonly column: number;
}) {
  const { status, reason = "the solver gave no answer" } = row.cells[column] ?? {};
  const given = table.rows.some(isArgued) ? "invariants" : "rows";
  const step = `If all ${given} are true before the step \`${table.columns[column]?.name}\``;
  const where = `${table.basis ? " in a value that is read" : ""}, ${EXCEPT_OVERFLOW}`;
  const [initially, afterStep] =
    row.kind === "errors"
      ? [`The initial states have no error${where}.`, `${step}, it ends without an error${where}.`]
      : [`\`${row.name}\` is true in every initial state.`, `${step}, \`${row.name}\` is true after it.`];
  const other = status === "undecided" ? `Undecided: ${reason}.` : "This cell is not finished.";
  return (
    <>
      <p>
        <Prose text={status !== "kept" ? other : column === 0 ? initially : afterStep} />
      </p>
      {row.kind !== "errors" && <code>{row.formula}</code>}
    </>
  );
}
