import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/** The title of the dialog with the specs. */
export const MENU = "Open a spec";

const open = signal<string | undefined>(undefined);

export function openDialog(title: string): void {
  open.value = title;
}

export function closeDialog(): void {
  open.value = undefined;
}

interface DialogProps {
  readonly title: string;
  /** Called only while the dialog is open. */
  content(): ComponentChildren;
}

/** A modal dialog. `openDialog` identifies it by its title. */
export function Dialog({ title, content }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const isOpen = open.value === title;
  useLayoutEffect(() => {
    if (isOpen) dialog.current?.showModal();
    else dialog.current?.close();
  }, [isOpen]);
  return (
    <dialog ref={dialog} aria-label={title} onClose={() => isOpen && closeDialog()}>
      {isOpen && (
        <>
          <div class="title">
            <h2>{title}</h2>
            <button type="button" onClick={closeDialog}>
              Close
            </button>
          </div>
          {content()}
        </>
      )}
    </dialog>
  );
}
