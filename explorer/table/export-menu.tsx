import { useSignal } from "@preact/signals";
import { formatCsv } from "../../src/check/report/formats/table-csv.js";
import { formatMarkdown } from "../../src/check/report/formats/table-markdown.js";
import type { TraceTable } from "../../src/check/report/trace-table.js";
import { downloadFile } from "../page/files/local-files.js";
import { DropDown } from "./drop-down.jsx";

/** `start` begins a file. Without a byte order mark, Excel does not read CSV as UTF-8. */
const FORMATS = [
  { name: "Markdown", extension: "md", format: formatMarkdown, start: "" },
  { name: "CSV", extension: "csv", format: formatCsv, start: "\ufeff" },
];

/** Milliseconds for which the menu says what was copied. */
const CONFIRMATION_MS = 3000;

/** Copies or downloads all rows of a table. `stem`: the name of the file without its extension. */
export function ExportMenu({ table, stem }: { readonly table: TraceTable; readonly stem: string }) {
  const confirmation = useSignal("");
  const copy = async (name: string, text: string): Promise<void> => {
    // A page that is served over plain HTTP has no clipboard.
    const isCopied = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    confirmation.value = isCopied ? `${name} copied` : "This page may not copy. Download the table instead.";
    setTimeout(() => (confirmation.value = ""), CONFIRMATION_MS);
  };
  return (
    <DropDown label="Export">
      <div class="exports">
        {FORMATS.flatMap(({ name, extension, format, start }) => [
          <button key={name} type="button" onClick={() => copy(name, format(table))}>
            Copy {name}
          </button>,
          <button
            key={extension}
            type="button"
            onClick={() => downloadFile(`${stem}.${extension}`, start + format(table))}
          >
            Download {name}
          </button>,
        ])}
      </div>
      <p role="status">{confirmation.value}</p>
    </DropDown>
  );
}
