/* Choices of the user that the browser stores. If it stores nothing, a choice lasts as long as the page. */

type Setting = "theme" | "panels" | "link-base" | "first-view";

export function readSetting(name: Setting): string | undefined {
  try {
    return localStorage.getItem(`everystep-${name}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function writeSetting(name: Setting, value: string): void {
  try {
    localStorage.setItem(`everystep-${name}`, value);
  } catch {
    // The storage is full or forbidden.
  }
}
