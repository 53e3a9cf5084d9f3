import type { Outline } from "../engine/outline.js";
import { type LoadOptions, loadSpec } from "./modules/index.js";

export function compileTla(text: string, options: Omit<LoadOptions, "text">) {
  const { diagnostics, source } = loadSpec({ ...options, text });
  return { model: undefined as Outline | undefined, diagnostics, source };
}
