import { openProof } from "../proof/choices.js";
import { isTla } from "../spec-texts.js";
import { nameOf } from "./files/local-files.js";
import { checkAndShow, showEditor } from "./first-view.js";
import { isAtGame, isCalm, isNarrow } from "./layout.js";
import { PageMenu } from "./page-menu.jsx";
import { isProofVisible } from "./panels.js";
import { isEmbedded } from "./session/embedded.js";
import type { Session } from "./session/session.js";
import { SiteHeader } from "./site-header.jsx";
import { StepControls } from "./trace/step-controls.jsx";
import { MENU, openDialog } from "./widgets/dialog.jsx";

export function Header({ session }: { readonly session: Session }) {
  const { file } = session.spec.value;
  if (isCalm.value) return <CalmHeader session={session} />;
  return (
    <SiteHeader>
      {isEmbedded ? (
        <span class="menu file">{nameOf(file)}</span>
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
      <ModelChoice session={session} />
      {session.run.value.kind === "running" ? (
        <button type="button" class="main" onClick={once(() => session.cancel())}>
          Cancel
        </button>
      ) : (
        <button
          type="button"
          class="main"
          onClick={once(() => checkAndShow(session))}
          title="Check the spec (Ctrl+Enter)"
        >
          Check
        </button>
      )}
      {!isEmbedded && (
        <button
          type="button"
          aria-disabled={isProofVisible.value}
          onClick={() => openProof()}
          title={
            isProofVisible.value ? "The proof follows your edits" : "Prove that every step preserves the invariants (i)"
          }
        >
          Prove
        </button>
      )}
      <PageMenu session={session} />
    </SiteHeader>
  );
}

/** Check and Cancel take each other's place, so the second click of a double click would undo the first. */
function once(act: () => unknown) {
  return ({ detail: clicks }: MouseEvent): unknown => clicks < 2 && act();
}

function CalmHeader({ session }: { readonly session: Session }) {
  return (
    <SiteHeader>
      <span class="file">{nameOf(session.spec.value.file)}</span>
      <ModelChoice session={session} />
      {!isNarrow.value && !isProofVisible.value && <StepControls session={session} />}
      <button type="button" class="to-editor" onClick={showEditor} title="Show the spec and all views (e)">
        Editor and tabs
      </button>
      <PageMenu session={session} />
    </SiteHeader>
  );
}

function ModelChoice({ session }: { readonly session: Session }) {
  const { model } = session.shownHint.value?.spec ?? session.spec.value;
  const { models } = session.settings.value;
  if (models.length === 0) return null;
  const choose = (name: string): Promise<void> => {
    // Another model may omit claims that are false of it.
    const change = { model: name, constants: {}, allClaims: undefined };
    if (!isAtGame.peek()) return session.configure(change);
    return session.open({ ...session.spec.peek(), ...change }, { isPlaying: true });
  };
  return (
    <label class="model">
      <span class="wide-only">{isTla(session.spec.value) ? "Config" : "Model"}</span>
      <select
        id="model"
        aria-label="Model"
        value={model ?? models[0]}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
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
  );
}
