import { isTla } from "../spec-texts.js";
import { nameOf } from "./files/local-files.js";
import { CopyLink, SHARE } from "./files/share.jsx";
import { MENU } from "./files/spec-menu.jsx";
import { HELP } from "./keys.js";
import { openRun } from "./layout.js";
import { isEmbedded } from "./session/embedded.js";
import type { Session } from "./session/session.js";
import { toggleTheme } from "./theme.js";
import { openDialog } from "./widgets/dialog.jsx";

export function Header({ session }: { readonly session: Session }) {
  const { file } = session.spec.value;
  const { model } = session.shownHint.value?.spec ?? session.spec.value;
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
        <span class="file">{nameOf(file)}</span>
      ) : (
        <button type="button" class="menu" onClick={() => openDialog(MENU)} title="Open another spec (o)">
          {session.edits.isUnsaved.value && (
            <span class="warn" role="img" aria-label="Unsaved edits" title="Unsaved edits">
              ●{" "}
            </span>
          )}
          <span class="file">{nameOf(file)}</span> <span aria-hidden="true">▾</span>
          <span class="hidden"> Open another spec</span>
        </button>
      )}
      {models.length > 0 && (
        <label>
          <span class="wide-only">{isTla({ file }) ? "Configuration" : "Model"} </span>
          <select
            id="model"
            aria-label="Model"
            value={model ?? models[0]}
            onChange={({ currentTarget }) => session.configure({ model: currentTarget.value, constants: {} })}
          >
            {models.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
            {session.shownHint.value && model !== undefined && !models.includes(model) && (
              <option value={model} disabled>
                {model} (hidden)
              </option>
            )}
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
      <button
        type="button"
        class="hide-verdict"
        aria-pressed={session.verdict.value !== "shown"}
        onClick={() =>
          session.setVerdict(session.verdict.value === "shown" ? "hidden" : "shown").catch(session.reportError)
        }
        title="Hide each verdict until you reveal it (v)"
      >
        Hide verdict
      </button>
      <span class="space" />
      {!isEmbedded && (
        <button type="button" onClick={() => openDialog(SHARE)} title="Download the spec, or save it as a page">
          Save …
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
