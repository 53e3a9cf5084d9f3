import type { SpecError } from "../worker/check.js";
import { Prose } from "./prose.jsx";
import type { Session } from "./session.js";

/** A list of errors. One that has a line of the editor leads there. */
export function SpecErrors({ session, errors }: { readonly session: Session; readonly errors: readonly SpecError[] }) {
  return (
    <ul class="errors">
      {errors.map(({ message, line, file }) => (
        <li key={`${file} ${line} ${message}`}>
          {line === undefined || file !== undefined ? (
            <>
              {file !== undefined && `${file}, line ${line}: `}
              <Prose text={message} />
            </>
          ) : (
            <button type="button" class="link" onClick={() => (session.line.value = { line })}>
              Line {line}: <Prose text={message} />
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}
