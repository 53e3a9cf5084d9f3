import { CopyLink, SHARE } from "./files/share.jsx";
import { preferEditor, prefersEditor, showOnlyPicture } from "./first-view.js";
import { HELP } from "./keys.js";
import { isCalm, isNarrow } from "./layout.js";
import { isVisible, PANELS, resetPanels, togglePanel } from "./panels.js";
import { isEmbedded } from "./session/embedded.js";
import type { Session } from "./session/session.js";
import { AboutLink, isInSite } from "./site-links.jsx";
import { openDialog } from "./widgets/dialog.jsx";

const ID = "page-menu";

/** The commands for the whole page: sharing, lecturing, and the panels. */
export function PageMenu({ session }: { readonly session: Session }) {
  const isHiding = session.verdict.value !== "shown";
  return (
    <>
      <button type="button" class="quiet" popovertarget={ID} title="Share, save, and choose panels">
        Menu <span aria-hidden="true">▾</span>
      </button>
      <div id={ID} popover="auto" onBeforeToggle={placeBelowButton}>
        {isInSite && <AboutLink file={session.spec.value.file} />}
        {!isEmbedded && <CopyLink session={session} />}
        {!isEmbedded && (
          <button type="button" onClick={closeAnd(() => openDialog(SHARE))} title="Download the spec, or save a page">
            Save …
          </button>
        )}
        <button
          type="button"
          aria-pressed={isHiding}
          onClick={closeAnd(() => session.setVerdict(isHiding ? "shown" : "hidden").catch(session.reportError))}
          title="Hide each verdict until you reveal it (v)"
        >
          Hide verdict
        </button>
        <button type="button" onClick={closeAnd(() => openDialog(HELP))} title="Keys (?)">
          Keys
        </button>
        {!isEmbedded && !isCalm.value && (
          <button type="button" onClick={closeAnd(showOnlyPicture)}>
            Only the picture
          </button>
        )}
        {isInSite && (
          <label>
            <input type="checkbox" checked={prefersEditor.value} onChange={() => preferEditor(!prefersEditor.value)} />{" "}
            Open links with the editor
          </label>
        )}
        {!isNarrow.value && !isCalm.value && (
          <fieldset>
            <legend>Panels</legend>
            {PANELS.map((panel) => (
              <label key={panel}>
                <input type="checkbox" checked={isVisible(panel)} onChange={() => togglePanel(panel)} /> {panel}
              </label>
            ))}
            <button type="button" onClick={resetPanels}>
              Reset the layout
            </button>
          </fieldset>
        )}
      </div>
    </>
  );
}

function closeAnd(run: () => unknown): () => void {
  return () => {
    document.getElementById(ID)?.hidePopover();
    run();
  };
}

function placeBelowButton({ currentTarget: menu }: { readonly currentTarget: HTMLElement }): void {
  const { bottom = 0, right = 0 } = menu.previousElementSibling?.getBoundingClientRect() ?? {};
  menu.style.inset = `${bottom}px ${innerWidth - right}px auto auto`;
}
