import { expressionText } from "../../src/engine/datum-text.js";
import { isInScope } from "../../src/engine/scopes.js";
import type { ProofVerdict } from "../../src/prove/result.js";
import type { ProofTable, TableCell, TableRow } from "../../src/prove/table/result.js";
import { formatOneLine } from "../../src/report/explain-violation.js";
import { joinWords, pluralize } from "../../src/report/phrases.js";
import { describeChanges } from "../../src/report/state-changes.js";
import { formatBindings, formatBrief, formatDatum } from "../../src/report/values.js";
import { BreakingStep } from "../induction/breaking-step.jsx";
import { StateSets } from "../induction/state-sets.jsx";
import { openTab } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import { StepName } from "../page/trace/step-name.jsx";
import { Prose } from "../page/widgets/prose.jsx";
import type { SpecInput } from "../types.js";
import type { Invariants } from "../worker/lemmas.js";
import { endOfRun, falseAssumptionsOf, kindOfCell, lastColumnOf, type Place } from "./false-rows.js";
import { listNames, subjectOf } from "./headline.js";

interface DetailProps {
  readonly session: Session;
  readonly spec: SpecInput;
  readonly table: ProofTable;
}

interface CellDetailProps extends DetailProps, Pick<Invariants, "written"> {
  readonly place: Place | undefined;
  /** The false row that the verdict names. */
  readonly wrong: TableRow | undefined;
  readonly hasHint: boolean;
  onSelect(place: Place): void;
}

const MAX_STATES = 40;
const MAX_VALUE_TEXT = 80;

/** The evidence for the chosen cell, above the picture of the states. */
export function CellDetail(props: CellDetailProps) {
  const { session, spec, table, place } = props;
  const row = place && table.rows[place.row];
  const cell = place && row?.cells[place.column];
  const counterexample = table.activity === undefined ? cell?.counterexample : undefined;
  const constants = counterexample && constantsOf(table, counterexample);
  const claims = table.rows.filter(({ kind }) => kind === "written").map(({ name }) => name);
  const explained = props.written.filter(({ name, doc }) => doc && claims.includes(name));
  const hasPicture =
    !table.basis &&
    ["proved", "not-inductive"].includes(table.status) &&
    table.rows.every(({ kind }) => kind !== "found");
  return (
    <div class="proof-detail">
      <FalseRowNotes {...props} />
      {row?.violation ? (
        <Violation {...props} row={row} violation={row.violation} />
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
      {table.status === "proved" && explained.length > 0 && spec.lab === undefined && (
        <ul aria-label="The proof in words">
          {explained.map(({ name, doc = "" }) => (
            <li key={name}>
              <b>{name}.</b> <Prose text={doc} />
            </li>
          ))}
        </ul>
      )}
      {hasPicture && <StateSets {...{ session, spec, claims, constants }} step={counterexample?.trace} />}
      {table.status === "proved" && (
        <p class="muted">
          A proof covers neither deadlock nor liveness
          {table.basis && ", nor overflow, incomparable set elements or errors in unread values"}. Check does.
        </p>
      )}
      {table.room !== undefined && (
        <p class="muted">
          The cells assume at most {table.room} elements in a sequence
          {!table.basis && (
            <>
              {" "}
              without <code>max</code>
            </>
          )}
          . The last row has to show that.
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
          Show the run {wrong.kind === "errors" ? "with the error" : `that violates ${wrong.name}`}
        </button>
      )}
    </p>
  );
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
  const step = `If all rows are true before the step \`${table.columns[column]?.name}\``;
  const where = table.basis ? " in a value that is read" : "";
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

/** A run from an initial state that makes a row false. */
function Violation(props: DetailProps & { readonly row: TableRow; readonly violation: ProofVerdict }) {
  const { session, spec, table, row, violation } = props;
  const { why, fault, trace = fault?.trace } = violation;
  if (trace === undefined) return null;
  const { states, variables } = trace;
  const first = Math.max(0, states.length - MAX_STATES);
  const open = (): void => {
    const constants = { ...spec.constants, ...constantsOf(table, violation) };
    session.open({ ...spec, constants, allClaims: true }, { walk: trace }).catch(session.reportError);
    openTab(states.length > 1 ? "Space-time" : "Steps");
  };
  const parts = (why?.parts ?? [])
    .filter(({ text }) => text !== why?.text)
    .map(({ text, value }) => `\`${formatOneLine(text)}\` is ${formatBrief(value, MAX_VALUE_TEXT)}`);
  const witnesses = why?.bindings.length ? `For ${formatBindings(why.bindings)}: ` : "";
  return (
    <section class="violation" aria-label="Trace">
      <p>
        <b>
          {fault ? "An error occurs" : `${row.name} is false`}{" "}
          {states.length > 1 ? `after ${pluralize(states.length - 1, "step")}` : "at the start"}.
        </b>{" "}
        <Prose text={fault?.fault.message ?? (parts.length > 0 ? `${witnesses}${parts.join(", ")}.` : "")} />{" "}
        {states.length > 0 && spec.lab === undefined && (
          <button type="button" class="link" onClick={open}>
            Walk through this run
          </button>
        )}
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
            <li key={index}>
              <span class="muted">{first + index}</span>
              <span>{state.step ? <StepName step={state.step} hasChoices /> : "Initial state"}</span>
              <code>{values.join(", ")}</code>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

function constantsOf(
  { every, basis }: ProofTable,
  { size, constants }: Pick<ProofVerdict, "size" | "constants">,
): SpecInput["constants"] {
  if (constants?.length)
    return Object.fromEntries(
      constants.map(({ name, value }) => [name, (basis ? formatDatum : expressionText)(value)]),
    );
  return every === undefined || size === undefined ? {} : { [every.name]: String(size) };
}
