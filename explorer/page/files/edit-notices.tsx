import { deleteDraft, formatTime, unstored } from "../session/drafts.js";
import { editedFiles } from "../session/edits.js";
import { isDisconnected, readError } from "../session/live.js";
import { openDraft, revert } from "../session/navigation.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import { LeftOutNotice } from "./left-out.jsx";
import { download, nameOf } from "./local-files.js";

/** The notices above the page that keep edits from being lost. */
export function EditNotices({ session }: { readonly session: Session }) {
  const { edits } = session;
  const offered = edits.offered.value;
  const conflicts = edits.conflicts.value;
  const leftOut = edits.leftOutOf(session.spec.value).filter((name) => edits.unsaved.value.includes(name));
  const refused = [...unstored.value.values()];
  return (
    <>
      {conflicts.length > 0 && (
        <div class="notice conflict" role="alert">
          <span>
            <Names files={conflicts} /> {conflicts.length === 1 ? "has" : "have"} changed outside this page. The page
            still shows your edits. Either choice keeps both texts.
          </span>
          <button type="button" onClick={() => edits.update({ conflicts: [] })}>
            Keep my edits
          </button>
          <button type="button" onClick={() => revert(session, conflicts)}>
            Show the file
          </button>
          <button type="button" onClick={() => download(session.spec.value, session.edits.unsaved.value)}>
            Download my edits
          </button>
        </div>
      )}
      {leftOut.map((file) => (
        <LeftOutNotice key={file} session={session} file={file} />
      ))}
      {offered && (
        <div class="notice offer" role="status">
          <span>
            This browser has unsaved edits of <Names files={editedFiles(offered.spec, offered.origin.original)} />
            {offered.time > 0 && ` from ${formatTime(offered.time)}`}.
          </span>
          <button type="button" onClick={() => openDraft(session, offered)}>
            Restore
          </button>
          <button
            type="button"
            onClick={() => {
              deleteDraft(offered.origin.draftId);
              edits.offered.value = undefined;
            }}
          >
            Delete them
          </button>
          <button type="button" title="The menu of specs lists them" onClick={() => (edits.offered.value = undefined)}>
            Later
          </button>
        </div>
      )}
      {refused.length > 0 && (
        <div class="notice unstored" role="alert">
          <span>The storage of this browser is full or forbidden. Download your edits before you close the page.</span>
          {refused.map(({ spec, origin }) => (
            <button
              key={origin.draftId}
              type="button"
              onClick={() => download(spec, editedFiles(spec, origin.original))}
            >
              Download {nameOf(spec.file)}
            </button>
          ))}
        </div>
      )}
      {readError.value !== undefined && (
        <div class="notice unread" role="alert">
          <span>
            <b>The page and its verdict are out of date:</b> <Prose text={readError.value} />. If you have renamed the
            file, download any edits, and start <code>everystep explore</code> with the new name.
          </span>
        </div>
      )}
      {isDisconnected.value && (
        <div class="notice ended" role="alert">
          <span>
            <code>everystep explore</code> has ended. Start it again, and this page follows the file again.
          </span>
        </div>
      )}
    </>
  );
}

function Names({ files }: { readonly files: readonly string[] }) {
  return <code>{files.map(nameOf).join(", ")}</code>;
}

/** The line below the editor while its text differs from the original. */
export function UnsavedEdits({ session }: { readonly session: Session }) {
  if (!session.edits.isUnsaved.value) return null;
  return (
    <div class="unsaved">
      <span role="status">
        <b>Unsaved edits.</b> The page never writes <Names files={session.edits.unsaved.value} />.
      </span>
      <button type="button" onClick={() => download(session.spec.value, session.edits.unsaved.value)}>
        Download
      </button>
      {session.edits.origin.value?.original.text !== "" && (
        <button
          type="button"
          title="Show the original text, and keep the edits as a draft"
          onClick={() => revert(session, session.edits.unsaved.value)}
        >
          Revert
        </button>
      )}
    </div>
  );
}
