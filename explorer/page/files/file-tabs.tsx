import type { Session } from "../session/session.js";

/** The files of a TLA+ model or of a spec with parts, of which the editor shows one. */
export function FileTabs({ session }: { readonly session: Session }) {
  const names = session.edits.files.value;
  if (names.length === 1) return null;
  return (
    <nav class="tabs files" aria-label="Files">
      {names.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={session.edits.file.value === name}
          onClick={() => session.edits.showFile(name)}
        >
          {name}
        </button>
      ))}
    </nav>
  );
}
