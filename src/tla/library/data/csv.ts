import {
  fromInteger,
  functionFrom,
  show,
  TRUE,
  toBoolean,
  toText,
  tupleOf,
  type Value,
  ValueError,
} from "../../values/index.js";
import { type LibraryModule, type NativeContext, native, reading, writing } from "../native.js";
import { itemsOf, keysOf, rangeOf } from "../operands.js";
import { malformed } from "./errors.js";
import { type DataFile, linesOf, parseLines } from "./store.js";

/** Fills in the placeholders of Java's `String.format` that apply to strings. */
function fill(template: string, texts: readonly string[]): string {
  let next = 0;
  return template.replace(/%(?:(\d+)\$)?(-?)(\d{0,4})(?:\.(\d+))?(.?)/gs, (all, index, left, width, most, kind) => {
    if (kind === "%" || kind === "n") return kind === "n" ? "\n" : "%";
    if (kind !== "s" && kind !== "S") throw new ValueError("type", `the template has \`${all}\``, "use `%s` or `%1$s`");
    const text = texts[index === undefined ? next++ : index - 1]?.slice(0, most);
    if (text === undefined) throw new ValueError("key", `there is no value for \`${all}\` of the template`);
    const padded = left ? text.padEnd(Number(width)) : text.padStart(Number(width));
    return kind === "S" ? padded.toUpperCase() : padded;
  });
}

function append({ heap, write }: NativeContext, file: Value, lines: readonly string[]): Value {
  write(toText(heap, file), `${lines.join("\n")}\n`, { existing: "append", missing: "create" });
  return TRUE;
}

/** TLC takes a delimiter for a regular expression. A single character, such as `|`, is never meant as one. */
function separatorOf(delimiter: string): string | RegExp {
  try {
    return delimiter.length === 1 ? delimiter : new RegExp(delimiter.replace(/(?<!\\)\((?!\?)(?![^[]*\])/g, "(?:"));
  } catch {
    throw new ValueError("type", `the delimiter \`${delimiter}\` is no regular expression`);
  }
}

/** As in TLC, cells keep their quotes and spaces, and those beyond the columns are dropped. */
function readRows(file: DataFile, columns: readonly Value[], delimiter: string): Value {
  const { heap, path, intern, count } = file;
  const separator = separatorOf(delimiter);
  return parseLines(file, (line, number) => {
    const cells = line.split(separator, columns.length);
    if (cells.length < columns.length) {
      if (line.trim() === "") return undefined;
      const hint = `the spec separates them by \`${delimiter}\``;
      throw malformed(path, number, `has ${cells.length} of ${columns.length} cells`, hint);
    }
    if (cells.some((cell) => cell.startsWith('"') && !cell.includes('"', 1))) {
      const hint = "`CSVRead` gives quotes no meaning: use a delimiter that is in no cell, or JSON";
      throw malformed(path, number, "has a delimiter or a line break inside quotes", hint);
    }
    cells.forEach(count);
    return functionFrom(heap, columns, cells.map(intern));
  });
}

function countLines(text: string): number {
  return linesOf(text).reduce((count) => count + 1, 0);
}

export const CSV: LibraryModule = {
  body: `
CSVWrite(template, val, file) == NATIVE
CSVWriteRecord(record, delim, headers, file) == NATIVE
CSVRead(columns, delimiter, file) == NATIVE
CSVRecords(file) == NATIVE
`,
  natives: {
    CSVWrite: writing(
      native(["value", "value", "value"], (context, template, values, file) => {
        const h = context.heap;
        const texts = itemsOf(h, values).map((value) => show(h, value));
        return append(context, file, [fill(toText(h, template), texts)]);
      }),
    ),
    CSVWriteRecord: writing(
      native(["value", "value", "value", "value"], (context, record, delimiter, hasHeader, file) => {
        const h = context.heap;
        const header = keysOf(h, record).map((key) => toText(h, key));
        const row = rangeOf(h, record).map((value) => show(h, value));
        const lines = (toBoolean(h, hasHeader) ? [header, row] : [row]).map((each) => each.join(toText(h, delimiter)));
        return append(context, file, lines);
      }),
    ),
    CSVRead: reading(
      native(["value", "value", "value"], ({ heap: h, data }, columns, delimiter, path) =>
        data.record.isLenient && data.text(toText(h, path)) === undefined
          ? tupleOf(h, [])
          : data.parsed(h, toText(h, path), `CSV ${show(h, columns)} ${show(h, delimiter)}`, (file) =>
              readRows(file, itemsOf(h, columns), toText(h, delimiter)),
            ),
      ),
    ),
    CSVRecords: reading(
      native(["value"], ({ heap: h, data }, path) => fromInteger(h, countLines(data.text(toText(h, path)) ?? ""))),
    ),
  },
};
