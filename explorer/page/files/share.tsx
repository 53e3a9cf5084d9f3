import { signal, useSignal } from "@preact/signals";
import { embedRun, readLinkBase } from "../../../src/report/formats/html-page.js";
import { otherTexts } from "../../worker/spec-files.js";
import { linkTo, type Snapshot, whyLocal } from "../session/link.js";
import { linkBase, setLinkBase } from "../session/link-base.js";
import { isFileEntry, takeSnapshot } from "../session/navigation.js";
import { type GivenFile, ownDocument, savedResultOf } from "../session/saved-run.js";
import { messageOf, type Session } from "../session/session.js";
import { Dialog, openDialog } from "../widgets/dialog.jsx";
import { useReply } from "../widgets/use-reply.js";
import { download, downloadFile, nameOf, stemOf } from "./local-files.js";

/* Takes the work out of the page: as a spec, as a page, or as a link. */

export const SHARE = "Save and share";
/** Milliseconds for which a button says that the link was copied. */
const CONFIRMATION_MS = 2000;

const isCopied = signal(false);

export function CopyLink({ session }: { readonly session: Session }) {
  return (
    <>
      <button type="button" onClick={() => copyLink(session)} title="Copy a link to this spec and this state">
        {isCopied.value ? "Link copied" : "Copy link"}
      </button>
      <span class="hidden" role="status">
        {isCopied.value && "Link copied"}
      </span>
    </>
  );
}

/** Opens the dialog if the link cannot be copied, or works for nobody else. */
async function copyLink(session: Session): Promise<void> {
  const link = await linkTo(await wholeSnapshot(session), linkBase.value ?? location.href);
  // A page that is served over plain HTTP has no clipboard.
  const copying = navigator.clipboard?.writeText(link).then(() => true);
  isCopied.value = (await copying?.catch(() => false)) ?? false;
  setTimeout(() => (isCopied.value = false), CONFIRMATION_MS);
  if (!isFileEntry()) history.replaceState(history.state, "", new URL(link).hash);
  if (!isCopied.value || whyLocal(link) !== undefined) openDialog(SHARE);
}

/** Adds the files that a bundled spec needs, because another version of the site may not have them. */
async function wholeSnapshot(session: Session): Promise<Snapshot> {
  const snapshot = takeSnapshot(session);
  const files = await otherTexts(snapshot.spec);
  return Object.keys(files).length === 0 ? snapshot : { ...snapshot, spec: { ...snapshot.spec, files } };
}

export function ShareDialog({ session }: { readonly session: Session }) {
  return <Dialog title={SHARE} content={() => <Share session={session} />} />;
}

function Share({ session }: { readonly session: Session }) {
  const error = useSignal("");
  const address = linkBase.value ?? location.href;
  const link = useReply(async () => linkTo(await wholeSnapshot(session), address), [address])?.value ?? "";
  const reason = whyLocal(address);
  const save = (): Promise<unknown> => savePage(session).catch((thrown) => (error.value = messageOf(thrown)));
  return (
    <div class="share">
      <h3>Link</h3>
      {reason && (
        <p class="local" role="alert">
          <b>This link works only on this computer:</b> {reason}. Send a page instead, or name a hosted explorer.
        </p>
      )}
      <div class="row">
        <input readOnly aria-label="Link" value={link} onFocus={({ currentTarget }) => currentTarget.select()} />
        <CopyLink session={session} />
      </div>
      {session.spec.value.lab !== undefined && (
        <p>Links and pages hold the whole file of the lab, with any solution and hidden models in it.</p>
      )}
      <LinkBase />
      <h3>Files</h3>
      <div class="row">
        <button type="button" class={reason ? "main" : ""} onClick={save}>
          Save as page
        </button>
        <p>One HTML file that opens offline, at this spec, trace and state.</p>
      </div>
      {error.value && (
        <p class="error" role="alert">
          {error.value}
        </p>
      )}
      <div class="row">
        <button type="button" onClick={() => download(session.spec.value, [session.edits.file.value])}>
          Download spec
        </button>
        <p>
          The text with your edits. The page never writes <code>{nameOf(session.edits.file.value)}</code> itself.
        </p>
      </div>
    </div>
  );
}

function LinkBase() {
  const typed = useSignal(linkBase.value ?? "");
  const isWrong = typed.value.trim() !== "" && readLinkBase(typed.value) === undefined;
  return (
    <>
      <label class="row">
        Hosted explorer
        <input
          type="url"
          placeholder="https://example.org/everystep/"
          aria-invalid={isWrong}
          value={typed.value}
          onInput={({ currentTarget }) => {
            typed.value = currentTarget.value;
            setLinkBase(readLinkBase(typed.value));
          }}
        />
      </label>
      {isWrong && <p class="error">Enter an address that starts with https:// or http://, without a password.</p>}
    </>
  );
}

/** @throws Error if the site lacks the explorer in one file */
async function savePage(session: Session): Promise<void> {
  const snapshot = takeSnapshot(session);
  const spec = { ...snapshot.spec, files: await otherTexts(snapshot.spec) };
  const file: GivenFile = { ...snapshot, spec, result: savedResultOf(spec), linkBase: linkBase.value };
  try {
    const page = ownDocument ?? (await (await fetch("one-file.html")).text());
    downloadFile(`${stemOf(spec.file)}.html`, embedRun(page, file));
  } catch {
    throw new Error("The page cannot be saved: the server has ended, or it does not have one-file.html.");
  }
}
