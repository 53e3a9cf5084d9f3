import { signal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { embedRun, readLinkBase } from "../../../src/check/report/formats/html-page.js";
import { dataNamesOf } from "../../../src/check/report/sharing/data-names.js";
import { isOnDisk, type Snapshot, usableLinkTo, whyLocal } from "../session/link.js";
import { linkBase, setLinkBase } from "../session/link-base.js";
import { showInAddress, takeSnapshot } from "../session/navigation.js";
import { type GivenFile, ownDocument, savedResultOf } from "../session/saved-run.js";
import { messageOf, type Session } from "../session/session.js";
import { sharedSnapshot, withoutData } from "../session/shared-snapshot.js";
import { Dialog, openDialog } from "../widgets/dialog.jsx";
import { useReply } from "../widgets/use-reply.js";
import { download, downloadFile, nameOf, stemOf } from "./local-files.js";
import { SharedData } from "./shared-data.jsx";

/* Takes the work out of the page: as a spec, as a page, or as a link. */

export const SHARE = "Save and share";
/** Milliseconds for which a button says that the link was copied. */
const CONFIRMATION_MS = 2000;

const isCopied = signal(false);
/** The choice lasts until a reload. */
const isDataIncluded = signal(true);
/** True if the link of a spec with data was copied, until the dialog closes. */
let hasCopiedData = false;

export function CopyLink({ session }: { readonly session: Session }) {
  return (
    <>
      <button
        type="button"
        onClick={() => copyLink(session).catch(session.reportError)}
        title="Copy a link to this spec and this state"
      >
        {isCopied.value ? "Link copied" : "Copy link"}
      </button>
      <span class="hidden" role="status">
        {isCopied.value && "Link copied"}
      </span>
    </>
  );
}

/** Opens the dialog if the link cannot be copied, works for nobody else, or is of a spec with data. */
async function copyLink(session: Session): Promise<void> {
  const snapshot = await sharedSnapshot(session, takeSnapshot(session));
  const link = await usableLinkTo(withChosenData(snapshot), linkBase.value ?? location.href);
  if (link === undefined || isOnDisk(link)) return openDialog(SHARE);
  // A page that is served over plain HTTP has no clipboard.
  const copying = navigator.clipboard?.writeText(link).then(() => true);
  isCopied.value = (await copying?.catch(() => false)) ?? false;
  setTimeout(() => (isCopied.value = false), CONFIRMATION_MS);
  showInAddress(link);
  hasCopiedData = hasData(snapshot);
  if (!isCopied.value || whyLocal(link) !== undefined || hasData(snapshot)) openDialog(SHARE);
}

function hasData({ spec }: Snapshot): boolean {
  return dataNamesOf(spec.data) !== undefined;
}

function withChosenData(snapshot: Snapshot): Snapshot {
  return hasData(snapshot) && !isDataIncluded.value ? withoutData(snapshot) : snapshot;
}

export function ShareDialog({ session }: { readonly session: Session }) {
  return <Dialog title={SHARE} content={() => <Share session={session} />} />;
}

function Share({ session }: { readonly session: Session }) {
  const error = useSignal("");
  const address = linkBase.value ?? location.href;
  const inputs = [session.spec.value, session.run.value.kind];
  const snapshot = useReply(() => sharedSnapshot(session, takeSnapshot(session)), inputs)?.value;
  const isIncluded = isDataIncluded.value;
  const link = useReply(
    async () => (snapshot ? usableLinkTo(withChosenData(snapshot), address) : ""),
    [snapshot, address, isIncluded],
  );
  const isTooLarge = link !== undefined && link.value === undefined;
  const data = snapshot && hasData(snapshot) ? snapshot.spec.data : undefined;
  const choose = (isChosen: boolean): void => {
    isDataIncluded.value = isChosen;
    // The clipboard and the address bar follow the choice.
    if (hasCopiedData) copyLink(session).catch(session.reportError);
  };
  useEffect(
    () => () => {
      hasCopiedData = false;
    },
    [],
  );
  const reason = whyLocal(address);
  const files = [...new Set([session.edits.file.value, ...session.edits.unsaved.value])];
  const save = (): Promise<unknown> => savePage(session).catch((thrown) => (error.value = messageOf(thrown)));
  return (
    <div class="share">
      {data && <SharedData data={data} isIncluded={isIncluded} onChange={choose} />}
      <h3>Link</h3>
      {isTooLarge && (
        <p class="local" role="alert">
          <b>This is too large for a link.</b> Use <b>Save as page</b>
          {data && isIncluded && ", or leave out the data"}.
        </p>
      )}
      {reason && !isTooLarge && (
        <p class="local" role="alert">
          <b>{isOnDisk(address) ? "A link would show your folders" : "This link works only on this computer"}:</b>{" "}
          {reason}. Send a page instead, or name a hosted explorer.
        </p>
      )}
      {!isTooLarge && !isOnDisk(address) && (
        <div class="row">
          <input
            readOnly
            aria-label="Link"
            value={link?.value ?? ""}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
          <CopyLink session={session} />
        </div>
      )}
      {session.spec.value.lab !== undefined && (
        <p>Links and pages hold the whole file of the lab, with any solution and hidden models in it.</p>
      )}
      {!isTooLarge && <LinkBase />}
      <h3>Files</h3>
      <div class="row">
        <button
          type="button"
          class={reason || isTooLarge ? "main" : ""}
          disabled={snapshot === undefined}
          onClick={save}
        >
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
        <button type="button" onClick={() => download(session.spec.value, files)}>
          Download spec
        </button>
        <p>
          The text with your edits. The page never writes <code>{files.map(nameOf).join(", ")}</code> itself.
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
  const snapshot = withChosenData(await sharedSnapshot(session, takeSnapshot(session)));
  const spec = { ...snapshot.spec, files: snapshot.spec.files ?? {} };
  const file: GivenFile = { ...snapshot, spec, result: savedResultOf(spec), linkBase: linkBase.value };
  try {
    const page = ownDocument ?? (await (await fetch("one-file.html")).text());
    downloadFile(`${stemOf(spec.file)}.html`, embedRun(page, file));
  } catch {
    throw new Error("The page cannot be saved: the server has ended, or it does not have one-file.html.");
  }
}
