import { completeModule, moduleNameIn, specNameIn } from "../../../src/core/base/pasted-text.js";
import { isConfig, isTla } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";

/**
 * Returns the spec that a pasted text opens: one in the other language, or another module. Undefined if the paste is
 * an ordinary edit.
 *
 * @param isWhole true if the text replaces all of the main file
 */
export function pastedSpec(open: SpecInput, text: string, isWhole: boolean): SpecInput | undefined {
  if (open.lab !== undefined) return undefined;
  const settings = { model: undefined, constants: {} };
  const name = specNameIn(text);
  if (name !== undefined) return isTla(open) ? { ...settings, file: `${name.toLowerCase()}.steps`, text } : undefined;
  const module = completeModule(text);
  if (module === undefined) return undefined;
  const file = `${module.name}.tla`;
  if (!isTla(open)) return { ...settings, file, text: module.text, files: {} };
  const header = moduleNameIn(text);
  if (header === undefined ? !isWhole : file === open.file || header === moduleNameIn(open.text)) return undefined;
  // A file can have the modules that it needs behind its own.
  if (!isWhole && new RegExp(`\\b(EXTENDS|INSTANCE)\\s+(\\w+\\s*,\\s*)*${module.name}\\b`).test(open.text))
    return undefined;
  // The new module may extend those that are open.
  const modules = Object.entries({ ...open.files, [open.file]: open.text }).filter(
    ([other]) => !isConfig(other) && other !== file,
  );
  const words = new Set(text.match(/\w+/g));
  const isNeeded = modules.some(([other]) => words.has(other.replace(/\.tla$/, "")));
  return { ...settings, file, text: module.text, files: isNeeded ? Object.fromEntries(modules) : {} };
}

/** Drops the chosen model and the typed constants that a `.steps` text does not declare. The text may have errors. */
export function withDeclaredSettings(spec: SpecInput): SpecInput {
  const heads = spec.text.replace(/\/\/.*/g, "").matchAll(/\b(model|const)\s+([\p{L}\p{N}_]+)/gu);
  const declared = new Set(Array.from(heads, ([, keyword, name]) => `${keyword} ${name}`));
  // An imported file may declare a constant.
  const hasImport = /^\s*import\s/m.test(spec.text);
  const constants = Object.entries(spec.constants).filter(([name]) => hasImport || declared.has(`const ${name}`));
  const model = declared.has(`model ${spec.model}`) ? spec.model : undefined;
  return { ...spec, model, constants: Object.fromEntries(constants) };
}
