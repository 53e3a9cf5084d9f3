import { useLayoutEffect, useRef } from "preact/hooks";

let isStarting = false;

/** The button that starts a game disappears, so the picture of that game is to get the focus. */
export function focusNextGame(): void {
  isStarting = true;
}

/**
 * A move removes its button. If that had the focus, the button of the same name gets it in the next turn. Without one,
 * the picture does, so that a second Enter never takes a step that the player has not chosen.
 */
export function useKeptFocus() {
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    let last: HTMLElement | undefined;
    const picture = () => panel.current?.querySelector<HTMLElement>(".picture");
    const remember = ({ target }: Event): void => {
      if (target === picture() && !last?.checkVisibility()) return;
      const element = target as HTMLElement;
      // A choice belongs to the button of its list.
      const button = element.closest(".choices")?.previousElementSibling as HTMLElement | undefined;
      last = panel.current?.contains(element) ? (button ?? element) : undefined;
    };
    const restore = (): void => {
      const { activeElement: active, body } = document;
      if (isStarting && panel.current?.matches(".playing") && picture()) {
        isStarting = false;
        if (active === body || active?.matches(".start-game")) picture()?.focus({ preventScroll: true });
      }
      if (last === undefined || last.checkVisibility() || ![body, last, picture()].some((each) => each === active))
        return;
      const { name } = last.dataset;
      const buttons = [...(panel.current?.querySelectorAll<HTMLElement>("[data-name]") ?? [])];
      const same = buttons.find((each) => each.dataset.name === name && each.checkVisibility());
      (same ?? picture())?.focus({ preventScroll: true });
    };
    const observer = new MutationObserver(restore);
    observer.observe(document.body, { childList: true, subtree: true });
    document.addEventListener("focusin", remember);
    return () => {
      observer.disconnect();
      document.removeEventListener("focusin", remember);
    };
  }, []);
  return panel;
}
