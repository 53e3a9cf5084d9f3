import type { SpecData } from "../../../src/core/base/spec-data.js";
import { pluralize } from "../../../src/core/report/phrases.js";
import { sanitize, truncate } from "../../../src/core/report/printable-text.js";

const MAX_VALUE_LENGTH = 200;

interface Props {
  readonly data: SpecData;
  readonly isIncluded: boolean;
  onChange(isIncluded: boolean): void;
}

/** Lists the files and variables that a link or a page contains, and lets the user leave them out. */
export function SharedData({ data: { files, environment = {} }, isIncluded, onChange }: Props) {
  return (
    <>
      <h3>Data</h3>
      <label>
        <input type="checkbox" checked={isIncluded} onChange={({ currentTarget }) => onChange(currentTarget.checked)} />{" "}
        Include the data in links and pages
      </label>
      <ul class={isIncluded ? "data" : "data left-out"}>
        {files.map(
          ({ path, text }) =>
            text !== undefined && (
              <li key={path}>
                The whole file <code>{sanitize(path)}</code>, {pluralize(text.length, "character")}
              </li>
            ),
        )}
        {Object.entries(environment).map(([name, value]) => (
          <li key={`${name}=`}>
            The variable <code>{sanitize(`${name}=${truncate(value, MAX_VALUE_LENGTH)}`)}</code>
          </li>
        ))}
      </ul>
      {!isIncluded && <p>Others get the spec and these names, without verdict and trace.</p>}
    </>
  );
}
