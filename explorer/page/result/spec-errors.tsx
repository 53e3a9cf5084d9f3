import { editableFiles } from "../../spec-texts.js";
import type { SpecError } from "../../worker/check.js";
import { isEmbedded } from "../session/embedded.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";

interface Props {
  readonly session: Session;
  readonly errors: readonly SpecError[];
  readonly class?: string;
}

/** A list of errors or notes. One that has a line of the editor leads there. */
export function SpecErrors({ session, errors, class: name = "errors" }: Props) {
  const spec = session.spec.value;
  const show = (line: number, file = spec.file): void => {
    session.edits.showFile(file);
    session.line.value = { line };
  };
  return (
    <ul class={name}>
      {errors.map(({ message, line, file }) => (
        <li key={`${file} ${line} ${message}`}>
          {line === undefined || (file !== undefined && (isEmbedded || !editableFiles(spec).includes(file))) ? (
            <>
              {file !== undefined && `${file}, line ${line}: `}
              <Prose text={message} />
            </>
          ) : (
            <button type="button" class="link" onClick={() => show(line, file)}>
              {file === undefined ? "Line" : `${file}, line`} {line}: <Prose text={message} />
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}
