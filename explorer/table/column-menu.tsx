import { useSignal } from "@preact/signals";
import { type ColumnGroup, findColumns } from "../../src/check/report/trace-columns.js";
import type { Session } from "../page/session/session.js";
import { choose, resetChoices } from "./choices.js";
import { DropDown } from "./drop-down.jsx";

interface ColumnsProps {
  readonly file: string;
  readonly all: readonly ColumnGroup[];
}

/** A check box for each variable and `show`, and for each of their parts. */
export function ColumnMenu({ file, all, selected }: ColumnsProps & { readonly selected: readonly ColumnGroup[] }) {
  const shown = new Set(selected.flatMap(({ columns }) => columns));
  const every = all.flatMap(({ columns }) => columns);
  const box = (label: string, columns: ColumnGroup["columns"], name = label) => {
    const count = columns.filter((column) => shown.has(column)).length;
    return (
      <label key={name}>
        <input
          type="checkbox"
          aria-label={name}
          checked={count === columns.length}
          indeterminate={count > 0 && count < columns.length}
          onChange={({ currentTarget }) => choose(file, columns, currentTarget.checked)}
        />
        {label}
      </label>
    );
  };
  return (
    <DropDown label="Columns">
      <p class="presets">
        <button type="button" onClick={() => resetChoices(file)}>
          Those that change
        </button>
        <button type="button" onClick={() => choose(file, every, true)}>
          All
        </button>
        <button type="button" onClick={() => choose(file, every, false)}>
          None
        </button>
      </p>
      <ul class="column-choices">
        {all.map(({ name, columns }) => (
          <li key={name}>
            {box(name, columns)}
            <span>{columns.map((column) => column.key !== "" && box(column.key, [column], column.name))}</span>
          </li>
        ))}
      </ul>
    </DropDown>
  );
}

/** Adds a column. It is one of the user's expressions, unless the table has a column of this name. */
export function ExpressionField({ session, file, all }: ColumnsProps & { readonly session: Session }) {
  const typed = useSignal("");
  const add = (event: Event): void => {
    event.preventDefault();
    const text = typed.value.trim();
    const named = findColumns(all, text);
    if (named !== undefined) choose(file, named.columns, true);
    else if (text !== "") session.expressions.value = [...new Set([...session.expressions.value, text])];
    typed.value = "";
  };
  return (
    <form onSubmit={add}>
      <input
        autocapitalize="off"
        aria-label="Expression for a new column"
        placeholder="expression"
        value={typed.value}
        spellcheck={false}
        autocomplete="off"
        onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
      />
      <button type="submit">Add</button>
    </form>
  );
}
