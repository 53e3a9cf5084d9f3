/** Moves the focus among the buttons of a list with ↑ and ↓. Only the current button is a tab stop. */
export function moveFocus(event: KeyboardEvent & { readonly currentTarget: Element }): void {
  const offset = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (offset === undefined) return;
  event.preventDefault();
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>("[tabindex]")];
  buttons[buttons.indexOf(event.target as HTMLElement) + offset]?.focus();
}

/** Returns the attributes of a button in such a list. */
export function rovingItem(isCurrent: boolean) {
  return { tabindex: isCurrent ? 0 : -1, "aria-current": isCurrent ? ("step" as const) : undefined };
}
