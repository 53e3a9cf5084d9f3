import groups from "virtual:menu";
import { useSignal } from "@preact/signals";
import { useRef, useState } from "preact/hooks";
import type { MenuItem } from "../../menu.js";
import type { SpecInput } from "../../types.js";
import { type Draft, deleteDraft, formatTime, readDrafts } from "../session/drafts.js";
import { navigate, openDraft } from "../session/navigation.js";
import type { Session } from "../session/session.js";
import { closeDialog, Dialog, MENU } from "../widgets/dialog.jsx";
import { Prose } from "../widgets/prose.jsx";
import { newModule, newSpec, readFiles, readFolder, stemOf } from "./local-files.js";

interface Group {
  readonly title: string;
  readonly items: readonly (MenuItem & { readonly draft?: Draft; readonly spec?: SpecInput })[];
}

/** The dialog that opens a bundled spec, a draft, a file, a spec in a folder or a new spec. */
export function SpecMenu({ session }: { readonly session: Session }) {
  return <Dialog title={MENU} content={() => <Specs session={session} />} />;
}

function Specs({ session }: { readonly session: Session }) {
  const typed = useSignal("");
  const words = typed.value.toLowerCase().split(/\s+/);
  const isListed = ({ path, line }: MenuItem): boolean =>
    words.every((word) => `${path} ${line}`.toLowerCase().includes(word));
  const picker = useRef<HTMLInputElement>(null);
  const folderPicker = useRef<HTMLInputElement>(null);
  const inFolder = useSignal<Group["items"]>([]);
  const [stored, setStored] = useState(readDrafts);
  const drafts = stored.map((draft) => {
    const time = draft.time > 0 ? `, ${formatTime(draft.time)}` : "";
    return { path: draft.spec.file, line: `Edited in this browser${time}.`, draft };
  });
  const remove = ({ origin }: Draft): void => {
    deleteDraft(origin.draftId);
    setStored(readDrafts());
  };
  const all: readonly Group[] = [
    { title: "Your folder", items: inFolder.value },
    { title: "Your drafts", items: drafts },
    ...groups,
  ];
  const found = all
    .map(({ title, items }) => ({ title, items: items.filter(isListed) }))
    .filter(({ items }) => items.length > 0);
  const open = (chosen: Draft | SpecInput | string | undefined): void => {
    if (chosen === undefined) return;
    closeDialog();
    if (typeof chosen !== "string" && "origin" in chosen) openDraft(session, chosen);
    else navigate(session, chosen);
  };
  const openNew = (spec: SpecInput): void => {
    closeDialog();
    navigate(session, spec, undefined, "Spec");
    session.focusEditor();
  };
  const openFiles = (): void => {
    readFiles([...(picker.current?.files ?? [])]).then(open, session.reportError);
    closeDialog();
  };
  const listFolder = async (): Promise<void> => {
    try {
      const specs = await readFolder([...(folderPicker.current?.files ?? [])]);
      inFolder.value = [...specs].map(([path, spec]) => ({ path, line: path, spec }));
    } catch (error) {
      closeDialog();
      session.reportError(error);
    }
  };
  const openFirst = (event: Event): void => {
    event.preventDefault();
    const first = found[0]?.items[0];
    open(first?.draft ?? first?.spec ?? first?.path);
  };
  return (
    <div class="specs">
      <form class="search" onSubmit={openFirst}>
        <input
          type="search"
          autofocus
          aria-label="Search"
          placeholder="Search"
          value={typed.value}
          onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
        />
        <button type="button" onClick={() => openNew(newSpec())}>
          New spec
        </button>
        <button type="button" onClick={() => openNew(newModule())}>
          New TLA+ module
        </button>
        <button type="button" onClick={() => picker.current?.click()}>
          Open file …
        </button>
        <input ref={picker} type="file" accept=".steps,.tla,.cfg" multiple hidden onChange={openFiles} />
        <button type="button" onClick={() => folderPicker.current?.click()}>
          Open folder …
        </button>
        <input ref={folderPicker} type="file" {...{ webkitdirectory: true }} hidden onChange={listFolder} />
      </form>
      {typed.value === "" && (
        <p class="advice">
          Paste TLA+ or PlusCal into the editor, or choose <b>Open file …</b> and select the .tla and .cfg files
          together.
        </p>
      )}
      {found.length === 0 && <p>No spec has these words.</p>}
      {found.map(({ title, items }) => (
        <section key={title}>
          <h3>{title}</h3>
          <ul>
            {items.map(({ path, line, draft, spec }) => (
              <li key={draft?.origin.draftId ?? path}>
                <button type="button" onClick={() => open(draft ?? spec ?? path)}>
                  <span class="file">{stemOf(path)}</span>
                  <span class="line">
                    <Prose text={line} />
                  </span>
                </button>
                {draft && draft.origin.draftId !== session.edits.origin.value?.draftId && (
                  <button type="button" class="link" onClick={() => remove(draft)}>
                    Delete
                  </button>
                )}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
