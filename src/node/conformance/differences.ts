import { groupDigits } from "../../core/report/phrases.js";
import { formatTable, sanitize, widthOf } from "../../core/report/printable-text.js";
import type { Observed, Observer } from "./observer.js";
import { formatExpected, formatJson } from "./plain-values.js";

const MAX_OUTCOMES = 3;
const MAX_WIDTH = 120;
/** If there are more names, those that agree are left out. */
const MAX_ROWS = 8;

/** Sorts outcomes by the number of observed values that differ from their states. */
export function nearestFirst<T>(
  outcomes: readonly T[],
  stateOf: (outcome: T) => unknown,
  observed: readonly Observed[],
  observer: Observer,
): T[] {
  const distance = (outcome: T): number => observed.filter((each) => !observer.agrees(stateOf(outcome), [each])).length;
  const measured = outcomes.map((outcome) => ({ outcome, distance: distance(outcome) }));
  return measured.sort((one, other) => one.distance - other.distance).map(({ outcome }) => outcome);
}

/**
 * Formats the values in the allowed states beside the observed ones, and marks what differs from the first.
 *
 * @param heading `observed` or `logged`
 */
export function formatDifferences(
  states: readonly unknown[],
  observed: readonly Observed[],
  observer: Observer,
  heading: string,
): string[] {
  const columnOf = (state: unknown) =>
    observed
      .map(({ of }) => of.valueIn(state))
      .map((value) => (value === undefined ? "no value" : formatExpected(value)));
  const distinct = [...new Map(states.map((state) => [columnOf(state).join("\n"), state])).values()];
  const shown = distinct.slice(0, MAX_OUTCOMES);
  const columns = shown.map(columnOf);
  const all = observed.map((each, at) => ({
    cells: [sanitize(each.name), ...columns.map((column) => column[at] ?? ""), formatJson(each.value)],
    differs: shown.some((state) => !observer.agrees(state, [each])),
    isMarked: !observer.agrees(shown[0], [each]),
  }));
  const rows = all.filter(({ differs }) => differs || all.length <= MAX_ROWS);
  const head = ["", ...shown.map((_, at) => (at === 0 ? "expected" : "or")), heading, ""];
  const cells = rows.map((row) => [...row.cells, row.isMarked ? "←" : ""]);
  const table = formatTable([head, ...cells], [...head.keys()]);
  const stacked = rows.flatMap(({ differs, cells: [name, ...values] }) =>
    differs ? [`  ${name}`, ...values.map((text, at) => `    ${head[at + 1]?.padEnd(8)}  ${text}`)] : [],
  );
  const more = distinct.length - shown.length;
  const rest = more > 0 ? [`  The spec allows ${groupDigits(more)} more.`] : [];
  return [...(table.every((line) => widthOf(line) <= MAX_WIDTH) ? table : stacked), ...rest];
}
