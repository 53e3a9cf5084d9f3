import type { TextRange } from "everystep";
import { editableFiles, textOf } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import type { SpecError } from "../../worker/spec-error.js";
import { isEmbedded } from "../session/embedded.js";
import type { Session } from "../session/session.js";
import { isInSite } from "../site-links.jsx";
import { Prose } from "../widgets/prose.jsx";
import { FixButton, useFixes } from "./fixes.jsx";
import "./spec-errors.css";

interface Props {
  readonly session: Session;
  readonly errors: readonly SpecError[];
  readonly class?: string;
}

/** A list of errors or notes, each with its place, its source line, its hint and its fix. */
export function SpecErrors({ session, errors, class: name = "errors" }: Props) {
  const spec = session.spec.value;
  const fixes = useFixes(session, errors);
  return (
    <ul class={`diagnostics ${name}`}>
      {errors.map((error, at) => (
        <li key={at} class={error.code?.startsWith("W") ? "warning" : undefined}>
          <div class="diagnostic-head">
            <Place session={session} error={followEdits(error, spec)} /> {error.code && <Code code={error.code} />}
            {fixes && <FixButton session={session} error={followEdits(error, fixes.spec)} fixes={fixes} />}
          </div>
          <p class="diagnostic-message">
            <Prose text={error.message} />
          </p>
          {error.excerpt?.trim() && error.range && <Excerpt text={error.excerpt} range={error.range} />}
          {error.notes?.map((note, index) => (
            <p key={index} class="diagnostic-note">
              <Place session={session} error={followEdits(note, spec)} /> <Prose text={note.message} />
            </p>
          ))}
          {error.hint && (
            <p class="diagnostic-hint">
              <b>Hint</b> <Prose text={error.hint} />
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}

/** Moves an error to the nearest line that still has its text. Without such a line, the error loses its range. */
function followEdits(error: SpecError, spec: SpecInput): SpecError {
  const { range, ...withoutRange } = error;
  if (range === undefined) return error;
  const { start, end } = range;
  const lines = textOf(spec, error.file ?? spec.file).split(/\r\n?|\n/);
  const shifts = lines.flatMap((text, at) => (text === error.excerpt ? at - start.line : []));
  const [shift] = shifts.sort((one, other) => Math.abs(one) - Math.abs(other));
  if (shift === undefined) return withoutRange;
  const moved = { start: { ...start, line: start.line + shift }, end: { ...end, line: end.line + shift } };
  return { ...error, line: moved.start.line + 1, range: moved };
}

function Place({ session, error }: { readonly session: Session; readonly error: SpecError }) {
  const { line, file, range } = error;
  if (line === undefined) return null;
  const spec = session.spec.value;
  const text = file === undefined ? `Line ${line}` : `${file}, line ${line}`;
  if (file !== undefined && (isEmbedded || !editableFiles(spec).includes(file)))
    return <span class="diagnostic-place">{text}</span>;
  const show = (): void => {
    session.edits.showFile(file ?? spec.file);
    session.line.value = isEmbedded ? { line } : { line, range };
  };
  return (
    <button type="button" class="diagnostic-place" title="Show it in the editor" onClick={show}>
      {text}
    </button>
  );
}

function Code({ code }: { readonly code: string }) {
  if (!isInSite) return <span class="diagnostic-code">{code}</span>;
  const address = `manual/errors/index.html#${code}`;
  return (
    <a class="diagnostic-code" href={address} target="_blank" rel="noreferrer" title="Read about it in the manual">
      {code}
    </a>
  );
}

/** The most characters of an excerpt before, in and after its mark. */
const MAX_PART = 100;

function Excerpt({ text, range: { start, end } }: { readonly text: string; readonly range: TextRange }) {
  const markEnd = end.line === start.line ? end.character : text.length;
  const before = text.slice(0, start.character).trimStart();
  const shorten = (part: string): string => (part.length > MAX_PART ? `${part.slice(0, MAX_PART)}…` : part);
  return (
    <pre class="diagnostic-source">
      {before.length > MAX_PART ? `…${before.slice(-MAX_PART)}` : before}
      <mark>{shorten(text.slice(start.character, markEnd)) || null}</mark>
      {shorten(text.slice(markEnd))}
    </pre>
  );
}
