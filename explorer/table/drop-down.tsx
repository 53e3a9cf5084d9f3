import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/** A button with a panel below it. Escape and a click elsewhere close the panel. */
export function DropDown({ label, children }: { readonly label: string; readonly children: ComponentChildren }) {
  const isOpen = useSignal(false);
  const whole = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!isOpen.value) return;
    const closeIfOutside = ({ target }: Event): void => {
      if (target instanceof Node && !whole.current?.contains(target)) isOpen.value = false;
    };
    const closeOnEscape = ({ key }: KeyboardEvent): void => {
      if (key !== "Escape") return;
      isOpen.value = false;
      whole.current?.querySelector("button")?.focus();
    };
    const listening = new AbortController();
    addEventListener("pointerdown", closeIfOutside, listening);
    addEventListener("focusin", closeIfOutside, listening);
    addEventListener("keydown", closeOnEscape, listening);
    return () => listening.abort();
  }, [isOpen.value]);
  return (
    <div class="drop-down" ref={whole}>
      <button type="button" aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
        {label} <span aria-hidden="true">▾</span>
      </button>
      {isOpen.value && <div class="drop-panel">{children}</div>}
    </div>
  );
}
