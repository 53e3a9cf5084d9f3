import { openProof } from "../proof/choices.js";
import { isTla } from "../spec-texts.js";
import { nameOf } from "./files/local-files.js";
import { hasDetails, isNarrow, isOverview, openRun, openTab, showDetails } from "./layout.js";
import { PageMenu } from "./page-menu.jsx";
import { isProofVisible, isSourceVisible, isVisible } from "./panels.js";
import { isEmbedded } from "./session/embedded.js";
import type { Session } from "./session/session.js";
import { isInSite } from "./site-links.jsx";
import { TabBar } from "./tabs.jsx";
import { MENU, openDialog } from "./widgets/dialog.jsx";

export function Header({ session }: { readonly session: Session }) {
  const { file } = session.spec.value;
  const { model } = session.shownHint.value?.spec ?? session.spec.value;
  const { models } = session.settings.value;
  const isRunning = session.run.value.kind === "running";
  const mayCheck = !isOverview.value || isSourceVisible.value || session.isStale.value;
  const check = (): void => {
    if (isProofVisible.value) openTab("Spec");
    if (!isVisible("Result")) openRun();
    void session.check();
  };
  return (
    <header>
      <h1>{isInSite ? <a href="index.html">Everystep</a> : "Everystep"}</h1>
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
        mayCheck && (
          <button type="button" class="main" onClick={check} title="Check the spec (Ctrl+Enter)">
            Check
          </button>
        )
      )}
      {mayCheck && !isEmbedded && (
        <button
          type="button"
          class="prove"
          aria-disabled={isProofVisible.value}
          onClick={() => openProof()}
          title={
            isProofVisible.value ? "The proof follows your edits" : "Prove that every step preserves the invariants (i)"
          }
        >
          Prove
        </button>
      )}
      <span class="space" />
      {!isNarrow.value && (
        <>
          <TabBar />
          <button
            type="button"
            class="quiet"
            disabled={isProofVisible.value}
            aria-pressed={hasDetails.value}
            onClick={() => showDetails(!hasDetails.value)}
            title="Claims, counts, next steps and your expressions (d)"
          >
            Details
          </button>
        </>
      )}
      <PageMenu session={session} />
    </header>
  );
}
