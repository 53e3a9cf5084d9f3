import type { Session } from "../session/session.js";

/** The files of a TLA+ model or of a spec with parts, of which the editor shows one. */
export function FileTabs({ session }: { readonly session: Session }) {
  const names = session.edits.files.value;
  if (names.length === 1) return null;
  const leftOut = session.edits.leftOutOf(session.spec.value);
  return (
    <nav class="tabs files" aria-label="Files">
      {names.map((name) => (
        <button
          key={name}
          type="button"
          title={leftOut.includes(name) ? "No part of the spec" : undefined}
          aria-pressed={session.edits.file.value === name}
          onClick={() => session.edits.showFile(name)}
        >
          {leftOut.includes(name) ? <s>{name}</s> : name}
        </button>
      ))}
    </nav>
  );
}
