import { readSetting, writeSetting } from "./settings.js";

/* The choice between light and dark. Without one, the page follows the system. */

export function restoreTheme(): void {
  const stored = readSetting("theme");
  if (stored === "light" || stored === "dark") document.documentElement.dataset.theme = stored;
}

export function toggleTheme(): void {
  const { dataset } = document.documentElement;
  const isDark = dataset.theme ? dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  dataset.theme = isDark ? "light" : "dark";
  writeSetting("theme", dataset.theme);
}
