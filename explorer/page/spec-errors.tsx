import type { SpecError } from "../worker/check.js";
import { Prose } from "./prose.jsx";
import type { Session } from "./session.js";

/** A list of errors. One that has a line leads there. */
export function SpecErrors({ session, errors }: { readonly session: Session; readonly errors: readonly SpecError[] }) {
  return (
    <ul class="errors">
      {errors.map(({ message, line }) => (
        <li key={`${line} ${message}`}>
          {line === undefined ? (
            <Prose text={message} />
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
