import { useSignal } from "@preact/signals";
import { openDialog } from "./dialog.jsx";
import { isEmbedded } from "./embedded.js";
import { HELP } from "./keys.js";
import { openRun } from "./layout.js";
import { linkTo } from "./link.js";
import { download } from "./local-files.js";
import { isFileEntry, takeSnapshot } from "./navigation.js";
import type { Session } from "./session.js";
import { MENU } from "./spec-menu.jsx";
import { toggleTheme } from "./theme.js";

export function Header({ session }: { readonly session: Session }) {
  const { file, model } = session.spec.value;
  const { models } = session.settings.value;
  const isRunning = session.run.value.kind === "running";
  const check = (): void => {
    openRun();
    void session.check();
  };
  return (
    <header>
      <h1>Everystep</h1>
      {isEmbedded ? (
        <span class="file">{file.split("/").at(-1)}</span>
      ) : (
        <button type="button" class="menu" onClick={() => openDialog(MENU)} title="Open another spec (o)">
          <span class="file">{file.split("/").at(-1)}</span> <span aria-hidden="true">▾</span>
          <span class="hidden"> Open another spec</span>
        </button>
      )}
      {models.length > 0 && (
        <label>
          Model{" "}
          <select
            id="model"
            value={model ?? models[0]}
            onChange={({ currentTarget }) => session.configure({ model: currentTarget.value, constants: {} })}
          >
            {models.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      {isRunning ? (
        <button type="button" class="main" onClick={() => session.cancel()}>
          Cancel
        </button>
      ) : (
        <button type="button" class="main" onClick={check} title="Check the spec (Ctrl+Enter)">
          Check
        </button>
      )}
      <span class="space" />
      {!isEmbedded && (
        <button
          type="button"
          class="wide-only"
          onClick={() => download(session.spec.value)}
          title="Save the spec as a file"
        >
          Download
        </button>
      )}
      {!isEmbedded && <CopyLink session={session} />}
      <button type="button" onClick={toggleTheme} aria-label="Light or dark" title="Light or dark">
        <span aria-hidden="true">◐</span>
      </button>
      <button type="button" class="wide-only" onClick={() => openDialog(HELP)} title="Keys (?)">
        Keys
      </button>
    </header>
  );
}

/** Milliseconds for which the button says that the link was copied. */
const CONFIRMATION_MS = 2000;

function CopyLink({ session }: { readonly session: Session }) {
  const confirmation = useSignal("");
  const copy = async (): Promise<void> => {
    const link = await linkTo(takeSnapshot(session));
    // A page that is served over plain HTTP has no clipboard.
    const isCopied = await navigator.clipboard?.writeText(link).then(
      () => true,
      () => false,
    );
    if (!isCopied || !isFileEntry()) history.replaceState(history.state, "", link);
    confirmation.value = isCopied ? "Link copied" : "The link is in the address bar";
    setTimeout(() => (confirmation.value = ""), CONFIRMATION_MS);
  };
  return (
    <>
      <button type="button" onClick={copy} title="Copy a link to this spec and this state">
        {confirmation.value || "Copy link"}
      </button>
      <span class="hidden" role="status">
        {confirmation.value}
      </span>
    </>
  );
}
