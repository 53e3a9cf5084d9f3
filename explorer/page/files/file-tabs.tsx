import type { Session } from "../session/session.js";
import { nameOf } from "./local-files.js";

const MARKS = {
  conflict: { sign: "⚠", words: "Edited here, and changed outside this page" },
  edited: { sign: "●", words: "Unsaved edits" },
};

/** The files of a TLA+ model or of a spec with parts, of which the editor shows one. */
export function FileTabs({ session }: { readonly session: Session }) {
  const { edits } = session;
  const names = edits.files.value;
  if (names.length === 1) return null;
  const leftOut = edits.leftOutOf(session.spec.value);
  const tabOf = (name: string) => {
    const kind = edits.conflicts.value.includes(name) ? "conflict" : edits.unsaved.value.includes(name) && "edited";
    const mark = kind ? MARKS[kind] : undefined;
    const isUnique = names.every((other) => other === name || nameOf(other) !== nameOf(name));
    const text = isUnique ? nameOf(name) : name;
    return (
      <button
        key={name}
        type="button"
        class={kind || undefined}
        title={leftOut.includes(name) ? "No part of the spec" : mark?.words}
        data-sign={mark?.sign}
        aria-pressed={edits.file.value === name}
        onClick={() => edits.showFile(name)}
      >
        {leftOut.includes(name) ? <s>{text}</s> : text}
      </button>
    );
  };
  return (
    <nav class="tabs files" aria-label="Files">
      {names.map(tabOf)}
    </nav>
  );
}
