import { isVisible, optionalPanels, resetPanels, togglePanel } from "./panels.js";

/** The controls that show and hide the panels. */
export function PanelMenu() {
  const panels = optionalPanels.value;
  return (
    <div class="panel-menu">
      <button type="button" popovertarget="panels" title="Show or hide panels">
        Panels <span aria-hidden="true">▾</span>
      </button>
      <div id="panels" popover="auto" onBeforeToggle={placeBelowButton}>
        {panels.map((panel) => (
          <label key={panel}>
            <input type="checkbox" checked={isVisible(panel)} onChange={() => togglePanel(panel)} /> {panel}
          </label>
        ))}
        <button type="button" onClick={resetPanels}>
          Reset the layout
        </button>
      </div>
    </div>
  );
}

function placeBelowButton({ currentTarget: menu }: { readonly currentTarget: HTMLElement }): void {
  const { bottom = 0, right = 0 } = menu.previousElementSibling?.getBoundingClientRect() ?? {};
  menu.style.inset = `${bottom}px ${innerWidth - right}px auto auto`;
}
