import { useSignal } from "@preact/signals";
import { isConfig, isTla, textOf } from "../../spec-texts.js";
import { moveEdits, revert } from "../session/navigation.js";
import type { Session } from "../session/session.js";
import { nameOf } from "./local-files.js";

/* Tabs that are no part of the spec, as after a rename on disk. */

/** Continues the headline of a verdict. */
export function NotChecked({ files }: { readonly files: readonly string[] }) {
  if (files.length === 0) return null;
  return (
    <>
      {" "}
      Not checked: <code>{files.join(", ")}</code>, which {files.length === 1 ? "is" : "are"} no part of the spec.
    </>
  );
}

/** Offers to move the edits of such a tab into the spec. */
export function LeftOutNotice({ session, file }: { readonly session: Session; readonly file: string }) {
  const chosen = useSignal("");
  const targets = targetsOf(session, file);
  const target = targets.includes(chosen.value) ? chosen.value : targets[0];
  const spec = session.spec.value;
  return (
    <div class="notice left-out" role="alert">
      <span>
        <b>
          <code>{nameOf(file)}</code> is no part of the spec,
        </b>{" "}
        because no <code>{isTla(spec) ? "EXTENDS" : "include"}</code> leads to it. No check sees its edits.
      </span>
      {target !== undefined && (
        <div>
          <button
            type="button"
            title={`Replace the text of ${target}`}
            onClick={() => moveEdits(session, file, target)}
          >
            Move the edits
          </button>{" "}
          <label>
            to{" "}
            <select value={target} onChange={({ currentTarget }) => (chosen.value = currentTarget.value)}>
              {targets.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
        </div>
      )}
      <button type="button" title="Keep them only as a draft" onClick={() => revert(session, [file])}>
        Set them aside
      </button>
    </div>
  );
}

/** Returns the parts without edits. The one with the most words in common comes first: it may be the renamed file. */
function targetsOf({ spec: { value: spec }, edits }: Session, file: string): readonly string[] {
  const others = [spec.file, ...edits.unsaved.value, ...edits.leftOutOf(spec)];
  const parts = edits.files.value.filter((name) => !others.includes(name) && !isConfig(name));
  const wordsOf = (name: string) => new Set(textOf(spec, name).match(/[\p{L}\p{N}_]+/gu));
  const own = wordsOf(file);
  const similarityTo = (name: string): number => {
    const words = [...wordsOf(name)];
    return words.filter((word) => own.has(word)).length / new Set([...own, ...words]).size;
  };
  return parts.sort((one, other) => similarityTo(other) - similarityTo(one));
}
